//! The write-ahead log of a database: when it is checkpointed into the database, and how a start ensures that it is on disk.
//!
//! SQLite can checkpoint after a commit by itself, but it drops the errors. Here the writer checkpoints, after it has
//! answered, and an I/O error ends the process: after a partial checkpoint, SQLite counts pages as copied that it has not
//! synced yet, so a retry after a failed fsync could empty the log too early.
//!
//! # Restart after a failed fsync
//! Linux reports a failed write once, marks the page as clean, and shows its new content until the page is evicted. A
//! process that starts afterwards reads commits that are not on disk, and a later fsync does not write them. Every start
//! therefore writes the log over itself and syncs it before SQLite reads it, and makes SQLite copy all of it again. The
//! pages of the database need no such care: SQLite keeps them in the log until they are synced.

use crate::database::{LOCKED, beside};
use crate::replica::WriteError;
use rusqlite::{Connection, ErrorCode};
use std::fs::{File, OpenOptions};
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::path::Path;
use std::time::Duration;

/// The size of the pages in which this module counts, whatever size a database has.
const COUNTED_PAGE_BYTES: i64 = 4096;
/// Pages in the log at which a checkpoint runs: 32 MiB. A page that many commits change is copied once.
const CHECKPOINT_PAGES: u32 = 8000;
/// Further pages before the next attempt, while readers prevent the log from restarting at its beginning.
const RETRY_PAGES: u32 = 1000;
/// Maximum time that such an attempt, and thus every write, waits for readers.
const READER_TIMEOUT: Duration = Duration::from_millis(100);

/// Pause between two attempts to empty a log with deleted content. New work waits that long at most.
const TRUNCATION_PAUSE: Duration = Duration::from_millis(20);

/// Maximum pages of a database that [`Checkpoints::scrub`] rebuilds: 16 MiB.
const MAX_REBUILT_PAGES: u32 = 4000;

const LOG_PAGES: &str = "pragma wal_checkpoint(noop)";
const WITHOUT_WAITING: &str = "pragma wal_checkpoint(passive)";
const AFTER_READERS: &str = "pragma wal_checkpoint(restart)";
const AND_TRUNCATE: &str = "pragma wal_checkpoint(truncate)";

/// Bytes read and written at a time.
const CHUNK: usize = 1 << 20;
/// The two copies of the header of the log's index. SQLite rebuilds the index if they are invalid.
const INDEX_HEADERS: [u8; 96] = [0; 96];

/// The checkpoints of one writer.
#[derive(Debug, Default)]
pub struct Checkpoints {
    /// The pages in the log at the last attempt; 0 if the log has restarted since.
    attempted_at: u32,
    /// Whether the log still has deleted content, because it was being read.
    is_truncation_due: bool,
}

impl Checkpoints {
    /// Runs a checkpoint if the log has grown enough. Call it after each commit.
    pub fn after_commit(&mut self, database: &Connection) {
        let checkpointed = log_pages(database).and_then(|pages| match self.due(pages) {
            Some(how) => run(database, how, READER_TIMEOUT).map(drop),
            None => Ok(()),
        });
        if let Err(error) = checkpointed {
            report(error, database);
        }
    }

    /// Removes deleted content from the files of a database.
    ///
    /// SQLite overwrites deleted rows, but the log has older versions of their pages, and a page may keep the bytes of a row that
    /// has moved. Only a rebuild removes those. It blocks the writer, so a large database is not rebuilt.
    pub fn scrub(&mut self, database: &Connection) {
        let pages = count_pages(database, "pragma page_count", "page_count");
        let rebuilt =
            pages.and_then(|pages| if pages <= MAX_REBUILT_PAGES { database.execute_batch("vacuum") } else { Ok(()) });
        if let Err(error) = rebuilt {
            report(error, database);
        }
        self.truncate(database, READER_TIMEOUT);
    }

    /// Tries to empty a log with deleted content until its readers have left, or the writer has other work. Call it after each batch.
    pub fn finish_scrub(&mut self, database: &Connection, has_work: impl Fn() -> bool) {
        while self.is_truncation_due && self.truncate(database, Duration::ZERO) && !has_work() {
            std::thread::sleep(TRUNCATION_PAUSE);
        }
    }

    /// Empties the log. Returns whether readers have prevented that.
    fn truncate(&mut self, database: &Connection, patience: Duration) -> bool {
        let is_empty = run(database, AND_TRUNCATE, patience).map_err(|error| report(error, database));
        self.is_truncation_due = is_empty != Ok(true);
        is_empty == Ok(false)
    }

    /// The checkpoint that is due at this size of the log.
    fn due(&mut self, pages: u32) -> Option<&'static str> {
        if pages < self.attempted_at {
            self.attempted_at = 0;
        }
        // If the log did not restart, readers prevented it, so the next attempt waits for them.
        let (at, how) = match self.attempted_at {
            0 => (CHECKPOINT_PAGES, WITHOUT_WAITING),
            last => (last.saturating_add(RETRY_PAGES), AFTER_READERS),
        };
        if pages < at {
            return None;
        }
        self.attempted_at = pages;
        Some(how)
    }
}

/// Copies the log into the database and empties it, so that the next start is quick. Closing the connection would not do this,
/// because the readers keep the database open until the process ends.
pub fn truncate_log(database: &Connection) {
    match run(database, AND_TRUNCATE, LOCKED) {
        Ok(true) => (),
        Ok(false) => tracing::warn!("the database's log is still being read, so it is kept for the next start"),
        Err(error) => report(error, database),
    }
}

/// Copies the log of an earlier process into the database. If the file can't be written, the replica must not start. With a
/// full disk it starts, for reads.
pub(crate) fn fold_at_start(database: &Connection) -> rusqlite::Result<()> {
    match run(database, AND_TRUNCATE, READER_TIMEOUT) {
        Err(error) if error.sqlite_error_code() == Some(ErrorCode::DiskFull) => {
            tracing::warn!(%error, "the disk is full: leaving the database's log as it is");
            Ok(())
        }
        folded => folded.map(drop),
    }
}

/// Rewrites the log of the database at `path` with its own content, and syncs it. No connection of this process may be open.
pub(crate) fn write_log_again(path: &Path) -> io::Result<()> {
    let log = beside(path, "-wal");
    let mut from = match File::open(&log) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
        opened => opened?,
    };
    if from.metadata()?.len() == 0 {
        return Ok(());
    }
    // Not `io::copy`: the file system might share the blocks instead of writing them.
    let mut to = OpenOptions::new().write(true).open(&log)?;
    let mut chunk = vec![0; CHUNK];
    loop {
        match from.read(&mut chunk)? {
            0 => break,
            read => to.write_all(&chunk[..read])?,
        }
    }
    to.sync_all()?;
    // Another process, such as a backup, may have preserved the index, which says what an earlier process has copied.
    match OpenOptions::new().write(true).open(beside(path, "-shm")) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        index => index?.write_all(&INDEX_HEADERS),
    }
}

fn log_pages(database: &Connection) -> rusqlite::Result<u32> {
    count_pages(database, LOG_PAGES, "log")
}

fn count_pages(database: &Connection, pragma: &str, column: &str) -> rusqlite::Result<u32> {
    let pages: i64 = database.query_row(pragma, (), |row| row.get(column))?;
    let page_bytes: i64 = database.query_row("pragma page_size", (), |row| row.get(0))?;
    // Negative without a log.
    Ok(u32::try_from(pages * page_bytes / COUNTED_PAGE_BYTES).unwrap_or(0))
}

/// Runs a checkpoint. Returns whether the whole log was copied and no reader needs it any more.
fn run(database: &Connection, how: &str, patience: Duration) -> rusqlite::Result<bool> {
    database.busy_timeout(patience)?;
    let busy = database.query_row(how, (), |row| row.get::<_, bool>("busy"));
    database.busy_timeout(LOCKED)?;
    Ok(!busy?)
}

/// Counts and logs a failed checkpoint. Ends the process unless the disk is full.
fn report(error: rusqlite::Error, database: &Connection) {
    metrics::counter!("database_checkpoint_failures_total").increment(1);
    tracing::error!(%error, "the database's log can't be copied into the database");
    WriteError::of_disk(&error.into(), database);
}

#[cfg(test)]
mod tests {
    use super::{AFTER_READERS, Checkpoints, WITHOUT_WAITING, log_pages, write_log_again};
    use crate::Database;
    use crate::database::{beside, reader};
    use std::fs;
    use std::time::UNIX_EPOCH;

    const TABLES: &[&str] = &["create table t (x blob)"];

    #[test]
    fn checkpoints_are_retried_while_readers_hold_the_log() {
        let mut checkpoints = Checkpoints::default();
        let dues = [7999, 8000, 8001, 8999, 9000, 9999, 10_001, 7, 7999, 8100].map(|pages| checkpoints.due(pages));
        let (first, next) = (Some(WITHOUT_WAITING), Some(AFTER_READERS));
        assert_eq!(dues, [None, first, None, None, next, None, next, None, None, first]);
    }

    #[test]
    fn the_log_shrinks_again_after_a_long_read() {
        let directory = tempfile::tempdir().expect("a directory");
        let database = Database::open(directory.path(), "test.db", TABLES).expect("opens");
        let mut checkpoints = Checkpoints::default();
        let mut write = |mib: u32| {
            for _ in 0..mib {
                database.writer.execute("insert into t values (randomblob(1048576))", ()).expect("writes");
                checkpoints.after_commit(&database.writer);
            }
            let bytes = fs::metadata(directory.path().join("test.db-wal")).expect("there is a log").len();
            (log_pages(&database.writer).expect("reads"), bytes >> 20)
        };
        let reader = reader(&directory.path().join("test.db")).expect("opens");
        reader.execute_batch("begin; select count(*) from t").expect("reads");
        let (pages, mib) = write(40);
        assert!(pages > 10_000 && mib > 39, "the read keeps it: {pages} pages, {mib} MiB");
        reader.execute_batch("commit").expect("ends");
        let (pages, mib) = write(8);
        assert!(pages < 8000 && mib <= 32, "{pages} pages, {mib} MiB");
    }

    #[test]
    fn deleted_content_leaves_the_log_after_a_long_read() {
        let directory = tempfile::tempdir().expect("a directory");
        let database = Database::open(directory.path(), "test.db", TABLES).expect("opens");
        let has_address = || {
            let log = fs::read(directory.path().join("test.db-wal")).expect("there is a log");
            String::from_utf8_lossy(&log).contains("ann@example.org")
        };
        database.writer.execute("insert into t values ('ann@example.org')", ()).expect("writes");
        let reader = reader(&directory.path().join("test.db")).expect("opens");
        reader.execute_batch("begin; select count(*) from t").expect("reads");
        database.writer.execute("delete from t", ()).expect("deletes");

        let mut checkpoints = Checkpoints::default();
        checkpoints.scrub(&database.writer);
        checkpoints.finish_scrub(&database.writer, || true);
        assert!(has_address(), "the read keeps the log, and does not hold up other work");
        checkpoints.finish_scrub(&database.writer, || reader.execute_batch("commit").is_err());
        assert!(!has_address());
    }

    #[test]
    fn a_start_rewrites_the_log_without_changing_it() {
        let directory = tempfile::tempdir().expect("a directory");
        let (path, copy) = (directory.path().join("test.db"), directory.path().join("copy.db"));
        let database = Database::open(directory.path(), "test.db", TABLES).expect("opens");
        database.writer.execute("insert into t values (randomblob(3000000))", ()).expect("writes");
        for file in ["", "-wal"] {
            fs::copy(beside(&path, file), beside(&copy, file)).expect("copies");
        }
        let log = beside(&copy, "-wal");
        let before = fs::read(&log).expect("reads");
        fs::File::options().write(true).open(&log).and_then(|log| log.set_modified(UNIX_EPOCH)).expect("set");
        write_log_again(&copy).expect("writes");
        assert_eq!(fs::read(&log).expect("reads"), before);
        assert_ne!(fs::metadata(&log).and_then(|log| log.modified()).expect("known"), UNIX_EPOCH);
    }
}
