//! The command line.

use crate::error::ClientError;
use crate::expect::Expectation;
use crate::outcome::{Load, Outcome};
use crate::plan::{Faults, Plan, Scenario};
use crate::progress::Progress;
use crate::shop::Shop;
use crate::{report, run};
use anstream::{eprintln, print, println};
use clap::{ArgGroup, Args, CommandFactory as _, Parser, Subcommand, error::ErrorKind};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

/// Run a load test against the shop: throughput, latency, and an audit of every order
#[derive(Parser)]
#[command(name = "client", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run one scenario; the result table goes to stdout, progress to stderr
    ///
    /// Exit status: 0 for success; 1 when the audit failed (a unit sold twice, a confirmed order missing), an expectation
    /// was not met, or the run failed; 2 for a usage error. Ctrl-C ends a run early, with its report. Don't restock while it
    /// runs: the audit would fail.
    Run(Box<Run>),
}

#[derive(Args)]
#[command(group = ArgGroup::new("load").args(["clients", "rate"]))]
struct Run {
    /// What the customers do
    scenario: Scenario,
    /// URL of the shop
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8010")]
    target: String,
    /// Closed loop: number of clients, each of which sends its next request after the answer [default: 16; experiments: 1]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=20_000))]
    clients: Option<u32>,
    /// Open loop: arrivals a second, independent of the answers; latency counts from the planned start
    #[arg(long, value_name = "R", value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    rate: Option<u32>,
    /// Length of the measurement in seconds
    #[arg(long, value_name = "S", default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    seconds: u64,
    /// Length of the warm-up before it, in seconds
    #[arg(long, value_name = "S", default_value_t = 2, value_parser = clap::value_parser!(u64).range(0..=3_600))]
    warm_up: u64,
    /// Seed for all random choices; the report shows it [default: random]
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Directory for the report: an HTML page and a JSON file
    #[arg(long, value_name = "DIR", default_value = "client-report")]
    report: PathBuf,
    /// Print the table without writing a report
    #[arg(long, conflicts_with = "report")]
    no_report: bool,
    /// Condition for exit status 0, such as 'p99<50ms', 'buy:failed<1' or 'per-second>1000'; can be repeated
    #[arg(long, value_name = "EXPR")]
    expect: Vec<Expectation>,
    /// Maximum number of titles to use, starting from the shop's first
    #[arg(long, value_name = "N", default_value_t = 10_000)]
    titles: u32,
    /// Title for `lookup` and `flash-sale` [default: the one with the most units]
    #[arg(long, value_name = "ID")]
    title: Option<u32>,
    /// Topic for `search` [default: the title's topic]
    #[arg(long)]
    topic: Option<String>,
    /// Replica that `failover` kills; if repeated, the kills are spread over the run [default: catalogA and orderA]
    #[arg(long, value_name = "REPLICA")]
    victim: Vec<String>,
    /// Script that runs the shop, for `failover`
    #[arg(long, value_name = "PATH", default_value = "./runme.sh")]
    runme: PathBuf,
    /// Allow a shop on another machine; use it only for a shop of your own
    #[arg(long)]
    elsewhere: bool,
}

/// Runs the program.
pub fn main() -> ExitCode {
    let Command::Run(options) = Cli::parse().command;
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build();
    let done = match runtime {
        Ok(runtime) => runtime.block_on(execute(*options)),
        Err(error) => Err(ClientError::during("starting", error)),
    };
    match done {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("client: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the scenario. Returns whether the audit passed and all expectations were met.
async fn execute(options: Run) -> Result<bool, ClientError> {
    let plan = options.plan();
    if !options.elsewhere && !Shop::at(&plan.target).await?.is_here() {
        let reason = "it is not on this machine. If the shop is yours, use --elsewhere";
        return Err(ClientError::during(format!("target {}", plan.target), reason));
    }
    let interrupted = async {
        // Without a handler, Ctrl-C ends the process at once; that is acceptable too.
        if tokio::signal::ctrl_c().await.is_err() {
            std::future::pending::<()>().await;
        }
    };
    let outcome = run(&plan, Progress::Shown, interrupted).await?;
    print!("{}", report::table(&outcome));
    if !options.no_report {
        written(&options.report, &outcome)?;
    }
    let missed: Vec<String> = options.expect.iter().filter_map(|expected| expected.missed(&outcome)).collect();
    for missed in &missed {
        eprintln!("Expectation not met: {missed}");
    }
    if !outcome.audit.holds() {
        eprintln!("The audit failed: see the report.");
    }
    Ok(missed.is_empty() && outcome.audit.holds())
}

fn written(directory: &Path, outcome: &Outcome) -> Result<(), ClientError> {
    let written = report::write(directory, outcome).map_err(|error| ClientError::new(error.to_string()))?;
    println!("\nReport: {} ({})", written.page.display(), written.json.display());
    Ok(())
}

impl Run {
    /// Returns the plan. Ends the process if the options conflict.
    fn plan(&self) -> Plan {
        let misuse = |reason: &str| -> ! { Cli::command().error(ErrorKind::ArgumentConflict, reason).exit() };
        if self.rate.is_some() && self.scenario.is_experiment() {
            misuse("an experiment generates its own load: use --clients, not --rate");
        }
        let fails = self.scenario == Scenario::Failover;
        if !fails && !self.victim.is_empty() {
            misuse("--victim works only with failover");
        }
        let usual = if self.scenario.is_experiment() { 1 } else { 16 };
        let victims =
            if self.victim.is_empty() { vec!["catalogA".into(), "orderA".into()] } else { self.victim.clone() };
        let faults = Faults { runme: self.runme.clone(), environment: Vec::new(), victims };
        Plan {
            scenario: self.scenario,
            target: self.target.trim_end_matches('/').to_owned(),
            load: self.rate.map_or(Load::Clients(self.clients.unwrap_or(usual)), Load::Rate),
            warm_up: Duration::from_secs(self.warm_up),
            span: Duration::from_secs(self.seconds),
            seed: self.seed.unwrap_or_else(|| rand::random::<u32>().into()),
            titles: self.titles.max(1) as usize,
            title: self.title,
            topic: self.topic.clone(),
            faults: fails.then_some(faults),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(line: &str) -> Plan {
        let words = ["client", "run"].into_iter().chain(line.split_whitespace());
        let Command::Run(run) = Cli::try_parse_from(words).unwrap_or_else(|error| panic!("{line}: {error}")).command;
        run.plan()
    }

    #[test]
    fn the_command_line_makes_sense() {
        Cli::command().debug_assert();
    }

    #[test]
    fn default_is_one_client_for_experiments_and_sixteen_otherwise() {
        assert_eq!(plan("hit-miss").load, Load::Clients(1));
        assert_eq!(plan("browse").load, Load::Clients(16));
        assert_eq!(plan("mixed --rate 500").load, Load::Rate(500));
        assert_eq!(plan("mixed --clients 4000 --target http://127.0.0.1:1/").target, "http://127.0.0.1:1");
    }

    #[test]
    fn only_a_failover_kills_replicas() {
        let victims = |line: &str| plan(line).faults.map(|faults| faults.victims);
        assert_eq!(victims("mixed"), None);
        assert_eq!(victims("failover"), Some(vec!["catalogA".to_owned(), "orderA".to_owned()]));
        assert_eq!(victims("failover --victim orderB"), Some(vec!["orderB".to_owned()]));
    }

    #[test]
    fn what_cannot_be_is_refused() {
        for line in
            ["flash", "mixed --clients 0", "mixed --clients 2 --rate 2", "mixed --seconds 0", "mixed --expect x"]
        {
            let words = ["client", "run"].into_iter().chain(line.split_whitespace());
            assert!(Cli::try_parse_from(words).is_err(), "{line}");
        }
    }
}
