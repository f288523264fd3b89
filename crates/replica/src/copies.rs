//! The backup and restore commands of all tiers with data. `backup.rs` makes the copies.

use crate::Kind;
use crate::backup::{back_up, restore};
use clap::Subcommand;
use serve::command_line::{Fatal, ReplicaConfig, ShopArgs};
use std::path::{Path, PathBuf};

/// The subcommands of every tier with data.
#[derive(Debug, Subcommand)]
pub enum BackupCommand {
    /// Back up the data of a replica, running or not, to DIRECTORY/NAME.db, and check the copy.
    ///
    /// Never overwrites a file. A replica that is restored from the backup starts with a new identity and without units, and
    /// reads missing data from the other replicas.
    Backup {
        /// The replica, as in env.cfg.
        #[arg(long)]
        name: String,
        /// The directory for the backup. It is created if it does not exist.
        directory: PathBuf,
    },
    /// Restore a backup as the data of a replica that is not running.
    Restore {
        /// The replica, as in env.cfg.
        #[arg(long)]
        name: String,
        /// A file from `backup`.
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
        let config = |name: &str| {
            let config = shop.config(kind.tier, name)?;
            kind.has_file(&config)?;
            Ok::<_, Fatal>(config)
        };
        match self {
            Self::Backup { name, directory } => copy(&config(&name)?, kind, &directory),
            Self::Restore { name, file, replace } => restore_replica(&config(&name)?, kind, &file, replace),
        }
    }
}

/// Backs the replica up into `directory`, to a file with its name.
fn copy(config: &ReplicaConfig, kind: Kind, directory: &Path) -> Result<(), Fatal> {
    let name = &config.member.name;
    let to = directory.join(format!("{name}.db"));
    let mib = |bytes: u64| bytes >> 20;
    let progress = |done, most| eprintln!("{name}: {} of at most {} MiB", mib(done), mib(most));
    back_up(&config.paths.replica_dir(name), kind, &to, progress)?;
    println!("{name} is in {}, checked. A replica that is restored from it starts with a new identity.", to.display());
    Ok(())
}

fn restore_replica(config: &ReplicaConfig, kind: Kind, from: &Path, replace: bool) -> Result<(), Fatal> {
    let name = &config.member.name;
    let aside = restore(&config.paths.replica_dir(name), kind, from, replace)?;
    if let Some(aside) = aside {
        println!("The data that {name} had is in {} now.", aside.display());
    }
    println!(
        "{name} has the data of {}. It starts with a new identity, and reads missing data from the other replicas.",
        from.display()
    );
    Ok(())
}
