//! The commands that open a shop differ in how long they wait, and in what they do after a failed update.

use crate::readiness::READY_WITHIN;
use std::time::Duration;

/// The command that opens the shop.
#[derive(Clone, Copy)]
pub(crate) enum Opener {
    Up,
    /// It may be a service, which has the same arguments at each boot, and can wait for PostgreSQL.
    Run,
}

impl Opener {
    pub(crate) fn postgres_timeout(self) -> Option<Duration> {
        match self {
            Self::Up => Some(READY_WITHIN),
            Self::Run => None,
        }
    }
}
