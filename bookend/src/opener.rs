//! The commands that open a shop differ in how long they wait, and in what they do after a failed update.

use crate::readiness::READY_WITHIN;
use std::time::Duration;

/// The command that opens the shop.
#[derive(Clone, Copy)]
pub(crate) enum Opener {
    Up,
    /// It may be a service, which has the same arguments at each boot, and can wait for PostgreSQL and for DNS.
    Run,
}

impl Opener {
    /// Returns how long it waits for what the start depends on.
    pub(crate) fn start_timeout(self) -> Option<Duration> {
        match self {
            Self::Up => Some(READY_WITHIN),
            Self::Run => None,
        }
    }
}
