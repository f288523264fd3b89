//! Keeps the backup from before an update encrypted until a rollback needs it. The earlier program writes and reads only plain ones.

use crate::back_up::{NO_KEY, saved_keys};
use crate::out::{say, warn};
use crate::programs::KeptProgram;
use crate::restore;
use crate::shop::{Shop, failed, failed_at};
use backup::{Header, rollback_file};
use config::Secrets;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

/// Replaces the backup with an encrypted one, if the owner has saved a key.
pub(super) fn encrypt(shop: &Shop, kept: &KeptProgram) -> Result<(), Fatal> {
    let Some(plain) = kept.backup() else { return Ok(()) };
    let secret = names_secret(shop)?;
    let roster = shop.roster()?;
    let keys = saved_keys(&roster, &restore::settings_in_backup(&plain)?, &secret);
    if keys.is_empty() {
        if roster.backups().command.is_some() {
            warn(format_args!("Warning: from now on, {NO_KEY}."));
        }
        return Ok(());
    }
    replace(&plain, &plain.with_added_extension("age"), |output| {
        rollback_file::encrypt(&plain, output, &keys, &secret).map_err(failed_at(&plain))
    })?;
    say("The backup has been encrypted, and its name now ends in .age.");
    Ok(())
}

/// Checks the backup, and returns its header.
pub(crate) fn check(shop: &Shop, backup: &Path) -> Result<Header, Fatal> {
    let key = rollback_file::own_key(backup, &names_secret(shop)?).map_err(failed_at(backup))?;
    restore::check_backup_with(backup, key)
}

/// Replaces an encrypted backup with the plain one.
pub(crate) fn decrypt(shop: &Shop, kept: &KeptProgram) -> Result<(), Fatal> {
    let is_encrypted = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "age");
    let Some(encrypted) = kept.backup().filter(is_encrypted) else { return Ok(()) };
    let secret = names_secret(shop)?;
    replace(&encrypted, &encrypted.with_extension(""), |output| {
        rollback_file::decrypt_to(&encrypted, output, &secret)
            .map_err(|error| failed(format!("{} {error}", encrypted.display())))
    })
}

/// Writes the file `new`, and removes `old` once that is safely on disk.
fn replace(old: &Path, new: &Path, write: impl FnOnce(&File) -> Result<(), Fatal>) -> Result<(), Fatal> {
    let folder = new.with_file_name("");
    let draft = tempfile::NamedTempFile::new_in(&folder).map_err(failed_at(&folder))?;
    write(draft.as_file())?;
    let finish = || {
        draft.as_file().sync_all()?;
        draft.persist(new)?;
        File::open(&folder)?.sync_all()?;
        fs::remove_file(old)
    };
    finish().map_err(failed_at(new))
}

fn names_secret(shop: &Shop) -> Result<String, Fatal> {
    Ok(Secrets::open(shop.paths.root()).map_err(failed)?.names.expose().to_owned())
}
