//! Backs up the data of a replica, running or not, and restores backups of a stopped one.
//!
//! A backup does not contain the replica's identity, so a replica that starts from it is a new actor without units. Two
//! replicas with the same actor would sell the same units twice, and a cart replica that trusted an old copy would have missed
//! later writes.

use crate::Kind;
use crate::database::{OpenError, beside, lock, read_only};
use rusqlite::{Connection, OpenFlags};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

const COPY: &str = "vacuum into ?1";
const INTEGRITY: &str = "pragma integrity_check(1)";
pub(crate) const VERSION: &str = "pragma user_version";
const HAS_TABLE: &str = "select exists (select 1 from sqlite_schema where type = 'table' and name = ?1) as there";
/// Time between two progress messages.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);
const ONE_FILE: &str = "pragma journal_mode = delete";
/// The suffixes of a database's files. SQLite applies a log or journal to any database that it lies beside.
const FILES: [&str; 4] = ["", "-wal", "-shm", "-journal"];

/// Why a backup was not made or not restored. Nothing was changed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum CopyError {
    /// The data can't be opened, or is in use.
    #[error(transparent)]
    Open(#[from] OpenError),
    /// A file can't be read or written.
    #[error("{}: {error}", path.display())]
    File {
        path: PathBuf,
        /// The error of the operating system.
        error: io::Error,
    },
    /// The file exists already, and would be lost.
    #[error("{} already exists: {advice}", path.display())]
    There {
        path: PathBuf,
        /// What the operator can do.
        advice: &'static str,
    },
    /// The database reported an error.
    #[error("{}: {error}", path.display())]
    Database { path: PathBuf, error: rusqlite::Error },
    /// The file is no usable backup.
    #[error("{} can't be used: {reason}", path.display())]
    Unfit { path: PathBuf, reason: String },
}

impl From<CopyError> for serve::command_line::Fatal {
    fn from(error: CopyError) -> Self {
        match error {
            CopyError::Open(error) => error.into(),
            error => Self::Failed(error.to_string()),
        }
    }
}

/// Copies the data in `directory`, whose replica may be running, to the file `to`, and checks the copy.
///
/// Calls `progress` every two seconds with the bytes copied and their maximum.
///
/// # Errors
/// See [`CopyError`]. An existing file is never overwritten.
pub(crate) fn back_up(
    directory: &Path,
    kind: Kind,
    to: &Path,
    progress: impl Fn(u64, u64) + Send,
) -> Result<(), CopyError> {
    let there = || CopyError::There { path: to.to_owned(), advice: "choose another directory for this backup" };
    if to.exists() {
        return Err(there());
    }
    let draft = beside(to, ".unfinished");
    let file = |path: &Path| {
        let path = path.to_owned();
        move |error| CopyError::File { path, error }
    };
    if let Some(parent) = to.parent() {
        fs::create_dir_all(parent).map_err(file(parent))?;
    }
    // Remove the draft of an earlier attempt.
    remove_database(&draft).map_err(file(&draft))?;
    let from = read_only(directory, kind.file)?;
    let size = fs::metadata(directory.join(kind.file)).map_or(0, |data| data.len());
    let copied = with_progress(&draft, size, progress, || from.execute(COPY, [draft.to_string_lossy()]));
    copied.map_err(|error| CopyError::Database { path: draft.clone(), error })?;
    let done = remove_identity(&draft, kind).and_then(|()| {
        // Sync before the rename: a file with the final name must be complete, even after a power failure.
        sync(&draft).map_err(file(&draft))?;
        rename_without_replacing(&draft, to, |draft, to| fs::hard_link(draft, to)).map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => there(),
            _ => CopyError::File { path: to.to_owned(), error },
        })
    });
    // If this fails, the next attempt removes the draft.
    let _ = remove_database(&draft);
    done?;
    sync(to).map_err(file(to))
}

/// Restores the backup `from` into `directory`, whose replica must not run. The replica will start as a new actor.
///
/// Moves existing data aside if `replace` is set, and remains of a lost database in any case. Returns the directory to which
/// they were moved.
pub(crate) fn restore(directory: &Path, kind: Kind, from: &Path, replace: bool) -> Result<Option<PathBuf>, CopyError> {
    // Held to the end, so that the replica can't start on incomplete data.
    let _lock = lock(directory)?;
    let to = directory.join(kind.file);
    if to.exists() && !replace {
        let advice = "this replica already has data; --replace moves it aside";
        return Err(CopyError::There { path: to, advice });
    }
    let draft = beside(&to, ".restored");
    let file = |path: &Path| {
        let path = path.to_owned();
        move |error| CopyError::File { path, error }
    };
    remove_database(&draft).map_err(file(&draft))?;
    let copied = copy_with_log(from, &draft).map_err(file(from)).and_then(|()| remove_identity(&draft, kind));
    if let Err(unfit) = copied.and_then(|()| sync(&draft).map_err(file(&draft))) {
        let _ = remove_database(&draft);
        return Err(unfit);
    }
    let aside = move_aside(&to)?;
    fs::rename(&draft, &to).map_err(file(&to))?;
    sync(&to).map_err(file(&to))?;
    Ok(aside)
}

/// Copies a database and its log. Data that was moved aside, or copied without `backup`, may have a log.
fn copy_with_log(from: &Path, to: &Path) -> io::Result<()> {
    fs::copy(from, to)?;
    for suffix in ["-wal", "-journal"] {
        match fs::copy(beside(from, suffix), beside(to, suffix)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => (),
        }
    }
    Ok(())
}

/// Renames `draft` to `to`, unless `to` exists. `link` creates a hard link.
fn rename_without_replacing(draft: &Path, to: &Path, link: impl Fn(&Path, &Path) -> io::Result<()>) -> io::Result<()> {
    // Unlike a rename, a link never replaces a file.
    match link(draft, to) {
        Err(error) if error.kind() != io::ErrorKind::AlreadyExists => {
            // FAT, exFAT and many network shares have no hard links. There, reserve the name with an empty file first.
            File::create_new(to)?;
            fs::rename(draft, to).inspect_err(|_| drop(fs::remove_file(to)))
        }
        linked => linked,
    }
}

/// Checks a copy, and removes the replica's identity from it.
fn remove_identity(copy: &Path, kind: Kind) -> Result<(), CopyError> {
    let broken = |error| CopyError::Database { path: copy.to_owned(), error };
    let unfit = |reason: String| CopyError::Unfit { path: copy.to_owned(), reason };
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let database = Connection::open_with_flags(copy, flags).map_err(broken)?;
    let verdict: String = database.query_row(INTEGRITY, (), |row| row.get(0)).map_err(broken)?;
    if verdict != "ok" {
        return Err(unfit(verdict));
    }
    if !database.query_row(HAS_TABLE, [kind.own_table], |row| row.get("there")).map_err(broken)? {
        return Err(unfit("it is not a database for this tier".into()));
    }
    let version: usize = database.query_row(VERSION, (), |row| row.get(0)).map_err(broken)?;
    if version > kind.tables.len() {
        let table_count = kind.tables.len();
        return Err(unfit(format!(
            "it has tables of version {version}, but this program only supports up to {table_count}"
        )));
    }
    // `kind.identity_table` is a constant of this program, so this is no SQL injection.
    database.execute(&format!("delete from {}", kind.identity_table), ()).map_err(broken)?;
    // Apply a copied log here, where errors are reported. Closing the database would ignore them.
    database.query_row(ONE_FILE, (), |row| row.get::<_, String>(0)).map_err(broken)?;
    database.close().map_err(|(_, error)| broken(error))
}

/// Runs `copy`, and reports the size of the file `draft` meanwhile.
fn with_progress<T>(draft: &Path, size: u64, progress: impl Fn(u64, u64) + Send, copy: impl FnOnce() -> T) -> T {
    let (done, over) = std::sync::mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            while over.recv_timeout(REPORT_INTERVAL) == Err(std::sync::mpsc::RecvTimeoutError::Timeout) {
                progress(fs::metadata(draft).map_or(0, |data| data.len()), size);
            }
        });
        let copied = copy();
        drop(done);
        copied
    })
}

/// Removes a database with all its files, if they exist.
fn remove_database(path: &Path) -> io::Result<()> {
    for suffix in FILES {
        match fs::remove_file(beside(path, suffix)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => (),
        }
    }
    Ok(())
}

/// Moves the existing files of a database into a new directory beside it, and returns that directory.
pub(crate) fn move_aside(path: &Path) -> Result<Option<PathBuf>, CopyError> {
    let there: Vec<&str> = FILES.into_iter().filter(|suffix| beside(path, suffix).exists()).collect();
    if there.is_empty() {
        return Ok(None);
    }
    let failed = |error| CopyError::File { path: path.to_owned(), error };
    let free =
        (1..=u32::MAX).map(|n| path.with_file_name(format!("replaced-{n}"))).find(|directory| !directory.exists());
    let directory = free.expect("there are more numbers than directories");
    fs::create_dir(&directory).map_err(failed)?;
    let name = path.file_name().unwrap_or_default();
    for suffix in there {
        fs::rename(beside(path, suffix), beside(&directory.join(name), suffix)).map_err(failed)?;
    }
    // After a power failure, no old log may reappear beside the restored database.
    sync_names(&directory).and_then(|()| path.parent().map_or(Ok(()), sync_names)).map_err(failed)?;
    Ok(Some(directory))
}

/// Syncs the file and its name.
fn sync(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()?;
    path.parent().map_or(Ok(()), sync_names)
}

/// Syncs the names in a directory, if the file system supports that.
fn sync_names(directory: &Path) -> io::Result<()> {
    match File::open(directory)?.sync_all() {
        Err(error) if matches!(error.kind(), io::ErrorKind::InvalidInput | io::ErrorKind::Unsupported) => Ok(()),
        synced => synced,
    }
}

#[cfg(test)]
mod tests {
    use super::{CopyError, back_up, rename_without_replacing, restore};
    use crate::{Database, JOURNAL_TABLES, Kind, RETIRED_TABLE, Tables, store};
    use config::Tier;
    use journal::ActorId;
    use sql::all;
    use std::assert_matches;
    use std::path::Path;
    use std::{fs, io};

    const TABLES: Tables = &[JOURNAL_TABLES, RETIRED_TABLE];
    const KIND: Kind = Kind {
        tier: Tier::Catalog,
        file: "test.db",
        tables: TABLES,
        shared: None,
        own_table: "retired",
        any_row: "select 1 from retired limit 1",
        contradicts_secret: None,
        identity_table: "identity",
        pages: crate::Pages::FOR_IMPORTS,
        export: crate::Export {
            table: "none",
            rows: |_, _| Ok(Vec::new()),
            rows_by_key: |_, _| Ok(Vec::new()),
            layout: None,
        },
    };

    #[test]
    fn live_backup_omits_the_identity_and_overwrites_nothing() {
        let directory = tempfile::tempdir().expect("a directory");
        let (data, copy) = (directory.path().join("data"), directory.path().join("backup/test.db"));
        let running = Database::open(&data, KIND.file, TABLES).expect("opens");
        store::become_actor(&running.writer, ActorId::from_bits(7)).expect("writes");
        running.writer.execute("insert into head values ('a', 1, 'b')", ()).expect("writes");
        back_up(&data, KIND, &copy, |_, _| ()).expect("copies");
        assert_matches!(back_up(&data, KIND, &copy, |_, _| ()), Err(CopyError::There { .. }));
        assert_matches!(restore(&data, KIND, &copy, true), Err(CopyError::Open(_)), "it is running");
        drop(running);
        assert_matches!(restore(&data, KIND, &copy, false), Err(CopyError::There { .. }));
        let aside = restore(&data, KIND, &copy, true).expect("restores").expect("it was moved aside");
        assert!(aside.exists());
        let restored = Database::open(&data, KIND.file, TABLES).expect("opens");
        assert_eq!(store::identity(&restored.writer).expect("reads"), None);
        let heads: i64 = restored.writer.query_row("select count(*) from head", (), |row| row.get(0)).expect("reads");
        assert_eq!(heads, 1);
    }

    #[test]
    fn remains_of_a_lost_database_do_not_affect_the_restored_one() {
        let directory = tempfile::tempdir().expect("a directory");
        let (data, copy) = (directory.path().join("data"), directory.path().join("test.db"));
        let running = Database::open(&data, KIND.file, TABLES).expect("opens");
        let write = |head: &str| running.writer.execute("insert into head values (?1, 1, 'b')", [head]);
        write("backed up").expect("writes");
        back_up(&data, KIND, &copy, |_, _| ()).expect("copies");
        for head in 0..1000 {
            write(&format!("{head} written since, on many pages of the database")).expect("writes");
        }
        drop(running);
        fs::remove_file(data.join(KIND.file)).expect("removes");
        let aside = restore(&data, KIND, &copy, false).expect("restores").expect("the log was moved aside");
        assert!(aside.join("test.db-wal").exists());
        let restored = Database::open(&data, KIND.file, TABLES).expect("opens");
        let heads: Vec<String> =
            all(&restored.writer, "select actor from head", (), |row| row.get("actor")).expect("reads");
        assert_eq!(heads, ["backed up"]);
    }

    #[test]
    fn data_that_was_moved_aside_is_restored_with_its_log() {
        let directory = tempfile::tempdir().expect("a directory");
        let (data, other) = (directory.path().join("data"), directory.path().join("other"));
        drop(Database::open(&other, KIND.file, TABLES).expect("opens"));
        let running = Database::open(&data, KIND.file, TABLES).expect("opens");
        running.writer.execute("insert into head values ('a', 1, 'b')", ()).expect("writes");
        drop(running);
        let aside = restore(&data, KIND, &other.join(KIND.file), true).expect("restores").expect("it was moved aside");
        restore(&data, KIND, &aside.join(KIND.file), true).expect("restores");
        let restored = Database::open(&data, KIND.file, TABLES).expect("opens");
        let heads: Vec<String> =
            all(&restored.writer, "select actor from head", (), |row| row.get("actor")).expect("reads");
        assert_eq!(heads, ["a"]);
    }

    #[test]
    fn a_backup_without_hard_links_replaces_no_file_either() {
        let directory = tempfile::tempdir().expect("a directory");
        let (draft, to) = (directory.path().join("draft"), directory.path().join("backup"));
        let no_links = |_: &Path, _: &Path| Err(io::ErrorKind::PermissionDenied.into());
        fs::write(&draft, "first").expect("writes");
        rename_without_replacing(&draft, &to, no_links).expect("it is renamed");
        fs::write(&draft, "second").expect("writes");
        let taken = rename_without_replacing(&draft, &to, no_links).expect_err("the name is taken");
        assert_eq!(taken.kind(), io::ErrorKind::AlreadyExists);
        assert_eq!(fs::read_to_string(&to).expect("reads"), "first");
    }

    #[test]
    fn damaged_backups_and_those_of_other_tiers_are_rejected() {
        let directory = tempfile::tempdir().expect("a directory");
        let (data, copy) = (directory.path().join("data"), directory.path().join("copy.db"));
        drop(Database::open(&directory.path().join("other"), KIND.file, TABLES).expect("opens"));
        back_up(&directory.path().join("other"), KIND, &copy, |_, _| ()).expect("copies");
        let other = Kind { own_table: "orders", ..KIND };
        assert_matches!(restore(&data, other, &copy, false), Err(CopyError::Unfit { .. }));
        let older = Kind { tables: &TABLES[..1], ..KIND };
        assert_matches!(restore(&data, older, &copy, false), Err(CopyError::Unfit { .. }));
        let mut bytes = fs::read(&copy).expect("reads");
        let middle = bytes.len() / 2;
        bytes[..middle].fill(0x55);
        fs::write(&copy, bytes).expect("writes");
        assert!(restore(&data, KIND, &copy, false).is_err());
        assert!(!data.join(KIND.file).exists(), "nothing was put in place");
    }
}
