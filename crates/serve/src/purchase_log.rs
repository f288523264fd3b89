//! The log lines by which `bookend logs --request` follows one purchase through the tiers.
//!
//! They have the target `purchase` and the level `debug`, so they cost nothing unless `RUST_LOG` has `purchase=debug`.
//!
//! Purchases travel in batches, so each one carries its request id with it. Journal entries don't. Instead, a line about a commit has
//! the fields `journal` and `entry`, and a peer logs the entries from `first` to `last` of each `journal` that it receives.

use crate::request_id::{self, RequestId};

pub const TARGET: &str = "purchase";

/// Writes the lines of one purchase, under its own request id.
pub struct PurchaseLog(Option<RequestId>);

impl PurchaseLog {
    pub fn new(request_id: &str) -> Self {
        Self(is_enabled().then(|| request_id.parse().ok()).flatten())
    }

    /// Calls `log`, which writes a line with [`TARGET`], if such lines are switched on.
    pub fn write(&self, log: impl FnOnce()) {
        if let Some(id) = &self.0 {
            request_id::within(id.clone(), log);
        }
    }
}

pub fn is_enabled() -> bool {
    tracing::enabled!(target: TARGET, tracing::Level::DEBUG)
}
