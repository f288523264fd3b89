//! Updates. Before another version opens the data, the [kept program](crate::programs) makes a backup: only that program is sure to
//! restore it (decision 22). Until then, and after a rollback, it also runs the commands that open data.

use crate::database::wait_for_postgres;
use crate::out::{say, warn};
use crate::programs::{KeptProgram, Programs, ROLLBACK_DAYS, VERSION};
use crate::shop::{Shop, failed, failed_at};
use crate::start::Opener;
use clap::{Args, Parser};
use cluster::{Roster, Tier};
use serve::command_line::{Fatal, ShopArgs};
use std::convert::Infallible;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

#[derive(Args, Clone, Copy, Default)]
pub(crate) struct UpdateArgs {
    /// Update without a backup, and so without a way back
    #[arg(long)]
    no_backup: bool,
    /// Update to this version although it was rolled back
    #[arg(long)]
    update: bool,
}

/// Returns when the running program may open the data. If the kept one has to, that replaces this process.
pub(crate) async fn before_start(shop: &mut Shop, arguments: UpdateArgs, opener: Opener) -> Result<(), Fatal> {
    let programs = Programs::new(shop);
    let Some(current) = programs.current() else { return stop_other_version(shop, &programs).await };
    let is_held = || !arguments.update && reason_to_stay(&programs).is_some();
    if programs.other().is_some() && !is_held() || current.rollback_plan().exists() {
        let roster = shop.roster()?;
        wait_for_postgres(&roster, &shop.members_here(&roster)?, opener.postgres_timeout()).await?;
        if roster.spans_machines() && !shop.only_here && !arguments.no_backup && programs.other().is_some() {
            // A backup reads other machines through their replicas. This `up` takes the lock, so it comes first.
            succeed(current.command(shop).arg("up").stdout(Stdio::null())).unwrap_or_else(warn);
        }
    }
    let lock = programs.lock()?;
    let Some(kept) = programs.other() else { return crate::rollback::finish(shop, &programs).await };
    if kept.rollback_plan().exists() || is_held() {
        return pass_on(shop, std::env::args_os().skip(1));
    }
    shop.inherit_settings();
    if arguments.no_backup || !has_data_to_keep(shop)? {
        // The boot script may name a kept program.
        crate::autostart::renew(shop);
        shop.stop_for_restart().await?;
        return programs.forget_all();
    }
    say(format_args!("Updating the shop from version {} to {VERSION}.", kept.version()));
    let Err(error) = update(shop, &programs, &kept).await else { return Ok(()) };
    drop(lock);
    let error = failed(format!(
        "THE SHOP IS NOT UPDATED: {error}.\nPut that right, and run `bookend up` again. With --no-backup, it updates without a way back"
    ));
    match opener {
        Opener::Up => {
            succeed(kept.command(shop).args(std::env::args_os().skip(1))).unwrap_or_else(warn);
            Err(error)
        }
        Opener::Run => {
            warn(error);
            pass_on(shop, std::env::args_os().skip(1))
        }
    }
}

async fn update(shop: &mut Shop, programs: &Programs, kept: &KeptProgram) -> Result<(), Fatal> {
    let staged = programs.stage()?;
    // A version that has never opened the shop is nothing to go back to.
    if kept.success_mark().exists() || programs.previous().is_none() {
        back_up(shop, kept).await.inspect_err(|_| drop(staged.remove()))?;
    }
    shop.stop_for_restart().await?;
    programs.commit(&staged)?;
    if programs.previous().is_some() {
        say(format_args!("For {ROLLBACK_DAYS} days after its backup, `bookend rollback` undoes this update."));
    }
    Ok(())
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
            warn("Warning: this machine is updated without a backup.");
            Ok(())
        }
        result => result.map_err(|_| failed("the backup has failed, for the reason above")),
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
        Err(failed("the earlier version has failed, for the reason above"))
    }
}

fn has_data_to_keep(shop: &Shop) -> Result<bool, Fatal> {
    let roster = shop.roster()?;
    let has_data = !shop.databases().is_empty() || roster.store().is_some() || roster.spans_machines();
    Ok(has_data && !shop.paths.rehearsal().exists())
}

/// Stops the replicas of a version that has kept no program.
async fn stop_other_version(shop: &mut Shop, programs: &Programs) -> Result<(), Fatal> {
    let pids = shop.run_dir.replicas().into_iter().filter_map(|name| shop.run_dir.replica(&name));
    if pids.map(|pid| PathBuf::from(format!("/proc/{pid}/exe"))).any(|file| file.exists() && !programs.is_own(&file)) {
        say(format_args!(
            "Updating the shop to version {VERSION}. The running version has kept no copy of itself, so there is no rollback."
        ));
        shop.stop_for_restart().await?;
    }
    Ok(())
}

/// Keeps a program that has opened the shop, or names the way back from one that never has.
pub(crate) fn after_start(shop: &Shop, is_open: bool) {
    let programs = Programs::new(shop);
    programs.expire();
    if shop.paths.rehearsal().exists() || programs.current().is_some_and(|current| current.success_mark().exists()) {
        return;
    }
    if is_open {
        keep(&programs)
            .unwrap_or_else(|error| say(format_args!("Back up by hand before the next update, because {error}.")));
    } else if let Some(previous) = programs.previous() {
        warn(format_args!("`bookend rollback` goes back to version {}.", previous.version()));
    }
}

fn keep(programs: &Programs) -> Result<(), Fatal> {
    let _lock = programs.lock()?;
    if programs.current().is_none() {
        programs.commit(&programs.stage()?)?;
    }
    programs.current().map_or(Ok(()), |current| fs::write(current.success_mark(), "").map_err(failed))
}

/// Records the success of a start that no command has waited for, and ends the time for a rollback. Supervisors run this.
pub(crate) async fn follow_up(shop: &Shop) -> Infallible {
    let programs = Programs::new(shop);
    while let Some(mark) = programs.current().map(|current| current.success_mark()).filter(|mark| !mark.exists()) {
        tokio::time::sleep(Duration::from_secs(5)).await;
        if can_sell(shop).await {
            drop(fs::write(mark, ""));
        }
    }
    loop {
        tokio::time::sleep(Duration::from_hours(1)).await;
        programs.expire();
    }
}

async fn can_sell(shop: &Shop) -> bool {
    let mut missing = vec![Tier::Frontend, Tier::Catalog, Tier::Order];
    for member in shop.roster().iter().flat_map(Roster::members) {
        if shop.not_ready(member).await.is_none() {
            missing.retain(|tier| *tier != member.tier);
        }
    }
    missing.is_empty()
}

/// Why `up` does not update to the running program by itself.
fn reason_to_stay(programs: &Programs) -> Option<&'static str> {
    if programs.is_own(&programs.rejected().file()) {
        return Some("was rolled back: `bookend up --update` tries it again");
    }
    if programs.previous().is_some_and(|previous| programs.is_own(&previous.file())) {
        return Some("is from before the last update: `bookend rollback` goes back to it");
    }
    let numbers = |version: &str| version.split(['.', '-', '+']).take(3).flat_map(str::parse).collect::<Vec<u64>>();
    (numbers(VERSION) < numbers(&programs.current()?.version()))
        .then_some("is older, and may not be able to read its data")
}

/// Says so if the shop has another version than this command, and returns that program.
pub(crate) fn mention_other_program(shop: &Shop) -> Option<KeptProgram> {
    let programs = Programs::new(shop);
    let kept = programs.other()?;
    let reason = reason_to_stay(&programs).unwrap_or("is not in use yet: `bookend up` updates the shop");
    warn(format_args!("The shop has version {}. The installed one, {VERSION}, {reason}.", kept.version()));
    Some(kept)
}

/// Replaces this process with the kept program, if the data is of another version.
pub(crate) fn pass_on(shop: &Shop, arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Result<(), Fatal> {
    mention_other_program(shop)
        .map_or(Ok(()), |kept| Err(failed_at(&kept.file())(kept.command(shop).args(arguments).exec())))
}

/// Like [`pass_on`], for a command of a tier. The first argument ends with the name of the tier.
///
/// `serve` always runs the installed program: an operator who starts replicas that way may never run `up`.
pub(crate) fn pass_on_tier_command(arguments: &[OsString]) -> Result<(), Fatal> {
    #[derive(Parser)]
    struct Location {
        #[command(flatten)]
        shop: ShopArgs,
    }

    let [name, rest @ ..] = arguments else { return Ok(()) };
    let is_option =
        |argument: &OsString| matches!(argument.to_string_lossy().split('=').next(), Some("--env" | "--data"));
    let options = arguments
        .iter()
        .zip(rest)
        .filter(|(before, argument)| is_option(argument) || *before == "--env" || *before == "--data");
    let location = Location::try_parse_from([name].into_iter().chain(options.map(|(_, argument)| argument)));
    let Some(location) = location.ok().filter(|_| !rest.iter().any(|argument| argument == "serve")) else {
        return Ok(());
    };
    let tier = Path::new(name).file_name().unwrap_or_default().to_string_lossy().replace("bookend ", "");
    pass_on(&Shop::new(&location.shop, None, true)?, [&OsString::from(tier)].into_iter().chain(rest))
}
