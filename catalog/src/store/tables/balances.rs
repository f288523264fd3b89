//! The tables of gift cards and limited codes.
//!
//! A balance has the sum of its draws, so a code with a thousand uses is decided as quickly as one with a single use.

use domain::balance::history::CardHistory;
use domain::balance::{Balance, BalanceChange, BalanceEntry, BalanceId};
use domain::sale::SaleRef;
use sql::{Data, Row, all, damaged, each, json, of_each, only, parsed, read_json, signed};
use std::collections::{BTreeMap, BTreeSet};
use stock::{BalanceRow, Balances, Op, Shelf};
use wire::balance::CardQuery;

const BALANCES: &str = "select id, state from balance where id = ?1";
const OF_DRAW: &str = "select actor, seq, body from balance_entry join journal using (actor, seq) where draw = ?1";
const OF_BALANCE: &str =
    "select actor, seq, body from balance_entry join journal using (actor, seq) where balance = ?1";
const CARDS: &str = "select id, state from balance
    where opened_ms is not null and (opened_ms, id) < (?1, ?2) and (?3 = '' or ending = ?3)
    order by opened_ms desc, id desc limit ?4";
const OVERDRAWN: &str = "select count(*) as cards from balance where overdrawn";
const SET_BALANCE: &str = "insert into balance (id, opened_ms, ending, overdrawn, state) values (?1, ?2, ?3, ?4, ?5)
    on conflict (id) do update set opened_ms = excluded.opened_ms, ending = excluded.ending,
    overdrawn = excluded.overdrawn, state = excluded.state";
const ADD_ENTRY: &str = "insert into balance_entry (balance, draw, actor, seq) values (?1, ?2, ?3, ?4)";
const EVERY_BALANCE: &str = "select id, state from balance";
const EVERY_ENTRY: &str = "select balance, draw, actor, seq from balance_entry";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] =
    &[BALANCES, OF_DRAW, OF_BALANCE, CARDS, OVERDRAWN, SET_BALANCE, ADD_ENTRY, EVERY_BALANCE, EVERY_ENTRY];

fn balance(row: &Row<'_>) -> sql::Result<(BalanceId, Balance)> {
    Ok((parsed(row, "id")?, read_json(row, "state")?))
}

fn entry(row: &Row<'_>) -> sql::Result<(SaleRef, BalanceEntry)> {
    match read_json(row, "body")? {
        Op::Balance(entry) => Ok((SaleRef { actor: parsed(row, "actor")?, seq: row.get("seq")? }, entry)),
        _ => Err(damaged("body", "a row of `balance_entry` does not point to a change of a balance")),
    }
}

/// These balances. Unknown ones are omitted.
pub(crate) fn balances(
    from: &dyn Data,
    ids: impl IntoIterator<Item = BalanceId>,
) -> sql::Result<BTreeMap<BalanceId, Balance>> {
    let ids: BTreeSet<String> = ids.into_iter().map(|id| id.to_string()).collect();
    Ok(of_each(from, BALANCES, &Vec::from_iter(ids), balance)?.into_iter().collect())
}

/// The balances and draws that these changes are about.
pub(crate) fn touched(from: &dyn Data, changes: &[(BalanceId, BalanceChange)]) -> sql::Result<Balances> {
    let mut touched = Balances { balances: balances(from, changes.iter().map(|(id, _)| *id))?, draws: BTreeMap::new() };
    let draws: BTreeSet<String> = changes.iter().filter_map(|(_, change)| Some(change.draw()?.0.to_string())).collect();
    for (_, entry) in of_each(from, OF_DRAW, &Vec::from_iter(draws), entry)? {
        if let Some(draw) = entry.change.draw() {
            let totals = touched.draws.entry((entry.balance, draw)).or_default();
            *totals = totals.after(&entry);
        }
    }
    Ok(touched)
}

/// The cards that a query asks for, the latest first.
pub(crate) fn cards(from: &dyn Data, query: CardQuery) -> sql::Result<Vec<CardHistory>> {
    let cards = match query {
        CardQuery::One(id) => balances(from, [id])?.into_iter().filter(|(_, card)| card.issue.is_some()).collect(),
        CardQuery::Latest { ending, before, limit } => {
            let (before_ms, before_id) =
                before.map_or((i64::MAX, String::new()), |(ms, id)| (signed(ms), id.to_string()));
            let ending = ending.map_or_default(String::from);
            all(from, CARDS, (before_ms, before_id, ending, limit.min(CardQuery::MAX_CARDS)), balance)?
        }
    };
    let ids: Vec<String> = cards.iter().map(|(id, _)| id.to_string()).collect();
    let mut entries = of_each(from, OF_BALANCE, &ids, entry)?;
    entries.sort_by_key(|(at, entry)| (entry.at_ms, *at));
    let mut by_card: BTreeMap<BalanceId, Vec<BalanceEntry>> = BTreeMap::new();
    for (_, entry) in entries {
        by_card.entry(entry.balance).or_default().push(entry);
    }
    let history = |(id, balance)| CardHistory { id, balance, entries: by_card.remove(&id).unwrap_or_default() };
    Ok(cards.into_iter().map(history).collect())
}

/// The number of cards that have paid more than their value, and that staff have not blocked.
pub(crate) fn overdrawn_cards(from: &dyn Data) -> sql::Result<u64> {
    only(from, OVERDRAWN, (), |row| row.get("cards"))
}

fn entry_row(&BalanceRow { balance, draw, at }: &BalanceRow) -> (String, String, String, u64) {
    (balance.to_string(), draw.map_or_default(|draw| draw.0.to_string()), at.actor.to_string(), at.seq)
}

/// Saves the changes of a batch. The same transaction writes the entries that the rows refer to.
pub(super) fn write(to: &dyn Data, shelf: &Shelf) -> sql::Result<()> {
    let changed: BTreeSet<BalanceId> = shelf.new_balance_rows().iter().map(|row| row.balance).collect();
    let row = |id: BalanceId| {
        let state = shelf.balances().balance(id);
        let ending = state.card().map_or_default(|card| card.ending.to_string());
        let opened_ms = state.issue.map(|(at_ms, _)| signed(at_ms));
        (id.to_string(), opened_ms, ending, state.is_overdrawn() && !state.is_blocked(), json(&state))
    };
    each(to, SET_BALANCE, changed.into_iter().map(row))?;
    each(to, ADD_ENTRY, shelf.new_balance_rows().iter().map(entry_row))
}

/// Returns how the tables differ from a shelf that has read all journals, for `catalog check`.
pub(super) fn differences(from: &dyn Data, shelf: &Shelf) -> sql::Result<Vec<String>> {
    let stored: BTreeMap<BalanceId, Balance> = all(from, EVERY_BALANCE, (), balance)?.into_iter().collect();
    let folded = &shelf.balances().balances;
    let differing = stored.keys().chain(folded.keys()).filter(|id| stored.get(id) != folded.get(id));
    let mut ids: BTreeSet<String> = differing.map(ToString::to_string).collect();
    let read = |row: &Row<'_>| Ok((row.get("balance")?, row.get("draw")?, row.get("actor")?, row.get("seq")?));
    let stored: BTreeSet<_> = all(from, EVERY_ENTRY, (), read)?.into_iter().collect();
    let folded: BTreeSet<_> = shelf.new_balance_rows().iter().map(entry_row).collect();
    ids.extend(stored.symmetric_difference(&folded).map(|(id, ..)| id.clone()));
    Ok(ids.into_iter().map(|id| format!("balance {id} differs between the tables and the journals")).collect())
}
