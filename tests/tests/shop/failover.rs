//! Replicas die, hang and return while customers buy: no purchase fails or is lost, and no unit is sold twice.

use futures::future::join_all;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::{Answer, Cluster, Crowd, Customer, seed, wait_until};

/// Time until a supervisor restarts a replica.
const OUTAGE: Duration = Duration::from_secs(1);
const AGREEMENT: Duration = Duration::from_secs(10);
const SECOND: Duration = Duration::from_secs(1);
const PLENTY: u64 = 100_000;
const TITLES: [u32; 8] = [1, 2, 3, 4, 5, 6, 7, 8];

fn plenty() -> BTreeMap<u32, u64> {
    TITLES.iter().map(|item| (*item, PLENTY)).collect()
}

async fn shop_with_plenty() -> Cluster {
    Cluster::pairs().stock(seed::books(plenty())).start().await
}

/// Kills and restarts a replica while 16 customers buy. No purchase may fail.
async fn assert_crash_unnoticed(name: &str) {
    let shop = shop_with_plenty().await;
    let crowd = Crowd::start(&shop, 16, &TITLES);
    crowd.buys(100).await;
    shop.crashes(name, OUTAGE).await;
    crowd.buys(100).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    shop.wait_for_agreement(AGREEMENT).await;
    shop.conserves(&plenty()).await;
    shop.assert_only_orders(&ledger.bought).await;
}

#[tokio::test]
async fn no_customer_notices_the_crash_of_catalog_a() {
    assert_crash_unnoticed("catalogA").await;
}

#[tokio::test]
async fn no_customer_notices_the_crash_of_catalog_b() {
    assert_crash_unnoticed("catalogB").await;
}

#[tokio::test]
async fn no_customer_notices_the_crash_of_order_a() {
    assert_crash_unnoticed("orderA").await;
}

#[tokio::test]
async fn no_customer_notices_the_crash_of_order_b() {
    assert_crash_unnoticed("orderB").await;
}

#[tokio::test]
async fn no_customer_notices_when_every_inner_replica_is_restarted_in_turn() {
    let shop = shop_with_plenty().await;
    let crowd = Crowd::start(&shop, 8, &TITLES);
    for name in ["catalogA", "orderA", "catalogB", "orderB"] {
        crowd.buys(20).await;
        shop.stop(name).await;
        shop.restart(name).await;
    }
    crowd.buys(20).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    shop.wait_for_agreement(AGREEMENT).await;
    shop.conserves(&plenty()).await;
    shop.assert_only_orders(&ledger.bought).await;
}

/// Counts the probes that a catalog answers in two seconds.
async fn count_probes(shop: &Cluster) -> u64 {
    let total = async || {
        let metrics = shop.get("catalogA", "/metrics").await.text;
        let lines = metrics.lines().filter(|line| line.starts_with("http_requests_total") && line.contains("/readyz"));
        lines.filter_map(|line| line.rsplit(' ').next()?.parse::<u64>().ok()).sum::<u64>()
    };
    let before = total().await;
    tokio::time::sleep(SECOND * 2).await;
    total().await - before
}

#[tokio::test]
async fn an_idle_shop_probes_less_and_its_first_customer_passes_a_hanging_replica() {
    let shop = shop_with_plenty().await;
    // Four replicas probe it: each once a second, or four times.
    wait_until(AGREEMENT * 3, "the shop is idle", async || {
        let probes = count_probes(&shop).await;
        if (1..=10).contains(&probes) { Ok(()) } else { Err(format!("{probes} probes")) }
    })
    .await;

    // It has the first turn.
    shop.pause("orderA");
    let bought = shop.customer().buys(1, 1).await.expect("the other one sells");
    shop.resume("orderA");
    wait_until(AGREEMENT * 3, "a visitor keeps all replicas awake", async || {
        shop.get("frontend", "/lookup?id=1").await;
        let probes = count_probes(&shop).await;
        if probes > 20 { Ok(()) } else { Err(format!("{probes} probes")) }
    })
    .await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(&[bought]).await;
}

/// One replica of a pair misses orders, then the other dies too. They restart one after the other.
async fn assert_pair_catches_up(pair: [&str; 2], first_back: usize) {
    let shop = shop_with_plenty().await;
    let customer = shop.customer();
    let mut bought = Vec::new();
    for item in TITLES {
        bought.push(customer.buys(item, 2).await.expect("both are up"));
    }
    // Waits until both catalogs have units.
    shop.wait_for_agreement(AGREEMENT).await;
    shop.kill(pair[1]).await;
    for nth in 0..20 {
        let key = format!("missed-{nth}");
        bought.push(sold(&customer, TITLES[nth % 8], &key).await);
    }
    shop.kill(pair[0]).await;
    shop.restart(pair[first_back]).await;
    shop.restart(pair[1 - first_back]).await;
    shop.wait_for_agreement(AGREEMENT).await;
    for nth in 0..20 {
        let again = sold(&customer, TITLES[nth % 8], &format!("missed-{nth}")).await;
        assert_eq!(again.row(), bought[8 + nth].row(), "the same answer after the crash");
    }
    shop.conserves(&plenty()).await;
    shop.assert_only_orders(&bought).await;
}

async fn sold(customer: &Customer, item: u32, key: &str) -> tests::Bought {
    // A purchase during the crash may be refused for now. The retry has the same key, so it is the same order.
    wait_until(Duration::from_secs(10), "the shop sells", async || {
        customer.buys_with_key(item, 1, key).await.map_err(|answer| answer.to_string())
    })
    .await
}

#[tokio::test]
async fn order_replicas_catch_up_when_the_one_that_knows_more_starts_first() {
    assert_pair_catches_up(["orderA", "orderB"], 0).await;
}

#[tokio::test]
async fn order_replicas_catch_up_when_the_one_that_missed_orders_starts_first() {
    assert_pair_catches_up(["orderA", "orderB"], 1).await;
}

#[tokio::test]
async fn catalogs_catch_up_when_the_one_that_knows_more_starts_first() {
    assert_pair_catches_up(["catalogA", "catalogB"], 0).await;
}

#[tokio::test]
async fn catalogs_catch_up_when_the_one_that_missed_sales_starts_first() {
    assert_pair_catches_up(["catalogA", "catalogB"], 1).await;
}

#[tokio::test]
async fn an_order_taken_by_one_replica_is_answered_by_the_other_under_the_same_number() {
    let shop = shop_with_plenty().await;
    let operator = shop.operator();
    shop.kill("orderB").await;
    let taken = operator.buys("orderA", 1, 1, "key").await.expect("orderA takes it");
    assert_eq!(taken.copies, 1, "the other one is down");
    shop.kill("orderA").await;
    shop.restart("orderB").await;
    // orderB never got the order and finds it at the catalogs.
    let again = operator.buys("orderB", 1, 1, "key").await.expect("orderB knows it");
    assert_eq!(again.row(), taken.row());
    let found = shop.get("orderB", &format!("/orders/{}", taken.number)).await;
    assert_eq!(found.status, 200, "{found}");
    shop.restart("orderA").await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(&[taken]).await;
}

fn assert_in_time(answer: &Answer) {
    assert!(answer.took < SECOND, "an outage is reported within a second: {answer}");
}

fn assert_error_page(page: &Answer, limit: Duration) {
    assert_eq!(page.status, 503, "{page}");
    assert!(page.header("content-type").starts_with("text/html"), "{page}");
    assert!(!page.header("retry-after").is_empty(), "{page}");
    assert!(
        page.text.contains("<h1") && (page.text.contains(" again") || page.text.contains("reload")),
        "it says what to do: {page}"
    );
    assert!(!page.text.contains("validation_code"), "no JSON for people: {page}");
    assert!(page.took < limit, "an outage is reported within {limit:?}: {page}");
}

/// Checks that purchases are refused quickly while the shop can't sell, both single and concurrent ones.
async fn assert_quick_refusals(shop: &Cluster) {
    let customer = shop.customer();
    for nth in 0..5 {
        let refused = customer.buys(1, 1).await.expect_err("a whole tier is down");
        refused.fails(503, "");
        assert!(refused.took < SECOND, "purchase {nth}: {refused}");
    }
    for refused in join_all((0..48).map(|_| customer.buys(1, 1))).await {
        refused.expect_err("a whole tier is down").fails(503, "");
    }
}

/// Checks that 48 concurrent purchases succeed: the outage has left no blocked threads, locks or connections.
async fn assert_sells_to_many(shop: &Cluster) {
    let customer = shop.customer();
    wait_until(Duration::from_secs(3), "it sells again", async || {
        customer.buys(2, 1).await.map_err(|answer| answer.to_string())
    })
    .await;
    for sold in join_all((0..48).map(|_| customer.buys(2, 1))).await {
        sold.expect("everything works again");
    }
}

#[tokio::test]
async fn buy_without_order_replicas_is_503_within_a_second() {
    let shop = shop_with_plenty().await;
    let customer = shop.customer();
    customer.buys(1, 1).await.expect("all are up");
    let form = customer.opens("/checkout?book=3").await;
    form.has_status(200);
    shop.kill("orderA").await;
    shop.kill("orderB").await;
    assert_quick_refusals(&shop).await;
    // The checkout first looks for an earlier order of its form, and so it waits for the order replicas twice.
    assert_error_page(&customer.checks_out(&form, &[]).await, 2 * SECOND);
    // Customers can still look at books.
    customer.looks_up(5).await.expect("the catalogs are up");
    customer.opens("/books/6").await.has_status(200);
    shop.restart("orderB").await;
    assert_sells_to_many(&shop).await;
    let receipt = customer.checks_out(&form, &[]).await;
    assert_eq!(receipt.status, 303, "the form that failed buys now: {receipt}");
    shop.restart("orderA").await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.conserves(&plenty()).await;
}

#[tokio::test]
async fn buy_without_catalogs_is_503_within_a_second() {
    let shop = shop_with_plenty().await;
    let customer = shop.customer();
    customer.buys(1, 1).await.expect("all are up");
    customer.looks_up(1).await.expect("all are up");
    shop.kill("catalogA").await;
    shop.kill("catalogB").await;
    assert_quick_refusals(&shop).await;
    // Only cached books can be shown.
    let unknown = customer.looks_up(7).await.expect_err("no catalog is up");
    unknown.fails(503, "");
    assert_in_time(&unknown);
    assert_error_page(&customer.opens("/books/8").await, SECOND);
    customer.looks_up(1).await.expect("it is in the cache");
    assert_in_time(customer.get("/lookup?id=1").await.has_status(200));
    assert_in_time(customer.get("/search?q=xen").await.has_status(503));
    // catalogA has units of every title, because the opening stock was imported there.
    shop.restart("catalogA").await;
    assert_sells_to_many(&shop).await;
    customer.looks_up(7).await.expect("the catalog is back");
    customer.opens("/books/8").await.has_status(200);
    shop.restart("catalogB").await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.conserves(&plenty()).await;
}

#[tokio::test]
async fn a_copy_at_a_catalog_that_stays_down_is_refused_within_a_second() {
    let shop = Cluster::pairs().in_files().stock(seed::books([(1, 1)])).start().await;
    let holder = placement::home::home(&domain::ItemId(1).key(), ["catalogA", "catalogB"]).expect("there are two");
    wait_until(AGREEMENT, "the copy is at its home", async || {
        let report = shop.get(holder, "/readyz").await;
        if report.integer("/detail/units_held") == 1 { Ok(()) } else { Err(report.to_string()) }
    })
    .await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.kill(holder).await;
    let customer = shop.customer();
    let first = customer.buys(1, 1).await.expect_err("its catalog is down");
    // Its response names no catalog if the order replica has written to a connection whose end it had yet to notice.
    assert!(first.has_status(503).took > SECOND * 2, "the first buyer waits for a restart: {first}");
    // One for each order replica.
    for _ in 0..2 {
        assert_in_time(customer.buys(1, 1).await.expect_err("its catalog is still down").fails(503, holder));
    }
    shop.restart(holder).await;
    sold(&customer, 1, "back").await;
}

/// Checks that the shop sells while a replica accepts connections but does not answer.
async fn sell_while_replica_hangs(name: &str) -> tests::Ledger {
    let shop = shop_with_plenty().await;
    let crowd = Crowd::start(&shop, 16, &TITLES);
    crowd.buys(100).await;
    shop.pause(name);
    crowd.buys(50).await;
    shop.resume(name);
    crowd.buys(50).await;
    let ledger = crowd.stop().await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.conserves(&plenty()).await;
    // An order may have a number from each order replica, and both lead to it. A purchase refused for now may have
    // succeeded; a retry with the same key would show it.
    shop.finds(&ledger.bought).await;
    ledger
}

#[tokio::test]
async fn an_order_replica_that_hangs_is_passed_by() {
    for name in ["orderA", "orderB"] {
        sell_while_replica_hangs(name).await.has_no_refusals();
    }
}

#[tokio::test]
async fn a_catalog_that_hangs_keeps_only_its_own_units_from_being_sold() {
    for name in ["catalogA", "catalogB"] {
        let ledger = sell_while_replica_hangs(name).await;
        for refused in &ledger.refused {
            refused.fails(503, "");
        }
    }
}

#[tokio::test]
async fn sold_out_stays_final_when_a_silent_replica_resumes() {
    let shop = Cluster::pairs().stock(seed::books([(1, 1), (2, 1)])).start().await;
    let customer = shop.customer();
    let mut bought = vec![customer.buys(1, 1).await.expect("there is one copy")];
    shop.wait_for_agreement(AGREEMENT).await;
    // These purchases wait at orderA, while orderB has no units left to sell. Up to 33 can travel to orderB in one batch, so there
    // have to be more.
    shop.pause("orderA");
    let keys: Vec<String> = (0..40).map(|nth| format!("late-{nth}")).collect();
    let answers = join_all(keys.iter().map(|key| customer.buys_with_key(1, 1, key))).await;
    let mut uncertain = Vec::new();
    for (key, answer) in keys.iter().zip(answers) {
        let refused = answer.expect_err("nothing is left");
        if refused.status == 503 {
            refused.fails(503, "same Idempotency-Key");
            assert!(!refused.header("retry-after").is_empty(), "{refused}");
            uncertain.push(key);
        } else {
            refused.fails(404, "");
        }
    }
    assert!(!uncertain.is_empty(), "orderA was asked for some of them");
    shop.operator().puts("catalogB", 1, &serde_json::json!({"delta": 40})).await.has_status(201);
    shop.resume("orderA");
    for key in uncertain {
        bought.push(sold(&customer, 1, key).await);
    }
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(&bought).await;
}

#[tokio::test]
async fn an_order_replica_whose_disk_is_full_sends_no_customer_away() {
    let shop = shop_with_plenty().await;
    shop.stop("orderA").await;
    shop.launch_with("orderA", &["--most-data-mib", "0.3"]);
    shop.wait_until_ready("orderA").await;
    let (operator, customer, mut bought) = (shop.operator(), shop.customer(), Vec::new());
    for nth in 0..5_000 {
        let key = format!("full-{nth}");
        if let Ok(order) = operator.buys("orderA", 1, 1, &key).await {
            bought.push(order);
        } else {
            // The sale succeeded, but orderA had no space for the order. orderB stores it.
            bought.push(sold(&customer, 1, &key).await);
            break;
        }
    }
    let crowd = Crowd::start(&shop, 16, &TITLES);
    crowd.buys(150).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    bought.extend(ledger.bought);
    shop.stop("orderA").await;
    shop.restart("orderA").await;
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(&bought).await;
}
