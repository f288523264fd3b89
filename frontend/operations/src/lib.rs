//! What a frontend does so that the shop can run unattended: it schedules backups, and raises alarms.

pub mod alarms;
pub mod backups;
mod config;
pub mod frontends;

pub use config::Config;

use alarms::{Alarms, Sources};
use backups::Backups;
use clients::Clients;
use cluster::Member;
use frontends::Frontends;
use serve::endpoint::Endpoint;
use serve::{Caller, Readiness};
use shop::Shop;
use std::sync::Arc;

/// The services that watch over the shop.
pub struct Operations {
    /// What is wrong, and who learns of it.
    pub alarms: Arc<Alarms>,
    /// The scheduled backups.
    pub backups: Arc<Backups>,
    config: Config,
    frontends: Frontends,
    shop: Arc<Shop>,
}

impl Operations {
    /// Creates the services, and starts to probe the other `frontends`.
    pub fn new(
        config: Config,
        caller: Caller,
        frontends: &[Member],
        shop: Arc<Shop>,
        clients: Clients,
        readiness: Readiness,
    ) -> Self {
        let frontends = Frontends::watch(config.clone(), caller, frontends);
        let backups = Arc::new(Backups::new(config.clone(), frontends.clone()));
        let sources = Sources { shop: Arc::clone(&shop), clients, readiness, backups: Arc::clone(&backups) };
        let alarms = Arc::new(Alarms::new(config.clone(), frontends.clone(), sources));
        Self { alarms, backups, config, frontends, shop }
    }

    /// Starts the tasks that run as long as the frontend does.
    pub fn spawn_tasks(&self) {
        tokio::spawn(self.config.clone().keep_current());
        tokio::spawn(self.frontends.clone().follow_roster());
        self.alarms.spawn_tasks();
        self.backups.spawn_tasks();
        tokio::spawn(Arc::clone(&self.backups).follow_checklist(Arc::clone(&self.shop)));
    }
}

/// Returns the endpoints for other frontends, within the scope `/internal`. They need [`Operations`] as application data.
pub fn endpoints() -> Vec<Endpoint> {
    std::iter::once(alarms::endpoint()).chain(backups::endpoints()).collect()
}
