//! `/api/v1/cart`: a session's cart and its checkout.

use crate::browser::Browser;
use crate::fakes::ReplicaBehaviour;
use crate::stage::{Answer, Stage};
use domain::sale::Refused;
use domain::{ItemId, Problem};
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::sync::atomic::Ordering::SeqCst;

/// A visitor with cookies.
struct Visitor<'a> {
    stage: &'a Stage,
    cookie: RefCell<String>,
}

impl<'a> Visitor<'a> {
    fn new(stage: &'a Stage) -> Self {
        Self { stage, cookie: RefCell::default() }
    }

    async fn send(&self, request: RequestBuilder) -> Answer {
        let cookie = self.cookie.borrow().clone();
        let answer = Stage::send(request.header("Cookie", cookie)).await;
        if !answer.cookie().is_empty() {
            *self.cookie.borrow_mut() = answer.cookie();
        }
        answer
    }

    async fn add(&self, item: u32, quantity: u32) -> Answer {
        let request = self.stage.request(Method::POST, "/api/v1/cart/items");
        self.send(request.json(&json!({"item": item, "quantity": quantity}))).await
    }

    async fn check_out(&self, key: &str) -> Answer {
        self.check_out_at(0, key).await
    }

    async fn check_out_at(&self, frontend: usize, key: &str) -> Answer {
        let request = self.stage.request_to(frontend, Method::POST, "/api/v1/cart/checkout");
        self.send(if key.is_empty() { request } else { request.header("Idempotency-Key", key) }).await
    }

    /// Returns the items in the cart with their quantities.
    async fn cart(&self) -> Vec<(u64, u64)> {
        let answer = self.send(self.stage.request(Method::GET, "/api/v1/cart")).await;
        assert_eq!(answer.status, 200, "{answer:?}");
        lines(&answer.json())
    }
}

fn lines(body: &Value) -> Vec<(u64, u64)> {
    let number = |line: &Value, name: &str| line[name].as_u64().expect("a number");
    let lines = body["lines"].as_array().expect("lines");
    lines.iter().map(|line| (number(line, "item"), number(line, "quantity"))).collect()
}

fn problem(answer: &Answer) -> (u16, String, bool) {
    let problem: Problem = serde_json::from_str(&answer.body).unwrap_or_else(|_| panic!("{answer:?}"));
    (problem.status, problem.kind.to_string(), problem.definite)
}

#[actix_web::test]
async fn an_empty_cart_buys_nothing() {
    let stage = Stage::open().await;
    let visitor = Visitor::new(&stage);
    assert_eq!(problem(&visitor.check_out("k").await), (409, "cart-empty".into(), true));
    visitor.add(1, 1).await;
    let request = stage.request(Method::DELETE, "/api/v1/cart/items/1");
    assert_eq!(visitor.send(request).await.status, 200);
    assert_eq!(problem(&visitor.check_out("k").await), (409, "cart-empty".into(), true));
    assert_eq!(stage.world.orders(), 0);
}

#[actix_web::test]
async fn a_purchase_whose_answer_was_lost_is_finished_when_the_cart_is_next_read() {
    let mut stage = Stage::open().await;
    stage.add_frontend("frontendB", tier_clients::cache::CacheMode::Join).await;
    let visitor = Visitor::new(&stage);
    visitor.add(1, 2).await;
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::DiesMidway);
    }
    assert_eq!(problem(&visitor.check_out("k").await), (503, "no-answer".into(), false));
    assert_eq!(
        (stage.world.sold(1), visitor.cart().await),
        (2, vec![(1, 2)]),
        "the outcome is unknown, so the cart is kept"
    );
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
        stage.until(name, "ready").await;
    }
    assert_eq!(visitor.cart().await, []);
    let again = visitor.check_out_at(1, "k").await;
    assert_eq!((again.status, lines(&again.json())), (201, vec![(1, 2)]));
    assert_eq!((stage.world.orders(), stage.world.sold(1)), (1, 2));
}

#[actix_web::test]
async fn books_that_are_added_after_a_lost_answer_are_not_part_of_that_order() {
    let stage = Stage::open().await;
    let visitor = Visitor::new(&stage);
    visitor.add(1, 2).await;
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::DiesMidway);
    }
    assert_eq!(visitor.check_out("k").await.status, 503);
    assert_eq!(visitor.add(1, 1).await.status, 200, "a cart can be filled whatever the order tier does");
    assert_eq!(visitor.add(2, 1).await.status, 200);
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
        stage.until(name, "ready").await;
    }
    let next = visitor.check_out("another").await;
    assert_eq!((next.status, lines(&next.json())), (201, vec![(1, 2)]), "the earlier order is returned");
    assert_eq!(visitor.cart().await, [(1, 1), (2, 1)]);
    assert_eq!(lines(&visitor.check_out("third").await.json()), [(1, 1), (2, 1)]);
    assert_eq!((stage.world.sold(1), stage.world.sold(2)), (3, 1));
}

#[actix_web::test]
async fn any_two_of_the_cart_replicas_may_be_gone_and_without_any_nothing_is_bought() {
    for alive in ["cartA", "cartB", "cartC"] {
        let mut stage = Stage::open().await;
        {
            let visitor = Visitor::new(&stage);
            visitor.add(1, 1).await;
            let cookie = visitor.cookie.into_inner();
            // The copy beyond the quorum follows the answer.
            stage.eventually(async || stage.world.has_cart(alive)).await;
            for name in ["cartA", "cartB", "cartC"].into_iter().filter(|name| *name != alive) {
                stage.stop(name).await;
            }
            let visitor = Visitor { stage: &stage, cookie: RefCell::new(cookie) };
            assert_eq!(lines(&visitor.check_out("k").await.json()), [(1, 1)]);
            assert_eq!(visitor.add(2, 1).await.status, 200);
            let cookie = visitor.cookie.into_inner();
            stage.stop(alive).await;
            let visitor = Visitor { stage: &stage, cookie: RefCell::new(cookie) };
            assert_eq!(problem(&visitor.check_out("l").await), (503, "no-cart-replica".into(), true));
        }
        assert_eq!((stage.world.orders(), stage.world.sold(2)), (1, 0));
    }
}

#[actix_web::test]
async fn units_that_are_out_of_reach_leave_the_cart_as_it_is() {
    let stage = Stage::open().await;
    let visitor = Visitor::new(&stage);
    visitor.add(1, 1).await;
    visitor.add(2, 1).await;
    stage.world.refuse(Refused::HeldElsewhere { item: ItemId(2), holder: "catalogB".into() });
    let refused = visitor.check_out("k").await;
    assert_eq!(problem(&refused), (503, "held-elsewhere".into(), true));
    // The attempt leaves nothing behind: the next checkout buys the cart as it is then.
    visitor.send(stage.request(Method::DELETE, "/api/v1/cart/items/2")).await;
    assert_eq!(lines(&visitor.check_out("k").await.json()), [(1, 1)]);
}

#[actix_web::test]
async fn guests_can_create_many_carts_but_not_any_number_and_can_always_fill_their_own() {
    let stage = Stage::open().await;
    let shopper = Visitor::new(&stage);
    assert_eq!(shopper.add(1, 1).await.status, 200);
    let mut member = Browser::new(&stage);
    let ada = json!({"email": "ada@example.org", "password": "correct horse"});
    assert_eq!(member.calls(Method::POST, "/api/v1/accounts", Some(ada)).await.status, 201);
    let mut begun = 0;
    let stopped = loop {
        let answer = Visitor::new(&stage).add(1, 1).await;
        if answer.status != 200 {
            break answer;
        }
        begun += 1;
        assert!(begun < 1000, "the rate limit never applied");
    };
    assert_eq!(problem(&stopped), (429, "too-often".into(), true));
    assert!(begun >= 290, "after {begun}");
    // The page has the same rate limit. Retries, because the limiter allows another cart from time to time.
    let is_slowed = async || {
        let mut late = Browser::new(&stage);
        let page = late.opens("/books/1").await;
        let answer = late.posts("/cart/items", &page, &[("item", "1")]).await;
        answer.status == 429 && answer.body.contains("action=\"/cart/items\"")
    };
    stage.eventually(is_slowed).await;
    assert_eq!(lines(&shopper.add(2, 1).await.json()), [(1, 1), (2, 1)]);
    let added = member.calls(Method::POST, "/api/v1/cart/items", Some(json!({"item": 1}))).await;
    assert_eq!(added.status, 200, "an account has one cart: {added:?}");
    let elsewhere = stage.request(Method::POST, "/api/v1/cart/items").header("X-Forwarded-For", "198.51.100.7");
    assert_eq!(Stage::send(elsewhere.json(&json!({"item": 1}))).await.status, 200);
}

#[actix_web::test]
async fn cross_site_and_invalid_requests_buy_nothing() {
    let stage = Stage::open().await;
    let visitor = Visitor::new(&stage);
    visitor.add(1, 1).await;
    let post = || stage.request(Method::POST, "/api/v1/cart/checkout");
    let sent = async |request: RequestBuilder| problem(&visitor.send(request).await);
    assert_eq!(sent(post().header("Sec-Fetch-Site", "cross-site")).await, (403, "not-meant".into(), true));
    assert_eq!(sent(post().json(&json!({"coupon": "x"}))).await, (422, "invalid".into(), true));
    assert_eq!(sent(post().header("Idempotency-Key", "two words")).await, (422, "invalid".into(), true));
    assert_eq!((stage.world.orders(), visitor.cart().await), (0, vec![(1, 1)]));
}

#[actix_web::test]
async fn an_attempt_does_not_count_as_a_line_of_the_cart() {
    let stage = Stage::open().await;
    let visitor = Visitor::new(&stage);
    visitor.add(1, 1).await;
    visitor.check_out("k").await;
    let added = visitor.add(5, 1).await;
    assert_eq!(problem(&added), (409, "sold-out".into(), true));
    assert_eq!(lines(&visitor.add(2, 1).await.json()), [(2, 1)]);
}

#[actix_web::test]
#[ignore = "slow"]
async fn a_write_is_repeated_for_a_while_if_all_replicas_stall() {
    let stage = Stage::open().await;
    let visitor = Visitor::new(&stage);
    stage.world.stalled_writes.store(3, SeqCst);
    assert_eq!(visitor.add(1, 2).await.status, 200);
    assert_eq!(visitor.cart().await, [(1, 2)]);
    stage.world.stalled_writes.store(usize::MAX, SeqCst);
    assert_eq!(problem(&visitor.add(1, 1).await), (503, "no-answer".into(), false));
}
