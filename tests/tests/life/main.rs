//! An operator's work on replicas: backup, restore, join, retire and check. These tests run the commands in
//! `docs/server`.

mod after_restore;
mod as_root;
mod check;
mod clock;
mod copies;
mod currency;
mod disconnected;
#[cfg(target_os = "linux")]
mod disk;
mod handover;
mod imports;
mod installation;
mod join;
mod losses;
#[cfg(target_os = "linux")]
mod machines;
mod missing_disk;
mod moves;
mod offsite_copy;
mod own_pages;
mod promotions;
mod proxy;
mod public_shop;
mod retire;
mod secrets;
mod shop_backups;
mod special_orders;
mod square;
mod till;
mod unsafe_postgres;
mod updates;

use config::Tier;
use serde_json::Value;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::commands::{done, output_text};
use tests::{Bought, Cluster, seed, wait_until};

const AGREEMENT: Duration = Duration::from_secs(10);
const TITLES: [u32; 4] = [1, 2, 3, 4];

fn stock(units: u64) -> BTreeMap<u32, u64> {
    TITLES.iter().map(|item| (*item, units)).collect()
}

async fn shop_with(units: u64) -> Cluster {
    Cluster::pairs().stock(seed::books(stock(units))).start().await
}

/// Waits until catalogA, which had the whole stock, has given half of every title to catalogB, and both know it.
async fn shares(shop: &Cluster) {
    wait_until(AGREEMENT, "the stock is spread", async || {
        let journal = done(shop, "catalog", &["dump", "--name", "catalogB"]).await;
        let given = journal.matches(r#""op":"give""#).count();
        if given == TITLES.len() { Ok(()) } else { Err(format!("{given} titles are given")) }
    })
    .await;
}

/// Runs a command that must fail with status 1, and returns its output.
async fn refused(shop: &Cluster, tier: &str, arguments: &[&str]) -> String {
    let output = shop.command(tier, arguments).await;
    assert_eq!(output.status.code(), Some(1), "{tier} {arguments:?}: {}", output_text(&output));
    output_text(&output)
}

/// Runs a command of `bookend` that must be refused with status 2, and returns its output.
async fn objection(shop: &Cluster, arguments: &[&str]) -> String {
    let output = shop.bookend(arguments).await;
    if output.status.code() != Some(2) {
        // It may have started replicas.
        shop.bookend(&["down"]).await;
        panic!("{arguments:?} is not refused: {}", output_text(&output));
    }
    output_text(&output)
}

/// Fails unless `bookend up` and the first replica of each tier with data refuse to start, with these words.
async fn assert_start_refused(shop: &Cluster, words: &str) {
    let replicas = [("catalog", "catalogA"), ("order", "orderA"), ("cart", "cartA")];
    let commands = replicas.map(|(tier, name)| vec![tier, "serve", "--name", name]);
    for command in std::iter::once(vec!["up"]).chain(commands) {
        let output = objection(shop, &command).await;
        assert!(output.contains(words), "{command:?}: {output}");
    }
}

/// Returns a replica's readiness report.
async fn readyz(shop: &Cluster, name: &str) -> Value {
    shop.get(name, "/readyz").await.json()
}

async fn actor_of(shop: &Cluster, name: &str) -> String {
    readyz(shop, name).await["detail"]["actor"].as_str().expect("the replica reports its actor").to_owned()
}

/// Returns the value of a metric that has no labels of its own.
async fn metric(shop: &Cluster, name: &str, metric: &str) -> u64 {
    let shown = shop.operator().request(reqwest::Method::GET, name, "/metrics");
    let shown = tests::Answer::to(shown).await;
    let line = shown
        .text
        .lines()
        .find(|line| line.starts_with(&format!("{metric}{{")) || line.starts_with(&format!("{metric} ")));
    let value = line.and_then(|line| line.rsplit(' ').next()).and_then(|value| value.parse().ok());
    value.unwrap_or_else(|| panic!("{name} does not measure {metric}: {shown}"))
}

/// Buys single units of every title until the replica reports a definite refusal.
async fn buys_the_rest(shop: &Cluster, at: &str) -> Vec<Bought> {
    let mut bought = Vec::new();
    for item in TITLES {
        loop {
            let key = uuid::Uuid::new_v4().to_string();
            // After "not now", the purchase is repeated with the same key.
            let what = format!("{at} sells {item} or has none left");
            let answer = wait_until(Duration::from_secs(20), &what, async || {
                match shop.operator().buys(at, item, 1, &key).await {
                    Err(answer) if ![404, 409].contains(&answer.status) => Err(answer.to_string()),
                    answer => Ok(answer),
                }
            });
            match answer.await {
                Ok(order) => bought.push(order),
                Err(_) => break,
            }
        }
    }
    bought
}

/// Buys `each` single units of every title.
async fn buys(shop: &Cluster, at: &str, each: usize) -> Vec<Bought> {
    let mut bought = Vec::new();
    for (nth, item) in TITLES.into_iter().cycle().take(TITLES.len() * each).enumerate() {
        let key = format!("{at}-{nth}-{}", uuid::Uuid::new_v4());
        let what = format!("{at} sells {item}");
        let order = wait_until(Duration::from_secs(20), &what, async || {
            shop.operator().buys(at, item, 1, &key).await.map_err(|answer| answer.to_string())
        });
        bought.push(order.await);
    }
    bought
}

/// Runs `check` on every catalog and order replica.
async fn passes_its_checks(shop: &Cluster) {
    for tier in [Tier::Catalog, Tier::Order] {
        for name in shop.names(tier) {
            done(shop, tier.as_str(), &["check", "--name", name]).await;
        }
    }
}
