//! A shop whose cart replicas find each other with a real ZooKeeper. No request for a list may fail, whatever happens to
//! ZooKeeper or its data.

use config::{SECRET_FILES, Tier};
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;
use tests::{Answer, Cluster, Process, ZooKeeper, bookend, new_list, shown, wait_until};
use tokio::task::JoinSet;

/// Time limit until replicas have current data from ZooKeeper. It is more than the longest pause between two attempts to
/// connect.
const MEMBERSHIP_TIMEOUT: Duration = Duration::from_secs(40);
/// Time limit until replicas are equal again after a failure.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Silence after which a session has certainly expired. Replicas ask for a session of six seconds, and give up on a silent
/// server after 7/5 of that time.
const BEYOND_A_SESSION: Duration = Duration::from_secs(10);
/// Number of successful requests that prove that the shop works.
const MIN_REQUESTS: usize = 24;
/// Pause between the requests of a writer. Most of the test is spent waiting for ZooKeeper.
const PAUSE: Duration = Duration::from_millis(150);

const WRITERS: usize = 4;
const CARTS: [&str; 3] = ["cartA", "cartB", "cartC"];

/// Concurrent writers. Each adds items to its own lists, through the frontends in turn, and reads them.
struct Load {
    shop: Arc<Cluster>,
    answered: Arc<AtomicUsize>,
    over: Arc<AtomicBool>,
    writers: JoinSet<Lists>,
}

/// The items that a writer has put on each list.
type Lists = BTreeMap<String, BTreeSet<String>>;

impl Load {
    fn begins(shop: &Arc<Cluster>) -> Self {
        let (answered, over): (Arc<AtomicUsize>, Arc<AtomicBool>) = Default::default();
        let mut writers = JoinSet::new();
        for _ in 0..WRITERS {
            writers.spawn(write_lists(Arc::clone(shop), Arc::clone(&answered), Arc::clone(&over)));
        }
        Self { shop: Arc::clone(shop), answered, over, writers }
    }

    /// Waits until `MIN_REQUESTS` more requests have succeeded. A writer ends if a request fails.
    async fn wait_for_requests(&mut self) {
        let before = self.answered.load(Ordering::Relaxed);
        wait_until(TIMEOUT, "requests are answered", async || {
            if let Some(ended) = self.writers.try_join_next() {
                panic!("a writer stopped: {ended:?}");
            }
            let more = self.answered.load(Ordering::Relaxed) - before;
            if more >= MIN_REQUESTS { Ok(()) } else { Err(format!("{more} were")) }
        })
        .await;
    }

    /// Ends the writers, and checks that every replica has everything that they wrote.
    async fn ends(mut self) {
        self.over.store(true, Ordering::Relaxed);
        let mut lists = Lists::new();
        while let Some(written) = self.writers.join_next().await {
            lists.extend(written.expect("no request failed"));
        }
        wait_until(TIMEOUT, "every replica has every item of every list", async || {
            for (id, items) in &lists {
                for cart in CARTS {
                    let request = self.shop.operator().request(Method::GET, cart, &format!("/objects/list/{id}"));
                    let has = shown(&Answer::to(request).await.json());
                    if has != *items {
                        return Err(format!("{cart} has {} of {} items of {id}", has.len(), items.len()));
                    }
                }
            }
            Ok(())
        })
        .await;
    }
}

/// Maximum items on one list. Then the writer creates another one.
const MAX_ITEMS: usize = 100;

async fn write_lists(shop: Arc<Cluster>, answered: Arc<AtomicUsize>, over: Arc<AtomicBool>) -> Lists {
    let frontends: Vec<String> = shop.names(Tier::Frontend).into_iter().map(str::to_owned).collect();
    let mut lists = Lists::new();
    while !over.load(Ordering::Relaxed) {
        let id = new_list(&shop, &frontends[0]).await;
        let path = format!("/api/v1/lists/{id}");
        let written = lists.entry(id).or_default();
        for (turn, at) in frontends.iter().cycle().take(MAX_ITEMS).enumerate() {
            if over.load(Ordering::Relaxed) {
                break;
            }
            let item = format!("book-{turn}");
            let put = json!({"object": {"type": "counters", "items": {&item: {"count": 1}}}});
            Answer::to(shop.request(Method::PUT, at, &path).json(&put)).await.has_status(200);
            written.insert(item);
            assert_eq!(shown(&shop.get(at, &path).await.has_status(200).json()), *written, "at {at}");
            answered.fetch_add(1, Ordering::Relaxed);
            tokio::time::sleep(PAUSE).await;
        }
    }
    lists
}

/// Waits until this replica has exactly these members from ZooKeeper, and reports whether its list is fresh.
async fn wait_for_members(shop: &Cluster, at: &str, fresh: bool, present: &[&str]) {
    wait_until(MEMBERSHIP_TIMEOUT, &format!("{at} hears of {present:?}, fresh: {fresh}"), async || {
        let detail = shop.get(at, "/readyz").await.json()["detail"].clone();
        let is_expected = detail["present"] == json!(present) && detail["present_fresh"] == json!(fresh);
        if is_expected && detail["present_by"] == "zoo_keeper" { Ok(()) } else { Err(detail.to_string()) }
    })
    .await;
}

async fn wait_for_all_members(shop: &Cluster, fresh: bool) {
    for cart in CARTS {
        wait_for_members(shop, cart, fresh, &CARTS).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn lists_outlast_a_crash_a_pause_and_an_expired_session_with_zookeeper() {
    let mut zookeeper = ZooKeeper::start().await;
    let builder = Cluster::builder().carts(3).frontends(2).zookeeper(zookeeper.address());
    let shop = Arc::new(builder.start().await);
    wait_for_all_members(&shop, true).await;
    let mut load = Load::begins(&shop);
    load.wait_for_requests().await;

    zookeeper.kill();
    wait_for_all_members(&shop, false).await;
    load.wait_for_requests().await;
    zookeeper.restart().await;
    wait_for_all_members(&shop, true).await;
    load.wait_for_requests().await;

    zookeeper.pause();
    // A session expires only by time, so the test has to wait.
    tokio::time::sleep(BEYOND_A_SESSION).await;
    wait_for_all_members(&shop, false).await;
    load.wait_for_requests().await;
    zookeeper.resume();
    wait_for_all_members(&shop, true).await;
    load.wait_for_requests().await;

    shop.pause("cartB");
    wait_for_members(&shop, "cartA", true, &["cartA", "cartC"]).await;
    load.wait_for_requests().await;
    shop.resume("cartB");
    wait_for_all_members(&shop, true).await;
    load.wait_for_requests().await;
    load.ends().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shop_opens_and_keeps_lists_where_the_zookeeper_of_its_env_cfg_never_answers() {
    let unused_ports = tests::Ports::reserve(1).expect("free ports");
    let address = format!("127.0.0.1:{}", unused_ports.port(0));
    let builder = Cluster::builder().carts(3).zookeeper(address);
    let shop = Arc::new(builder.start().await);
    let mut load = Load::begins(&shop);
    load.wait_for_requests().await;
    load.ends().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unlisted_cart_replicas_get_their_share_and_are_asked_with_zookeeper() {
    let zookeeper = ZooKeeper::start().await;
    let shop = Cluster::builder().carts(3).zookeeper(zookeeper.address()).in_files().start().await;
    for _ in 0..20 {
        new_list(&shop, "frontend").await;
    }
    let (data, port) = (tempfile::tempdir().expect("a directory"), tests::Ports::reserve(1).expect("a free port"));
    for secret in SECRET_FILES.into_iter().filter(|secret| shop.paths().root().join(secret).exists()) {
        fs::copy(shop.paths().root().join(secret), data.path().join(secret)).expect("copied");
    }
    // This one has the data directory and the env.cfg of the shop, so it can choose a name.
    let mut command = bookend().tier_command(Tier::Cart);
    let env_cfg = shop.paths().root().with_file_name("env.cfg");
    command.args(["serve", "--name", "auto"]).env("DATA_DIR", shop.paths().root()).env("ENV_CFG", env_cfg);
    let _fourth = Process::from_command(command.stdout(Stdio::null())).expect("started");
    let address = format!("127.0.0.1:{}", port.port(0));
    let mut command = bookend().tier_command(Tier::Cart);
    command.args(["serve", "--name", "cartE", "--address", &address, "--zookeeper", &zookeeper.address()]);
    let mut newcomer =
        Process::from_command(command.env("DATA_DIR", data.path()).stdout(Stdio::null())).expect("started");

    let detail = async |url: String| {
        let answer = web_client::plain().build().expect("a client").get(format!("{url}/readyz")).send().await;
        let state: Value =
            answer.map_err(|error| error.to_string())?.json().await.map_err(|error| error.to_string())?;
        Ok::<_, String>(state["detail"].clone())
    };
    wait_until(MEMBERSHIP_TIMEOUT, "cartE has its share, and both are asked", async || {
        let own = detail(format!("http://{address}")).await?;
        let has_share = own["whole"] == true && own["objects"].as_u64() > Some(0);
        let carts = detail(shop.url("frontend")).await?["carts"].clone();
        let are_asked = carts["cartD"] == "ready" && carts["cartE"] == "ready";
        if has_share && are_asked { Ok(()) } else { Err(format!("{own}, {carts}")) }
    })
    .await;

    // The list is stored on two of the remaining replicas, so it survives one more failure.
    let id = new_list(&shop, "frontend").await;
    shop.kill("cartA").await;
    shop.get("frontend", &format!("/api/v1/lists/{id}")).await.has_status(200);
    newcomer.kill();
}
