//! Compares the lists, counts, sums and search terms with the orders. Orders that are not listed yet are left out.

use super::super::{KIND, read_order};
use super::terms::{Periods, TermRow, read_terms};
use super::{Entries, read_entry, title_words};
use domain::customer::CustomerId;
use domain::{OrderId, OrderNumber};
use order_rules::listing::entry::{Entry, ListRow, Tallies};
use sql::{Data, Row, all, only, parsed, text};
use std::collections::{BTreeMap, BTreeSet};

/// Rows per query.
const PAGE: u32 = 500;

const ORDERS: &str = "select body, placed, sales, listing from orders where id > ?1 order by id limit ?2";
const ROWS: &str = "select list, since_ms, number, order_id, created_ms, kind from list_row
    where (list, since_ms, number, order_id) > (?1, ?2, ?3, ?4) order by list, since_ms, number, order_id limit ?5";
const TALLIES: &str = "select name, slot, part, amount from tally where amount <> 0";
const TITLE_WORDS: &str = "select word, item from title_word";
const CUSTOMERS: &str = "select id, is_searched, terms from customer
    where id > ?1 and (is_searched = true or terms is not null) order by id limit ?2";
const TERMS: &str = "select period, term, created_ms, number from customer_term
    where (period, term, created_ms, number) > (?1, ?2, ?3, ?4) order by period, term, created_ms, number limit ?5";
const COUNT_ROWS: &str = "select count(*) as total from list_row";
const VERSION: &str = "select user_version as version from pragma_user_version";
const SHARED_VERSION: &str = "select version from version";

#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[ORDERS, ROWS, TALLIES, TITLE_WORDS, CUSTOMERS, TERMS, COUNT_ROWS];

pub(crate) fn differences(data: &dyn Data) -> sql::Result<Vec<String>> {
    let mut found = Vec::new();
    if is_migrated(data)? {
        let entries = compare_orders(data, &mut found)?;
        compare_rows(data, &entries, &mut found)?;
        compare_tallies(data, &entries, &mut found)?;
        compare_terms(data, &entries, &mut found)?;
    }
    Ok(found)
}

/// Returns the stored entries.
fn compare_orders(data: &dyn Data, found: &mut Vec<String>) -> sql::Result<Entries> {
    let words: BTreeSet<(String, u32)> =
        all(data, TITLE_WORDS, (), |row| Ok((row.get("word")?, row.get("item")?)))?.into_iter().collect();
    let (mut entries, mut after) = (Entries::new(), String::new());
    loop {
        let page = all(data, ORDERS, (&after, PAGE), |row| Ok((read_order(row)?.order, read_entry(row)?)))?;
        let Some((last, _)) = page.last() else { return Ok(entries) };
        after = last.id.to_string();
        for (order, entry) in page {
            let Some(entry) = entry else { continue };
            if entry != Entry::from_order(&order) {
                found.push(format!("order {}: its list entry does not match the order", order.id));
            }
            if !title_words(&order).iter().all(|word| words.contains(word)) {
                found.push(format!("order {}: it can't be found by its titles", order.id));
            }
            entries.insert(order.id, entry);
        }
    }
}

fn compare_rows(data: &dyn Data, entries: &Entries, found: &mut Vec<String>) -> sql::Result<()> {
    let read = |row: &Row<'_>| {
        let id: OrderId = parsed(row, "order_id")?;
        let stored = ListRow {
            list: text(row, "list")?,
            since_ms: row.get("since_ms")?,
            number: OrderNumber(row.get("number")?),
            created_ms: row.get("created_ms")?,
            kind: row.get("kind")?,
        };
        let is_expected = entries.get(&id).is_some_and(|entry| entry.rows().contains(&stored));
        Ok(((stored.list.to_owned(), stored.since_ms, stored.number.0, id.to_string()), is_expected))
    };
    let mut after = (String::new(), 0, 0, String::new());
    loop {
        let page = all(data, ROWS, (&after.0, after.1, after.2, &after.3, PAGE), read)?;
        let Some((last, _)) = page.last() else { break };
        after.clone_from(last);
        let wrong = page.iter().filter(|(_, is_expected)| !is_expected);
        found.extend(wrong.map(|((list, _, _, id), _)| format!("order {id}: its row in the list {list} is wrong")));
    }
    let stored: usize = only(data, COUNT_ROWS, (), |row| row.get("total"))?;
    let expected: usize = entries.values().map(|entry| entry.rows().len()).sum();
    if stored != expected {
        found.push(format!("the lists have {stored} rows, but should have {expected}"));
    }
    Ok(())
}

fn compare_tallies(data: &dyn Data, entries: &Entries, found: &mut Vec<String>) -> sql::Result<()> {
    let read = |row: &Row<'_>| Ok(((row.get("name")?, row.get("slot")?, row.get("part")?), row.get("amount")?));
    let mut surplus: Tallies = all(data, TALLIES, (), read)?.into_iter().collect();
    for entry in entries.values() {
        entry.add_to(&mut surplus, -1);
    }
    for ((name, slot, part), amount) in surplus.into_iter().filter(|(_, amount)| *amount != 0) {
        found.push(format!("the tally {name} (slot {slot}, part {part}) is off by {amount}"));
    }
    Ok(())
}

/// A check migrates nothing, and until their migration the tables may have no lists, or lists by other rules.
fn is_migrated(data: &dyn Data) -> sql::Result<bool> {
    let (statement, steps) = match KIND.shared.filter(|_| data.is_shared()) {
        Some(shared) => (SHARED_VERSION, shared.steps),
        None => (VERSION, KIND.tables),
    };
    Ok(only(data, statement, (), |row| row.get::<usize>("version"))? == steps.len())
}

/// The terms themselves can't be checked: frontends compute them.
fn compare_terms(data: &dyn Data, entries: &Entries, found: &mut Vec<String>) -> sql::Result<()> {
    let mut searched: BTreeMap<CustomerId, &Entry> =
        entries.values().filter_map(|entry| Some((entry.customer?, entry))).collect();
    let read =
        |row: &Row<'_>| Ok((parsed::<CustomerId>(row, "id")?, row.get::<bool>("is_searched")?, read_terms(row)?));
    let periods = Periods::from_engine(data);
    let mut expected: BTreeSet<TermRow> = BTreeSet::new();
    let mut after = String::new();
    loop {
        let page = all(data, CUSTOMERS, (&after, PAGE), read)?;
        let Some((last, ..)) = page.last() else { break };
        after = last.to_string();
        for (id, is_searched, terms) in page {
            match searched.remove(&id).filter(|_| is_searched) {
                Some(entry) => expected.extend(terms.into_iter().map(|term| periods.row(term, entry))),
                None => found.push(format!("customer data {id} is still searchable, but has been erased or replaced")),
            }
        }
    }
    found.extend(searched.keys().map(|id| format!("customer data {id} is not searchable")));
    let read = |row: &Row<'_>| Ok((row.get("period")?, row.get("term")?, row.get("created_ms")?, row.get("number")?));
    let (mut after, mut surplus) = ((0, i64::MIN, 0, 0), 0);
    loop {
        let page: Vec<TermRow> = all(data, TERMS, (after.0, after.1, after.2, after.3, PAGE), read)?;
        let Some(last) = page.last() else { break };
        after = *last;
        surplus += page.iter().filter(|row| !expected.remove(*row)).count();
    }
    if surplus + expected.len() > 0 {
        found.push(format!("{surplus} search terms belong to no customer, and {} are missing", expected.len()));
    }
    Ok(())
}
