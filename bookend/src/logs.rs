//! `bookend logs`: the logs of the replicas, through `tail`. Those of other machines are copied first.

use crate::out::warn;
use crate::shop::{Shop, failed};
use serve::command_line::Fatal;
use std::fs;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

/// Time between two copies of the logs of other machines.
const FETCH_INTERVAL: Duration = Duration::from_secs(1);

/// Shows the end of one log, or of all.
///
/// # Errors
/// Also if a machine can't be reached, after the copies of its logs have been shown. With `follow`, that is a warning.
pub(crate) async fn logs(shop: &Shop, replica: Option<&str>, follow: bool) -> Result<(), Fatal> {
    let roster = shop.roster().ok();
    let machines = match replica {
        Some(replica) => replica.parse().ok().and_then(|name| shop.machine_of(&name)).into_iter().collect(),
        None => roster.as_ref().map(|roster| shop.other_machines(roster)).unwrap_or_default(),
    };
    let fetch = async || -> Vec<String> {
        let Some(roster) = &roster else { return Vec::new() };
        shop.fetch_logs(roster, &machines).await.iter().map(Fatal::to_string).collect()
    };
    let mut errors = fetch().await;
    if follow {
        errors.iter().for_each(warn);
    }
    let directory = shop.paths.logs();
    let files = fs::read_dir(&directory).into_iter().flatten().flatten().map(|entry| entry.path());
    let mut files: Vec<PathBuf> = files.filter(|file| file.extension().is_some_and(|kind| kind == "log")).collect();
    files.sort();
    let is_selected =
        |file: &&PathBuf| replica.is_none_or(|replica| file.file_stem().is_some_and(|name| name == replica));
    let selected: Vec<&PathBuf> = files.iter().filter(is_selected).collect();
    if selected.is_empty() {
        let names: Vec<_> =
            files.iter().filter_map(|file| file.file_stem()).map(|name| name.to_string_lossy()).collect();
        let of = replica.map(|replica| format!(" of {replica}")).unwrap_or_default();
        let others = if names.is_empty() { String::new() } else { format!(", only of {}", names.join(" ")) };
        return Err(Fatal::Failed(format!("there is no log{of} in {}{others}", directory.display())));
    }
    let mut tail = Command::new("tail");
    if follow {
        tail.args(["-n", "20", "-F"])
    } else {
        tail.args(["-n", "200"])
    };
    tail.args(selected);
    if errors.is_empty() && (machines.is_empty() || !follow) {
        return Err(failed(tail.exec()));
    }
    let mut tail = tokio::process::Command::from(tail).kill_on_drop(true).spawn().map_err(failed)?;
    if !follow {
        tail.wait().await.map_err(failed)?;
        return Err(Fatal::Failed(format!("the newest lines are missing: {}", errors.join("\n"))));
    }
    let keep_fetching = async {
        loop {
            tokio::time::sleep(FETCH_INTERVAL).await;
            let latest = fetch().await;
            latest.iter().filter(|error| !errors.contains(error)).for_each(warn);
            errors = latest;
        }
    };
    tokio::select! {
        () = keep_fetching => {}
        ended = tail.wait() => drop(ended.map_err(failed)?),
    }
    Ok(())
}
