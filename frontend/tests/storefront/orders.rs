//! `/api/v1/orders`: orders with several lines, and reading an order by its id.

use crate::fakes::ReplicaBehaviour;
use crate::stage::{Answer, Stage};
use domain::ItemId;
use domain::sale::Refused;
use reqwest::Method;
use serde_json::{Value, json};

async fn post(stage: &Stage, body: &Value) -> Answer {
    Stage::send(stage.request(Method::POST, "/api/v1/orders").json(body)).await
}

/// Returns the status, the type of the problem, and the field that it names.
fn problem(answer: &Answer) -> (u16, String, Option<String>) {
    let problem: domain::Problem = serde_json::from_str(&answer.body).unwrap_or_else(|_| panic!("{answer:?}"));
    assert_eq!(answer.header("content-type"), "application/problem+json");
    assert_eq!(problem.status, answer.status);
    (problem.status, problem.kind.to_string(), problem.field.map(String::from))
}

fn no_replica_was_asked(stage: &Stage) -> bool {
    stage.world.purchases.lock().is_empty()
}

#[actix_web::test]
async fn several_lines_are_one_order_and_its_replay_and_its_address_show_the_same() {
    let stage = Stage::open().await;
    let first = stage.order(&[(3, 1), (1, 2)], "basket-1").await;
    assert_eq!(first.status, 201, "{first:?}");
    let order = first.json();
    let uuid = order["uuid"].as_str().expect("a UUID").to_owned();
    let expected = json!({
        "number": 196, "short_number": "O7", "uuid": uuid,
        "created_ms": 1_763_695_929_123_u64, "state": "settled", "copies": 2,
        "fulfilment": "placed",
        "lines": [
            {"item": 1, "title": "How to get a good grade in 677 in 20 minutes a day.", "quantity": 2,
             "price_cents": 1000},
            {"item": 3, "title": "Xen and the Art of Surviving Graduate School.", "quantity": 1, "price_cents": 1000},
        ],
        "total_cents": 3000, "paid_cents": 0, "due_cents": 3000, "taxes": [],
    });
    assert_eq!(order, expected);
    let place = first.header("location").to_owned();
    assert_eq!(place, format!("/api/v1/orders/{uuid}"));
    assert_eq!((first.header("idempotency-key"), first.header("cache-control")), ("basket-1", "no-store"));
    assert_eq!(first.header("set-cookie"), "", "a new session would turn a retry into another order");
    // The same lines in another order are the same purchase.
    let again = stage.order(&[(1, 2), (3, 1)], "basket-1").await;
    assert_eq!((again.status, again.body), (201, first.body.clone()));
    let shown = stage.get(&place).await;
    assert_eq!((shown.status, shown.header("cache-control")), (200, "no-store"));
    assert_eq!(shown.body, first.body);
    assert_eq!((stage.world.sold(1), stage.world.sold(3)), (2, 1));
}

#[actix_web::test]
async fn a_single_line_without_enough_stock_is_named_in_the_same_format() {
    let stage = Stage::open().await;
    for (item, left) in [(5, json!(0)), (99, json!(null))] {
        let answer = stage.order(&[(item, 1)], "k").await;
        assert_eq!(problem(&answer), (409, "not-enough".into(), Some("lines".into())));
        assert_eq!(answer.json()["lines"], json!([{"item": item, "wanted": 1, "left": left}]));
    }
}

#[actix_web::test]
async fn after_a_refusal_the_book_is_shown_with_its_current_stock() {
    let stage = Stage::open().await;
    let count = async || stage.get("/lookup?id=4").await.json()["item"][0]["count"].clone();
    assert_eq!(count().await, 1);
    // Another customer buys the last copy, and this frontend does not know it yet.
    stage.world.books.lock().get_mut(&ItemId(4)).expect("a book").parts.values_mut().for_each(|part| {
        part.seq += 1;
        part.net = 0;
    });
    assert_eq!(stage.order(&[(1, 1), (4, 1)], "k").await.status, 409);
    stage.eventually(async || count().await == 0).await;
}

#[actix_web::test]
async fn an_invalid_order_names_the_field_and_reaches_no_replica() {
    let stage = Stage::open().await;
    let line = |item: u32| json!({"item": item, "quantity": 1});
    let many: Vec<_> = (0..101).map(line).collect();
    for (body, status, kind, field) in [
        (json!({"lines": []}), 422, "invalid", "lines"),
        (json!({"lines": many}), 422, "invalid", "lines"),
        (json!({"lines": [line(1), line(1)]}), 422, "invalid", "lines"),
        (json!({"lines": "all"}), 422, "invalid", "lines"),
        (json!({"lines": [{"item": 1, "quantity": 0}]}), 422, "invalid", "lines[0].quantity"),
        (json!({"lines": [line(1), {"item": 2, "quantity": 101}]}), 422, "invalid", "lines[1].quantity"),
        (json!({"lines": [{"item": -1, "quantity": 1}]}), 422, "invalid", "lines[0].item"),
        (json!({"lines": [{"item": 1, "quantity": 1, "colour": "red"}]}), 422, "invalid", "lines[0].colour"),
        (json!({"lines": [line(1)], "coupon": "x"}), 422, "invalid", "coupon"),
        (json!({"lines": [{"item": 1}]}), 400, "missing", "lines[0].quantity"),
        (json!({}), 400, "missing", "lines"),
    ] {
        let answer = post(&stage, &body).await;
        assert_eq!(problem(&answer), (status, kind.into(), Some(field.into())), "{body}");
    }
    let raw = async |media: &str, body: String| {
        let request = stage.request(Method::POST, "/api/v1/orders").header("Content-Type", media.to_owned());
        problem(&Stage::send(request.body(body)).await)
    };
    let one = || r#"{"lines": [{"item": 1, "quantity": 1}]}"#.to_owned();
    assert_eq!(raw("application/json", r#"{"lines": ["#.into()).await, (400, "broken-json".into(), None));
    assert_eq!(raw("application/json", " ".repeat(70_000)).await, (413, "too-large".into(), None));
    assert_eq!(raw("text/plain", one()).await, (415, "wrong-media-type".into(), None));
    let badly_keyed = stage.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", "two words");
    assert_eq!(Stage::send(badly_keyed.json(&json!({"lines": [line(1)]}))).await.status, 422);
    assert!(no_replica_was_asked(&stage));
}

#[actix_web::test]
async fn a_quoted_key_with_spaces_buys_once_and_is_returned_unchanged() {
    let stage = Stage::open().await;
    let key = r#""my \"first\" order""#;
    let first = stage.order(&[(1, 1)], key).await;
    assert_eq!((first.status, first.header("idempotency-key")), (201, key));
    assert_eq!(stage.order(&[(1, 1)], key).await.json()["uuid"], first.json()["uuid"]);
    assert_eq!(stage.world.sold(1), 1);
}

#[actix_web::test]
async fn an_order_without_a_key_gets_one_that_finds_it_again() {
    let stage = Stage::open().await;
    let body = json!({"lines": [{"item": 1, "quantity": 1}]});
    let first = post(&stage, &body).await;
    let key = first.header("idempotency-key");
    assert_eq!(key.len(), 36, "{first:?}");
    assert_eq!(stage.order(&[(1, 1)], key).await.body, first.body);
    assert_ne!(post(&stage, &body).await.body, first.body, "a request without a key is a new order");
}

#[actix_web::test]
async fn a_session_has_keys_of_its_own_and_sees_what_it_bought() {
    let stage = Stage::open().await;
    let cookie = stage.get("/books/1").await.cookie();
    let order = async |cookie: &str| {
        let request = stage.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", "k");
        let request = if cookie.is_empty() { request } else { request.header("Cookie", cookie) };
        Stage::send(request.json(&json!({"lines": [{"item": 1, "quantity": 1}, {"item": 2, "quantity": 1}]}))).await
    };
    let mine = order(&cookie).await;
    assert_ne!(order("").await.json()["uuid"], mine.json()["uuid"], "keys are scoped to the session");
    // Repeat the request, with the old cookie and with the new one.
    assert_eq!(order(&cookie).await.body, mine.body);
    assert_eq!(order(&mine.cookie()).await.body, mine.body);
    // From now on, this session sees both books with that sale, even if a catalog does not know it yet.
    stage.world.set_mood("catalogA", ReplicaBehaviour::Lags);
    stage.world.set_mood("catalogB", ReplicaBehaviour::Lags);
    for item in [1, 2] {
        let look = stage.request(Method::GET, &format!("/lookup?id={item}")).header("Cookie", mine.cookie());
        assert!(Stage::send(look).await.json()["item"][0]["count"].as_u64().is_some_and(|count| count < 15));
    }
}

#[actix_web::test]
async fn requests_from_other_sites_buy_nothing() {
    let stage = Stage::open().await;
    let cookie = stage.get("/books/1").await.cookie();
    for (name, value) in
        [("Sec-Fetch-Site", "cross-site"), ("Sec-Fetch-Site", "same-site"), ("Origin", "https://elsewhere.example")]
    {
        let request = stage.request(Method::POST, "/api/v1/orders").header("Cookie", &cookie).header(name, value);
        let answer = Stage::send(request.json(&json!({"lines": [{"item": 1, "quantity": 1}]}))).await;
        assert_eq!(problem(&answer), (403, "not-meant".into(), None), "{name}: {value}");
    }
    assert!(no_replica_was_asked(&stage));
}

#[actix_web::test]
async fn only_its_id_opens_an_order() {
    let stage = Stage::open().await;
    let order = stage.order(&[(1, 1)], "k").await.json();
    let uuid = order["uuid"].as_str().expect("a UUID");
    let simple = uuid.replace('-', "");
    for id in ["196", "00000000-0000-4000-8000-000000000001", "", "x", &simple] {
        let answer = stage.get(&format!("/api/v1/orders/{id}")).await;
        assert_eq!(answer.status, 404, "{id}: {answer:?}");
        assert!(!answer.body.contains(uuid));
    }
    assert_eq!(stage.get("/api/v1/orders/196").await.header("cache-control"), "no-store");
}

#[actix_web::test]
async fn an_order_that_no_replica_can_show_is_not_reported_as_unknown() {
    let mut stage = Stage::open().await;
    let order = stage.order(&[(1, 1)], "k").await;
    for name in ["orderA", "orderB"] {
        stage.stop(name).await;
        stage.until(name, "down").await;
    }
    let answer = stage.get(order.header("location")).await;
    assert_eq!(problem(&answer), (503, "order-out-of-reach".into(), None));
}

#[actix_web::test]
async fn a_purchase_without_an_answer_is_uncertain_and_the_same_key_finds_it() {
    let stage = Stage::open().await;
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::DiesMidway);
    }
    let answer = stage.order(&[(1, 1), (4, 1)], "k").await;
    assert_eq!(problem(&answer), (503, "no-answer".into(), None));
    assert_eq!(answer.json()["definite"], false);
    assert_eq!(answer.header("idempotency-key"), "k");
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
        stage.until(name, "ready").await;
    }
    assert_eq!(stage.order(&[(1, 1), (4, 1)], "k").await.status, 201);
    assert_eq!((stage.world.sold(1), stage.world.sold(4)), (1, 1));
}

#[actix_web::test]
async fn unreachable_units_are_distinguished_from_sold_ones() {
    let stage = Stage::open().await;
    stage.world.refuse(Refused::HeldElsewhere { item: ItemId(2), holder: "catalogB".into() });
    let answer = stage.order(&[(1, 1), (2, 1)], "k").await;
    assert_eq!(problem(&answer), (503, "held-elsewhere".into(), None));
    assert_eq!(answer.header("retry-after"), "1");
    assert_eq!(stage.world.sold(1), 0);
}
