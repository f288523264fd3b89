//! The classic API, byte for byte: buying, and requests that must not buy.

use crate::classic::{assert_failed, failed};
use crate::stage::Stage;
use domain::ItemId;
use domain::sale::Refused;
use reqwest::Method;

#[actix_web::test]
async fn a_purchase_answers_the_published_bytes_and_its_replay_the_same() {
    let stage = Stage::open().await;
    let first = stage.buy(1, "key-1").await;
    assert_eq!(first.status, 200, "{first:?}");
    let uuid = first.body.split("\"uuid\":\"").nth(1).and_then(|rest| rest.get(..36)).expect("a UUID");
    let expected = format!(
        r#"{{"message":"Item with id 1 bought successfully.","order":{{"id":196,"uuid":"{uuid}","copies":2}},"status":"Success","validation_code":200}}"#
    );
    assert_eq!(first.body, expected);
    assert_eq!(first.header("idempotency-key"), "key-1");
    assert_eq!(first.header("cache-control"), "no-store");
    let again = stage.buy(1, "key-1").await;
    assert_eq!((again.status, again.body), (200, expected));
    assert_eq!(stage.world.sold(1), 1);
}

#[actix_web::test]
async fn every_form_of_the_request_buys() {
    let stage = Stage::open().await;
    let json = r#"{"id": 1, "quantity": 2}"#;
    let requests = [
        stage.request(Method::GET, "/buy?id=1&quantity=2"),
        stage.request(Method::POST, "/buy?id=1&quantity=2"),
        stage.request(Method::POST, "/buy").form(&[("id", "1"), ("quantity", "2")]),
        stage.request(Method::POST, "/buy").header("Content-Type", "application/json").body(json),
        stage.request(Method::GET, "/buy").header("Content-Type", "application/json").body(json),
    ];
    let mut keys = std::collections::BTreeSet::new();
    for (position, request) in requests.into_iter().enumerate() {
        let answer = Stage::send(request).await;
        assert_eq!(answer.status, 200, "{position}: {answer:?}");
        assert_eq!(answer.header("cache-control"), "no-store");
        keys.insert(answer.header("idempotency-key").to_owned());
    }
    assert_eq!(stage.world.sold(1), 10);
    assert!(keys.iter().all(|key| key.len() == 36) && keys.len() == 5, "each got a key of its own: {keys:?}");
}

#[actix_web::test]
async fn a_refusal_has_the_published_message() {
    let stage = Stage::open().await;
    let held = Refused::HeldElsewhere { item: ItemId(2), holder: "catalogB".into() };
    stage.world.refuse(held);
    for (query, code, message) in [
        ("id=5", 404, "The item with id 5 is no longer present in the catalog server".to_owned()),
        ("id=99", 404, "Item with id 99 not found in the catalog server.".to_owned()),
        ("id=3&quantity=11", 409, "The item with id 3 has only 10 left".to_owned()),
        (
            "id=2",
            503,
            "The item with id 2 is held by catalogB, which is not responding; try again in a moment".to_owned(),
        ),
    ] {
        let answer = stage.get(&format!("/buy?{query}")).await;
        assert_eq!((answer.status, answer.body), (code, failed(code, &message)), "{query}");
    }
    assert_eq!(stage.get("/buy?id=2").await.header("retry-after"), "1");
    assert!(stage.get("/buy?id=2").await.body.contains("catalogB"));
}

#[actix_web::test]
async fn a_full_disk_is_reported_as_a_temporary_failure() {
    let stage = Stage::open().await;
    stage.world.refuse(Refused::NotNow { status: 507, reason: "the disk is full".into() });
    let answer = stage.get("/buy?id=1").await;
    assert_eq!((answer.status, answer.header("retry-after")), (507, "1"));
}

#[actix_web::test]
async fn a_bad_purchase_names_what_is_wrong_and_buys_nothing() {
    let stage = Stage::open().await;
    for (query, field) in [
        ("id=1&quantity=0", "quantity"),
        ("id=1&quantity=-1", "quantity"),
        ("id=1&quantity=101", "quantity"),
        ("id=1&quantity=", "quantity"),
        ("id=1&quantity=1.5", "quantity"),
        ("id=1&quantity=99999999999999999999", "quantity"),
        ("id=1&quantity=%EF%BC%91", "quantity"),
        ("id=1&quantty=5", "quantty"),
        ("id=one", "id"),
    ] {
        let answer = stage.get(&format!("/buy?{query}")).await;
        assert_eq!(answer.status, 422, "{query}");
        assert!(answer.body.contains(field), "{query}: {}", answer.body);
    }
    let post = |path: &str, media: &str, body: &str| {
        Stage::send(stage.request(Method::POST, path).header("Content-Type", media).body(body.to_owned()))
    };
    for (body, code, words) in [
        (r#"{"id":1"#, 400, "JSON"),
        ("\u{feff}nonsense", 400, "JSON"),
        ("{}", 400, "id"),
        (r#"{"id":1,"qauntity":2}"#, 422, "qauntity"),
        (r#"{"id":"one"}"#, 422, "id"),
        (r#"{"id":{}}"#, 422, "id"),
        (r#"{"id":1,"quantity":-1}"#, 422, "quantity"),
        (r#"{"id":1,"quantity":1.5}"#, 422, "quantity"),
        (r#"{"id":1,"quantity":true}"#, 422, "quantity"),
        ("[1]", 422, ""),
    ] {
        assert_failed(&post("/buy", "application/json", body).await, code, words);
    }
    assert_failed(&Stage::send(stage.request(Method::POST, "/buy")).await, 400, "id");
    assert_failed(&post("/buy?id=1", "application/x-www-form-urlencoded", "id=2").await, 422, "id");
    assert_failed(&post("/buy", "text/xml", "<id>1</id>").await, 415, "application/json");
    let long = "x".repeat(256);
    for key in ["", "two words", &long] {
        assert_failed(&stage.buy(1, key).await, 422, "Idempotency-Key");
    }
    let two = stage.request(Method::POST, "/buy?id=1").header("Idempotency-Key", "a").header("Idempotency-Key", "b");
    assert_eq!(Stage::send(two).await.status, 422);
    assert_eq!(stage.world.sold(1), 0);
    assert!(stage.world.purchases.lock().is_empty(), "no purchase reached an order replica");
}

#[actix_web::test]
async fn prefetches_and_requests_from_other_sites_buy_nothing() {
    let stage = Stage::open().await;
    for (name, value) in [
        ("Sec-Purpose", "prefetch"),
        ("Sec-Purpose", "prefetch;prerender"),
        ("Purpose", "prefetch"),
        ("Sec-Fetch-Site", "cross-site"),
        ("Sec-Fetch-Site", "same-site"),
        ("Origin", "https://elsewhere.example"),
        // Without HTTPS, this is the only header that shows that a request comes from an image tag of another site.
        ("Referer", "http://elsewhere.example/"),
    ] {
        for method in [Method::GET, Method::POST] {
            let answer = Stage::send(stage.request(method.clone(), "/buy?id=1").header(name, value)).await;
            assert_eq!(answer.status, 403, "{method} {name}: {value}");
            assert_failed(&answer, 403, if name.ends_with("Purpose") { "prefetch" } else { "another site" });
            assert_eq!(answer.header("cache-control"), "no-store");
        }
    }
    let head = Stage::send(stage.request(Method::HEAD, "/buy?id=1")).await;
    assert_eq!(head.status, 405);
    assert!(stage.world.purchases.lock().is_empty());
    for site in ["same-origin", "none"] {
        let answer = Stage::send(stage.request(Method::GET, "/buy?id=1").header("Sec-Fetch-Site", site)).await;
        assert_eq!(answer.status, 200, "{site}: {answer:?}");
    }
}

#[actix_web::test]
async fn a_purchase_that_needs_other_replicas_is_sent_alone() {
    let stage = Stage::open().await;
    stage.world.alone.lock().insert(ItemId(1));
    assert_eq!(stage.buy(1, "k").await.status, 200);
    assert_eq!(stage.world.sold(1), 1);
    let request_count = stage.world.purchases.lock().len();
    assert_eq!(request_count, 1, "the same replica was asked alone");
}
