//! One run of `ssh`: a script for another machine, and its output without what the login scripts there print.

use super::Machine;
use crate::out::warn;
use crate::shell::quoted;
use crate::shop::failed;
use serve::command_line::Fatal;
use std::io;
use std::process::Stdio;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::process::Command;

/// The line with which the output and the errors of a script begin. All before it is from `ssh` or from a login script.
const MARKER: &str = "-- bookend --";
/// The exit status of `ssh` if it could not run the command.
const NO_CONNECTION: i32 = 255;
/// Maximum bytes of a line. A longer one, as in a database, is passed on in parts.
const MAX_LINE: u64 = 1 << 16;

impl Machine {
    /// The command `ssh` with a script for `sh`, which runs in the user's home and creates private files.
    fn command(&self, script: &str) -> Command {
        let mut command = Command::new("ssh");
        for option in [
            "BatchMode=yes",
            "ConnectTimeout=5",
            "ServerAliveInterval=5",
            "ServerAliveCountMax=3",
            // Trust the machine's host key on first use.
            "StrictHostKeyChecking=accept-new",
            "LogLevel=ERROR",
        ] {
            command.args(["-o", option]);
        }
        if let Some(pem_file) = &self.ssh.pem_file {
            command.arg("-i").arg(pem_file).args(["-o", "IdentitiesOnly=yes"]);
        }
        if let Some(user) = &self.ssh.user {
            command.args(["-l", user]);
        }
        let mark = format!("echo; echo \"{MARKER}\"");
        let link = self.link_earlier_directory();
        let script = format!("{mark}; {{ {mark}; }} >&2; umask 077; cd || exit 1; {link}{script}");
        // `exec` leaves the login shell, which may have another syntax, or print more when it ends.
        command.arg("-T").arg(self.host.to_string()).arg(format!("exec sh -c {}", quoted(&script)));
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        command
    }

    /// Runs a script with this input, passes its output to `receive` line by line, and shows its errors. Returns its exit status.
    ///
    /// # Errors
    /// If the machine can't be reached, or `receive` fails. Then nothing is printed that the script did not print.
    pub(super) async fn run_script(
        &self,
        script: &str,
        input: &[u8],
        receive: impl FnMut(&[u8]) -> io::Result<()>,
    ) -> Result<i32, Fatal> {
        let host = self.host.to_string();
        let mut child = self.command(script).spawn().map_err(|error| {
            Fatal::Failed(format!("ssh can't be run ({error}): install it, or use `--here` on each machine"))
        })?;
        let (Some(mut stdin), Some(stdout), Some(stderr)) =
            (child.stdin.take(), child.stdout.take(), child.stderr.take())
        else {
            return Err(failed("ssh has no pipes"));
        };
        let send = async move {
            // If the script closes its input, its exit status reports the reason.
            drop(stdin.write_all(input).await);
            Ok(())
        };
        let show = |line: &[u8]| {
            warn(format_args!("{host:<10} {}", String::from_utf8_lossy(line).trim_end()));
            Ok(())
        };
        let ((), output, errors, status) =
            tokio::try_join!(send, read_after_marker(stdout, receive), read_after_marker(stderr, show), child.wait())
                .map_err(|error| Fatal::Failed(format!("the transfer from {host} failed: {error}")))?;
        match (status.code(), output) {
            (None | Some(NO_CONNECTION), _) => Err(Fatal::Failed(format!(
                "{host} can't be reached over SSH{}. If it is off, try again once it is running. If it has no SSH, use \
                 `--here`, and run the command there too",
                errors.in_brackets()
            ))),
            (Some(status), Marker::Found) => Ok(status),
            (Some(_), missing @ Marker::Missing { .. }) => Err(Fatal::Failed(format!(
                "the login on {host} ended without running the command{}{}: check ssh_user in env.cfg, and that \
                 user's login scripts",
                missing.in_brackets(),
                errors.in_brackets()
            ))),
        }
    }
}

/// Whether a stream had the marker, so that the script has begun.
#[derive(Debug, PartialEq, Eq)]
enum Marker {
    Found,
    Missing { last_line: String },
}

impl Marker {
    /// The last words before the stream ended, for an error message.
    fn in_brackets(&self) -> String {
        match self {
            Self::Missing { last_line } if !last_line.is_empty() => format!(" ({last_line})"),
            Self::Missing { .. } | Self::Found => String::new(),
        }
    }
}

/// Passes the lines after the marker to `receive`, with their line breaks.
async fn read_after_marker(
    stream: impl AsyncRead + Unpin,
    mut receive: impl FnMut(&[u8]) -> io::Result<()>,
) -> io::Result<Marker> {
    let mut stream = BufReader::new(stream);
    let mut marker = Marker::Missing { last_line: String::new() };
    let mut line = Vec::new();
    while (&mut stream).take(MAX_LINE).read_until(b'\n', &mut line).await? > 0 {
        match (&marker, line.trim_ascii()) {
            (Marker::Found, _) => receive(&line)?,
            (Marker::Missing { .. }, []) => {}
            (Marker::Missing { .. }, text) if text == MARKER.as_bytes() => marker = Marker::Found,
            (Marker::Missing { .. }, text) => {
                marker = Marker::Missing { last_line: String::from_utf8_lossy(text).into_owned() };
            }
        }
        line.clear();
    }
    Ok(marker)
}

#[cfg(test)]
mod tests {
    use super::{MARKER, Marker, read_after_marker};

    async fn read(stream: &[u8]) -> (Marker, Vec<u8>) {
        let mut received = Vec::new();
        let marker = read_after_marker(stream, |line| std::io::Write::write_all(&mut received, line)).await;
        (marker.expect("a slice can be read"), received)
    }

    #[tokio::test]
    async fn all_bytes_after_the_first_marker_are_received() {
        let marker = format!("\n{MARKER}\n").into_bytes();
        let file = [&vec![0xff; 200_000], &marker[..], b"\r\n\0 no line break"].concat();
        let stream = [b"Welcome!\n\xfe no line break".as_slice(), &marker, &file].concat();
        assert_eq!(read(&stream).await, (Marker::Found, file));
    }

    #[tokio::test]
    async fn a_stream_without_the_marker_keeps_its_last_line() {
        let missing = Marker::Missing { last_line: "Permission denied".into() };
        assert_eq!(read(b"Welcome!\nPermission denied\r\n\n").await, (missing, Vec::new()));
    }
}
