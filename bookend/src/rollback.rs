//! `bookend rollback`: returns to the program and the data from before the last update.
//!
//! The later program finds the loss, backs up, and leaves a plan. The earlier one restores its own backup at its next start.
//! Copies of the old databases would not do: their replicas would use journal positions and invoice numbers again.

mod card_loss;
mod loss;

use crate::back_up::{BackupArgs, Sources, back_up};
use crate::data_checks::blocking;
use crate::out::{say, warn};
use crate::programs::{KeptProgram, Programs, ROLLBACK_DAYS};
use crate::shop::{Shop, failed, failed_at};
use crate::update::encryption;
use crate::{other_version, restore};
use backup::Header;
use clap::Args;
use config::Secrets;
use loss::Loss;
use replica::DataPlace;
use serve::command_line::Fatal;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::fs::{self, File};
use std::process::Stdio;

#[derive(Args)]
pub(crate) struct RollbackArgs {
    /// Do not ask for confirmation
    #[arg(long)]
    yes: bool,
    /// Roll back even if the current data can't be read or backed up. It is then lost for good
    #[arg(long)]
    no_backup: bool,
}

/// Runs the command. If it succeeds, `bookend up` of the earlier program replaces this process.
pub(crate) async fn rollback(mut shop: Shop, arguments: &RollbackArgs) -> Result<Infallible, Fatal> {
    other_version::pass_on(&shop, std::env::args_os().skip(1))?;
    let programs = Programs::new(&shop);
    let current = programs.current().ok_or_else(nothing_to_undo)?;
    let _lock = programs.lock()?;
    // With a plan, an interrupted rollback has made the earlier program the current one already.
    if !current.rollback_plan().exists() {
        plan(&mut shop, &programs, arguments).await?;
    }
    programs.current().ok_or_else(nothing_to_undo)?.replace_process(&shop, ["up"])
}

fn nothing_to_undo() -> Fatal {
    Fatal::Usage(format!(
        "there is no update to undo. You can roll back only once, within {ROLLBACK_DAYS} days, and not after an \
         update from 0.3.0 or with --no-backup. For an older state, see docs/server/restore.md"
    ))
}

/// Asks, closes the shop, backs it up, and makes the earlier program the current one, with the plan for its restore.
async fn plan(shop: &mut Shop, programs: &Programs, arguments: &RollbackArgs) -> Result<(), Fatal> {
    let previous = programs.previous().ok_or_else(nothing_to_undo)?;
    let header = check(shop, &previous)?;
    say(format_args!(
        "A rollback will return to version {}, and to the shop as it was on {}.",
        previous.version(),
        restore::moment(header.at_ms)
    ));
    let shown = find_loss(shop, &header, arguments).await?.to_string();
    say(&shown);
    if !arguments.yes && !is_confirmed() {
        return Err(failed("nothing was changed"));
    }
    shop.stop_for_restart().await?;
    // A sale after this would be lost without a word.
    let roster = shop.roster()?;
    let _closed = shop.lock_closed(&roster).await?;
    let _files = shop.places(&roster).iter().map(DataPlace::lock).collect::<Result<Vec<_>, _>>()?;
    let loss = find_loss(shop, &header, arguments).await?;
    if loss.to_string() != shown {
        say(format_args!("The shop has changed in the meantime. {loss}"));
    }
    let directory = shop.paths.root().join("before-rollback");
    match back_up(shop.clone(), BackupArgs::from_directory(directory)).await {
        Ok(()) => say("To look at the lost orders, open that file: see \"Go back\" in docs/server/update.md."),
        Err(error) if arguments.no_backup => warn(error),
        Err(error) => {
            return Err(failed(format!(
                "{error}.\n\
                 The shop is closed and has not been rolled back. Run `bookend up` to reopen it. To roll back \
                 anyway, use --no-backup"
            )));
        }
    }
    encryption::decrypt(shop, &previous).map_err(|error| {
        failed(format!("{error}.\nThe shop has not been rolled back. Run `bookend up` to reopen it"))
    })?;
    let plan = previous.rollback_plan();
    let json = serde_json::to_vec(&loss.sales()).map_err(failed)?;
    fs::write(&plan, json).and_then(|()| File::open(&plan)?.sync_all()).map_err(failed_at(&plan))?;
    programs.reject_current()
}

/// Checks that the earlier program can take over, and returns the header of its backup.
fn check(shop: &Shop, previous: &KeptProgram) -> Result<Header, Fatal> {
    let backup = previous.backup().unwrap_or_default();
    if shop.roster()?.spans_machines() {
        return Err(Fatal::Usage(format!(
            "to roll back a shop on several machines, follow the steps in docs/server/update.md. The earlier program is \
             {}, and its backup is {}",
            previous.file().display(),
            backup.display()
        )));
    }
    let mut roster = previous.command(shop);
    // With the shop's data directory, it would pass the command back to this program.
    roster.args(["catalog", "roster"]).env("DATA_DIR", previous.backup_directory()).stdout(Stdio::null());
    if !roster.status().map_err(failed_at(&previous.file()))?.success() {
        return Err(Fatal::Usage(
            "the earlier version can't read env.cfg. Remove the settings that it does not support".into(),
        ));
    }
    encryption::check(shop, &backup)
}

async fn find_loss(shop: &Shop, header: &Header, arguments: &RollbackArgs) -> Result<Loss, Fatal> {
    let (shop, heads) = (shop.clone(), header.journals.clone());
    let loss = blocking(move || {
        let secrets = Secrets::open(shop.paths.root()).map_err(failed)?;
        let sources = Sources::open(&shop, &shop.roster()?, &secrets)?;
        let mut loss = Loss::since(&heads, sources.has_all_replicas());
        sources.read_entries(&heads, |part, run| loss.add(part, &run).map_err(failed))?;
        if loss.lacks_names() {
            sources.read_entries(&BTreeMap::new(), |part, run| loss.find_names(part, &run).map_err(failed))?;
        }
        Ok(loss)
    });
    loss.await.or_else(|error| {
        if arguments.no_backup {
            Ok(Loss::default())
        } else {
            Err(failed(format!("the current data can't be read: {error}.\nTo roll back anyway, use --no-backup")))
        }
    })
}

fn is_confirmed() -> bool {
    say("Type yes to roll back:");
    crate::out::reads_yes()
}
