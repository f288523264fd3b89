//! The accounts API: signing up, in and out, merging carts, and protection against strangers.

use crate::browser::Browser;
use crate::fakes::ReplicaBehaviour;
use crate::stage::{Answer, Stage};
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tier_clients::cache::CacheMode;
use wire::cart::Key;

const SESSION: &str = "/api/v1/session";

fn ada(password: &str) -> Value {
    json!({"email": "ada@example.org", "password": password})
}

impl Browser<'_> {
    async fn signs_up(&mut self, password: &str) -> Answer {
        self.calls(Method::POST, "/api/v1/accounts", Some(ada(password))).await
    }

    async fn signs_in(&mut self, password: &str) -> Answer {
        self.calls(Method::POST, SESSION, Some(ada(password))).await
    }

    async fn is(&mut self) -> Value {
        let answer = self.calls(Method::GET, SESSION, None).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.json()["email"].clone()
    }

    async fn puts_aside(&mut self, item: u32, quantity: u32) {
        let line = json!({"item": item, "quantity": quantity});
        let answer = self.calls(Method::POST, "/api/v1/cart/items", Some(line)).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
    }

    async fn takes_out(&mut self, item: u32) {
        let answer = self.calls(Method::DELETE, &format!("/api/v1/cart/items/{item}"), None).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
    }

    /// Returns the quantity of each item in the cart.
    async fn cart(&mut self) -> BTreeMap<u64, u64> {
        let answer = self.calls(Method::GET, "/api/v1/cart", None).await;
        assert_eq!(answer.status, 200, "{}", answer.body);
        let lines = answer.json()["lines"].as_array().expect("lines").clone();
        let number = |value: &Value| value.as_u64().expect("a number");
        lines.iter().map(|line| (number(&line["item"]), number(&line["quantity"]))).collect()
    }
}

#[actix_web::test]
async fn a_new_member_is_signed_in_at_every_frontend_until_they_sign_out() {
    let mut stage = Stage::open().await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    let mut browser = Browser::new(&stage);
    assert_eq!(browser.is().await, Value::Null);
    let made = browser.signs_up("correct horse").await;
    assert_eq!((made.status, made.json()), (201, json!({"signed_in": true, "email": "ada@example.org"})));
    let set = made.header("set-cookie");
    assert!(set.contains("HttpOnly") && set.contains("SameSite=Lax") && set.contains("Max-Age="), "{set}");
    assert!(!set.contains("ada") && made.header("cache-control") == "no-store");
    browser.frontend = 1;
    assert_eq!(browser.is().await, "ada@example.org");
    let member = browser.cookie.clone();
    let out = browser.calls(Method::DELETE, SESSION, None).await;
    assert_eq!((out.status, out.json()), (200, json!({"signed_in": false, "email": null})));
    assert!(browser.cookie != member && browser.is().await == Value::Null);
    let before = browser.cookie.clone();
    assert_eq!(browser.signs_in("correct horse").await.status, 200);
    assert!(browser.cookie != before && browser.cookie != member, "each sign-in or sign-out starts a new session");
    assert_eq!(browser.is().await, "ada@example.org");
}

#[actix_web::test]
async fn an_address_has_one_account_however_its_domain_is_written() {
    let stage = Stage::open().await;
    assert_eq!(Browser::new(&stage).signs_up("correct horse").await.status, 201);
    let mut other = Browser::new(&stage);
    let again = other.calls(
        Method::POST,
        "/api/v1/accounts",
        Some(json!({"email": " ada@EXAMPLE.org ", "password": "battery staple"})),
    );
    let again = again.await;
    assert_eq!((again.status, &again.json()["field"]), (409, &json!("email")), "{}", again.body);
    assert_eq!(other.is().await, Value::Null);
    assert_eq!(other.signs_in("correct horse").await.status, 200, "the first one's password is the account's");
}

/// Signs up or in with this spelling of an address, and returns the status.
async fn enters(stage: &Stage, frontend: usize, path: &str, email: &str) -> u16 {
    let given = json!({"email": email, "password": "correct horse"});
    let mut browser = Browser::new(stage);
    browser.frontend = frontend;
    browser.calls(Method::POST, path, Some(given)).await.status
}

fn account_key(stage: &Stage, email: &str) -> Key {
    let names = blake3::derive_key("bookend frontend account name v1", stage.secrets.names.expose().as_bytes());
    Key::from_parts("account", blake3::keyed_hash(&names, email.as_bytes()).to_hex()).expect("a key")
}

const SPELLINGS: [&str; 3] = ["ada@example.org", "ADA@Example.org", "Ada@example.org"];

#[actix_web::test]
async fn all_spellings_of_an_address_share_one_account() {
    for made in SPELLINGS {
        let stage = Stage::open().await;
        assert_eq!(enters(&stage, 0, "/api/v1/accounts", made).await, 201);
        for typed in SPELLINGS {
            assert_eq!(enters(&stage, 0, SESSION, typed).await, 200, "{made} {typed}");
            assert_eq!(enters(&stage, 0, "/api/v1/accounts", typed).await, 409, "{made} {typed}");
        }
        let users = stage.request(Method::GET, "/userslist").bearer_auth(stage.secrets.token.expose());
        let users = Stage::send(users).await.json();
        assert_eq!(users["response"].as_array().map(Vec::len), Some(1), "{users}");
    }
}

#[actix_web::test]
async fn an_account_without_its_reference_gets_one_at_the_next_start() {
    let mut stage = Stage::open().await;
    assert_eq!(enters(&stage, 0, "/api/v1/accounts", "Ada@example.org").await, 201);
    stage.world.loses_references();
    assert_eq!(enters(&stage, 0, SESSION, "Ada@example.org").await, 200);
    stage.add_frontend("frontendB", CacheMode::Join).await;
    stage.eventually(async || enters(&stage, 1, SESSION, "ada@example.org").await == 200).await;
    assert_eq!(enters(&stage, 1, "/api/v1/accounts", "ADA@example.org").await, 409);
}

#[actix_web::test]
async fn a_frontend_that_starts_during_a_deletion_leaves_no_address_behind() {
    let mut stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let account = json!({"email": "Ada@example.org", "password": "correct horse"});
    assert_eq!(browser.calls(Method::POST, "/api/v1/accounts", Some(account)).await.status, 201);
    let form = [("token", &*browser.opens("/account/delete").await.field("token")), ("password", "correct horse")]
        .map(|(name, value)| (name, value.to_owned()));
    let request = stage.request(Method::POST, "/account/delete").header("Cookie", &browser.cookie).form(&form);

    // The deletion removes the reference first. While it waits for the account's object, the new frontend writes the reference again.
    *stage.world.paused_object.lock() = Some(account_key(&stage, "Ada@example.org"));
    let deletion = tokio::spawn(Stage::send(request.header("Sec-Fetch-Site", "same-origin")));
    stage.eventually(async || stage.world.account_objects() == 1).await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    stage.eventually(async || stage.world.account_objects() == 2).await;
    *stage.world.paused_object.lock() = None;

    assert_eq!(deletion.await.expect("no panic").status, 303);
    stage.eventually(async || stage.world.account_objects() == 0).await;
}

#[actix_web::test]
async fn guesses_at_one_account_are_counted_together_whatever_the_spelling() {
    let stage = Stage::open().await;
    // The limit allows a few more than ten guesses if they are slow. Ten for each spelling would be thirty.
    let (mut guesses, mut status) = (0, 401);
    while status == 401 && guesses < 30 {
        status = enters(&stage, 0, SESSION, SPELLINGS[guesses % 3]).await;
        guesses += 1;
    }
    assert!(status == 429 && guesses > 10, "{status} after {guesses} guesses");
}

#[actix_web::test]
async fn a_wrong_password_and_an_unknown_address_get_the_same_answer() {
    let stage = Stage::open().await;
    Browser::new(&stage).signs_up("correct horse").await;
    let wrong = Browser::new(&stage).signs_in("battery staple").await;
    let unregistered = json!({"email": "bob@example.org", "password": "battery staple"});
    let unknown = Browser::new(&stage).calls(Method::POST, SESSION, Some(unregistered)).await;
    let comparable = |answer: &Answer| {
        let mut body = answer.json();
        body.as_object_mut().expect("a problem").remove("request_id");
        (answer.status, body)
    };
    assert_eq!(comparable(&wrong), comparable(&unknown));
    assert_eq!((wrong.status, wrong.cookie().as_str(), unknown.cookie().as_str()), (401, "", ""));
}

#[actix_web::test]
async fn an_invalid_address_or_password_is_refused_with_the_name_of_the_field() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let long = "x".repeat(201);
    for (given, status, field) in [
        (json!({"email": "ada", "password": "correct horse"}), 422, "email"),
        (json!({"email": "a b@c", "password": "correct horse"}), 422, "email"),
        (json!({"email": "ada@example.org", "password": "short"}), 422, "password"),
        (json!({"email": "ada@example.org", "password": long}), 422, "password"),
        (json!({"email": "ada@example.org"}), 400, "password"),
        (json!({"email": "ada@example.org", "password": "correct horse", "admin": true}), 422, "admin"),
    ] {
        for path in ["/api/v1/accounts", SESSION] {
            let answer = browser.calls(Method::POST, path, Some(given.clone())).await;
            assert_eq!((answer.status, &answer.json()["field"]), (status, &json!(field)), "{}", answer.body);
            assert!(!answer.body.contains("correct horse"), "{}", answer.body);
        }
    }
}

/// Guesses until the shop asks for a wait of several seconds. The limit allows more than ten guesses if they are slow.
pub(crate) async fn guess_until_stopped(mut guess: impl AsyncFnMut() -> Answer) {
    let mut guesses = 0;
    loop {
        let answer = guess().await;
        match answer.status {
            401 if guesses < 30 => guesses += 1,
            429 if answer.header("retry-after").parse::<u64>().expect("seconds") >= 4 => break,
            429 => tokio::time::sleep(std::time::Duration::from_millis(500)).await,
            _ => panic!("after {guesses} guesses: {answer:?}"),
        }
    }
    assert!(guesses >= 10, "{guesses}");
}

#[actix_web::test]
async fn guessing_is_slowed_for_one_account_but_not_for_others_or_its_member_elsewhere() {
    let stage = Stage::open().await;
    Browser::new(&stage).signs_up("correct horse").await;
    let mut guesser = Browser::new(&stage);
    guess_until_stopped(async || guesser.signs_in("battery staple").await).await;
    let stopped = guesser.signs_in("correct horse").await;
    assert_eq!(stopped.status, 429, "also where it would have been right: {}", stopped.body);
    let seconds: u64 = stopped.header("retry-after").parse().expect("seconds");
    assert!((1..=10).contains(&seconds));
    let bob = json!({"email": "bob@example.org", "password": "correct horse"});
    assert_eq!(guesser.calls(Method::POST, "/api/v1/accounts", Some(bob)).await.status, 201);
    // Failed guesses from one address do not lock out the member at another.
    let elsewhere = stage.request(Method::POST, SESSION).header("X-Forwarded-For", "198.51.100.7");
    assert_eq!(Stage::send(elsewhere.json(&ada("correct horse"))).await.status, 200);
}

#[actix_web::test]
async fn another_site_can_not_sign_visitors_up_in_or_out() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    browser.signs_up("correct horse").await;
    for (method, path) in [(Method::POST, "/api/v1/accounts"), (Method::POST, SESSION), (Method::DELETE, SESSION)] {
        let request =
            stage.request(method, path).header("Sec-Fetch-Site", "cross-site").header("Cookie", &browser.cookie);
        let answer = Stage::send(request.json(&ada("correct horse"))).await;
        assert_eq!((answer.status, answer.cookie().as_str()), (403, ""), "{path}: {}", answer.body);
    }
    assert_eq!(browser.is().await, "ada@example.org");
}

#[actix_web::test]
async fn accounts_work_with_one_replica_down_and_are_undecided_with_two() {
    let stage = Stage::open().await;
    stage.world.set_mood("cartB", ReplicaBehaviour::DiesMidway);
    let mut browser = Browser::new(&stage);
    assert_eq!(browser.signs_up("correct horse").await.status, 201);
    stage.world.set_mood("cartC", ReplicaBehaviour::Refuses);
    let mut other = Browser::new(&stage);
    let bob = json!({"email": "bob@example.org", "password": "correct horse"});
    for (path, given) in [("/api/v1/accounts", bob.clone()), (SESSION, bob.clone()), (SESSION, ada("correct horse"))] {
        let answer = other.calls(Method::POST, path, Some(given)).await;
        assert_eq!((answer.status, &answer.json()["definite"]), (503, &json!(true)), "{path}: {}", answer.body);
    }
    for name in ["cartB", "cartC"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
    }
    stage.eventually(async || Browser::new(&stage).signs_in("correct horse").await.status == 200).await;
    assert_eq!(other.calls(Method::POST, SESSION, Some(bob.clone())).await.status, 401, "nothing was made");
    assert_eq!(other.calls(Method::POST, "/api/v1/accounts", Some(bob)).await.status, 201);
}

#[actix_web::test]
async fn a_replica_that_is_back_counts_from_its_first_moment_when_another_one_fails() {
    let mut stage = Stage::open().await;
    Browser::new(&stage).signs_up("correct horse").await;
    for (back, fails) in [("cartA", "cartB"), ("cartB", "cartC"), ("cartC", "cartA")] {
        stage.stop(back).await;
        // The frontend now marks the replica as down, and keeps it so until the first probe after its restart.
        assert_eq!(Browser::new(&stage).signs_in("correct horse").await.status, 200);
        stage.restart(back);
        stage.world.set_mood(fails, ReplicaBehaviour::Refuses);
        assert_eq!(Browser::new(&stage).signs_in("correct horse").await.status, 200, "{back} is back, {fails} fails");
        let bob = json!({"email": format!("{back}@example.org"), "password": "correct horse"});
        let made = Browser::new(&stage).calls(Method::POST, "/api/v1/accounts", Some(bob)).await;
        assert_eq!(made.status, 201, "{}", made.body);
        stage.world.set_mood(fails, ReplicaBehaviour::Well);
    }
}

#[actix_web::test]
async fn a_new_password_signs_out_all_other_sessions() {
    let stage = Stage::open().await;
    let (mut here, mut there) = (Browser::new(&stage), Browser::new(&stage));
    here.signs_up("correct horse").await;
    there.signs_in("correct horse").await;
    there.puts_aside(1, 2).await;
    let path = "/api/v1/session/password";
    let wrong = json!({"old": "not this one", "new": "battery staple"});
    assert_eq!(here.calls(Method::PUT, path, Some(wrong)).await.status, 401);
    let change = json!({"old": "correct horse", "new": "battery staple"});
    assert_eq!(here.calls(Method::PUT, path, Some(change.clone())).await.status, 200);
    assert_eq!((here.is().await, there.is().await), (json!("ada@example.org"), Value::Null));
    assert_eq!((here.cart().await, there.cart().await), ([(1, 2)].into(), BTreeMap::new()));
    assert_eq!(there.calls(Method::PUT, path, Some(change)).await.status, 401);
    assert_eq!(there.signs_in("correct horse").await.status, 401);
    assert_eq!(there.signs_in("battery staple").await.status, 200);
    assert_eq!(there.cart().await, [(1, 2)].into());
}

#[actix_web::test]
async fn a_guests_cart_is_merged_once_even_if_they_sign_in_repeatedly() {
    let stage = Stage::open().await;
    let mut home = Browser::new(&stage);
    home.signs_up("correct horse").await;
    home.puts_aside(1, 2).await;
    let mut phone = Browser::new(&stage);
    phone.puts_aside(1, 3).await;
    phone.puts_aside(2, 1).await;
    let guest = phone.cookie.clone();
    for _ in 0..3 {
        // The answer was lost: the browser still has its old cookie and repeats the request.
        phone.cookie.clone_from(&guest);
        assert_eq!(phone.signs_in("correct horse").await.status, 200);
        assert_eq!(phone.cart().await, [(1, 5), (2, 1)].into());
    }
    assert_eq!(home.cart().await, [(1, 5), (2, 1)].into());
    home.takes_out(2).await;
    assert_eq!(
        (phone.cart().await, home.cart().await),
        ([(1, 5)].into(), [(1, 5)].into()),
        "the removed item stays removed"
    );
    let mut old_guest = Browser::with_cookie(&stage, &guest);
    assert_eq!(old_guest.cart().await, [(1, 3), (2, 1)].into(), "the guest's cart is unchanged");
    phone.calls(Method::DELETE, SESSION, None).await;
    assert_eq!(phone.cart().await, BTreeMap::new(), "nothing of the member stays behind");
}

#[actix_web::test]
async fn an_order_with_a_lost_answer_is_made_once_even_if_its_buyer_signs_in_meanwhile() {
    let stage = Stage::open().await;
    let mut home = Browser::new(&stage);
    home.signs_up("correct horse").await;
    home.puts_aside(3, 1).await;
    let mut phone = Browser::new(&stage);
    phone.puts_aside(1, 2).await;
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::DiesMidway);
    }
    let checkout = "/api/v1/cart/checkout";
    assert_eq!(phone.calls(Method::POST, checkout, None).await.status, 503);
    phone.signs_in("correct horse").await;
    assert_eq!(
        (stage.world.sold(1), phone.cart().await),
        (2, [(1, 2), (3, 1)].into()),
        "the outcome is unknown, so the cart is kept"
    );
    assert_eq!(home.calls(Method::POST, checkout, None).await.status, 503, "the other device gets no result either");
    for name in ["orderA", "orderB"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
        stage.until(name, "ready").await;
    }
    let found = home.calls(Method::POST, checkout, None).await;
    assert_eq!((found.status, &found.json()["lines"][0]["item"]), (201, &json!(1)), "{}", found.body);
    assert_eq!((home.cart().await, phone.cart().await), ([(3, 1)].into(), [(3, 1)].into()));
    assert_eq!(phone.calls(Method::POST, checkout, None).await.status, 201);
    assert_eq!((stage.world.orders(), stage.world.sold(1), stage.world.sold(3)), (2, 2, 1));
}

#[actix_web::test]
async fn books_that_only_one_replica_has_in_a_guests_cart_are_merged_when_it_is_back() {
    let stage = Stage::open().await;
    let mut home = Browser::new(&stage);
    home.signs_up("correct horse").await;
    let mut phone = Browser::new(&stage);
    for name in ["cartB", "cartC"] {
        stage.world.set_mood(name, ReplicaBehaviour::Refuses);
    }
    phone.puts_aside(3, 1).await;
    stage.world.set_mood("cartA", ReplicaBehaviour::Refuses);
    for name in ["cartB", "cartC"] {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
    }
    stage
        .eventually(async || {
            let mut again = Browser::with_cookie(&stage, &phone.cookie);
            let answer = again.signs_in("correct horse").await;
            answer.status == 200
        })
        .await;
    phone.signs_in("correct horse").await;
    assert_eq!(phone.cart().await, BTreeMap::new(), "no reachable replica has the cart");
    stage.world.set_mood("cartA", ReplicaBehaviour::Well);
    let cookie = phone.cookie.clone();
    stage.eventually(async || Browser::with_cookie(&stage, &cookie).cart().await == [(3, 1)].into()).await;
}

#[actix_web::test]
async fn a_merged_cart_may_exceed_the_maximum_and_is_shown() {
    let stage = Stage::open().await;
    let mut home = Browser::new(&stage);
    home.signs_up("correct horse").await;
    home.puts_aside(1, 90).await;
    let mut phone = Browser::new(&stage);
    phone.puts_aside(1, 90).await;
    phone.signs_in("correct horse").await;
    assert_eq!(phone.cart().await, [(1, 180)].into());
    let more = phone.calls(Method::POST, "/api/v1/cart/items", Some(json!({"item": 1}))).await;
    assert_eq!((more.status, &more.json()["field"]), (409, &json!("quantity")), "{}", more.body);
    let less = phone.calls(Method::PUT, "/api/v1/cart/items/1", Some(json!({"quantity": 3}))).await;
    assert_eq!(less.status, 200, "{}", less.body);
    assert_eq!(home.cart().await, [(1, 3)].into());
}

#[actix_web::test]
async fn a_copy_of_a_signed_out_cookie_is_a_guests_and_other_devices_stay_signed_in() {
    let mut stage = Stage::open().await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    let (mut staying, mut by_api, mut by_page) = (Browser::new(&stage), Browser::new(&stage), Browser::new(&stage));
    staying.signs_up("correct horse").await;
    staying.puts_aside(1, 2).await;
    by_api.signs_in("correct horse").await;
    by_page.signs_in("correct horse").await;
    assert_eq!(by_page.cart().await, [(1, 2)].into());
    let copies = [by_api.cookie.clone(), by_page.cookie.clone()];
    by_api.calls(Method::DELETE, SESSION, None).await;
    let account = by_page.opens("/account").await;
    by_page.posts("/sign-out", &account, &[]).await;
    for (cookie, frontend) in copies.iter().flat_map(|cookie| [(cookie, 0), (cookie, 1)]) {
        let mut copy = Browser::with_cookie(&stage, cookie);
        copy.frontend = frontend;
        assert_eq!((copy.is().await, copy.cart().await), (Value::Null, BTreeMap::new()));
    }
    assert_eq!(staying.is().await, "ada@example.org");
}
