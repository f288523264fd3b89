//! Counts what has happened in each of the last seconds, for the desk's **System** page.
//!
//! Each event is counted in the slot of the current second, by the code that handles it. No task takes samples, so an idle shop does no
//! work for this.

use crate::clock;
use std::sync::atomic::{AtomicU64, Ordering};

/// The time over which rates are counted, in seconds.
pub const WINDOW_S: u64 = 10;
/// The seconds that can be read.
pub const HISTORY_S: u64 = 120;
const SLOTS: usize = 128;
/// A slot has its value in the low bits, and the second that it stands for in the others. That repeats only after 194 days.
const VALUE_BITS: u32 = 40;
const VALUE_MASK: u64 = (1 << VALUE_BITS) - 1;

/// Returns the number of the current second, by [`clock::steady_ms`].
pub fn now_s() -> u64 {
    clock::steady_ms() / 1000
}

/// A number for each of the last seconds.
#[derive(Debug)]
pub struct PerSecond(Box<[AtomicU64; SLOTS]>);

impl Default for PerSecond {
    fn default() -> Self {
        Self(Box::new([const { AtomicU64::new(0) }; SLOTS]))
    }
}

impl PerSecond {
    /// Counts one event now.
    pub fn increment(&self) {
        self.add(now_s(), 1);
    }

    pub fn add(&self, second: u64, value: u64) {
        self.slot_for_writing(second).fetch_add(value, Ordering::Relaxed);
    }

    pub fn keep_highest(&self, second: u64, value: u64) {
        self.slot_for_writing(second).fetch_max(second << VALUE_BITS | value.min(VALUE_MASK), Ordering::Relaxed);
    }

    pub fn at(&self, second: u64) -> u64 {
        let content = self.slot(second).load(Ordering::Relaxed);
        if is_of(content, second) { content & VALUE_MASK } else { 0 }
    }

    /// Returns the values of the last `seconds` before `now_s`, the oldest first. The current second is not over, and is left out.
    pub fn before(&self, now_s: u64, seconds: u64) -> impl Iterator<Item = u64> {
        (1..=seconds).rev().map(move |ago| now_s.checked_sub(ago).map_or(0, |second| self.at(second)))
    }

    /// Returns the sum of the last [`WINDOW_S`] seconds.
    pub fn in_window(&self) -> u64 {
        self.before(now_s(), WINDOW_S).sum()
    }

    fn slot(&self, second: u64) -> &AtomicU64 {
        &self.0[usize::try_from(second % SLOTS as u64).unwrap_or_default()]
    }

    /// Empties the slot if it still has an earlier second.
    fn slot_for_writing(&self, second: u64) -> &AtomicU64 {
        let slot = self.slot(second);
        let emptied = |content| (!is_of(content, second)).then_some(second << VALUE_BITS);
        let _ = slot.try_update(Ordering::Relaxed, Ordering::Relaxed, emptied);
        slot
    }
}

const fn is_of(content: u64, second: u64) -> bool {
    content & !VALUE_MASK == second << VALUE_BITS
}

/// Counts events since the start of the process, and in each of the last seconds.
#[derive(Debug, Default)]
pub struct RecentCounter {
    total: AtomicU64,
    seconds: PerSecond,
}

/// A reading of a [`RecentCounter`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    pub total: u64,
    /// In the last [`WINDOW_S`] seconds.
    pub recent: u64,
}

impl RecentCounter {
    pub fn increment(&self) {
        self.total.fetch_add(1, Ordering::Relaxed);
        self.seconds.increment();
    }

    pub fn read(&self) -> Count {
        Count { total: self.total.load(Ordering::Relaxed), recent: self.seconds.in_window() }
    }
}

/// The responses of a server. They are counted if this is among its application data, in an `Arc`.
#[derive(Debug)]
pub struct Responses {
    is_counted: fn(&str) -> bool,
    pub answered: PerSecond,
    /// Those with a status of 500 or more.
    pub failed: PerSecond,
    /// The sum and the longest of their times, in microseconds.
    pub total_us: PerSecond,
    pub slowest_us: PerSecond,
}

impl Responses {
    /// Counts the requests for whose paths `is_counted` is true. Probes and calls between replicas are never counted.
    pub fn new(is_counted: fn(&str) -> bool) -> Self {
        let [answered, failed, total_us, slowest_us] = Default::default();
        Self { is_counted, answered, failed, total_us, slowest_us }
    }

    pub(crate) fn record(&self, path: &str, has_failed: bool, duration: std::time::Duration) {
        if !(self.is_counted)(path) {
            return;
        }
        let second = now_s();
        let micros = u64::try_from(duration.as_micros()).unwrap_or(VALUE_MASK);
        if has_failed { &self.failed } else { &self.answered }.add(second, 1);
        self.total_us.add(second, micros);
        self.slowest_us.keep_highest(second, micros);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slot_forgets_the_second_that_it_had_before() {
        let (sums, peaks) = (PerSecond::default(), PerSecond::default());
        for (second, value) in [(1, 5), (129, 2), (129, 1), (131, 7), (132, 9)] {
            sums.add(second, value);
            peaks.keep_highest(second, value);
        }
        assert_eq!(sums.before(132, 4).collect::<Vec<_>>(), [0, 3, 0, 7]);
        assert_eq!((peaks.at(129), sums.at(1), sums.at(131 + 128)), (2, 0, 0));
        assert_eq!(sums.before(1, 3).sum::<u64>(), 0, "the machine has only just booted");
    }
}
