//! `catalog serve`: starts a replica, serves requests, and stops cleanly.

use crate::checking::Checking;
use crate::counting::Counting;
use crate::covers::repair_covers;
use crate::currency::{Currency, check_currency, named_currency};
use crate::finder::{Finder, Keeper};
use crate::followers::ChangedBooks;
use crate::frontend_updates::push_to_frontend;
use crate::handover::{Duties, Handovers, follow_handovers, keep_taking_back, take_back};
use crate::http::{self, AppState};
use crate::imports::{Imports, SettingsSource};
use crate::peers::Peers;
use crate::retirement::{ReplacedData, Retirements, StrandedUnits, retire_replaced};
use crate::seller::Seller;
use crate::spread::spread;
use crate::store::{CatalogTables, JOURNALLED, KIND, Store};
use crate::totals::Totals;
use config::{Member, Tier};
use peers::stand_in::CatalogRouter;
use peers::{Caller, Fleet};
use replica::{Links, Replica, Setup, SizeLimit};
use serve::command_line::{Fatal, ReplicaConfig};
use serve::{Limits, Readiness, Server, clock, task};
use std::sync::Arc;
use std::time::Duration;
use wire::readiness::CatalogDetail;

/// Serves until the process is told to stop. All accepted requests are on disk when it returns.
pub(crate) async fn serve(mut config: ReplicaConfig, room: Option<SizeLimit>) -> Result<(), Fatal> {
    config.begin_serving()?;
    KIND.admit(&config)?;
    check_currency(&KIND.place(&config))?;
    let setup = Setup::new(&config, JOURNALLED, room);
    let disk = KIND.disk_probe(&config, room);
    let ReplicaConfig { roster, paths, secrets, member, .. } = config;
    let readiness = Readiness::new(&member.name);
    readiness.set_roster(&roster);
    let caller = Caller::new(&secrets, &member.name);
    let of = |tier| roster.in_tier(tier).cloned().collect::<Vec<Member>>();
    let peers: Vec<Member> = roster.peers_of(&member.name).into_iter().cloned().collect();

    let mut changes = ChangedBooks::default();
    let frontends: Vec<_> = of(Tier::Frontend).into_iter().map(|frontend| (changes.for_cache(), frontend)).collect();
    let to_spread = changes.for_spreading();
    let tables = CatalogTables::new(member.name.clone(), changes, clock::now_ms);
    let (replica, writer) = Replica::start(setup, tables, caller.clone(), readiness.clone())?;
    readiness.watch_disk(disk);

    let fleet = Fleet::watch(caller.clone(), peers);
    let links = Links::start(replica.clone(), caller.clone(), fleet.clone(), JOURNALLED.pushes);
    let store = Store::from_replica(&replica);
    let currency = Currency::load(&replica, named_currency()?).await?;
    let peers = Peers {
        me: member.clone(),
        catalogs: of(Tier::Catalog),
        replica: replica.clone(),
        store: store.clone(),
        links,
        fleet,
        caller: caller.clone(),
        router: CatalogRouter::new(&caller, &of(Tier::Catalog)),
        duties: Arc::new(Duties::new(&replica.published().held)),
    };
    let retirements = Retirements::new(peers.clone(), of(Tier::Order));
    let handovers = Handovers::new(peers.clone(), readiness.clone(), retirements.clone());
    let finder = Finder::new();
    let directory = paths.replica_dir(&member.name);
    let index = directory.join("search");
    let keeper = Keeper::start(finder.clone(), &replica, index);
    let keeper =
        keeper.map_err(|error| Fatal::Failed(format!("can't start a thread for the search index: {error}")))?;
    let seller = Seller::new(peers.clone());
    let counting = Counting::new(seller.clone());
    let arriving = directory.join("imports");
    let settings = SettingsSource::new(&roster, peers.caller.clone());
    let imports = Imports::new(arriving, peers.clone(), settings, currency.clone(), tokio::runtime::Handle::current());
    let app = AppState {
        seller,
        counting,
        checking: Checking::new(peers.clone()),
        store,
        peers: peers.clone(),
        retirements,
        handovers: handovers.clone(),
        finder,
        imports,
        currency: currency.clone(),
        supplier_lists: crate::supplier_lists::SupplierLists::open(&directory),
    };
    let server = Server { member, secrets, certificate: None, readiness: readiness.clone(), limits: Limits::default() };
    let bound = server.bind(http::routes(&app))?;

    let replaced = ReplacedData::in_directory(&directory);
    let stranded = StrandedUnits::new(peers.clone(), replaced.clone());
    show_detail(&readiness, app.clone(), stranded.clone());
    let all_frontends = Fleet::watch(caller.clone(), frontends.iter().map(|(_, frontend)| frontend.clone()).collect());
    for (follower, frontend) in frontends {
        task::spawn(push_to_frontend(follower, frontend, caller.clone(), all_frontends.clone()));
    }
    task::spawn(app.checking.clone().keep_refreshing());
    task::spawn(return_to_service(peers.clone(), stranded, app.checking, currency, handovers.clone(), readiness));
    task::spawn(follow_handovers(peers.clone()));
    task::spawn(retire_replaced(replaced, peers.clone()));
    let repair = task::spawn(repair_covers(peers.clone()));
    let spreading = task::spawn(spread(peers, to_spread));
    bound.run_with_drain(Box::pin(handovers.hand_over())).await?;

    spreading.abort();
    repair.abort();
    replica.stop().await;
    writer.finished().await;
    keeper.finished().await;
    Ok(())
}

/// Rejoins the tier: returns this replica to service after it has tried to read what it missed from each peer.
///
/// Its own books are enough if no peer answers. Without any books it stays unready until it has a book or has read all peers,
/// because it would answer "no such book" to every request.
async fn return_to_service(
    peers: Peers,
    stranded: StrandedUnits,
    checking: Checking,
    currency: Currency,
    handovers: Handovers,
    readiness: Readiness,
) {
    readiness.hold("catching-up", "catching up with the other replicas");
    readiness.release("starting");
    loop {
        let mut answering = Vec::new();
        for peer in peers.fleet.members() {
            if peers.links.catch_up_unless_silent(peer).await.is_ok() {
                answering.push(peer.clone());
            }
        }
        let stocked = peers.store.last_id().await.is_ok_and(|id| id.is_some());
        let has_read_all =
            peers.load_names().await.is_ok() && peers.active_peers().iter().all(|peer| answering.contains(peer));
        if stocked || (!answering.is_empty() && has_read_all) {
            currency.settle(&peers, &answering).await;
            break;
        }
        readiness
            .hold("catching-up", "this replica has no books yet: waiting for a peer, or for `bookend catalog init`");
        peers.fleet.until_any_ready(Duration::from_millis(300)).await;
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    peers.links.finish_catch_up();
    // Counted before the replica is ready, so that `bookend up` can rely on the alarm about stranded units.
    stranded.count().await;
    checking.refresh().await;
    // Last, because from here on no other catalog packs this one's orders.
    take_back(&handovers).await;
    readiness.release("catching-up");
    task::spawn(keep_taking_back(handovers));
    stranded.keep_counting().await;
}

/// Adds details to `/readyz` and the about page.
fn show_detail(readiness: &Readiness, app: AppState, stranded: StrandedUnits) {
    let AppState { peers, finder, currency, supplier_lists, seller, checking, .. } = app;
    let totals = Totals::default();
    task::spawn(totals.clone().count(peers.clone()));
    readiness.set_detail(Arc::new(move || {
        let detail = CatalogDetail {
            journal: peers.links.detail(),
            handover: peers.handover_status(),
            misses_peer: peers.active_peers().iter().any(|peer| peers.fleet.is_absent(&peer.name)),
            titles: Some(totals.titles()),
            recent_sales: Some(seller.recent_sales()),
            search: finder.detail(),
            has_promotion: finder.has_promotion(),
            units_held: Some(totals.units_held()),
            stranded: Some(stranded.latest()),
            check: checking.status(),
            overdrawn_cards: Some(totals.overdrawn_cards()).filter(|cards| *cards > 0),
            currency: currency.current(),
            supplier_lists: supplier_lists.versions(),
        };
        serde_json::json!(detail)
    }));
}
