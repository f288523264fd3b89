//! Runs `bookend host lost` for the desk.
//!
//! The command restarts this frontend, so it is not attached to it. Its output goes to a file, and it holds a lock on that file for as
//! long as it runs. The next process of the frontend can therefore still report on it.

use crate::Config;
use config::Host;
use domain::OperatorName;
use std::fs::{self, File, TryLockError};
use std::io;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::Stdio;

/// The last line of a command that has succeeded.
pub const DONE: &str = "The machine is out of the shop.";

#[derive(Clone)]
pub struct LostMachines {
    pub(crate) config: Config,
}

/// How far the command for a machine has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Running,
    Done,
    Failed,
}

impl LostMachines {
    fn log(&self, machine: &Host) -> PathBuf {
        self.config.paths().logs().join(format!("lost-{machine}.txt"))
    }

    /// Whether this process may change `env.cfg`, as the command has to.
    pub fn can_act(&self) -> bool {
        self.config.env_cfg().is_some_and(|path| File::options().append(true).open(path).is_ok())
    }

    /// Starts the command, unless it is running.
    pub fn take_out(&self, machine: &Host, by: &OperatorName) -> io::Result<()> {
        fs::create_dir_all(self.config.paths().logs())?;
        let log = File::options().create(true).append(true).open(self.log(machine))?;
        match log.try_lock() {
            Ok(()) => log.set_len(0)?,
            Err(TryLockError::WouldBlock) => return Ok(()),
            Err(TryLockError::Error(error)) => return Err(error),
        }
        let mut command = self.config.own_command()?;
        command.args(["host", "lost", &machine.to_string(), "--yes", &format!("--by={by}")]);
        command.stdin(Stdio::null()).stdout(log.try_clone()?).stderr(log).process_group(0);
        tokio::process::Command::from(command).spawn().map(drop)
    }

    /// Returns the progress and the output of the last command for a machine; `None` if there was none.
    pub fn progress(&self, machine: &Host) -> Option<(Progress, String)> {
        let is_running = File::open(self.log(machine)).ok()?.try_lock_shared().is_err();
        let output = fs::read_to_string(self.log(machine)).ok()?;
        let progress = match (is_running, output.contains(DONE)) {
            (true, _) => Progress::Running,
            (false, true) => Progress::Done,
            (false, false) => Progress::Failed,
        };
        Some((progress, output))
    }
}
