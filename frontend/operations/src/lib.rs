//! What a frontend does so that the shop can run unattended: it schedules backups, and raises alarms.

pub mod alarms;
pub mod backups;
mod config;
pub mod frontends;

pub use config::Config;

use alarms::Alarms;
use backups::Backups;
use cluster::Member;
use frontends::Frontends;
use serve::Caller;
use std::sync::Arc;

/// The services that watch over the shop.
pub struct Operations {
    /// What is wrong, and who learns of it.
    pub alarms: Arc<Alarms>,
    /// The scheduled backups.
    pub backups: Arc<Backups>,
    config: Config,
    frontends: Frontends,
}

impl Operations {
    /// Creates the services, and starts to probe the other `frontends`.
    pub fn new(config: Config, caller: Caller, frontends: &[Member]) -> Self {
        let frontends = Frontends::watch(config.clone(), caller, frontends);
        let backups = Arc::new(Backups::new(config.clone(), frontends.clone()));
        Self { alarms: Arc::new(Alarms {}), backups, config, frontends }
    }

    /// Starts the tasks that run as long as the frontend does.
    pub fn spawn_tasks(&self) {
        tokio::spawn(self.config.clone().keep_current());
        tokio::spawn(self.frontends.clone().follow_roster());
        self.backups.spawn_tasks();
    }
}
