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
use cluster::Secrets;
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
        classic("/buy/{item_id}").get(buy::buy).operator().post(buy::buy).operator().example(r#"{"quantity":1}"#),
        internal(paths::BUY).body_up_to(BATCH_BYTES).post(purchases::buy).example(PURCHASES),
        internal(paths::BUY_PATIENTLY).post(purchases::buy_patiently).example(PURCHASE),
        internal(paths::ORDERS_OF_BUYER).post(orders::of_buyer).example(r#"{"buyer":"x","after":null,"limit":10}"#),
        internal(paths::ORDERS_BY_ID).post(orders::by_id).example(r#"["00000000-0000-4000-8000-000000000000"]"#),
        internal(paths::LATEST_ORDERS)
            .post(orders::latest)
            .example(r#"{"fulfilment":"placed","after":null,"limit":10}"#),
        internal(paths::RECEIPT).get(orders::receipt),
        internal(paths::ORDER_EVENT)
            .body_up_to(EVENT_BYTES)
            .post(events::record_event)
            .example(r#"{"record":[{"paid":1250},"Ann"]}"#),
        internal(paths::ORDER_LAPSE).post(events::lapse),
        internal(paths::LEASE_TASKS).post(events::lease),
        internal(paths::TRADE_SO_FAR).post(events::trade_so_far),
        internal(paths::LEASE_MAILS).post(mails::lease),
        internal(paths::CHANGE_MAIL_LEASES).post(mails::change_leases).example(r#"["resume"]"#),
        internal(paths::TASK_ORDERS).post(events::task_orders).example(r#"["00000000-0000-4000-8000-000000000001"]"#),
        internal(paths::ORDER_EVENTS)
            .body_up_to(EVENT_BYTES)
            .post(events::record_events)
            .example(r#"[["00000000-0000-4000-8000-000000000001",{"record":[{"paid":1250},"Ann"]}]]"#),
        internal(paths::REPORT)
            .post(events::report)
            .example(r#"{"first":"2027-01-01","last":"2027-01-31","zone":"UTC"}"#),
        internal(paths::CUSTOMERS)
            .body_up_to(BATCH_BYTES)
            .post(customers::keep)
            .example(r#"[{"id":"00000000-0000-4000-8000-000000000001","sealed":"c2VhbGVk"}]"#),
        internal(paths::FETCH_CUSTOMERS).post(customers::fetch),
        internal(paths::CUSTOMER)
            .body_up_to(customers::MAX_BYTES)
            .get(customers::show)
            .put(customers::put)
            .example("sealed"),
        internal(paths::ORDER_STEP).post(orders::advance_order).example(r#"{"to":"packed"}"#),
        internal(paths::ORDER_WAITING)
            .post(orders::update_waiting_order)
            .example(r#"[{"fill":{"item":1,"total":1}},"Ann"]"#),
        internal(paths::EVIDENCE_SALES)
            .post(evidence::sales)
            .example(r#"{"actor":"00000000000000000000000000000001","after":7,"from":0,"close":false}"#),
        internal(paths::REOPEN_ACTOR).post(evidence::reopen).example(r#""00000000000000000000000000000001""#),
        internal(paths::EVIDENCE).get(evidence::highest),
    ];
    let journal = replica::endpoints::<OrderTables>(&["/update"]);
    journal.into_iter().chain(orders).chain(listing_endpoints()).chain(replica::export_endpoints()).collect()
}

/// The lists, searches and sums of the desk.
fn listing_endpoints() -> Vec<Endpoint> {
    vec![
        internal(paths::ORDER_HEADS).post(listing::heads),
        internal(paths::LIST_ORDERS)
            .post(listing::list)
            .example(r#"{"query":{"filter":{"tab":"to-pack"},"page":{"number":1,"size":10}}}"#),
        internal(paths::COUNT_ORDERS).post(listing::counts).example(r#"{"query":null}"#),
        internal(paths::DEMAND).post(listing::demand).example(r#"{"query":null}"#),
        internal(paths::SEARCH_ORDERS)
            .post(listing::search)
            .example(r#"{"query":{"search":{"number":27,"customers":[[1,2]]},"page":{"number":1,"size":10}}}"#),
        internal(paths::CHANGED_ORDERS).post(listing::changes).example(r#"{"query":{"cursor":{},"limit":10}}"#),
        internal(paths::DAILY_SALES)
            .post(listing::daily_sales)
            .example(r#"{"query":{"first":"2027-01-01","last":"2027-01-31","zone":"UTC"}}"#),
        internal(paths::DELIVERED_SALES)
            .post(listing::delivered_sales)
            .example(r#"{"query":{"first":"2027-01-01","last":"2027-12-31","zone":"UTC"}}"#),
        internal(paths::TOP_SELLERS)
            .post(listing::top_sellers)
            .example(r#"{"query":{"period":{"first":"2027-01-01","last":"2027-01-31","zone":"UTC"},"limit":10}}"#),
        internal(paths::UNINDEXED_CUSTOMERS).post(listing::unindexed),
        internal(paths::INDEX_CUSTOMERS)
            .body_up_to(BATCH_BYTES)
            .post(listing::index)
            .example(r#"[{"id":"00000000-0000-4000-8000-000000000001","terms":[1,2]}]"#),
    ]
}

const PURCHASE: &str = r#"{"order":"00000000-0000-4000-8000-000000000001","buyer":"","basket":[{"item":4294967000,"quantity":1}],"request_id":"r"}"#;
const PURCHASES: &str = r#"[{"order":"00000000-0000-4000-8000-000000000001","buyer":"","basket":[{"item":4294967000,"quantity":1}],"request_id":"r"}]"#;
