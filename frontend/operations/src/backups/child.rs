//! Runs `bookend backup` as a child process, so that neither its memory nor its faults affect customers.

use super::schedule::Job;
use crate::Config;
use launch::AttachedGroup;
use std::io;
use std::process::{Command, Stdio};
use std::time::Duration;
use tokio::io::AsyncReadExt as _;
use tokio::process::ChildStderr;
use tokio::time::timeout;

/// How much of the end of the child's error output is kept, in bytes.
const TAIL_BYTES: usize = 2048;
/// Maximum wait for the rest of that output, or for a killed child. A daemon that `backup_command` has started keeps the output
/// open, and a process that waits for a lost network disk can't be killed.
const END_TIMEOUT: Duration = Duration::from_secs(1);

/// Returns the command that does a job.
pub(super) fn command(config: &Config, job: Job) -> io::Result<Command> {
    let mut command = config.own_command()?;
    command.args(["backup", "--attached"]);
    match job {
        Job::Backup => (),
        Job::Copy => {
            command.arg("--only-command");
        }
    }
    Ok(command)
}

/// Runs a command to its end, and returns the reason if it fails. It is killed when `stall` gives a reason.
pub(super) async fn run(command: io::Result<Command>, stall: impl Future<Output = String>) -> Result<(), String> {
    let not_started = |error| format!("the backup process can't be started: {error}");
    let mut command = command.map_err(not_started)?;
    launch::attach(&mut command);
    command.stdout(Stdio::null()).stderr(Stdio::piped());
    let mut child = tokio::process::Command::from(command).spawn().map_err(not_started)?;
    // `wait` would close it, and so end the child.
    let _input = child.stdin.take();
    let output = tokio::spawn(last_line(child.stderr.take()));
    let status = tokio::select! {
        status = child.wait() => status.map_err(|error| format!("the backup can't be monitored: {error}"))?,
        reason = stall => {
            if let Some(group) = child.id().and_then(AttachedGroup::from_child) {
                group.kill();
            }
            let _ = timeout(END_TIMEOUT, child.wait()).await;
            return Err(reason);
        }
    };
    if status.success() {
        return Ok(());
    }
    let line = timeout(END_TIMEOUT, output).await.ok().and_then(Result::ok).flatten();
    // The last line of a killed child is no reason.
    Err(line.filter(|_| status.code().is_some()).unwrap_or_else(|| format!("the backup ended early ({status})")))
}

async fn last_line(output: Option<ChildStderr>) -> Option<String> {
    let mut output = output?;
    let mut tail = Vec::new();
    let mut buffer = vec![0; TAIL_BYTES];
    while let Ok(length @ 1..) = output.read(&mut buffer).await {
        tail.extend_from_slice(&buffer[..length]);
        tail.drain(..tail.len().saturating_sub(TAIL_BYTES));
    }
    String::from_utf8_lossy(&tail).trim_end().lines().next_back().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::future::pending;

    fn shell(script: &str) -> Command {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        command
    }

    #[tokio::test]
    async fn a_failure_has_the_last_line_or_the_signal_as_its_reason() {
        for (script, expected) in [
            ("echo note >&2", Ok(())),
            ("seq 100000 >&2; echo the disk is full >&2; exit 1", Err("the disk is full")),
            ("echo note >&2; kill -9 $$", Err("the backup ended early (signal: 9 (SIGKILL))")),
        ] {
            assert_eq!(run(Ok(shell(script)), pending()).await, expected.map_err(str::to_owned));
        }
    }

    #[tokio::test]
    async fn a_stalled_child_is_killed_with_its_own_children() {
        let folder = tempfile::tempdir().expect("a directory");
        let pipe = folder.path().join("pipe");
        assert!(Command::new("mkfifo").arg(&pipe).status().expect("mkfifo can be run").success());
        let mut command = shell("sleep 60 > pipe & wait");
        command.current_dir(folder.path());
        let mut reader = None;
        let stall = async {
            // This waits until the grandchild has opened the pipe.
            reader = tokio::fs::File::open(&pipe).await.ok();
            "no progress".to_owned()
        };
        assert_eq!(run(Ok(command), stall).await, Err("no progress".to_owned()));
        let mut reader = reader.expect("the pipe is open");
        let end = timeout(Duration::from_secs(10), reader.read(&mut [0])).await;
        assert_eq!(end.expect("the grandchild has ended").expect("the pipe can be read"), 0);
    }
}
