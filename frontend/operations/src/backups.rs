//! Makes the scheduled backups.

use crate::Config;
use crate::frontends::Frontends;
use backup::status::BackupFailure;
use cluster::ReplicaName;
use serve::endpoint::Endpoint;
use std::sync::Arc;

/// What is wrong with the backups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BackupFault {
    /// The last attempt has failed.
    Failed {
        /// A frontend on the machine of that attempt.
        frontend: ReplicaName,
        /// What has failed.
        failure: BackupFailure,
    },
    /// A backup has been due for long.
    Overdue {
        /// When the last one was begun; `None` if there is none.
        last_ms: Option<u64>,
    },
}

/// The backups of the shop.
pub struct Backups {}

impl Backups {
    /// Creates the state of the backups.
    pub fn new(_config: Config, _frontends: Frontends) -> Self {
        Self {}
    }

    /// Starts the tasks that run as long as the frontend does.
    pub fn spawn_tasks(self: &Arc<Self>) {}

    /// Returns what is wrong, without waiting.
    pub fn fault(&self) -> Option<BackupFault> {
        None
    }
}

/// Returns the endpoints for other frontends, within the scope `/internal`.
pub fn endpoints() -> Vec<Endpoint> {
    Vec::new()
}
