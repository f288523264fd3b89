//! `bookend recovery-file`: tests the bucket of `env.cfg`, and writes the file that restores the shop from it.

use crate::env_cfg_edits::with_setting;
use crate::out::{say, warn};
use crate::shop::{Shop, failed, failed_at};
use backup::KeyPair;
use cluster::Secrets;
use offsite::{Bucket, RecoveryFile, names};
use serve::clock;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

/// Runs the command. A shop without `backup_recipient` gets a new key, and that starts the copying.
pub(crate) async fn write_recovery_file(shop: &Shop, path: &Path) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    let Some(settings) = &roster.backups().bucket else {
        return Err(Fatal::Usage(format!(
            "{} names no bucket. Add its lines as docs/backups.md shows, or set up the off-site copy at the desk, under \
             Settings, Backups",
            shop.env_cfg.display()
        )));
    };
    if !shop.has_secrets() || shop.paths.rehearsal().exists() {
        let data = shop.paths.root().display();
        return Err(Fatal::Usage(format!(
            "{data} has no real shop: run the command in the shop's folder, after `bookend up`"
        )));
    }
    if path.exists() {
        return Err(Fatal::Usage(format!(
            "{} exists, and may have a key that you need: name another file",
            path.display()
        )));
    }
    let id = Secrets::open(shop.paths.root()).map_err(failed)?.cluster;
    let bucket_test = async { Bucket::new(settings, clock::now_ms)?.test(&names::folder(id)).await };
    bucket_test.await.map_err(|failure| failed(format!("the bucket {settings} can't be used: {failure}")))?;

    let keys = roster.backups().recipients.is_empty().then(KeyPair::generate);
    let text = RecoveryFile::text(settings, id, keys.as_ref());
    let written =
        File::create_new(path).and_then(|mut file| file.write_all(text.as_bytes()).and_then(|()| file.sync_all()));
    written.map_err(failed_at(path))?;
    let file = path.display();
    say(format_args!(
        "The bucket works, and the recovery file is {file}. Move it away from this server, and keep it safe."
    ));
    let Some(keys) = keys else {
        warn(format_args!(
            "It lacks the private key of `backup_recipient`, which the shop does not have. Add yours: cat key.txt >>{file}"
        ));
        return Ok(());
    };
    let env_cfg = fs::read_to_string(&shop.env_cfg).map_err(failed_at(&shop.env_cfg))?;
    if let Err(error) = shop.write_env_cfg(&with_setting(&env_cfg, "backup_recipient", &keys.public)) {
        return Err(failed(format!(
            "{error}. To start the copying, add this line yourself:\nbackup_recipient={}",
            keys.public
        )));
    }
    say("env.cfg has its public key now, as `backup_recipient`. The daily backups are encrypted for it too.");
    if roster.spans_machines() {
        say(format_args!(
            "Next: `bookend reload`, which starts the copying on all machines.\nWithout SSH, add this line to env.cfg on each other \
             machine, and run `bookend reload --here` on all of them:\nbackup_recipient={}",
            keys.public
        ));
    } else {
        say("The copying starts within seconds: see `bookend status`.");
    }
    Ok(())
}
