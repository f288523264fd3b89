//! What frontends tell each other about backups, and what follows from all their reports. Pure.

use backup::directory::BackupFile;
use backup::status::{BackupFailure, BackupStage};
use config::ReplicaName;
use domain::{DAY_MS, MINUTE_MS};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::PathBuf;

/// How far the clock of another machine may be ahead. A later time is from a wrong clock, and must not put off backups.
const CLOCK_TOLERANCE_MS: u64 = 5 * MINUTE_MS;
/// The age of the newest copy elsewhere from which the owner is reminded.
const MAX_COPY_AGE_MS: u64 = 30 * DAY_MS;

/// What one frontend knows of the backups on its machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Report {
    /// The backups in its directory, newest first; `None` if that can't be read.
    pub(super) files: Option<Vec<BackupFile>>,
    /// The last backup, into any directory.
    pub(super) last: Option<BackupFile>,
    /// When it began a backup that then left the directory, because `backup_command` moves it.
    pub(super) moved_ms: Option<u64>,
    pub(super) failure: Option<BackupFailure>,
    /// The last success that it has learnt of, on any machine.
    pub(super) success_ms: Option<u64>,
    /// When `backup_command` last succeeded.
    pub(super) copied_ms: Option<u64>,
    /// The time of the last backup on another disk.
    pub(super) other_disk_ms: Option<u64>,
    /// The time of the newest backup that was downloaded.
    pub(super) downloaded_ms: Option<u64>,
    /// The recovery file that is still on its machine.
    pub(super) unmoved_key: Option<PathBuf>,
    /// The progress of a running backup.
    pub(super) percent: Option<u8>,
    pub(super) uptime_ms: u64,
    /// For how long it has seen that a new backup is due.
    pub(super) due_for_ms: u64,
}

impl Report {
    pub(super) fn files(&self) -> &[BackupFile] {
        self.files.as_deref().unwrap_or_default()
    }

    /// Returns the times of successes. The newest file is none while its command runs, or after that has failed.
    fn successes(&self) -> impl Iterator<Item = u64> {
        let is_complete = self.failure.is_none() && self.percent.is_none();
        let files = self.files().iter().filter(move |_| is_complete).map(|file| file.at_ms);
        files.chain(self.success_ms).chain(self.copied_ms)
    }
}

/// The reports of all frontends that answer, at one moment.
#[derive(Debug)]
pub(super) struct Reports<'a> {
    pub(super) by_frontend: &'a BTreeMap<ReplicaName, Report>,
    pub(super) now_ms: u64,
}

impl<'a> Reports<'a> {
    /// Returns all backups, newest first, and those from a wrong clock last. Frontends on one machine report the same files.
    pub(super) fn files(&self) -> Vec<BackupFile> {
        let mut files: Vec<BackupFile> = self.all().flat_map(Report::files).cloned().collect();
        files.sort_by_key(|file| Reverse((self.is_past(file.at_ms), file.at_ms, file.name.clone())));
        files.dedup_by(|one, other| one.name == other.name);
        files
    }

    /// Returns the last backup, also if it is in another directory.
    pub(super) fn last(&self) -> Option<&'a BackupFile> {
        let files = self.all().flat_map(|report| report.files().iter().chain(&report.last));
        files.filter(|file| self.is_past(file.at_ms)).max_by_key(|file| file.at_ms)
    }

    /// Returns the time of the last backup that counts for the schedule.
    pub(super) fn last_scheduled_ms(&self) -> Option<u64> {
        self.latest(self.all().flat_map(|report| report.files().iter().map(|file| file.at_ms).chain(report.moved_ms)))
    }

    pub(super) fn success_ms(&self) -> Option<u64> {
        self.latest(self.all().flat_map(Report::successes))
    }

    pub(super) fn copied_ms(&self) -> Option<u64> {
        self.latest(self.all().filter_map(|report| report.copied_ms))
    }

    /// Returns the time of the newest copy away from the shop's disk, if it is too old. The checklist asks for the first one.
    pub(super) fn old_copy_ms(&self) -> Option<u64> {
        let times = self.all().flat_map(|report| [report.copied_ms, report.other_disk_ms, report.downloaded_ms]);
        self.latest(times.flatten()).filter(|at_ms| self.now_ms > at_ms + MAX_COPY_AGE_MS)
    }

    /// Returns the last failure that no success has followed, with the first frontend that reports it. The failure of a command
    /// also ends when `env.cfg` has none any more.
    pub(super) fn failure(&self, has_command: bool) -> Option<(&'a ReplicaName, &'a BackupFailure)> {
        let success_ms = self.success_ms();
        let applies = |failure: &BackupFailure| match failure.stage {
            BackupStage::File => true,
            BackupStage::Command => has_command,
        };
        let failures = self.by_frontend.iter().filter_map(|(name, report)| Some((name, report.failure.as_ref()?)));
        failures
            .filter(|(_, failure)| applies(failure) && Some(failure.at_ms) >= success_ms)
            .min_by_key(|(_, failure)| Reverse(failure.at_ms))
    }

    pub(super) fn percent(&self) -> Option<u8> {
        self.all().filter_map(|report| report.percent).max()
    }

    /// Returns when the frontend that has run longest was started.
    pub(super) fn opened_ms(&self) -> u64 {
        self.now_ms.saturating_sub(self.all().map(|report| report.uptime_ms).max().unwrap_or_default())
    }

    pub(super) fn due_for_ms(&self) -> u64 {
        self.all().map(|report| report.due_for_ms).max().unwrap_or_default()
    }

    fn all(&self) -> impl Iterator<Item = &'a Report> + use<'a> {
        self.by_frontend.values()
    }

    fn latest(&self, times: impl Iterator<Item = u64>) -> Option<u64> {
        times.filter(|at_ms| self.is_past(*at_ms)).max()
    }

    fn is_past(&self, at_ms: u64) -> bool {
        at_ms <= self.now_ms + CLOCK_TOLERANCE_MS
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW_MS: u64 = 10_000;

    fn with_files(times: &[u64]) -> Report {
        let file = |at_ms: &u64| BackupFile {
            name: at_ms.to_string(),
            at_ms: *at_ms,
            bytes: 1,
            is_encrypted: false,
            missing: Vec::new(),
        };
        Report { files: Some(times.iter().map(file).collect()), ..Report::default() }
    }

    fn failed(at_ms: u64, stage: BackupStage, report: Report) -> Report {
        Report { failure: Some(BackupFailure { at_ms, stage, reason: String::new() }), ..report }
    }

    fn by_frontend(reports: [Report; 2]) -> BTreeMap<ReplicaName, Report> {
        ["frontend", "frontendB"].map(|name| name.parse().expect("a name")).into_iter().zip(reports).collect()
    }

    fn failing_frontend(reports: [Report; 2], has_command: bool) -> Option<String> {
        let by_frontend = by_frontend(reports);
        let failure = Reports { by_frontend: &by_frontend, now_ms: NOW_MS }.failure(has_command);
        failure.map(|(name, _)| name.to_string())
    }

    #[test]
    fn a_file_that_two_frontends_see_is_listed_once() {
        let by_frontend = by_frontend([with_files(&[3000, 1000]), with_files(&[3000, 2000])]);
        let files = Reports { by_frontend: &by_frontend, now_ms: NOW_MS }.files();
        assert_eq!(files.iter().map(|file| file.at_ms).collect::<Vec<_>>(), [3000, 2000, 1000]);
    }

    #[test]
    fn the_schedule_counts_moved_files_but_none_from_the_future() {
        let moved = Report { moved_ms: Some(2000), ..Report::default() };
        let by_frontend = by_frontend([with_files(&[1_000_000, 1000]), moved]);
        assert_eq!(Reports { by_frontend: &by_frontend, now_ms: NOW_MS }.last_scheduled_ms(), Some(2000));
    }

    #[test]
    fn a_failure_ends_with_a_later_success_on_any_machine() {
        let failure = || failed(2000, BackupStage::File, Report::default());
        let running = Report { percent: Some(99), ..with_files(&[3000]) };
        let remembering = Report { success_ms: Some(3000), ..Report::default() };
        for (other, expected) in [
            (with_files(&[1000]), Some("frontend")),
            (with_files(&[1_000_000]), Some("frontend")),
            (failure(), Some("frontend")),
            (running, Some("frontend")),
            (failed(4000, BackupStage::Command, with_files(&[3000])), Some("frontendB")),
            (with_files(&[3000]), None),
            (remembering, None),
        ] {
            assert_eq!(failing_frontend([failure(), other.clone()], true).as_deref(), expected, "{other:?}");
        }
    }

    #[test]
    fn the_failure_of_a_command_ends_when_it_is_removed() {
        let reports = || [failed(2000, BackupStage::Command, with_files(&[1000])), Report::default()];
        assert_eq!(failing_frontend(reports(), true).as_deref(), Some("frontend"));
        assert_eq!(failing_frontend(reports(), false), None);
    }
}
