//! `backup` and `check` of a tier for a replica on another machine: they reach it over SSH.

use crate::out::say;
use crate::shop::Shop;
use crate::signals::Signals;
use crate::ssh::Machine;
use clap::{Parser, Subcommand};
use config::ReplicaName;
use serve::command_line::{self, Fatal, ShopArgs};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The part of a tier's command line that may concern another machine. The tier explains it, and reports all mistakes.
#[derive(Parser)]
struct Cli {
    #[command(flatten)]
    shop: ShopArgs,
    #[arg(long, global = true)]
    here: bool,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    Backup {
        #[arg(long)]
        name: ReplicaName,
        directory: PathBuf,
    },
    Check {
        #[arg(long)]
        name: ReplicaName,
    },
}

/// Runs a command of a tier on the machine of its replica, or else passes it to `tier`. The first argument ends with the name
/// of the tier.
pub(crate) fn run_or(tier: fn(Vec<OsString>) -> ExitCode, mut arguments: Vec<OsString>) -> ExitCode {
    if let Err(error) = crate::other_version::pass_on_tier_command(&arguments) {
        crate::out::warn(format_args!("bookend: {error}"));
        return ExitCode::FAILURE;
    }
    let Ok(Cli { shop, here, command }) = Cli::try_parse_from(&arguments) else { return tier(arguments) };
    let (Command::Backup { name, .. } | Command::Check { name }) = &command;
    let program = name.tier().as_str();
    let is_of_tier = arguments.first().is_some_and(|first| first.to_string_lossy().ends_with(program));
    let machine = if is_of_tier && !here { other_machine(&shop, name) } else { None };
    let Some(machine) = machine else {
        arguments.retain(|argument| !here || argument != "--here");
        return tier(arguments);
    };
    replica::make_new_files_private();
    command_line::run(program, async {
        match &command {
            Command::Backup { name, directory } => back_up(&machine, name, directory).await,
            Command::Check { name } => machine.check_replica(name).await,
        }
    })
}

/// Returns the other machine that has the files of a replica.
fn other_machine(arguments: &ShopArgs, name: &ReplicaName) -> Option<Machine> {
    let address = std::env::var("MACHINE_IP").ok().and_then(|ip| ip.parse().ok());
    let shop = Shop::new(arguments, address, false).ok()?;
    shop.roster().ok().filter(|roster| roster.store().is_none())?;
    // Its data is here in a volume that containers share, in a copy of the shop, and on a machine with a translated address.
    let files = fs::read_dir(shop.paths.replica_dir(name)).into_iter().flatten().flatten();
    let is_here = files.map(|file| file.path()).any(|path| path.extension().is_some_and(|extension| extension == "db"));
    if is_here { None } else { shop.machine_of(name) }
}

/// Backs up a replica of another machine to `directory` on this one. A file with the final name is complete.
async fn back_up(machine: &Machine, name: &ReplicaName, directory: &Path) -> Result<(), Fatal> {
    let file = directory.join(format!("{name}.db"));
    let error = |error: io::Error| match error.kind() {
        ErrorKind::AlreadyExists if file.exists() => {
            Fatal::Failed(format!("{} already exists: choose another directory for this backup", file.display()))
        }
        _ => Fatal::Failed(format!("{}: {error}", file.display())),
    };
    if file.exists() {
        return Err(error(ErrorKind::AlreadyExists.into()));
    }
    fs::create_dir_all(directory).map_err(error)?;
    let prefix = format!("{name}.db.unfinished-");
    let draft = tempfile::Builder::new().prefix(&prefix).tempfile_in(directory).map_err(error)?;
    let mut signals = Signals::listen()?;
    tokio::select! {
        fetched = machine.fetch_backup(name, draft.as_file()) => fetched?,
        // Returning removes the draft.
        _ = signals.next() => return Err(Fatal::Failed("the backup was interrupted".into())),
    }
    draft.as_file().sync_all().map_err(error)?;
    draft.persist_noclobber(&file).map_err(|failure| error(failure.error))?;
    File::open(directory).and_then(|directory| directory.sync_all()).map_err(error)?;
    let (host, file) = (&machine.host, file.display());
    say(format_args!(
        "Backup of {name} on {host} saved to {file} and verified. A replica restored from it starts with a new identity."
    ));
    say(
        "Keep cluster.id and all .token files from the data directory with the backup: it can't be restored without them.",
    );
    Ok(())
}
