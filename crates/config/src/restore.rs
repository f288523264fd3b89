//! The restores of a shop. All its machines have the same record, and replicas with different ones refuse each other.

use derive_more::Display;
use std::str::FromStr;

/// A restore from a backup. A later one is the greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Display)]
#[display("{at_ms} {backup_ms}")]
pub struct Restore {
    /// When it was made, in Unix milliseconds.
    pub at_ms: u64,
    /// The moment to which the shop went back.
    pub backup_ms: u64,
}

impl Restore {
    /// The file in the data directory with a line for each. It is named like a secret, because it has to be copied with those.
    pub const FILE: &str = "restore.token";

    /// Returns the last one in the text of that file.
    pub fn last_in(text: &str) -> Option<Self> {
        text.lines().last()?.parse().ok()
    }
}

impl FromStr for Restore {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (at_ms, backup_ms) = text.trim().split_once(' ').unwrap_or_default();
        Ok(Self { at_ms: at_ms.parse()?, backup_ms: backup_ms.parse()? })
    }
}
