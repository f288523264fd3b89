//! The desk's System pages: the shop at work, its alarms, and the replicas that join or leave it. They are about the machinery, so they use
//! the clients of the other tiers directly.

mod alarms;
mod demo;
mod event_list;
mod events;
mod lost_machine;
mod overview;
mod plan;
mod replicas;
mod rights;
mod routes;
mod trail;

pub use demo::{Demo, SIGN_IN_PATH as DEMO_SIGN_IN_PATH};
pub use routes::endpoints;

use actix_web::web::Data;
use desk_frame::access::Desk;
use events::{Event, EventLog, Purchases, Sighting};
use parking_lot::{Mutex, MutexGuard};
use peers::stand_in::stand_in_for;
use peers::{Seen, State};
use serve::endpoint::Endpoint;
use serve::recent::Responses;
use serve::{clock, task};
use shop::Shop;
use std::sync::Arc;
use std::time::Duration;
use tier_clients::Clients;
use trail::Trails;
use web::paths::is_under;
use wire::readiness::JournalDetail;

/// Time between two looks at what the replicas last reported. It is shorter than the time between two probes.
const LOOK_INTERVAL: Duration = Duration::from_millis(100);

/// What the System pages read.
pub struct System {
    shop: Arc<Shop>,
    clients: Clients,
    /// Whether the replicas of each tier share their data in one database.
    shares_database: bool,
    demo: Option<Demo>,
    /// The responses to customers and programs. The server counts them.
    pub responses: Arc<Responses>,
    events: Mutex<EventLog>,
    /// The latest writes, and which catalogs have them.
    trails: Trails,
}

impl System {
    /// Creates the state of the pages, without a history.
    pub fn new(shop: Arc<Shop>, clients: Clients, shares_database: bool, demo: Option<Demo>) -> Self {
        // Otherwise the page would count the requests of its own viewer.
        let responses = Arc::new(Responses::new(|path| !is_under(path, &["/desk", "/static", "/favicon.ico"])));
        Self { shop, clients, shares_database, demo, responses, events: Mutex::default(), trails: Trails::default() }
    }

    fn from_desk(desk: &Desk) -> &Self {
        desk.request.app_data::<Data<Self>>().expect("the routes of these pages have their state")
    }

    /// Returns the routes that only a demo has.
    pub fn demo_endpoints(&self) -> Vec<Endpoint> {
        self.demo.as_ref().map_or_default(|_| demo::endpoints())
    }

    /// Starts to record the history, as long as the frontend runs.
    pub fn spawn_tasks(self: &Arc<Self>) {
        task::spawn(Arc::clone(self).keep_looking());
    }

    /// Nothing happens in an idle shop: a request, a write and a replica that fails all wake the frontend.
    async fn keep_looking(self: Arc<Self>) {
        loop {
            serve::idle::until_awake().await;
            tokio::time::sleep(LOOK_INTERVAL).await;
            self.trails.look(clock::now_ms(), &self.clients.catalogs.fleet().view());
            drop(self.observe());
        }
    }

    /// Returns the events up to this moment, the newest first.
    fn look_for_events(&self) -> Vec<Event> {
        self.observe().latest()
    }

    fn observe(&self) -> MutexGuard<'_, EventLog> {
        // The lock comes first, so that sightings reach the log in the order in which they were made.
        let mut events = self.events.lock();
        let Clients { catalogs, orders, objects, .. } = &self.clients;
        let view = [catalogs.fleet().view(), orders.fleet().view(), objects.fleet().view()];
        let view: Vec<Seen> = view.into_iter().flatten().filter(|seen| seen.state != State::Unknown).collect();
        let work = objects.work();
        let sighting = |seen: &Seen| {
            let (name, is_ready) = (seen.member.name.as_str(), seen.state == State::Ready);
            Sighting {
                replica: name.to_owned(),
                is_ready,
                uptime_ms: seen.uptime_ms.unwrap_or(0),
                catch_up: JournalDetail::from_json(&seen.detail).catch_up,
                stand_in: (!is_ready)
                    .then(|| stand_in_for(&view, name))
                    .flatten()
                    .map(|member| member.name.to_string()),
                repairs: work.get(name).map_or(0, |work| work.repairs),
            }
        };
        let counters = &self.shop.buying.purchases.counters;
        let purchases = Purchases { sold: counters.sold.read().total, failed: counters.failed.read().total };
        events.observe(clock::steady_ms(), &view.iter().map(sighting).collect::<Vec<_>>(), purchases);
        events
    }
}
