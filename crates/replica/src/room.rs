//! Limits the disk space of a replica. If the limit is reached, the shop can still read, and the disk has space for other
//! programs.
//!
//! The limit is SQLite's own, on the pages of the database: writes beyond it fail, and existing data stays readable. The log
//! beside the database, which is copied into it every 32 MiB, is not counted.

use crate::database::reader;
use crate::kind::Kind;
use clap::Args;
use rusqlite::{Connection, ErrorCode, ffi};
use serve::command_line::ReplicaConfig;
use serve::disk::{DiskProbe, lacks_room};
use std::fs;
use std::path::Path;
use std::str::FromStr;

/// Maximum bytes of a database. Beyond it every write gets a 507 response, and no data is lost.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SizeLimit {
    bytes: u64,
}

/// The arguments of `serve` that all tiers with data share.
#[derive(Args, Clone, Debug)]
pub struct Serving {
    /// The replica's name in env.cfg.
    #[arg(long)]
    pub name: String,
    /// Maximum size of its database in MiB. Beyond it the replica answers writes with 507 and still serves reads. Default: no
    /// limit.
    #[arg(long, env = "MOST_DATA_MIB", value_name = "MIB")]
    pub most_data_mib: Option<SizeLimit>,
}

/// The text is no valid size.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("give a size in MiB greater than 0, such as 512 or 0.5")]
pub struct InvalidRoom;

impl FromStr for SizeLimit {
    type Err = InvalidRoom;

    fn from_str(mib: &str) -> Result<Self, InvalidRoom> {
        const MIB: f64 = 1_048_576.0;
        // Fits into SQLite's signed 64-bit integers, and is far more than any disk has.
        const MAX_MIB: f64 = 1e12;
        let mib: f64 = mib.parse().map_err(|_| InvalidRoom)?;
        if !(mib > 0.0 && mib <= MAX_MIB) {
            return Err(InvalidRoom);
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "positive, and below 2^61")]
        Ok(Self { bytes: (mib * MIB) as u64 })
    }
}

impl SizeLimit {
    /// Limits the size of `database`. One that is larger already stays as it is, but does not grow.
    pub fn limit(self, database: &Connection) -> rusqlite::Result<()> {
        let page: u64 = database.query_row("pragma page_size", (), |row| row.get(0))?;
        let pages = (self.bytes / page).clamp(1, u32::MAX.into());
        let most: u64 = database.query_row(&format!("pragma max_page_count = {pages}"), (), |row| row.get(0))?;
        tracing::info!(mib = most * page / 1_048_576, "database size limit");
        Ok(())
    }
}

impl Kind {
    /// Returns the probe of the space for a replica's data. `limit` does not apply to PostgreSQL.
    pub fn disk_probe(&self, config: &ReplicaConfig, limit: Option<SizeLimit>) -> DiskProbe {
        let directory = config.paths.replica_dir(&config.member.name);
        let file = self.path(config);
        match limit {
            _ if config.roster.store().is_some() => DiskProbe::new(directory),
            Some(limit) => DiskProbe::with_database(directory, Some(limit.bytes), move || used_bytes(&file).ok()),
            None => DiskProbe::with_database(directory, None, move || fs::metadata(&file).map(|file| file.len()).ok()),
        }
    }
}

const USED_BYTES: &str = "select (page_count - freelist_count) * page_size \
                          from pragma_page_count(), pragma_freelist_count(), pragma_page_size()";

/// Returns the bytes that count towards the limit. The size of the file differs: it lacks the pages that are still in the log,
/// and includes free ones.
fn used_bytes(file: &Path) -> rusqlite::Result<u64> {
    reader(file)?.query_row(USED_BYTES, (), |row| row.get(0))
}

/// Whether an error of `database` means that the disk is full or the user's quota is exhausted.
pub(crate) fn is_full(error: &sql::Error, database: &Connection) -> bool {
    let sql::Error::Sqlite(error) = error else { return false };
    // SQLite reports only a full disk as such. An exhausted quota is an I/O error without a reason.
    let unwritten = |code| matches!(code, ffi::SQLITE_IOERR_WRITE | ffi::SQLITE_IOERR_SHMSIZE);
    error.sqlite_error_code() == Some(ErrorCode::DiskFull)
        || error.sqlite_error().is_some_and(|error| unwritten(error.extended_code.get()))
            && database.path().and_then(|path| Path::new(path).parent()).is_some_and(lacks_room)
}

#[cfg(test)]
mod tests {
    use super::*;
    use rusqlite::ErrorCode;

    #[test]
    fn room_is_a_positive_number_of_mebibytes() {
        assert_eq!("0.5".parse(), Ok(SizeLimit { bytes: 524_288 }));
        assert_eq!("512".parse(), Ok(SizeLimit { bytes: 536_870_912 }));
        for wrong in ["", "0", "-1", "NaN", "inf", "1e300", "12 MB", "lots"] {
            assert_eq!(wrong.parse::<SizeLimit>(), Err(InvalidRoom), "{wrong:?}");
        }
    }

    #[test]
    fn used_bytes_include_the_log_and_exclude_free_pages() {
        let directory = tempfile::tempdir().expect("a directory");
        let file = directory.path().join("test.db");
        let database = Connection::open(&file).expect("opens");
        let statements =
            "pragma journal_mode = wal; create table t (x blob); insert into t values (randomblob(500000))";
        database.execute_batch(statements).expect("written");
        assert!(used_bytes(&file).expect("a size") > 500_000);
        database.execute_batch("delete from t").expect("deleted");
        assert!(used_bytes(&file).expect("a size") < 50_000);
    }

    #[test]
    fn writes_beyond_the_limit_fail_like_a_full_disk_and_existing_data_stays() {
        let database = Connection::open_in_memory().expect("opens");
        database.execute_batch("create table t (x blob)").expect("a table");
        "0.1".parse::<SizeLimit>().and_then(|room| room.limit(&database).map_err(|_| InvalidRoom)).expect("limited");
        let add = || database.execute("insert into t values (randomblob(10000))", ());
        let full = (0..100).find_map(|_| add().err()).expect("it is full at some time");
        assert_eq!(full.sqlite_error_code(), Some(ErrorCode::DiskFull));
        let kept: u64 = database.query_row("select count(*) from t", (), |row| row.get(0)).expect("it can be read");
        assert!((5..=10).contains(&kept), "{kept}");
    }
}
