//! Monitoring of a run: which replicas are ready, whether this machine or its disk stalls, and the progress output.

use crate::closing::Report;
use crate::fault::{Replica, TimedFault};
use crate::outcome::Tally;
use crate::run_context::RunContext;
use crate::shop::Shop;
use indicatif::{ProgressBar, ProgressStyle};
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, IsTerminal as _, Write as _};
use std::path::Path;
use std::time::{Duration, Instant};

/// Time between two checks which replicas are ready.
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Timeout of a status request. A replica that takes longer counts as not ready.
const STATUS_TIMEOUT: Duration = Duration::from_millis(400);
/// Sleep time of the task that detects stalls of this machine.
const STALL_CHECK_INTERVAL: Duration = Duration::from_millis(20);
/// A sleep that lasts longer than this means that the machine stalled.
const MIN_STALL: Duration = Duration::from_millis(500);
/// Time between two writes that measure the disk.
const DISK_CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// A small write that takes longer than this means that the disk stalled: frontends give up a write to a list after 400 ms.
const MIN_DISK_STALL: Duration = Duration::from_millis(200);
/// Seconds between two plain lines.
const PLAIN_INTERVAL_S: u64 = 5;

/// Whether a run prints its progress to stderr.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// One changing line on a terminal, plain lines elsewhere.
    Shown,
    Silent,
}

/// The replicas that were ready at each check, with its time in milliseconds since the run began.
pub(crate) type Looks = Mutex<Vec<(u64, BTreeSet<Replica>)>>;

/// Records which replicas are ready, until it is dropped.
pub(crate) async fn watches(shop: &Shop, run_context: &RunContext, looks: &Looks) {
    loop {
        let at_ms = run_context.now_ms();
        let reports = futures::future::join_all(Replica::ALL.map(|replica| shop.report(replica, STATUS_TIMEOUT))).await;
        let is_ready = |report: Option<Report>| report.is_some_and(|report| report.ready);
        let ready = Replica::ALL.into_iter().zip(reports).filter_map(|(at, report)| is_ready(report).then_some(at));
        looks.lock().push((at_ms, ready.collect()));
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Records the seconds in which this machine or the disk of `directory` stalled, until it is dropped.
pub(crate) async fn detect_stalls(run_context: &RunContext, directory: &Path, stalled: &Mutex<BTreeSet<usize>>) {
    let record = |from_ms: u64| {
        let seconds = from_ms / 1000..=run_context.now_ms() / 1000;
        let mut stalled = stalled.lock();
        stalled.extend(seconds.filter_map(|second| usize::try_from(second).ok()));
    };
    let machine = async {
        loop {
            let (began, from_ms) = (Instant::now(), run_context.now_ms());
            tokio::time::sleep(STALL_CHECK_INTERVAL).await;
            if began.elapsed() > MIN_STALL {
                record(from_ms);
            }
        }
    };
    let disk = async {
        loop {
            let (began, from_ms, file) = (Instant::now(), run_context.now_ms(), directory.join("disk-check"));
            // A write that fails says nothing about the speed.
            drop(tokio::task::spawn_blocking(move || write_to_disk(&file)).await);
            if began.elapsed() > MIN_DISK_STALL {
                record(from_ms);
            }
            tokio::time::sleep(DISK_CHECK_INTERVAL).await;
        }
    };
    tokio::join!(machine, disk);
}

fn write_to_disk(path: &Path) -> io::Result<()> {
    let mut file = File::create(path)?;
    file.write_all(b"x")?;
    file.sync_data()
}

/// Prints a message before the customers begin.
pub(crate) fn says(progress: Progress, words: &str) {
    if progress == Progress::Shown {
        eprintln!("{words}");
    }
}

/// Prints the progress every second. `plan` has the planned faults.
pub(crate) async fn tells(progress: Progress, run_context: &RunContext, plan: &[TimedFault], looks: &Looks) {
    if progress == Progress::Silent {
        return std::future::pending().await;
    }
    let line = io::stderr().is_terminal().then(|| {
        let line = ProgressBar::new_spinner();
        line.set_style(ProgressStyle::with_template("{wide_msg}").unwrap_or_else(|_| ProgressStyle::default_spinner()));
        line
    });
    let (mut read, mut all) = (0, Tally::default());
    for second in 1..=u64::MAX {
        tokio::time::sleep_until((run_context.began + Duration::from_secs(second)).into()).await;
        let before = all;
        run_context.ledger.since(read, |entries| {
            read += entries.len();
            for entry in entries {
                all.add(entry);
            }
        });
        let words = words(run_context, plan, looks, all, all.bought - before.bought);
        match &line {
            Some(line) => line.set_message(words),
            None if second % PLAIN_INTERVAL_S == 0 => eprintln!("{words}"),
            None => {}
        }
    }
}

fn words(run_context: &RunContext, plan: &[TimedFault], looks: &Looks, all: Tally, bought: u64) -> String {
    let now = run_context.now_ms();
    let looks = looks.lock();
    let ready = looks.last().map_or_default(|(_, ready)| ready.clone());
    drop(looks);
    let away: Vec<&str> = Replica::ALL.iter().filter(|at| !ready.contains(at)).map(|at| at.as_str()).collect();
    let up = if away.is_empty() { "all ready".to_owned() } else { format!("not ready: {}", away.join(" ")) };
    let lately = |spell: &&TimedFault| spell.from_ms <= now && now < spell.to_ms.max(spell.from_ms + 1_000);
    let faults: Vec<String> = plan.iter().filter(lately).map(|spell| spell.fault.to_string()).collect();
    let faults = if faults.is_empty() { "no fault".to_owned() } else { faults.join("; ") };
    format!("{:4} s  {bought:4} purchases/s  {:5} failed  {up}  |  {faults}", now / 1000, all.failed())
}
