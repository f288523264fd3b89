//! Finds the rows outside the journals that have changed, without reading the others. The off-site copy asks for them.
//!
//! Each database notes the keys of its last 200,000 changes. Deleted rows are not reported: the journals say which customers are
//! erased, covers stay, and only carts that have long been empty or expired are deleted.

use crate::{ExportQuery, Kind, has_table};
use backup::Row;
use serde::{Deserialize, Serialize};
use sql::{Data, all, first};

/// The table of changes, for every tier with data.
pub const ROW_CHANGE_TABLE: &str = include_str!("../tables/4_row_change.sql");
/// The same in PostgreSQL.
pub const SHARED_ROW_CHANGE_TABLE: &str = include_str!("../tables/postgres/2_row_change.sql");

/// Maximum changes in a page. A row can be a cover.
const PAGE_SIZE: u32 = 64;

const LAST: &str = "select seq, key from row_change order by seq desc limit 1";
const PAGE: &str = "select seq, key from row_change where seq >= ?1 order by seq limit ?2";

/// A place in the changes of one database. The key shows whether the number still means the same change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RowChange {
    seq: i64,
    key: String,
}

impl RowChange {
    fn from_row(row: &sql::Row<'_>) -> sql::Result<Self> {
        Ok(Self { seq: row.get("seq")?, key: row.get("key")? })
    }

    /// Returns the last change; `None` if the data has no table of changes.
    pub(crate) fn last(data: &dyn Data) -> sql::Result<Option<Self>> {
        if has_table(data, "row_change")? { first(data, LAST, (), Self::from_row) } else { Ok(None) }
    }
}

/// Asks for the rows of the next changes. The reply is `None` if the database does not know that change: it was too long ago, or
/// the data was replaced.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangesQuery {
    /// The last change that the caller has.
    pub after: RowChange,
}

/// The present state of some rows that have changed.
#[derive(Debug, Serialize, Deserialize)]
pub struct ChangedRows {
    pub rows: Vec<Row>,
    /// The last of these changes.
    pub last: RowChange,
    pub has_more: bool,
}

impl ExportQuery for ChangesQuery {
    fn run(&self, kind: Kind, data: &dyn Data) -> sql::Result<Option<ChangedRows>> {
        let changes = all(data, PAGE, (self.after.seq, PAGE_SIZE), RowChange::from_row)?;
        let Some(last) = changes.last().filter(|_| changes[0] == self.after).cloned() else { return Ok(None) };
        let mut keys: Vec<&str> = changes[1..].iter().map(|change| change.key.as_str()).collect();
        keys.sort_unstable();
        keys.dedup();
        let rows = (kind.export.rows_by_key)(data, &keys)?;
        Ok(Some(ChangedRows { rows, last, has_more: changes.len() == PAGE_SIZE as usize }))
    }
}
