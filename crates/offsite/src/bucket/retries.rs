//! When a failed request is repeated. Pure.

use std::time::{Duration, Instant};

/// The longest outage that a restore or an upload sits out.
pub(super) const RETRY_TIME: Duration = Duration::from_mins(1);
/// For somebody who waits to hear what is wrong.
pub(super) const SHORT_RETRY_TIME: Duration = Duration::from_secs(4);
const MIN_DELAY: Duration = Duration::from_millis(100);
const MAX_DELAY: Duration = Duration::from_secs(5);

/// The attempts of one request. Its methods return the delay before the next one; `None` if the time is up.
pub(super) struct Retries {
    start: Instant,
    first_failure: Option<Instant>,
}

impl Retries {
    pub(super) const fn new(start: Instant) -> Self {
        Self { start, first_failure: None }
    }

    /// Counts from the first failure, so that an upload which took longer than the limit is repeated too.
    pub(super) fn delay_in_outage(&mut self, limit: Duration, now: Instant) -> Option<Duration> {
        delay(now - *self.first_failure.get_or_insert(now), limit)
    }

    pub(super) fn delay_since_start(&self, limit: Duration, now: Instant) -> Option<Duration> {
        delay(now - self.start, limit)
    }
}

/// Each delay is as long as all before it together.
fn delay(elapsed: Duration, limit: Duration) -> Option<Duration> {
    let rest = limit.saturating_sub(elapsed);
    (!rest.is_zero()).then(|| elapsed.clamp(MIN_DELAY, MAX_DELAY).min(rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_is_sat_out_for_a_minute_after_the_first_failure() {
        let start = Instant::now();
        let mut retries = Retries::new(start);
        let at = |seconds| start + Duration::from_secs(seconds);
        let delays = [100, 102, 130, 159, 160].map(|seconds| retries.delay_in_outage(RETRY_TIME, at(seconds)));
        assert_eq!(
            delays,
            [Some(100), Some(2000), Some(5000), Some(1000), None].map(|ms| ms.map(Duration::from_millis))
        );
        assert_eq!(retries.delay_since_start(SHORT_RETRY_TIME, at(10)), None);
    }
}
