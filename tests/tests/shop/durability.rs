//! Confirmed orders survive a restart, a power failure, a lost disk and restored old data.

use config::Tier;
use futures::future::join_all;
use std::assert_matches;
use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;
use tests::commands::copy_files;
use tests::{Bought, Cluster, Crowd, seed};

const AGREEMENT: Duration = Duration::from_secs(10);
const TITLES: [u32; 4] = [1, 2, 3, 4];

fn stock(units: u64) -> BTreeMap<u32, u64> {
    TITLES.iter().map(|item| (*item, units)).collect()
}

async fn shop_with(units: u64) -> Cluster {
    Cluster::pairs().in_files().stock(seed::books(stock(units))).start().await
}

async fn bought_in(shop: &Cluster, orders: usize) -> Vec<Bought> {
    let crowd = Crowd::start(shop, 8, &TITLES);
    crowd.buys(orders).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    ledger.bought
}

/// Runs `check` on every catalog and order replica. The shop must be stopped.
async fn run_checks(shop: &Cluster) {
    for tier in [Tier::Catalog, Tier::Order] {
        for name in shop.names(tier) {
            let check = shop.command(tier.as_str(), &["check", "--name", name]).await;
            assert!(check.status.success(), "{name}: {check:?}");
        }
    }
}

#[tokio::test]
async fn everything_is_there_after_a_stop_and_a_start() {
    let shop = shop_with(1_000).await;
    let mut bought = bought_in(&shop, 60).await;
    let once = shop.customer().buys_with_key(1, 1, "before").await.expect("enough units are in stock");
    bought.push(once.clone());
    let shelf = shop.shelf("catalogA").await;
    shop.closes().await;
    run_checks(&shop).await;
    shop.opens().await;
    shop.assert_only_orders(&bought).await;
    shop.conserves(&stock(1_000)).await;
    assert_eq!(shop.customer().buys_with_key(1, 1, "before").await.expect("known").row(), once.row());
    assert_eq!(shop.shelf("catalogB").await.map(|items| items.len()), shelf.map(|items| items.len()));
    shop.customer().buys(1, 1).await.expect("the shop still sells");
}

#[tokio::test]
async fn confirmed_orders_survive_the_loss_of_power_of_the_whole_machine() {
    let shop = shop_with(100_000).await;
    let mut confirmed = Vec::new();
    for _ in 0..2 {
        let crowd = Crowd::start(&shop, 16, &TITLES);
        crowd.buys(80).await;
        shop.kill_all().await;
        let ledger = crowd.stop().await;
        confirmed.extend(ledger.bought);
        shop.opens().await;
        shop.conserves(&stock(100_000)).await;
        shop.keeps(&confirmed).await;
    }
    shop.closes().await;
    run_checks(&shop).await;
}

/// Buys until every title is refused. The refusals must have status 404 or 503.
async fn buy_rest(shop: &Cluster) -> Vec<Bought> {
    let one = async |item: u32| {
        let (customer, mut bought) = (shop.customer(), Vec::new());
        loop {
            match customer.buys(item, 1).await {
                Ok(order) => bought.push(order),
                Err(answer) => {
                    assert!([404, 503].contains(&answer.status), "{answer}");
                    answer.fails(answer.status, "");
                    return bought;
                }
            }
        }
    };
    join_all(TITLES.map(one)).await.into_iter().flatten().collect()
}

/// Checks that no unit was sold twice and that all confirmed orders exist.
async fn assert_not_oversold(shop: &Cluster, bought: &[Bought], units: u64) {
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(bought).await;
    for (item, sold) in shop.sold().await {
        assert!(sold <= units, "{sold} units of {item} were sold, {units} stocked");
    }
}

#[tokio::test]
async fn a_catalog_that_lost_its_data_returns_as_a_new_actor_and_sells_nothing_twice() {
    for name in ["catalogA", "catalogB"] {
        let shop = shop_with(30).await;
        let mut bought = bought_in(&shop, 30).await;
        // Waits until the other catalog has read all sales.
        shop.wait_for_agreement(AGREEMENT).await;
        shop.kill(name).await;
        shop.wipe(name);
        shop.restart(name).await;
        shop.conserves(&stock(30)).await;
        bought.extend(buy_rest(&shop).await);
        assert_not_oversold(&shop, &bought, 30).await;
        shop.conserves(&stock(30)).await;
    }
}

#[tokio::test]
async fn a_catalog_whose_data_is_lost_in_the_midst_of_selling_sells_nothing_twice() {
    for name in ["catalogA", "catalogB"] {
        let shop = shop_with(60).await;
        let crowd = Crowd::start(&shop, 8, &TITLES);
        crowd.buys(40).await;
        shop.kill(name).await;
        shop.wipe(name);
        shop.restart(name).await;
        let ledger = crowd.stop().await;
        let mut bought = ledger.bought;
        bought.extend(buy_rest(&shop).await);
        // The last sales may only be in the orders. Until the lost replica is retired, the shown count is too high, but no
        // catalog can sell its units.
        shop.wait_for_agreement(AGREEMENT).await;
        shop.finds(&bought).await;
        for (item, sold) in shop.sold().await {
            assert!(sold <= 60, "{sold} units of {item} were sold, 60 stocked");
        }
    }
}

#[tokio::test]
async fn an_old_copy_of_a_catalogs_data_put_back_sells_nothing_twice() {
    for name in ["catalogA", "catalogB"] {
        let shop = shop_with(30).await;
        let mut bought = bought_in(&shop, 20).await;
        shop.stop(name).await;
        let (data, copy) = (shop.data_of(name), shop.paths().root().join("old-copy"));
        copy_files(&data, &copy);
        shop.restart(name).await;
        bought.extend(bought_in(&shop, 30).await);
        shop.wait_for_agreement(AGREEMENT).await;
        shop.stop(name).await;
        shop.wipe(name);
        copy_files(&copy, &data);
        shop.restart(name).await;
        shop.conserves(&stock(30)).await;
        bought.extend(buy_rest(&shop).await);
        assert_not_oversold(&shop, &bought, 30).await;
        shop.conserves(&stock(30)).await;
    }
}

#[tokio::test]
async fn an_order_replica_that_lost_its_data_gets_every_order_back() {
    for name in ["orderA", "orderB"] {
        let shop = shop_with(1_000).await;
        let mut bought = bought_in(&shop, 40).await;
        shop.kill(name).await;
        shop.wipe(name);
        shop.restart(name).await;
        bought.extend(bought_in(&shop, 20).await);
        shop.wait_for_agreement(AGREEMENT).await;
        shop.conserves(&stock(1_000)).await;
        shop.assert_only_orders(&bought).await;
    }
}

/// Starts a shop with one replica per tier, so that no other can replace `name`, and fills the disk space of that replica.
/// The first purchase that does not fit gets `status`.
async fn shop_with_full_replica(name: &str, status: u16) -> (Cluster, Vec<Bought>) {
    let shop = Cluster::builder().carts(0).in_files().stock(seed::books(stock(100_000))).start().await;
    shop.stop(name).await;
    shop.launch_with(name, &["--most-data-mib", "0.3"]);
    shop.wait_until_ready(name).await;
    let customer = shop.customer();
    let mut bought = Vec::new();
    for nth in 0..5_000 {
        match customer.buys_with_key(1, 1, &format!("full-{nth}")).await {
            Ok(order) => bought.push(order),
            Err(full) => {
                full.fails(status, "");
                return (shop, bought);
            }
        }
    }
    panic!("5000 orders fit into 0.3 MiB");
}

#[tokio::test]
async fn full_catalog_answers_507_and_recovers_without_loss() {
    let (shop, mut bought) = shop_with_full_replica("catalogA", 507).await;
    let mut stocked = stock(100_000);
    // Entries smaller than a purchase may still fit for a while.
    let full = loop {
        let answer = shop.operator().puts("catalogA", 2, &serde_json::json!({"delta": 1})).await;
        if answer.status != 201 {
            break answer;
        }
        *stocked.entry(2).or_default() += 1;
    };
    full.has_status(507);
    shop.customer().looks_up(3).await.expect("it can be read");
    // A full replica keeps its identity after a restart.
    shop.stop("catalogA").await;
    shop.restart("catalogA").await;
    let key = format!("full-{}", bought.len());
    bought.push(shop.customer().buys_with_key(1, 1, &key).await.expect("there is room"));
    shop.assert_only_orders(&bought).await;
    shop.conserves(&stocked).await;
}

#[tokio::test]
async fn an_order_replica_without_room_keeps_what_was_sold_meanwhile_when_it_has_room() {
    let (shop, mut bought) = shop_with_full_replica("orderA", 503).await;
    let answer = shop.get("orderA", "/orders").await;
    answer.has_status(200);
    shop.stop("orderA").await;
    shop.restart("orderA").await;
    // The customer got an uncertain answer. The same key leads to the same order, regardless of which replica makes it.
    let key = format!("full-{}", bought.len());
    bought.push(shop.customer().buys_with_key(1, 1, &key).await.expect("there is room"));
    shop.conserves(&stock(100_000)).await;
    shop.assert_only_orders(&bought).await;
}

#[tokio::test]
async fn room_that_is_no_number_is_refused_with_status_two_and_named() {
    let shop = Cluster::pairs().bare();
    for wrong in ["0", "lots"] {
        let refused = shop.command("catalog", &["serve", "--name", "catalogA", "--most-data-mib", wrong]).await;
        let stderr = String::from_utf8_lossy(&refused.stderr);
        assert!(refused.status.code() == Some(2) && stderr.contains("--most-data-mib"), "{stderr}");
    }
}

#[tokio::test]
async fn data_that_is_in_use_and_a_port_that_is_in_use_are_refused_in_a_clear_sentence() {
    let shop = shop_with(10).await;
    let other_ports = Cluster::pairs().files();
    for (tier, name) in [("catalog", "catalogA"), ("order", "orderB")] {
        let second = shop.command_at(&other_ports.env_cfg(), tier, &["serve", "--name", name]).await;
        let printed = format!("{}{}", String::from_utf8_lossy(&second.stdout), String::from_utf8_lossy(&second.stderr));
        assert_matches!(second.status.code(), Some(1 | 2), "{second:?}");
        assert!(printed.contains(&*shop.data_of(name).to_string_lossy()), "it names the directory: {printed}");
    }
    let port = shop.roster().member("frontend").expect("a member").port.to_string();
    let second = shop.command("frontend", &["serve", "--name", "frontend"]).await;
    let printed = format!("{}{}", String::from_utf8_lossy(&second.stdout), String::from_utf8_lossy(&second.stderr));
    assert_matches!(second.status.code(), Some(1 | 2), "{second:?}");
    assert!(printed.contains(&port) && printed.contains("in use"), "it names the port: {printed}");
    // The running replicas are not affected.
    shop.customer().buys(1, 1).await.expect("the shop still sells");
}

#[tokio::test]
async fn a_wrong_name_and_a_wrong_env_cfg_end_with_status_two_and_name_every_mistake() {
    let shop = Cluster::pairs().bare();
    let wrong = shop.paths().root().join("wrong.cfg");
    let text = "frontend_ip=127.0.0.1\nfrontend_port=80x\ncatalogA_ip=127.0.0.1\ncatalogA_prt=8011\norderA_ip=1.2.3\norderA_port=8013\n";
    fs::write(&wrong, text).expect("a file can be written");
    for (tier, name) in [("catalog", "catalogA"), ("order", "orderA"), ("frontend", "frontend")] {
        let refused = shop.command_at(&wrong, tier, &["serve", "--name", name]).await;
        let stderr = String::from_utf8_lossy(&refused.stderr).into_owned();
        assert_eq!(refused.status.code(), Some(2), "{refused:?}");
        for line in [2, 4, 5] {
            assert!(stderr.contains(&line.to_string()), "the mistake in line {line} is named: {stderr}");
        }
        let stranger = shop.command(tier, &["serve", "--name", "catalogZ"]).await;
        assert_eq!(stranger.status.code(), Some(2), "{stranger:?}");
        assert!(String::from_utf8_lossy(&stranger.stderr).contains("catalogZ"), "{stranger:?}");
    }
}

#[tokio::test]
async fn stock_is_opened_once_and_an_empty_directory_never_opens_it_by_itself() {
    let shop = Cluster::pairs().bare();
    shop.opens().await;
    assert_eq!(shop.shelf("catalogA").await.map(|items| items.len()), Ok(0));
    shop.closes().await;

    let shop = shop_with(5).await;
    let bought = shop.customer().buys(1, 2).await.expect("enough units are in stock");
    let changed = shop.operator().puts("catalogB", 2, &serde_json::json!({"cost": 99, "delta": -1})).await;
    changed.has_status(201);
    shop.wait_for_agreement(AGREEMENT).await;
    let before = shop.shelf("catalogA").await;
    shop.closes().await;
    // A later version may have another opening stock. An existing shop keeps its own.
    let later = shop.paths().root().join("later.csv");
    let text = fs::read_to_string(shop.seed()).expect("reads");
    fs::write(&later, text.replace(",12.50,5", ",10,20")).expect("writes");
    let again = shop.command("catalog", &["init", "--name", "catalogA", "--seed", &later.to_string_lossy()]).await;
    assert!(again.status.success(), "it says that it was done: {again:?}");
    shop.opens().await;
    assert_eq!(shop.shelf("catalogA").await, before);
    shop.assert_only_orders(&[bought]).await;
}
