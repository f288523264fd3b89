//! The names of a shop's files in the bucket. Pure.
//!
//! ```text
//! bookend-SHOP/TIME_GENERATION_HASH.bookend.age                       a base
//! bookend-SHOP/TIME_GENERATION_HASH/NUMBER_TIME_PREVIOUS_HASH.age     an increment of that base
//! bookend-SHOP/moved-MILLISECONDS.txt                                 a note that the copy went on in another bucket
//! ```
//!
//! Each name has the hash of its file. So no upload overwrites another one, even if two senders continue the same chain, or a
//! request arrives after its sender has given up.

use config::ClusterId;
use derive_more::Display;
use domain::calendar::timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const FOLDER_PREFIX: &str = "bookend-";
const BASE_SUFFIX: &str = ".bookend.age";
const INCREMENT_SUFFIX: &str = ".age";
/// The time in a name, in UTC. Milliseconds follow.
const TIME: &str = "%Y-%m-%d-%H%M%S";
/// The file with which a bucket is tested.
pub const TEST_FILE: &str = "test.txt";

/// Returns the folder of a shop, with a slash at its end.
pub fn folder(shop: ClusterId) -> String {
    format!("{FOLDER_PREFIX}{shop}/")
}

/// Returns the shop whose folder has this name.
pub fn shop_of_folder(name: &str) -> Option<ClusterId> {
    name.strip_prefix(FOLDER_PREFIX)?.parse().ok()
}

/// Returns the name of the note that the copy has moved to another bucket at this time.
pub fn move_note(at_ms: u64) -> String {
    format!("moved-{at_ms}.txt")
}

/// Returns the time of the note with this name.
pub fn time_of_move_note(name: &str) -> Option<u64> {
    name.strip_prefix("moved-")?.strip_suffix(".txt")?.parse().ok()
}

/// The first half of the BLAKE3 hash of an encrypted file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Display)]
#[display("{_0:032x}")]
pub struct FileHash(u128);

impl From<blake3::Hash> for FileHash {
    fn from(hash: blake3::Hash) -> Self {
        Self(u128::from_be_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes")))
    }
}

/// A base, and all increments that follow it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Display)]
#[display("{}_{}_{}", format_time(self.began_ms), self.generation, self.base)]
pub struct Chain {
    /// The time of the shop's last restore; 0 if there was none. An old server that comes back has a lower one.
    pub generation: u64,
    pub began_ms: u64,
    base: FileHash,
}

impl Chain {
    /// Parses the name of the folder with its increments.
    pub fn from_folder(name: &str) -> Option<Self> {
        let [time, generation, hash] = name.split('_').collect::<Vec<_>>()[..] else { return None };
        let chain = Self { generation: generation.parse().ok()?, began_ms: parse_time(time)?, base: parse_hash(hash)? };
        (chain.to_string() == name).then_some(chain)
    }

    pub const fn base(self) -> FileName {
        FileName { chain: self, number: 0, at_ms: self.began_ms, previous: None, hash: self.base }
    }
}

/// The name of a base or an increment, within the shop's folder. A file sorts after the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct FileName {
    pub chain: Chain,
    /// Its place in the chain; 0 for the base.
    pub number: u32,
    /// It has all that the shop had confirmed at this time.
    pub at_ms: u64,
    /// The hash of the file before it; `None` for a base.
    pub previous: Option<FileHash>,
    pub hash: FileHash,
}

impl FileName {
    pub const fn new_base(generation: u64, at_ms: u64, hash: FileHash) -> Self {
        Chain { generation, began_ms: at_ms, base: hash }.base()
    }

    /// Returns the name of an increment that follows this file.
    #[must_use]
    pub const fn next(self, at_ms: u64, hash: FileHash) -> Self {
        Self { chain: self.chain, number: self.number + 1, at_ms, previous: Some(self.hash), hash }
    }

    fn parse(name: &str) -> Option<Self> {
        let Some((chain, increment)) = name.split_once('/') else {
            return Chain::from_folder(name.strip_suffix(BASE_SUFFIX)?).map(Chain::base);
        };
        let parts: Vec<&str> = increment.strip_suffix(INCREMENT_SUFFIX)?.split('_').collect();
        let [number, time, previous, hash] = parts[..] else { return None };
        Some(Self {
            chain: Chain::from_folder(chain)?,
            number: number.parse().ok().filter(|number| *number > 0)?,
            at_ms: parse_time(time)?,
            previous: Some(parse_hash(previous)?),
            hash: parse_hash(hash)?,
        })
    }
}

impl fmt::Display for FileName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { chain, number, at_ms, previous, hash } = self;
        match previous {
            None => write!(f, "{chain}{BASE_SUFFIX}"),
            Some(previous) => {
                write!(f, "{chain}/{number:06}_{}_{previous}_{hash}{INCREMENT_SUFFIX}", format_time(*at_ms))
            }
        }
    }
}

/// A text is not a name that the shop would give to a file.
#[derive(Debug, thiserror::Error)]
#[error("this is not the name of a base or an increment")]
pub struct NotAFileName;

impl FromStr for FileName {
    type Err = NotAFileName;

    fn from_str(name: &str) -> Result<Self, NotAFileName> {
        Self::parse(name).filter(|file| file.to_string() == name).ok_or(NotAFileName)
    }
}

impl TryFrom<String> for FileName {
    type Error = NotAFileName;

    fn try_from(name: String) -> Result<Self, NotAFileName> {
        name.parse()
    }
}

impl From<FileName> for String {
    fn from(name: FileName) -> Self {
        name.to_string()
    }
}

fn parse_hash(text: &str) -> Option<FileHash> {
    u128::from_str_radix(text, 16).ok().map(FileHash)
}

fn format_time(at_ms: u64) -> String {
    let time = timestamp(at_ms);
    format!("{}.{:03}Z", time.strftime(TIME), at_ms % 1000)
}

fn parse_time(text: &str) -> Option<u64> {
    let (seconds, milliseconds) = text.strip_suffix('Z')?.split_once('.')?;
    let time = TimeZone::UTC.to_timestamp(DateTime::strptime(TIME, seconds).ok()?).ok()?;
    u64::try_from(time.as_millisecond()).ok()?.checked_add(milliseconds.parse().ok()?)
}

#[cfg(test)]
mod tests {
    use super::{FileHash, FileName};

    #[test]
    fn names_are_read_only_in_their_own_form() {
        let base = FileName::new_base(7, 1_798_727_520_045, FileHash(0xab));
        let increment = base.next(1_798_727_550_000, FileHash(0xcd));
        let [ab, cd] = ["ab", "cd"].map(|end| format!("{end:0>32}"));
        let chain = format!("2026-12-31-143200.045Z_7_{ab}");
        let names = [format!("{chain}.bookend.age"), format!("{chain}/000001_2026-12-31-143230.000Z_{ab}_{cd}.age")];
        assert_eq!([base, increment].map(String::from), names);
        assert_eq!(names.each_ref().map(|name| name.parse().ok()), [Some(base), Some(increment)]);
        for other in [names[0].replace("_7_", "_07_"), names[1].replace("000001", "1"), format!("{}.copy", names[1])] {
            assert!(other.parse::<FileName>().is_err(), "{other}");
        }
    }
}
