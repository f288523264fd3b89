//! Makes the scheduled backups.

use crate::Config;
use crate::frontends::Frontends;
use std::sync::Arc;

/// The backups of the shop.
pub struct Backups {}

impl Backups {
    /// Creates the state of the backups.
    pub fn new(_config: Config, _frontends: Frontends) -> Self {
        Self {}
    }

    /// Starts the tasks that run as long as the frontend does.
    pub fn spawn_tasks(self: &Arc<Self>) {}
}
