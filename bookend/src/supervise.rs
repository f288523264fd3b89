//! A replica's supervisor: a process that starts the replica, and restarts it when it ends.
//!
//! Its output is the replica's log. SIGTERM stops both; SIGCONT ends a delay before a restart. A replica that ends with
//! status 2 is not restarted: its configuration has to be changed first. No full disk ends a supervisor.

use crate::shop::{Shop, failed, failed_at};
use config::ReplicaName;
use domain::calendar::timestamp;
use launch::{Program, RestartDelay, Signal, rotate_log, send_signal};
use serve::clock;
use serve::command_line::Fatal;
use std::convert::Infallible;
use std::fs::File;
use std::os::fd::AsFd as _;
use std::os::unix::process::CommandExt as _;
use std::process::ExitStatus;
use std::time::{Duration, Instant};
use tokio::process::Child;
use tokio::signal::unix::{Signal as Signals, SignalKind, signal};

/// Interval for polling a replica that another process started.
const POLL: Duration = Duration::from_millis(200);
/// Time between two looks at the log and the files with process ids.
const FILE_INTERVAL: Duration = Duration::from_secs(3);

/// Replaces this process with the replica (`exec`).
pub(crate) fn run_alone(shop: &Shop, name: &ReplicaName) -> Result<(), Fatal> {
    detach();
    shop.run_dir.write_replica(name, std::process::id()).map_err(failed)?;
    Err(failed(shop.configure(&mut shop.program.serve(name)).exec()))
}

/// Runs the replica until SIGTERM.
pub(crate) async fn supervise(shop: &Shop, name: &ReplicaName) -> Result<(), Fatal> {
    detach();
    let mut terminate = signal(SignalKind::terminate()).map_err(failed)?;
    let mut wake = signal(SignalKind::from_raw(Signal::CONT.as_raw())).map_err(failed)?;
    shop.run_dir.write_supervisor(name, std::process::id()).map_err(failed)?;
    let supervision = async {
        Ok::<_, Fatal>(
            adopt(shop, name, &mut terminate).await || keep_running(shop, name, &mut terminate, &mut wake).await?,
        )
    };
    let is_stopped = tokio::select! {
        is_stopped = supervision => is_stopped?,
        never = keep_files(shop, name) => match never {},
        never = crate::update::follow_up(shop) => match never {},
    };
    if is_stopped {
        shop.run_dir.forget(name);
    }
    Ok(())
}

/// Limits the log, and writes the supervisor's id again if a full disk has not taken it.
async fn keep_files(shop: &Shop, name: &ReplicaName) -> Infallible {
    let log = std::io::stdout().as_fd().try_clone_to_owned().map(File::from);
    loop {
        tokio::time::sleep(FILE_INTERVAL).await;
        if let Ok(log) = &log {
            rotate_log(log, &shop.log_of(name));
        }
        drop(shop.run_dir.write_supervisor(name, std::process::id()));
    }
}

/// Restarts the replica whenever it exits. Returns true after SIGTERM, and false after exit status 2.
async fn keep_running(
    shop: &Shop,
    name: &ReplicaName,
    terminate: &mut Signals,
    wake: &mut Signals,
) -> Result<bool, Fatal> {
    let mut delay = RestartDelay::default();
    loop {
        let began = Instant::now();
        let outcome = match start(shop, name) {
            Err(error) => format!("could not start ({error})"),
            Ok(mut child) => {
                let status = tokio::select! {
                    status = wait(shop, name, &mut child) => status?,
                    _ = terminate.recv() => return stop(child).await.map(|()| true),
                };
                if status.code() == Some(2) {
                    log("ERROR", &format!("{name} refused to run (exit status 2) and will not be restarted"));
                    return Ok(false);
                }
                format!("exited ({status})")
            }
        };
        let pause = delay.after(began.elapsed());
        log("WARN", &format!("{name} {outcome} and will be restarted in {} ms", pause.as_millis()));
        tokio::select! {
            () = tokio::time::sleep(pause) => {}
            _ = wake.recv() => {}
            _ = terminate.recv() => return Ok(true),
        }
    }
}

fn start(shop: &Shop, name: &ReplicaName) -> Result<Child, Fatal> {
    // The disk may have gone since the last start, and the replica would begin an empty shop in its place.
    shop.reject_lost_data()?;
    // The file may be a new version by now, which must not open the data before `up` has made a backup.
    let mut command = Program::own_command().map_err(failed)?;
    command.args([name.tier().as_str(), "serve", "--name", name.as_str()]);
    shop.configure(&mut command);
    tokio::process::Command::from(command).spawn().map_err(failed_at(shop.program.path()))
}

/// Waits for the end of the replica, and meanwhile keeps its id in its file.
async fn wait(shop: &Shop, name: &ReplicaName, child: &mut Child) -> Result<ExitStatus, Fatal> {
    loop {
        // Without the file, `down` still reaches the replica through this process.
        drop(shop.run_dir.write_replica(name, child.id().unwrap_or_default()));
        if let Ok(status) = tokio::time::timeout(FILE_INTERVAL, child.wait()).await {
            return status.map_err(failed);
        }
    }
}

async fn stop(mut child: Child) -> Result<(), Fatal> {
    if let Some(pid) = child.id() {
        send_signal(pid, Signal::TERM);
    }
    child.wait().await.map_err(failed)?;
    Ok(())
}

/// Watches a replica whose supervisor has died, until it ends. Returns true after SIGTERM.
async fn adopt(shop: &Shop, name: &ReplicaName, terminate: &mut Signals) -> bool {
    let Some(adopted) = shop.run_dir.replica(name) else { return false };
    log("INFO", &format!("{name} (pid {adopted}) has a supervisor again"));
    let mut is_stopping = false;
    while shop.run_dir.replica(name) == Some(adopted) {
        tokio::select! {
            () = tokio::time::sleep(POLL) => {}
            _ = terminate.recv() => {
                is_stopping = true;
                send_signal(adopted, Signal::TERM);
            }
        }
    }
    is_stopping
}

/// Detaches from the terminal, so that closing it does not stop the shop.
fn detach() {
    // This fails if the process is already a group leader. Closing the terminal does not end such a process either.
    let _ = rustix::process::setsid();
}

/// Writes a line in the format of the replica's log, which is the output of this process.
fn log(level: &str, message: &str) {
    let time = format!("{:.3}", timestamp(clock::now_ms()));
    let line = serde_json::json!({
        "timestamp": time, "level": level, "message": message, "target": "bookend"
    });
    crate::out::say(line);
}
