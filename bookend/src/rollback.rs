//! `bookend rollback`: returns to the program and the data from before the last update.
//!
//! The later program finds the loss, backs up, and leaves a plan. The earlier one restores its own backup at its next start.
//! Copies of the old databases would not do: their replicas would use journal positions and invoice numbers again.

mod loss;

use crate::back_up::{BackupArgs, Sources, back_up};
use crate::data_checks::blocking;
use crate::out::{say, warn};
use crate::programs::{KeptProgram, Programs, ROLLBACK_DAYS};
use crate::shop::{Shop, failed, failed_at};
use crate::{restore, update};
use backup::Header;
use clap::Args;
use cluster::Secrets;
use loss::Loss;
use replica::DataPlace;
use serve::command_line::Fatal;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::process::Stdio;

#[derive(Args)]
pub(crate) struct RollbackArgs {
    /// Do not ask
    #[arg(long)]
    yes: bool,
    /// Go back even if the present data can't be read or backed up. It is then lost for good
    #[arg(long)]
    no_backup: bool,
}

/// Runs the command. It ends as `bookend up` of the earlier program.
pub(crate) async fn rollback(mut shop: Shop, arguments: &RollbackArgs) -> Result<(), Fatal> {
    update::pass_on(&shop, std::env::args_os().skip(1))?;
    let programs = Programs::new(&shop);
    let nothing = || {
        Fatal::Usage(format!(
            "there is no update to undo. That works once, within {ROLLBACK_DAYS} days, and not after an update from 0.3.0 or with \
             --no-backup. For an older state, see docs/backups.md"
        ))
    };
    let current = programs.current().ok_or_else(nothing)?;
    let _lock = programs.lock()?;
    if current.rollback_plan().exists() {
        return Err(open_with(&shop, &current));
    }
    let previous = programs.previous().ok_or_else(nothing)?;
    let header = check(&shop, &previous)?;
    say(format_args!(
        "A rollback returns to version {}, and to the shop as it was on {}.",
        previous.version(),
        restore::moment(header.at_ms)
    ));
    let shown = find_loss(&shop, &header, arguments).await?.to_string();
    say(&shown);
    if !arguments.yes && !is_confirmed() {
        return Err(failed("nothing was changed"));
    }
    shop.stop_for_restart().await?;
    // A sale after this would be lost without a word.
    let roster = shop.roster()?;
    let _closed = shop.lock_closed(&roster).await?;
    let _files = shop.places(&roster).iter().map(DataPlace::lock).collect::<Result<Vec<_>, _>>()?;
    let loss = find_loss(&shop, &header, arguments).await?;
    if loss.to_string() != shown {
        say(format_args!("The shop has gone on meanwhile. {loss}"));
    }
    let directory = shop.paths.root().join("before-rollback");
    match back_up(shop.clone(), BackupArgs::from_directory(directory)).await {
        Ok(()) => say("To look at the lost orders, open that file: see \"Go back\" in docs/updates.md."),
        Err(error) if arguments.no_backup => warn(error),
        Err(error) => {
            return Err(failed(format!(
                "{error}.\nThe shop is closed, and not rolled back. `bookend up` opens it. With --no-backup, the rollback goes on"
            )));
        }
    }
    let plan = previous.rollback_plan();
    let json = serde_json::to_vec(&loss.sales()).map_err(failed)?;
    fs::write(&plan, json).and_then(|()| File::open(&plan)?.sync_all()).map_err(failed_at(&plan))?;
    programs.reject_current()?;
    Err(open_with(&shop, &previous))
}

/// Checks that the earlier program can take over, and returns the header of its backup.
fn check(shop: &Shop, previous: &KeptProgram) -> Result<Header, Fatal> {
    let backup = previous.backup().unwrap_or_default();
    if shop.roster()?.spans_machines() {
        return Err(Fatal::Usage(format!(
            "a shop on several machines goes back by the steps in docs/updates.md. The earlier program is {}, and its backup is {}",
            previous.file().display(),
            backup.display()
        )));
    }
    let mut roster = previous.command(shop);
    // With the shop's data directory, it would pass the command back to this program.
    roster.args(["catalog", "roster"]).env("DATA_DIR", previous.backup_directory()).stdout(Stdio::null());
    if !roster.status().map_err(failed_at(&previous.file()))?.success() {
        return Err(Fatal::Usage(
            "the earlier version can't read env.cfg. Remove the settings that it does not know".into(),
        ));
    }
    restore::check_backup(backup)
}

async fn find_loss(shop: &Shop, header: &Header, arguments: &RollbackArgs) -> Result<Loss, Fatal> {
    let (shop, heads) = (shop.clone(), header.journals.clone());
    let loss = blocking(move || {
        let secrets = Secrets::open(shop.paths.root()).map_err(failed)?;
        let sources = Sources::open(&shop, &shop.roster()?, &secrets)?;
        let mut loss = Loss::since(&heads, sources.has_all_replicas());
        sources.read_entries(&heads, |part, run| loss.add(part, &run).map_err(failed))?;
        if loss.has_earlier_orders() {
            sources.read_entries(&BTreeMap::new(), |part, run| loss.find_numbers(part, &run).map_err(failed))?;
        }
        Ok(loss)
    });
    loss.await.or_else(|error| {
        if arguments.no_backup {
            Ok(Loss::default())
        } else {
            Err(failed(format!("the present data can't be read: {error}.\nWith --no-backup, the rollback goes on")))
        }
    })
}

fn is_confirmed() -> bool {
    say("Type yes to go back:");
    std::io::stdin().lines().next().and_then(Result::ok).is_some_and(|line| line.trim().eq_ignore_ascii_case("yes"))
}

fn open_with(shop: &Shop, program: &KeptProgram) -> Fatal {
    failed_at(&program.file())(program.command(shop).arg("up").exec())
}

/// Refuses a start during a rollback, whose restore would discard the new sales.
pub(crate) fn reject_unfinished(shop: &Shop) -> Result<(), Fatal> {
    if Programs::new(shop).current().is_some_and(|current| current.rollback_plan().exists()) {
        return Err(Fatal::Usage("a rollback is unfinished: run `bookend up`".into()));
    }
    Ok(())
}

/// Restores the backup of the running program, if a later one has asked for that. It can be repeated after an interruption.
pub(crate) async fn finish(shop: &Shop, programs: &Programs) -> Result<(), Fatal> {
    let Some(current) = programs.current() else { return Ok(()) };
    let plan = current.rollback_plan();
    if plan.exists() {
        let later = serde_json::from_slice(&fs::read(&plan).map_err(failed_at(&plan))?).map_err(failed)?;
        let _lock = shop.lock_closed(&shop.roster()?).await?;
        say("Restoring the backup from before the update.");
        let restored = restore::replace_data(shop.clone(), current.backup().unwrap_or_default(), later).await;
        restored.map_err(|error| failed(format!("{error}. The rollback is unfinished: run `bookend up`")))?;
        // If the file came back after a power cut, the next start would discard later sales.
        fs::remove_file(&plan)
            .and_then(|()| File::open(plan.with_file_name(""))?.sync_all())
            .map_err(failed_at(&plan))?;
        say(format_args!(
            "The shop is back at version {}, and keeps it until you install another one.",
            current.version()
        ));
        say("Order numbers jump ahead, and invoices begin a new series, so that no number is given twice.");
    }
    // An interrupted update leaves a backup too. If it stays, the next update reports why.
    drop(current.remove_backup());
    Ok(())
}
