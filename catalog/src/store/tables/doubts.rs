//! The shop's losses, and the titles that they put in doubt.

use domain::check::{Check, TitleDoubt};
use domain::{ItemId, UnixMs};
use journal::ActorId;
use sql::{Data, Row, all, each, first, json, of_each, only, read_json, signed};
use std::collections::{BTreeMap, BTreeSet};
use stock::{Op, Shelf};
use wire::check::{CheckReport, MAX_NAMED_TITLES};

const CHECK: &str = "select state from shop_check";
const SET_CHECK: &str = "insert into shop_check (only_one, state) values (1, ?1)
    on conflict (only_one) do update set state = excluded.state";
const DOUBT: &str = "select item, raised, confirmed from doubt where item = ?1";
const MERGE_DOUBT: &str =
    "insert into doubt (item, raised, confirmed) values (?1, ?2, ?3) on conflict (item) do update set
    raised = case when excluded.raised > doubt.raised then excluded.raised else doubt.raised end,
    confirmed = case when excluded.confirmed > doubt.confirmed then excluded.confirmed else doubt.confirmed end";
const RAISED: &str = "select item from doubt where raised > confirmed and raised > ?1 order by item limit ?2";
const COUNT_RAISED: &str = "select count(*) as titles from doubt where raised > confirmed and raised > ?1";
const COUNT_CONFIRMED: &str = "select count(*) as titles from doubt where confirmed > ?1 and confirmed >= ?2";
const EVERY: &str = "select item, raised, confirmed from doubt";
const LAST_CHANGE: &str = "select max(at_ms) as at_ms from change where actor = ?1";
const LAST_SALE: &str =
    "select body from sale join journal using (actor, seq) where actor = ?1 order by seq desc limit 1";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] =
    &[CHECK, SET_CHECK, DOUBT, MERGE_DOUBT, RAISED, COUNT_RAISED, COUNT_CONFIRMED, EVERY, LAST_CHANGE, LAST_SALE];

pub(crate) fn losses(from: &dyn Data) -> sql::Result<Check> {
    Ok(first(from, CHECK, (), |row| read_json(row, "state"))?.unwrap_or_default())
}

fn read_doubt(row: &Row<'_>) -> sql::Result<(ItemId, TitleDoubt)> {
    let id = |column| row.get(column).map(domain::check::LossId);
    Ok((ItemId(row.get("item")?), TitleDoubt { raised: id("raised")?, confirmed: id("confirmed")? }))
}

pub(super) fn doubts(from: &dyn Data, items: &BTreeSet<ItemId>) -> sql::Result<BTreeMap<ItemId, TitleDoubt>> {
    let items: Vec<u32> = items.iter().map(|item| item.0).collect();
    Ok(of_each(from, DOUBT, &items, read_doubt)?.into_iter().collect())
}

/// Those of these titles that are in doubt.
pub(crate) fn in_doubt(from: &dyn Data, mut items: BTreeSet<ItemId>) -> sql::Result<BTreeSet<ItemId>> {
    let check = losses(from)?;
    let doubts = if check.open_id().is_some() { doubts(from, &items)? } else { BTreeMap::new() };
    items.retain(|item| check.is_in_doubt(doubts.get(item).copied().unwrap_or_default()));
    Ok(items)
}

pub(crate) fn report(from: &dyn Data) -> sql::Result<CheckReport> {
    let check = losses(from)?;
    if check.open_id().is_none() {
        return Ok(CheckReport { check, ..CheckReport::default() });
    }
    let ended = signed(check.ended.0);
    let all_since = signed(check.loss_of_all_titles().unwrap_or_default().0);
    Ok(CheckReport {
        named_titles: all(from, RAISED, (ended, MAX_NAMED_TITLES), |row| row.get("item").map(ItemId))?,
        evident_titles: only(from, COUNT_RAISED, [ended], |row| row.get("titles"))?,
        confirmed_titles: only(from, COUNT_CONFIRMED, (ended, all_since), |row| row.get("titles"))?,
        check,
    })
}

/// The time of the latest sale or change that these actors' journals have here.
pub(crate) fn last_activity(from: &dyn Data, actors: &BTreeSet<ActorId>) -> sql::Result<Option<UnixMs>> {
    let mut latest = None;
    for actor in actors.iter().map(ToString::to_string) {
        latest = latest.max(only(from, LAST_CHANGE, [&actor], |row| row.get::<Option<u64>>("at_ms"))?);
        if let Some(Op::Sell(sale)) = first(from, LAST_SALE, [&actor], |row| read_json(row, "body"))? {
            latest = latest.max(Some(sale.at_ms));
        }
    }
    Ok(latest.map(UnixMs))
}

/// Saves what a batch has changed. `before` are the losses that it was loaded with.
pub(super) fn write(to: &dyn Data, shelf: &Shelf, before: Option<&Check>) -> sql::Result<()> {
    each(to, SET_CHECK, (before != Some(&**shelf.losses())).then(|| [json(&**shelf.losses())]))?;
    let row = |(item, title): (ItemId, TitleDoubt)| (item.0, signed(title.raised.0), signed(title.confirmed.0));
    each(to, MERGE_DOUBT, shelf.changed_doubts().map(row))
}

/// Describes how the tables differ from a shelf to which all journals were applied.
pub(super) fn differences(from: &dyn Data, shelf: &Shelf) -> sql::Result<Option<String>> {
    let stored: BTreeMap<_, _> = all(from, EVERY, (), read_doubt)?.into_iter().collect();
    let agrees = losses(from)? == **shelf.losses() && stored == shelf.changed_doubts().collect();
    Ok((!agrees).then(|| "the losses or the titles in doubt differ between the tables and the journals".into()))
}
