//! Facts about the data as a whole. Most are in no journal, and backups keep them.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sql::{Data, each, first, json, read_json};
use strum::IntoStaticStr;

/// The table of facts, for every tier and both databases.
pub const FACT_TABLE: &str = include_str!("../tables/3_facts.sql");

const READ: &str = "select value from fact where name = ?1";
const WRITE: &str =
    "insert into fact (name, value) values (?1, ?2) on conflict (name) do update set value = excluded.value";
const REMOVE: &str = "delete from fact where name = ?1";
const TABLE_IN_FILE: &str = "select name from sqlite_schema where type = 'table' and name = ?1";
const SHARED_TABLE: &str = "select 1 where to_regclass(?1) is not null";

/// A fact about the data. Its value is stored as JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fact {
    /// The fingerprint of the secret on which the data of customers depends.
    Secret,
    /// The shop was moved away from this data. The value is a [`CopyMark`] with the target.
    Moved,
    /// This data is the target of a copy that has not finished. The value is a [`CopyMark`] with the source.
    UnfinishedCopy,
    /// `bookend restore` has begun to fill this data, and has not finished.
    UnfinishedRestore,
    /// The time of the last `bookend restore` of the shop to which this data belongs, in Unix milliseconds.
    Generation,
    /// The currency of the shop, in the data of catalogs.
    Currency,
    /// The time at which a restore of shared tables was last recorded, in Unix milliseconds.
    Restored,
    /// A replica has found that shared tables lack confirmed entries.
    Loss,
    /// [`journal::Held::handovers`], so that a start needn't search the journals for them.
    Handovers,
    /// [`journal::Held::heirs`], for the same reason.
    Heirs,
}

/// One side of a `store copy`, as the other side records it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CopyMark {
    /// The random id of the copy.
    pub(crate) copy: String,
    /// The address of PostgreSQL, without its password; `None` for files.
    pub(crate) store: Option<String>,
}

impl Fact {
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    /// Reads the value, if the data has one.
    pub fn read<T: DeserializeOwned>(self, from: &dyn Data) -> sql::Result<Option<T>> {
        if !has_table(from, "fact")? {
            return Ok(None);
        }
        first(from, READ, [self.name()], |row| read_json(row, "value"))
    }

    pub(crate) fn write(self, to: &dyn Data, value: &impl Serialize) -> sql::Result<()> {
        each(to, WRITE, [(self.name(), json(value))])
    }

    pub(crate) fn remove(self, from: &dyn Data) -> sql::Result<()> {
        each(from, REMOVE, [[self.name()]])
    }
}

/// Whether the data has this table. Backups and checks read data without migrating it, so it may lack some.
pub fn has_table(data: &dyn Data, table: &str) -> sql::Result<bool> {
    let statement = if data.is_shared() { SHARED_TABLE } else { TABLE_IN_FILE };
    Ok(first(data, statement, [table], |_| Ok(()))?.is_some())
}
