//! The units of actors that may never write again.

use super::books::books;
use domain::{ItemId, OrderId};
use journal::ActorId;
use sql::{Data, Row, all, first, json, only, parsed};
use std::collections::{BTreeMap, BTreeSet};

const RIGHTS: &str = "select item, actor, minted + got - gave - burned - sold as rights from stock
    where minted + got - gave - burned - sold <> 0 and actor in (select value from json_each(?1)) order by item, actor";
const LEFT: &str =
    "select count(*) as titles, cast(coalesce(sum(minted + got - gave - burned - sold), 0) as bigint) as units from stock
    where actor = ?1 and minted + got - gave - burned - sold > 0";
const LEFT_WITHIN: &str = "select actor, cast(sum(minted + got - gave - burned - sold) as bigint) as units from stock
    where item > ?1 and item <= ?2 and actor in (select value from json_each(?3))
    and minted + got - gave - burned - sold > 0 group by actor";
const ITEMS_LEFT: &str = "select item from stock
    where actor = ?1 and item > ?2 and minted + got - gave - burned - sold > 0 order by item limit ?3";

const SOLD_TWICE: &str = "select gone.order_id from sale as gone join sale as other using (order_id)
    where gone.actor = ?1 and gone.live and other.actor <> gone.actor group by gone.order_id";
const WRITTEN_BY: &str = "select actor from identity";
const ANY_SALE: &str = "select 1 from sale limit 1";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[RIGHTS, LEFT, LEFT_WITHIN, ITEMS_LEFT, SOLD_TWICE, WRITTEN_BY, ANY_SALE];

/// The remaining units of a book at an actor. Negative if some entries are missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rights {
    pub(crate) item: ItemId,
    pub(crate) actor: ActorId,
    pub(crate) units: i64,
}

/// The remaining units of these actors, by book, except zeros.
pub(crate) fn rights(from: &dyn Data, actors: &BTreeSet<ActorId>) -> sql::Result<Vec<Rights>> {
    let row = |row: &Row<'_>| {
        Ok(Rights { item: ItemId(row.get("item")?), actor: parsed(row, "actor")?, units: row.get("rights")? })
    };
    all(from, RIGHTS, [json(&actors)], row)
}

/// Whether any actor has sold anything.
pub(crate) fn has_sales(from: &dyn Data) -> sql::Result<bool> {
    Ok(first(from, ANY_SALE, (), |_| Ok(()))?.is_some())
}

/// The number of titles and units that `actor` has left.
pub(crate) fn left(from: &dyn Data, actor: ActorId) -> sql::Result<(u64, u64)> {
    only(from, LEFT, [actor.to_string()], |row| Ok((row.get("titles")?, row.get("units")?)))
}

/// The remaining units of each of these actors, of the books after `after` (or from the first on) up to `last`.
pub(crate) fn left_within(
    from: &dyn Data,
    after: Option<ItemId>,
    last: ItemId,
    actors: &BTreeSet<ActorId>,
) -> sql::Result<Vec<(ActorId, u64)>> {
    let after = after.map_or(-1, |id| i64::from(id.0));
    all(from, LEFT_WITHIN, (after, last.0, json(&actors)), |row| Ok((parsed(row, "actor")?, row.get("units")?)))
}

/// The actor of this database; `None` for a copy on which no replica has started yet.
pub(crate) fn written_by(from: &dyn Data) -> sql::Result<Option<ActorId>> {
    first(from, WRITTEN_BY, (), |row| parsed(row, "actor"))
}

/// At most `limit` books above `after` with remaining units of `actor`, by id.
pub(crate) fn items_left(
    from: &dyn Data,
    actor: ActorId,
    after: Option<ItemId>,
    limit: u32,
) -> sql::Result<Vec<ItemId>> {
    let after = after.map_or(-1, |id| i64::from(id.0));
    all(from, ITEMS_LEFT, (actor.to_string(), after, limit), |row| Ok(ItemId(row.get("item")?)))
}

/// The orders that `actor` has sold and not taken back, and that another actor has sold too.
pub(crate) fn sold_twice(from: &dyn Data, actor: ActorId) -> sql::Result<Vec<OrderId>> {
    all(from, SOLD_TWICE, [actor.to_string()], |row| parsed(row, "order_id"))
}

/// The units of each of these books that `actor` can sell.
pub(crate) fn units_of(
    from: &dyn Data,
    items: &BTreeSet<ItemId>,
    actor: ActorId,
) -> sql::Result<BTreeMap<ItemId, u64>> {
    Ok(books(from, items)?.into_iter().map(|book| (book.state.id, book.units_of(actor))).collect())
}
