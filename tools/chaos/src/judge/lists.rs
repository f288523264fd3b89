//! Lists: items that were added are on the list at every replica, and removed items stay removed.
//!
//! A write replaces exactly what its writer had seen. So an item may be missing only if a write that may have happened had
//! seen it and left it out. It may be present only if a write that may have happened added it, and no write that surely
//! happened had seen and replaced that one.
//!
//! Contexts tell which write had seen which. The context in the answer to a write covers everything that was seen with it,
//! and a writer that has seen a write has seen all of this. A write without an answer is recognised by the item that only
//! it adds.
//!
//! An acknowledged write may be lost if no more replicas had stored it than lost data right afterwards. Such writes are
//! counted, but break no promise.

mod served;
#[cfg(test)]
mod tests;

use super::{Case, Spans, Verdict};
use crate::fault::{Fault, Replica};
use crate::lists::{ListAnswer, ListAsk, ListEntry, Put};
use crdt::{Context, VersionVector};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// Maximum time by which restored data is older than the plan says.
const SLACK_MS: u64 = 500;

const PUT: &str = "an added item stays on its list, unless a writer who had seen it removed it";
const OFF: &str = "a removed item stays removed, and every item on a list was added by a writer";

/// A write that may have happened.
struct Write<'a> {
    entry: &'a ListEntry,
    put: &'a Put,
    /// The context in its answer, if it was acknowledged.
    after: Option<&'a Context>,
    /// Whether it must have survived all losses of data.
    lasts: bool,
}

/// All writes to one list.
#[derive(Default)]
struct List<'a> {
    /// Whether the list must exist.
    made: bool,
    writes: Vec<Write<'a>>,
}

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let losses = losses(case);
    let (lists, fragile) = lists(case, &losses);
    let (mut missing, mut wrongly_present) = (Vec::new(), Vec::new());
    let nothing = BTreeSet::new();
    for view in &case.closing.carts {
        for (id, list) in &lists {
            let shown = view.lists.get(id);
            if list.made && shown.is_none() {
                missing.push(format!("list {id} was created, but {} lacks it", view.replica));
            }
            let shown = shown.unwrap_or(&nothing);
            missing.extend(list.missing(shown).map(|what| format!("{what} is not on {id} at {}", view.replica)));
            wrongly_present
                .extend(list.wrongly_present(shown).map(|what| format!("{what}: on {id} at {}", view.replica)));
        }
    }
    missing.extend(incomplete_answers(case));
    wrongly_present.extend(shown_too_early(case));
    let writes: usize = lists.values().map(|list| list.writes.iter().filter(|write| write.lasts).count()).sum();
    let looked = format!("{writes} acknowledged writes to {} lists", lists.len());
    verdict.check(PUT, &missing, looked.clone());
    verdict.check(OFF, &wrongly_present, looked);
    let open = lists.values().flat_map(|list| &list.writes).filter(|write| write.after.is_none()).count();
    verdict.count("writes to lists without a definite answer", open as u64);
    verdict
        .count("acknowledged writes to lists that may be lost: as many replicas lost data as had stored them", fragile);
    served::judge(case, verdict);
}

/// Returns the time spans whose writes each replica may have lost.
fn losses(case: &Case) -> BTreeMap<Replica, Spans> {
    let mut losses: BTreeMap<Replica, Vec<(u64, u64)>> = BTreeMap::new();
    for deed in &case.deeds {
        if let Fault::OldData { replica, age_ms } = deed.spell.fault {
            let from = deed.spell.from_ms.saturating_sub(age_ms + SLACK_MS);
            losses.entry(replica).or_default().push((from, deed.spell.to_ms));
        }
    }
    losses.into_iter().map(|(replica, spans)| (replica, Spans::new(spans))).collect()
}

/// Whether a write that `acks` replicas stored has survived the losses of data.
fn lasts(entry: &ListEntry, acks: u64, losses: &BTreeMap<Replica, Spans>) -> bool {
    let loses_entry = |spans: &&Spans| spans.meet(entry.at_ms, entry.answered_ms());
    let losing_replicas = Replica::CARTS.iter().filter_map(|cart| losses.get(cart)).filter(loses_entry).count();
    losing_replicas < usize::try_from(acks).unwrap_or(usize::MAX)
}

/// Returns all lists that were mentioned in an answer, and the number of acknowledged writes that may have been lost.
fn lists<'a>(case: &'a Case, losses: &BTreeMap<Replica, Spans>) -> (BTreeMap<Uuid, List<'a>>, u64) {
    let (mut lists, mut fragile): (BTreeMap<Uuid, List<'_>>, _) = (BTreeMap::new(), 0);
    for entry in &case.lists {
        match (&entry.ask, &entry.answer) {
            (ListAsk::Make, ListAnswer::Stored { list, acks, .. }) => {
                lists.entry(*list).or_default().made |= lasts(entry, *acks, losses);
            }
            (ListAsk::Put(put), ListAnswer::Stored { seen, acks, .. }) => {
                let stays = lasts(entry, *acks, losses);
                fragile += u64::from(!stays);
                let write = Write { entry, put, after: Some(&seen.context), lasts: stays };
                lists.entry(put.list).or_default().writes.push(write);
            }
            (ListAsk::Put(put), ListAnswer::Unknown { .. }) => {
                let write = Write { entry, put, after: None, lasts: false };
                lists.entry(put.list).or_default().writes.push(write);
            }
            _ => {}
        }
    }
    (lists, fragile)
}

impl Write<'_> {
    /// Returns the versions that the writer had seen.
    fn saw(&self) -> Option<&VersionVector> {
        self.put.saw.as_ref().map(|seen| seen.context.seen())
    }

    /// Whether it had surely seen, and so replaced, the other write.
    fn has_replaced(&self, other: &Write<'_>) -> bool {
        if std::ptr::eq(self.put, other.put) {
            return false;
        }
        match other.after {
            Some(after) => self.saw().is_some_and(|saw| saw.dominates(after.seen())),
            None => self.put.saw.as_ref().is_some_and(|seen| seen.items.contains(&other.put.adds)),
        }
    }

    fn describe(&self, item: &str) -> String {
        let ms = self.entry.at_ms;
        let by = format!("writer {} at {} after {}.{:03} s", self.entry.writer, self.entry.of, ms / 1000, ms % 1000);
        format!("{item}, added by {by}")
    }
}

impl List<'_> {
    /// Returns the items that should be on the list and are not.
    fn missing(&self, shown: &BTreeSet<String>) -> impl Iterator<Item = String> {
        let sure = self.writes.iter().filter(|write| write.lasts);
        sure.flat_map(move |write| {
            let absent = write.put.items.iter().filter(move |item| !shown.contains(*item));
            // Replacement is transitive: a write that replaced a later write has seen this item too. So the item may be
            // absent exactly if some write replaced this one and left the item out.
            let wrongly = absent.filter(move |item| {
                !self.writes.iter().any(|other| !other.put.items.contains(*item) && other.has_replaced(write))
            });
            wrongly.map(move |item| write.describe(item))
        })
    }

    /// Returns the items that are on the list and should not be.
    fn wrongly_present(&self, shown: &BTreeSet<String>) -> impl Iterator<Item = String> {
        shown.iter().filter_map(|item| {
            let mut of_it = self.writes.iter().filter(|write| write.put.items.contains(item)).peekable();
            if of_it.peek().is_none() {
                return Some(format!("{item}, which no writer added"));
            }
            let is_replaced =
                |write: &Write<'_>| self.writes.iter().any(|other| other.lasts && other.has_replaced(write));
            let rightly = of_it.any(|write| !is_replaced(write));
            (!rightly).then(|| format!("{item}, which was removed by writers who had seen all its additions"))
        })
    }
}

/// Returns the writes whose own answer lacks an item that they put on the list.
fn incomplete_answers(case: &Case) -> Vec<String> {
    let answered = case.lists.iter().filter_map(|entry| match (&entry.ask, &entry.answer) {
        (ListAsk::Put(put), ListAnswer::Stored { seen, .. }) => Some((put, seen)),
        _ => None,
    });
    let lacks = answered.filter(|(put, seen)| !put.items.is_subset(&seen.items));
    lacks
        .map(|(put, _)| format!("the answer to the write of {} to {} lacks items of this write", put.adds, put.list))
        .collect()
}

/// Returns the items that were shown before any write had added them.
fn shown_too_early(case: &Case) -> Vec<String> {
    let mut begun: BTreeMap<(Uuid, &str), u64> = BTreeMap::new();
    for entry in &case.lists {
        if let (ListAsk::Put(put), ListAnswer::Stored { .. } | ListAnswer::Unknown { .. }) = (&entry.ask, &entry.answer)
        {
            begun.entry((put.list, &put.adds)).or_insert(entry.at_ms);
        }
    }
    let shown = case.lists.iter().filter_map(|entry| match (&entry.ask, &entry.answer) {
        (ListAsk::Read { list }, ListAnswer::Shown(seen)) | (_, ListAnswer::Stored { list, seen, .. }) => {
            Some((entry, *list, seen))
        }
        _ => None,
    });
    let shown_too_early = shown.flat_map(|(entry, list, seen)| {
        let unborn = seen
            .items
            .iter()
            .filter(|item| begun.get(&(list, item.as_str())).is_none_or(|from| *from > entry.answered_ms()));
        unborn.map(|item| format!("{item} was shown on {list} before a writer had added it")).collect::<Vec<_>>()
    });
    shown_too_early.collect()
}
