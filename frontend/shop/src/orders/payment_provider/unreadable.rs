//! The orders for which the provider has sent an answer that the shop does not understand. This module does no I/O.
//!
//! Staff are warned, and the outbox asks ever more rarely. The order's task stays open, so a frontend that has been restarted or
//! updated asks again at once.

use domain::OrderNumber;
use payments::Failure;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

const MIN_PAUSE: Duration = Duration::from_mins(1);
const MAX_PAUSE: Duration = Duration::from_hours(6);
/// How long a warning stands without a repetition. Another frontend may have finished the task.
const WARNING_LIFETIME: Duration = Duration::from_hours(24);

/// What the provider is asked for. The success of one says nothing about the other.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PaymentJob {
    Settlement,
    Review,
}

/// A run of such answers.
struct Run {
    first: Instant,
    last: Instant,
    failure: Failure,
}

#[derive(Default)]
pub(crate) struct UnreadableAnswers(BTreeMap<(OrderNumber, PaymentJob), Run>);

impl UnreadableAnswers {
    /// Notes how a job has ended. An outage ends no run.
    pub(crate) fn observe(&mut self, number: OrderNumber, job: PaymentJob, failure: Option<&Failure>, now: Instant) {
        match failure {
            Some(failure @ Failure::Unreadable(_)) => {
                let first = self.0.get(&(number, job)).map_or(now, |run| run.first);
                self.0.insert((number, job), Run { first, last: now, failure: failure.clone() });
            }
            Some(Failure::Unavailable(_)) => (),
            Some(Failure::BadKey(_) | Failure::KeyUsed | Failure::Unknown | Failure::Refused { .. }) | None => {
                self.0.remove(&(number, job));
            }
        }
    }

    /// Whether the outbox leaves a job alone for now.
    pub(crate) fn is_paused(&self, number: OrderNumber, job: PaymentJob, now: Instant) -> bool {
        let end = |run: &Run| run.last + (run.last - run.first).clamp(MIN_PAUSE, MAX_PAUSE);
        self.0.get(&(number, job)).is_some_and(|run| now < end(run))
    }

    pub(super) fn warnings(&mut self, now: Instant) -> BTreeMap<OrderNumber, Failure> {
        self.0.retain(|_, run| now < run.last + WARNING_LIFETIME);
        self.0.iter().map(|((number, _), run)| (*number, run.failure.clone())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_grow_while_the_warning_stays() {
        let start = Instant::now();
        let number = OrderNumber(1);
        let failure = Failure::Unreadable(String::new());
        let mut answers = UnreadableAnswers::default();
        let mut calls = Vec::new();
        for minute in 0..1_600 {
            let now = start + Duration::from_mins(minute);
            if !answers.is_paused(number, PaymentJob::Review, now) {
                answers.observe(number, PaymentJob::Review, Some(&failure), now);
                calls.push(minute);
            }
            answers.observe(number, PaymentJob::Settlement, None, now);
            assert_eq!(answers.warnings(now).get(&number), Some(&failure));
        }
        assert_eq!(calls, [0, 1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 872, 1_232, 1_592]);
    }
}
