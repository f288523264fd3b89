//! The process of one replica, and a task that restarts it when it ends, as `bookend` does.
//!
//! Faults can keep a replica down, change the environment of its next start, or send it signals.

use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use launch::{Program, RestartDelay};
use std::fs::{self, OpenOptions};
use std::path::PathBuf;
use std::process::Stdio;
use std::time::{Duration, Instant};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio::task::JoinHandle;

/// Maximum size of a log file. A larger one is renamed at the next start, and replaces the one renamed before. Replicas
/// restart every few minutes, so the size of the logs does not depend on the length of the run.
const MAX_LOG_SIZE: u64 = 512 << 20;
/// Maximum time for a replica to stop after SIGTERM.
const STOP_TIMEOUT: Duration = Duration::from_secs(12);

/// The parameters for the start of a replica.
#[derive(Clone, Debug)]
pub(crate) struct Start {
    pub(crate) program: Program,
    pub(crate) config: PathBuf,
    pub(crate) data: PathBuf,
    pub(crate) log: PathBuf,
    /// The address of the payment provider's double.
    pub(crate) provider_url: String,
}

impl Start {
    /// Returns the command that runs the replica, with `settings` added to its environment.
    pub(crate) fn command(&self, replica: Replica, settings: &[(String, String)]) -> Result<Command, ChaosError> {
        if fs::metadata(&self.log).is_ok_and(|log| log.len() > MAX_LOG_SIZE) {
            fs::rename(&self.log, self.log.with_extension("before.log")).during("renaming a log")?;
        }
        let log = OpenOptions::new().create(true).append(true).open(&self.log);
        let log = log.during(format!("opening {}", self.log.display()))?;
        let errors = log.try_clone().during("opening a log")?;
        let mut command = Command::from(self.program.serve(&super::name(replica)));
        command.env("ENV_CFG", &self.config).env("DATA_DIR", &self.data).env("STRIPE_API_URL", &self.provider_url);
        command.env_remove("MOST_DATA_MIB").env_remove("FRONTEND_CACHE").envs(settings.iter().cloned());
        command.stdin(Stdio::null()).stdout(log).stderr(errors).kill_on_drop(true);
        // Ctrl-C must not reach the replicas: this program stops them in order.
        command.process_group(0);
        Ok(command)
    }
}

/// The desired state of a replica.
#[derive(Clone, Debug, Default)]
struct DesiredState {
    held: bool,
    ended: bool,
    settings: Vec<(String, String)>,
}

#[derive(Clone, Debug, Default)]
struct ProcessState {
    pid: Option<u32>,
    starts: u32,
    /// Why it is not restarted.
    refused: Option<String>,
}

/// A replica and its supervisor. Dropping this ends both at once.
#[derive(Debug)]
pub(crate) struct Supervised {
    replica: Replica,
    desired: watch::Sender<DesiredState>,
    seen: watch::Receiver<ProcessState>,
    task: JoinHandle<()>,
}

impl Supervised {
    /// Starts the replica and supervises it.
    pub(crate) fn start(replica: Replica, program: Start) -> Self {
        let (desired, orders) = watch::channel(DesiredState::default());
        let (state_sender, seen) = watch::channel(ProcessState::default());
        let task = tokio::spawn(supervise(replica, program, orders, state_sender));
        Self { replica, desired, seen, task }
    }

    /// Whether its process is running.
    pub(crate) fn is_running(&self) -> bool {
        self.seen.borrow().pid.is_some()
    }

    pub(crate) fn starts(&self) -> u32 {
        self.seen.borrow().starts
    }

    /// Returns why the replica is not restarted, if so.
    pub(crate) fn refused(&self) -> Option<String> {
        self.seen.borrow().refused.clone()
    }

    /// Sends a signal by name, such as `KILL`. Does nothing if the process has ended.
    pub(crate) async fn signal(&self, name: &str) {
        let pid = self.seen.borrow().pid;
        if let Some(pid) = pid {
            let mut kill = Command::new("kill");
            kill.arg(format!("-{name}")).arg(pid.to_string()).stderr(Stdio::null());
            if let Err(error) = kill.status().await {
                eprintln!("chaos: SIG{name} could not be sent to {}: {error}", self.replica);
            }
        }
    }

    /// Kills the process and prevents its restart until [`Self::release`].
    pub(crate) async fn hold(&self) {
        // SIGKILL also ends a paused process.
        self.hold_after("KILL").await;
    }

    /// Like [`Self::hold`], with another signal.
    pub(crate) async fn hold_after(&self, signal: &str) {
        self.desired.send_modify(|desired| desired.held = true);
        self.signal(signal).await;
        let mut seen = self.seen.clone();
        // Waiting can't fail: the supervisor exists as long as `self`.
        drop(seen.wait_for(|seen| seen.pid.is_none()).await);
    }

    /// Allows the restart, with these variables added to the environment of all further starts.
    pub(crate) fn release(&self, settings: Vec<(String, String)>) {
        self.desired.send_modify(|desired| {
            desired.held = false;
            desired.settings = settings;
        });
    }

    /// Stops the process and waits for its end.
    pub(crate) async fn end(mut self) {
        self.desired.send_modify(|desired| desired.ended = true);
        drop((&mut self.task).await);
    }
}

impl Drop for Supervised {
    fn drop(&mut self) {
        // Aborting the task also kills the process.
        self.task.abort();
    }
}

async fn supervise(
    replica: Replica,
    program: Start,
    mut desired: watch::Receiver<DesiredState>,
    seen: watch::Sender<ProcessState>,
) {
    let mut delay = RestartDelay::default();
    loop {
        let Ok(now) = desired.wait_for(|desired| !desired.held || desired.ended).await.map(|now| now.clone()) else {
            return;
        };
        if now.ended {
            return;
        }
        let started = Instant::now();
        let child =
            program.command(replica, &now.settings).and_then(|mut command| command.spawn().during("starting it"));
        let mut child = match child {
            Ok(child) => child,
            Err(error) => return seen.send_modify(|seen| seen.refused = Some(error.to_string())),
        };
        seen.send_modify(|seen| {
            seen.pid = child.id();
            seen.starts += 1;
        });
        let status = tokio::select! {
            status = child.wait() => status,
            () = wait_for_end(&mut desired) => return stop(&mut child).await,
        };
        seen.send_modify(|seen| seen.pid = None);
        if status.is_ok_and(|status| status.code() == Some(2)) {
            let reason = format!("it refused to run (exit status 2): see {}", program.log.display());
            return seen.send_modify(|seen| seen.refused = Some(reason));
        }
        if desired.borrow().held {
            continue;
        }
        // Waits before the restart, unless the replica is to end.
        drop(tokio::time::timeout(delay.after(started.elapsed()), wait_for_end(&mut desired)).await);
    }
}

async fn wait_for_end(desired: &mut watch::Receiver<DesiredState>) {
    drop(desired.wait_for(|desired| desired.ended).await);
}

async fn stop(child: &mut Child) {
    if let Some(pid) = child.id() {
        // A paused process would not receive SIGTERM.
        for signal in ["-CONT", "-TERM"] {
            drop(Command::new("kill").args([signal, &pid.to_string()]).stderr(Stdio::null()).status().await);
        }
    }
    if tokio::time::timeout(STOP_TIMEOUT, child.wait()).await.is_err() {
        drop(child.kill().await);
    }
}
