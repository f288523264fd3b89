//! Collects the entries of a backup into transactions that grow with the data. Pure.
//!
//! Orders have random keys, so a transaction rewrites pages all over their indexes. With transactions of a fixed size, a restore
//! of 200,000 orders wrote more than seven times the size of its databases.

use journal::Run;

/// The fewest and the most entries of a transaction. The most limit the memory.
const MIN_ENTRIES: usize = 500;
const MAX_ENTRIES: usize = 50_000;
/// A transaction has this fraction of the entries before it.
const GROWTH_DIVISOR: usize = 5;

/// The entries of one tier that are not stored yet.
#[derive(Debug, Default)]
pub(super) struct Batches {
    runs: Vec<Run>,
    pending: usize,
    stored: usize,
}

impl Batches {
    /// Adds entries. Returns those that are to be stored now: none, or all.
    pub(super) fn push(&mut self, run: Run) -> Vec<Run> {
        self.pending += run.bodies.len();
        self.runs.push(run);
        let is_full = self.pending >= (self.stored / GROWTH_DIVISOR).clamp(MIN_ENTRIES, MAX_ENTRIES);
        if is_full { self.take() } else { Vec::new() }
    }

    /// Returns all entries that are not stored yet.
    pub(super) fn take(&mut self) -> Vec<Run> {
        self.stored += std::mem::take(&mut self.pending);
        std::mem::take(&mut self.runs)
    }
}

#[cfg(test)]
mod tests {
    use super::Batches;
    use journal::{ActorId, Body, Head, Run};

    #[test]
    fn ten_times_the_entries_need_only_a_few_more_transactions() {
        let actor = ActorId::from_bits(1);
        let run = Run::following(actor, Head::genesis(actor), vec![Body::write(&0).expect("JSON"); 500]);
        let transactions = |runs: usize| {
            let mut batches = Batches::default();
            let mut sizes: Vec<usize> = (0..runs).map(|_| batches.push(run.clone()).len()).collect();
            sizes.push(batches.take().len());
            assert_eq!(sizes.iter().sum::<usize>(), runs, "no entry is dropped");
            sizes.iter().filter(|size| **size > 0).count()
        };
        assert!(transactions(400) < 2 * transactions(40));
    }
}
