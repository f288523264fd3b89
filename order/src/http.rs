//! All endpoints of an order replica.

mod buy;
mod customers;
mod events;
pub(crate) mod evidence;
mod listing;
mod mails;
mod orders;
mod purchases;

use crate::coordinator::Coordinator;
use crate::events::Events;
use crate::store::OrderTables;
use crate::tasks::Tasks;
use actix_web::web::{Data, ServiceConfig};
use config::Secrets;
use replica::{Exporter, Replica};
use serve::endpoint::{self, Endpoint, classic, internal};
use uuid::Uuid;
use wire::paths;

/// Maximum size of a request body with many purchases: a full batch with room to spare.
const BATCH_BYTES: usize = 32 << 20;
/// Maximum size of an event: an invoice with the longest titles and authors in all its lines, with room to spare.
const EVENT_BYTES: usize = 2 << 20;

/// The shared state of the handlers.
#[derive(Clone)]
pub(crate) struct AppState {
    pub(crate) coordinator: Coordinator,
    pub(crate) events: Events,
    /// Leases the tasks of orders.
    pub(crate) tasks: Tasks,
    /// The namespace of the shop's order ids.
    pub(crate) namespace: Uuid,
}

impl AppState {
    pub(crate) fn new(coordinator: Coordinator, events: Events, secrets: &Secrets) -> Self {
        Self {
            tasks: Tasks::new(coordinator.clone()),
            coordinator,
            events,
            namespace: domain::ids::shop_namespace(secrets.names.expose()),
        }
    }
}

pub(crate) fn routes(app: &AppState) -> impl Fn(&mut ServiceConfig) + Send + Sync + 'static {
    let app = app.clone();
    move |config| {
        let replica: Replica<OrderTables> = app.coordinator.replica.clone();
        config.app_data(Data::new(Exporter { kind: crate::KIND, readers: replica.readers().clone() }));
        config.app_data(Data::new(app.clone())).app_data(Data::new(replica));
        endpoint::register(config, endpoints(), |resource| resource);
    }
}

/// All endpoints of an order replica.
pub(crate) fn endpoints() -> Vec<Endpoint> {
    let orders = vec![
        classic("/orders").read(orders::list).own_machine(),
        classic("/orders/{id}").read(orders::show).own_machine(),
        classic("/buy/{item_id}").get(buy::buy).operator().post(buy::buy).operator(),
        internal(paths::BUY).body_up_to(BATCH_BYTES).post(purchases::buy),
        internal(paths::BUY_PATIENTLY).post(purchases::buy_patiently),
        internal(paths::ORDERS_OF_BUYER).post(orders::of_buyer),
        internal(paths::ORDERS_BY_ID).post(orders::by_id),
        internal(paths::RECEIPT).get(orders::receipt),
        internal(paths::ORDER_EVENT).body_up_to(EVENT_BYTES).post(events::record_event),
        internal(paths::ORDER_LAPSE).post(events::lapse),
        internal(paths::LEASE_TASKS).post(events::lease),
        internal(paths::TRADE_SO_FAR).post(events::trade_so_far),
        internal(paths::LEASE_MAILS).post(mails::lease),
        internal(paths::CHANGE_MAIL_LEASES).post(mails::change_leases),
        internal(paths::TASK_ORDERS).post(events::task_orders),
        internal(paths::ORDER_EVENTS).body_up_to(EVENT_BYTES).post(events::record_events),
        internal(paths::REPORT).post(events::report),
        internal(paths::CUSTOMERS).body_up_to(BATCH_BYTES).post(customers::keep),
        internal(paths::FETCH_CUSTOMERS).post(customers::fetch),
        internal(paths::CUSTOMER).get(customers::show),
        internal(paths::ORDER_STEP).post(orders::advance_order),
        internal(paths::ORDER_WAITING).post(orders::update_waiting_order),
        internal(paths::EVIDENCE_SALES).post(evidence::sales),
        internal(paths::REOPEN_ACTOR).post(evidence::reopen),
        internal(paths::EVIDENCE).get(evidence::highest),
    ];
    let journal = replica::endpoints::<OrderTables>(&["/update"]);
    journal.into_iter().chain(orders).chain(listing_endpoints()).chain(replica::export_endpoints()).collect()
}

/// The lists, searches and sums of the desk.
fn listing_endpoints() -> Vec<Endpoint> {
    vec![
        internal(paths::ORDER_HEADS).post(listing::heads),
        internal(paths::LIST_ORDERS).post(listing::list),
        internal(paths::COUNT_ORDERS).post(listing::counts),
        internal(paths::DEMAND).post(listing::demand),
        internal(paths::SEARCH_ORDERS).post(listing::search),
        internal(paths::CHANGED_ORDERS).post(listing::changes),
        internal(paths::DAILY_SALES).post(listing::daily_sales),
        internal(paths::DELIVERED_SALES).post(listing::delivered_sales),
        internal(paths::TOP_SELLERS).post(listing::top_sellers),
        internal(paths::UNINDEXED_CUSTOMERS).post(listing::unindexed),
        internal(paths::INDEX_CUSTOMERS).body_up_to(BATCH_BYTES).post(listing::index),
    ]
}
