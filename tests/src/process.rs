//! A child process, usually a replica, that is killed when its owner is dropped.

use rustix::process::{Pid, Signal, WaitId, WaitIdOptions, kill_process, waitid};
use std::fs::{self, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

/// A child process that is killed on drop.
#[derive(Debug)]
pub struct Process {
    child: Child,
}

impl Process {
    /// Starts `command` without changes.
    ///
    /// # Errors
    /// The error of the operating system.
    pub fn from_command(command: &mut Command) -> io::Result<Self> {
        Ok(Self { child: command.spawn()? })
    }

    /// Starts `command` and appends its stdout and stderr to `log`.
    pub(crate) fn start(command: &mut Command, log: &Path) -> io::Result<Self> {
        let output = OpenOptions::new().create(true).append(true).open(log)?;
        let errors = output.try_clone()?;
        Self::from_command(command.stdin(Stdio::null()).stdout(output).stderr(errors))
    }

    pub(crate) fn id(&self) -> u32 {
        self.child.id()
    }

    /// Returns the exit status if the process has ended.
    pub(crate) fn ended(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().expect("the child's status can be read")
    }

    /// Sends SIGKILL and waits until the process has ended.
    ///
    /// # Panics
    /// If waiting fails.
    pub fn kill(&mut self) {
        // The process may have ended by itself.
        let _ = self.child.kill();
        self.child.wait().expect("a killed child ends");
    }

    /// Sends a signal. Starting the program `kill` for that can take longer than the shop waits for a paused replica.
    pub(crate) fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.child), signal).expect("the process takes signals");
    }

    /// Resumes a paused process.
    pub fn resume(&self) {
        self.signal(Signal::CONT);
    }

    /// Sends SIGSTOP and waits until all threads have stopped.
    pub fn pause(&self) {
        self.signal(Signal::STOP);
        let states = WaitIdOptions::STOPPED | WaitIdOptions::EXITED | WaitIdOptions::NOWAIT;
        waitid(WaitId::Pid(Pid::from_child(&self.child)), states).expect("the child's state can be read");
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Returns the last lines of a log with its path, or an empty text if there are none.
pub(crate) fn tail(log: &PathBuf) -> String {
    const LINES: usize = 15;
    let text = fs::read_to_string(log).unwrap_or_default();
    let lines: Vec<&str> = text.lines().collect();
    let end = lines[lines.len().saturating_sub(LINES)..].join("\n    ");
    if end.is_empty() { String::new() } else { format!("  the end of {}:\n    {end}\n", log.display()) }
}
