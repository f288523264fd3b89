//! The history of changes: entries with a cause, of one book or all that are listed, the latest first.

use super::{books, ledger};
use domain::change::ChangePlace;
use domain::promotion::Promotion;
use domain::promotion::history::{Former, PriceChange};
use domain::{ChangeKind, DAY_MS, ItemId, ItemState, OrderId, OrderNumber};
use journal::ActorId;
use sql::{Data, Row, all, each, parsed, read_json, signed};
use std::collections::{BTreeMap, BTreeSet};
use stock::{ChangeRow, Op};
use wire::change::ChangeQuery;
use wire::item::MAX_BOOKS;
use wire::promotion::{FormerPromotionRequest, FormerPromotions, PromotionChange};

const ADD: &str = "insert into change (item, at_ms, actor, seq, listed) values (?1, ?2, ?3, ?4, ?5)";
const LISTED: &str = "select item, at_ms, actor, seq, body from change join journal using (actor, seq)
    where listed and (at_ms, actor, seq) < (?1, ?2, ?3) order by at_ms desc, actor desc, seq desc limit ?4";
const CONTAINING: &str = "select item, at_ms, actor, seq, body from change join journal using (actor, seq)
    where listed and body like ?5 and (at_ms, actor, seq) < (?1, ?2, ?3) order by at_ms desc, actor desc, seq desc limit ?4";
// This leaves out the counts that found no difference.
const OF_BOOK: &str = r#"select item, at_ms, actor, seq, body from change join journal using (actor, seq)
    where item = ?5 and body not like '{"op":"mint"%,"n":0,%' and (at_ms, actor, seq) < (?1, ?2, ?3)
    order by at_ms desc, actor desc, seq desc limit ?4"#;
const SINCE: &str = "select at_ms, body from change join journal using (actor, seq)
    where item = ?1 and at_ms >= ?2 order by at_ms desc, actor desc, seq desc";
const CHANGED_BOOKS: &str = "select distinct item from change where item > ?1 and at_ms >= ?2 order by item limit ?3";
const EVERY: &str = "select item, at_ms, actor, seq, listed from change";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[ADD, LISTED, CONTAINING, OF_BOOK, SINCE, CHANGED_BOOKS, EVERY];

/// The value for changes without a book.
const NO_BOOK: i64 = -1;
/// A text that sorts after every actor.
const AFTER_ALL: &str = "g";

/// An entry with a cause.
#[derive(Debug)]
pub(crate) struct WantedEntry {
    pub(crate) place: ChangePlace,
    pub(crate) item: Option<ItemId>,
    pub(crate) op: Op,
}

fn item(row: &Row<'_>) -> sql::Result<Option<ItemId>> {
    Ok(u32::try_from(row.get::<i64>("item")?).ok().map(ItemId))
}

fn place(row: &Row<'_>) -> sql::Result<ChangePlace> {
    let actor: ActorId = parsed(row, "actor")?;
    Ok(ChangePlace { at_ms: row.get("at_ms")?, actor, seq: row.get("seq")? })
}

/// Adds the entries of a batch that have a cause. The same transaction writes the entries themselves.
pub(super) fn write(to: &dyn Data, rows: &[ChangeRow]) -> sql::Result<()> {
    let row = |row: &ChangeRow| {
        let ChangePlace { at_ms, actor, seq } = row.place;
        let item = row.item.map_or(NO_BOOK, |item| item.0.into());
        (item, signed(at_ms), actor.to_string(), signed(seq), row.listed)
    };
    each(to, ADD, rows.iter().map(row))
}

/// The entries that a query asks for, the latest first.
pub(super) fn changes(from: &dyn Data, query: &ChangeQuery) -> sql::Result<Vec<WantedEntry>> {
    let ChangeQuery { item: book, before, limit, .. } = *query;
    let (at_ms, actor, seq) = before.map_or((i64::MAX, AFTER_ALL.to_owned(), 0), |before| {
        (signed(before.at_ms), before.actor.to_string(), signed(before.seq))
    });
    let read = |row: &Row<'_>| Ok(WantedEntry { place: place(row)?, item: item(row)?, op: read_json(row, "body")? });
    match (book, &query.containing) {
        (None, Some(text)) => all(from, CONTAINING, (at_ms, actor, seq, limit, format!("%{text}%")), read),
        (None, None) => all(from, LISTED, (at_ms, actor, seq, limit), read),
        (Some(book), _) => all(from, OF_BOOK, (at_ms, actor, seq, limit, book.0), read),
    }
}

/// The changes of a book's price and sale since this time, the latest first.
pub(crate) fn price_changes(from: &dyn Data, item: ItemId, since_ms: u64) -> sql::Result<Vec<PriceChange>> {
    let read = |row: &Row<'_>| Ok((row.get::<u64>("at_ms")?, read_json::<Op>(row, "body")?));
    let mut changes = Vec::new();
    for (at_ms, op) in all(from, SINCE, (item.0, signed(since_ms)), read)? {
        let Op::Set { fields, provenance: Some(provenance), .. } = op else { continue };
        let formers = match provenance.fields {
            Some(was) => [was.cost.map(Former::Price), fields.sale.map(|_| Former::Sale(was.sale.flatten()))],
            None => [Some(Former::Nothing), None],
        };
        changes.extend(formers.into_iter().flatten().map(|former| PriceChange { at_ms, former }));
    }
    Ok(changes)
}

/// Some changes that undo a bulk sale. It looks at all books that were changed since, because one may have left its category.
pub(crate) fn promotions_before(from: &dyn Data, request: &FormerPromotionRequest) -> sql::Result<FormerPromotions> {
    // The id is a time by a frontend's clock, which may be ahead of the catalogs'.
    let since_ms = signed(request.bulk.saturating_sub(DAY_MS));
    let after = request.after.map_or(NO_BOOK, |item| item.0.into());
    let items: Vec<ItemId> =
        all(from, CHANGED_BOOKS, (after, since_ms, signed(MAX_BOOKS as u64)), item)?.into_iter().flatten().collect();
    let mut changes = Vec::new();
    for &item in &items {
        let entries = all(from, SINCE, (item.0, since_ms), |row: &Row<'_>| read_json::<Op>(row, "body"))?;
        let latest = entries.into_iter().filter_map(sale_change);
        // A part that was sent twice may have changed the book twice. A book whose sale was changed again afterwards is left alone.
        let first = latest.take_while(|(way, _)| *way == ChangeKind::BulkSale(request.bulk)).last();
        changes.extend(first.map(|(_, promotion)| PromotionChange { item, promotion, unfixed_price: None }));
    }
    Ok(FormerPromotions { changes, last: items.last().copied() })
}

/// Returns how an entry has changed a book's sale, and the sale before it. A new regular price alone also rewrites the prior price.
fn sale_change(op: Op) -> Option<(ChangeKind, Option<Promotion>)> {
    let Op::Set { fields, provenance: Some(provenance), .. } = op else { return None };
    let former = provenance.fields.and_then(|former| former.sale.flatten());
    let terms = |promotion: Promotion| (promotion.price, promotion.from_ms, promotion.until_ms);
    (fields.sale?.map(terms) != former.map(terms)).then_some((provenance.cause.way, former))
}

/// The time of each book's last count, if that was since `since_ms`.
pub(crate) fn last_counts(from: &dyn Data, items: &[ItemId], since_ms: u64) -> sql::Result<BTreeMap<ItemId, u64>> {
    let read = |row: &Row<'_>| Ok((row.get::<u64>("at_ms")?, read_json::<Op>(row, "body")?));
    let mut counts = BTreeMap::new();
    for item in items {
        let entries = all(from, SINCE, (item.0, signed(since_ms)), read)?;
        counts.extend(entries.iter().find(|(_, op)| op.is_count()).map(|(at_ms, _)| (*item, *at_ms)));
    }
    Ok(counts)
}

/// Changes, with the names of the books, orders and replicas in them.
#[derive(Debug)]
pub(crate) struct NamedChanges {
    pub(crate) entries: Vec<WantedEntry>,
    /// The current titles of the books.
    pub(crate) titles: BTreeMap<ItemId, String>,
    /// The numbers of the orders. The id of an order is a secret.
    pub(crate) numbers: BTreeMap<OrderId, OrderNumber>,
    /// The replica of each actor.
    pub(crate) replicas: BTreeMap<ActorId, String>,
}

/// Like [`changes`], with names.
pub(crate) fn named_changes(from: &dyn Data, query: &ChangeQuery) -> sql::Result<NamedChanges> {
    let entries = changes(from, query)?;
    let items: Vec<ItemId> = entries.iter().filter_map(|entry| entry.item).collect();
    let title = |state: &String| serde_json::from_str::<ItemState>(state).ok().map(|state| state.title.value);
    let titles = books::states(from, &items)?.iter().filter_map(|(item, state)| Some((*item, title(state)?))).collect();
    let orders: Vec<OrderId> = entries.iter().filter_map(|entry| entry.op.order()).collect();
    let sales = ledger::sales(from, &orders)?;
    let numbers = sales.into_iter().map(|stored| (stored.sale.order, stored.sale.number)).collect();
    Ok(NamedChanges { titles, numbers, replicas: ledger::incarnations(from)?, entries })
}

/// Every row, for `catalog check`.
pub(crate) fn every_change(from: &dyn Data) -> sql::Result<BTreeSet<ChangeRow>> {
    let read = |row: &Row<'_>| Ok(ChangeRow { place: place(row)?, item: item(row)?, listed: row.get("listed")? });
    Ok(all(from, EVERY, (), read)?.into_iter().collect())
}
