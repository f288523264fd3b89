//! Runs the parts one after the other, prints their tables and stores the results.

use crate::error::{BenchError, While};
use crate::figures::Part;
use crate::parts::{self, Name, Setting};
use crate::postgres::Install;
use crate::publish::Page;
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
    let Run { parts, rounds, seconds, figures, quick, programs, baseline, scratch } = options;
    let (rounds, seconds) = if quick { (1, 1) } else { (rounds, seconds) };
    let parts = select_parts(&parts, baseline.is_some());
    let repository = repository()?;
    // Checks the page before the measurements, which take minutes.
    let figures = figures.unwrap_or_else(|| repository.join("target/figures.md"));
    let page = if quick { None } else { Some(Page::open(&figures, &parts)?) };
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
    for name in parts {
        eprintln!("{name}:");
        let began = Instant::now();
        let result = Box::pin(parts::measure(name, &setting, &shop_pair)).await;
        eprintln!("  {name} took {} s", began.elapsed().as_secs());
        match result {
            Ok(figures) => {
                let part = Part { name: name.to_string(), machine: machine(), rounds, seconds, figures };
                println!("## {name}\n\n{}\n{}\n", table::table(&part), table::conditions([&part]));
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

/// Returns the requested parts in the order in which they run; without a request, all that can be measured.
fn select_parts(requested: &[Name], has_baseline: bool) -> Vec<Name> {
    let is_selected = |name: &Name| match requested {
        [] => has_baseline || *name != Name::Baseline,
        _ => requested.contains(name),
    };
    Name::value_variants().iter().copied().filter(is_selected).collect()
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
