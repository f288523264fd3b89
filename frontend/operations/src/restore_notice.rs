//! The notice on Today that the shop went back to a backup, until an administrator dismisses it.
//!
//! The dismissal is in the object of the settings, for all frontends. A shop without cart replicas keeps it in a file.

use clients::objects::Author;
use cluster::{Paths, Restore};
use crdt::CounterMap;
use domain::{OperatorName, Problem, ProblemKind};
use shop::Shop;
use shop::change_record::Note;
use std::path::PathBuf;
use std::sync::Arc;

/// The notice about the last restore.
pub struct RestoreNotice {
    shop: Arc<Shop>,
    /// The moment to which the shop went back, in Unix milliseconds.
    pub backup_ms: u64,
    item: String,
    file: PathBuf,
}

impl RestoreNotice {
    pub(crate) fn new(shop: Arc<Shop>, paths: &Paths, Restore { at_ms, backup_ms }: Restore) -> Self {
        let item = format!("restore-{at_ms}-dismissed");
        Self { shop, backup_ms, file: paths.root().join(&item), item }
    }

    /// Whether Today shows it.
    pub fn is_open(&self) -> bool {
        if self.shop.carts.are_enabled() {
            self.shop.settings.inspect(|map| Some(map.count(&self.item))) == Some(0)
        } else {
            !self.file.exists()
        }
    }

    /// Takes it off Today.
    ///
    /// # Errors
    /// If that can't be stored. A retry is safe.
    pub async fn dismiss(&self, by: &OperatorName) -> Result<(), Problem> {
        if !self.is_open() {
            return Ok(());
        }
        if self.shop.carts.are_enabled() {
            let add = |map: &mut CounterMap, author: Author| map.add(author.actor, &self.item, 1).map(drop);
            self.shop.settings.edit(add).await?;
        } else if let Err(error) = tokio::fs::write(&self.file, "").await {
            let problem = Problem::definite(500, ProblemKind::Internal, "The notice can't be dismissed.");
            return Err(problem.because(cluster::path_error(&self.file, &error).to_string()));
        }
        self.shop.changes.record(by, Note::RestoreDismissed).await;
        Ok(())
    }
}
