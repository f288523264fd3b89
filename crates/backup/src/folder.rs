//! Recognises a folder of backups whose disk is unplugged. A backup must not land on the shop's own disk in its place.

use serde::{Deserialize, Serialize};
use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

/// A folder that has held backups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UsedFolder {
    path: PathBuf,
    /// The numbers of devices change when they are plugged in again, but this does not.
    mount_point: PathBuf,
}

impl UsedFolder {
    /// Looks at a folder; `None` if it does not exist.
    pub fn from_path(path: &Path) -> Option<Self> {
        let resolved = fs::canonicalize(path).ok()?;
        let mount_point = resolved.ancestors().take_while(|parent| is_same_disk(parent, path)).last()?;
        Some(Self { path: path.to_owned(), mount_point: mount_point.to_owned() })
    }

    /// Whether this folder was at `path`, and has been removed or its disk is not mounted.
    pub fn is_gone_from(&self, path: &Path) -> bool {
        self.path == path && !path.exists() || self.is_unmounted_from(path)
    }

    /// Whether this folder was at `path`, which now leads to the disk over which its own was mounted.
    pub fn is_unmounted_from(&self, path: &Path) -> bool {
        let is_uncovered =
            |now: Self| now.mount_point != self.mount_point && self.mount_point.starts_with(now.mount_point);
        self.path == path && path.ancestors().find_map(Self::from_path).is_some_and(is_uncovered)
    }
}

/// Whether two paths are on one file system.
pub fn is_same_disk(one: &Path, other: &Path) -> bool {
    let device = |path: &Path| fs::metadata(path).ok().map(|metadata| metadata.dev());
    device(one) == device(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_gone_when_its_disk_is_not_mounted() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = &directory.path().canonicalize().expect("it exists");
        let plain = UsedFolder::from_path(path).expect("it exists");
        let mounted = UsedFolder { mount_point: path.clone(), ..plain.clone() };
        assert!(mounted.is_gone_from(path) && !plain.is_gone_from(path));
        assert!(!mounted.is_gone_from(&path.join("another")), "env.cfg names a new folder");
    }
}
