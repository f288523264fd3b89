//! The backups in a directory. A file's name says which shop it is of, and when it was begun.

use config::{BackupSettings, ClusterId, Paths};
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The time in a name, in UTC.
const TIME: &str = "%Y-%m-%d-%H%M%SZ";
const PLAIN: &str = ".bookend";
const ENCRYPTED: &str = ".bookend.age";

/// A finished backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupFile {
    /// Its name, such as `shop-3f9c1a2b-2026-12-26-193401Z.bookend`.
    pub name: String,
    /// The second in which it was begun. It has all that the shop had confirmed before.
    pub at_ms: u64,
    pub bytes: u64,
    pub is_encrypted: bool,
    /// The replicas that it could not read, as far as the status of its machine tells.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing: Vec<String>,
}

/// A directory with backups of one shop. Other files in it, also backups of other shops, are left alone.
#[derive(Clone, Debug)]
pub struct BackupDirectory {
    path: PathBuf,
    prefix: String,
}

impl BackupDirectory {
    /// The directory at `path`, which need not exist.
    pub fn new(path: impl Into<PathBuf>, shop: ClusterId) -> Self {
        Self { path: path.into(), prefix: format!("shop-{:.8}-", shop.to_string()) }
    }

    /// The directory that `env.cfg` names, or else the one in the data directory.
    pub fn from_settings(settings: &BackupSettings, paths: &Paths, shop: ClusterId) -> Self {
        Self::new(settings.directory.clone().unwrap_or_else(|| paths.backups()), shop)
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the name of a backup that begins at this time.
    pub fn name_at(&self, at_ms: u64, is_encrypted: bool) -> String {
        let time = i64::try_from(at_ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok()).unwrap_or_default();
        format!("{}{}{}", self.prefix, time.strftime(TIME), if is_encrypted { ENCRYPTED } else { PLAIN })
    }

    /// Returns the time in the name of one of the shop's backups.
    pub fn time_of(&self, name: &str) -> Option<u64> {
        let time = name.strip_suffix(ENCRYPTED).or_else(|| name.strip_suffix(PLAIN))?.strip_prefix(&self.prefix)?;
        let time = TimeZone::UTC.to_timestamp(DateTime::strptime(TIME, time).ok()?).ok()?;
        u64::try_from(time.as_millisecond()).ok()
    }

    /// Returns the backup with this name, if it is one and exists. The name may come from a request.
    pub fn find(&self, name: &str) -> Option<BackupFile> {
        let at_ms = self.time_of(name)?;
        let is_encrypted = name.ends_with(ENCRYPTED);
        let metadata = fs::metadata(self.path.join(name)).ok().filter(fs::Metadata::is_file)?;
        Some(BackupFile { name: name.to_owned(), at_ms, bytes: metadata.len(), is_encrypted, missing: Vec::new() })
    }

    /// Returns the backups, newest first; none if the directory does not exist.
    pub fn list(&self) -> io::Result<Vec<BackupFile>> {
        let entries = match fs::read_dir(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries?,
        };
        let mut files = Vec::new();
        for entry in entries {
            files.extend(entry?.file_name().to_str().and_then(|name| self.find(name)));
        }
        files.sort_by_key(|file| Reverse(file.at_ms));
        Ok(files)
    }

    /// Deletes the oldest backups until `keep` are left, and returns their number. Those with a later time than `newest` are from
    /// another setting of the clock: they stay, and push out no others.
    pub fn prune(&self, newest: &str, keep: usize) -> io::Result<usize> {
        // Names sort by time.
        let others = self.list()?.into_iter().filter(|file| file.name.as_str() < newest);
        let outdated: Vec<BackupFile> = others.skip(keep.saturating_sub(1)).collect();
        outdated.iter().try_for_each(|file| fs::remove_file(self.path.join(&file.name)))?;
        Ok(outdated.len())
    }
}

#[cfg(test)]
mod tests {
    use super::BackupDirectory;
    use std::fs;

    #[test]
    fn pruning_deletes_only_old_backups_of_this_shop() {
        let folder = tempfile::tempdir().expect("a directory");
        let [ours, theirs] =
            ["a", "b"].map(|digit| BackupDirectory::new(folder.path(), digit.repeat(32).parse().expect("an id")));
        let names = [ours.name_at(1000, false), ours.name_at(2000, true), ours.name_at(3000, false)];
        assert_eq!(names[1], "shop-aaaaaaaa-1970-01-01-000002Z.bookend.age");
        let others = [theirs.name_at(0, false), format!("{}.unfinished", names[0]), "notes.txt".into()];
        for name in names.iter().chain(&others) {
            fs::write(folder.path().join(name), "x").expect("written");
        }
        assert_eq!(ours.prune(&names[1], 1).expect("pruned"), 1);
        let times: Vec<u64> = ours.list().expect("listed").iter().map(|file| file.at_ms).collect();
        assert_eq!(times, [3000, 2000], "one from a clock that was ahead does not count");
        assert!(others.iter().all(|name| folder.path().join(name).exists() && ours.find(name).is_none()));
    }
}
