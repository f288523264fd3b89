//! Starts a frontend: connects it to the other tiers, registers its endpoints, and runs its background tasks.

use crate::http::pages::failure::as_pages;
use crate::http::watchers::{Most, Watchers};
use crate::http::{api, compression, feeds, headers, pages, static_files};
use crate::session::Signer;
use crate::session::contexts::Contexts;
use crate::session::rate_limiter::RateLimiter;
use crate::shop::about::{self, About};
use crate::shop::accounts::Accounts;
use crate::shop::browse::Browse;
use crate::shop::cart::Carts;
use crate::shop::checkout::Checkout;
use crate::shop::cover::PngCovers;
use crate::shop::currency::Currency;
use crate::shop::desk::{Census, Counts, Desk, SignOuts};
use crate::shop::gifts::Marks;
use crate::shop::lists::{Links, Lists};
use crate::shop::lookups::Lookups;
use crate::shop::mails::Mailer;
use crate::shop::settings::SettingsStore;
use crate::shop::{ServedBy, Shop, outbox};
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::middleware::from_fn;
use actix_web::web::{self, Data, ServiceConfig};
use clients::cache::{Cache, CacheMode};
use clients::catalogs::Catalogs;
use clients::objects::{self, Objects};
use clients::orders::Orders;
use cluster::{Member, MembershipSetting, Roster, Secrets, Tier};
use membership::{Membership, View};
use placement::home::Homes;
use serve::command_line::{Fatal, ReplicaConfig};
use serve::endpoint::{self, Endpoint, Listed};
use serve::server::Bound;
use serve::{Caller, Certificate, ErrorStyle, Limits, Readiness, ServeError, Server, ShopUrl, clock, telemetry};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::MissedTickBehavior;
use uuid::Uuid;

/// Maximum size of a request body from customers, in bytes: forms and small JSON.
const BODY_BYTES: usize = 16 * 1024;
/// Maximum wait for the other tiers at the start. Then the frontend accepts traffic without them.
const MAX_STARTUP_WAIT: Duration = Duration::from_millis(500);

/// Maximum new lists, carts and accounts of guests at one address: this many at once, and then one more in each
/// [`NEWCOMER_INTERVAL`]. A lecture hall may share one address and want the same book; a flood of requests is larger and lasts
/// longer.
const NEWCOMER_BURST: u32 = 300;
const NEWCOMER_INTERVAL: Duration = Duration::from_millis(500);
/// Maximum open pages of books with live updates. Further pages do not update.
const MAX_WATCHERS: Most = Most { in_all: 1000, at_one_address: 200 };

/// Time between two checks of what the catalogs last reported about their journals.
const TRAIL_INTERVAL: Duration = Duration::from_millis(100);

/// The operator's settings.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The mode of the cache.
    pub cache: CacheMode,
    /// The currency sign after prices, if the operator has named one.
    pub currency: Option<String>,
    /// The shop's public address, if it is configured.
    pub url: Option<ShopUrl>,
    /// The certificate for HTTPS, if the shop has one.
    pub certificate: Option<Arc<Certificate>>,
}

/// Runs the frontend until it is stopped. The desk reads `env_cfg` to find new replicas.
///
/// # Errors
/// If the frontend can't listen, or fails while running.
pub async fn run(replica: ReplicaConfig, settings: Settings, env_cfg: PathBuf) -> Result<(), Fatal> {
    let ReplicaConfig { roster, secrets, member, paths } = replica;
    telemetry::start(member.name.as_str());
    let members = |tier| roster.of(tier).cloned().collect();
    let tiers = Tiers {
        frontends: members(Tier::Frontend),
        catalogs: members(Tier::Catalog),
        orders: members(Tier::Order),
        carts: members(Tier::Cart),
        share_database: roster.store().is_some(),
        env_cfg: Some(env_cfg),
        sign_outs: Some(paths.replica_dir(&member.name).join("sign-outs.json")),
    };
    let membership = watch_carts(&roster, &secrets, &paths.replica_dir(&member.name))?;
    let frontend = bind(member, secrets, tiers, settings, membership.as_ref().map(Membership::views))?;
    frontend.readiness().set_roster(&roster);
    frontend.run().await?;
    if let Some(membership) = membership {
        membership.close().await;
    }
    Ok(())
}

/// Watches which cart replicas are registered in ZooKeeper, if the shop uses it. The last list is kept in `directory`.
fn watch_carts(roster: &Roster, secrets: &Secrets, directory: &Path) -> Result<Option<Membership>, Fatal> {
    if *roster.membership() == MembershipSetting::Static {
        return Ok(None);
    }
    fs::create_dir_all(directory).map_err(|why| Fatal::Usage(format!("{}: {why}", directory.display())))?;
    let settings = membership::Settings::new(roster, Tier::Cart, secrets.cluster, clock::now_ms).accepting_others();
    Ok(Some(Membership::start(settings.remembering(directory.join("carts.json")))))
}

/// The replicas of all tiers.
#[derive(Clone, Debug)]
pub struct Tiers {
    /// The frontends, with this one.
    pub frontends: Vec<Member>,
    /// The catalog replicas.
    pub catalogs: Vec<Member>,
    /// The order replicas.
    pub orders: Vec<Member>,
    /// The cart replicas; empty in a shop without carts.
    pub carts: Vec<Member>,
    /// Whether the replicas of each tier share their data in one database.
    pub share_database: bool,
    /// The file that lists the replicas; `None` if it is not read again.
    pub env_cfg: Option<PathBuf>,
    /// The file with the sign-outs at the desk; `None` if a restart ends all desk sessions.
    pub sign_outs: Option<PathBuf>,
}

/// Starts to listen as `member`, and to watch the other tiers. `listed` has the cart replicas that are registered in ZooKeeper.
///
/// # Errors
/// [`ServeError`] if it can't listen.
pub fn bind(
    member: Member,
    secrets: Secrets,
    tiers: Tiers,
    settings: Settings,
    listed: Option<watch::Receiver<View>>,
) -> Result<Bound, ServeError> {
    let Settings { cache, currency, url, certificate } = settings;
    let readiness = Readiness::new(&member.name);
    let all = [&tiers.frontends, &tiers.catalogs, &tiers.orders, &tiers.carts].into_iter().flatten();
    let about = About::new(member.name.clone(), all.filter(|_| secrets.encrypt).cloned().collect());
    let caller = Caller::new(&secrets, &member.name);
    let browse = Browse::new(Cache::new(cache), Catalogs::watch(&caller, tiers.catalogs));
    let currency = Currency::new(browse.catalogs().fleet().clone(), caller.clone(), currency);
    let names = secrets.names.expose();
    let objects = Objects::new(objects::Replicas::watch(&caller, tiers.carts.clone(), tiers.share_database));
    if let Some(listed) = listed {
        tokio::spawn(objects.clone().follow(tiers.carts, listed));
    }
    let orders = Orders::watch(&caller, tiers.orders, Homes::of(tiers.share_database));
    let checkout = Arc::new(Checkout::new(browse.clone(), orders, names));
    let contexts = Contexts::new(secrets.signing.expose());
    let census = Census::new(caller.clone(), tiers.env_cfg);
    let sign_outs = SignOuts::open(member.name.clone(), tiers.frontends, tiers.sign_outs, caller, census.clone());
    let shop = Data::new(Shop {
        carts: Carts::new(browse.clone(), objects.clone(), Arc::clone(&checkout)),
        checkout,
        browse,
        lists: Lists::new(objects.clone(), contexts, Links::new(names)),
        marks: Marks::new(objects.clone(), names),
        accounts: Accounts::new(objects.clone(), names),
        lookups: Lookups::new(objects.clone(), names),
        settings: SettingsStore::new(objects.clone(), names),
        objects,
        contexts,
        mailer: Mailer::default(),
        newcomers: RateLimiter::new(NEWCOMER_BURST, NEWCOMER_INTERVAL),
        about,
        watchers: Watchers::new(MAX_WATCHERS, readiness.clone()),
        desk: Desk::new(&secrets, readiness.clone(), census, sign_outs),
        signer: Signer::new(secrets.signing.expose()),
        currency,
        feed_ids: Uuid::new_v5(&Uuid::NAMESPACE_OID, secrets.cluster.to_string().as_bytes()),
        png_covers: PngCovers::default(),
        served_by: ServedBy::new(member.name.as_str()),
    });
    let shown = shop.clone();
    readiness.set_detail(Arc::new(move || about::detail(&shown.browse, &shown.checkout, &shown.objects)));
    let limits = Limits { body_bytes: BODY_BYTES, ..Limits::default() };
    let server = Server { member, secrets, certificate, readiness: readiness.clone(), limits };
    let routed = shop.clone();
    let bound = server.bind(move |config| {
        if let Some(url) = &url {
            config.app_data(url.clone());
        }
        routes(config, &routed);
    })?;
    tokio::spawn(update_counters(shop.clone()));
    tokio::spawn(update_trails(shop.clone()));
    let with_currency = shop.clone();
    tokio::spawn(async move { with_currency.currency.keep_current().await });
    let with_settings = shop.clone();
    tokio::spawn(async move { with_settings.settings.keep_current().await });
    let with_desk = shop.clone();
    tokio::spawn(async move { with_desk.desk.sign_outs.keep_current().await });
    tokio::spawn(outbox::keep_working(shop.clone().into_inner()));
    tokio::spawn(release_readiness(shop, readiness));
    Ok(bound)
}

/// Updates the desk's counters every second.
async fn update_counters(shop: Data<Shop>) {
    let mut seconds = tokio::time::interval(Duration::from_secs(1));
    loop {
        seconds.tick().await;
        let tally = shop.browse.cache().tally();
        shop.desk.counters.record(Counts {
            buys: shop.checkout.purchase_count(),
            hits: tally.hits,
            misses: tally.misses,
        });
    }
}

/// Records which catalogs have read the latest entries. This runs more often than the catalogs are probed.
async fn update_trails(shop: Data<Shop>) {
    let mut looks = tokio::time::interval(TRAIL_INTERVAL);
    looks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        looks.tick().await;
        shop.desk.trails.look(clock::now_ms(), &shop.browse.catalogs().fleet().view());
    }
}

/// Accepts traffic after the first attempt to reach the other tiers. A frontend without them still shows useful pages.
async fn release_readiness(shop: Data<Shop>, readiness: Readiness) {
    let (catalogs, orders) = (shop.browse.catalogs().fleet(), shop.checkout.orders().fleet());
    let settings = tokio::time::timeout(MAX_STARTUP_WAIT, shop.settings.refresh());
    let sign_outs = tokio::time::timeout(MAX_STARTUP_WAIT, shop.desk.sign_outs.exchange());
    let tiers =
        futures::future::join(catalogs.until_any_ready(MAX_STARTUP_WAIT), orders.until_any_ready(MAX_STARTUP_WAIT));
    let _ = futures::join!(tiers, settings, sign_outs);
    readiness.release("starting");
}

/// Registers all endpoints. Errors are JSON for programs and pages for people.
fn routes(config: &mut ServiceConfig, shop: &Data<Shop>) {
    api::routes(config, shop);
    config.service(
        web::scope("")
            .app_data(shop.clone())
            .app_data(ErrorStyle::Classic)
            .configure(|config| endpoint::register(config, page_endpoints(), |resource| resource))
            .default_service(web::to(async || HttpResponse::new(StatusCode::NOT_FOUND)))
            .wrap(from_fn(as_pages))
            .wrap(headers::for_pages())
            .wrap(from_fn(headers::add_hsts))
            .wrap(from_fn(compression::compressed)),
    );
}

fn page_endpoints() -> Vec<Endpoint> {
    [static_files::endpoints(), feeds::endpoints(), pages::endpoints()].into_iter().flatten().collect()
}

/// Lists all operations of a frontend.
pub fn endpoints() -> Vec<Listed> {
    let apis = api::scopes().into_iter().flat_map(|(scope, endpoints)| endpoint::list(scope, &endpoints));
    apis.chain(endpoint::list("", &page_endpoints())).collect()
}
