//! Moves a replica's data out of the volume that containers share.
//!
//! Up to version 0.6.0, all containers of a shop kept their data in one volume, and a restored shop is still put there. Now each
//! replica has a volume of its own, and takes its part along at its first start.
//!
//! The move can be interrupted anywhere. Until the old directory is renamed, it alone counts. Afterwards, the copy is complete.

use config::{Paths, ReplicaName, SECRET_FILES, Tier};
use std::fs::{self, File};
use std::io;
use std::path::Path;

/// Moves the data of this replica into its own volume, if the shared one has any. Returns whether it did.
///
/// # Errors
/// If both volumes have data of it, the old data is in use or no real shop's, or a file can't be moved.
pub(crate) fn take_data(own: &Paths, name: &ReplicaName) -> io::Result<bool> {
    let Some(shared) = own.shared().map(Paths::new) else { return Ok(false) };
    if shared.rehearsal().exists() || shared.unfinished_restore().exists() {
        return Err(io::Error::other("it is a rehearsal, or its restore is unfinished. Restore the backup again"));
    }
    let (source, target) = (shared.replica_dir(name), own.replica_dir(name));
    let (moved, copy) = (source.with_extension("moved"), target.with_extension("moving"));
    if source.exists() {
        if target.exists() {
            let (source, target) = (source.display(), target.display());
            return Err(io::Error::other(format!("both {source} and {target} exist. Remove the one that is outdated")));
        }
        let lock = File::create(source.join("lock"))?;
        lock.try_lock().map_err(|_| io::Error::other("another container still uses it. Stop that container"))?;
        remove_directory(&copy)?;
        copy_directory(&source, &copy)?;
        copy_other_files(&shared, own, name)?;
        rename(&source, &moved)?;
    } else if !moved.exists() {
        return Ok(false);
    }
    if copy.exists() {
        rename(&copy, &target)?;
    } else if !target.exists() {
        return Err(io::Error::other(format!("its copy is missing. Rename {} back to {name}", moved.display())));
    }
    remove_directory(&moved)?;
    Ok(true)
}

/// Copies the replica's witness, and the small files that mark the state of the whole shop, such as `outdated`.
fn copy_other_files(shared: &Paths, own: &Paths, name: &ReplicaName) -> io::Result<()> {
    let witness = own.witness(name);
    if shared.witness(name).exists()
        && let Some(directory) = witness.parent()
    {
        fs::create_dir_all(directory)?;
        copy_file(&shared.witness(name), &witness)?;
        File::open(directory)?.sync_all()?;
    }
    // What was sent to the bucket shows if the shop has gone back in time. One frontend continues that record.
    if *name == Tier::Frontend.first() && shared.offsite().exists() {
        remove_directory(&own.offsite())?;
        copy_directory(&shared.offsite(), &own.offsite())?;
    }
    for entry in fs::read_dir(shared.root())? {
        let entry = entry?;
        let is_secret = SECRET_FILES.iter().any(|secret| entry.file_name() == *secret);
        if entry.file_type()?.is_file() && !is_secret {
            copy_file(&entry.path(), &own.root().join(entry.file_name()))?;
        }
    }
    File::open(own.root())?.sync_all()
}

fn copy_directory(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let copy = if entry.path().is_dir() { copy_directory } else { copy_file };
        copy(&entry.path(), &to.join(entry.file_name()))?;
    }
    File::open(to)?.sync_all()
}

fn copy_file(from: &Path, to: &Path) -> io::Result<()> {
    fs::copy(from, to).map_err(|error| config::path_error(from, &error))?;
    File::open(to)?.sync_all()
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    fs::rename(from, to)?;
    to.parent().map_or(Ok(()), |directory| File::open(directory)?.sync_all())
}

fn remove_directory(path: &Path) -> io::Result<()> {
    if path.exists() { fs::remove_dir_all(path) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates empty files, takes catalogA's data, and returns the outcome and all files but locks.
    fn after_move(files: &[&str]) -> (Result<bool, ()>, Vec<String>) {
        let root = tempfile::tempdir().expect("a directory");
        for file in files.iter().map(|file| root.path().join(file)) {
            fs::create_dir_all(file.parent().expect("a directory")).expect("created");
            fs::write(file, "").expect("written");
        }
        let outcome = take_data(&Paths::new(root.path()), &"catalogA".parse().expect("a name")).map_err(drop);
        let (mut unread, mut found) = (vec![root.path().to_owned()], Vec::new());
        while let Some(path) = unread.pop() {
            match fs::read_dir(&path) {
                Ok(entries) => unread.extend(entries.map(|entry| entry.expect("an entry").path())),
                Err(_) => found.push(path.strip_prefix(root.path()).expect("inside").display().to_string()),
            }
        }
        found.retain(|file| !file.ends_with("/lock"));
        found.sort();
        (outcome, found)
    }

    #[test]
    fn a_replica_takes_its_data_its_witness_and_the_shops_marks() {
        let shared = ["shared/catalogB/db", "shared/cluster.id", "shared/outdated", "shared/witness/catalogA"];
        let (outcome, files) = after_move(&[&shared[..], &["shared/catalogA/search/index"]].concat());
        assert_eq!(outcome, Ok(true));
        assert_eq!(files, [&["catalogA/search/index", "outdated"], &shared[..], &["witness/catalogA"]].concat());
    }

    #[test]
    fn an_interrupted_move_is_finished() {
        for interrupted in [
            ["catalogA.moving/half", "shared/catalogA/db"],
            ["catalogA.moving/db", "shared/catalogA.moved/db"],
            ["catalogA/db", "shared/catalogA.moved/db"],
        ] {
            assert_eq!(after_move(&interrupted), (Ok(true), vec!["catalogA/db".into()]), "{interrupted:?}");
        }
    }

    #[test]
    fn no_data_is_replaced_or_deleted_without_its_copy() {
        for files in [&["catalogA/db", "shared/catalogA/db"][..], &["shared/catalogA.moved/db"], &["shared/rehearsal"]]
        {
            assert_eq!(after_move(files), (Err(()), files.iter().map(ToString::to_string).collect()));
        }
    }
}
