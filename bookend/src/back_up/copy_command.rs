//! Runs `backup_command`, which copies a backup to another place.

use crate::out::warn;
use serve::command_line::Fatal;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

/// Maximum characters of the command's last error in the reason of a failure.
const MAX_REASON_LENGTH: usize = 300;

/// Runs the command in `folder`. The file is its argument `$1`, so no character of its path has a meaning for the shell.
pub(super) fn run(command: &str, file: &Path, folder: &Path) -> Result<(), Fatal> {
    let not_run = |error| Fatal::Failed(format!("backup_command can't be run: {error}"));
    let mut shell = Command::new("sh");
    shell.args(["-c", command, "backup_command"]).arg(file).current_dir(folder);
    let mut child = shell.stdin(Stdio::null()).stderr(Stdio::piped()).spawn().map_err(not_run)?;
    let mut last_error = String::new();
    for line in
        child.stderr.take().into_iter().flat_map(|errors| BufReader::new(errors).split(b'\n').map_while(Result::ok))
    {
        let line = String::from_utf8_lossy(&line);
        warn(&line);
        if !line.trim().is_empty() {
            last_error = format!(": {}", line.trim().chars().take(MAX_REASON_LENGTH).collect::<String>());
        }
    }
    let status = child.wait().map_err(not_run)?;
    if status.success() {
        return Ok(());
    }
    Err(Fatal::Failed(format!(
        "the backup is on this machine only, because backup_command failed ({status}){last_error}"
    )))
}
