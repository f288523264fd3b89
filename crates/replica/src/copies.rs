//! The backup and restore commands of all tiers with data. `file_backup.rs` makes the copies.

use crate::file_backup::{back_up, restore};
use crate::{DataPlace, Kind, make_new_files_private, restrict_files};
use anstream::{eprintln, println};
use clap::Subcommand;
use serve::command_line::{Fatal, ShopArgs};
use std::path::{Path, PathBuf};

/// The subcommands of every tier with data.
#[derive(Debug, Subcommand)]
pub enum BackupCommand {
    /// Back up a replica's data to DIRECTORY/NAME.db and check the copy. The replica can be running.
    ///
    /// Never overwrites a file. A replica that is restored from the backup starts with a new identity and without units, and
    /// reads missing data from the other replicas.
    Backup {
        /// The replica's name in env.cfg.
        #[arg(long)]
        name: String,
        /// The directory for the backup. It is created if it does not exist.
        directory: PathBuf,
    },
    /// Restore a stopped replica from a backup.
    Restore {
        /// The replica's name in env.cfg.
        #[arg(long)]
        name: String,
        /// A file made by `backup`.
        file: PathBuf,
        /// Move existing data aside.
        #[arg(long)]
        replace: bool,
    },
}

impl BackupCommand {
    /// Runs the command for data of this `kind`.
    ///
    /// # Errors
    /// The failure, and what the operator can do.
    pub fn run(self, shop: &ShopArgs, kind: Kind) -> Result<(), Fatal> {
        let (Self::Backup { name, .. } | Self::Restore { name, .. }) = &self;
        let place = DataPlace::file(shop, kind, name)?;
        make_new_files_private();
        match self {
            Self::Backup { directory, .. } => copy(&place, &directory),
            Self::Restore { file, replace, .. } => restore_replica(&place, &file, replace),
        }
    }
}

/// Backs the replica up into `directory`, to a file with its name.
fn copy(place: &DataPlace, directory: &Path) -> Result<(), Fatal> {
    let name = place.name();
    let to = directory.join(format!("{name}.db"));
    let mib = |bytes: u64| bytes >> 20;
    let progress = |done, most| eprintln!("{name}: {} of at most {} MiB", mib(done), mib(most));
    back_up(&place.directory(), place.kind, &to, progress)?;
    println!(
        "{name} has been backed up to {} and checked. A replica restored from this file starts with a new identity.",
        to.display()
    );
    println!(
        "Keep the data directory's cluster.id and all .token files with the backup: it can't be restored without them."
    );
    Ok(())
}

fn restore_replica(place: &DataPlace, from: &Path, replace: bool) -> Result<(), Fatal> {
    let name = place.name();
    let aside = restore(&place.directory(), place.kind, from, replace)?;
    // The file has the permissions of the backup.
    restrict_files(&place.paths);
    if let Some(aside) = aside {
        println!("The previous data of {name} has been moved to {}.", aside.display());
    }
    println!(
        "{name} has been restored from {}. It will start with a new identity and fetch any missing data from the \
         other replicas.",
        from.display()
    );
    if let Err(Fatal::Usage(objection)) = place.check() {
        eprintln!("{name} can't start yet: {objection}.");
    }
    Ok(())
}
