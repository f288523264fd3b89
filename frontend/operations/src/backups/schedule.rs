//! When the next backup is due, and when it is overdue. Pure. Times are Unix milliseconds.

use backup::status::{BackupFailure, BackupStage};
use domain::{HOUR_MS, MINUTE_MS, SECOND_MS};
use std::time::Duration;

/// Uptime after which a shop without any backup gets its first.
const FIRST_DELAY: u64 = 5 * MINUTE_MS;
/// Time between a failure and the next attempt.
const RETRY_DELAY: u64 = 15 * MINUTE_MS;
/// How long a frontend has to be the first before it makes backups. Meanwhile the other replicas start, and a frontend that is
/// only being restarted comes back with its backups.
const TAKEOVER_DELAY: u64 = MINUTE_MS;
/// The limits of how long a backup may be due without an alarm, beyond [`TAKEOVER_DELAY`].
const MIN_GRACE: u64 = 10 * SECOND_MS;
const MAX_GRACE: u64 = 6 * HOUR_MS;
/// The limits of how long a backup may make no progress. Sending a large file elsewhere takes hours, and shows none.
const MIN_STALL: Duration = Duration::from_hours(1);
const MAX_STALL: Duration = Duration::from_hours(12);

/// What an attempt does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Job {
    /// Writes a new file, deletes old ones, and runs `backup_command`.
    Backup,
    /// Runs `backup_command` with the newest file again. A new file at each retry would soon replace all older backups.
    Copy,
}

/// The next attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Attempt {
    pub(super) at_ms: u64,
    pub(super) job: Job,
}

/// A schedule. None of its delays is longer than its interval.
#[derive(Clone, Copy, Debug)]
pub(super) struct Schedule {
    interval_ms: u64,
}

impl Schedule {
    pub(super) fn new(interval: Duration) -> Self {
        Self { interval_ms: milliseconds(interval) }
    }

    /// Returns when a new backup is due, after the last one or else after the shop was opened.
    pub(super) fn due_ms(self, last_ms: Option<u64>, opened_ms: u64) -> u64 {
        let Some(last_ms) = last_ms else { return opened_ms + self.interval_ms.min(FIRST_DELAY) };
        // Each backup begins a moment after it is due. Without rounding, these moments would add up.
        let fits = |step: &u64| self.interval_ms.is_multiple_of(*step) && self.interval_ms >= 5 * step;
        let step = [MINUTE_MS, 10 * SECOND_MS].into_iter().find(fits).unwrap_or(SECOND_MS);
        last_ms - last_ms % step + self.interval_ms
    }

    /// Returns the next attempt, if a new backup is due at `due_ms`.
    pub(super) fn next_attempt(self, due_ms: u64, failure: Option<&BackupFailure>, now_ms: u64) -> Attempt {
        let backup = Attempt { at_ms: due_ms, job: Job::Backup };
        let Some(failure) = failure else { return backup };
        let delay = self.interval_ms.min(RETRY_DELAY);
        // A failure far in the future was recorded by a wrong clock.
        let retry_ms = if failure.at_ms > now_ms + RETRY_DELAY { now_ms } else { failure.at_ms + delay };
        match failure.stage {
            BackupStage::File => Attempt { at_ms: retry_ms, job: Job::Backup },
            BackupStage::Command if retry_ms < due_ms && now_ms < due_ms => Attempt { at_ms: retry_ms, job: Job::Copy },
            BackupStage::Command => backup,
        }
    }

    /// Returns how long a frontend has to be the first before it follows the schedule.
    pub(super) fn takeover_delay(self) -> Duration {
        Duration::from_millis(self.interval_ms.min(TAKEOVER_DELAY))
    }

    /// Whether a backup is overdue after it has been due for this long while the shop was open.
    pub(super) fn is_overdue(self, due_for_ms: u64) -> bool {
        due_for_ms > milliseconds(self.takeover_delay()) + (self.interval_ms / 2).clamp(MIN_GRACE, MAX_GRACE)
    }
}

/// Returns how long an attempt may make no progress before it is stopped.
pub(super) fn stall_limit(interval: Option<Duration>) -> Duration {
    interval.map_or(MAX_STALL, |interval| interval.clamp(MIN_STALL, MAX_STALL))
}

pub(super) fn milliseconds(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::DAY_MS;

    const DAILY: Schedule = Schedule { interval_ms: DAY_MS };

    fn failure(at_ms: u64, stage: BackupStage) -> BackupFailure {
        BackupFailure { at_ms, stage, reason: String::new() }
    }

    #[test]
    fn the_first_backup_follows_the_opening() {
        assert_eq!(DAILY.due_ms(None, HOUR_MS), HOUR_MS + 5 * MINUTE_MS);
        assert_eq!(Schedule::new(Duration::from_secs(2)).due_ms(None, HOUR_MS), HOUR_MS + 2 * SECOND_MS);
    }

    #[test]
    fn late_starts_do_not_add_up() {
        for (interval_ms, delay_ms) in [(DAY_MS, 40_000), (90_000, 3000), (7000, 900)] {
            let schedule = Schedule { interval_ms };
            let last_due = (0..365).fold(HOUR_MS, |due_ms, _| schedule.due_ms(Some(due_ms + delay_ms), 0));
            assert_eq!(last_due, HOUR_MS + 365 * interval_ms);
        }
    }

    #[test]
    fn a_failed_file_is_tried_again_after_a_quarter_of_an_hour() {
        let failure = failure(DAY_MS, BackupStage::File);
        for due_ms in [HOUR_MS, 2 * DAY_MS] {
            let expected = Attempt { at_ms: DAY_MS + 15 * MINUTE_MS, job: Job::Backup };
            assert_eq!(DAILY.next_attempt(due_ms, Some(&failure), DAY_MS), expected);
        }
        assert_eq!(DAILY.next_attempt(DAY_MS, Some(&failure), HOUR_MS).at_ms, HOUR_MS, "the clock was set back");
    }

    #[test]
    fn a_command_that_keeps_failing_adds_only_the_scheduled_files() {
        let mut now_ms = 0;
        let mut files = vec![now_ms];
        let mut copies = 0;
        while now_ms < 3 * DAY_MS {
            let due_ms = DAILY.due_ms(files.last().copied(), 0);
            let attempt = DAILY.next_attempt(due_ms, Some(&failure(now_ms, BackupStage::Command)), now_ms);
            now_ms = attempt.at_ms;
            match attempt.job {
                Job::Backup => files.push(now_ms),
                Job::Copy => copies += 1,
            }
        }
        assert_eq!(files, [0, DAY_MS, 2 * DAY_MS, 3 * DAY_MS]);
        assert_eq!(copies, 3 * 95);
    }

    #[test]
    fn a_shop_that_was_closed_makes_a_new_backup_instead_of_copying_the_old_one() {
        let attempt = DAILY.next_attempt(DAY_MS, Some(&failure(0, BackupStage::Command)), 7 * DAY_MS);
        assert_eq!(attempt, Attempt { at_ms: DAY_MS, job: Job::Backup });
    }

    #[test]
    fn a_backup_is_overdue_well_after_it_became_due() {
        let overdue = [MINUTE_MS, 6 * HOUR_MS, 7 * HOUR_MS].map(|due_for_ms| DAILY.is_overdue(due_for_ms));
        assert_eq!(overdue, [false, false, true]);
        let short = Schedule { interval_ms: 2 * SECOND_MS };
        assert_eq!([12 * SECOND_MS, 13 * SECOND_MS].map(|due_for_ms| short.is_overdue(due_for_ms)), [false, true]);
    }
}
