//! Describes the data of each tier, for all code that opens them.

use crate::database::{Database, OpenError, Pages, Tables};
use crate::link::Pushes;
use crate::{DataPlace, Export, OfflineReader};
use config::{Tier, Token};
use serve::command_line::ReplicaConfig;
use sql::{Data, SharedTables};
use std::path::{Path, PathBuf};

/// Returns whether the content of the data shows that it was written with another secret than this one.
pub type SecretCheck = fn(&dyn Data, &Token) -> sql::Result<bool>;

/// The data of a tier's replicas.
#[derive(Clone, Copy, Debug)]
pub struct Kind {
    pub tier: Tier,
    /// The database's file name.
    pub file: &'static str,
    /// Its tables. Those of the journal come first, if there is one.
    pub tables: Tables,
    /// The sizes that suit the tier's writes.
    pub pages: Pages,
    /// The same tables in a PostgreSQL that all replicas of the tier share; `None` if that is not supported.
    pub shared: Option<SharedTables>,
    /// A table that only this tier has.
    pub own_table: &'static str,
    /// A query for one row of that table.
    pub any_row: &'static str,
    /// The check of data that records no secret; `None` if its content shows nothing.
    pub contradicts_secret: Option<SecretCheck>,
    /// The table with the replica's identity or layout status. Backups have an empty one.
    pub identity_table: &'static str,
    /// The data outside the journals, for backups of the whole shop.
    pub export: Export,
}

/// Data with a journal.
#[derive(Clone, Copy, Debug)]
pub struct Journalled {
    pub kind: Kind,
    /// The other tier whose replicas can report which entries of a journal they have seen.
    pub evidence: Option<Tier>,
    /// How entries are pushed.
    pub pushes: Pushes,
}

impl Kind {
    /// Opens the database in this directory for writing, and creates or migrates it.
    pub fn open(&self, directory: &Path) -> Result<Database, OpenError> {
        Database::open_with(directory, self.file, self.tables, self.pages)
    }

    /// Checks that the data of a replica is in a file.
    pub(crate) fn has_file(&self, config: &ReplicaConfig) -> Result<(), OpenError> {
        let is_shared = self.shared.is_some() && config.roster.store().is_some();
        if is_shared { Err(OpenError::InPostgres(config.member.name.clone())) } else { Ok(()) }
    }

    pub fn place(&self, config: &ReplicaConfig) -> DataPlace {
        DataPlace::new(*self, &config.paths, &config.member.name, config.roster.store())
    }

    /// The path of a replica's database.
    pub fn path(&self, config: &ReplicaConfig) -> PathBuf {
        config.paths.replica_dir(&config.member.name).join(self.file)
    }

    /// Opens the data of a replica, running or not, for reading.
    ///
    /// # Errors
    /// [`OpenError::Database`] or [`OpenError::Shared`], also if there is no data yet.
    pub fn read_only(&self, config: &ReplicaConfig) -> Result<OfflineReader, OpenError> {
        self.place(config).read_only()
    }
}
