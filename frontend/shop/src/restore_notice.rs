//! The notice on Today that the shop went back to a backup, until an administrator dismisses it.
//!
//! The dismissal is in the object of the settings, for all frontends. A shop without cart replicas keeps it in a file.

use crate::change_record::ChangeRecord;
use crate::settings::SettingsStore;
use cluster::Restore;
use crdt::CounterMap;
use domain::note::Note;
use domain::order::Order;
use domain::{OperatorName, Problem, ProblemKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tier_clients::objects::Author;

/// The notice about the last restore.
#[derive(Clone)]
pub struct RestoreNotice {
    restore: Restore,
    settings: Arc<SettingsStore>,
    changes: ChangeRecord,
    item: String,
    file: Option<PathBuf>,
}

impl RestoreNotice {
    /// `folder` takes the dismissal in a shop without cart replicas.
    pub(crate) fn new(
        restore: Restore,
        settings: Arc<SettingsStore>,
        changes: ChangeRecord,
        folder: Option<&Path>,
    ) -> Self {
        let item = format!("restore-{}-dismissed", restore.at_ms);
        Self { restore, settings, changes, file: folder.map(|folder| folder.join(&item)), item }
    }

    /// Returns the moment to which the shop went back, in Unix milliseconds, while Today shows the notice.
    pub fn shown_ms(&self) -> Option<u64> {
        let is_shown = self.is_dismissed() == Some(false) && !self.settings.current().is_rehearsal();
        is_shown.then_some(self.restore.backup_ms)
    }

    /// Whether staff have yet to check this order: the restore may have lost its payment or its collection.
    pub(crate) fn holds(&self, order: &Order) -> bool {
        // The clock of a new machine may have been behind.
        order.created_ms < self.restore.at_ms.max(self.restore.backup_ms) && self.is_dismissed() != Some(true)
    }

    /// `None` until the settings are read.
    fn is_dismissed(&self) -> Option<bool> {
        self.file.as_deref().map(Path::exists).or_else(|| self.settings.inspect(|map| Some(map.count(&self.item) > 0)))
    }

    /// Takes it off Today.
    ///
    /// # Errors
    /// If that can't be stored. A retry is safe.
    pub async fn dismiss(&self, by: &OperatorName) -> Result<(), Problem> {
        if self.is_dismissed() == Some(true) {
            return Ok(());
        }
        if let Some(file) = &self.file {
            let problem = Problem::definite(500, ProblemKind::Internal, "The notice can't be dismissed.");
            tokio::fs::write(file, "")
                .await
                .map_err(|error| problem.because(cluster::path_error(file, &error).to_string()))?;
        } else {
            let add = |map: &mut CounterMap, author: Author| map.add(author.actor, &self.item, 1).map(drop);
            self.settings.edit(add).await?;
        }
        self.changes.record(by, Note::RestoreDismissed).await;
        Ok(())
    }
}
