//! Limits retries, so that they can't overload a tier that is failing.
//!
//! Pure: time is an argument. Retries are at most a fifth of the calls, plus a small reserve for shops with little traffic.
//! This is the retry budget of Twitter's Finagle. `fleet` selects the replica of a retry.

/// Thousandths of a retry. Integers are exact: a thousand deposits of 0.2 are 200 retries.
type Thousandths = u64;

const ONE_RETRY: Thousandths = 1000;

/// A token bucket: first calls add to it, retries take from it.
#[derive(Clone, Debug)]
pub struct RetryBudget {
    /// Added by each first call.
    deposit: Thousandths,
    /// The balance from first calls, at most `cap`.
    saved: Thousandths,
    /// Maximum of `saved`.
    cap: Thousandths,
    /// The rest of the reserve, which refills within a second.
    reserve: Thousandths,
    /// Retries per second in addition to the saved ones. This is also the refill in thousandths per millisecond.
    reserve_per_second: u64,
    /// The time of the last refill of `reserve`.
    filled_ms: u64,
}

impl RetryBudget {
    /// The budget of a frontend: 0.2 retries for each call, of which at most 200 are saved, and 20 more per second.
    pub fn usual(now_ms: u64) -> Self {
        Self::new(200, 20, 200, now_ms)
    }

    /// A budget that saves `deposit_thousandths` of a retry for each first call, at most `cap` retries in total, and allows
    /// `reserve_per_second` more. The reserve is full at `now_ms`.
    pub fn new(deposit_thousandths: u64, reserve_per_second: u64, cap: u64, now_ms: u64) -> Self {
        Self {
            deposit: deposit_thousandths,
            saved: 0,
            cap: cap * ONE_RETRY,
            reserve: reserve_per_second * ONE_RETRY,
            reserve_per_second,
            filled_ms: now_ms,
        }
    }

    /// Counts a first call.
    pub fn first_try(&mut self) {
        self.saved = (self.saved + self.deposit).min(self.cap);
    }

    /// Takes one retry from the budget. Returns false if it is empty; then the caller returns the failure.
    ///
    /// `now_ms` can be any clock in milliseconds. If it jumps back, nothing is added.
    pub fn may_retry(&mut self, now_ms: u64) -> bool {
        self.fill(now_ms);
        for balance in [&mut self.saved, &mut self.reserve] {
            if let Some(rest) = balance.checked_sub(ONE_RETRY) {
                *balance = rest;
                return true;
            }
        }
        false
    }

    /// Returns the number of retries left at `now_ms`; for metrics.
    pub fn left(&mut self, now_ms: u64) -> u64 {
        self.fill(now_ms);
        self.saved / ONE_RETRY + self.reserve / ONE_RETRY
    }

    fn fill(&mut self, now_ms: u64) {
        let passed_ms = now_ms.saturating_sub(self.filled_ms);
        let full = self.reserve_per_second * ONE_RETRY;
        // One retry per second is one thousandth of a retry per millisecond.
        self.reserve = self.reserve.saturating_add(passed_ms.saturating_mul(self.reserve_per_second)).min(full);
        self.filled_ms = now_ms;
    }
}

#[cfg(test)]
mod tests {
    use super::RetryBudget;

    const RATIO: u64 = 200;

    fn taken(budget: &mut RetryBudget, tries: u32, now_ms: u64) -> usize {
        (0..tries).filter(|_| budget.may_retry(now_ms)).count()
    }

    #[test]
    fn five_first_calls_allow_one_retry() {
        let mut budget = RetryBudget::new(RATIO, 0, 100, 0);
        for _ in 0..4 {
            budget.first_try();
        }
        assert!(!budget.may_retry(0), "four fifths are not one");
        budget.first_try();
        assert!(budget.may_retry(0));
        assert!(!budget.may_retry(0));
    }

    #[test]
    fn if_all_calls_fail_retries_are_a_fifth_of_them_plus_the_reserve() {
        let mut budget = RetryBudget::new(RATIO, 20, 200, 0);
        let mut retries = 0;
        for call in 0..10_000_u64 {
            budget.first_try();
            // Ten calls per millisecond for one second, which all fail.
            retries += usize::from(budget.may_retry(call / 10));
        }
        assert!((2_000..=2_040).contains(&retries), "{retries} retries");
    }

    #[test]
    fn without_traffic_the_reserve_allows_its_retries_each_second() {
        let mut budget = RetryBudget::new(RATIO, 20, 200, 5_000);
        assert_eq!(taken(&mut budget, 100, 5_000), 20);
        assert_eq!(taken(&mut budget, 100, 5_500), 10, "half a second gives back half of it");
        assert_eq!(taken(&mut budget, 100, 60_000), 20, "and a minute never more than all of it");
    }

    #[test]
    fn deposits_are_saved_up_to_the_cap() {
        let mut budget = RetryBudget::new(RATIO, 0, 10, 0);
        for _ in 0..1_000 {
            budget.first_try();
        }
        assert_eq!(budget.left(0), 10);
        assert_eq!(taken(&mut budget, 100, 0), 10);
    }

    #[test]
    fn a_clock_that_jumps_back_adds_nothing_and_the_refill_continues_from_there() {
        let mut budget = RetryBudget::new(RATIO, 10, 10, 10_000);
        assert_eq!(taken(&mut budget, 100, 10_000), 10);
        assert_eq!(taken(&mut budget, 100, 3_000), 0);
        assert_eq!(taken(&mut budget, 100, 3_500), 5);
    }
}
