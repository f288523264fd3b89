//! The program `bookend` and the commands that it is started with.

use config::{ReplicaName, Tier};
use std::io;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The file name of the program.
const FILE_NAME: &str = "bookend";
/// On Linux, the program of a process, also after its file was deleted.
const OWN_PROGRAM: &str = "/proc/self/exe";

/// The program `bookend`, which contains all tiers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program(PathBuf);

impl Program {
    /// Returns the program in this directory.
    ///
    /// # Errors
    /// When it is not there.
    pub fn in_directory(directory: &Path) -> io::Result<Self> {
        let path = directory.join(FILE_NAME);
        if path.is_file() {
            return Ok(Self(path));
        }
        let message =
            format!("{} does not exist: build it first, with `cargo build` for the same profile", path.display());
        Err(io::Error::new(io::ErrorKind::NotFound, message))
    }

    /// Returns the program that is running, which has to be `bookend`.
    ///
    /// # Errors
    /// When the system does not tell its path.
    pub fn current() -> io::Result<Self> {
        std::env::current_exe().map(Self)
    }

    /// Returns a command of the launcher, such as `bookend backup`, for a replica to run. It runs the same program as
    /// the replica, even if the file has been replaced.
    pub fn own_command() -> io::Result<Command> {
        let Self(path) = Self::current()?;
        let mut command = Command::new(if path.is_file() { &path } else { Path::new(OWN_PROGRAM) });
        command.arg0(FILE_NAME);
        Ok(command)
    }

    pub fn path(&self) -> &Path {
        &self.0
    }

    /// A command of the program itself, such as `bookend up`.
    pub fn command(&self) -> Command {
        Command::new(&self.0)
    }

    /// A command of a tier, such as `bookend catalog export`, without its arguments.
    pub fn tier_command(&self, tier: Tier) -> Command {
        let mut command = self.command();
        command.arg(tier.as_str());
        command
    }

    /// The command that runs a replica.
    pub fn serve(&self, replica: &ReplicaName) -> Command {
        let mut command = self.tier_command(replica.tier());
        command.args(["serve", "--name", replica.as_str()]);
        command
    }
}
