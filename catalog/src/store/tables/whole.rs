//! Complete tables for `catalog check`: every row, including orphaned ones.

use super::{books::row, found_by};
use domain::sale::SaleRef;
use domain::{ItemId, ItemState, OrderId};
use journal::ActorId;
use sql::{Data, Row, all, first, only, parsed, read_json};
use std::collections::{BTreeMap, BTreeSet};
use stock::Reference;

const ITEMS: &str = "select id, topic, words, state, isbn, sku, handle from item left join found_by on item = id
    where id > ?1 order by id limit ?2";
const FOUND_BY: &str = "select count(*) as rows from found_by
    where not exists (select 1 from item where id = found_by.item)";
const MISCOUNTED: &str = "select coalesce(name, topic) as topic
    from (select topic, count(*) as there from item where topic <> '' group by topic) as counted full join topic on name = topic
    where titles is distinct from there order by 1";
const ACCOUNTS: &str = "select count(*) as rows from stock";
const GIVES: &str = "select count(*) as rows from give";
const SALES: &str = "select actor, seq, order_id, live from sale";
const ADVANCES: &str = "select actor, seq, order_id from advance";
const REFERENCES: &str = "select name, item, delta from reference";
const INCARNATIONS: &str = "select actor, replica from incarnation";
const HIGHEST: &str = "select highest from number";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] =
    &[ITEMS, FOUND_BY, MISCOUNTED, ACCOUNTS, GIVES, SALES, ADVANCES, REFERENCES, INCARNATIONS, HIGHEST];

/// At most `limit` books above `after`, by id. The flag says whether their search columns match their state.
pub(crate) fn items(from: &dyn Data, after: Option<ItemId>, limit: u32) -> sql::Result<Vec<(ItemId, bool)>> {
    let after = after.map_or(-1, |id| i64::from(id.0));
    let read = |stored: &Row<'_>| {
        let state: ItemState = read_json(stored, "state")?;
        let (id, topic, words, _) = row(&state);
        let found = topic == stored.get::<String>("topic")? && words == stored.get::<String>("words")?;
        let by: [Option<String>; 3] = [stored.get("isbn")?, stored.get("sku")?, stored.get("handle")?];
        let (_, isbn, sku, handle) = found_by::row(&state);
        let expected = [isbn.as_str(), sku, handle].map(|key| (!words.is_empty()).then(|| key.to_owned()));
        let stored_id: u32 = stored.get("id")?;
        Ok((ItemId(stored_id), found && by == expected && id == stored_id))
    };
    all(from, ITEMS, (after, limit), read)
}

/// The number of rows with an ISBN but without a book.
pub(crate) fn orphaned_isbn_rows(from: &dyn Data) -> sql::Result<u64> {
    only(from, FOUND_BY, (), |row| row.get("rows"))
}

/// The topics whose stored number of titles is wrong.
pub(crate) fn miscounted_topics(from: &dyn Data) -> sql::Result<Vec<String>> {
    all(from, MISCOUNTED, (), |row| row.get("topic"))
}

/// The number of accounts, and of transfers.
pub(crate) fn rows_of_stock(from: &dyn Data) -> sql::Result<(usize, usize)> {
    let rows = |statement| only(from, statement, (), |row| row.get("rows"));
    Ok((rows(ACCOUNTS)?, rows(GIVES)?))
}

/// Every sale, with its order and whether it is live.
pub(crate) fn every_sale(from: &dyn Data) -> sql::Result<BTreeMap<SaleRef, (OrderId, bool)>> {
    let read = |row: &Row<'_>| {
        let at = SaleRef { actor: parsed(row, "actor")?, seq: row.get("seq")? };
        Ok((at, (parsed(row, "order_id")?, row.get("live")?)))
    };
    Ok(all(from, SALES, (), read)?.into_iter().collect())
}

/// Every fulfilment step, with its order and position.
pub(crate) fn every_advance(from: &dyn Data) -> sql::Result<BTreeSet<(OrderId, SaleRef)>> {
    let read = |row: &Row<'_>| {
        let at = SaleRef { actor: parsed(row, "actor")?, seq: row.get("seq")? };
        Ok((parsed(row, "order_id")?, at))
    };
    Ok(all(from, ADVANCES, (), read)?.into_iter().collect())
}

/// Every adjustment, by reference.
pub(crate) fn every_reference(from: &dyn Data) -> sql::Result<BTreeMap<String, Reference>> {
    let read =
        |row: &Row<'_>| Ok((row.get("name")?, Reference { item: ItemId(row.get("item")?), delta: row.get("delta")? }));
    Ok(all(from, REFERENCES, (), read)?.into_iter().collect())
}

pub(crate) fn every_incarnation(from: &dyn Data) -> sql::Result<BTreeSet<(ActorId, String)>> {
    Ok(all(from, INCARNATIONS, (), |row| Ok((parsed(row, "actor")?, row.get("replica")?)))?.into_iter().collect())
}

/// The stored highest order number.
pub(crate) fn highest(from: &dyn Data) -> sql::Result<u64> {
    Ok(first(from, HIGHEST, (), |row| row.get("highest"))?.unwrap_or(0))
}
