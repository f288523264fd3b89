//! Backup and restore of a shop with many orders, compared with a new shop. A restore takes long, so there is one round.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::retail::RetailShop;
use crate::shop_pair::{PairValues, ShopPair};
use crate::stats::float;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// Interval for reading the memory of a command.
const POLL: Duration = Duration::from_millis(10);
const MEBIBYTE: f64 = 1024.0 * 1024.0;

/// The cost of a command.
struct Cost {
    seconds: f64,
    mebibytes: f64,
}

struct ShopCosts {
    backup: Cost,
    restore: Cost,
    file_mebibytes: f64,
}

pub(super) async fn measure(setting: &Setting, shops: &ShopPair) -> Result<Vec<Figure>, BenchError> {
    let old = measure_shop(setting, &shops.old).await?;
    let new = measure_shop(setting, &shops.new).await?;
    let figure = |what: &str, unit, value: fn(&ShopCosts) -> f64| {
        PairValues { old: vec![value(&old)], new: vec![value(&new)] }.figure(what, unit)
    };
    Ok(vec![
        figure("backup, time", Unit::Seconds, |costs| costs.backup.seconds),
        figure("backup, peak memory", Unit::Mebibytes, |costs| costs.backup.mebibytes),
        figure("size of the file", Unit::Mebibytes, |costs| costs.file_mebibytes),
        figure("restore, time", Unit::Seconds, |costs| costs.restore.seconds),
        figure("restore, peak memory", Unit::Mebibytes, |costs| costs.restore.mebibytes),
    ])
}

async fn measure_shop(setting: &Setting, retail: &RetailShop) -> Result<ShopCosts, BenchError> {
    let scratch = || TempDir::new_in(&setting.place.scratch).during("making a directory");
    let backups = scratch()?;
    let backup = run(setting, retail.shop.folder(), "backup", backups.path()).await?;
    let file = only_file(backups.path())?;
    let file_mebibytes = float(fs::metadata(&file).during("reading the backup")?.len()) / MEBIBYTE;
    // A restore refuses while the original runs.
    retail.shop.down()?;
    let restore = run(setting, scratch()?.path(), "restore", &file).await;
    retail.shop.up().await?;
    retail.wait_until_idle().await?;
    Ok(ShopCosts { backup, restore: restore?, file_mebibytes })
}

fn only_file(directory: &Path) -> Result<PathBuf, BenchError> {
    let entry = fs::read_dir(directory).during("looking for the backup")?.flatten().next();
    entry.map(|entry| entry.path()).ok_or_else(|| BenchError::new("the backup wrote no file"))
}

/// Runs a command of `bookend` in this folder, and returns its cost.
async fn run(setting: &Setting, folder: &Path, name: &str, argument: &Path) -> Result<Cost, BenchError> {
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
    Ok(Cost { seconds: began.elapsed().as_secs_f64(), mebibytes: peak })
}

/// Returns the most memory that a running process has had.
fn peak_mebibytes(pid: u32) -> Option<f64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.split_whitespace().next()?.parse::<f64>().ok()? / 1024.0)
}
