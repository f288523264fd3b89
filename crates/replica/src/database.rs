//! The database of a replica: locked for one process, with one connection for writes and a few for reads.

use crate::checkpoint::{fold_at_start, write_log_again};
use config::ReplicaName;
use rusqlite::config::DbConfig;
use rusqlite::{Connection, OpenFlags};
use serve::command_line::Fatal;
use std::fs::{File, OpenOptions, TryLockError};
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::readers::Readers;

/// The tables of a database: the statements that migrate it from each version to the next. Append only.
pub type Tables = &'static [&'static str];

/// The tables of a journal. The database of every tier with a journal begins with them.
pub const JOURNAL_TABLES: &str = include_str!("../tables/1_journal.sql");
/// The table of retired actors, for every tier with a journal.
pub const RETIRED_TABLE: &str = include_str!("../tables/2_retired.sql");

/// The tables of a journal in PostgreSQL.
pub const SHARED_JOURNAL_TABLES: &str = include_str!("../tables/postgres/1_journal.sql");

/// A commit is on disk before callers get their answers: anything weaker would break the promise of `copies: 1`. Checkpoints
/// are run by [`crate::Checkpoints`]. A log that grew during a long read is truncated to its usual size.
/// Deleted content is overwritten, because it may be personal data.
const DURABLE: &str = "pragma journal_mode = wal; pragma synchronous = full; pragma wal_autocheckpoint = 0;
    pragma journal_size_limit = 33554432; pragma secure_delete = on";
/// A reader's cache in KiB: enough for the inner pages of the indexes, which random keys need, and for many leaf pages.
const READER_CACHE_KIB: i32 = 16_384;
/// Maximum time that a connection waits for a lock. Only a checkpoint or an operator's tool ever holds one.
pub(crate) const LOCKED: Duration = Duration::from_secs(5);
/// Maximum cached statements per connection, more than any tier has.
const MAX_STATEMENTS: usize = 64;

/// The size of a new database's pages, and the cache of its writer.
///
/// A purchase changes a few bytes in each of many pages, and a commit writes whole pages. After most commits, SQLite also walks
/// through all cached pages. So purchases want both to be small, and imports want both to be large.
#[derive(Clone, Copy, Debug)]
pub struct Pages {
    bytes: u32,
    cache_kib: i32,
}

impl Pages {
    /// A checkout writes a third less than with pages of 2 KiB, in a few more system calls.
    pub const FOR_PURCHASES: Self = Self { bytes: 1024, cache_kib: 2048 };
    /// With pages of 4 KiB, imports are a tenth faster, but purchases a seventh slower.
    pub const FOR_IMPORTS: Self = Self { bytes: 2048, cache_kib: 16_384 };

    /// A restore or a move has large transactions, which would overflow a small cache.
    pub(crate) const fn with_cache_for_loading(self) -> Self {
        Self { cache_kib: Self::FOR_IMPORTS.cache_kib, ..self }
    }
}

/// Why a replica's data can't be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// Another process uses it.
    #[error("{0} is in use by another process: this replica is already running")]
    InUse(PathBuf),
    /// The directory or its lock can't be created.
    #[error("can't open the data directory {0}: {1}")]
    Directory(PathBuf, #[source] std::io::Error),
    /// The database can't be opened or migrated.
    #[error("can't open the database {0}: {1}")]
    Database(PathBuf, #[source] sql::Error),
    /// The last commits can't be written to the disk again.
    #[error("can't make sure that the log of {0} is on disk: {1}")]
    Log(PathBuf, #[source] std::io::Error),
    /// The shared tables can't be used.
    #[error("this replica's tables are in PostgreSQL, which can't be used: {0}")]
    Shared(#[source] sql::Error),
    /// The shared tables lack confirmed entries. The text says what to do.
    #[error("{0}")]
    Restored(&'static str),
    /// The data is not in a file.
    #[error("the data of {0} is in PostgreSQL: use its own tools, such as pg_basebackup, pg_dump and psql")]
    InPostgres(ReplicaName),
    /// The address of PostgreSQL is invalid.
    #[error("store in env.cfg is not a PostgreSQL address: {0}")]
    Address(#[source] sql::BadAddress),
    /// A later version of this program has changed the tables.
    #[error(
        "{0} has tables of version {1}, but this program only supports up to {2}: run the version that wrote it, or a \
         later one"
    )]
    Later(PathBuf, usize, usize),
}

impl From<OpenError> for Fatal {
    fn from(error: OpenError) -> Self {
        match error {
            OpenError::InUse(_)
            | OpenError::Restored(_)
            | OpenError::InPostgres(_)
            | OpenError::Later(..)
            | OpenError::Address(_) => Self::Usage(error.to_string()),
            OpenError::Directory(..) | OpenError::Database(..) | OpenError::Log(..) | OpenError::Shared(_) => {
                Self::Failed(error.to_string())
            }
        }
    }
}

/// An open database. Dropping it releases the lock for the next process.
#[derive(Debug)]
pub struct Database {
    /// The only connection that writes.
    pub writer: Connection,
    /// Read-only connections.
    pub readers: Readers,
    /// Held as long as this process uses the data.
    pub(crate) lock: File,
}

impl Database {
    /// Opens `directory/file`, creates both if they do not exist, and migrates the tables to this version.
    pub fn open(directory: &Path, file: &str, tables: Tables) -> Result<Self, OpenError> {
        Self::open_with(directory, file, tables, Pages::FOR_IMPORTS)
    }

    /// Like [`Self::open`]. An existing database keeps the size of its pages.
    pub fn open_with(directory: &Path, file: &str, tables: Tables, pages: Pages) -> Result<Self, OpenError> {
        let path = directory.join(file);
        let lock = lock(directory)?;
        write_log_again(&path).map_err(|error| OpenError::Log(path.clone(), error))?;
        let broken = |error: rusqlite::Error| OpenError::Database(path.clone(), error.into());
        let mut writer = Connection::open(&path).map_err(broken)?;
        writer.pragma_update(None, "page_size", pages.bytes).map_err(broken)?;
        configure(&writer, pages.cache_kib).map_err(broken)?;
        // Closing would ignore the errors of its checkpoint.
        writer.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true).map_err(broken)?;
        writer.execute_batch(DURABLE).map_err(broken)?;
        let version: usize = writer.query_row("pragma user_version", (), |row| row.get(0)).map_err(broken)?;
        if version > tables.len() {
            return Err(OpenError::Later(path, version, tables.len()));
        }
        for (before, statements) in tables.iter().enumerate().skip(version) {
            migrate(&mut writer, statements, before + 1).map_err(broken)?;
        }
        fold_at_start(&writer).map_err(broken)?;
        let readers = Readers::open(&path).map_err(broken)?;
        Ok(Self { writer, readers, lock })
    }
}

/// Opens the data of a replica, running or not, for reading.
///
/// # Errors
/// [`OpenError::Database`], also if there is no data yet.
pub(crate) fn read_only(directory: &Path, file: &str) -> Result<Connection, OpenError> {
    let path = directory.join(file);
    reader(&path).map_err(|error| OpenError::Database(path, error.into()))
}

/// Opens a read-only connection.
pub(crate) fn reader(path: &Path) -> rusqlite::Result<Connection> {
    let reader = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX)?;
    configure(&reader, READER_CACHE_KIB)?;
    Ok(reader)
}

fn configure(connection: &Connection, cache_kib: i32) -> rusqlite::Result<()> {
    connection.busy_timeout(LOCKED)?;
    // Otherwise SQLite might prepare a statement again whenever its parameters change.
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)?;
    connection.set_prepared_statement_cache_capacity(MAX_STATEMENTS);
    connection.pragma_update(None, "cache_size", -cache_kib)
}

fn migrate(writer: &mut Connection, statements: &str, version: usize) -> rusqlite::Result<()> {
    let step = writer.transaction()?;
    step.execute_batch(statements)?;
    step.pragma_update(None, "user_version", version)?;
    step.commit()
}

/// The name of a file that belongs to the database at `path`, such as `-wal`.
pub(crate) fn beside(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    name.into()
}

pub(crate) fn lock(directory: &Path) -> Result<File, OpenError> {
    let failed = |error| OpenError::Directory(directory.to_owned(), error);
    std::fs::create_dir_all(directory).map_err(failed)?;
    let lock =
        OpenOptions::new().create(true).truncate(false).write(true).open(directory.join("lock")).map_err(failed)?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(TryLockError::WouldBlock) => Err(OpenError::InUse(directory.to_owned())),
        Err(TryLockError::Error(error)) => Err(failed(error)),
    }
}

#[cfg(test)]
mod tests {
    use super::{Database, JOURNAL_TABLES, OpenError};
    use std::assert_matches;

    #[test]
    fn tables_are_migrated_once_and_never_back() {
        let directory = tempfile::tempdir().expect("a directory");
        let open = |tables| Database::open(directory.path(), "test.db", tables).map(drop);
        open(&[JOURNAL_TABLES]).expect("opens");
        open(&[JOURNAL_TABLES, "create table more (n integer)"]).expect("the new table is made, the others are there");
        open(&[JOURNAL_TABLES, "create table more (n integer)"]).expect("nothing is made twice");
        assert_matches!(open(&[JOURNAL_TABLES]), Err(OpenError::Later(_, 2, 1)));
    }

    #[test]
    fn a_failed_migration_changes_nothing() {
        let directory = tempfile::tempdir().expect("a directory");
        let open = |tables| Database::open(directory.path(), "test.db", tables).map(drop);
        assert!(open(&["create table a (n integer); create table a (n integer)"]).is_err());
        open(&["create table a (n integer)"]).expect("the table is not there yet");
    }
}
