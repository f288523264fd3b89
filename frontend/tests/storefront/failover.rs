//! Replicas fail: one of each tier, or all of them.
//!
//! `tests/tests/shop/failover.rs` checks how soon customers get their response.

use crate::browser::Browser;
use crate::fakes::{ReplicaBehaviour, book};
use crate::stage::Stage;
use domain::sale::Refused;
use domain::{ItemId, OrderId};
use futures::future::join_all;
use std::collections::BTreeSet;

impl Stage {
    fn orders_asked_for(&self) -> BTreeSet<OrderId> {
        self.world.purchases.lock().iter().map(|(_, order)| *order).collect()
    }
}

#[actix_web::test]
async fn an_order_replica_that_dies_midway_sells_no_book_twice() {
    for behaviour in [ReplicaBehaviour::DiesMidway, ReplicaBehaviour::Silent, ReplicaBehaviour::Refuses] {
        for bad in ["orderA", "orderB"] {
            let stage = Stage::open().await;
            stage.world.set_mood(bad, behaviour);
            for key in ["a", "b", "c", "d"] {
                let answer = stage.buy(1, key).await;
                assert_eq!(answer.status, 200, "{bad} {behaviour:?} {answer:?}");
            }
            assert_eq!(stage.world.sold(1), 4, "{bad} {behaviour:?}");
            assert_eq!(stage.orders_asked_for().len(), 4, "the order's id stays the same wherever it is asked for");
        }
    }
}

#[actix_web::test]
async fn order_replicas_take_turns_and_the_answer_names_the_one_that_served() {
    let mut stage = Stage::open().await;
    for name in ["orderA", "orderB"] {
        stage.until(name, "ready").await;
    }
    let mut served = Vec::new();
    // Book 5 is sold out. The lookups must not use up a turn of the purchases.
    for (key, item) in [1, 1, 5, 5].into_iter().enumerate() {
        stage.get(&format!("/lookup?id={item}")).await;
        let answer = stage.buy(item, &format!("key-{key}")).await;
        served.push(format!("{} {}", answer.status, answer.header("x-replica")));
    }
    assert_eq!(served, ["200 orderA", "200 orderB", "404 orderA", "404 orderB"]);

    stage.stop("orderA").await;
    assert_eq!(stage.buy(1, "passed-on").await.header("x-replica"), "orderB");
}

#[actix_web::test]
async fn customers_do_not_notice_that_one_replica_of_each_tier_restarts() {
    let mut stage = Stage::open().await;
    for (catalog, order) in [("catalogA", "orderB"), ("catalogB", "orderA")] {
        stage.stop(catalog).await;
        stage.stop(order).await;
        for turn in 0..15 {
            // A new search each time, so that the cache can't answer.
            let found = stage.get(&format!("/search?q=art&limit={}", turn + 1)).await;
            assert_eq!(found.status, 200, "{found:?}");
            let bought = stage.buy(3, &format!("{catalog}-{}", turn % 5)).await;
            assert_eq!(bought.status, 200, "{bought:?}");
        }
        stage.restart(catalog);
        stage.restart(order);
        stage.until(catalog, "ready").await;
        stage.until(order, "ready").await;
    }
    assert_eq!(stage.world.sold(3), 10);
}

#[actix_web::test]
async fn customers_do_not_notice_a_catalog_that_dies_midway_or_goes_silent() {
    for behaviour in [ReplicaBehaviour::DiesMidway, ReplicaBehaviour::Silent, ReplicaBehaviour::Refuses] {
        let stage = Stage::open().await;
        stage.world.set_mood("catalogA", behaviour);
        for path in
            ["/lookup?id=1", "/lookup?id=2", "/search?topic=novels", "/search?q=xen", "/", "/topics/novels", "/books/3"]
        {
            assert_eq!(stage.get(path).await.status, 200, "{behaviour:?} {path}");
        }
    }
}

#[actix_web::test]
async fn both_order_replicas_down_is_503_and_works_again_with_one() {
    let mut stage = Stage::open().await;
    stage.stop("orderA").await;
    stage.stop("orderB").await;
    for attempt in 0..3 {
        let answer = stage.buy(1, "k").await;
        assert_eq!((answer.status, answer.header("retry-after")), (503, "1"), "attempt {attempt}: {answer:?}");
        assert!(answer.body.contains("nothing was bought"), "{}", answer.body);
        assert_eq!(answer.header("idempotency-key"), "k");
    }
    assert_eq!(stage.get("/lookup?id=1").await.status, 200, "browsing works");
    stage.restart("orderB");
    stage.until("orderB", "ready").await;
    assert_eq!(stage.buy(1, "k").await.status, 200);
}

#[actix_web::test]
async fn an_order_replica_whose_disk_is_full_costs_no_customer_a_purchase() {
    let stage = Stage::open_with(vec![book(1, "Plenty", "novels", 1000, 1000)]).await;
    stage.world.set_mood("orderA", ReplicaBehaviour::Full);
    // More concurrent purchases than the retry budget covers.
    let answers = join_all((0..200).map(async |key| stage.buy(1, &format!("key-{key}")).await.status)).await;
    assert!(answers.iter().all(|status| *status == 200), "{answers:?}");
    stage.world.set_mood("orderB", ReplicaBehaviour::Full);
    let answer = stage.buy(1, "one-more").await;
    assert_eq!((answer.status, answer.header("retry-after")), (507, "1"), "{answer:?}");
    assert!(answer.body.contains("nothing was bought"), "{}", answer.body);
}

#[actix_web::test]
async fn sold_out_is_uncertain_until_the_order_replica_that_was_silent_says_so_too() {
    let stage = Stage::open().await;
    stage.world.set_mood("orderA", ReplicaBehaviour::Silent);
    let statuses = async |keys: &[&str]| join_all(keys.iter().map(async |key| stage.buy(5, key).await.status)).await;
    // Only a purchase that has left the frontend's queue is in doubt. The first one goes to orderA at once.
    let keys = ["one", "two", "three", "four"];
    let first = statuses(&keys).await;
    let in_doubt: Vec<_> =
        keys.into_iter().zip(&first).filter(|(_, status)| **status != 404).map(|(key, _)| key).collect();
    assert!(!in_doubt.is_empty(), "{first:?}");
    assert_eq!(statuses(&in_doubt).await, vec![503; in_doubt.len()], "asked again, while orderA is silent");
    stage.world.set_mood("orderA", ReplicaBehaviour::Well);
    stage.eventually(async || statuses(&keys).await == [404; 4]).await;
}

#[actix_web::test]
#[ignore = "slow"]
async fn both_order_replicas_silent_is_503_that_says_to_ask_again_with_the_same_key() {
    let stage = Stage::open().await;
    stage.world.set_mood("orderA", ReplicaBehaviour::Silent);
    stage.world.set_mood("orderB", ReplicaBehaviour::Silent);
    let answer = stage.buy(1, "k").await;
    assert_eq!(answer.status, 503, "{answer:?}");
    assert!(answer.body.contains("same Idempotency-Key"), "{}", answer.body);
    stage.world.set_mood("orderA", ReplicaBehaviour::Well);
    stage.world.set_mood("orderB", ReplicaBehaviour::Well);
    stage.eventually(async || stage.buy(1, "k").await.status == 200).await;
    assert_eq!(stage.world.sold(1), 1, "the purchase happened exactly once");
}

#[actix_web::test]
async fn a_purchase_waits_for_a_replica_that_is_just_coming_back() {
    let mut stage = Stage::open().await;
    stage.stop("orderA").await;
    stage.stop("orderB").await;
    stage.until("orderA", "down").await;
    stage.until("orderB", "down").await;
    stage.restart("orderA");
    assert_eq!(stage.buy(1, "k").await.status, 200);
}

#[actix_web::test]
async fn both_catalogs_down_is_503_but_known_books_are_shown_as_old() {
    let mut stage = Stage::open().await;
    let cached = stage.get("/lookup?id=1").await;
    let shelf = stage.get("/search?topic=distributed%20systems").await;
    stage.stop("catalogA").await;
    stage.stop("catalogB").await;
    for path in ["/lookup?id=3", "/search?topic=novels", "/search?q=xen"] {
        let answer = stage.get(path).await;
        assert_eq!((answer.status, answer.header("retry-after")), (503, "1"), "{path}");
    }
    stage.eventually(async || stage.get("/lookup?id=1").await.header("x-stale") == "1").await;
    for (path, before) in [("/lookup?id=1", cached), ("/search?topic=distributed%20systems", shelf)] {
        let answer = stage.get(path).await;
        assert_eq!((answer.status, answer.body), (200, before.body), "{path}");
    }
    let page = Browser::new(&stage).opens("/books/1").await;
    assert!(
        page.status == 200 && page.body.contains("We can’t check the latest price and stock right now"),
        "{page:?}"
    );
    let page = Browser::new(&stage).opens("/books/3").await;
    assert!(page.status == 503 && page.body.contains("We can’t show our books right now"), "{page:?}");
    stage.restart("catalogA");
    stage.until("catalogA", "ready").await;
    let back = stage.get("/lookup?id=3").await;
    assert_eq!((back.status, back.header("x-stale")), (200, ""));
}

#[actix_web::test]
async fn page_promises_no_quick_return_of_stranded_units() {
    let stage = Stage::open().await;
    for (holder, heading) in [
        ("catalogB", "This copy is temporarily unavailable"),
        ("the lost data of catalogB", "Not for sale at the moment"),
    ] {
        stage.world.refuse(Refused::HeldElsewhere { item: ItemId(2), holder: holder.into() });
        let mut browser = Browser::new(&stage);
        let checkout = browser.opens("/checkout?book=2").await;
        let page = browser.orders("/checkout?book=2", &checkout, &[]).await;
        assert_eq!(page.status, 503);
        assert!(page.body.contains(heading), "{page:?}");
    }
}

#[actix_web::test]
async fn a_purchase_waits_for_a_full_replica_that_restarts_with_room() {
    let mut stage = Stage::open().await;
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::Full);
    }
    assert_eq!(stage.buy(1, "k").await.status, 507);
    for name in ["orderA", "orderB"] {
        stage.stop(name).await;
        stage.until(name, "down").await;
        stage.world.set_mood(name, ReplicaBehaviour::Well);
    }
    stage.restart("orderA");
    assert_eq!(stage.buy(1, "k").await.status, 200);
}
