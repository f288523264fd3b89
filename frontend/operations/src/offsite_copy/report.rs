//! How current the off-site copy is, and when that is a fault. Pure; times are Unix milliseconds.

use domain::MINUTE_MS;
use offsite::Failure;
use offsite::job::{Job, Outcome};
use offsite::records::Backlog;
use serde::{Deserialize, Serialize};

/// A copy that is this far behind raises an alarm.
const MAX_LAG_MS: u64 = 15 * MINUTE_MS;
/// The least lag that is a fault, however long `alarm_after` is. A copy in good order is up to a minute behind.
const MIN_LAG_MS: u64 = 2 * MINUTE_MS;

/// The results of the last jobs for one target.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The fingerprint of the target.
    pub(super) target: String,
    /// Since when the copy is behind, as long as there is no `stored_ms`.
    since_ms: u64,
    /// When the last job ended.
    attempt_ms: u64,
    /// The bucket has all that the shop had confirmed at this time. `None` before the first success since the start.
    pub stored_ms: Option<u64>,
    /// Whether some replicas could not be read then.
    pub lacks_replicas: bool,
    /// Whether the last job has brought the bucket up to date.
    is_current: bool,
    /// Whether files are gone from the bucket, and no new base has made up for them yet.
    has_gap: bool,
    increment_failure: Option<Failure>,
    base_failure: Option<Failure>,
    /// How far the base is that is being sent.
    pub base_percent: Option<u8>,
}

/// A copy that is too far behind.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct OffsiteFault {
    pub stored_ms: Option<u64>,
    /// `None` if nothing has failed, as during a long upload.
    pub failure: Option<Failure>,
}

impl Report {
    pub(super) fn new(target: String, backlog: Option<Backlog>, now_ms: u64) -> Self {
        let since_ms =
            backlog.filter(|backlog| backlog.target == target).map_or(now_ms, |backlog| backlog.since_ms.min(now_ms));
        Self { target, since_ms, ..Self::default() }
    }

    /// Takes the result of a job.
    pub(super) fn record(&mut self, job: Job, result: &Result<Outcome, Failure>, now_ms: u64) {
        let stored_ms = result.as_ref().ok().and_then(|outcome| outcome.stored_ms);
        let failure = result.as_ref().err().cloned();
        self.attempt_ms = now_ms;
        if let Ok(outcome @ Outcome { stored_ms: Some(_), .. }) = result {
            self.stored_ms = outcome.stored_ms;
            self.lacks_replicas = outcome.lacks_replicas;
            self.has_gap = false;
        }
        if result.as_ref().is_ok_and(|outcome| outcome.has_gap) {
            self.note_gap();
        }
        match job {
            Job::Resume | Job::Increment => {
                self.is_current = stored_ms.is_some();
                self.increment_failure = failure;
            }
            Job::Base => {
                self.is_current |= stored_ms.is_some();
                self.increment_failure.take_if(|_| stored_ms.is_some());
                self.base_failure = failure;
                self.base_percent = None;
            }
        }
    }

    /// Takes the report of another frontend, if that has sent later.
    pub(super) fn merge(&mut self, other: Self) {
        if other.target == self.target && other.attempt_ms >= self.attempt_ms {
            *self = Self { since_ms: self.since_ms, stored_ms: other.stored_ms.or(self.stored_ms), ..other };
            if self.has_gap {
                self.note_gap();
            }
        }
    }

    fn note_gap(&mut self) {
        self.has_gap = true;
        self.is_current = false;
        self.since_ms = self.stored_ms.take().unwrap_or(self.since_ms);
    }

    /// Returns what this machine's record should be, if it is `stored` now.
    pub(super) fn backlog(&self, stored: Option<Backlog>) -> Option<Backlog> {
        let since_ms = self.stored_ms.unwrap_or(self.since_ms);
        if self.attempt_ms == 0 {
            stored
        } else if self.is_current {
            // Another frontend of this machine may have failed after the success that this one knows of.
            stored.filter(|stored| stored.since_ms == since_ms)
        } else {
            Some(Backlog { target: self.target.clone(), since_ms, failure: self.failure().cloned() })
        }
    }

    /// Returns why the bucket does not get the latest changes.
    pub fn failure(&self) -> Option<&Failure> {
        self.increment_failure.as_ref().or(self.base_failure.as_ref()).filter(|_| !self.is_current)
    }

    /// Returns why the daily base or the deletion of old files has failed, although the bucket is up to date.
    pub fn upkeep_failure(&self) -> Option<&Failure> {
        self.base_failure.as_ref().filter(|_| self.is_current)
    }

    /// Returns the fault of a copy that is behind. It begins `alarm_after_ms` early, because an alarm waits that long.
    pub(crate) fn fault(&self, alarm_after_ms: u64, now_ms: u64) -> Option<OffsiteFault> {
        let lag_ms = now_ms.saturating_sub(self.stored_ms.unwrap_or(self.since_ms));
        let is_behind = lag_ms >= MAX_LAG_MS.saturating_sub(alarm_after_ms).max(MIN_LAG_MS);
        let has_old_data = self.failure().is_some_and(|failure| failure.cause.is_old_data());
        (is_behind || has_old_data)
            .then(|| OffsiteFault { stored_ms: self.stored_ms, failure: self.failure().cloned() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use offsite::Cause;

    fn stored_at(minute: u64) -> Outcome {
        Outcome { stored_ms: Some(minute * MINUTE_MS), ..Outcome::default() }
    }

    fn cause_at(report: &Report, minute: u64) -> Vec<Option<Cause>> {
        let fault = report.fault(2 * MINUTE_MS, minute * MINUTE_MS);
        fault.into_iter().map(|fault| fault.failure.map(|failure| failure.cause)).collect()
    }

    #[test]
    fn an_alarm_comes_after_fifteen_minutes_with_its_cause_and_ends_with_a_success() {
        let mut report = Report::new("bucket".into(), None, 0);
        assert_eq!(cause_at(&report, 13), [None], "no job has run so far");
        report.record(Job::Increment, &Ok(stored_at(20)), 0);
        report.record(Job::Increment, &Err(Failure::new(Cause::WrongKey, "")), 0);
        assert_eq!([32, 33].map(|minute| cause_at(&report, minute)), [vec![], vec![Some(Cause::WrongKey)]]);
        report.record(Job::Increment, &Ok(stored_at(40)), 0);
        assert_eq!((cause_at(&report, 40), report.failure()), (vec![], None));
    }

    #[test]
    fn a_restart_does_not_put_off_the_alarm() {
        let mut report = Report::new("bucket".into(), None, 0);
        report.record(Job::Increment, &Ok(stored_at(20)), 1);
        report.record(Job::Increment, &Err(Failure::new(Cause::WrongKey, "")), 2);
        let backlog = report.backlog(None);
        let mut restarted = Report::new("bucket".into(), backlog.clone(), 30 * MINUTE_MS);
        assert_eq!([32, 33].map(|minute| cause_at(&restarted, minute).len()), [0, 1]);
        restarted.record(Job::Resume, &Ok(stored_at(34)), 3);
        assert_eq!(restarted.backlog(backlog), None);
    }

    #[test]
    fn a_gap_takes_back_what_every_frontend_has_reported() {
        let mut sender = Report::new("bucket".into(), None, 0);
        sender.record(Job::Increment, &Ok(stored_at(20)), 1);
        let mut other = sender.clone();
        sender.record(Job::Increment, &Ok(Outcome { has_gap: true, ..Outcome::default() }), 2);
        other.merge(sender.clone());
        assert_eq!([sender.stored_ms, other.stored_ms], [None, None]);
    }

    #[test]
    fn a_failed_base_is_the_cause_only_while_increments_need_it() {
        let (mut report, full) = (Report::new("bucket".into(), None, 0), Failure::new(Cause::NoRoom, ""));
        report.record(Job::Base, &Err(full.clone()), 0);
        report.record(Job::Increment, &Ok(Outcome { needs_base: true, ..Outcome::default() }), 0);
        assert_eq!((report.failure(), report.upkeep_failure()), (Some(&full), None));
        report.record(Job::Increment, &Ok(stored_at(1)), 0);
        assert_eq!((report.failure(), report.upkeep_failure()), (None, Some(&full)));
    }

    #[test]
    fn only_a_later_report_for_the_same_bucket_is_taken() {
        let sent = |target: &str, minute| {
            let mut report = Report::new(target.into(), None, 0);
            report.record(Job::Increment, &Ok(stored_at(minute)), minute * MINUTE_MS);
            report
        };
        let mut report = sent("bucket", 1);
        for other in [sent("bucket", 3), sent("bucket", 2), sent("another", 4)] {
            report.merge(other);
        }
        assert_eq!(report.stored_ms, Some(3 * MINUTE_MS));
    }
}
