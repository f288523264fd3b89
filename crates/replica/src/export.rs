//! The queries with which a backup reads a tier's data, a page at a time: from its place, or over HTTP from a running replica.
//!
//! No query holds a snapshot for long. Journals only grow, so their pages up to fixed heads belong together, and rows are
//! independent of each other.

use crate::row_changes::ChangedRows;
use crate::{ChangesQuery, Fact, Kind, Readers, RowChange, has_table, store};
use actix_web::web::Data as AppData;
use backup::Row;
use journal::{ActorId, Held, Run};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serve::endpoint::Endpoint;
use serve::{CallResult, handle};
use sql::Data;
use std::collections::BTreeSet;
use std::time::Duration;
use wire::call::Call;

/// Maximum entries in a page. An entry can be an invoice or a book with its description.
const PAGE_SIZE: u32 = 500;
const TIMEOUT: Duration = Duration::from_mins(1);

/// How a tier exports its data outside the journals.
#[derive(Clone, Copy, Debug)]
pub struct Export {
    /// The table of the rows. It may be missing until the tables are migrated.
    pub table: &'static str,
    /// Returns a page of the rows whose keys follow this one, by key.
    pub rows: fn(&dyn Data, &str) -> sql::Result<Vec<Row>>,
    /// Returns those of the rows with these keys that exist.
    pub rows_by_key: fn(&dyn Data, &[&str]) -> sql::Result<Vec<Row>>,
    /// Returns the layout as this replica knows it; `None` in a tier whose replicas all have everything.
    pub layout: Option<fn(&dyn Data) -> sql::Result<Holders>>,
}

/// The replicas among which the rows of a tier are spread.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Holders {
    /// Each group of replicas that hold the same rows.
    pub groups: BTreeSet<BTreeSet<String>>,
    /// Whether this replica has all rows that it should have.
    pub is_whole: bool,
}

/// A query of a backup.
pub trait ExportQuery: Call + DeserializeOwned {
    fn run(&self, kind: Kind, data: &dyn Data) -> sql::Result<Self::Response>;
}

wire::calls! {
    impl OverviewQuery -> Overview = read("/internal/export/overview").timeout(TIMEOUT);
    impl EntriesQuery -> Option<Run> = read("/internal/export/entries").timeout(TIMEOUT);
    impl RowsQuery -> Vec<Row> = read("/internal/export/rows").timeout(TIMEOUT);
    impl ChangesQuery -> Option<ChangedRows> = read("/internal/export/changes").timeout(TIMEOUT);
}

/// Asks for an [`Overview`].
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OverviewQuery;

/// What a replica has at one moment.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Overview {
    pub held: Held,
    /// The currency, in a catalog.
    pub currency: Option<serde_json::Value>,
    /// The layout, in a cart replica with a file of its own.
    pub holders: Option<Holders>,
    /// The last change of a row; `None` until the tables are migrated.
    pub last_change: Option<RowChange>,
    /// Whether a replica has found that these shared tables lack confirmed entries.
    pub has_loss: bool,
    /// When these shared tables were last prepared after a restore.
    pub restored_ms: Option<u64>,
}

/// Asks for the next entries of a journal.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EntriesQuery {
    pub actor: ActorId,
    /// The last entry that the caller has.
    pub after: u64,
    /// The last entry that it wants.
    pub upto: u64,
}

/// Asks for the next rows.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RowsQuery {
    /// The last key that the caller has.
    pub after: String,
}

impl ExportQuery for OverviewQuery {
    fn run(&self, kind: Kind, data: &dyn Data) -> sql::Result<Overview> {
        let held = if has_table(data, "journal")? { store::held(data)? } else { Held::default() };
        let holders = kind.export.layout.filter(|_| !data.is_shared()).map(|layout| layout(data)).transpose()?;
        let has_loss = Fact::Loss.read::<serde_json::Value>(data)?.is_some();
        Ok(Overview {
            held,
            currency: Fact::Currency.read(data)?,
            holders,
            last_change: RowChange::last(data)?,
            has_loss,
            restored_ms: Fact::Restored.read(data)?,
        })
    }
}

impl ExportQuery for EntriesQuery {
    fn run(&self, _: Kind, data: &dyn Data) -> sql::Result<Option<Run>> {
        let last = i64::MAX.unsigned_abs();
        if !has_table(data, "journal")? {
            return Ok(None);
        }
        store::run_after(data, self.actor, self.after.min(last), self.upto.min(last), PAGE_SIZE)
    }
}

impl ExportQuery for RowsQuery {
    fn run(&self, kind: Kind, data: &dyn Data) -> sql::Result<Vec<Row>> {
        // PostgreSQL refuses this character in a text, and no key has it.
        let after = self.after.replace('\0', "");
        if has_table(data, kind.export.table)? { (kind.export.rows)(data, &after) } else { Ok(Vec::new()) }
    }
}

/// The data of a running replica, as the application data of [`export_endpoints`].
#[derive(Clone, Debug)]
pub struct Exporter {
    pub kind: Kind,
    /// The connections to it.
    pub readers: Readers,
}

/// The endpoints of the queries.
pub fn export_endpoints() -> Vec<Endpoint> {
    vec![
        handle(answer::<OverviewQuery>),
        handle(answer::<EntriesQuery>),
        handle(answer::<RowsQuery>),
        handle(answer::<ChangesQuery>),
    ]
}

async fn answer<Q: ExportQuery>(exporter: AppData<Exporter>, query: Q) -> CallResult<Q> {
    let kind = exporter.kind;
    Ok(exporter.readers.read(move |data| query.run(kind, data)).await?)
}
