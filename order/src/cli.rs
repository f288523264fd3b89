//! The command line of the order tier. `serve::command_line` finds the replica and sets the exit code.

mod check;

use crate::store::{JOURNALLED, OrderTables};
use clap::{Parser, Subcommand};
use config::Tier;
use replica::{DataCommand, Serving};
use serve::command_line::{self, Execution, Fatal, ShopArgs};
use std::ffi::OsString;
use std::process::ExitCode;

/// The order tier of a Bookend shop: sells, stores and shows orders.
#[derive(Parser)]
#[command(name = "order", version)]
struct Cli {
    #[command(flatten)]
    shop: ShopArgs,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run one replica.
    Serve(Serving),
    /// Replay the journals of a replica and compare the result with its tables. Prints the differences; exit code 1 if there
    /// are any.
    Check {
        /// The replica, as in env.cfg.
        #[arg(long)]
        name: String,
    },
    #[command(flatten)]
    Upkeep(DataCommand),
}

/// Runs the command in these arguments. The first argument is the program's name.
pub fn run(arguments: Vec<OsString>) -> ExitCode {
    command_line::run("order", execute(arguments))
}

/// Like [`run`], on the caller's runtime.
pub fn execute(arguments: Vec<OsString>) -> Execution {
    Box::pin(command(Cli::parse_from(arguments)))
}

async fn command(cli: Cli) -> Result<(), Fatal> {
    let shop = cli.shop;
    match cli.command {
        Command::Serve(Serving { name, most_data_mib }) => {
            crate::serve::serve(shop.config(Tier::Order, &name)?, most_data_mib).await
        }
        Command::Check { name } => check::check(&shop.config(Tier::Order, &name)?),
        Command::Upkeep(upkeep) => upkeep.run(&shop, JOURNALLED, OrderTables::new).await,
    }
}
