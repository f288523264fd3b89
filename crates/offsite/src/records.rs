//! What a machine remembers about the off-site copy: small files of JSON in [`Paths::offsite`].

use crate::Failure;
use config::Paths;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::fs::{self, File};
use std::io;
use std::path::PathBuf;

/// The folder of the records. It is created when one is written.
#[derive(Clone)]
pub struct Records(PathBuf);

/// The record of a copy that is behind. It outlasts the frontends, so that `bookend down` can warn of it, and so that a restart
/// does not put off the alarm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backlog {
    /// The fingerprint of the target.
    pub target: String,
    /// Changes after this time may be missing from the bucket.
    pub since_ms: u64,
    /// `None` if an upload was only unfinished.
    pub failure: Option<Failure>,
}

impl Backlog {
    pub const RECORD: &str = "backlog.json";
}

impl Records {
    pub fn new(paths: &Paths) -> Self {
        Self(paths.offsite())
    }

    /// Reads a record; `None` if it is missing or damaged.
    pub fn read<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        serde_json::from_slice(&fs::read(self.0.join(name)).ok()?).ok()
    }

    /// Replaces a record in one step.
    pub fn write(&self, name: &str, record: &impl Serialize) -> Result<(), Failure> {
        let write = || {
            fs::create_dir_all(&self.0)?;
            config::replace_file(&self.0.join(name), &serde_json::to_vec(record)?, 0o644)
        };
        write().map_err(|error| self.failure(&error))
    }

    /// Removes a record, if there is one.
    pub fn remove(&self, name: &str) {
        drop(fs::remove_file(self.0.join(name)));
    }

    /// Opens a file that processes lock.
    pub fn open_lock(&self, name: &str) -> Result<File, Failure> {
        let open = |()| File::options().create(true).append(true).open(self.0.join(name));
        fs::create_dir_all(&self.0).and_then(open).map_err(|error| self.failure(&error))
    }

    /// Converts the error of a write to the folder.
    pub fn failure(&self, error: &io::Error) -> Failure {
        Failure::local(format!("{} can't be written: {error}", self.0.display()))
    }
}
