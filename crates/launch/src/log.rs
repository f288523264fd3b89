//! Limits the size of a log. Processes keep it open and append to it, so it is copied and emptied, not renamed.

use std::fs::{self, File};
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

const MAX_BYTES: u64 = 20_000_000;

/// Moves the content of the open `log` at `path` to `NAME.log.1`, if it has more than 20 MB.
///
/// It is emptied also if the copy fails, or if it was deleted: on a full disk, orders need the room more.
pub fn rotate_log(log: &File, path: &Path) {
    let Ok(metadata) = log.metadata() else { return };
    let is_large = metadata.len() > MAX_BYTES;
    if is_large {
        drop(fs::copy(path, path.with_extension("log.1")));
    }
    if is_large || metadata.nlink() == 0 {
        drop(log.set_len(0));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_log_is_emptied_even_if_it_cannot_be_copied() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("orderA.log");
        fs::create_dir(path.with_extension("log.1")).expect("created");
        let log = File::create(&path).expect("created");
        for (before, after) in [(MAX_BYTES, MAX_BYTES), (MAX_BYTES + 1, 0)] {
            log.set_len(before).expect("resized");
            rotate_log(&log, &path);
            assert_eq!(log.metadata().expect("open").len(), after);
        }
    }
}
