//! Backup and restore of a shop with very many orders, compared with a shop that has a tenth of them.

use super::Setting;
use super::desk::place_orders;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Goal, Unit};
use crate::shop::Shop;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The factor between the two shops. A cost that grows with the data may grow by as much.
const FACTOR: u32 = 10;
/// Interval for reading the memory of a command.
const POLL: Duration = Duration::from_millis(10);
const MEBIBYTE: f64 = 1024.0 * 1024.0;

/// The cost of a command in each round.
#[derive(Default)]
struct Costs {
    seconds: Vec<f64>,
    mebibytes: Vec<f64>,
}

/// The costs of one shop.
#[derive(Default)]
struct ShopCosts {
    backup: Costs,
    restore: Costs,
    file_mebibytes: Vec<f64>,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let (few, many) = (setting.sizes.orders, setting.sizes.orders * FACTOR);
    let (small, large) = (measure_shop(setting, few).await?, measure_shop(setting, many).await?);
    let figure = |what: &str, unit, with_many, with_few| {
        let figure =
            Figure::beside(format!("{what} with {many} orders"), unit, with_many, format!("with {few}"), with_few);
        figure.aims(Goal::AtMost(FACTOR.into()))
    };
    Ok(vec![
        figure("backup, time", Unit::Seconds, large.backup.seconds, small.backup.seconds),
        figure("backup, peak memory", Unit::Mebibytes, large.backup.mebibytes, small.backup.mebibytes),
        figure("size of the file", Unit::Mebibytes, large.file_mebibytes, small.file_mebibytes),
        figure("restore, time", Unit::Seconds, large.restore.seconds, small.restore.seconds),
        figure("restore, peak memory", Unit::Mebibytes, large.restore.mebibytes, small.restore.mebibytes),
    ])
}

async fn measure_shop(setting: &Setting, orders: u32) -> Result<ShopCosts, BenchError> {
    let scratch = || TempDir::new_in(&setting.place.scratch).during("making a directory");
    let shop = Shop::open_with(&setting.place, &["cartA", "cartB", "cartC"]).await?;
    let http = web_client::plain().timeout(Duration::from_secs(30)).build().during("making an HTTP client")?;
    place_orders(&http, &shop, orders).await?;
    // The frontend indexes the new customers for a while, which would compete for the processors.
    shop.stop("frontend").await?;
    let (mut costs, mut backups) = (ShopCosts::default(), Vec::new());
    for _ in setting.rounds() {
        let directory = scratch()?;
        let folder = shop.data().with_file_name("");
        costs.backup.run(setting, &folder, "backup", directory.path()).await?;
        let file = only_file(directory.path())?;
        #[expect(clippy::cast_precision_loss, reason = "a file has far less than 2^52 bytes")]
        costs.file_mebibytes.push(fs::metadata(&file).during("reading the backup")?.len() as f64 / MEBIBYTE);
        backups.push((directory, file));
    }
    shop.close();
    for (_, (_, file)) in setting.rounds().zip(&backups) {
        costs.restore.run(setting, scratch()?.path(), "restore", file).await?;
    }
    Ok(costs)
}

fn only_file(directory: &Path) -> Result<PathBuf, BenchError> {
    let entry = fs::read_dir(directory).during("looking for the backup")?.flatten().next();
    entry.map(|entry| entry.path()).ok_or_else(|| BenchError::new("the backup wrote no file".to_owned()))
}

impl Costs {
    /// Runs a command of `bookend` in this folder, and records its cost.
    async fn run(&mut self, setting: &Setting, folder: &Path, name: &str, argument: &Path) -> Result<(), BenchError> {
        let mut command = tokio::process::Command::from(setting.place.program.command());
        command.arg(name).arg(argument).current_dir(folder).env_remove("ENV_CFG").env_remove("DATA_DIR");
        let began = Instant::now();
        let mut child = command.stdin(Stdio::null()).stdout(Stdio::null()).kill_on_drop(true).spawn().during(name)?;
        let mut peak = 0.0;
        let status = loop {
            peak = child.id().and_then(peak_mebibytes).unwrap_or(peak);
            if let Ok(status) = tokio::time::timeout(POLL, child.wait()).await {
                break status.during(name)?;
            }
        };
        if !status.success() {
            return Err(BenchError::new(format!("bookend {name} ended with {status}")));
        }
        self.seconds.push(began.elapsed().as_secs_f64());
        self.mebibytes.push(peak);
        Ok(())
    }
}

/// Returns the most memory that a running process has had.
fn peak_mebibytes(pid: u32) -> Option<f64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.split_whitespace().next()?.parse::<f64>().ok()? / 1024.0)
}
