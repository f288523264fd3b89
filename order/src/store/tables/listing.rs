//! Keeps the lists, counts and sums of the desk up to date, in the transaction that changes an order.
//!
//! `order_rules::listing::entry` decides what an order contributes. Replicas that share a PostgreSQL write one after the other, so
//! no change of a count is lost. A new order needs no query here, and changes each table once: PostgreSQL gets no further round trip.

pub(crate) mod changes;
pub(super) mod check;
pub(crate) mod pages;
pub(crate) mod search;
pub(crate) mod terms;

use domain::OrderId;
use domain::order::Order;
use order_rules::Ledger;
use order_rules::listing::entry::{Entry, ListRow, Tallies};
use order_rules::search::words::text_words;
use sql::{Data, Params, Row, Value, all, each, parsed, read_json};
use std::collections::{BTreeMap, BTreeSet};

const ADD_ROW: &str = "insert into list_row (list, since_ms, number, order_id, created_ms, kind)
    values (?1, ?2, ?3, ?4, ?5, ?6) on conflict do nothing";
const REMOVE_ROW: &str = "delete from list_row where list = ?1 and since_ms = ?2 and number = ?3 and order_id = ?4";
const ADD_AMOUNT: &str = "insert into tally (name, slot, part, amount) values (?1, ?2, ?3, ?4)
    on conflict (name, slot, part) do update set amount = tally.amount + excluded.amount";
const ADD_TITLE_WORD: &str = "insert into title_word (word, item) values (?1, ?2) on conflict do nothing";
const UNLISTED: &str = "select id from orders where listing is null order by id limit ?1";

/// Every statement, also of the modules. A test prepares them against the tables.
#[cfg(test)]
pub(super) fn statements() -> Vec<&'static str> {
    let own: &[&str] = &[ADD_ROW, REMOVE_ROW, ADD_AMOUNT, ADD_TITLE_WORD, UNLISTED];
    [own, check::STATEMENTS, pages::STATEMENTS, search::STATEMENTS, terms::STATEMENTS].concat()
}

pub(crate) type Entries = BTreeMap<OrderId, Entry>;

/// Any number of parameters.
pub(super) struct Values<'a>(pub(super) &'a [Value<'a>]);

impl Params for Values<'_> {
    fn pass<T>(self, with: impl FnOnce(&[Value<'_>]) -> T) -> T {
        with(self.0)
    }
}

/// Reads the stored entry of an order; `None` if it is not listed yet.
pub(super) fn read_entry(row: &Row<'_>) -> sql::Result<Option<Entry>> {
    if matches!(row.cell("listing")?, sql::Cell::Null) { Ok(None) } else { read_json(row, "listing").map(Some) }
}

/// Returns the entries of the orders that a batch has changed.
pub(super) fn entries(ledger: &Ledger) -> Entries {
    ledger.changed_orders().map(|stored| (stored.order.id, Entry::from_order(&stored.order))).collect()
}

/// Replaces the `old` entries of the changed orders with the `new` ones.
pub(super) fn save(to: &dyn Data, ledger: &Ledger, old: &Entries, new: &Entries) -> sql::Result<()> {
    let mut tallies = Tallies::new();
    let mut removed: Vec<(ListRow<'_>, String)> = Vec::new();
    let mut added: Vec<(ListRow<'_>, String)> = Vec::new();
    for (id, entry) in new {
        let old_entry = old.get(id);
        if let Some(old_entry) = old_entry {
            old_entry.add_to(&mut tallies, -1);
        }
        entry.add_to(&mut tallies, 1);
        let (old_rows, rows) = (old_entry.map_or_default(Entry::rows), entry.rows());
        removed.extend(old_rows.difference(&rows).map(|row| (*row, id.to_string())));
        added.extend(rows.difference(&old_rows).map(|row| (*row, id.to_string())));
    }
    each(to, REMOVE_ROW, removed.iter().map(|(row, id)| (row.list, row.since_ms, row.number.0, id)))?;
    let added = added.iter().map(|(row, id)| (row.list, row.since_ms, row.number.0, id, row.created_ms, row.kind));
    each(to, ADD_ROW, added)?;
    tallies.retain(|_, amount| *amount != 0);
    each(to, ADD_AMOUNT, tallies.into_iter().map(|((name, slot, part), amount)| (name, slot, part, amount)))?;
    let is_new = |order: &&Order| old.get(&order.id).is_none_or(|entry| entry.number != order.number);
    let new_orders = ledger.changed_orders().map(|stored| &stored.order).filter(is_new);
    each(to, ADD_TITLE_WORD, new_orders.flat_map(title_words).collect::<BTreeSet<_>>())
}

/// The words by which the books of an order are found, each with its book.
fn title_words(order: &Order) -> Vec<(String, u32)> {
    let mut words = Vec::new();
    for (line, book) in order.lines.iter().zip(order.terms.iter().flat_map(|terms| &terms.books)) {
        let isbn = book.isbn.as_ref().map(ToString::to_string);
        words.extend(text_words(&book.title).into_iter().chain(isbn).map(|word| (word, line.item.0)));
    }
    words
}

/// At most `limit` orders that are in no list yet.
pub(crate) fn unlisted(from: &dyn Data, limit: u32) -> sql::Result<Vec<OrderId>> {
    all(from, UNLISTED, [limit], |row| parsed(row, "id"))
}
