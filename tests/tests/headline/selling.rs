//! The shop sells, sells its last copy once, and keeps selling when half of it is down.

use futures::future::join_all;
use reqwest::Method;
use serde_json::json;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::{Cluster, Crowd, seed, wait_until};

const AGREEMENT: Duration = Duration::from_secs(10);

#[tokio::test]
async fn a_book_is_found_looked_up_and_bought() {
    let shop = Cluster::pairs().start().await;
    let customer = shop.customer();
    let found = customer.searches("distributed systems").await.expect("the topic is listed");
    assert_eq!(found.iter().map(|book| (book.id.0, book.count)).collect::<Vec<_>>(), [(1, 20), (2, 15)]);
    assert_eq!(customer.looks_up(2).await.expect("the book is there").title, "RPCs for Dummies.");

    let order = customer.buys(2, 1).await.expect("the book is sold");
    assert_eq!(customer.looks_up(2).await.expect("the book is there").count, 14, "the cache has the new count");
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(&[order]).await;
}

#[tokio::test]
async fn one_of_twenty_buyers_gets_the_last_copy() {
    let stock = BTreeMap::from([(1, 1)]);
    let shop = Cluster::pairs().frontends(2).stock(seed::books(stock.clone())).start().await;
    let frontends = ["frontend", "frontendB"].into_iter().cycle().take(20);
    let answers = join_all(frontends.map(async |frontend| shop.customer_at(frontend).buys(1, 1).await)).await;

    let mut orders = Vec::new();
    for answer in answers {
        match answer {
            Ok(order) => orders.push(order),
            Err(refusal) => _ = refusal.fails(404, "no longer present"),
        }
    }
    assert_eq!(orders.len(), 1, "{orders:?}");
    shop.wait_for_agreement(AGREEMENT).await;
    shop.assert_only_orders(&orders).await;
    shop.conserves(&stock).await;
}

#[tokio::test]
async fn the_shop_sells_while_one_replica_of_each_tier_is_dead() {
    const VICTIMS: [&str; 4] = ["catalogA", "orderA", "cartA", "frontendB"];
    let stock = BTreeMap::from([(1, 100_000)]);
    let shop = Cluster::replicated().frontends(2).stock(seed::books(stock.clone())).start().await;
    // A catalog sells only its own units, and catalogA opens with all of them.
    wait_until(AGREEMENT, "catalogB has its share", async || {
        let report = shop.get("catalogB", "/readyz").await;
        if report.integer("/detail/units_held") > 0 { Ok(()) } else { Err(report.to_string()) }
    })
    .await;
    let visitor = shop.customer_at("frontendB");
    visitor.send(visitor.request(Method::POST, "/api/v1/cart/items").json(&json!({"item": 1}))).await.has_status(200);

    let crowd = Crowd::start(&shop, 4, &[1]);
    for victim in VICTIMS {
        crowd.buys(10).await;
        shop.kill(victim).await;
    }
    crowd.buys(10).await;
    let ledger = crowd.stop().await;
    ledger.has_no_refusals();
    let cart = visitor.at(shop.url("frontend")).get("/api/v1/cart").await;
    assert_eq!(cart.has_status(200).integer("/lines/0/item"), 1, "the other frontend has the visitor's cart");

    shop.opens().await;
    shop.assert_only_orders(&ledger.bought).await;
    shop.conserves(&stock).await;
}
