//! The file which says that a data directory has held a shop with an administrator or settings.
//!
//! It is outside that directory, so it stays when the directory is lost or its disk is not mounted.

use crate::Paths;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The mark of one data directory.
#[derive(Clone, Debug)]
pub struct ShopMark {
    data: PathBuf,
    /// Beside `env.cfg`, or beside the data directory if that folder can't be written.
    files: [PathBuf; 2],
}

impl ShopMark {
    /// The mark of the shop with these files, which need not exist.
    pub fn new(env_cfg: &Path, paths: &Paths) -> Self {
        let data = resolve(paths.root());
        let env_cfg = std::path::absolute(env_cfg).unwrap_or_default();
        let files = [&env_cfg, &data].map(|path| file_in(&resolve(path.parent().unwrap_or(path)), &data));
        Self { data, files }
    }

    /// Returns its file, if it is set.
    pub fn file(&self) -> Option<&Path> {
        self.files.iter().map(PathBuf::as_path).find(|file| file.exists())
    }

    /// Records that a real shop uses the data directory, so that no new shop opens in its place.
    ///
    /// # Errors
    /// If neither folder can be written.
    pub fn set(&self) -> io::Result<()> {
        if self.file().is_some() {
            return Ok(());
        }
        let text =
            format!("{} has a shop. While this file exists, Bookend begins no new one there.\n", self.data.display());
        let [first, second] = &self.files;
        fs::write(first, &text).or_else(|error| fs::write(second, &text).map_err(|_| crate::path_error(first, &error)))
    }
}

/// The name stays the same when a folder is moved together with the data in it.
fn file_in(folder: &Path, data: &Path) -> PathBuf {
    if resolve(&folder.join("data")) == data {
        return folder.join("data.in-use");
    }
    let hash = blake3::hash(data.strip_prefix(folder).unwrap_or(data).as_os_str().as_encoded_bytes());
    folder.join(format!("data-{}.in-use", &hash.to_hex()[..8]))
}

/// Follows the links in that part of a path which exists.
fn resolve(path: &Path) -> PathBuf {
    let path = std::path::absolute(path).unwrap_or_default();
    let from =
        |start: &Path| Some(fs::canonicalize(start).ok()?.iter().chain(path.strip_prefix(start).ok()?).collect());
    path.ancestors().find_map(from).unwrap_or(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_outlasts_its_data_and_a_move_of_the_folder() {
        let root = tempfile::tempdir().expect("a directory");
        let mark = |folder: &str, data: &str| {
            let folder = root.path().join(folder);
            ShopMark::new(&folder.join("env.cfg"), &Paths::new(folder.join(data)))
        };
        fs::create_dir_all(root.path().join("old/disk/books")).expect("created");
        mark("old", "disk/books").set().expect("written");
        fs::remove_dir_all(root.path().join("old/disk")).expect("removed");
        fs::rename(root.path().join("old"), root.path().join("new")).expect("moved");
        assert!(mark("new", "disk/books/").file().is_some());
        assert_eq!(mark("new", "data").file(), None);
    }
}
