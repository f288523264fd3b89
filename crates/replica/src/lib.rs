//! The driver of a replica: storage, group commit, replication, startup and backups.
//!
//! It waits, stores and sends for the pure cores. The tier's [`journal::Machine`] decides what a batch does, and `journal`
//! decides which entries are accepted. Endpoints and SQL of a tier are in that tier. Replicas without a journal use the
//! database, its readers, limits and backups from here.

mod admission;
mod checkpoint;
mod copies;
mod database;
mod engine;
mod export;
mod facts;
mod file_backup;
mod http;
mod inspect;
mod join;
mod kind;
mod link;
mod migration_backup;
mod offline;
mod place;
mod private;
mod readers;
mod replica;
mod restore;
mod restore_target;
mod room;
mod row_changes;
mod shared;
mod shared_state;
mod start;
mod store;
mod store_copy;
mod stored;
mod transfer;
mod upkeep;
mod witness;
mod writer;

pub use checkpoint::{Checkpoints, truncate_log};
pub use copies::BackupCommand;
pub use database::{Database, JOURNAL_TABLES, OpenError, Pages, RETIRED_TABLE, SHARED_JOURNAL_TABLES, Tables};
pub use engine::Shared;
pub use export::{
    EntriesQuery, Export, ExportQuery, Exporter, Holders, Overview, OverviewQuery, RowsQuery, export_endpoints,
};
pub use facts::{FACT_TABLE, Fact, has_table};
pub use http::{Evidence, HeadsReport, Pushed, ReadEvidence, ReadHeads, endpoints};
pub use inspect::ChainCheck;
pub use kind::{Journalled, Kind, SecretCheck};
pub use link::{CatchUpError, Links, Pushes};
pub use migration_backup::{NO_MIGRATION_BACKUP, migration_backups};
pub use offline::OfflineReader;
pub use place::DataPlace;
pub use private::{make_new_files_private, restrict_files};
pub use readers::{ReadError, Readers};
pub use replica::{Published, Replica, WriteError};
pub use restore::record_restore;
pub use restore_target::RestoreTarget;
pub use room::{InvalidRoom, Serving, SizeLimit};
pub use row_changes::{ChangedRows, ChangesQuery, ROW_CHANGE_TABLE, RowChange, SHARED_ROW_CHANGE_TABLE};
pub use start::{Setup, WriterThread};
pub use store::{bodies_after, entries, hash_at};
pub use store_copy::{Source, StoreCopy};
pub use stored::{Command, Op, Reply, Stored};
pub use transfer::{Copied, copy_journals};
pub use upkeep::DataCommand;
