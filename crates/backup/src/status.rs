//! What `bookend backup` records of its attempts on this machine, for the desk and the alarms.

use crate::directory::BackupFile;
use crate::folder::UsedFolder;
use config::Paths;
use serde::{Deserialize, Serialize};
use std::fs::{self, File};
use std::io;
use std::path::PathBuf;

const STATUS_FILE: &str = "backup-status.json";
const LOCK_FILE: &str = "backup.lock";

/// The last attempts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct BackupStatus {
    /// The last backup that was written, into any directory.
    pub last: Option<BackupFile>,
    /// The failure of the last attempt with the settings of `env.cfg`; `None` if that succeeded.
    pub failure: Option<BackupFailure>,
    /// When `backup_command` last succeeded.
    pub copied_ms: Option<u64>,
    /// When the last backup was begun that went to another disk than that of the data.
    pub other_disk_ms: Option<u64>,
    /// The `backup_dir` that got the last backup.
    pub folder: Option<UsedFolder>,
    /// The last other folder that got one.
    pub other_folder: Option<UsedFolder>,
    /// The scheduled backups that lack a replica.
    pub incomplete: Vec<BackupFile>,
    /// The recovery file with the only private key to the backups, as long as it is where `bookend recovery-file` wrote it.
    pub unmoved_key: Option<PathBuf>,
    /// How far the running backup is, from 0 to 100; `None` if none runs.
    pub percent: Option<u8>,
}

/// An attempt that failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupFailure {
    /// When it failed.
    pub at_ms: u64,
    /// The part that failed.
    pub stage: BackupStage,
    /// The cause, in English.
    pub reason: String,
}

/// A part of an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BackupStage {
    /// Writing and checking the file. After a failure there is no new backup.
    File,
    /// Running `backup_command`. After a failure the backup exists only on its machine.
    Command,
}

impl BackupStatus {
    /// Adds to a file of the directory which replicas it lacks.
    pub fn describe(&self, file: BackupFile) -> BackupFile {
        self.incomplete.iter().chain(&self.last).find(|recorded| recorded.name == file.name).cloned().unwrap_or(file)
    }

    /// Reads the status. A missing or damaged file counts as no attempt.
    pub fn read(paths: &Paths) -> Self {
        let bytes = fs::read(paths.root().join(STATUS_FILE)).unwrap_or_default();
        let status: Self = serde_json::from_slice(&bytes).unwrap_or_default();
        // A backup that was killed has left its progress behind, but not its lock.
        let is_running = || File::open(paths.root().join(LOCK_FILE)).is_ok_and(|lock| lock.try_lock_shared().is_err());
        let unmoved_key = status.unmoved_key.filter(|file| file.exists());
        Self { percent: status.percent.filter(|_| is_running()), unmoved_key, ..status }
    }
}

/// The right to make a backup on this machine, and to change the status. One process has it at a time.
#[derive(Debug)]
pub struct StatusWriter {
    path: PathBuf,
    status: BackupStatus,
    /// `None` in a data directory that can't be written.
    _lock: Option<File>,
}

impl StatusWriter {
    /// Waits until no other backup runs. Calls `on_wait` if one does.
    ///
    /// # Errors
    /// If the lock can't be taken.
    pub fn lock(paths: &Paths, on_wait: impl FnOnce()) -> io::Result<Self> {
        let path = paths.root().join(LOCK_FILE);
        let lock = File::options().create(true).append(true).open(&path).or_else(|_| File::open(&path)).ok();
        if let Some(lock) = &lock
            && lock.try_lock().is_err()
        {
            on_wait();
            lock.lock()?;
        }
        Ok(Self { path: paths.root().join(STATUS_FILE), status: BackupStatus::read(paths), _lock: lock })
    }

    pub const fn status(&self) -> &BackupStatus {
        &self.status
    }

    /// Changes the status. Readers see the old or the new one.
    ///
    /// # Errors
    /// If the file can't be written, as on a full disk.
    pub fn update(&mut self, change: impl FnOnce(&mut BackupStatus)) -> io::Result<()> {
        change(&mut self.status);
        let json = serde_json::to_vec(&self.status)?;
        config::replace_file(&self.path, &json, 0o644).map_err(|error| config::path_error(&self.path, &error))
    }
}

#[cfg(test)]
mod tests {
    use super::{BackupStatus, StatusWriter};
    use config::Paths;

    #[test]
    fn progress_ends_with_its_process() {
        let folder = tempfile::tempdir().expect("a directory");
        let paths = Paths::new(folder.path());
        let mut writer = StatusWriter::lock(&paths, || panic!("no backup runs")).expect("locked");
        writer.update(|status| status.percent = Some(40)).expect("written");
        assert_eq!(BackupStatus::read(&paths).percent, Some(40));
        drop(writer);
        assert_eq!(BackupStatus::read(&paths), BackupStatus::default());
    }
}
