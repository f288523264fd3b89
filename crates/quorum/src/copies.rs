//! Which replicas count towards a quorum, and how many are enough.

/// The replicas that hold a key: one set, or two during a change of layout. A quorum needs a majority of every set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copies<R> {
    sets: Vec<Vec<R>>,
    /// Whether one replica is enough, because all of them share their data.
    are_shared: bool,
}

/// Returns the size of a quorum among so many holders of a key.
pub const fn majority(holders: usize) -> usize {
    holders / 2 + 1
}

impl<R: Clone + PartialEq> Copies<R> {
    /// The replicas of one layout, in order of preference.
    pub fn from_replicas(replicas: Vec<R>) -> Self {
        Self { sets: vec![replicas], are_shared: false }
    }

    /// Replicas that share their data, so that each of them alone is enough.
    pub fn shared(replicas: Vec<R>) -> Self {
        Self { sets: vec![replicas], are_shared: true }
    }

    /// Adds the replicas of the same key in the other active layout.
    #[must_use]
    pub fn and(mut self, replicas: Vec<R>) -> Self {
        self.sets.push(replicas);
        self
    }

    /// Returns all replicas that should have a copy, each once.
    pub fn all(&self) -> Vec<R> {
        let mut all: Vec<R> = Vec::new();
        for replica in self.sets.iter().flatten() {
            if !all.contains(replica) {
                all.push(replica.clone());
            }
        }
        all
    }

    /// Whether `has` is true for more than half of every set. An empty set never has a quorum.
    pub fn are_enough(&self, has: impl Fn(&R) -> bool) -> bool {
        if self.are_shared {
            return self.sets.iter().flatten().any(has);
        }
        self.sets.iter().all(|set| set.iter().filter(|replica| has(replica)).count() >= majority(set.len()))
    }

    /// Returns the least preferred replicas that a quorum can do without, while those that are `down` are missing too.
    pub fn surplus(&self, down: &[R]) -> Vec<R> {
        let mut surplus = Vec::new();
        for candidate in self.all().into_iter().rev().filter(|replica| !down.contains(replica)) {
            if self.are_enough(|replica| *replica != candidate && !down.contains(replica) && !surplus.contains(replica))
            {
                surplus.push(candidate);
            }
        }
        surplus
    }
}

#[cfg(test)]
mod tests {
    use super::Copies;

    #[test]
    fn more_than_half_is_enough_and_half_is_not() {
        for (of, enough) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3)] {
            let copies = Copies::from_replicas((0..of).collect());
            assert!(copies.are_enough(|replica| *replica < enough), "{enough} of {of}");
            assert!(!copies.are_enough(|replica| *replica < enough - 1), "{} of {of}", enough - 1);
        }
        assert!(!Copies::<u8>::from_replicas(vec![]).are_enough(|_| true));
    }

    #[test]
    fn the_surplus_leaves_a_quorum_of_every_set() {
        let three = Copies::from_replicas(vec!["A", "B", "C"]);
        assert_eq!([three.surplus(&[]), three.surplus(&["A"])], [vec!["C"], vec![]]);
        assert_eq!(three.and(vec!["B", "C", "D"]).surplus(&[]), ["D", "A"]);
    }

    #[test]
    fn one_of_several_replicas_with_shared_data_is_enough() {
        assert!(Copies::shared(vec!["A", "B", "C"]).are_enough(|replica| *replica == "C"));
        assert!(!Copies::shared(vec!["A", "B", "C"]).are_enough(|_| false));
    }

    #[test]
    fn during_a_change_of_layout_both_sets_need_a_quorum() {
        let copies = Copies::from_replicas(vec!["A", "B", "C"]).and(vec!["B", "C", "D"]);
        assert_eq!(copies.all(), ["A", "B", "C", "D"]);
        assert!(copies.are_enough(|replica| ["B", "C"].contains(replica)));
        assert!(!copies.are_enough(|replica| ["A", "B"].contains(replica)));
    }
}
