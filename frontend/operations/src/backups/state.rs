//! What a frontend remembers about backups, and what it concludes from that. Pure.

use super::report::{Report, Reports};
use super::schedule::{Attempt, Job, Schedule};
use super::{BackupFault, BackupOverview};
use backup::directory::BackupFile;
use backup::status::{BackupFailure, BackupStage, BackupStatus};
use config::{BackupSettings, ReplicaName};
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

/// How many keys of requests are remembered.
const MAX_KEYS: usize = 16;
/// Maximum length of a key. The rest of a longer one is ignored.
const KEY_LENGTH: usize = 64;

/// What this frontend does about backups at the moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Activity {
    Idle,
    /// Staff have asked for a backup.
    Requested,
    Running,
}

/// What is on the disk of this machine.
#[derive(Debug, Default)]
pub(super) struct DiskState {
    /// The backups, newest first; `None` if the directory can't be read.
    pub(super) files: Option<Vec<BackupFile>>,
    pub(super) status: BackupStatus,
}

/// The state of one frontend.
#[derive(Debug)]
pub(super) struct State {
    name: ReplicaName,
    /// The last report of each frontend that is up, this one included.
    reports: BTreeMap<ReplicaName, Report>,
    disk: DiskState,
    activity: Activity,
    /// The keys of the last requests, so that a form that is sent twice makes one backup.
    keys: VecDeque<String>,
    /// The failure of a child that could not record it.
    unrecorded_failure: Option<BackupFailure>,
    moved_ms: Option<u64>,
    downloaded_ms: Option<u64>,
    success_ms: Option<u64>,
    /// The uptime at which a backup became due, and the time of the one before it.
    due_since: Option<(u64, Option<u64>)>,
}

impl State {
    pub(super) fn new(name: ReplicaName) -> Self {
        Self {
            reports: [(name.clone(), Report::default())].into(),
            name,
            disk: DiskState::default(),
            activity: Activity::Idle,
            keys: VecDeque::new(),
            unrecorded_failure: None,
            moved_ms: None,
            downloaded_ms: None,
            success_ms: None,
            due_since: None,
        }
    }

    pub(super) fn own_report(&self) -> &Report {
        &self.reports[&self.name]
    }

    pub(super) fn reports(&self, now_ms: u64) -> Reports<'_> {
        Reports { by_frontend: &self.reports, now_ms }
    }

    pub(super) fn set_disk(&mut self, disk: DiskState) {
        self.disk = disk;
    }

    /// A time in the future is from a wrong clock.
    pub(super) fn note_download(&mut self, at_ms: u64, now_ms: u64) {
        self.downloaded_ms = self.downloaded_ms.into_iter().chain([at_ms]).filter(|at_ms| *at_ms <= now_ms).max();
    }

    /// Takes the answers of the other frontends that are up. One that has not answered this time keeps its last report.
    pub(super) fn set_others(&mut self, answers: Vec<(ReplicaName, Option<Report>)>) {
        self.reports.retain(|name, _| *name == self.name || answers.iter().any(|(other, _)| other == name));
        self.reports.extend(answers.into_iter().filter_map(|(name, report)| Some((name, report?))));
    }

    /// Brings this frontend's report up to date, after any change or some time.
    pub(super) fn update(&mut self, settings: &BackupSettings, now_ms: u64, uptime_ms: u64) {
        let DiskState { files, status } = &self.disk;
        let failures = status.failure.iter().chain(&self.unrecorded_failure);
        let mut report = Report {
            files: files.clone(),
            last: status.last.clone(),
            moved_ms: self.moved_ms,
            failure: failures.max_by_key(|failure| failure.at_ms).cloned(),
            success_ms: self.success_ms,
            copied_ms: status.copied_ms,
            other_disk_ms: status.other_disk_ms,
            downloaded_ms: self.downloaded_ms,
            unmoved_key: status.unmoved_key.clone(),
            percent: status.percent.or((self.activity != Activity::Idle).then_some(0)),
            uptime_ms,
            due_for_ms: 0,
        };
        self.reports.insert(self.name.clone(), report.clone());

        let reports = self.reports(now_ms);
        let last_ms = reports.last_scheduled_ms();
        let success_ms = reports.success_ms();
        let is_due = self.due_ms(settings, now_ms).is_some_and(|due_ms| due_ms <= now_ms);
        // An old failure must not return when the machine of the later success goes down.
        self.success_ms = success_ms;
        let unchanged = self.due_since.filter(|(_, before_ms)| *before_ms == last_ms);
        self.due_since = is_due.then(|| unchanged.unwrap_or((uptime_ms, last_ms)));
        report.success_ms = success_ms;
        report.due_for_ms = self.due_since.map_or(0, |(since_ms, _)| uptime_ms.saturating_sub(since_ms));
        self.reports.insert(self.name.clone(), report);
    }

    fn due_ms(&self, settings: &BackupSettings, now_ms: u64) -> Option<u64> {
        let reports = self.reports(now_ms);
        Some(Schedule::new(settings.interval?).due_ms(reports.last_scheduled_ms(), reports.opened_ms()))
    }

    /// Returns the next attempt of the schedule; `None` without a schedule.
    pub(super) fn next_attempt(&self, settings: &BackupSettings, now_ms: u64) -> Option<Attempt> {
        let failure = self.reports(now_ms).failure(settings.command.is_some()).map(|(_, failure)| failure);
        Some(Schedule::new(settings.interval?).next_attempt(self.due_ms(settings, now_ms)?, failure, now_ms))
    }

    fn is_overdue(&self, settings: &BackupSettings, now_ms: u64) -> bool {
        let schedule = settings.interval.map(Schedule::new);
        self.due_since.is_some() && schedule.is_some_and(|own| own.is_overdue(self.reports(now_ms).due_for_ms()))
    }

    pub(super) fn fault(&self, settings: &BackupSettings, now_ms: u64) -> Option<BackupFault> {
        let reports = self.reports(now_ms);
        match reports.failure(settings.command.is_some()) {
            Some((name, failure)) => Some(BackupFault::Failed { frontend: name.clone(), failure: failure.clone() }),
            None if self.is_overdue(settings, now_ms) => {
                Some(BackupFault::Overdue { last_ms: reports.last_scheduled_ms() })
            }
            None => None,
        }
    }

    pub(super) fn overview(&self, settings: &BackupSettings, now_ms: u64) -> BackupOverview {
        let reports = self.reports(now_ms);
        BackupOverview {
            files: reports.files(),
            is_list_complete: self.reports.values().all(|report| report.files.is_some()),
            last: reports.last().cloned(),
            percent: reports.percent(),
            fault: self.fault(settings, now_ms),
            interval: settings.interval,
            next_ms: self.next_attempt(settings, now_ms).map(|attempt| attempt.at_ms),
            keep: settings.keep,
            encrypts: !settings.recipients.is_empty(),
            has_command: settings.command.is_some(),
            copied_ms: reports.copied_ms(),
            old_copy_ms: reports.old_copy_ms(),
            unmoved_key: self.reports.values().find_map(|report| report.unmoved_key.clone()),
        }
    }

    /// Notes that staff want a backup, unless one runs or a request with this key was made before.
    pub(super) fn request(&mut self, key: &str, now_ms: u64) {
        let key: String = key.chars().take(KEY_LENGTH).collect();
        if !key.is_empty() && self.keys.contains(&key) {
            return;
        }
        self.keys.push_front(key);
        self.keys.truncate(MAX_KEYS);
        if self.activity == Activity::Idle && self.reports(now_ms).percent().is_none() {
            self.activity = Activity::Requested;
        }
    }

    /// Returns the job to do now, and notes that it runs. Only a frontend that is `in_charge` follows the schedule.
    pub(super) fn begin_job(&mut self, settings: &BackupSettings, now_ms: u64, in_charge: bool) -> Option<Job> {
        let job = match self.activity {
            Activity::Requested => Job::Backup,
            Activity::Idle if in_charge => self.scheduled_job(settings, now_ms)?,
            Activity::Idle | Activity::Running => return None,
        };
        self.activity = Activity::Running;
        Some(job)
    }

    fn scheduled_job(&self, settings: &BackupSettings, now_ms: u64) -> Option<Job> {
        let attempt = self.next_attempt(settings, now_ms).filter(|attempt| attempt.at_ms <= now_ms)?;
        let reports = self.reports(now_ms);
        // Another process may be making the backup that is due, but it may also hang.
        if reports.percent().is_some() && !self.is_overdue(settings, now_ms) {
            return None;
        }
        let has_newest_file = self.own_report().files().first().map(|file| file.at_ms) == reports.last_scheduled_ms();
        Some(if has_newest_file { attempt.job } else { Job::Backup })
    }

    /// Notes how the job that ran in this period has ended. The disk has been read since.
    pub(super) fn end_job(&mut self, job: Job, result: Result<(), String>, has_command: bool, period: Range<u64>) {
        let Range { start: began_ms, end: now_ms } = period;
        self.activity = Activity::Idle;
        self.unrecorded_failure = None;
        // The time of a file is a whole second.
        let is_new = |file: &BackupFile| (began_ms - began_ms % 1000..=now_ms).contains(&file.at_ms);
        let has_file = job == Job::Copy || self.disk.files.iter().flatten().any(is_new);
        match result {
            Ok(()) => {
                self.success_ms = Some(now_ms);
                self.moved_ms = (!has_file).then_some(began_ms);
            }
            Err(_) if self.disk.status.failure.as_ref().is_some_and(|failure| failure.at_ms >= began_ms) => (),
            Err(reason) => {
                let stage = if has_file && has_command { BackupStage::Command } else { BackupStage::File };
                self.unrecorded_failure = Some(BackupFailure { at_ms: now_ms, stage, reason });
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::{DAY_MS, HOUR_MS, MINUTE_MS};

    fn daily() -> BackupSettings {
        BackupSettings::default()
    }

    fn disk(times: &[u64]) -> DiskState {
        let file = |at_ms: &u64| BackupFile {
            name: at_ms.to_string(),
            at_ms: *at_ms,
            bytes: 1,
            is_encrypted: false,
            missing: Vec::new(),
        };
        DiskState { files: Some(times.iter().map(file).collect()), status: BackupStatus::default() }
    }

    /// Returns a frontend that has just been started.
    fn frontend(name: &str, times: &[u64], now_ms: u64) -> State {
        let mut state = State::new(name.parse().expect("a name"));
        state.set_disk(disk(times));
        state.update(&daily(), now_ms, 0);
        state
    }

    #[test]
    fn only_the_time_in_which_the_shop_is_open_makes_a_backup_overdue() {
        let mut state = frontend("frontend", &[DAY_MS], 8 * DAY_MS);
        assert_eq!(state.fault(&daily(), 8 * DAY_MS), None);
        let now_ms = 8 * DAY_MS + 7 * HOUR_MS;
        state.update(&daily(), now_ms, 7 * HOUR_MS);
        let overdue = Some(BackupFault::Overdue { last_ms: Some(DAY_MS) });
        assert_eq!(state.fault(&daily(), now_ms), overdue);

        let mut restarted = frontend("frontendB", &[], now_ms);
        restarted.set_others(vec![(state.name.clone(), Some(state.own_report().clone()))]);
        restarted.update(&daily(), now_ms, 0);
        assert_eq!(restarted.fault(&daily(), now_ms), overdue);
    }

    #[test]
    fn a_failure_that_the_child_could_not_record_is_a_fault_and_delays_the_retry() {
        let mut state = frontend("frontend", &[0], DAY_MS);
        assert_eq!(state.begin_job(&daily(), DAY_MS, false), None);
        assert_eq!(state.begin_job(&daily(), DAY_MS, true), Some(Job::Backup));
        state.end_job(Job::Backup, Err("the disk is full".into()), false, DAY_MS - 1000..DAY_MS);
        state.update(&daily(), DAY_MS, 0);
        let failure = BackupFailure { at_ms: DAY_MS, stage: BackupStage::File, reason: "the disk is full".into() };
        assert_eq!(state.fault(&daily(), DAY_MS), Some(BackupFault::Failed { frontend: state.name.clone(), failure }));
        assert_eq!(state.begin_job(&daily(), DAY_MS + 14 * MINUTE_MS, true), None);

        let now_ms = DAY_MS + 15 * MINUTE_MS;
        assert_eq!(state.begin_job(&daily(), now_ms, true), Some(Job::Backup));
        state.set_disk(disk(&[now_ms, 0]));
        state.end_job(Job::Backup, Ok(()), false, now_ms..now_ms + 1000);
        state.update(&daily(), now_ms, 15 * MINUTE_MS);
        assert_eq!(state.fault(&daily(), now_ms), None);
    }

    #[test]
    fn a_command_that_moves_the_file_away_causes_no_further_backups() {
        let mut state = frontend("frontend", &[], DAY_MS);
        state.end_job(Job::Backup, Ok(()), true, DAY_MS..DAY_MS + MINUTE_MS);
        state.update(&daily(), DAY_MS + HOUR_MS, HOUR_MS);
        let expected = Attempt { at_ms: 2 * DAY_MS, job: Job::Backup };
        assert_eq!(state.next_attempt(&daily(), DAY_MS + HOUR_MS), Some(expected));
    }

    #[test]
    fn a_request_counts_once_and_not_while_a_backup_runs() {
        let settings = BackupSettings { interval: None, ..daily() };
        let mut state = frontend("frontend", &[], DAY_MS);
        state.request("first", DAY_MS);
        assert_eq!(state.begin_job(&settings, DAY_MS, false), Some(Job::Backup));
        state.request("second", DAY_MS);
        state.end_job(Job::Backup, Ok(()), false, DAY_MS..DAY_MS + 1000);
        for (key, expected) in [("first", None), ("second", None), ("third", Some(Job::Backup))] {
            state.request(key, DAY_MS);
            assert_eq!(state.begin_job(&settings, DAY_MS, false), expected, "{key}");
        }
    }
}
