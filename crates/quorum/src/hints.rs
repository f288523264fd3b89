//! Hinted handoff: the keys that a replica keeps for others until they have them.

use std::collections::{BTreeMap, BTreeSet};

/// Maximum keys that are remembered for one replica. Further ones are found by comparing digests.
const MAX: usize = 10_000;

/// The keys to send to one replica in one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Due<R, K> {
    pub to: R,
    /// The keys. The number distinguishes a hint from a later one for the same key.
    pub keys: Vec<(K, u64)>,
}

/// The hints that a replica keeps. They only make repairs faster: forgotten hints are found by comparing digests.
#[derive(Clone, Debug)]
pub struct Hints<R, K> {
    owed: BTreeMap<R, BTreeMap<K, u64>>,
    in_flight: BTreeSet<R>,
    sequence: u64,
}

impl<R, K> Default for Hints<R, K> {
    fn default() -> Self {
        Self { owed: BTreeMap::new(), in_flight: BTreeSet::new(), sequence: 0 }
    }
}

impl<R: Clone + Ord, K: Clone + Ord> Hints<R, K> {
    /// Records that `missing` lacks the last write to `key`. Returns whether there was room for it.
    pub fn note(&mut self, missing: R, key: K) -> bool {
        let keys = self.owed.entry(missing).or_default();
        if keys.len() >= MAX && !keys.contains_key(&key) {
            return false;
        }
        self.sequence += 1;
        keys.insert(key, self.sequence);
        true
    }

    /// Returns what to send now: at most `max_keys` keys for each replica that is `up` and has no unfinished delivery.
    pub fn due(&mut self, up: impl Fn(&R) -> bool, max_keys: usize) -> Vec<Due<R, K>> {
        let idle = self.owed.iter().filter(|(to, keys)| !keys.is_empty() && up(to) && !self.in_flight.contains(to));
        let due: Vec<_> = idle
            .map(|(to, keys)| Due {
                to: to.clone(),
                keys: keys.iter().take(max_keys).map(|(key, sequence)| (key.clone(), *sequence)).collect(),
            })
            .collect();
        self.in_flight.extend(due.iter().map(|due| due.to.clone()));
        due
    }

    /// Removes delivered hints. A hint that was recorded again in the meantime stays, because the sent value may be older.
    pub fn delivered(&mut self, due: &Due<R, K>) {
        self.in_flight.remove(&due.to);
        let Some(keys) = self.owed.get_mut(&due.to) else { return };
        for (key, sequence) in &due.keys {
            if keys.get(key) == Some(sequence) {
                keys.remove(key);
            }
        }
        if keys.is_empty() {
            self.owed.remove(&due.to);
        }
    }

    /// Records that a delivery failed; its keys are due again.
    pub fn failed(&mut self, to: &R) {
        self.in_flight.remove(to);
    }

    /// The number of hints for all replicas.
    pub fn len(&self) -> usize {
        self.owed.values().map(BTreeMap::len).sum()
    }

    /// Whether there are no hints.
    pub fn is_empty(&self) -> bool {
        self.owed.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn up(_: &&str) -> bool {
        true
    }

    #[test]
    fn a_hint_is_not_due_again_before_its_delivery_has_ended() {
        let mut hints = Hints::default();
        assert!(hints.note("C", 1));
        let due = hints.due(up, 10);
        assert_eq!(due, [Due { to: "C", keys: vec![(1, 1)] }]);
        assert_eq!(hints.due(up, 10), []);
        hints.failed(&"C");
        assert_eq!(hints.due(up, 10), due);
        hints.delivered(&due[0]);
        assert!(hints.is_empty());
    }

    #[test]
    fn a_key_written_during_the_delivery_of_its_hint_is_due_again() {
        let mut hints = Hints::default();
        hints.note("C", 1);
        let due = hints.due(up, 10);
        hints.note("C", 1);
        hints.delivered(&due[0]);
        assert_eq!(hints.due(up, 10), [Due { to: "C", keys: vec![(1, 2)] }]);
    }

    #[test]
    fn nothing_is_sent_to_a_replica_that_is_down_and_at_most_the_maximum_to_others() {
        let mut hints = Hints::default();
        for key in 0..5 {
            hints.note("B", key);
            hints.note("C", key);
        }
        let due = hints.due(|replica| *replica == "C", 3);
        assert_eq!(due.iter().map(|due| (due.to, due.keys.len())).collect::<Vec<_>>(), [("C", 3)]);
        assert_eq!(hints.len(), 10);
    }

    #[test]
    fn hints_for_one_replica_are_limited() {
        let mut hints = Hints::default();
        assert!((0..MAX).all(|key| hints.note("C", key)));
        assert!(!hints.note("C", MAX));
        assert!(hints.note("C", 0), "a key that is there already takes no more room");
        assert_eq!(hints.len(), MAX);
    }
}
