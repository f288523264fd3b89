//! Marks a restore as unfinished, so that `up` opens no empty shop after the restore was killed.

use crate::shop::{Shop, failed_at};
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

/// The mark while a restore is being checked. Dropping it removes what it has created, so a refusal changes nothing.
#[derive(Default)]
pub(super) struct TentativeMark {
    /// The file, and then its new directories.
    created: Vec<PathBuf>,
}

impl TentativeMark {
    pub(super) fn set(shop: &Shop) -> Result<Self, Fatal> {
        let file = shop.paths.unfinished_restore();
        let mark = Self { created: file.ancestors().take_while(|path| !path.exists()).map(Path::to_owned).collect() };
        fs::create_dir_all(shop.paths.root())
            .and_then(|()| File::create(&file)?.sync_all())
            .map_err(failed_at(&file))?;
        Ok(mark)
    }

    /// Leaves the mark in place.
    pub(super) fn keep(mut self) {
        self.created.clear();
    }
}

impl Drop for TentativeMark {
    fn drop(&mut self) {
        for path in &self.created {
            drop(fs::remove_file(path).or_else(|_| fs::remove_dir(path)));
        }
    }
}

/// Creates or removes an empty file.
pub(super) fn set_flag(file: &Path, is_set: bool) -> Result<(), Fatal> {
    match (file.exists(), is_set) {
        (false, true) => fs::write(file, "").map_err(failed_at(file)),
        (true, false) => fs::remove_file(file).map_err(failed_at(file)),
        (true, true) | (false, false) => Ok(()),
    }
}
