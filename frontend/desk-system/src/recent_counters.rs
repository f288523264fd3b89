//! Counts purchases and cache use of each of the last seconds, for the desk's charts.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

/// Number of seconds that are kept.
const KEPT_SECONDS: usize = 60;

/// Counters, either since the process started or for one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counts {
    /// Purchases with an order.
    pub(crate) buys: u64,
    /// Lookups that the cache answered.
    pub(crate) hits: u64,
    /// Lookups that needed a catalog.
    pub(crate) misses: u64,
}

impl Counts {
    /// Returns the difference to the earlier counters.
    fn since(self, before: Self) -> Self {
        Self {
            buys: self.buys.saturating_sub(before.buys),
            hits: self.hits.saturating_sub(before.hits),
            misses: self.misses.saturating_sub(before.misses),
        }
    }
}

/// The counters of this frontend for each of the last seconds.
#[derive(Debug, Default)]
pub(crate) struct RecentCounters(Mutex<History>);

#[derive(Debug, Default)]
struct History {
    last: Option<Counts>,
    seconds: VecDeque<Counts>,
}

impl RecentCounters {
    /// Records the current counters. Called once a second.
    pub(crate) fn record(&self, now: Counts) {
        let mut inner = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(last) = inner.last.replace(now) {
            inner.seconds.push_back(now.since(last));
        }
        while inner.seconds.len() > KEPT_SECONDS {
            inner.seconds.pop_front();
        }
    }

    /// Returns the last seconds, the latest at the end.
    pub(crate) fn per_second(&self) -> Vec<Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).seconds.iter().copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_second_has_its_own_counts_and_only_the_last_minute_is_kept() {
        let counters = RecentCounters::default();
        for second in 0..100 {
            counters.record(Counts { buys: second * 3, hits: second * 10, misses: second });
        }
        let seconds = counters.per_second();
        assert_eq!(
            (seconds.len(), seconds[0], seconds[59]),
            (60, seconds[59], Counts { buys: 3, hits: 10, misses: 1 })
        );
        counters.record(Counts { buys: 303, ..Counts::default() });
        assert_eq!(counters.per_second()[59], Counts { buys: 6, hits: 0, misses: 0 });
    }
}
