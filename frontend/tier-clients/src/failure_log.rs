//! Logs calls that a replica did not answer.

use config::ReplicaName;
use peers::Fleet;
use std::fmt::Display;

/// Logs a failed call, as a warning unless the shop is still starting.
pub(crate) fn log_failed_call(fleet: &Fleet, peer: &ReplicaName, error: &dyn Display, message: &str) {
    if fleet.is_starting() {
        tracing::info!(%peer, %error, "{message}");
    } else {
        tracing::warn!(%peer, %error, "{message}");
    }
}
