//! Progress and sizes of long work, for the terminal.

use crate::out::warn;
use std::time::{Duration, Instant};

/// Time between two messages.
const INTERVAL: Duration = Duration::from_secs(2);

/// Prints how far some work is, unless it is over in a moment.
pub(crate) struct Progress {
    activity: &'static str,
    reported: Instant,
}

impl Progress {
    pub(crate) fn new(activity: &'static str) -> Self {
        Self { activity, reported: Instant::now() }
    }

    /// Prints a line if one is due, and returns whether it did.
    pub(crate) fn report(&mut self, percent: u8) -> bool {
        let is_due = self.reported.elapsed() >= INTERVAL;
        if is_due {
            self.reported = Instant::now();
            warn(format_args!("{}: {percent} %", self.activity));
        }
        is_due
    }
}

/// Returns `done` as a share of `total`, where all of it is `most`.
pub(crate) fn share(done: u64, total: u64, most: u8) -> u8 {
    u8::try_from(u128::from(done) * u128::from(most) / u128::from(total.max(1))).map_or(most, |share| share.min(most))
}

/// Returns a size such as `420 kB` or `31 MB`.
pub(crate) fn size(bytes: u64) -> String {
    if bytes < 10_000_000 { format!("{} kB", bytes.div_ceil(1000)) } else { format!("{} MB", bytes / 1_000_000) }
}
