//! The operator's commands for the data of all tiers with a journal: backup, restore, join and dump.

use crate::inspect::dump;
use crate::join::{JoinError, join};
use crate::{BackupCommand, Journalled, Setup, Stored};
use anstream::{eprintln, println};
use clap::Subcommand;
use config::ReplicaName;
use peers::Caller;
use serve::command_line::{Fatal, ReplicaConfig, ShopArgs};
use serve::health::ReadReadiness;

/// The subcommands of every tier with a journal.
#[derive(Debug, Subcommand)]
pub enum DataCommand {
    /// Backup and restore.
    #[command(flatten)]
    Backups(BackupCommand),
    /// Copy all data from the tier's other replicas before this one starts for the first time.
    ///
    /// The replica must already be in env.cfg. Lists the replicas that are using a different env.cfg and need a restart. If you
    /// interrupt the command, run it again: it continues where it stopped.
    Join {
        /// The replica's name in env.cfg.
        #[arg(long)]
        name: String,
    },
    /// Print every journal entry of a replica, one line of JSON each.
    Dump {
        /// The replica's name in env.cfg.
        #[arg(long)]
        name: String,
    },
}

impl DataCommand {
    /// Runs the command on these `data`. `tables` creates the tables of a replica that joins.
    ///
    /// # Errors
    /// The failure, and what the operator can do.
    pub async fn run<S: Stored>(
        self,
        shop: &ShopArgs,
        data: Journalled,
        tables: impl Fn(ReplicaName) -> S,
    ) -> Result<(), Fatal> {
        let kind = data.kind;
        let config = |name: &str| shop.config(kind.tier, name);
        match self {
            Self::Backups(copies) => copies.run(shop, kind),
            Self::Join { name } => {
                let config = config(&name)?;
                kind.has_file(&config)?;
                kind.admit(&config)?;
                read_everything(&config, data, tables).await
            }
            Self::Dump { name } => {
                let data = kind.read_only(&config(&name)?)?;
                let dumped = data.read(|data| dump(data, &mut serve::command_line::Listing::default()));
                dumped.map_err(|error| Fatal::Failed(error.to_string()))
            }
        }
    }
}

async fn read_everything<S: Stored>(
    config: &ReplicaConfig,
    data: Journalled,
    tables: impl Fn(ReplicaName) -> S,
) -> Result<(), Fatal> {
    let strangers = replicas_with_other_env_cfg(config).await;
    let name = &config.member.name;
    let caller = Caller::new(&config.secrets, name);
    let progress = |entries| eprintln!("{name}: {entries} entries so far");
    let read = async || join(Setup::new(config, data, None), tables(name.clone()), caller.clone(), progress).await;
    let joined = match read().await {
        // The data are those of an earlier replica with this name, which was retired.
        Err(JoinError::Retired) => read().await?,
        joined => joined?,
    };
    println!("{name} has read {} entries from {}.", joined.entries, joined.read.join(", "));
    if strangers.is_empty() {
        println!("All running replicas have read this env.cfg. Start the new replica with bookend up.");
    } else {
        let names: Vec<&str> = strangers.iter().map(ReplicaName::as_str).collect();
        let names = names.join(", ");
        println!("Before starting it, restart these replicas with this env.cfg, one at a time: {names}.");
        println!("bookend reload does both.");
    }
    Ok(())
}

/// Returns the running replicas that have read another env.cfg.
async fn replicas_with_other_env_cfg(config: &ReplicaConfig) -> Vec<ReplicaName> {
    let caller = Caller::new(&config.secrets, &config.member.name);
    let mut others = Vec::new();
    for member in config.roster.members().iter().filter(|member| member.name != config.member.name) {
        if caller.call(member, &ReadReadiness).await.is_ok_and(|ready| ready.roster != config.roster.digest()) {
            others.push(member.name.clone());
        }
    }
    others
}
