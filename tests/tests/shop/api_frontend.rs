//! The published bookstore API, with real catalogs and order replicas. What the frontend decides by itself, such as the forms of
//! a request and its errors, is tested in `frontend/tests/storefront`.

use serde_json::json;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::{Answer, Cluster, assert_has, seed};

const FOUND: Duration = Duration::from_secs(10);

const GOOD_GRADE: &str = r#"{"id":1,"title":"How to get a good grade in 677 in 20 minutes a day.","topic":"distributed systems","cost":10,"count":20}"#;
const RPCS: &str = r#"{"id":2,"title":"RPCs for Dummies.","topic":"distributed systems","cost":10,"count":15}"#;
const NO_BOOK: u32 = 9_999_999;

fn found(items: &[&str]) -> String {
    format!(r#"{{"item":[{}],"message":{{}},"status":"Success","validation_code":200}}"#, items.join(","))
}

#[tokio::test]
async fn books_are_found_by_id_topic_and_words_page_by_page() {
    let shop = Cluster::builder().all_samples().start().await;
    let customer = shop.customer();
    customer.get("/lookup?id=2").await.is(200, &found(&[RPCS]));
    customer.get(&format!("/lookup?id={NO_BOOK}")).await.fails(404, &NO_BOOK.to_string());

    customer.get("/search?topic=distributed%20systems").await.is(200, &found(&[GOOD_GRADE, RPCS]));
    for unknown in ["/search?topic=no%20such%20topic", "/search?topic=distributed", "/search?topic=%E6%9C%AC%E2%98%83"]
    {
        customer.get(unknown).await.is(200, &found(&[]));
    }
    let novels: Vec<u32> = customer.searches("novels").await.expect("found").iter().map(|item| item.id.0).collect();
    assert!(novels.len() > 10 && novels.is_sorted(), "all novels by id: {novels:?}");

    shop.wait_for_search_index(FOUND).await;
    customer.get("/search?q=rpcs%20dummies").await.is(200, &found(&[RPCS]));
    let austen = customer.get("/search?q=AUSTEN").await;
    assert!(austen.text.contains("Pride and Prejudice"), "an author in capitals: {austen}");
    customer.get("/search?q=zzzzqqqq").await.is(200, &found(&[]));

    for (parameter, whole) in
        [("topic=novels", customer.get("/search?topic=novels").await), ("q=the", customer.get("/search?q=the").await)]
    {
        let ids = |answer: &Answer| -> Vec<u64> {
            let json = answer.json();
            json["item"].as_array().expect("a list").iter().filter_map(|item| item["id"].as_u64()).collect()
        };
        let mut collected = Vec::new();
        let mut next = Some(format!("/search?{parameter}&limit=7"));
        while let Some(path) = next {
            let part = customer.get(&path).await;
            let found = ids(part.has_status(200));
            assert!((1..=7).contains(&found.len()), "a part of at most 7: {part}");
            collected.extend(found);
            let link = part.header("link");
            next = link.strip_suffix(">; rel=\"next\"").and_then(|link| link.strip_prefix('<')).map(str::to_owned);
            assert_eq!(next.is_none(), link.is_empty(), "not a link to the next page: {link}");
        }
        assert_eq!(collected, ids(&whole), "all parts together are the whole of {parameter}");
    }
}

#[tokio::test]
async fn a_buy_answers_the_published_body_and_takes_its_units() {
    let stock = BTreeMap::from([(1, 15), (3, 1_000)]);
    let shop = Cluster::pairs().in_files().stock(seed::books(stock.clone())).start().await;
    let customer = shop.customer();
    let mut orders = shop.connect_order_replicas(3).await;
    let mut numbers = Vec::new();
    for quantity in [1, 2, 3, 5] {
        let bought = customer.buys(1, quantity).await.expect("enough units are in stock");
        assert_eq!(bought.copies, 2, "both order replicas have it: {}", bought.answer);
        numbers.push(bought.number);
        orders.push(bought);
    }
    assert!(numbers.is_sorted_by(|one, next| one < next), "numbers rise with time: {numbers:?}");
    assert_eq!(customer.looks_up(1).await.expect("it is there").count, 15 - 11);
    shop.assert_only_orders(&orders).await;
    shop.conserves(&stock).await;
}

#[tokio::test]
async fn what_is_sold_out_unknown_or_too_much_is_refused_in_the_published_words() {
    let shop = Cluster::pairs().stock(seed::books([(1, 2), (2, 1)])).start().await;
    let customer = shop.customer();
    let first = customer.buys(2, 1).await.expect("the last copy");
    let sold_out = r#"{"message":"The item with id 2 is no longer present in the catalog server","status":"Failed","validation_code":404}"#;
    customer.get("/buy?id=2").await.is(404, sold_out);
    customer.buys(2, 1).await.expect_err("sold out").is(404, sold_out);
    let unknown =
        r#"{"message":"Item with id 99 not found in the catalog server.","status":"Failed","validation_code":404}"#;
    customer.get("/buy?id=99").await.is(404, unknown);
    customer.buys(99, 1).await.expect_err("unknown").is(404, unknown);
    // A sold-out book is still shown.
    assert_eq!(customer.looks_up(2).await.expect("it is there").count, 0);

    customer.buys(1, 3).await.expect_err("only two are left").fails(409, "2");
    assert_eq!(customer.looks_up(1).await.expect("it is there").count, 2);
    let last = customer.buys(1, 2).await.expect("both");
    shop.assert_only_orders(&[first, last]).await;
}

#[tokio::test]
async fn repeated_key_replays_the_answer() {
    let stock = seed::books([(1, 15), (2, 15), (3, 1_000)]);
    let shop = Cluster::pairs().frontends(2).stock(stock).start().await;
    shop.connect_order_replicas(3).await;
    let customer = shop.customer();
    let first = customer.buys_with_key(1, 2, "my-key").await.expect("enough units are in stock");
    assert_eq!(first.answer.header("idempotency-key"), "my-key");
    for frontend in ["frontend", "frontendB"] {
        let again = shop.customer_at(frontend).buys_with_key(1, 2, "my-key").await.expect("the same answer");
        again.answer.is(200, &first.answer.text);
        assert_eq!(again.answer.header("idempotency-key"), "my-key");
        for (item, quantity) in [(1, 1), (1, 3), (2, 2)] {
            let refused = shop.customer_at(frontend).buys_with_key(item, quantity, "my-key").await;
            refused.expect_err("another basket").fails(422, "idempotency-key");
        }
    }
    // The answer stays the same after the book is sold out.
    customer.buys(1, 13).await.expect("the rest");
    let again = customer.buys_with_key(1, 2, "my-key").await.expect("the same answer");
    again.answer.is(200, &first.answer.text);
    // After a refusal, the key can be used again when units are available.
    customer.buys_with_key(1, 1, "later").await.expect_err("sold out").fails(404, "no longer present");
    shop.operator().puts("catalogA", 1, &json!({"delta": 1})).await.has_status(201);
    customer.buys_with_key(1, 1, "later").await.expect("a unit has come in");
    assert_eq!(shop.sold().await.get(&1), Some(&16));
}

#[tokio::test]
async fn every_server_tells_its_health_its_readiness_and_its_figures() {
    let shop = Cluster::pairs().start().await;
    shop.customer().buys(1, 1).await.expect("enough units are in stock");
    for member in shop.roster().members() {
        let name = member.name.as_str();
        shop.get(name, "/healthz").await.has_status(200);
        let ready = shop.get(name, "/readyz").await;
        assert_eq!((ready.status, ready.string("/replica").as_str()), (200, name), "{ready}");
        let figures = shop.get(name, "/metrics").await;
        assert!(figures.header("content-type").starts_with("text/plain"), "{figures}");
        assert_has(&figures.text, &["http_requests_total"]);
    }
    // The home page is at `/`, and unknown addresses answer in the format that the client accepts.
    let home = shop.customer().opens("/").await;
    assert!(home.header("content-type").starts_with("text/html") && home.status == 200, "{home}");
    let nowhere = shop.customer().opens("/no/such/page").await;
    assert!(nowhere.header("content-type").starts_with("text/html") && nowhere.status == 404, "{nowhere}");
    shop.customer().get("/no/such/address").await.has_status(404).json();
}
