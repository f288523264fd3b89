//! An order replica that answers the frontend, but has bad links to the catalogs.

use chaos::fault::{Link, LinkFault, Replica};
use chaos::proxy::Proxies;
use std::fmt::Write as _;
use std::fs;
use std::time::Duration;
use tests::{Cluster, Ports, seed, wait_until};

const TIMEOUT: Duration = Duration::from_secs(20);

/// Waits until exactly these order replicas serve a few purchases in a row. No purchase may fail.
async fn wait_for_sellers(shop: &Cluster, expected: &[&str]) {
    wait_until(TIMEOUT, "the expected order replicas sell", async || {
        let mut sellers = Vec::new();
        for _ in 0..4 {
            let bought = shop.customer().buys(1, 1).await.expect("there are plenty");
            sellers.push(bought.answer.header("x-replica").to_owned());
        }
        sellers.sort();
        sellers.dedup();
        if sellers == expected { Ok(()) } else { Err(format!("{sellers:?}")) }
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn purchases_avoid_an_order_replica_that_has_only_slow_catalogs() {
    let shop = Cluster::pairs().stock(seed::books([(1, 100_000)])).prepare().await;
    let ports = Ports::reserve(1).expect("free ports");
    let links = Replica::CATALOGS.map(|catalog| Link::between(Replica::OrderA, catalog));
    let (mut routes, mut env_cfg) = (Vec::new(), String::new());
    for member in shop.roster().members() {
        let mut port = member.port;
        if let Some(link) = links.iter().find(|link| link.to.as_str() == member.name.as_str()) {
            port = ports.port(routes.len());
            routes.push((*link, port, ([127, 0, 0, 1], member.port).into()));
        }
        writeln!(env_cfg, "{name}_ip=127.0.0.1\n{name}_port={port}", name = member.name).expect("a text");
    }
    let proxies = Proxies::open(&routes).await.expect("the proxies can listen");
    let file = shop.paths().root().join("orderA.cfg");
    fs::write(&file, env_cfg).expect("env.cfg can be written");
    shop.launch_with("orderA", &["--env", &file.to_string_lossy()]);
    shop.opens().await;
    wait_for_sellers(&shop, &["orderA", "orderB"]).await;

    // A sale at orderA then takes 0.6 s, which is well within the frontend's patience.
    proxies.trouble(&links, Some(LinkFault::Slow { ms: 300, jitter_ms: 0 }));
    wait_for_sellers(&shop, &["orderB"]).await;
    proxies.repair();
    wait_for_sellers(&shop, &["orderA", "orderB"]).await;
}
