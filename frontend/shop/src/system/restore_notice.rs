//! The notice on Today that the shop went back to a backup, until an administrator dismisses it.

use super::dismissals::Dismissals;
use crate::common::change_record::ChangeRecord;
use config::Restore;
use domain::note::Note;
use domain::order::Order;
use domain::{DAY_MS, OperatorName, Problem};
use settings::SettingsStore;
use std::sync::Arc;

/// How long after a restore customers are told that their order may have been lost, in milliseconds.
const CUSTOMER_NOTICE_MS: u64 = 90 * DAY_MS;

/// The notice about the last restore.
#[derive(Clone)]
pub struct RestoreNotice {
    restore: Restore,
    settings: Arc<SettingsStore>,
    changes: ChangeRecord,
    earlier_restores: Vec<Restore>,
    dismissals: Dismissals,
}

impl RestoreNotice {
    /// `None` without a restore.
    pub(crate) fn new(
        restores: &[Restore],
        settings: Arc<SettingsStore>,
        changes: ChangeRecord,
        dismissals: Dismissals,
    ) -> Option<Self> {
        let (&restore, earlier) = restores.split_last()?;
        Some(Self { restore, settings, changes, earlier_restores: earlier.to_vec(), dismissals })
    }

    pub const fn restore(&self) -> Restore {
        self.restore
    }

    /// Returns the moment from which orders may be missing, in Unix milliseconds. This notice replaces earlier ones that staff had not
    /// dismissed, so it covers their losses too.
    pub(crate) fn loss_start_ms(&self) -> u64 {
        let open = self.earlier_restores.iter().rev().take_while(|restore| self.is_dismissed(**restore) != Some(true));
        open.map(|restore| restore.backup_ms).fold(self.restore.backup_ms, u64::min)
    }

    /// Whether customers may still come with the link of an order that the restore has lost.
    pub fn is_recent(&self) -> bool {
        serve::clock::trusted_ms() < self.restore.at_ms.max(self.restore.backup_ms) + CUSTOMER_NOTICE_MS
    }

    /// Returns the moment to which the shop went back, in Unix milliseconds, while Today shows the notice.
    pub fn shown_ms(&self) -> Option<u64> {
        let is_shown = self.is_dismissed(self.restore) == Some(false) && !self.settings.current().is_rehearsal();
        is_shown.then_some(self.restore.backup_ms)
    }

    /// Whether an administrator has yet to dismiss it. A rehearsal shows no notice.
    pub fn is_open(&self) -> bool {
        self.is_dismissed(self.restore) != Some(true) && !self.settings.current().is_rehearsal()
    }

    /// Whether staff have yet to check this order: the restore may have lost its payment or its collection.
    pub(crate) fn holds(&self, order: &Order) -> bool {
        // The clock of a new machine may have been behind.
        order.created_ms < self.restore.at_ms.max(self.restore.backup_ms)
            && self.is_dismissed(self.restore) != Some(true)
    }

    /// `None` until the settings are read.
    fn is_dismissed(&self, restore: Restore) -> Option<bool> {
        self.dismissals.contains(&dismissal_name(restore))
    }

    /// Takes it off Today.
    ///
    /// # Errors
    /// If that can't be stored. A retry is safe.
    pub async fn dismiss(&self, by: &OperatorName) -> Result<(), Problem> {
        if self.is_dismissed(self.restore) == Some(true) {
            return Ok(());
        }
        self.dismissals.add(&dismissal_name(self.restore)).await?;
        self.changes.record(by, Note::RestoreDismissed).await;
        Ok(())
    }
}

fn dismissal_name(restore: Restore) -> String {
    format!("restore-{}-dismissed", restore.at_ms)
}
