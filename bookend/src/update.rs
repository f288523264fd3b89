//! Updates. Before another version opens the data, the [kept program](crate::programs) makes a backup: only that program is sure to
//! restore it (decision 22). `decision.rs` chooses the action, and this file carries it out.

mod decision;
pub(crate) mod encryption;
mod success;

pub(crate) use decision::UpdateArgs;
pub(crate) use success::{after_start, follow_up};

use crate::database::{reject_unsafe_postgres, wait_for_postgres};
use crate::opener::Opener;
use crate::other_version::{pass_on, reason_to_stay};
use crate::out::{say, warn};
use crate::programs::{KeptProgram, Programs, ROLLBACK_DAYS};
use crate::shop::{Shop, failed, failed_at};
use crate::{autostart, restore};
use decision::{BackupNeed, DataOwner, UpdateAction, next_action};
use serve::command_line::Fatal;
use serve::version::VERSION;
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Returns when the running program may open the data. If the kept one has to, that replaces this process.
pub(crate) async fn before_start(shop: &mut Shop, arguments: UpdateArgs, opener: Opener) -> Result<(), Fatal> {
    let programs = Programs::new(shop);
    let expected = next_action(data_owner(shop, &programs), arguments);
    prepare(shop, &programs, expected, opener).await?;
    // This version would close the shop, and then refuse to open it.
    if matches!(expected, UpdateAction::TakeOver | UpdateAction::Update { .. })
        && let Err(refusal) = reject_unsafe_postgres(shop.roster()?.store()).await
    {
        return reopen_earlier_version(shop, &programs, opener, &refusal, "");
    }
    // Locking creates a folder, and a new shop's directory may be a mount point that has lost its disk.
    let lock = programs.current().map(|_| programs.lock()).transpose()?;
    // Another command may have acted meanwhile.
    match next_action(data_owner(shop, &programs), arguments) {
        UpdateAction::StopUnknownVersion => stop_unknown_version(shop, &programs).await,
        UpdateAction::Open => {
            remove_own_backup(&programs);
            Ok(())
        }
        UpdateAction::FinishRollback => finish_rollback(shop, &programs).await,
        UpdateAction::PassOn => pass_on(shop, std::env::args_os().skip(1)),
        UpdateAction::TakeOver => take_over(shop, &programs).await,
        UpdateAction::Update { makes_backup } => {
            let result = update(shop, &programs, makes_backup).await;
            drop(lock);
            let alternative = ". To update with no way to roll back, use --no-backup";
            result.or_else(|error| reopen_earlier_version(shop, &programs, opener, &error, alternative))
        }
    }
}

fn data_owner(shop: &Shop, programs: &Programs) -> DataOwner {
    let Some(current) = programs.current() else { return DataOwner::Unknown };
    let has_rollback_plan = current.rollback_plan().exists();
    if programs.is_own(&current.file()) {
        DataOwner::This { has_rollback_plan }
    } else if has_rollback_plan {
        DataOwner::RollingBack
    } else {
        let backup = backup_need(shop, programs, &current);
        DataOwner::Other { is_preferred: reason_to_stay(programs).is_some(), backup }
    }
}

fn backup_need(shop: &Shop, programs: &Programs, current: &KeptProgram) -> BackupNeed {
    let has_only_files = shop.roster().is_ok_and(|roster| roster.store().is_none() && !roster.spans_machines());
    if shop.paths.rehearsal().exists() || has_only_files && shop.databases().is_empty() {
        BackupNeed::NoData
    } else if !current.success_mark().exists() && programs.previous().is_some() {
        BackupNeed::EarlierBackup
    } else {
        BackupNeed::NewBackup
    }
}

/// Does what an action needs, and what can't be done under the lock: it may take long, or take the lock itself.
async fn prepare(shop: &Shop, programs: &Programs, action: UpdateAction, opener: Opener) -> Result<(), Fatal> {
    let is_update = match action {
        UpdateAction::StopUnknownVersion | UpdateAction::Open | UpdateAction::PassOn => return Ok(()),
        UpdateAction::FinishRollback | UpdateAction::TakeOver => false,
        UpdateAction::Update { .. } => true,
    };
    let roster = shop.roster()?;
    wait_for_postgres(&roster, &shop.members_here(&roster)?, opener.start_timeout()).await?;
    if let Some(kept) = programs.other().filter(|_| is_update && roster.spans_machines() && !shop.only_here) {
        // A backup reads other machines through their replicas.
        succeed(kept.command(shop).arg("up").stdout(Stdio::null())).unwrap_or_else(warn);
    }
    Ok(())
}

async fn take_over(shop: &mut Shop, programs: &Programs) -> Result<(), Fatal> {
    shop.inherit_settings();
    // The boot script may name a kept program.
    autostart::renew(shop);
    shop.stop_for_restart().await?;
    skip_backups_of_replicas(shop);
    programs.forget_all()
}

/// Lets the replicas migrate without backups of their own, because the whole shop has one, or the operator wants none.
fn skip_backups_of_replicas(shop: &mut Shop) {
    shop.inherited.insert(replica::NO_MIGRATION_BACKUP.into(), "1".into());
}

async fn update(shop: &mut Shop, programs: &Programs, makes_backup: bool) -> Result<(), Fatal> {
    let kept = kept_program(programs)?;
    shop.inherit_settings();
    say(format_args!("Updating the shop from version {} to {VERSION}.", kept.version()));
    let staged = programs.stage()?;
    if makes_backup {
        back_up(shop, &kept).await.inspect_err(|_| drop(staged.remove()))?;
    }
    shop.stop_for_restart().await?;
    programs.commit(&staged)?;
    if programs.previous().is_some() {
        skip_backups_of_replicas(shop);
        say(format_args!(
            "You can undo this update with `bookend rollback` within {ROLLBACK_DAYS} days of the backup."
        ));
    }
    Ok(())
}

/// Keeps the shop open after a failed update.
fn reopen_earlier_version(
    shop: &Shop,
    programs: &Programs,
    opener: Opener,
    cause: &Fatal,
    alternative: &str,
) -> Result<(), Fatal> {
    let error = failed(format!(
        "THE SHOP WAS NOT UPDATED: {cause}.\n\
         Fix that and run `bookend up` again{alternative}"
    ));
    match opener {
        Opener::Up => {
            succeed(kept_program(programs)?.command(shop).args(std::env::args_os().skip(1))).unwrap_or_else(warn);
            Err(error)
        }
        Opener::Run => {
            warn(error);
            pass_on(shop, std::env::args_os().skip(1))
        }
    }
}

fn kept_program(programs: &Programs) -> Result<KeptProgram, Fatal> {
    programs.current().ok_or_else(|| failed("the saved copy of the program is missing from the data directory"))
}

async fn back_up(shop: &mut Shop, kept: &KeptProgram) -> Result<(), Fatal> {
    // The shop stays open if that program could not open it again.
    succeed(kept.command(shop).args(["catalog", "roster"]).stdout(Stdio::null()))?;
    let spans_machines = shop.roster()?.spans_machines();
    if !spans_machines {
        shop.stop_for_restart().await?;
    }
    kept.remove_backup()?;
    let mut command = kept.command(shop);
    launch::attach(command.args(["backup", "--attached", "--for-rollback"]).arg(kept.backup_directory()));
    match succeed(&mut command) {
        // The other machines may be closed or updated already, so this one has to follow.
        Err(_) if spans_machines && shop.only_here => {
            warn("Warning: this machine is being updated without a backup.");
            Ok(())
        }
        Err(_) => Err(failed("the backup failed (see the error above)")),
        Ok(()) => encryption::encrypt(shop, kept),
    }
}

fn succeed(command: &mut Command) -> Result<(), Fatal> {
    let program = PathBuf::from(command.get_program());
    let mut child = command.spawn().map_err(failed_at(&program))?;
    // `wait` would close it, and so end an attached child.
    let _input = child.stdin.take();
    if child.wait().map_err(failed)?.success() {
        Ok(())
    } else {
        Err(failed("the earlier version failed (see the error above)"))
    }
}

/// Stops the replicas of a version that has kept no program.
async fn stop_unknown_version(shop: &mut Shop, programs: &Programs) -> Result<(), Fatal> {
    let pids = shop.run_dir.replicas().into_iter().filter_map(|name| shop.run_dir.replica(&name));
    if pids.map(|pid| PathBuf::from(format!("/proc/{pid}/exe"))).any(|file| file.exists() && !programs.is_own(&file)) {
        reject_unsafe_postgres(shop.roster()?.store()).await?;
        say(format_args!(
            "Updating the shop to version {VERSION}. The running version did not save a copy of itself, so you \
             can't roll back."
        ));
        shop.stop_for_restart().await?;
    }
    Ok(())
}

/// Restores the backup of the running program, as a later one has planned. It can be repeated after an interruption.
async fn finish_rollback(shop: &Shop, programs: &Programs) -> Result<(), Fatal> {
    let current = kept_program(programs)?;
    let plan = current.rollback_plan();
    let later = serde_json::from_slice(&fs::read(&plan).map_err(failed_at(&plan))?).map_err(failed)?;
    let _lock = shop.lock_closed(&shop.roster()?).await?;
    say("Restoring the backup from before the update.");
    let restored = restore::replace_data(shop.clone(), current.backup().unwrap_or_default(), later, None).await;
    restored.map_err(|error| failed(format!("{error}. The rollback is unfinished: run `bookend up`")))?;
    // If the file came back after a power cut, the next start would discard later sales.
    fs::remove_file(&plan).and_then(|()| File::open(plan.with_file_name(""))?.sync_all()).map_err(failed_at(&plan))?;
    say(format_args!(
        "The shop is back on version {} and will stay on it until you install another one.",
        current.version()
    ));
    say("Order numbers jump ahead, and invoices start a new series, so that no number is issued twice.");
    remove_own_backup(programs);
    Ok(())
}

/// A rollback and an interrupted update leave a backup of the running program. If it stays, the next update reports why.
fn remove_own_backup(programs: &Programs) {
    drop(programs.current().map(|current| current.remove_backup()));
}
