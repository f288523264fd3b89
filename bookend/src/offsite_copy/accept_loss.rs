//! `bookend store accept-loss`: restores a closed shop from a backup of its present data, so that all rules of a restore apply.

use super::comparison::Doubts;
use super::loss::ON_SEVERAL_MACHINES;
use super::sent_chain::SentChain;
use crate::back_up::{BackupArgs, back_up};
use crate::out::say;
use crate::restore::{self, AFTER_RESTORE};
use crate::shop::{Shop, failed, failed_at};
use backup::directory::BackupDirectory;
use catalog::LaterSales;
use config::{Roster, Secrets};
use offsite::records::Records;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::path::PathBuf;

impl Shop {
    /// The backup that has the shop's data while the command replaces the databases. As long as it exists, the shop stays closed.
    pub(crate) fn interim_backup(&self) -> PathBuf {
        self.paths.root().join("accept-loss.bookend")
    }
}

/// Runs the command. It can be repeated after an interruption.
pub(crate) async fn accept_loss(shop: &Shop) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let data = shop.paths.root();
    if !shop.has_secrets() {
        return Err(Fatal::Usage(format!("there is no shop in {}", data.display())));
    }
    if roster.spans_machines() && roster.store().is_none() {
        return Err(Fatal::Usage(format!("this shop is on several machines, so {ON_SEVERAL_MACHINES}")));
    }
    serve::fence::check(&shop.paths)?;
    shop.run_dir.create().map_err(failed)?;
    let _lock = shop.lock_closed(&roster).await?;
    let secrets = Secrets::open(data).map_err(failed)?;
    let backup = shop.interim_backup();
    if !backup.exists() {
        make_interim_backup(shop, &roster, &secrets).await?;
    }
    let restored =
        restore::replace_data(shop.clone(), backup.clone(), LaterSales::default(), loss_start_ms(shop, &secrets)).await;
    restored.map_err(|error| failed(format!("{error}. The command is unfinished: run it again")))?;
    // If the file came back after a power cut, it would replace later sales.
    fs::remove_file(&backup).and_then(|()| File::open(data)?.sync_all()).map_err(failed_at(&backup))?;
    say(
        "The shop goes on with its present data, as if that had been restored from a backup. To find the lost orders in the \
         off-site copy, open the shop and then run: bookend restore --check recovery.txt",
    );
    say(AFTER_RESTORE);
    Ok(())
}

/// All databases are about to be deleted, so each has to be in the backup.
async fn make_interim_backup(shop: &Shop, roster: &Roster, secrets: &Secrets) -> Result<(), Fatal> {
    let data = shop.paths.root();
    let folder = tempfile::tempdir_in(data).map_err(failed_at(data))?;
    say("Making a temporary backup, from which the shop is then restored.");
    back_up(shop.clone(), BackupArgs::unencrypted(folder.path().to_owned())).await?;
    let files = BackupDirectory::new(folder.path(), secrets.cluster).list().map_err(failed_at(folder.path()))?;
    let file = folder.path().join(&files.first().ok_or_else(|| failed("the backup has disappeared"))?.name);
    let missing = restore::check_backup(&file)?.missing;
    let is_read = |name: &str| {
        roster.store().is_some() || roster.member(name).is_some() && !missing.iter().any(|other| other == name)
    };
    if let Some(place) = shop.places(roster).iter().find(|place| !is_read(place.name().as_str())) {
        return Err(Fatal::Usage(format!(
            "nothing was changed, because {} can't be read or is not in env.cfg. To go on without its data, move {} elsewhere",
            place.name(),
            place.directory().display()
        )));
    }
    fs::rename(&file, shop.interim_backup()).and_then(|()| File::open(data)?.sync_all()).map_err(failed_at(data))
}

/// Returns the last time up to which the data is known to be complete.
fn loss_start_ms(shop: &Shop, secrets: &Secrets) -> Option<u64> {
    let records = Records::new(&shop.paths);
    let remembered_ms = Doubts::read(&records, secrets).loss().and_then(|loss| loss.remembered_ms);
    remembered_ms.or_else(|| Some(records.read::<SentChain>(SentChain::RECORD)?.last.at_ms))
}
