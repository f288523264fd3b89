//! Copies the program to another machine, and checks that it runs there.

use super::{Machine, SHOPS};
use crate::out::say_of;
use crate::shell::quoted;
use crate::shop::{Shop, failed, failed_at};
use serve::command_line::Fatal;

/// The exit statuses of a shell for a file that may not be executed, and for one that is missing or lacks its loader.
const NOT_EXECUTABLE: i32 = 126;
const NOT_FOUND: i32 = 127;
const INSTALL_THERE: &str = "install Bookend there, and use `bookend host join`";

/// The program of this machine, as other machines get it.
pub(crate) struct ProgramCopy {
    hash: String,
    bytes: Vec<u8>,
    system: String,
}

impl ProgramCopy {
    /// Reads the running program.
    pub(crate) fn of_this_program(shop: &Shop) -> Result<Self, Fatal> {
        let bytes = std::fs::read(shop.program.path()).map_err(failed_at(shop.program.path()))?;
        let system = std::process::Command::new("uname").arg("-sm").output().map_err(failed)?;
        let hash = blake3::hash(&bytes).to_hex()[..16].to_owned();
        Ok(Self { hash, bytes, system: String::from_utf8_lossy(&system.stdout).trim().to_owned() })
    }
}

impl Machine {
    /// Copies the program, unless the machine has it. One that does not run there replaces no other.
    pub(super) async fn install_program(&self, program: &ProgramCopy) -> Result<(), Fatal> {
        let (directory, host) = (quoted(&self.directory), &self.host);
        let look =
            format!("cd {directory} 2>/dev/null && uname -sm && [ -f bookend ] && cat program 2>/dev/null; exit 0");
        let found = self.run(&look, &[]).await?;
        let mut lines = found.lines();
        let Some(system) = lines.next() else {
            return Err(Fatal::Failed(format!(
                "{host} has not been set up for this shop over SSH. If its replicas are new, or their disk was lost, run \
                 `bookend host add {host}` first; otherwise run the command there, with --here"
            )));
        };
        if system != program.system {
            let own = &program.system;
            return Err(Fatal::Failed(format!("{host} is {system}, but this program is for {own}: {INSTALL_THERE}")));
        }
        if lines.next() == Some(&program.hash) {
            return self.check_program("bookend").await;
        }
        let size = program.bytes.len();
        say_of(host, format_args!("copying the program ({} MB)", size / 1_000_000));
        let store = format!(
            "cd {directory} && cat >bookend.new && chmod 700 bookend.new || exit 1; \
             [ $(wc -c <bookend.new) -eq {size} ] || {{ echo \"only part of the program was received\" >&2; exit 1; }}"
        );
        self.run(&store, &program.bytes).await?;
        self.check_program("bookend.new").await?;
        let replace = format!("cd {directory} && mv bookend.new bookend && echo {} >program", program.hash);
        self.run(&replace, &[]).await.map(drop)
    }

    /// Checks that this file of the shop's directory runs.
    async fn check_program(&self, file: &str) -> Result<(), Fatal> {
        let script = format!("exec 2>&1; cd {} && ./{file} --version", quoted(&self.directory));
        match self.output_of(&script, &[]).await? {
            (0, _) => Ok(()),
            (status, output) => {
                Err(Fatal::Failed(format!("the program does not run on {}: {}", self.host, diagnose(status, &output))))
            }
        }
    }
}

/// Returns why the program ended with this status and output, and what to do.
fn diagnose(status: i32, output: &str) -> String {
    let output = output.lines().next().unwrap_or_default();
    let cause = match status {
        _ if output.contains("GLIBC_") => format!(
            "that machine has an older C library (glibc). Build Bookend on the shop's oldest system, or {INSTALL_THERE}"
        ),
        NOT_EXECUTABLE if output.contains("ermission denied") => format!(
            "programs in the user's {SHOPS} can't be executed. Mount the home directory without `noexec`, or \
             {INSTALL_THERE}"
        ),
        NOT_FOUND => format!(
            "that machine is missing a library or has a different C library. Add the library, or {INSTALL_THERE}"
        ),
        _ => format!("it exited with status {status}. Instead, {INSTALL_THERE}"),
    };
    if output.is_empty() { cause } else { format!("{cause}.\n  {output}") }
}

#[cfg(test)]
mod tests {
    use super::diagnose;

    #[test]
    fn the_cause_is_named_with_the_message_of_the_system() {
        for (status, output, cause) in [
            (1, "./bookend.new: /lib/libc.so.6: version `GLIBC_2.39' not found", "that machine has an older C library"),
            (126, "sh: 1: ./bookend.new: Permission denied", "programs in the user's .local/share/bookend can't"),
            (127, "sh: ./bookend.new: not found", "that machine is missing a library"),
            (132, "Illegal instruction", "it exited with status 132"),
        ] {
            let diagnosis = diagnose(status, &format!("{output}\nmore\n"));
            assert!(diagnosis.starts_with(cause) && diagnosis.ends_with(output), "{diagnosis}");
        }
    }
}
