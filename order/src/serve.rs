//! `order serve`: starts a replica, serves requests, and stops cleanly.

use crate::catalogs::Catalogs;
use crate::coordinator::Coordinator;
use crate::customer_copies::CustomerCopies;
use crate::events::Events;
use crate::http::{self, AppState};
use crate::missing_customers::{fetch_missing, keep_fetching};
use crate::relist::list_all;
use crate::roll_forward::roll_forward;
use crate::store::{JOURNALLED, KIND, OrderTables};
use config::{Member, Tier};
use peers::{Caller, Fleet};
use placement::home::Homes;
use replica::{Links, Replica, Setup, SizeLimit};
use serve::command_line::{Fatal, ReplicaConfig};
use serve::{Limits, Readiness, Server, task};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{Duration, Instant};
use wire::readiness::OrderDetail;

/// Maximum time that a starting replica waits for peers that are starting too.
const PEER_STARTUP_WAIT: Duration = Duration::from_millis(400);

/// Serves until the process is told to stop. All accepted requests are on disk when it returns.
pub(crate) async fn serve(mut config: ReplicaConfig, room: Option<SizeLimit>) -> Result<(), Fatal> {
    config.begin_serving()?;
    KIND.admit(&config)?;
    let setup = Setup::new(&config, JOURNALLED, room);
    let disk = KIND.disk_probe(&config, room);
    let ReplicaConfig { roster, secrets, member, .. } = config;
    let readiness = Readiness::new(&member.name);
    readiness.set_roster(&roster);
    let caller = Caller::new(&secrets, &member.name);
    let peers: Vec<Member> = roster.peers_of(&member.name).into_iter().cloned().collect();
    let catalogs: Vec<Member> = roster.in_tier(Tier::Catalog).cloned().collect();
    let homes = Homes::new(roster.store().is_some());

    let tables = OrderTables::new(member.name.clone());
    let (replica, writer) = Replica::start(setup, tables, caller.clone(), readiness.clone())?;
    readiness.watch_disk(disk);

    let links =
        Links::start(replica.clone(), caller.clone(), Fleet::watch(caller.clone(), peers.clone()), JOURNALLED.pushes);
    let customer_copies = CustomerCopies::new(&caller, &peers);
    let coordinator =
        Coordinator::new(replica.clone(), links, Catalogs::new(caller.clone(), catalogs, homes), customer_copies);
    let app = AppState::new(coordinator.clone(), Events::new(coordinator.clone(), &member.name), &secrets);
    let server = Server { member, secrets, certificate: None, readiness: readiness.clone(), limits: Limits::default() };
    let bound = server.bind(http::routes(&app))?;

    show_detail(&readiness, coordinator.clone());
    task::spawn(return_to_service(coordinator.clone(), peers, readiness.clone()));
    let fetching = task::spawn(keep_fetching(coordinator.clone()));
    let listing = task::spawn(list_all(coordinator.clone()));
    let rolling = task::spawn(roll_forward(coordinator));
    let drain = async {
        if roster.in_tier(Tier::Order).count() > 1 {
            readiness.drain(caller.round_trip()).await;
        }
    };
    bound.run_with_drain(Box::pin(drain)).await?;

    rolling.abort();
    listing.abort();
    fetching.abort();
    replica.stop().await;
    writer.finished().await;
    Ok(())
}

/// Rejoins the tier: reports this replica ready once it has read the entries that it missed. If no peer answers, its own data
/// is enough, because a catalog returns the existing sale for a repeated purchase: a missing order is not sold again.
async fn return_to_service(coordinator: Coordinator, peers: Vec<Member>, readiness: Readiness) {
    readiness.hold("catching-up", "catching up with the other replicas");
    readiness.release("starting");
    let began = Instant::now();
    for peer in &peers {
        // Replicas that start together find each other first, so that `copies` counts the peer from the first order on.
        while let Err(error) = coordinator.links.catch_up_unless_silent(peer).await {
            if began.elapsed() > PEER_STARTUP_WAIT {
                tracing::info!(peer = %peer.name, %error, "can't fetch missed entries from a peer; will retry");
                break;
            }
            tokio::time::sleep(PEER_STARTUP_WAIT / 10).await;
        }
    }
    coordinator.links.finish_catch_up();
    // Frontends read customer data that are still missing here from the peers.
    let _ = tokio::time::timeout(PEER_STARTUP_WAIT, fetch_missing(&coordinator)).await;
    readiness.release("catching-up");
}

/// Adds details to `/readyz` and the about page. Orders are counted every few seconds only.
fn show_detail(readiness: &Readiness, coordinator: Coordinator) {
    let orders = Arc::new(AtomicI64::new(0));
    let (counted, shown) = (orders.clone(), coordinator.clone());
    task::spawn(async move {
        loop {
            if let Ok(count) = coordinator.store.count().await {
                counted.store(count, Ordering::Relaxed);
            }
            serve::idle::pause(Duration::from_secs(5)).await;
        }
    });
    readiness.set_detail(Arc::new(move || {
        let orders = u64::try_from(orders.load(Ordering::Relaxed)).ok();
        serde_json::json!(OrderDetail { journal: shown.links.detail(), orders, catalogs: shown.catalogs.contact() })
    }));
}
