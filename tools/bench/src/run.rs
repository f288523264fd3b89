//! Runs the parts one after the other, and prints their tables.

use crate::error::{BenchError, While};
use crate::parts::{self, Name, Setting};
use crate::postgres::Install;
use crate::shop::ShopPaths;
use crate::shop_pair::LazyShopPair;
use crate::sizes::Sizes;
use crate::{Run, table};
use clap::ValueEnum as _;
use launch::Program;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tokio::signal::unix::{SignalKind, signal};

/// Measures the requested parts. If one fails, the others are still measured.
pub(crate) async fn run(options: Run) -> Result<(), BenchError> {
    let Run { parts, rounds, seconds, quick, programs, baseline, scratch } = options;
    let (rounds, seconds) = if quick { (1, 1) } else { (rounds, seconds) };
    let parts = select_parts(&parts);
    let repository = repository()?;
    let scratch = scratch.unwrap_or_else(|| repository.join("target"));
    fs::create_dir_all(&scratch).during(format!("making {}", scratch.display()))?;
    let place = shop_paths(&programs.unwrap_or_else(|| repository.join("target/release")), &scratch)?;
    let baseline = baseline.map(|programs| shop_paths(&programs, &scratch)).transpose()?;
    let postgres = Install::find();
    if postgres.is_none() && parts.contains(&Name::Sale) {
        eprintln!("PostgreSQL is not installed (Debian: apt-get install postgresql): its figures are skipped");
    }
    let sizes = if quick { Sizes::QUICK } else { Sizes::FULL };
    let setting = Setting { place, baseline, rounds, span: Duration::from_secs(seconds), sizes, postgres };
    let shop_pair = LazyShopPair::default();
    let mut failed = Vec::new();
    println!("Rounds: {rounds}, of {seconds} s a measurement, on {}.\n", machine());
    for name in parts {
        eprintln!("{name}:");
        let began = Instant::now();
        let result = Box::pin(parts::measure(name, &setting, &shop_pair)).await;
        eprintln!("  {name} took {} s", began.elapsed().as_secs());
        match result {
            Ok(figures) => println!("## {name}\n\n{}", table::table(&figures)),
            Err(error) => {
                eprintln!("  {error}");
                failed.push(name.to_string());
            }
        }
    }
    if failed.is_empty() { Ok(()) } else { Err(BenchError::new(format!("not measured: {}", failed.join(", ")))) }
}

/// Returns the requested parts in the order in which they run; without a request, all of them.
fn select_parts(requested: &[Name]) -> Vec<Name> {
    Name::value_variants().iter().copied().filter(|name| requested.is_empty() || requested.contains(name)).collect()
}

fn shop_paths(programs: &Path, scratch: &Path) -> Result<ShopPaths, BenchError> {
    let program = Program::in_directory(&absolute(programs)?).during("looking for the program of the shop")?;
    Ok(ShopPaths { program, scratch: absolute(scratch)? })
}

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
