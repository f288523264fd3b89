//! [`ChangeRecord`]: who changed which price, stock or setting. The journals of the catalogs store it.

use crate::settings::{Draft, SettingChange};
use clients::catalogs::Catalogs;
use domain::change::{Change, ChangePlace};
use domain::{Cause, ChangeKind, ItemId, OperatorName, Problem};
use std::sync::Arc;
use std::time::Duration;

/// Delay before notes are offered to the catalogs again.
const RETRY_DELAY: Duration = Duration::from_secs(2);

/// Reads the record of changes, and adds changes of settings to it. Catalogs record changes of books themselves.
#[derive(Clone)]
pub struct ChangeRecord {
    catalogs: Arc<Catalogs>,
}

impl ChangeRecord {
    /// Creates the record of these catalogs.
    pub(crate) fn new(catalogs: Arc<Catalogs>) -> Self {
        Self { catalogs }
    }

    /// Returns at most `limit` changes, of one book or of everything, latest first.
    ///
    /// # Errors
    /// 503 if no catalog answers.
    pub async fn list(
        &self,
        item: Option<ItemId>,
        before: Option<ChangePlace>,
        limit: usize,
    ) -> Result<Vec<Change>, Problem> {
        Ok(self.catalogs.changes(item, before, limit).await?)
    }

    /// Records the changes of a saved draft.
    pub async fn record_settings(&self, by: &OperatorName, draft: &Draft) {
        let note = |setting| SettingChange::new(setting, &draft.stored[&setting], &draft.texts[&setting]).to_note();
        self.record_notes(by, draft.changed().map(note).collect()).await;
    }

    /// Records what a person has done, in English. While no catalog takes the notes, they are retried in the background.
    pub async fn record_notes(&self, by: &OperatorName, mut notes: Vec<String>) {
        let cause = Cause { by: by.clone(), way: ChangeKind::Other };
        self.write_notes(&cause, &mut notes).await;
        if notes.is_empty() {
            return;
        }
        tracing::warn!(who = %by, ?notes, "changes wait for a catalog to record them");
        let record = self.clone();
        tokio::spawn(async move {
            while !notes.is_empty() {
                tokio::time::sleep(RETRY_DELAY).await;
                record.write_notes(&cause, &mut notes).await;
            }
        });
    }

    /// Writes notes, and leaves those that are worth a retry. The last goes first, because the record lists the latest first.
    async fn write_notes(&self, cause: &Cause, notes: &mut Vec<String>) {
        while let Some(note) = notes.last() {
            match self.catalogs.note(cause, None, note).await {
                Ok(()) => (),
                Err(problem) if problem.status >= 500 => return,
                Err(problem) => tracing::error!(note, error = problem.detail, "a catalog refused to record a change"),
            }
            notes.pop();
        }
    }
}
