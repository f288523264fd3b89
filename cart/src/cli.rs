//! The command line of the cart tier. `serve::command_line` finds the replica and sets the exit code.

mod change;
mod check;
mod layout;
mod locate;
mod map;
mod newcomer;
mod replicas;

pub use layout::give_up;

use crate::serve::Origin;
use crate::store::KIND;
use change::Change;
use clap::{Parser, Subcommand};
use config::{Ensemble, Tier};
use locate::InputRange;
use newcomer::{AUTO, Newcomer};
use replica::{BackupCommand, Serving};
use serve::command_line::{self, Execution, Fatal, ShopArgs};
use std::ffi::OsString;
use std::net::SocketAddr;
use std::process::ExitCode;
use std::time::Duration;
use wire::cart::Key;

/// The cart tier of a Bookend shop: carts, lists and accounts.
#[derive(Parser)]
#[command(name = "cart", version)]
struct Cli {
    #[command(flatten)]
    shop: ShopArgs,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run one replica.
    ///
    /// `--name auto` adds a replica to a shop that uses ZooKeeper. The replica takes the first free name and gets its share of
    /// carts, lists and accounts.
    Serve {
        #[command(flatten)]
        serving: Serving,
        /// Seconds that a cart must be empty before it is deleted. All replicas of the tier must agree first.
        #[arg(long, value_name = "SECONDS", default_value_t = 3600, value_parser = clap::value_parser!(u64).range(1..=31_536_000))]
        forget_after: u64,
        /// The address of a replica that is not in env.cfg. Default with `--name auto`: a free port on this machine.
        #[arg(long, value_name = "IP:PORT")]
        address: Option<SocketAddr>,
        /// With `--name auto`: how many replicas may share the data directory. One more refuses to join the shop.
        #[arg(long, value_name = "NUMBER")]
        extra_carts: Option<usize>,
        /// The ZooKeeper servers, for a replica without env.cfg.
        #[arg(long, value_name = "HOST:PORT,…", requires = "address")]
        zookeeper: Option<Ensemble>,
    },
    /// Compare every object of a replica with its digest and indexes. Prints the differences; exit code 1 if there are any.
    Check {
        /// The replica, as in env.cfg.
        #[arg(long)]
        name: String,
    },
    #[command(flatten)]
    Copies(BackupCommand),
    /// Show the layout, how many objects each replica holds, and what a different layout would move.
    Map {
        #[command(flatten)]
        change: Change,
    },
    /// Change the layout of the tier, and wait until the change is complete. Without options, show the layout.
    ///
    /// The shop keeps serving requests. If you interrupt this command, the change continues without it. An added replica must
    /// be in env.cfg and running; a removed one must run until the change is complete.
    Layout {
        #[command(flatten)]
        change: Change,
        /// Only show what would move.
        #[arg(long)]
        dry_run: bool,
    },
    /// Show which replicas hold an object, or where a rule of a CRUSH map places numbers.
    Where {
        /// The object, such as list/7d0c….
        #[arg(required_unless_present = "map")]
        key: Option<Key>,
        /// A CRUSH map file. The shop is not contacted.
        #[arg(long, value_name = "FILE", requires_all = ["rule", "input"], conflicts_with = "key")]
        map: Option<std::path::PathBuf>,
        /// The placement rule of the map.
        #[arg(long, requires = "map")]
        rule: Option<String>,
        /// The number of devices to find for each number.
        #[arg(long, default_value_t = 3, requires = "map", value_parser = clap::value_parser!(u16).range(1..=4096))]
        replicas: u16,
        /// A number, or a range: 0..999.
        #[arg(long, requires = "map")]
        input: Option<InputRange>,
    },
}

/// Runs the command in these arguments. The first argument is the program's name.
pub fn run(arguments: Vec<OsString>) -> ExitCode {
    command_line::run("cart", execute(arguments))
}

/// Like [`run`], on the caller's runtime.
pub fn execute(arguments: Vec<OsString>) -> Execution {
    Box::pin(command(Cli::parse_from(arguments)))
}

async fn command(cli: Cli) -> Result<(), Fatal> {
    let shop = cli.shop;
    let configs = || shop.configs(Tier::Cart, None);
    match cli.command {
        Command::Serve { serving: Serving { name, most_data_mib }, forget_after, address, extra_carts, zookeeper } => {
            let newcomer = match (address, zookeeper) {
                (address, None) if name == AUTO => Some(Newcomer::auto(&shop, address, extra_carts)?),
                (Some(address), Some(zookeeper)) => Some(Newcomer::named(&shop, &name, address, zookeeper)?),
                (None, None) => None,
                _ => return Err(Fatal::Usage("`--address` needs `--zookeeper`, or `--name auto`".into())),
            };
            let forget_after = Duration::from_secs(forget_after);
            match newcomer {
                Some(Newcomer { config, name: _taken }) => {
                    crate::serve::serve(config, Origin::ZooKeeper, most_data_mib, forget_after).await
                }
                None => {
                    crate::serve::serve(shop.config(Tier::Cart, &name)?, Origin::EnvCfg, most_data_mib, forget_after)
                        .await
                }
            }
        }
        Command::Check { name } => check::check(&shop.config(Tier::Cart, &name)?),
        Command::Copies(copies) => copies.run(&shop, KIND),
        Command::Map { change } => map::map(&configs()?, &change).await,
        Command::Layout { change, dry_run } => layout::layout(&configs()?, &change, dry_run).await,
        Command::Where { map: Some(file), rule: Some(rule), replicas, input: Some(input), .. } => {
            locate::print_placements(&file, &rule, replicas, input)
        }
        Command::Where { key: Some(key), .. } => locate::print_holders(&configs()?, &key).await,
        Command::Where { .. } => Err(Fatal::Usage("specify an object, or a map, a rule and an input".into())),
    }
}
