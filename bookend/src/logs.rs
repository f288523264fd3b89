//! `bookend logs`: the logs of the replicas. Those of other machines are copied first.

mod line;
mod request;
mod tail;

use crate::out::{say, warn};
use crate::shop::{Shop, failed, failed_at};
use clap::Args;
use serve::command_line::{Fatal, Listing};
use serve::request_id::RequestId;
use std::fs;
use std::io::{self, IsTerminal as _};
use std::path::PathBuf;
use std::time::Duration;
use tail::Tail;

/// Time between two copies of the logs of other machines.
const FETCH_INTERVAL: Duration = Duration::from_secs(1);
/// Time between two looks for new lines.
const POLL: Duration = Duration::from_millis(250);

#[derive(Args)]
pub(crate) struct LogsArgs {
    /// Show only this replica, such as catalogB
    replica: Option<String>,
    /// Show new lines as they are written
    #[arg(short, long)]
    follow: bool,
    /// How many lines to show; in a pipe, this many of each log [default: 200, or 20 with --follow]
    #[arg(short = 'n', long, value_name = "NUMBER")]
    lines: Option<usize>,
    /// Show the lines of one request, whose id is in the header X-Request-Id, in readable form and in time order
    ///
    /// To see every step of a purchase, open the shop with `RUST_LOG=info,purchase=debug`, or use `bookend demo`.
    #[arg(long, value_name = "ID", conflicts_with_all = ["follow", "lines"])]
    request: Option<RequestId>,
}

/// Shows the end of one log, or of all.
///
/// # Errors
/// Also if a machine can't be reached, after the copies of its logs have been shown. With `follow`, that is a warning.
pub(crate) async fn logs(shop: &Shop, arguments: &LogsArgs) -> Result<(), Fatal> {
    let replica = arguments.replica.as_deref();
    let follow = arguments.follow;
    let roster = shop.roster().ok();
    let machines = match replica {
        Some(replica) => replica.parse().ok().and_then(|name| shop.machine_of(&name)).into_iter().collect(),
        None => roster.as_ref().map_or_default(|roster| shop.other_machines(roster)),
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
    let selected: Vec<PathBuf> = files.iter().filter(is_selected).cloned().collect();
    if selected.is_empty() {
        let names: Vec<_> =
            files.iter().filter_map(|file| file.file_stem()).map(|name| name.to_string_lossy()).collect();
        let of = replica.map_or_default(|replica| format!(" for {replica}"));
        let others =
            if names.is_empty() { String::new() } else { format!(". There are logs for {}", names.join(", ")) };
        return Err(Fatal::Failed(format!("there is no log{of} in {}{others}", directory.display())));
    }
    if let Some(id) = &arguments.request {
        errors.iter().for_each(warn);
        return print_request(id, &selected);
    }
    let lines = arguments.lines.unwrap_or(if follow { 20 } else { 200 });
    let mut tail = Tail::new(selected, lines).map_err(failed)?;
    print(&mut tail, lines, follow).map_err(failed)?;
    if !follow {
        let is_complete = errors.is_empty();
        return if is_complete {
            Ok(())
        } else {
            Err(failed(format!("the newest lines are missing: {}", errors.join("\n"))))
        };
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
        result = keep_printing(tail) => result.map_err(failed),
        () = keep_fetching => Ok(()),
    }
}

fn print_request(id: &RequestId, files: &[PathBuf]) -> Result<(), Fatal> {
    let read = |file: &PathBuf| {
        let older = fs::read(file.with_extension("log.1")).unwrap_or_default();
        let text = [older, fs::read(file).map_err(failed_at(file))?].concat();
        let name = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        Ok((name, String::from_utf8_lossy(&text).into_owned()))
    };
    let lines = request::follow(id.as_str(), &files.iter().map(read).collect::<Result<Vec<_>, Fatal>>()?);
    if lines.is_empty() {
        return Err(failed(format!(
            "no log has a line about request {id}. Check the id. Successful purchases are logged only in `bookend demo`, and in a \
             shop that was opened with RUST_LOG=info,purchase=debug"
        )));
    }
    lines.iter().for_each(say);
    Ok(())
}

async fn keep_printing(mut tail: Tail) -> io::Result<()> {
    loop {
        print(&mut tail, usize::MAX, true)?;
        tokio::time::sleep(POLL).await;
    }
}

/// Prints what is new: at most `limit` readable lines for a person, or the files as they are for a program.
fn print(tail: &mut Tail, limit: usize, follow: bool) -> io::Result<()> {
    let output = &mut Listing::default();
    if io::stdout().is_terminal() { tail.print_readable(limit, follow, output) } else { tail.print(output) }
}
