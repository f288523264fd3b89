//! The search terms of customers: stores what frontends have computed, and removes it with an edit or an erasure.

use super::{Entries, read_entry};
use domain::DAY_MS;
use domain::customer::{CustomerId, SealedCustomer};
use order_rules::listing::entry::Entry;
use order_rules::search::CustomerTerms;
use sql::{Data, Row, all, each, of_each, parsed};
use std::collections::BTreeMap;

/// The lengths of the two kinds of [`Periods`]. Periods are stored, so these can't change.
const PERIOD_NUMBERS: u64 = 16_384;
const PERIOD_MS: u64 = 30 * DAY_MS;

const UNINDEXED: &str = "select id, sealed from customer
    where is_searched = true and terms is null and sealed is not null order by kept_ms desc limit ?1";
const AWAITS_TERMS: &str = "select customer.id as id, listing from customer join orders on orders.id = order_id
    where customer.id = ?1 and is_searched = true and terms is null";
const TERMS: &str = "select id, terms from customer where id = ?1 and terms is not null";
const SET_TERMS: &str = "update customer set terms = ?2 where id = ?1";
const CLEAR_TERMS: &str = "update customer set terms = null, is_searched = false where id = ?1";
const ADD_TERM: &str =
    "insert into customer_term (period, term, created_ms, number) values (?1, ?2, ?3, ?4) on conflict do nothing";
const REMOVE_TERM: &str =
    "delete from customer_term where period = ?1 and term = ?2 and created_ms = ?3 and number = ?4";

#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[UNINDEXED, AWAITS_TERMS, TERMS, SET_TERMS, CLEAR_TERMS, ADD_TERM, REMOVE_TERM];

/// The period, term, time and number of a row of `customer_term`.
pub(super) type TermRow = (u64, i64, u64, u64);

/// The rule that gives an order its period.
///
/// Terms are random, so each new one would change another page of the table. They are therefore sorted by period first, and the new
/// terms of a batch share the pages of the current period. In return, a search may have to ask each period.
#[derive(Clone, Copy)]
pub(super) enum Periods {
    /// About a thousand orders, however busy the shop is.
    ByNumber,
    /// For PostgreSQL, where each period costs a search round trips, and a commit writes no whole pages.
    ByTime,
}

impl Periods {
    pub(super) fn from_engine(data: &dyn Data) -> Self {
        if data.is_shared() { Self::ByTime } else { Self::ByNumber }
    }

    /// The row by which this term finds the order of an entry.
    pub(super) const fn row(self, term: i64, entry: &Entry) -> TermRow {
        let period = match self {
            Self::ByNumber => entry.number.0 / PERIOD_NUMBERS,
            Self::ByTime => entry.created_ms / PERIOD_MS,
        };
        (period, term, entry.created_ms, entry.number.0)
    }
}

/// Reads the column `terms`.
pub(super) fn read_terms(row: &Row<'_>) -> sql::Result<Vec<i64>> {
    let bytes: Option<Vec<u8>> = row.get("terms")?;
    Ok(bytes.unwrap_or_default().as_chunks::<8>().0.iter().copied().map(i64::from_be_bytes).collect())
}

/// Removes the terms of the customers that the `new` entries no longer have.
pub(crate) fn remove_outdated(to: &dyn Data, old: &Entries, new: &Entries) -> sql::Result<()> {
    let outdated = old.iter().filter(|(id, entry)| new.get(*id).is_some_and(|new| !entry.has_same_terms(new)));
    let outdated: BTreeMap<CustomerId, &Entry> =
        outdated.filter_map(|(_, entry)| Some((entry.customer?, entry))).collect();
    let ids: Vec<String> = outdated.keys().map(ToString::to_string).collect();
    let mut rows = Vec::new();
    for (id, terms) in of_each(to, TERMS, &ids, |row| Ok((parsed::<CustomerId>(row, "id")?, read_terms(row)?)))? {
        if let Some(entry) = outdated.get(&id) {
            rows.extend(terms.into_iter().map(|term| Periods::from_engine(to).row(term, entry)));
        }
    }
    each(to, REMOVE_TERM, rows)?;
    each(to, CLEAR_TERMS, ids.iter().map(|id| [id]))
}

/// Stores the terms of the customers that still lack them. One that was corrected or erased meanwhile gets none.
pub(crate) fn add(to: &dyn Data, customers: &[CustomerTerms]) -> sql::Result<()> {
    let by_id: BTreeMap<CustomerId, &CustomerTerms> = customers.iter().map(|one| (one.id, one)).collect();
    let ids: Vec<String> = by_id.keys().map(ToString::to_string).collect();
    let waiting = of_each(to, AWAITS_TERMS, &ids, |row| Ok((parsed::<CustomerId>(row, "id")?, read_entry(row)?)))?;
    let mut rows = Vec::new();
    let mut columns: Vec<(String, Vec<u8>)> = Vec::new();
    for (id, entry) in waiting {
        let (Some(customer), Some(entry)) = (by_id.get(&id), entry) else { continue };
        rows.extend(customer.terms.iter().map(|term| Periods::from_engine(to).row(term.0, &entry)));
        columns.push((id.to_string(), customer.terms.iter().flat_map(|term| term.0.to_be_bytes()).collect()));
    }
    rows.sort_unstable();
    each(to, ADD_TERM, rows)?;
    each(to, SET_TERMS, columns.iter().map(|(id, bytes)| (id, bytes.as_slice())))
}

/// At most `limit` customers whose terms are missing, the latest first.
pub(crate) fn unindexed(from: &dyn Data, limit: u32) -> sql::Result<Vec<SealedCustomer>> {
    all(from, UNINDEXED, [limit], |row| Ok(SealedCustomer { id: parsed(row, "id")?, sealed: row.get("sealed")? }))
}
