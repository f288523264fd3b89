//! Runs the parts one after the other, prints their tables and stores the results.

use crate::error::{BenchError, While};
use crate::figures::Part;
use crate::parts::{self, Name, Setting};
use crate::postgres::Install;
use crate::publish::Page;
use crate::shop::ShopPaths;
use crate::{Run, table};
use launch::Program;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::signal::unix::{SignalKind, signal};

/// Entries that a replica misses while it is stopped, normally and with `--quick`.
const MISSED: u64 = 100_000;
const QUICK_MISSED: u64 = 2_000;
/// Titles of a large shop, normally and with `--quick`.
const TITLES: u64 = 1_000_000;
const QUICK_TITLES: u64 = 5_000;
/// Orders of a large shop, normally and with `--quick`.
const ORDERS: u32 = 20_000;
const QUICK_ORDERS: u32 = 2_000;

/// Measures the requested parts. If one fails, the others are still measured.
pub(crate) async fn run(options: Run) -> Result<(), BenchError> {
    let Run { parts, rounds, seconds, figures, quick, programs, scratch } = options;
    let (rounds, seconds) = if quick { (1, 1) } else { (rounds, seconds) };
    let parts = if parts.is_empty() { Name::ALL.to_vec() } else { parts };
    let repository = repository()?;
    // Checks the page before the measurements, which take minutes.
    let figures = figures.unwrap_or_else(|| repository.join("docs/figures.md"));
    let page = if quick { None } else { Some(Page::open(&figures, &parts)?) };
    let scratch = scratch.unwrap_or_else(|| repository.join("target"));
    fs::create_dir_all(&scratch).during(format!("making {}", scratch.display()))?;
    let programs = absolute(&programs.unwrap_or_else(|| repository.join("target/release")))?;
    let program = Program::in_directory(&programs).during("looking for the program of the shop")?;
    let place = ShopPaths { program, scratch: absolute(&scratch)? };
    let postgres = Install::find();
    if postgres.is_none() && parts.contains(&Name::Sale) {
        eprintln!("PostgreSQL is not installed (Debian: apt-get install postgresql): its figures are skipped");
    }
    let (missed, titles) = if quick { (QUICK_MISSED, QUICK_TITLES) } else { (MISSED, TITLES) };
    let orders = if quick { QUICK_ORDERS } else { ORDERS };
    let setting = Setting { place, rounds, span: Duration::from_secs(seconds), missed, titles, orders, postgres };
    let mut failed = Vec::new();
    for name in parts {
        eprintln!("{name}:");
        match parts::measure(name, &setting).await {
            Ok(figures) => {
                let part = Part { name: name.to_string(), machine: machine(), rounds, seconds, figures };
                println!("## {name}\n\n{}", table::table(&part));
                if let Some(page) = &page {
                    page.take(part)?;
                }
            }
            Err(error) => {
                eprintln!("  {error}");
                failed.push(name.to_string());
            }
        }
    }
    if failed.is_empty() { Ok(()) } else { Err(BenchError::new(format!("not measured: {}", failed.join(", ")))) }
}

/// Waits for a signal to stop, and returns it as an error.
pub(crate) async fn wait_for_stop_signal() -> Result<(), BenchError> {
    let (mut interrupt, mut terminate) =
        (signal(SignalKind::interrupt()).during("listening")?, signal(SignalKind::terminate()).during("listening")?);
    tokio::select! {
        _ = interrupt.recv() => {}
        _ = terminate.recv() => {}
    }
    Err(BenchError::new("stopped early, with all processes of the run"))
}

fn repository() -> Result<PathBuf, BenchError> {
    absolute(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."))
}

fn absolute(path: &Path) -> Result<PathBuf, BenchError> {
    path.canonicalize().during(format!("looking for {}", path.display()))
}

/// Describes the machine: its processor and number of threads.
fn machine() -> String {
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let processors = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = processors.lines().find_map(|line| line.strip_prefix("model name")?.split_once(':'));
    let model = model.map_or("an unknown processor", |(_, name)| name.trim());
    format!("{threads} threads of {model}")
}
