//! Deltas: the difference between a state and an older version. A removal leaves nothing that could be sent, so a delta also
//! lists the older entries that still exist.

use crate::counters::{Entry, Item, holds};
use crate::{Actor, CounterMap, Dot, VersionVector};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The error for a delta that begins after the edits known here. Edits in between are missing, so request the whole object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the delta begins at edit {} of {}, but only {last_seen} of its edits are known here: ask for the whole object", .since.n, .since.actor)]
pub struct Gap {
    /// An actor with missing edits, and the last edit that the delta requires.
    pub since: Dot,
    /// The last edit of that actor that is known here.
    pub last_seen: u64,
}

/// The difference between a state and a version vector: the newer entries, and the dots of older entries that still exist.
///
/// In JSON it is `{"seen": [[actor, since, upto], …], "live": {id: [[index, n], …]}, "items": {id: [[index, n, net, {field:
/// [stamp, value]}], …]}}`; `index` refers to `seen`. Like a state, it is validated when it is read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "crate::json::DeltaJson", into = "crate::json::DeltaJson")]
pub struct Delta {
    /// The edits that the receiver must have seen; never more than `vv`.
    pub(crate) since: VersionVector,
    /// The edits that the receiver has seen after the merge.
    pub(crate) vv: VersionVector,
    /// The dots of entries within `since` that still exist, by item.
    pub(crate) live: BTreeMap<String, BTreeMap<Actor, u64>>,
    /// The entries newer than `since`.
    pub(crate) items: BTreeMap<String, Item>,
}

impl Delta {
    /// The edits that a receiver must have seen to accept this delta.
    pub const fn since(&self) -> &VersionVector {
        &self.since
    }

    /// The edits that the sender had seen. The receiver has seen them after the merge.
    pub const fn version(&self) -> &VersionVector {
        &self.vv
    }

    /// The actors whose edits this delta adds.
    pub fn advanced(&self) -> impl Iterator<Item = Actor> + '_ {
        self.vv.iter().filter(|dot| !self.since.contains(*dot)).map(|dot| dot.actor)
    }

    /// The latest stamp in the delta; 0 if there is none.
    pub fn latest_stamp(&self) -> u64 {
        self.entries().flat_map(|entry| entry.fields.values()).map(|field| field.stamp).max().unwrap_or(0)
    }

    fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.items.values().flat_map(BTreeMap::values)
    }

    fn holds(&self, id: &str, dot: Dot) -> bool {
        let older = self.live.get(id).and_then(|live| live.get(&dot.actor));
        older == Some(&dot.n) || holds(&self.items, id, dot)
    }
}

impl CounterMap {
    /// Returns the difference between this state and `base`; `None` if this state has nothing newer.
    ///
    /// For every receiver that has seen at least `base`, merging the delta has the same effect as merging the whole state.
    pub fn delta_since(&self, base: &VersionVector) -> Option<Delta> {
        if base.dominates(&self.vv) {
            return None;
        }
        let mut since = VersionVector::new();
        for dot in self.vv.iter() {
            // Edits that this state has not seen either are omitted, so that the delta requires less of the receiver.
            since.observe(Dot { n: dot.n.min(base.get(dot.actor)), ..dot });
        }
        let mut delta = Delta { since, vv: self.vv.clone(), live: BTreeMap::new(), items: BTreeMap::new() };
        for (id, item) in &self.items {
            for (actor, entry) in item {
                if delta.since.contains(Dot { actor: *actor, n: entry.n }) {
                    delta.live.entry(id.clone()).or_default().insert(*actor, entry.n);
                } else {
                    delta.items.entry(id.clone()).or_default().insert(*actor, entry.clone());
                }
            }
        }
        Some(delta)
    }

    /// Merges the state from which the delta was created. Returns whether that changed this one.
    ///
    /// # Errors
    /// [`Gap`] if this state has not seen all edits that the delta requires. Then nothing is changed: the missing entries would
    /// look removed, and would be deleted everywhere.
    pub fn merge_delta(&mut self, delta: &Delta) -> Result<bool, Gap> {
        if let Some(since) = delta.since.iter().find(|dot| !self.vv.contains(*dot)) {
            return Err(Gap { since, last_seen: self.vv.get(since.actor) });
        }
        Ok(self.join(&delta.vv, |id, dot| delta.holds(id, dot), &delta.items))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delta_has_the_actors_of_its_edits_and_their_latest_stamp() {
        let (first, second) = (Actor::from_bits(1), Actor::from_bits(2));
        let mut map = CounterMap::new();
        map.add(first, "a", 500).expect("an edit");
        let base = map.version().clone();
        map.add(second, "a", -7).expect("an edit");
        map.set(second, "a", "f", "v", 99).expect("an edit");
        let delta = map.delta_since(&base).expect("news");
        assert_eq!(delta.advanced().collect::<Vec<_>>(), [second]);
        assert_eq!(delta.latest_stamp(), 99);
        let all = map.delta_since(&VersionVector::new()).expect("news");
        assert_eq!(all.advanced().count(), 2);
    }
}
