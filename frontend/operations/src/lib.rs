//! What a frontend does so that the shop can run unattended: it schedules backups, keeps the off-site copy current, and raises
//! alarms. It also sends the changes of orders to a webhook, and starts the commands that fetch covers and take a lost machine out.

pub mod alarms;
pub mod backups;
mod covers;
pub mod frontends;
pub mod lost_machine;
pub mod offsite_copy;
mod order_webhook;
mod own_config;

pub use covers::CoverFetcher;
pub use own_config::Config;

use alarms::{Alarms, Sources};
use backups::Backups;
use config::{Member, ShopMark};
use domain::UnixMs;
use domain::check::Loss;
use frontends::Frontends;
use lost_machine::LostMachines;
use offsite_copy::OffsiteCopy;
use order_webhook::OrderWebhook;
pub use order_webhook::describe_webhooks;
use peers::Caller;
use serve::endpoint::Endpoint;
use serve::{Readiness, task};
use shop::Shop;
use std::sync::Arc;
use tier_clients::Clients;

/// The services that watch over the shop.
pub struct Operations {
    /// What is wrong, and who learns of it.
    pub alarms: Arc<Alarms>,
    /// The scheduled backups.
    pub backups: Arc<Backups>,
    pub offsite: Arc<OffsiteCopy>,
    pub covers: CoverFetcher,
    pub lost_machines: LostMachines,
    order_webhook: Arc<OrderWebhook>,
    config: Config,
    pub frontends: Frontends,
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
        let backups = Arc::new(Backups::new(config.clone(), frontends.clone(), Arc::clone(&shop)));
        let covers = CoverFetcher { config: config.clone(), catalogs: Arc::clone(&clients.catalogs) };
        let offsite =
            Arc::new(OffsiteCopy::new(config.clone(), frontends.clone(), Arc::clone(&shop), Arc::clone(&backups)));
        let order_webhook = Arc::new(OrderWebhook::new(config.clone(), frontends.clone(), Arc::clone(&shop)));
        let sources = Sources {
            order_webhook: Arc::clone(&order_webhook),
            shop: Arc::clone(&shop),
            clients,
            readiness,
            backups: Arc::clone(&backups),
            offsite: Arc::clone(&offsite),
        };
        let alarms = Arc::new(Alarms::new(config.clone(), frontends.clone(), sources));
        let lost_machines = LostMachines { config: config.clone() };
        Self { alarms, backups, offsite, covers, lost_machines, order_webhook, config, frontends, shop }
    }

    /// Starts the tasks that run as long as the frontend does.
    pub fn spawn_tasks(&self) {
        task::spawn(self.config.clone().keep_current());
        task::spawn(self.frontends.clone().follow_roster());
        self.alarms.spawn_tasks();
        self.backups.spawn_tasks();
        task::spawn(Arc::clone(&self.order_webhook).keep_sending());
        task::spawn(Arc::clone(&self.offsite).drive());
        task::spawn(Arc::clone(&self.backups).follow_checklist(Arc::clone(&self.shop)));
        task::spawn(Arc::clone(&self.backups).follow_downloads(Arc::clone(&self.shop)));
        task::spawn(check_after_old_snapshot(Arc::clone(&self.offsite), Arc::clone(&self.shop)));
        if let Some(env_cfg) = self.config.env_cfg() {
            task::spawn(mark_shop(Arc::clone(&self.shop), ShopMark::new(env_cfg, self.config.paths())));
        }
    }
}

/// Begins a check as soon as the off-site copy shows that the shop runs on older data.
async fn check_after_old_snapshot(offsite: Arc<OffsiteCopy>, shop: Arc<Shop>) {
    let check = &shop.system.check;
    loop {
        serve::idle::pause(std::time::Duration::from_secs(1)).await;
        let report =
            offsite.report().filter(|report| report.failure().is_some_and(|failure| failure.cause.is_old_data()));
        let Some(report) = report else { continue };
        // Only a restore ends that fault, so it is one event until the next restore.
        let key = format!("snapshot-{}", check.last_restore().map_or(0, |restore| restore.at_ms));
        let loss = Loss::from_restore(UnixMs(serve::clock::now_ms()), report.stored_ms.map(UnixMs));
        if check.begin(Loss { key, ..loss }).await.is_ok() {
            return;
        }
    }
}

/// Sets the mark once the shop is more than a sample.
async fn mark_shop(shop: Arc<Shop>, mark: ShopMark) {
    shop.settings.until_set_up().await;
    while let Err(error) = mark.set() {
        tracing::warn!(%error, "if the data directory goes missing, the next start will create a new shop");
        tokio::time::sleep(std::time::Duration::from_hours(1)).await;
    }
}

/// Returns the endpoints for other frontends. They need [`Operations`] as application data.
pub fn endpoints() -> Vec<Endpoint> {
    [alarms::endpoint(), offsite_copy::endpoint(), offsite_copy::recovery::endpoint()]
        .into_iter()
        .chain(backups::endpoints())
        .collect()
}
