//! Keeps the data directory readable only by its owner.

use config::{Paths, ReplicaName, Tier};
use rustix::fs::Mode;
use std::fs::{self, Metadata, Permissions};
use std::io;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

/// The permissions of the group and of others.
const OTHERS: u32 = 0o077;
/// Marks a directory that all users share, such as `/tmp`.
const STICKY: u32 = 0o1000;

/// Makes all files private that this process and its children create from now on.
pub fn make_new_files_private() {
    rustix::process::umask(Mode::RWXG | Mode::RWXO);
}

/// Takes all permissions of other users from the data directory and the shop's directories in it. Other files there may not be
/// the shop's, and stay as they are.
pub fn restrict_files(paths: &Paths) {
    if let Ok(root) = fs::metadata(paths.root())
        && root.permissions().mode() & STICKY == 0
    {
        // It may be a volume that belongs to another user. Then its content is private all the same.
        drop(restrict(paths.root(), &root));
    }
    let names = Tier::START_ORDER.into_iter().flat_map(ReplicaName::all_in_tier);
    let witness = paths.witness(&Tier::Catalog.first());
    let shared = [paths.logs(), paths.run()].into_iter().chain(witness.parent().map(Path::to_owned));
    for directory in names.map(|name| paths.replica_dir(&name)).chain(shared) {
        // The directory itself may be a link to another disk.
        let restricted = fs::metadata(&directory).and_then(|metadata| restrict_tree(&directory, &metadata));
        if let Err(error) = unless_missing(restricted) {
            tracing::warn!(%error, directory = %directory.display(), "other users may be able to read this directory");
        }
    }
}

fn restrict_tree(path: &Path, metadata: &Metadata) -> io::Result<()> {
    if metadata.is_symlink() {
        return Ok(());
    }
    restrict(path, metadata)?;
    if metadata.is_dir() {
        for entry in fs::read_dir(path)? {
            let entry = entry?;
            unless_missing(entry.metadata().and_then(|metadata| restrict_tree(&entry.path(), &metadata)))?;
        }
    }
    Ok(())
}

fn restrict(path: &Path, metadata: &Metadata) -> io::Result<()> {
    let mode = metadata.permissions().mode();
    if mode & OTHERS == 0 { Ok(()) } else { fs::set_permissions(path, Permissions::from_mode(mode & !OTHERS)) }
}

/// Ignores a missing file: running replicas remove files at any time.
fn unless_missing(result: io::Result<()>) -> io::Result<()> {
    result.or_else(|error| if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_of_the_shop_become_private() {
        let root = tempfile::tempdir().expect("a directory");
        let files = ["catalogA/imports/upload", "logs/frontend.log", "witness/orderB", "notes/other"];
        let files = files.map(|file| root.path().join(file));
        for file in &files {
            fs::create_dir_all(file.parent().expect("a parent")).expect("created");
            fs::write(file, "").expect("written");
            fs::set_permissions(file, Permissions::from_mode(0o644)).expect("set");
        }
        std::os::unix::fs::symlink(&files[3], root.path().join("logs/link")).expect("linked");
        restrict_files(&Paths::new(root.path()));
        let mode = |path: &Path| fs::metadata(path).expect("it exists").permissions().mode() & 0o777;
        assert_eq!(files.map(|file| mode(&file)), [0o600, 0o600, 0o600, 0o644]);
        assert_eq!(mode(root.path()), 0o700);
    }
}
