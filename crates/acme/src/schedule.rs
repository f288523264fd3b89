//! Decides when a certificate is ordered. Pure; times are Unix milliseconds.
//!
//! Let's Encrypt allows five failed validations an hour, and five certificates a week for one name
//! (<https://letsencrypt.org/docs/rate-limits/>). The shop leaves one of each for another program, or for a restore elsewhere.

use domain::{DAY_MS, HOUR_MS, MINUTE_MS};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// Maximum attempts in an hour, and certificates in a week.
const LIMIT: usize = 4;
/// The pause after so many failures in a row.
const PAUSES_MS: [u64; 5] = [0, MINUTE_MS, 10 * MINUTE_MS, 100 * MINUTE_MS, DAY_MS];
const ADVICE_INTERVAL_MS: u64 = 12 * HOUR_MS;

/// The shop's recent requests to the authority.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct History {
    /// The last attempts, the latest first.
    attempts_ms: Vec<u64>,
    /// The same for those that got a certificate.
    certificates_ms: Vec<u64>,
    failures: usize,
    /// Why the last attempt has failed, in whole sentences.
    pub(crate) failure: Option<String>,
    pub(crate) advice: Option<Advice>,
}

/// When the authority wants the present certificate to be renewed (RFC 9773).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Advice {
    asked_ms: u64,
    renewal_ms: Option<u64>,
}

impl Advice {
    /// Chooses a time in the `window`. Without one, the earlier choice stays.
    pub(crate) fn new(earlier: Option<Self>, window: Option<Range<u64>>, now_ms: u64, random: u64) -> Self {
        let earlier_ms = earlier.and_then(|advice| advice.renewal_ms);
        let window =
            window.filter(|window| !window.is_empty() && earlier_ms.is_none_or(|at_ms| !window.contains(&at_ms)));
        Self {
            asked_ms: now_ms,
            renewal_ms: window.map(|window| window.start + random % (window.end - window.start)).or(earlier_ms),
        }
    }
}

impl History {
    /// Drops the times of a clock that was far ahead. They would hold up renewals for as long.
    pub(crate) fn without_future(mut self, now_ms: u64) -> Self {
        for times in [&mut self.attempts_ms, &mut self.certificates_ms] {
            times.retain(|at_ms| *at_ms < now_ms + DAY_MS);
        }
        self
    }

    pub(crate) fn wants_advice(&self, now_ms: u64) -> bool {
        self.advice.as_ref().is_none_or(|advice| now_ms.abs_diff(advice.asked_ms) >= ADVICE_INTERVAL_MS)
    }

    /// The time from which a new certificate is due: as advised, or else with a third of the lifetime left. In any case that is
    /// before the alarm, which begins at a sixth.
    pub(crate) fn renewal_ms(&self, validity: Option<Range<u64>>) -> u64 {
        let Some((start, end)) = validity.map(|times| (times.start, times.end)) else { return 0 };
        let before_end = |share: u64| end - end.saturating_sub(start) / share;
        self.advice
            .as_ref()
            .and_then(|advice| advice.renewal_ms)
            .map_or(before_end(3), |at_ms| at_ms.min(before_end(5)))
    }

    /// The first time within the authority's limits.
    pub(crate) fn allowed_ms(&self) -> u64 {
        let after = |times: &[u64], span_ms: u64| times.get(LIMIT - 1).map_or(0, |oldest| oldest + span_ms);
        after(&self.attempts_ms, HOUR_MS).max(after(&self.certificates_ms, 7 * DAY_MS))
    }

    /// The first time at which the shop tries again by itself.
    pub(crate) fn retry_ms(&self) -> u64 {
        let pause_ms = PAUSES_MS[self.failures.min(PAUSES_MS.len() - 1)];
        self.attempts_ms.first().map_or(0, |last| last + pause_ms).max(self.allowed_ms())
    }

    /// An operator who has waited since `urged_since_ms` gets one attempt without the pause.
    pub(crate) fn next_order_ms(&self, validity: Option<Range<u64>>, urged_since_ms: Option<u64>) -> u64 {
        let is_urged = urged_since_ms > self.attempts_ms.first().copied();
        self.renewal_ms(validity).max(if is_urged { self.allowed_ms() } else { self.retry_ms() })
    }

    /// Counts an attempt as failed, until it has succeeded.
    pub(crate) fn begin_attempt(&mut self, now_ms: u64) {
        remember(&mut self.attempts_ms, now_ms);
        self.failures += 1;
        self.failure = Some("The last attempt did not finish.".into());
    }

    pub(crate) fn record_certificate(&mut self, validity: Option<Range<u64>>, now_ms: u64) {
        remember(&mut self.certificates_ms, now_ms);
        self.advice = None;
        if self.renewal_ms(validity) > now_ms {
            self.failures = 0;
            self.failure = None;
        } else {
            self.failures = PAUSES_MS.len();
            self.failure = Some("The new certificate already appears to be old. Correct this machine's clock.".into());
        }
    }
}

fn remember(times: &mut Vec<u64>, now_ms: u64) {
    times.insert(0, now_ms);
    times.truncate(LIMIT);
}

#[cfg(test)]
mod tests {
    use super::*;

    const VALIDITY: Option<Range<u64>> = Some(0..45 * DAY_MS);

    /// Returns the minutes at which attempts begin, if a process looks every minute.
    fn attempts(minutes: u64, is_urged: bool, outcome: impl Fn(&mut History, u64)) -> Vec<u64> {
        let mut history = History::default();
        let tries = |minute: &u64| {
            let now_ms = minute * MINUTE_MS;
            let is_due = history.next_order_ms(None, is_urged.then_some(now_ms)) <= now_ms;
            if is_due {
                history.begin_attempt(now_ms);
                outcome(&mut history, now_ms);
            }
            is_due
        };
        (0..minutes).filter(tries).collect()
    }

    #[test]
    fn failures_are_retried_ever_later() {
        assert_eq!(attempts(3000, false, |_, _| ()), [0, 1, 11, 111, 1551, 2991]);
    }

    #[test]
    fn an_operator_stays_within_the_limits() {
        assert_eq!(attempts(100, true, |_, _| ()), [0, 1, 2, 3, 60, 61, 62, 63]);
    }

    #[test]
    fn a_clock_that_is_ahead_gets_four_certificates_a_week() {
        assert_eq!(
            attempts(10_081, false, |history, now_ms| history.record_certificate(Some(0..0), now_ms)),
            [0, 1440, 2880, 4320, 10_080]
        );
    }

    #[test]
    fn a_corrected_clock_holds_up_nothing() {
        let mut history = History::default();
        history.begin_attempt(400 * DAY_MS);
        assert_eq!(history.without_future(DAY_MS).next_order_ms(VALIDITY, None), 30 * DAY_MS);
    }

    #[test]
    fn the_renewal_follows_the_advice_but_comes_before_the_alarm() {
        let mut history = History::default();
        for (window, day) in
            [(None, 30), (Some(20..22), 21), (None, 21), (Some(9..9), 21), (Some(2..4), 3), (Some(50..52), 36)]
        {
            let window = window.map(|days: Range<u64>| days.start * DAY_MS..days.end * DAY_MS);
            history.advice = Some(Advice::new(history.advice.take(), window, 0, DAY_MS));
            assert_eq!(history.next_order_ms(VALIDITY, None), day * DAY_MS);
        }
    }
}
