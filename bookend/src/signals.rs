//! The signals that end a command in the foreground.

use crate::shop::failed;
use serve::command_line::Fatal;
use std::process::ExitCode;
use tokio::signal::unix::{Signal, SignalKind, signal};

/// Listeners for SIGINT, SIGTERM and SIGHUP. They replace the default action, which ends the process.
pub(crate) struct Signals {
    interrupt: Signal,
    terminate: Signal,
    hangup: Signal,
}

/// The number of a signal.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Number(u8);

impl Signals {
    pub(crate) fn listen() -> Result<Self, Fatal> {
        let listen = |kind| signal(kind).map_err(failed);
        Ok(Self {
            interrupt: listen(SignalKind::interrupt())?,
            terminate: listen(SignalKind::terminate())?,
            hangup: listen(SignalKind::hangup())?,
        })
    }

    /// Waits for the next signal.
    pub(crate) async fn next(&mut self) -> Number {
        tokio::select! {
            _ = self.interrupt.recv() => Number(2),
            _ = self.terminate.recv() => Number(15),
            _ = self.hangup.recv() => Number(1),
        }
    }
}

impl Number {
    /// The exit status of a command that the signal ended.
    pub(crate) fn exit_code(self) -> ExitCode {
        ExitCode::from(128 + self.0)
    }
}
