//! A wall clock with another time, for replicas that are processes.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tempfile::TempDir;

/// A clock that runs at a fixed distance from the real one. Programs load it as a library.
#[derive(Debug)]
pub struct ShiftedClock {
    library: PathBuf,
    offset_seconds: String,
    _directory: TempDir,
}

impl ShiftedClock {
    /// Returns a clock that is this far ahead.
    pub fn ahead(offset: Duration) -> Self {
        Self::new(offset.as_secs().into())
    }

    /// Returns a clock that shows this time now.
    pub fn from_unix_seconds(seconds: u64) -> Self {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970").as_secs();
        Self::new(i128::from(seconds) - i128::from(now))
    }

    fn new(offset_seconds: i128) -> Self {
        let directory = tempfile::tempdir().expect("a directory");
        let library = directory.path().join("clock.so");
        let source = concat!(env!("CARGO_MANIFEST_DIR"), "/src/clock.c");
        let output = Command::new("cc").args(["-shared", "-fPIC", source, "-o"]).arg(&library).output();
        assert!(output.as_ref().is_ok_and(|output| output.status.success()), "{output:?}");
        Self { library, offset_seconds: offset_seconds.to_string(), _directory: directory }
    }

    /// Returns the environment variables with which a program reads this clock.
    pub fn variables(&self) -> [(&str, &Path); 2] {
        [("LD_PRELOAD", &self.library), ("CLOCK_OFFSET", Path::new(&self.offset_seconds))]
    }
}
