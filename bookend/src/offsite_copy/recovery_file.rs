//! `bookend recovery-file`: tests the bucket of `env.cfg`, and writes the file that restores the shop from it.

use crate::env_cfg_edits::with_setting;
use crate::out::{say, warn};
use crate::shop::{Shop, failed, failed_at};
use backup::KeyPair;
use backup::status::StatusWriter;
use config::{Roster, Secrets, Tier};
use offsite::job::Target;
use offsite::{Bucket, RecoveryFile, RecoveryRecord, names};
use serve::clock;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

const KEEPS_DELETED_FILES: &str = "The bucket keeps deleted files as old versions. You pay for their storage, and they still \
    contain erased customers' data. If you haven't already, add a lifecycle rule on your provider's website so that old versions \
    expire after a few days.";

impl Shop {
    /// Says that a new recovery file is needed, and how to make it.
    pub(super) fn ask_for_recovery_file(&self, roster: &Roster) {
        let backups = roster.backups();
        let target = backups.bucket.clone().map(|bucket| Target { bucket, recipients: backups.recipients.clone() });
        let record = RecoveryRecord::read(&self.paths).filter(|record| !record.is_assumed);
        let step = match target {
            // It has just been made: frontends take some seconds to notice.
            Some(target) if record.is_some_and(|record| record.fits(&target)) => return,
            Some(_) => "run: bookend recovery-file new-recovery.txt",
            None if backups.recipients.is_empty() => "set up the copy again at the desk, under Settings, Backups.",
            None => "add the `backup_s3_` lines to env.cfg. Then run: bookend recovery-file new-recovery.txt",
        };
        warn(format_args!(
            "Warning: you need a new recovery file. The off-site copy's bucket, access key or encryption key has changed, so \
             the file you saved may no longer restore the shop. Keep that file too, and {step}"
        ));
    }
}

/// Has the desk warn until the file has left this server, with which its key would be lost.
fn note_unmoved_key(shop: &Shop, path: &Path) -> io::Result<()> {
    let file = fs::canonicalize(path)?;
    let on_wait = || say("A backup is running. Waiting for it to finish.");
    StatusWriter::lock(&shop.paths, on_wait)?.update(|status| status.unmoved_key = Some(file))
}

/// Runs the command. A shop without `backup_recipient` gets a new key, and that starts the copying.
pub(crate) async fn write_recovery_file(shop: &Shop, path: &Path) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let Some(settings) = &roster.backups().bucket else {
        return Err(Fatal::Usage(format!(
            "{} has no bucket settings. Add them as shown in docs/server/backup.md, or set up the off-site copy at the desk, under \
             Settings, Backups",
            shop.env_cfg.display()
        )));
    };
    if !shop.has_secrets() || shop.paths.rehearsal().exists() {
        let data = shop.paths.root().display();
        return Err(Fatal::Usage(format!(
            "there is no live shop in {data}: run the command in the shop's folder, after `bookend up`"
        )));
    }
    if path.exists() {
        return Err(Fatal::Usage(format!(
            "{} already exists and may contain a key that you need: choose another file name",
            path.display()
        )));
    }
    let id = Secrets::open(shop.paths.root()).map_err(failed)?.cluster;
    let bucket_test = async { Bucket::new(settings, clock::now_ms)?.test(&names::folder(id)).await };
    let report =
        bucket_test.await.map_err(|failure| failed(format!("the bucket {settings} can't be used: {failure}")))?;
    if report.keeps_deleted_files {
        warn(KEEPS_DELETED_FILES);
    }

    let keys = roster.backups().recipients.is_empty().then(KeyPair::generate);
    let text = RecoveryFile::text(settings, id, keys.as_ref());
    let written =
        File::create_new(path).and_then(|mut file| file.write_all(text.as_bytes()).and_then(|()| file.sync_all()));
    written.map_err(failed_at(path))?;
    let file = path.display();
    say(format_args!("The bucket works, and the recovery file is {file}. Move it off this server and keep it safe."));
    let recipients =
        keys.as_ref().map_or_else(|| roster.backups().recipients.clone(), |keys| vec![keys.public.clone()]);
    let record = RecoveryRecord::new(&Target { bucket: settings.clone(), recipients });
    record.write(&shop.paths).map_err(failed_at(shop.paths.root()))?;
    if !roster.in_tier(Tier::Frontend).any(|member| shop.is_on_this_machine(member)) {
        warn("If the desk keeps asking for a new recovery file, run this command on a machine that has a frontend.");
    }
    let Some(keys) = keys else {
        warn(format_args!(
            "It does not include the private key for `backup_recipient`, which the shop does not have. Add yours: \
             cat key.txt >>{file}\n\
             If this command created that key, it is in the earlier recovery file: grep AGE-SECRET-KEY OLD-FILE >>{file}\n\
             A recovery file from the desk has a different key. Test the new file with: bookend restore --check {file}"
        ));
        return Ok(());
    };
    note_unmoved_key(shop, path).map_err(failed_at(shop.paths.root()))?;
    let env_cfg = fs::read_to_string(&shop.env_cfg).map_err(failed_at(&shop.env_cfg))?;
    if let Err(error) = shop.write_env_cfg(&with_setting(&env_cfg, "backup_recipient", &keys.public)) {
        return Err(failed(format!(
            "{error}. To start copying, add this line yourself:\nbackup_recipient={}",
            keys.public
        )));
    }
    say("The public key is now in env.cfg as `backup_recipient`. Daily backups will also be encrypted with it.");
    if roster.spans_machines() {
        say(format_args!(
            "Next: `bookend reload`, which starts copying on all machines.\n\
             Without SSH, add this line to env.cfg on every other machine, and run `bookend reload --here` on all of \
             them:\n\
             backup_recipient={}",
            keys.public
        ));
    } else {
        say("Copying will start within seconds: see `bookend status`.");
    }
    Ok(())
}
