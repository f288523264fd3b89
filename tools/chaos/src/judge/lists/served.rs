//! Availability of lists: a request is answered as long as the frontend reaches enough cart replicas.
//!
//! A read needs two of the three replicas, a write needs one. Each replica has time to recover after a fault (`path.rs`),
//! but the frontend has no time to detect a fault. Unlike for purchases, every single answer counts.

use super::{Case, Verdict};
use crate::inject::Outcome;
use crate::lists::{ListAnswer, ListAsk, ListEntry};
use crate::path::{SLOT_MS, carts_in_reach};
use std::collections::BTreeSet;
use uuid::Uuid;

pub(super) const SERVED: &str =
    "every read of a list is answered while one cart replica has a fault, and every write while two have one";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let done = case.deeds.iter().filter(|deed| !matches!(deed.result, Outcome::Skipped(_)));
    let reach = carts_in_reach(&done.map(|deed| deed.spell.clone()).collect::<Vec<_>>(), case.seconds);
    let on_one_replica = created_on_one_replica(case);
    let (mut judged, mut failed) = (0_u64, Vec::new());
    for entry in &case.lists {
        let needed = if matches!(entry.ask, ListAsk::Read { .. }) { 2 } else { 1 };
        let slots = slots(entry);
        let in_reach = reach.get(&entry.of).and_then(|of| of.get(slots)).unwrap_or_default();
        let excused =
            in_reach.iter().any(|count| *count < needed) || in_reach.is_empty() || machine_stalled(case, entry);
        if excused {
            continue;
        }
        judged += 1;
        match &entry.answer {
            ListAnswer::Stored { .. } | ListAnswer::Shown(_) => {}
            ListAnswer::Refused { status: 404, .. } if reads_one_of(&on_one_replica, &entry.ask) => {}
            ListAnswer::Refused { status, says } => failed.push(describe(entry, &format!("{status} {says}"))),
            ListAnswer::Unknown { says } => failed.push(describe(entry, says)),
        }
    }
    verdict.check(SERVED, &failed, format!("{judged} of {} requests had enough replicas", case.lists.len()));
    let unserved = case.lists.iter().filter(|entry| !entry.answer.is_a_yes()).count();
    verdict.count("requests about lists that failed", unserved as u64);
    let few = case.lists.iter().filter(|entry| matches!(entry.answer, ListAnswer::Stored { acks: 1, .. })).count();
    verdict.count("writes to lists that only one replica had stored", few as u64);
}

/// Returns the time slots in which a request was open.
fn slots(entry: &ListEntry) -> std::ops::RangeInclusive<usize> {
    let slot = |ms: u64| usize::try_from(ms / SLOT_MS).unwrap_or(usize::MAX);
    slot(entry.at_ms)..=slot(entry.answered_ms())
}

fn machine_stalled(case: &Case, entry: &ListEntry) -> bool {
    let second = |ms: u64| usize::try_from(ms / 1000).unwrap_or(usize::MAX);
    (second(entry.at_ms)..=second(entry.answered_ms())).any(|second| case.stalled.contains(&second))
}

/// Returns the lists that only one replica stored when they were created. The others may not know them yet.
fn created_on_one_replica(case: &Case) -> BTreeSet<Uuid> {
    let made = case.lists.iter().filter_map(|entry| match (&entry.ask, &entry.answer) {
        (ListAsk::Make, ListAnswer::Stored { list, acks: ..2, .. }) => Some(*list),
        _ => None,
    });
    made.collect()
}

fn reads_one_of(lists: &BTreeSet<Uuid>, ask: &ListAsk) -> bool {
    matches!(ask, ListAsk::Read { list } if lists.contains(list))
}

fn describe(entry: &ListEntry, says: &str) -> String {
    let what = match &entry.ask {
        ListAsk::Make => "creating a list".to_owned(),
        ListAsk::Read { list } => format!("reading {list}"),
        ListAsk::Put(put) => format!("adding {} to {}", put.adds, put.list),
    };
    let ms = entry.at_ms;
    format!("{what} at {} after {}.{:03} s: {says}", entry.of, ms / 1000, ms % 1000)
}
