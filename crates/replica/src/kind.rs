//! Describes the data of each tier, for all code that opens them.

use crate::OfflineReader;
use crate::database::{OpenError, Tables, read_only};
use crate::link::Pushes;
use crate::readers::Reader;
use cluster::Tier;
use serve::command_line::ReplicaConfig;
use sql::SharedTables;
use std::path::PathBuf;

/// The data of a tier's replicas.
#[derive(Clone, Copy, Debug)]
pub struct Kind {
    /// The tier.
    pub tier: Tier,
    /// The database's file name.
    pub file: &'static str,
    /// Its tables. Those of the journal come first, if there is one.
    pub tables: Tables,
    /// The same tables in a PostgreSQL that all replicas of the tier share; `None` if that is not supported.
    pub shared: Option<SharedTables>,
    /// A table that only this tier has.
    pub own_table: &'static str,
    /// The table with the replica's identity or layout status. Backups have an empty one.
    pub identity_table: &'static str,
}

/// Data with a journal.
#[derive(Clone, Copy, Debug)]
pub struct Journalled {
    /// The data.
    pub kind: Kind,
    /// The other tier whose replicas can report which entries of a journal they have seen.
    pub evidence: Option<Tier>,
    /// How entries are pushed.
    pub pushes: Pushes,
}

impl Kind {
    /// Checks that the data of a replica is in a file.
    ///
    /// # Errors
    /// [`OpenError::InPostgres`].
    pub(crate) fn has_file(&self, config: &ReplicaConfig) -> Result<(), OpenError> {
        let is_shared = self.shared.is_some() && config.roster.store().is_some();
        if is_shared { Err(OpenError::InPostgres(config.member.name.clone())) } else { Ok(()) }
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
        Ok(OfflineReader(match config.roster.store() {
            Some(address) if self.shared.is_some() => Reader::shared(address, *self)?,
            _ => Reader::File(read_only(&config.paths.replica_dir(&config.member.name), self.file)?),
        }))
    }
}
