//! What Today and the page of backups say about backups that have not failed.

use domain::calendar::Zone;
use operations::backups::BackupOverview;
use text::Texts;

pub const PATH: &str = "/desk/settings/backups";

pub fn warnings(texts: Texts, zone: &Zone, backups: &BackupOverview) -> Vec<String> {
    let words = texts.desk_backups();
    let incomplete = backups.last.as_ref().filter(|last| !last.missing.is_empty());
    let incomplete = incomplete.map(|last| words.last_lacks(last.missing.join(", ")));
    let lacks_key = (backups.has_command && !backups.encrypts).then(|| words.copy_needs_key().to_owned());
    let old_copy = backups.old_copy_ms.map(|at_ms| words.old_copy(texts.day(zone.day(at_ms))));
    let unmoved_key = backups.unmoved_key.as_ref().map(|file| words.unmoved_key(file.display().to_string()));
    [lacks_key, unmoved_key, incomplete, old_copy].into_iter().flatten().collect()
}
