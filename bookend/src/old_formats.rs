//! What the backups of earlier releases, and their records of backups, don't say.

use backup::status::BackupStatus;

/// Whether backups were made, but their folder was not recorded, as before release 0.5.
pub(crate) fn has_unrecorded_folder(status: &BackupStatus) -> bool {
    matches!(status, BackupStatus { folder: None, other_folder: None, last: Some(_), .. })
}

/// Returns the warning for a backup that shows no import of a supplier's list. Those of release 0.4 never show one.
pub(crate) fn untraced_lists_warning(suppliers: &[&str]) -> Option<String> {
    let names = Some(suppliers.join(" or ")).filter(|names| !names.is_empty())?;
    Some(format!("Backups don't contain suppliers' lists. If you had a list from {names}, import the full list again."))
}
