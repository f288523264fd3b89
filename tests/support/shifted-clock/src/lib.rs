//! A wall clock that tests can set, for replicas that are processes. It needs a C compiler.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, UNIX_EPOCH};
use tempfile::TempDir;

/// A clock that runs at a distance from the real one. Programs load it as a library.
#[derive(Debug)]
pub struct ShiftedClock {
    library: PathBuf,
    offset_file: PathBuf,
    _directory: TempDir,
}

impl ShiftedClock {
    /// Returns a clock that is this many seconds ahead.
    ///
    /// # Errors
    /// If the library can't be compiled.
    pub fn new(offset_seconds: i64) -> io::Result<Self> {
        let directory = tempfile::tempdir()?;
        let [source, library, offset_file] = ["clock.c", "clock.so", "offset"].map(|name| directory.path().join(name));
        fs::write(&source, include_str!("clock.c"))?;
        fs::write(&offset_file, offset_seconds.to_ne_bytes())?;
        let output = Command::new("cc").args(["-shared", "-fPIC", "-o"]).args([&library, &source]).output()?;
        if !output.status.success() {
            return Err(io::Error::other(String::from_utf8_lossy(&output.stderr)));
        }
        Ok(Self { library, offset_file, _directory: directory })
    }

    /// Returns a clock that is this far ahead.
    pub fn ahead(offset: Duration) -> Self {
        Self::new(offset.as_secs().cast_signed()).expect("a C compiler")
    }

    /// Returns a clock that shows this time now.
    pub fn from_unix_seconds(seconds: u64) -> Self {
        let now = UNIX_EPOCH.elapsed().expect("after 1970").as_secs();
        Self::new(seconds.cast_signed() - now.cast_signed()).expect("a C compiler")
    }

    /// Sets it this many seconds ahead of the real clock, also in the programs that run.
    pub fn set(&self, offset_seconds: i64) {
        // In place: they have the file in their memory.
        let file = File::options().write(true).open(&self.offset_file);
        file.and_then(|mut file| file.write_all(&offset_seconds.to_ne_bytes())).expect("the file can be written");
    }

    /// Returns the environment variables with which a program reads this clock.
    pub fn variables(&self) -> [(&str, &Path); 2] {
        [("LD_PRELOAD", &self.library), ("CLOCK_FILE", &self.offset_file)]
    }
}
