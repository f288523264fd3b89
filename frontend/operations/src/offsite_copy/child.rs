//! Runs one job of the off-site copy in a child process. The child ends when its input does, so dropping the future stops it.

use crate::Config;
use offsite::Failure;
use offsite::job::{COMMAND, Job, Message, Outcome, Request, Target};
use std::process::Stdio;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::time::timeout;

/// Maximum time without a line from the child. Its requests have shorter timeouts, so only a disk that hangs takes this long.
const STALL_TIMEOUT: Duration = Duration::from_mins(30);

/// Runs a job to its end, and calls `on_progress` with its percentages.
pub(super) async fn run(
    config: &Config,
    job: Job,
    target: &Target,
    on_progress: impl Fn(u8),
) -> Result<Outcome, Failure> {
    let not_started = |error| Failure::local(format!("the program can't be started: {error}"));
    let mut command = config.own_command().map_err(not_started)?;
    launch::attach(command.arg(COMMAND));
    command.stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = tokio::process::Command::from(command).spawn().map_err(not_started)?;
    let (mut input, output) = child.stdin.take().zip(child.stdout.take()).expect("both are pipes");
    // Other users could read the secret key in an argument.
    let request = Request { job, target: target.clone(), env_cfg: config.valid_text().await };
    let request = serde_json::to_string(&request).expect("texts have a JSON form");
    input.write_all(format!("{request}\n").as_bytes()).await.map_err(not_started)?;

    let mut lines = BufReader::new(output).lines();
    let result = loop {
        let line =
            timeout(STALL_TIMEOUT, lines.next_line()).await.map_err(|_| Failure::local("it made no progress"))?;
        let Ok(Some(line)) = line else { break None };
        match serde_json::from_str(&line) {
            Ok(Message::Progress(percent)) => on_progress(percent),
            Ok(Message::Done(outcome)) => break Some(Ok(outcome)),
            Ok(Message::Failed(failure)) => break Some(Err(failure)),
            Err(_) => tracing::debug!(line, "unexpected output from the off-site copy process"),
        }
    };
    let status = child.wait().await.map_err(Failure::local)?;
    result.unwrap_or_else(|| Err(Failure::local(format!("its process ended early, with {status}"))))
}
