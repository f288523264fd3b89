//! Sets back the clock of a shop, with libfaketime.

use crate::error::BenchError;
use std::path::Path;
use std::process::Command;

/// Possible paths of libfaketime.
const LIBRARY_PATHS: [&str; 4] = [
    "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1",
    "/usr/lib/aarch64-linux-gnu/faketime/libfaketime.so.1",
    "/usr/lib/faketime/libfaketime.so.1",
    "/usr/lib64/faketime/libfaketime.so.1",
];

/// Makes a command and its children live so many days ago.
pub(super) fn set_back(command: &mut Command, days: u32) -> Result<(), BenchError> {
    if days == 0 {
        return Ok(());
    }
    let library = LIBRARY_PATHS.into_iter().find(|path| Path::new(path).exists());
    let library =
        library.ok_or_else(|| BenchError::new("libfaketime is not installed (Debian: apt-get install libfaketime)"))?;
    command.env("LD_PRELOAD", library).env("FAKETIME", format!("-{days}d"));
    // Timeouts use the monotonic clock.
    command.env("FAKETIME_DONT_FAKE_MONOTONIC", "1").env("DONT_FAKE_MONOTONIC", "1");
    // The replicas outlive `bookend up`, which would own the library's shared memory.
    command.env("FAKETIME_DISABLE_SHM", "1");
    Ok(())
}
