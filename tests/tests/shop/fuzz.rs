//! Sends random invalid requests to every endpoint of every tier, with and without the cluster's secrets.
//!
//! Every request gets an answer, never with status 500, and errors have the endpoint's format. The processes keep running,
//! and the books and orders match the real purchases. `FUZZ_SEED` repeats a run; `FUZZ_ROUNDS` sets its length.

use config::Tier;
use futures::stream::{self, StreamExt as _};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::time::Duration;
use tests::endpoints::{Bodies, Endpoint, Style, endpoints};
use tests::noise::{Credentials, Noise, Source};
use tests::{Answer, Bought, Cluster, OrderRow, raw, seed};

/// Requests per endpoint and replica.
const ROUNDS: usize = 5;
const FULL_ROUNDS: usize = 60;
/// Maximum concurrent requests.
const AT_ONCE: usize = 16;
/// Books whose ids do not occur in random requests.
const STOCK: [(u32, u64); 3] = [(50_101, 1_000), (50_102, 7), (50_103, 1)];

fn setting<T: std::str::FromStr>(name: &str, usual: T) -> T {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(usual)
}

/// A request with its replica and endpoint.
struct FuzzRequest {
    replica: String,
    endpoint: &'static Endpoint,
    noise: Noise,
}

impl Display for FuzzRequest {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let bytes = &self.noise.bytes;
        let shown = String::from_utf8_lossy(&bytes[..bytes.len().min(1500)]);
        write!(to, "{} at {}:\n{shown}\n", self.replica, self.endpoint.path)
    }
}

impl FuzzRequest {
    /// Returns the answer, or the reason why it is wrong.
    fn judge(&self, outcome: Result<Answer, String>) -> Result<Answer, String> {
        let answer = outcome.map_err(|error| format!("{error}\nto {self}"))?;
        let wrong = |what: &str| Err(format!("{what}: {answer}\nto {self}"));
        match answer.status {
            200..=499 | 503 => (),
            _ => return wrong("a failure of ours"),
        }
        if !self.noise.is_http {
            return Ok(answer);
        }
        if answer.header("x-request-id").is_empty() && answer.status != 400 {
            return wrong("an answer without the id of its request");
        }
        if answer.status < 400 || self.noise.method == "HEAD" {
            return Ok(answer);
        }
        let fits = |style: Style| match style {
            Style::Page => is_page(&answer),
            Style::Classic => is_classic(&answer),
            Style::Problem => is_problem(&answer),
        };
        let may_be_page = self.noise.wants_page && self.endpoint.tier == Tier::Frontend;
        let fits = if self.noise.is_routed {
            fits(self.endpoint.style) || (may_be_page && is_page(&answer))
        } else {
            [Style::Page, Style::Classic, Style::Problem].into_iter().any(fits)
        };
        if fits { Ok(answer) } else { wrong("a refusal in another style") }
    }
}

fn is_page(answer: &Answer) -> bool {
    answer.header("content-type").starts_with("text/html") && answer.text.contains("</html>")
}

fn is_classic(answer: &Answer) -> bool {
    let body: Result<public_api::classic::Failure, _> = serde_json::from_str(&answer.text);
    body.is_ok_and(|body| {
        let right = public_api::classic::Failure::new(answer.status, body.message.clone());
        body == right && !body.message.is_empty()
    })
}

fn is_problem(answer: &Answer) -> bool {
    let body: Result<domain::Problem, _> = serde_json::from_str(&answer.text);
    answer.header("content-type") == "application/problem+json" && body.is_ok_and(|body| body.status == answer.status)
}

/// Returns all requests: `rounds` for each endpoint and replica.
fn all_requests(shop: &Cluster, source: &mut Source, rounds: usize) -> Vec<FuzzRequest> {
    let mut all = Vec::new();
    // Excludes endless streams.
    for endpoint in endpoints().iter().filter(|endpoint| !endpoint.is_stream()) {
        for replica in shop.names(endpoint.tier) {
            let sent = || FuzzRequest { replica: replica.to_owned(), endpoint, noise: source.request(endpoint) };
            all.extend(std::iter::repeat_with(sent).take(rounds));
        }
    }
    all
}

/// Sends all requests. Returns the number of answers by status, and the wrong answers.
async fn send(shop: &Cluster, all: Vec<FuzzRequest>) -> (BTreeMap<u16, usize>, Vec<String>) {
    let outcomes = stream::iter(all).map(|sent| async move {
        let member = shop.roster().member(&sent.replica).expect("a replica of this shop");
        let then = if sent.noise.is_http { raw::Then::Waits } else { raw::Then::Ends };
        let outcome = raw::exchange(member.listen_address(false), &sent.noise.bytes, then).await;
        // If a request is not valid HTTP, the server may wait for its end or close the connection.
        if !sent.noise.is_http && outcome.is_err() { Ok(None) } else { sent.judge(outcome).map(Some) }
    });
    let outcomes: Vec<_> = outcomes.buffer_unordered(AT_ONCE).collect().await;
    let (mut statuses, mut wrong) = (BTreeMap::new(), Vec::new());
    for outcome in outcomes {
        match outcome {
            Ok(answer) => *statuses.entry(answer.map_or(0, |answer| answer.status)).or_default() += 1,
            Err(error) => wrong.push(error),
        }
    }
    (statuses, wrong)
}

/// Returns the units left of the stocked books at a catalog.
async fn left(shop: &Cluster, catalog: &str) -> BTreeMap<u32, u64> {
    let shelf = shop.shelf(catalog).await.expect("the catalog answers");
    shelf
        .iter()
        .filter(|item| STOCK.iter().any(|(id, _)| *id == item.id.0))
        .map(|item| (item.id.0, item.count))
        .collect()
}

/// Returns the orders of the stocked books at an order replica.
async fn ordered(shop: &Cluster, order: &str) -> BTreeSet<OrderRow> {
    let rows = shop.orders(order).await.expect("the order replica answers");
    rows.into_iter().filter(|row| STOCK.iter().any(|(id, _)| *id == row.item)).collect()
}

/// Checks that every replica works, and that only real purchases were sold.
async fn assert_unharmed(shop: &Cluster, bought: &mut Vec<Bought>) {
    for member in shop.roster().members() {
        shop.get(member.name.as_str(), "/readyz").await.has_status(200);
    }
    for desk in shop.names(Tier::Order) {
        let key = uuid::Uuid::new_v4().to_string();
        bought.push(shop.operator().buys(desk, STOCK[0].0, 1, &key).await.expect("the desk sells"));
    }
    bought.push(shop.customer().buys(STOCK[0].0, 1).await.expect("the shop sells"));
    let page = shop.customer().presses_buy(STOCK[0].0).await;
    assert_eq!(page.status, 303, "the page sells: {page}");
    shop.wait_for_agreement(Duration::from_secs(10)).await;
    let confirmed: BTreeSet<OrderRow> = bought.iter().map(Bought::row).collect();
    for desk in shop.names(Tier::Order) {
        let rows = ordered(shop, desk).await;
        let others: Vec<_> = rows.difference(&confirmed).collect();
        assert!(confirmed.is_subset(&rows), "{desk} lost orders");
        // A purchase on the page does not return the order's number.
        assert!(others.iter().all(|row| (row.item, row.quantity) == (STOCK[0].0, 1)), "{desk} made orders: {others:?}");
        for (item, stocked) in STOCK {
            let sold: u64 = rows.iter().filter(|row| row.item == item).map(|row| row.quantity).sum();
            for catalog in shop.names(Tier::Catalog) {
                assert_eq!(
                    left(shop, catalog).await[&item] + sold,
                    stocked,
                    "item {item} at {catalog}, orders of {desk}"
                );
            }
        }
    }
    for (tier, name) in [("catalog", "catalogA"), ("catalog", "catalogB"), ("order", "orderA"), ("order", "orderB")] {
        let checked = shop.command(tier, &["check", "--name", name]).await;
        assert!(checked.status.success(), "{name} check: {checked:?}");
    }
}

async fn survives(shop: &Cluster, source: &mut Source, rounds: usize, seed: u64) {
    let processes: Vec<u32> = shop.roster().members().iter().map(|one| shop.pid(one.name.as_str())).collect();
    let all = all_requests(shop, source, rounds);
    let count = all.len();
    let (statuses, wrong) = send(shop, all).await;
    println!("{count} requests, answers by status (0: none was owed): {statuses:?}");
    let shown = wrong.iter().take(5).cloned().collect::<Vec<_>>().join("\n");
    assert!(wrong.is_empty(), "FUZZ_SEED={seed}: {} of {count} went wrong; the first:\n{shown}", wrong.len());
    let after: Vec<u32> = shop.roster().members().iter().map(|one| shop.pid(one.name.as_str())).collect();
    assert_eq!(processes, after, "every process lives");
}

/// Sends a new shop these rounds of requests without the secrets, and then with them.
async fn assert_noise_is_harmless(rounds: usize) {
    let (seed, rounds) = (setting("FUZZ_SEED", 677), setting("FUZZ_ROUNDS", rounds));
    println!("FUZZ_SEED={seed}");
    for has_secrets in [false, true] {
        let shop = Cluster::pairs().carts(1).stock(seed::books(STOCK)).start().await;
        let mut bought = shop.connect_order_replicas(STOCK[0].0).await;
        let secrets = shop.secrets();
        let credentials =
            Credentials { cluster: secrets.cluster.to_string(), token: secrets.token.expose().to_owned() };
        let mut source = Source::new(seed, has_secrets.then_some(credentials), Bodies::from_shop(&shop).await);
        survives(&shop, &mut source, rounds, seed).await;
        assert_unharmed(&shop, &mut bought).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn random_requests_break_nothing() {
    assert_noise_is_harmless(ROUNDS).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn random_requests_break_nothing_at_full_bounds() {
    assert_noise_is_harmless(FULL_ROUNDS).await;
}
