//! Scheduled backups, and what the desk and the alarms know of them.
//!
//! Each frontend reads the backups of its machine and asks the others for theirs. The first frontend makes a backup when none of
//! them has a recent one. `state.rs`, `report.rs` and `schedule.rs` decide; `driver.rs` and `child.rs` act.

mod child;
mod download;
mod driver;
mod http;
mod report;
mod schedule;
mod state;

pub use backup::directory::BackupFile;
pub use backup::status::{BackupFailure, BackupStage};
pub use download::Download;
pub use http::endpoints;

use crate::Config;
use crate::frontends::Frontends;
use backup::directory::BackupDirectory;
use backup::status::BackupStatus;
use config::{BackupSettings, Member, ReplicaName};
use domain::Problem;
use futures::future::join_all;
use parking_lot::Mutex;
use serve::{clock, task};
use settings::Setting;
use shop::Shop;
use state::{DiskState, State};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio::time::timeout;

/// Maximum wait for the disk. After it, what was read last still counts.
const DISK_TIMEOUT: Duration = Duration::from_secs(1);

/// What is wrong with the backups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BackupFault {
    /// The last attempt has failed.
    Failed {
        /// A frontend on the machine of that attempt.
        frontend: ReplicaName,
        /// What has failed.
        failure: BackupFailure,
    },
    /// A backup has been due for long.
    Overdue {
        /// When the last one was begun; `None` if there is none.
        last_ms: Option<u64>,
    },
}

/// The backups on all machines, and their settings.
#[derive(Clone, Debug)]
pub struct BackupOverview {
    /// The backups, newest first. Only the encrypted ones can be downloaded.
    pub files: Vec<BackupFile>,
    /// Whether the directories of all machines could be read.
    pub is_list_complete: bool,
    /// The last backup, also if it was written or moved to another place.
    pub last: Option<BackupFile>,
    /// How far the running backup is; `None` if none runs.
    pub percent: Option<u8>,
    /// What is wrong.
    pub fault: Option<BackupFault>,
    /// The time between two backups; `None` without a schedule.
    pub interval: Option<Duration>,
    /// When the next attempt is due; `None` without a schedule.
    pub next_ms: Option<u64>,
    /// How many backups are kept.
    pub keep: usize,
    /// Whether new backups are encrypted.
    pub encrypts: bool,
    /// Whether `backup_command` is set.
    pub has_command: bool,
    /// When it last succeeded.
    pub copied_ms: Option<u64>,
    /// The time of the newest backup that has left the shop's disk, if that is over 30 days old.
    pub old_copy_ms: Option<u64>,
    /// The recovery file, if it is still on the server where it was made.
    pub unmoved_key: Option<PathBuf>,
}

pub struct Backups {
    config: Config,
    frontends: Frontends,
    shop: Arc<Shop>,
    started: Instant,
    state: Mutex<State>,
    /// The reading of the disk that is under way. There is only one, so that a hanging network disk occupies one thread.
    reading: tokio::sync::Mutex<Option<JoinHandle<DiskState>>>,
    /// Wakes the driver when staff want a backup.
    requests: Notify,
}

impl Backups {
    /// Creates the state of the backups.
    pub fn new(config: Config, frontends: Frontends, shop: Arc<Shop>) -> Self {
        Self {
            state: Mutex::new(State::new(config.name().clone())),
            config,
            frontends,
            shop,
            started: Instant::now(),
            reading: tokio::sync::Mutex::default(),
            requests: Notify::new(),
        }
    }

    /// Starts the tasks that run as long as the frontend does.
    pub fn spawn_tasks(self: &Arc<Self>) {
        task::spawn(Arc::clone(self).drive());
    }

    /// Returns what is wrong, without waiting. After some seconds it is the same at all frontends.
    pub fn fault(&self) -> Option<BackupFault> {
        self.state.lock().fault(&self.settings(), clock::now_ms())
    }

    /// Returns what was last read of the backups, without waiting.
    pub fn known_overview(&self) -> BackupOverview {
        self.state.lock().overview(&self.settings(), clock::now_ms())
    }

    /// Whether `env.cfg` has a `backup_recipient`, so that no key can be made at the desk.
    pub fn has_operators_key(&self) -> bool {
        self.config.roster().is_some_and(|roster| !roster.backups().recipients.is_empty())
    }

    /// Notes that the backup with this name was downloaded.
    pub fn note_download(&self, name: &str) {
        if let Some(at_ms) = self.directory().time_of(name) {
            self.note_copy(at_ms);
        }
    }

    /// Notes that the shop's state at this time is stored away from its server.
    pub(crate) fn note_copy(&self, at_ms: u64) {
        self.change(|state| state.note_download(at_ms, clock::now_ms()));
    }

    /// Looks at all machines, and returns their backups.
    pub async fn overview(&self) -> BackupOverview {
        self.refresh().await;
        let others: Vec<Member> = self.frontends.view().into_iter().map(|other| other.member).collect();
        let state = self.state.lock();
        let now_ms = clock::now_ms();
        let has_report = |member: &&Member| state.reports(now_ms).by_frontend.contains_key(&member.name);
        let machines: Vec<_> =
            others.iter().filter(has_report).chain([self.config.member()]).map(|one| one.host.clone()).collect();
        let mut overview = state.overview(&self.settings(), now_ms);
        overview.is_list_complete &= others.iter().all(|other| machines.contains(&other.host));
        overview
    }

    /// Has the first frontend begin a backup, unless one runs. Requests with the same key make one backup.
    ///
    /// # Errors
    /// 503 if that frontend does not answer. A retry with the same key is safe.
    pub async fn request(&self, key: &str) -> Result<(), Problem> {
        let earlier = self.frontends.others_up().into_iter().filter(|other| other.name < *self.config.name());
        if let Some(first) = earlier.min_by_key(|other| other.name.clone()) {
            match self.frontends.caller().call(&first, &http::RequestBackup { key: key.to_owned() }).await {
                Err(error) if error.definite() => tracing::warn!(%error, "this frontend is making the backup instead"),
                result => return Ok(result?),
            }
        }
        self.request_here(key).await;
        Ok(())
    }

    async fn request_here(&self, key: &str) {
        self.refresh().await;
        self.change(|state| state.request(key, clock::now_ms()));
        self.requests.notify_one();
    }

    /// Reads this machine's disk, and the reports of the other frontends.
    async fn refresh(&self) {
        let ask = |member: Member| async move {
            let report = self.frontends.caller().call(&member, &http::ReadBackups).await.ok();
            (member.name, report)
        };
        let (answers, ()) = futures::join!(join_all(self.frontends.others_up().into_iter().map(ask)), self.read_disk());
        self.change(|state| state.set_others(answers));
    }

    async fn read_disk(&self) {
        let directory = self.directory();
        let paths = self.config.paths().clone();
        // The files come first: a file counts as a success if the status, read later, shows neither progress nor a failure.
        let read = move || {
            let files = directory.list().ok();
            let status = BackupStatus::read(&paths);
            DiskState {
                files: files.map(|files| files.into_iter().map(|file| status.describe(file)).collect()),
                status,
            }
        };
        let finish_reading = async {
            let mut reading = self.reading.lock().await;
            let result = reading.get_or_insert_with(|| tokio::task::spawn_blocking(read)).await;
            *reading = None;
            if let Ok(disk) = result {
                self.change(|state| state.set_disk(disk));
            }
        };
        let _ = timeout(DISK_TIMEOUT, finish_reading).await;
    }

    /// Changes the state, and brings this frontend's report up to date.
    fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        let mut state = self.state.lock();
        let result = change(&mut state);
        state.update(&self.settings(), clock::now_ms(), schedule::milliseconds(self.started.elapsed()));
        result
    }

    /// Returns the settings of `env.cfg`, with all keys that encrypt backups. Without that file, no backup can be made.
    fn settings(&self) -> BackupSettings {
        let Some(roster) = self.config.roster() else {
            return BackupSettings { interval: None, ..BackupSettings::default() };
        };
        let desk = self.shop.settings.current();
        let recipients = offsite::saved_keys(
            &roster.backups().recipients,
            desk.text(Setting::BackupKey),
            desk.text(Setting::Offsite),
        );
        BackupSettings { recipients, ..roster.backups().clone() }
    }

    fn directory(&self) -> BackupDirectory {
        BackupDirectory::from_settings(&self.settings(), self.config.paths(), self.config.cluster())
    }
}
