//! A program as an operator has installed it, for the files of a test's shop.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;
use tests::commands::{beside, output_text};
use tests::{Cluster, bookend, wait_until};
use tokio::io::{AsyncBufReadExt, BufReader};

/// Dropping it closes the shop.
pub(super) struct Installation<'a> {
    shop: &'a Cluster,
    pub(super) program: PathBuf,
    pub(super) variables: Vec<(&'static str, String)>,
}

impl<'a> Installation<'a> {
    pub(super) fn new(shop: &'a Cluster) -> Self {
        Self { shop, program: bookend().path().into(), variables: Vec::new() }
    }

    /// Installs a program that is a byte longer. A shell writes it, so that no other thread's child inherits the open file.
    pub(super) fn install_next_version(&mut self) {
        let path = beside(self.shop, "bookend");
        let script = r#"cp "$0" "$1.new" && echo >>"$1.new" && mv "$1.new" "$1""#;
        assert!(
            Command::new("sh").args(["-c", script]).arg(&self.program).arg(&path).status().expect("it runs").success()
        );
        self.program = path.into();
    }

    /// Whether this replica runs the installed version.
    pub(super) async fn is_used_by(&self, replica: &str) -> bool {
        let pid_file = self.shop.paths().run().join(format!("{replica}.pid"));
        // A killed `up` can leave a supervisor that the next `up` does not see yet, so it starts another. The replica of one of them
        // ends at once, and its id may be in the file until the other supervisor writes it again.
        let program = wait_until(Duration::from_secs(10), "the file has the id of the replica", async || {
            let pid = fs::read_to_string(&pid_file).map_err(|error| error.to_string())?;
            fs::metadata(format!("/proc/{}/exe", pid.trim())).map_err(|error| error.to_string())
        });
        program.await.len() == self.program.metadata().expect("a program").len()
    }

    fn command(&self, arguments: &str) -> Command {
        let mut command = self.shop.files().direct(Command::new(&self.program));
        command.args(arguments.split(' ')).envs(self.variables.clone()).stdin(Stdio::null());
        command
    }

    /// Runs a command that must end with this status, and returns its output.
    pub(super) async fn run(&self, arguments: &str, status: i32) -> String {
        let output = tokio::process::Command::from(self.command(arguments)).output().await.expect("it runs");
        assert_eq!(output.status.code(), Some(status), "{arguments}: {}", output_text(&output));
        output_text(&output)
    }

    /// Starts a command, and returns it when it has printed these words.
    pub(super) async fn run_until(&self, arguments: &str, words: &str) -> tokio::process::Child {
        let mut child =
            tokio::process::Command::from(self.command(arguments)).stdout(Stdio::piped()).spawn().expect("it runs");
        let mut lines = BufReader::new(child.stdout.as_mut().expect("a pipe")).lines();
        while !lines.next_line().await.expect("text").expect(words).contains(words) {}
        child
    }

    /// Kills a command when it has printed these words.
    pub(super) async fn kill_at(&self, arguments: &str, words: &str) {
        self.run_until(arguments, words).await.kill().await.expect("it ends");
    }
}

impl Drop for Installation<'_> {
    fn drop(&mut self) {
        drop(self.command("down").output());
    }
}
