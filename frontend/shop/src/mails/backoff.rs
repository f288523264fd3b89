//! Decides when a mail is tried again, and remembers why it waits. Pure; times are those of `clock::steady_ms`.
//!
//! A failure of the server pauses all mails, and a deferral only its own. Both delays double with each failure.

use domain::event::MailOutcome;
use domain::{DAY_MS, MINUTE_MS, OrderNumber};
use mail::{SendError, ServerError, Stage};
use std::collections::BTreeMap;

/// The first and the longest pause after a failure of the server.
const SERVER_PAUSE_MS: (u64, u64) = (15_000, 15 * MINUTE_MS);
/// The first and the longest delay of a single mail.
const MAIL_DELAY_MS: (u64, u64) = (30_000, 30 * MINUTE_MS);
/// Time after which a mail that keeps being deferred counts as refused, so that staff see it. Failures of the server don't count.
const MAX_DEFERRAL_MS: u64 = 3 * DAY_MS;
/// Time after its delay in which a mail is tried again. If this frontend has not done so by then, another one has.
const RETRY_WINDOW_MS: u64 = MINUTE_MS;
/// Time after a pause at which a failure is forgotten if no mail has tried the server again. Alarms are retried more often.
const FAILURE_LIFETIME_MS: u64 = 20 * MINUTE_MS;

/// Why an attempt did not send a mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The result of the SMTP session.
    Smtp(SendError),
    /// The recipient has got too many mails.
    RecipientLimit,
}

/// What follows from an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// The mail leaves the outbox.
    Done(MailOutcome),
    /// The mail is tried again after this delay, and after the server's pause.
    Retry { delay_ms: u64 },
}

impl Verdict {
    /// The mail itself is not at fault, and waits for the server only.
    pub(crate) const WAIT_FOR_SERVER: Self = Self::Retry { delay_ms: 0 };
}

#[derive(Clone, Copy, Debug, Default)]
struct Delay {
    length_ms: u64,
    until_ms: u64,
}

impl Delay {
    fn doubled(self, (first_ms, longest_ms): (u64, u64), now_ms: u64) -> Self {
        let length_ms = (2 * self.length_ms).clamp(first_ms, longest_ms);
        Self { length_ms, until_ms: now_ms + length_ms }
    }
}

#[derive(Debug)]
struct Deferral {
    order: Option<OrderNumber>,
    failure: Failure,
    since_ms: u64,
    delay: Delay,
}

/// The failures that one frontend has had.
#[derive(Debug, Default)]
pub(crate) struct Backoff {
    server_error: Option<ServerError>,
    pause: Delay,
    /// When the server last failed, and when it last took a mail.
    pub(crate) failed_ms: u64,
    pub(crate) sent_ms: Option<u64>,
    /// By the id of the mail.
    deferrals: BTreeMap<String, Deferral>,
}

impl Backoff {
    /// Whether no mail may be tried now.
    pub(crate) const fn is_paused(&self, now_ms: u64) -> bool {
        now_ms < self.pause.until_ms
    }

    /// Forgets the failures of the server.
    pub(crate) fn resume(&mut self) {
        self.server_error = None;
        self.pause = Delay::default();
    }

    /// Forgets an old failure for which no mail waits, because nothing would show that the server works again. One up to the login
    /// stays: a connection can check that.
    pub(crate) fn expire(&mut self, now_ms: u64) {
        let is_waiting = |deferral: &Deferral| {
            matches!(deferral.failure, Failure::Smtp(SendError::Server(_)))
                && now_ms < deferral.delay.until_ms + RETRY_WINDOW_MS
        };
        let is_old = now_ms > self.pause.until_ms + FAILURE_LIFETIME_MS && !self.deferrals.values().any(is_waiting);
        if is_old && self.server_error.as_ref().is_some_and(|error| error.stage > Stage::Login) {
            self.resume();
        }
    }

    /// The last failure of the server, unless it has worked since.
    pub(crate) const fn server_error(&self) -> Option<&ServerError> {
        self.server_error.as_ref()
    }

    /// The orders whose mails are deferred, by their failure.
    pub(crate) fn deferred_orders(&self, now_ms: u64) -> Vec<(Failure, Vec<OrderNumber>)> {
        let mut groups: Vec<(Failure, Vec<OrderNumber>)> = Vec::new();
        for deferral in self.deferrals.values().filter(|deferral| now_ms < deferral.delay.until_ms + RETRY_WINDOW_MS) {
            let Some(order) = deferral.order else { continue };
            match groups.iter_mut().find(|(failure, _)| *failure == deferral.failure) {
                Some((_, orders)) => orders.push(order),
                None => groups.push((deferral.failure.clone(), vec![order])),
            }
        }
        groups
    }

    /// Records an attempt to send the mail `id`, which may belong to an order.
    pub(crate) fn record(
        &mut self,
        id: &str,
        order: Option<OrderNumber>,
        result: Result<(), Failure>,
        now_ms: u64,
    ) -> Verdict {
        let Err(failure) = result else {
            self.sent_ms = Some(now_ms);
            return self.finish(id, MailOutcome::Accepted);
        };
        match &failure {
            Failure::Smtp(SendError::Address | SendError::Refused(_)) => return self.finish(id, MailOutcome::Refused),
            Failure::Smtp(SendError::Server(error)) if error.stage < Stage::Recipient => {
                self.pause_server(error, now_ms);
                return Verdict::WAIT_FOR_SERVER;
            }
            // The fault may lie with this mail, so only its first failure holds up the others.
            Failure::Smtp(SendError::Server(error)) if !self.deferrals.contains_key(id) => {
                self.pause_server(error, now_ms);
            }
            Failure::Smtp(SendError::Server(_) | SendError::Deferred(_)) | Failure::RecipientLimit => (),
        }
        self.defer(id, order, failure, now_ms)
    }

    fn finish(&mut self, id: &str, outcome: MailOutcome) -> Verdict {
        self.resume();
        self.deferrals.remove(id);
        Verdict::Done(outcome)
    }

    fn pause_server(&mut self, error: &ServerError, now_ms: u64) {
        self.server_error = Some(error.clone());
        self.failed_ms = now_ms;
        // Attempts that ran at the same time count as one.
        if !self.is_paused(now_ms) {
            self.pause = self.pause.doubled(SERVER_PAUSE_MS, now_ms);
        }
    }

    fn defer(&mut self, id: &str, order: Option<OrderNumber>, failure: Failure, now_ms: u64) -> Verdict {
        let is_of_server = |failure: &Failure| matches!(failure, Failure::Smtp(SendError::Server(_)));
        let last = self.deferrals.remove(id);
        if last.is_none() {
            self.deferrals.retain(|_, deferral| now_ms < deferral.delay.until_ms + DAY_MS);
        }
        let delay = last.as_ref().map_or_default(|last| last.delay).doubled(MAIL_DELAY_MS, now_ms);
        let counted = last.filter(|last| !is_of_server(&last.failure) && !is_of_server(&failure));
        let since_ms = counted.map_or(now_ms, |last| last.since_ms);
        if now_ms > since_ms + MAX_DEFERRAL_MS {
            return Verdict::Done(MailOutcome::Refused);
        }
        self.deferrals.insert(id.into(), Deferral { order, failure, since_ms, delay });
        Verdict::Retry { delay_ms: delay.length_ms }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mail::Cause;

    fn server_failure(stage: Stage) -> Failure {
        Failure::Smtp(ServerError { stage, cause: Cause::Other, detail: "550".into() }.into())
    }

    fn greylisted() -> Failure {
        Failure::Smtp(SendError::Deferred("450".into()))
    }

    /// Tries one mail whenever that is allowed, for at most ten days. Returns the seconds of the attempts, and the last verdict.
    fn attempts(backoff: &mut Backoff, failure: &Failure) -> (Vec<u64>, Verdict) {
        let mut seconds = Vec::new();
        let mut now_ms = 0;
        loop {
            seconds.push(now_ms / 1000);
            match backoff.record("a", Some(OrderNumber(1)), Err(failure.clone()), now_ms) {
                Verdict::Retry { delay_ms } if now_ms < 10 * DAY_MS => now_ms += delay_ms,
                verdict => return (seconds, verdict),
            }
            while backoff.is_paused(now_ms) {
                now_ms += 1000;
            }
        }
    }

    #[test]
    fn a_refused_login_pauses_all_mails_ever_longer_and_drops_none() {
        let (seconds, verdict) = attempts(&mut Backoff::default(), &server_failure(Stage::Login));
        assert_eq!(seconds[..9], [0, 15, 45, 105, 225, 465, 945, 1845, 2745]);
        assert_eq!(verdict, Verdict::WAIT_FOR_SERVER);
    }

    #[test]
    fn a_deferred_mail_waits_ever_longer_and_counts_as_refused_after_three_days() {
        for failure in [greylisted(), Failure::RecipientLimit] {
            let (seconds, verdict) = attempts(&mut Backoff::default(), &failure);
            assert_eq!(seconds[..9], [0, 30, 90, 210, 450, 930, 1890, 3690, 5490]);
            assert_eq!(seconds.last().map(|last| last / 3600), Some(72));
            assert_eq!(verdict, Verdict::Done(MailOutcome::Refused));
        }
    }

    #[test]
    fn a_deferred_mail_pauses_no_other_and_is_listed() {
        let mut backoff = Backoff::default();
        backoff.record("a", Some(OrderNumber(1)), Err(greylisted()), 0);
        assert!(!backoff.is_paused(0));
        assert_eq!(backoff.deferred_orders(0), [(greylisted(), vec![OrderNumber(1)])]);
        backoff.record("a", Some(OrderNumber(1)), Ok(()), 30_000);
        assert_eq!(backoff.deferred_orders(30_000), []);
    }

    #[test]
    fn a_mail_that_always_fails_pauses_the_others_once_and_is_kept() {
        let mut backoff = Backoff::default();
        let (_, verdict) = attempts(&mut backoff, &server_failure(Stage::Recipient));
        assert_eq!((backoff.is_paused(14_999), backoff.is_paused(15_000)), (true, false));
        assert_eq!(verdict, Verdict::Retry { delay_ms: MAIL_DELAY_MS.1 });
        assert_eq!(backoff.record("a", None, Err(greylisted()), 11 * DAY_MS), verdict, "the outage does not count");
    }

    #[test]
    fn a_sent_mail_ends_the_pause() {
        let mut backoff = Backoff::default();
        backoff.record("a", None, Err(server_failure(Stage::Login)), 0);
        assert_eq!(backoff.record("b", None, Ok(()), 1), Verdict::Done(MailOutcome::Accepted));
        assert_eq!((backoff.is_paused(1), backoff.server_error()), (false, None));
    }

    #[test]
    fn a_failure_that_no_connection_can_check_expires() {
        for (stage, stays) in [(Stage::Login, true), (Stage::Sender, false), (Stage::Content, false)] {
            let mut backoff = Backoff::default();
            backoff.record("test", None, Err(Failure::Smtp(ServerError::timeout(stage).into())), 0);
            backoff.expire(FAILURE_LIFETIME_MS);
            assert!(backoff.server_error().is_some(), "{stage:?}");
            backoff.expire(2 * FAILURE_LIFETIME_MS);
            assert_eq!(backoff.server_error().is_some(), stays, "{stage:?}");
        }
    }
}
