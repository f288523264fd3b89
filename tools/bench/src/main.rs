//! The benchmark: measures the shop and its references in the same run.
//!
//! Absolute times on a shared machine vary. So most figures have a reference that is measured in the same rounds, and the
//! result is the median of the ratios. `README.md` beside the manifest has the methods that the parts share.

mod bare;
mod comparison;
mod error;
mod figures;
mod floor;
mod load;
mod parts;
mod postgres;
mod retail;
mod run;
mod shop;
mod shop_pair;
mod sizes;
mod stats;
mod table;

use clap::{Args, Parser, Subcommand};
use error::BenchError;
use parts::Name;
use std::path::PathBuf;
use std::process::ExitCode;

/// Measure the shop and its references
#[derive(Parser)]
#[command(name = "bench", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Start a temporary shop, measure the parts (all by default), and stop it
    ///
    /// Tables go to stdout, and progress to stderr.
    Run(Run),
    /// The bare server: reads its answers from stdin, ends when stdin is closed
    #[command(name = "__bare", hide = true)]
    Bare {
        #[arg(long)]
        port: u16,
    },
}

#[derive(Args)]
struct Run {
    /// Parts to measure
    #[arg(value_name = "PART")]
    parts: Vec<Name>,
    /// Number of rounds; the result is their median
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..))]
    rounds: u32,
    /// Length of each measurement in seconds; the rates of checkouts take twice as long
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u64).range(1..))]
    seconds: u64,
    /// Check that everything works: one round of one second, with little data
    #[arg(long, conflicts_with_all = ["rounds", "seconds"])]
    quick: bool,
    /// Directory of the shop's programs [default: target/release of the repository]
    #[arg(long, env = "BIN_DIR", value_name = "DIR")]
    programs: Option<PathBuf>,
    /// Directory with another build of `bookend`, to compare with
    #[arg(long, value_name = "DIR")]
    baseline: Option<PathBuf>,
    /// Directory for temporary data, on the disk to be measured; removed at the end [default: target]
    #[arg(long, value_name = "DIR")]
    scratch: Option<PathBuf>,
}

fn main() -> ExitCode {
    let done = match Cli::parse().command {
        Command::Bare { port } => bare::serve(port),
        Command::Run(options) => measure(options),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("bench: {error}");
            ExitCode::FAILURE
        }
    }
}

fn measure(options: Run) -> Result<(), BenchError> {
    use error::While;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build();
    let runtime = runtime.during("starting")?;
    runtime.block_on(async {
        // Dropping the run stops all processes that it started.
        tokio::select! {
            done = run::run(options) => done,
            signal = run::wait_for_stop_signal() => signal,
        }
    })
}
