//! A shop whose catalogs and order replicas share a PostgreSQL cluster.

mod restore;
mod standby;
mod start;

use config::Tier;
use pg_cluster::Cluster as Database;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use tests::{Cluster, Crowd, Ports, Process, bookend, new_list, seed, wait_until};

/// Waits until a query at the primary has a result, and returns it.
async fn wait_for_row(database: &Database, query: &str) -> String {
    wait_until(Duration::from_secs(30), query, async || {
        let output = database.sql(query).await.map_err(|error| error.to_string())?;
        output.lines().next().map(str::to_owned).ok_or_else(|| "no row".to_owned())
    })
    .await
}

#[tokio::test]
async fn every_unit_is_sold_once_and_no_order_is_missing_after_the_primary_is_lost() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    database.add_standby().await.expect("a standby");
    let stock: BTreeMap<u32, u64> = [(1, 100_000)].into_iter().chain((2..100).map(|item| (item, 1))).collect();
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let shop = Cluster::replicated().store(address).stock(seed::books(stock.clone())).start().await;
    let first = shop.customer().buys(1, 1).await.expect("it is sold");
    assert_eq!(first.copies, 2, "the primary and its standby");
    for name in ["catalogA", "catalogB"] {
        let detail = shop.get(name, "/readyz").await.json()["detail"].clone();
        assert_eq!(detail["stranded"]["units"], 0, "{name} can sell everything: {detail}");
    }

    let items: Vec<u32> = stock.keys().copied().collect();
    let crowd = Crowd::start(&shop, 24, &[&[1; 100][..], &items].concat());
    crowd.buys(200).await;
    database.fail_over().await.expect("the standby takes over");
    let promoted = Instant::now();
    crowd.buys(1).await;
    println!("purchases go on {:?} after the promotion", promoted.elapsed());
    crowd.buys(200).await;
    shop.kill("catalogA").await;
    crowd.buys(100).await;
    shop.launch("catalogA");
    shop.wait_until_ready("catalogA").await;
    let ledger = crowd.stop().await;

    assert_replica_with_files_is_refused(&shop).await;

    // Any single cart replica is enough to serve lists.
    let mut lists = Vec::new();
    for dead in [["cartA", "cartB"], ["cartB", "cartC"]] {
        for name in dead {
            shop.kill(name).await;
        }
        lists.push(new_list(&shop, "frontend").await);
        for list in &lists {
            shop.get("frontend", &format!("/api/v1/lists/{list}")).await.has_status(200);
        }
        for name in dead {
            shop.restart(name).await;
        }
    }
    shop.keeps(&ledger.bought).await;
    let numbers: BTreeSet<u64> = ledger.bought.iter().map(|order| order.number).collect();
    assert_eq!(numbers.len(), ledger.bought.len(), "each order has a number of its own");
    shop.conserves(&stock).await;
}

/// Starts `cartC` with an env.cfg without the setting `store`, then as usual again.
async fn assert_replica_with_files_is_refused(shop: &Cluster) {
    let data = shop.paths().root().to_owned();
    let settings = std::fs::read_to_string(data.with_file_name("env.cfg")).expect("env.cfg");
    let wrong = data.with_file_name("wrong.cfg");
    std::fs::write(&wrong, settings.replace("store=", "#store=")).expect("written");
    shop.kill("cartC").await;
    let mut command = bookend().tier_command(Tier::Cart);
    command.args(["serve", "--name", "cartC"]).env("DATA_DIR", &data).env("ENV_CFG", wrong);
    let mut replica = Process::from_command(&mut command).expect("started");
    wait_until(Duration::from_secs(20), "the replica says why it is not ready", async || {
        let answer =
            shop.request(reqwest::Method::GET, "cartC", "/readyz").send().await.map_err(|error| error.to_string())?;
        let (status, text) = (answer.status(), answer.text().await.unwrap_or_default());
        if status == 503 && text.contains("keeps its carts in PostgreSQL") { Ok(()) } else { Err(text) }
    })
    .await;
    replica.kill();
    shop.restart("cartC").await;
}

#[tokio::test]
async fn a_closed_shop_moves_to_postgresql_and_back_with_all_its_data() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let stock: BTreeMap<u32, u64> = (1..50).map(|item| (item, 8)).collect();
    let shop = Cluster::replicated().stock(seed::books(stock.clone())).start().await;
    let (mut bought, mut lists) = (Vec::new(), Vec::new());
    for store in [Some(address.as_str()), None, Some(address.as_str()), None] {
        bought.push(shop.customer().buys(1, 1).await.expect("it is sold"));
        lists.push(new_list(&shop, "frontend").await);
        let open = shop.bookend(&["store", "copy", "--to", store.unwrap_or("files")]).await;
        let refusal = String::from_utf8_lossy(&open.stderr);
        assert!(refusal.contains("close the shop first"), "{refusal}");
        shop.closes().await;
        let copied = shop.bookend(&["store", "copy", "--to", store.unwrap_or("files")]).await;
        assert!(copied.status.success(), "{copied:?}");
        shop.stores_in(store);
        shop.opens().await;
        bought.push(shop.customer().buys(1, 1).await.expect("every unit can be sold"));
        for list in &lists {
            shop.get("frontend", &format!("/api/v1/lists/{list}")).await.has_status(200);
        }
    }
    shop.keeps(&bought).await;
    shop.conserves(&stock).await;
    for (tier, name) in [("catalog", "catalogA"), ("order", "orderA"), ("cart", "cartA")] {
        let checked = shop.command(tier, &["check", "--name", name]).await;
        assert!(checked.status.success(), "{checked:?}");
    }
}
