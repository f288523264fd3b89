//! The desk's System pages: the picture of the shop, its alarms, and the replicas that join or leave it. They are about the machinery, so they use
//! the clients of the other tiers directly.

mod alarms;
mod picture;
mod plan;
mod recent_counters;
mod replicas;
mod rights;
mod routes;
mod trail;

pub use routes::endpoints;

use actix_web::web::Data;
use desk::access::Desk;
use recent_counters::{Counts, RecentCounters};
use serve::{clock, task};
use shop::Shop;
use std::sync::Arc;
use std::time::Duration;
use tier_clients::Clients;
use trail::Trails;

/// Time between two checks of what the catalogs last reported about their journals.
const TRAIL_INTERVAL: Duration = Duration::from_millis(100);

/// What the System pages read.
pub struct System {
    shop: Arc<Shop>,
    clients: Clients,
    /// Purchases and cache use in each of the last seconds.
    counters: RecentCounters,
    /// The latest writes, and which catalogs have them.
    trails: Trails,
}

impl System {
    /// Creates the state of the pages, without a history.
    pub fn new(shop: Arc<Shop>, clients: Clients) -> Self {
        Self { shop, clients, counters: RecentCounters::default(), trails: Trails::default() }
    }

    fn from_desk(desk: &Desk) -> &Self {
        desk.request.app_data::<Data<Self>>().expect("the routes of these pages have their state")
    }

    /// Starts to record the history, as long as the frontend runs.
    pub fn spawn_tasks(self: &Arc<Self>) {
        task::spawn(Arc::clone(self).update_counters());
        task::spawn(Arc::clone(self).update_trails());
    }

    async fn update_counters(self: Arc<Self>) {
        let mut seconds = tokio::time::interval(Duration::from_secs(1));
        loop {
            seconds.tick().await;
            let tally = self.clients.cache.tally();
            let buys = self.shop.buying.checkout.purchase_count();
            self.counters.record(Counts { buys, hits: tally.hits, misses: tally.misses });
        }
    }

    /// Records which catalogs have read the latest entries. This runs more often than the catalogs are probed.
    async fn update_trails(self: Arc<Self>) {
        loop {
            serve::idle::pause(TRAIL_INTERVAL).await;
            self.trails.look(clock::now_ms(), &self.clients.catalogs.fleet().view());
        }
    }
}
