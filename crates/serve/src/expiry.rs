//! Refuses requests that arrive after their caller has stopped waiting.
//!
//! The network can deliver a request seconds after its caller has closed the connection and asked another replica. So a request
//! that changes data states how long it is valid, on the receiver's clock: its uptime, which callers know from `/readyz`. A
//! caller's estimate is never ahead of the receiver, so clocks need not agree, and no late request is valid. After a restart of the
//! receiver, the caller asks for its new uptime and repeats the request.
//!
//! A purchase passes through several replicas, and has one *deadline* in all of them. That is a task-local value: no request that
//! the task sends is valid for longer, and its receiver continues with what is left ([`within_request`]).

use crate::health::Readiness;
use actix_web::http::header::HeaderMap;
use actix_web::{HttpRequest, web};
use config::ReplicaName;
use domain::{Problem, ProblemKind, timeouts};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// When a request was sent and how long it is valid: `81200+1500`, both in milliseconds, the first as the receiver's uptime.
pub const HEADER: &str = "bookend-valid";

/// The time that a purchase had left when the request was sent, in milliseconds.
const DEADLINE_HEADER: &str = "bookend-deadline";

/// Counts the refused requests.
pub(crate) const METRIC: &str = "requests_expired_total";

/// A receiver whose uptime is behind a request by more than this was restarted since the request was sent.
const TOLERANCE_MS: u64 = 100;

tokio::task_local! {
    static ARRIVAL: Instant;
    static DEADLINE: Instant;
}

/// Runs the handler of a request that has arrived at this time.
pub(crate) fn with_arrival<F: Future>(arrival: Instant, work: F) -> impl Future<Output = F::Output> {
    ARRIVAL.scope(arrival, work)
}

/// Returns when the request of the current task arrived.
pub fn arrival() -> Option<Instant> {
    ARRIVAL.try_with(|arrival| *arrival).ok()
}

/// Runs `work` with a deadline. It is not cancelled then, but can no longer change anything at other replicas.
pub fn with_deadline<F: Future>(deadline: Instant, work: F) -> impl Future<Output = F::Output> {
    DEADLINE.scope(deadline, work)
}

/// Runs a step of a purchase with the deadline of its caller. A request without one gets the time of a whole purchase.
pub fn within_request<F: Future>(request: &HttpRequest, work: F) -> impl Future<Output = F::Output> + use<F> {
    let left = time_to_deadline(request);
    with_deadline(Instant::now() + left.unwrap_or(Duration::MAX).min(timeouts::PURCHASE), work)
}

fn time_to_deadline(request: &HttpRequest) -> Option<Duration> {
    let lasts = request.headers().get(DEADLINE_HEADER)?.to_str().ok()?.parse().ok()?;
    let validity = Validity { lasts, ..Validity::from_headers(request.headers())? };
    Some(validity.time_left(request.app_data::<web::Data<Readiness>>()?.uptime_ms()))
}

/// Returns the deadline of the current task.
pub fn deadline() -> Option<Instant> {
    DEADLINE.try_with(|deadline| *deadline).ok()
}

/// Returns the header that passes the deadline of the current task on.
pub fn deadline_header() -> Option<(&'static str, u64)> {
    deadline().map(|deadline| (DEADLINE_HEADER, millis(deadline.saturating_duration_since(Instant::now()))))
}

/// Whether the current task has a deadline that has passed.
pub fn has_passed() -> bool {
    deadline().is_some_and(|deadline| deadline <= Instant::now())
}

/// The uptimes of other replicas. Clones share them.
#[derive(Clone, Debug, Default)]
pub struct Uptimes(Arc<Mutex<BTreeMap<ReplicaName, Heard>>>);

#[derive(Clone, Copy, Debug)]
struct Heard {
    uptime_ms: u64,
    at: Instant,
}

/// When a request was sent and how long it is valid, in milliseconds of the receiver's uptime.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Validity {
    sent: u64,
    lasts: u64,
}

impl Uptimes {
    /// Stores the uptime that `replica` reported in a response that has arrived.
    pub fn heard(&self, replica: &ReplicaName, uptime_ms: u64) {
        let heard = Heard { uptime_ms, at: Instant::now() };
        self.0.lock().insert(replica.clone(), heard);
    }

    pub fn knows(&self, replica: &ReplicaName) -> bool {
        self.0.lock().contains_key(replica)
    }

    /// Returns the header for a request to `replica` that is sent now with this timeout, or `None` if its uptime is unknown.
    pub fn header(&self, replica: &ReplicaName, timeout: Duration) -> Option<String> {
        let lasts = deadline().map_or(timeout, |end| end.saturating_duration_since(Instant::now()).min(timeout));
        let heard = *self.0.lock().get(replica)?;
        Some(format!("{}+{}", heard.uptime_ms.saturating_add(millis(heard.at.elapsed())), millis(lasts)))
    }
}

impl Validity {
    /// Reads the validity from the headers of a request; `None` if it is missing or invalid.
    pub(crate) fn from_headers(headers: &HeaderMap) -> Option<Self> {
        let (sent, lasts) = headers.get(HEADER)?.to_str().ok()?.split_once('+')?;
        Some(Self { sent: sent.parse().ok()?, lasts: lasts.parse().ok()? })
    }

    fn time_left(self, uptime_ms: u64) -> Duration {
        Duration::from_millis(self.sent.saturating_add(self.lasts).saturating_sub(uptime_ms))
    }

    fn includes(self, uptime_ms: u64) -> bool {
        let was_restarted = uptime_ms.saturating_add(TOLERANCE_MS) < self.sent;
        !was_restarted && uptime_ms <= self.sent.saturating_add(self.lasts)
    }
}

/// Returns the check to run when the body of `request` has arrived.
pub(crate) fn check(request: &HttpRequest) -> impl FnOnce() -> Result<(), Problem> + use<> {
    let validity = Validity::from_headers(request.headers());
    let readiness = validity.and_then(|_| request.app_data::<web::Data<Readiness>>().cloned());
    move || match validity.zip(readiness) {
        Some((validity, readiness)) if !validity.includes(readiness.uptime_ms()) => {
            metrics::counter!(METRIC).increment(1);
            let detail = "The request arrived after its caller had stopped waiting; nothing was done.";
            Err(Problem::definite(ProblemKind::Expired, detail))
        }
        _ => Ok(()),
    }
}

fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::{Uptimes, Validity};
    use std::time::Duration;

    #[test]
    fn a_request_is_valid_until_its_caller_gives_up_and_not_after_a_restart() {
        let validity = Validity { sent: 10_000, lasts: 1_500 };
        assert!([9_950, 10_000, 11_500].into_iter().all(|uptime| validity.includes(uptime)));
        assert!(![11_501, 60_000, 9_000, 0].into_iter().any(|uptime| validity.includes(uptime)));
    }

    #[test]
    fn the_estimate_starts_from_what_the_receiver_reported() {
        let (uptimes, replica) = (Uptimes::default(), "orderA".parse().expect("a name"));
        assert_eq!(uptimes.header(&replica, Duration::from_secs(1)), None);
        uptimes.heard(&replica, 5_000);
        let header = uptimes.header(&replica, Duration::from_secs(1)).expect("its uptime is known");
        let (sent, lasts) = header.split_once('+').expect("two numbers");
        assert!(sent.parse::<u64>().expect("a number") >= 5_000);
        assert_eq!(lasts, "1000");
    }
}
