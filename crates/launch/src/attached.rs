//! A child process that ends with its parent, together with the processes that it has started.
//!
//! The child leads a process group, and its input is a pipe from the parent. The system closes that pipe however the parent ends.

use rustix::process::{Pid, Signal, getpid, kill_process_group};
use std::io;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

/// Prepares a command whose program calls [`end_with_parent`]. The parent has to keep the child's input open.
pub fn attach(command: &mut Command) {
    command.process_group(0).stdin(Stdio::piped());
}

/// Kills this process and its group when its input ends. For a program that was started with [`attach`].
pub fn end_with_parent() {
    std::thread::spawn(|| {
        // An error ends the input too.
        let _ = io::copy(&mut io::stdin(), &mut io::sink());
        // This fails in a process that leads no group: the group is then that of its caller.
        let _ = kill_process_group(getpid(), Signal::KILL);
        std::process::exit(1);
    });
}

/// The process group of a child that was started with [`attach`].
#[derive(Clone, Copy, Debug)]
pub struct AttachedGroup(Pid);

impl AttachedGroup {
    /// Returns the group of the child with this process id.
    pub fn from_child(pid: u32) -> Option<Self> {
        Pid::from_raw(i32::try_from(pid).ok()?).map(Self)
    }

    /// Kills all its processes. Call it before waiting for the child, after which the system may use the id again.
    pub fn kill(self) {
        // They may have ended meanwhile.
        let _ = kill_process_group(self.0, Signal::KILL);
    }
}
