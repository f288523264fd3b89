//! The place of a tier's data: the file of one replica, or the tables that all share. Opens it without a running replica.

use crate::database::{lock, read_only};
use crate::file_backup::move_aside;
use crate::readers::Reader;
use crate::{Database, Kind, OfflineReader, OpenError, ReadError, Shared};
use config::{Paths, ReplicaName, StoreAddress};
use serve::command_line::{Fatal, ShopArgs};
use sql::Data;
use std::fmt;
use std::fs::File;
use std::path::PathBuf;

/// The place of a tier's data.
#[derive(Clone, Debug)]
pub struct DataPlace {
    pub(crate) kind: Kind,
    pub(crate) paths: Paths,
    /// The replica; any of the tier for shared tables.
    pub(crate) name: ReplicaName,
    /// The PostgreSQL with the tables; `None` for a file.
    pub(crate) store: Option<StoreAddress>,
}

/// Data that is open for changes. No replica can open the file meanwhile.
pub(crate) struct OpenData {
    pub(crate) connection: Reader,
    /// The file or schema, for errors.
    location: String,
    _lock: Option<File>,
}

impl OpenData {
    /// Runs statements. Each is committed when it returns.
    pub(crate) fn with<T>(&self, work: impl FnOnce(&dyn Data) -> sql::Result<T>) -> Result<T, Fatal> {
        let done = self.connection.wait(|connection| work(connection.data()));
        done.map_err(|error| Fatal::Failed(format!("the data in {} can't be used: {error}", self.location)))
    }
}

impl DataPlace {
    /// The data of the replica `name`, which is in `store` if the shop has one.
    pub fn new(kind: Kind, paths: &Paths, name: &ReplicaName, store: Option<&StoreAddress>) -> Self {
        let store = store.filter(|_| kind.shared.is_some()).cloned();
        Self { kind, paths: paths.clone(), name: name.clone(), store }
    }

    /// The file of the replica `name`. Unlike [`ShopArgs::config`], this creates no secrets where they are still to be restored.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if env.cfg has no such replica, or its data is in PostgreSQL.
    pub fn file(shop: &ShopArgs, kind: Kind, name: &str) -> Result<Self, Fatal> {
        let roster = shop.roster()?;
        let member = roster.member(name).filter(|member| member.tier == kind.tier);
        let missing = || Fatal::Usage(format!("{} has no {} replica {name}", shop.env_cfg().display(), kind.tier));
        let place = Self::new(kind, &Paths::new(&shop.data), &member.ok_or_else(missing)?.name, roster.store());
        if place.store.is_some() { Err(OpenError::InPostgres(place.name).into()) } else { Ok(place) }
    }

    /// The tables in `store`, or else all files of the tier in the data directory, also of replicas that env.cfg does not name.
    pub fn all(kind: Kind, paths: &Paths, store: Option<&StoreAddress>) -> Vec<Self> {
        let places = ReplicaName::all_in_tier(kind.tier).map(|name| Self::new(kind, paths, &name, store));
        let most = if store.is_some() { 1 } else { usize::MAX };
        places.filter(Self::exists).take(most).collect()
    }

    /// The replica whose data this is; any of the tier for shared tables.
    pub fn name(&self) -> &ReplicaName {
        &self.name
    }

    pub fn directory(&self) -> PathBuf {
        self.paths.replica_dir(&self.name)
    }

    /// Whether there is a file, or the place is in PostgreSQL.
    pub fn exists(&self) -> bool {
        self.store.is_some() || self.path().exists()
    }

    fn path(&self) -> PathBuf {
        self.directory().join(self.kind.file)
    }

    /// Opens the data for reading, whether its replica runs or not. It migrates no tables.
    ///
    /// # Errors
    /// [`OpenError::Database`], also if there is no file, or [`OpenError::Shared`].
    pub fn read_only(&self) -> Result<OfflineReader, OpenError> {
        Ok(OfflineReader(match &self.store {
            Some(address) => Reader::shared(address, self.kind)?,
            None => Reader::File(read_only(&self.directory(), self.kind.file)?),
        }))
    }

    /// Keeps replicas from opening a file while the result lives, also those of other containers.
    pub fn lock(&self) -> Result<Option<File>, OpenError> {
        self.store.is_none().then(|| lock(&self.directory())).transpose()
    }

    /// Opens the data for changes. Creates or migrates the tables if necessary.
    pub(crate) fn open(&self) -> Result<OpenData, Fatal> {
        if let Some((address, tables)) = self.store.as_ref().zip(self.kind.shared) {
            drop(Shared::open(address, tables)?);
            return Ok(OpenData {
                connection: Reader::shared(address, self.kind)?,
                location: self.to_string(),
                _lock: None,
            });
        }
        self.back_up_before_migration()?;
        let Database { writer, lock, .. } = self.kind.open(&self.directory())?;
        Ok(OpenData { connection: Reader::File(writer), location: self.to_string(), _lock: Some(lock) })
    }

    /// Makes room for other data: drops shared tables, or moves a file into a new directory and returns that.
    pub(crate) fn vacate(&self) -> Result<Option<PathBuf>, Fatal> {
        let Some((address, tables)) = self.store.as_ref().zip(self.kind.shared) else {
            let _lock = lock(&self.directory())?;
            return Ok(move_aside(&self.path())?);
        };
        let dropped = Reader::shared(address, self.kind)?.wait(|connection| match connection {
            Reader::Shared(connection) => connection.script(&drop_tables(tables.schema)).map(drop),
            Reader::File(_) => Ok(()),
        });
        dropped.map_err(|error| Fatal::Failed(format!("{self} can't be emptied: {error}")))?;
        Ok(None)
    }

    /// Runs queries on the data, whether its replica runs or not.
    pub(crate) fn read<T>(&self, look: impl FnOnce(&dyn Data) -> sql::Result<T>) -> Result<T, Fatal> {
        Ok(self.read_only()?.read(look).map_err(ReadError::from)?)
    }
}

impl fmt::Display for DataPlace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.store.as_ref().zip(self.kind.shared) {
            Some((address, tables)) => write!(f, "the schema {} of {}", tables.schema, address.public()),
            None => write!(f, "{}", self.path().display()),
        }
    }
}

/// The statement that drops all tables and functions of a schema. The schema stays: the user may have no right to create it.
fn drop_tables(schema: &str) -> String {
    format!(
        "do $$ declare names text; begin
            select string_agg(format('%I.%I', schemaname, tablename), ', ') into names
                from pg_tables where schemaname = '{schema}';
            if names is not null then execute 'drop table ' || names; end if;
            select string_agg(oid::regprocedure::text, ', ') into names
                from pg_proc where pronamespace = to_regnamespace('{schema}');
            if names is not null then execute 'drop function ' || names; end if;
        end $$"
    )
}
