//! The command line.

use crate::error::{ChaosError, While as _};
use crate::judge::Verdict;
use crate::losses::{self, Store};
use crate::outcome::Outcome;
use crate::run::{Plan, run};
use crate::watch::Progress;
use crate::{report, schedule};
use clap::Parser;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

/// Run a temporary shop under faults while customers buy, pay, spend gift cards and write lists, then check every promise of the shop
///
/// Exit status: 0 when every promise held; 1 when one did not, or the run failed; 2 for wrong use. Ctrl-C ends a run early,
/// with its report. Faults: links cut, blackholed, slow, one-way or half open; kill -9; SIGSTOP; old data restored; a
/// second process on the same data; a copy that writes with the same identity; a full disk (a mounted one if this program
/// may mount, otherwise a size limit of the database); a clock that is an hour ahead (needs a C compiler); lost answers,
/// stored errors, silence and refusals of a simulated payment provider. A second shop, on one machine, has its whole disk
/// filled and its clock set back and ahead.
#[derive(Parser)]
#[command(name = "chaos", version)]
struct Cli {
    /// Length of the run in minutes, 0.2 to 1440
    #[arg(long, value_name = "N", default_value_t = 2.0)]
    minutes: f64,
    /// Seed of the plan; the same seed and length give the same plan [default: random]
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Print the plan and exit
    #[arg(long)]
    plan: bool,
    /// Instead of those faults, lose a stand-in's disk and a whole machine, and restore the shop, while a bookseller trades
    #[arg(long, conflicts_with = "plan")]
    losses: bool,
    /// With --losses: keep the shop's data in PostgreSQL, which must be installed
    #[arg(long, requires = "losses")]
    postgres: bool,
    /// Directory of the report: page, figures as JSON, ledgers and logs
    #[arg(long, value_name = "DIR", default_value = "chaos-report")]
    report: PathBuf,
    /// Directory of the shop's programs [default: that of this program]
    #[arg(long, value_name = "DIR", env = "BIN_DIR")]
    programs: Option<PathBuf>,
}

/// Allowed length of a run, in minutes.
const MINUTES: std::ops::RangeInclusive<f64> = 0.2..=1_440.0;

/// Runs the program.
pub fn main() -> ExitCode {
    let cli = Cli::parse();
    if !MINUTES.contains(&cli.minutes) {
        eprintln!("chaos: --minutes is {}, but must be from {} to {}", cli.minutes, MINUTES.start(), MINUTES.end());
        return ExitCode::from(2);
    }
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build();
    let done = runtime.during("starting").and_then(|runtime| runtime.block_on(execute(cli)));
    match done {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("chaos: {error}");
            ExitCode::FAILURE
        }
    }
}

async fn execute(cli: Cli) -> Result<bool, ChaosError> {
    let programs = if let Some(programs) = cli.programs {
        programs
    } else {
        let me = std::env::current_exe().during("finding this program")?;
        me.parent().map(PathBuf::from).ok_or_else(|| ChaosError::new("the path of this program has no directory"))?
    };
    let seed = cli.seed.unwrap_or_else(|| rand::random::<u32>().into());
    let plan = Plan { seed, length: Duration::from_secs_f64(cli.minutes * 60.0), programs, report: cli.report };
    if cli.plan {
        print_plan(&plan);
        return Ok(true);
    }
    let interrupted = async {
        // Without a handler, Ctrl-C ends the process at once; that is acceptable too.
        if tokio::signal::ctrl_c().await.is_err() {
            std::future::pending::<()>().await;
        }
    };
    if cli.losses {
        println!("seed {seed}; the replicas' logs go to {}", plan.report.display());
        let store = if cli.postgres { Store::Postgres } else { Store::Sqlite };
        let verdict = tokio::select! {
            verdict = losses::run(&plan, store) => verdict?,
            () = interrupted => return Err(ChaosError::new("interrupted")),
        };
        print_verdict(&verdict);
        return Ok(verdict.holds());
    }
    let outcome = run(&plan, Progress::Shown, interrupted).await?;
    print_outcome(&outcome);
    let page = report::write(&plan.report, &outcome)?;
    println!("\nReport: {}", page.display());
    Ok(outcome.verdict.holds())
}

fn print_plan(plan: &Plan) {
    for spell in schedule::plan(plan.seed, u64::try_from(plan.length.as_millis()).unwrap_or(u64::MAX)) {
        let s = |ms: u64| format!("{}.{} s", ms / 1000, ms % 1000 / 100);
        println!("{:>8} to {:>8}  {}", s(spell.from_ms), s(spell.to_ms), spell.fault);
    }
}

/// Prints the outcome to the terminal.
fn print_outcome(outcome: &Outcome) {
    use crate::inject::Outcome as Result;
    let tally = &outcome.tally;
    println!("\nseed {}, {:.0} s, {} faults", outcome.seed, outcome.seconds, outcome.deeds.len());
    println!(
        "{} requests: {} purchases, {} lookups, {} deliveries, {} refused, {} temporary errors, {} without an answer",
        tally.requests, tally.bought, tally.looked_up, tally.delivered, tally.refused, tally.not_now, tally.silent
    );
    let lists = &outcome.lists;
    println!(
        "{} requests about lists: {} writes, {} reads, {} refused, {} without a definite answer",
        lists.requests, lists.stored, lists.shown, lists.refused, lists.unknown
    );
    println!("{}", outcome.payments);
    for deed in &outcome.deeds {
        match &deed.result {
            Result::Skipped(reason) => println!("skipped: {} ({reason})", deed.spell.fault),
            Result::Failed(reason) => println!("failed: {} ({reason})", deed.spell.fault),
            Result::Done | Result::Noticed(_) | Result::Unnoticed(_) => {}
        }
    }
    for retirement in &outcome.retirements {
        let names: Vec<&str> = retirement.replicas.iter().map(|replica| replica.as_str()).collect();
        let (names, s) = (names.join(" "), retirement.from_ms / 1000);
        println!(
            "{}: catalog retire {names}, after {s} s: {}",
            if retirement.done { "done" } else { "failed" },
            retirement.says
        );
    }
    print_verdict(&outcome.verdict);
}

fn print_verdict(verdict: &Verdict) {
    println!();
    for check in &verdict.checks {
        println!("{}  {}: {}", if check.held { "passed" } else { "FAILED" }, check.says, check.detail);
    }
    println!();
    for count in &verdict.counts {
        println!("{:>8}  {}", count.count, count.says);
    }
}
