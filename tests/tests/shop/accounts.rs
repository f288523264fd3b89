//! Accounts: each address is registered once, members can sign in while any one replica is dead, and customers have no
//! access to the data of others.

use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::time::Duration;
use tests::{Answer, Cluster, Customer};
use uuid::Uuid;

const CARTS: [&str; 3] = ["cartA", "cartB", "cartC"];
const AGREEMENT: Duration = Duration::from_secs(10);
const PASSWORD: &str = "correct horse";

async fn shop(frontends: u8) -> Cluster {
    Cluster::builder().carts(3).frontends(frontends).start().await
}

fn who(name: &str, password: &str) -> Value {
    json!({"email": format!("{name}@example.org"), "password": password})
}

async fn call_api(customer: &Customer, method: Method, path: &str, body: &Value) -> Answer {
    customer.send(customer.request(method, path).json(body)).await
}

async fn sign_up(customer: &Customer, name: &str, password: &str) -> Answer {
    call_api(customer, Method::POST, "/api/v1/accounts", &who(name, password)).await
}

async fn sign_in(customer: &Customer, name: &str, password: &str) -> Answer {
    call_api(customer, Method::POST, "/api/v1/session", &who(name, password)).await
}

async fn add_to_cart(customer: &Customer, item: u32) -> Answer {
    call_api(customer, Method::POST, "/api/v1/cart/items", &json!({"item": item})).await
}

/// Returns the quantity of each item in the cart.
async fn cart(customer: &Customer) -> BTreeMap<u64, u64> {
    let answer = customer.get("/api/v1/cart").await;
    let lines = answer.has_status(200).json()["lines"].as_array().expect("lines").clone();
    let number = |value: &Value| value.as_u64().expect("a number");
    lines.iter().map(|line| (number(&line["item"]), number(&line["quantity"]))).collect()
}

#[tokio::test]
async fn of_many_who_sign_up_with_one_address_at_once_exactly_one_has_it_and_gets_in() {
    let shop = shop(2).await;
    let mut conflicts = 0;
    for round in 0..5 {
        let name = format!("ada-{round}");
        let at = |place: usize| shop.customer_at(["frontend", "frontendB"][place % 2]);
        let passwords: Vec<String> = (0..4).map(|place| format!("{PASSWORD} {place}")).collect();
        let all = passwords.iter().enumerate().map(|(place, password)| {
            let (customer, name) = (at(place), &name);
            async move { sign_up(&customer, name, password).await }
        });
        let answers = futures::future::join_all(all).await;
        // Status 503 is allowed if there are too many concurrent requests, but it must state that no account was created.
        for answer in &answers {
            let definite = answer.status != 503 || answer.json()["definite"] == true;
            assert!(matches!(answer.status, 201 | 409 | 503) && definite, "{answer}");
        }
        let winners: Vec<usize> = (0..4).filter(|place| answers[*place].status == 201).collect();
        assert_eq!(winners.len(), 1, "round {round}: {answers:?}");
        conflicts += answers.iter().filter(|answer| answer.status == 409).count();
        for (place, password) in passwords.iter().enumerate() {
            let status = if winners == [place] { 200 } else { 401 };
            sign_in(&at(place + 1), &name, password).await.has_status(status);
        }
    }
    assert!(conflicts > 0, "no sign-ups conflicted");
    println!("{conflicts} were told that the address is taken");
}

#[tokio::test]
async fn accounts_and_carts_survive_one_dead_or_paused_replica() {
    let shop = shop(1).await;
    let home = shop.customer();
    sign_up(&home, "ada", PASSWORD).await.has_status(201);
    let mut expected = BTreeMap::new();
    for (round, name) in (0..).zip(CARTS.iter().flat_map(|name| [name, name])) {
        let dies = round % 2 == 0;
        if dies {
            shop.kill(name).await;
        } else {
            shop.pause(name);
        }
        let item = u32::from(round % 2 == 0) + 1;
        let phone = shop.customer();
        add_to_cart(&phone, item).await.has_status(200);
        sign_in(&phone, "ada", PASSWORD).await.has_status(200);
        *expected.entry(u64::from(item)).or_default() += 1;
        assert_eq!(
            (cart(&phone).await, cart(&home).await),
            (expected.clone(), expected.clone()),
            "{name}, dies: {dies}"
        );
        assert_eq!(home.get("/api/v1/session").await.has_status(200).json()["email"], "ada@example.org");
        sign_up(&shop.customer(), &format!("bob-{round}"), PASSWORD).await.has_status(201);
        sign_in(&shop.customer(), "ada", "battery staple").await.has_status(401);
        if dies {
            shop.restart(name).await;
        } else {
            shop.resume(name);
        }
        shop.wait_for_complete_carts(AGREEMENT).await;
    }
    for name in &CARTS {
        shop.crashes(name, Duration::ZERO).await;
    }
    assert_eq!(cart(&home).await, expected);
}

#[tokio::test]
async fn with_two_replicas_down_guests_buy_and_sign_up_and_sign_in_are_unavailable() {
    let shop = Cluster::builder().carts(3).in_files().start().await;
    let home = shop.customer();
    sign_up(&home, "ada", PASSWORD).await.has_status(201);
    shop.kill("cartA").await;
    shop.kill("cartC").await;
    for (name, password) in [("ada", PASSWORD), ("ada", "battery staple"), ("bob", PASSWORD)] {
        let answer = sign_in(&shop.customer(), name, password).await;
        assert_eq!(answer.is_problem(503, "no-quorum").json()["definite"], true);
    }
    sign_up(&shop.customer(), "bob", PASSWORD).await.is_problem(503, "no-quorum");
    shop.customer().buys(1, 1).await.expect("it sells");
    add_to_cart(&home, 1).await.has_status(200);
    assert_eq!(cart(&home).await, [(1, 1)].into(), "a signed-in member stays signed in");
    shop.restart("cartA").await;
    shop.restart("cartC").await;
    tests::wait_until(AGREEMENT, "Ada gets in", async || {
        let answer = sign_in(&shop.customer(), "ada", PASSWORD).await;
        if answer.status == 200 { Ok(()) } else { Err(answer.to_string()) }
    })
    .await;
    sign_up(&shop.customer(), "bob", PASSWORD).await.has_status(201);
}

#[tokio::test]
async fn guessing_gives_no_access_to_the_cart_of_another_customer() {
    let shop = shop(1).await;
    let ada = shop.customer();
    add_to_cart(&ada, 1).await.has_status(200);
    let guest = ada.get("/api/v1/cart").await;
    let guest = guest.header("set-cookie").split(';').next().expect("a cookie").to_owned();
    sign_up(&ada, "ada", PASSWORD).await.has_status(201);
    let member = add_to_cart(&ada, 2).await;
    let member = member.has_status(200).header("set-cookie").split(';').next().expect("a cookie").to_owned();
    let shown = async |cookie: &str| {
        let request = shop.request(Method::GET, "frontend", "/api/v1/cart").header("Cookie", cookie);
        let lines = Answer::to(request).await.has_status(200).json()["lines"].clone();
        lines.as_array().expect("lines").len()
    };
    assert_eq!((shown(&member).await, shown(&guest).await), (2, 1));
    // Changed, truncated and invented cookies give access to no account.
    let value = member.split_once('=').expect("a cookie").1.to_owned();
    for at in (0..value.len()).step_by(7) {
        let mut forged = value.clone().into_bytes();
        forged[at] = if forged[at] == b'x' { b'y' } else { b'x' };
        let forged = String::from_utf8(forged).expect("ASCII");
        assert_eq!(shown(&format!("bookend={forged}")).await, 0, "byte {at}");
        assert_eq!(shown(&format!("bookend={}", &value[..at])).await, 0, "the first {at} bytes");
    }
    // The signature of one cookie is not valid for another.
    let signature = guest.split_once('=').expect("a cookie").1.split_at(44).0;
    assert_eq!(shown(&format!("bookend={signature}{}", &value[44..])).await, 0);
    // Data that others may know of a member gives no access.
    let stranger = shop.customer();
    let account = Uuid::new_v4();
    for path in ["/api/v1/cart?email=ada@example.org", &format!("/api/v1/cart?id={account}")] {
        stranger.get(path).await.has_status(422);
    }
    for name in CARTS {
        shop.get(name, "/objects/account/ada@example.org").await.has_status(401);
    }
    sign_in(&stranger, "ada", "battery staple").await.has_status(401);
    assert_eq!(cart(&stranger).await, BTreeMap::new());
}

#[tokio::test]
async fn logs_and_cookies_say_neither_who_has_an_account_nor_their_password() {
    let shop = shop(1).await;
    let ada = shop.customer();
    sign_up(&ada, "ada", PASSWORD).await.has_status(201);
    sign_in(&ada, "ada", "battery staple").await.has_status(401);
    sign_in(&ada, "ada", PASSWORD).await.has_status(200);
    for name in CARTS.iter().chain(&["frontend"]) {
        let log = shop.tail_of(name);
        assert!(!log.contains("ada@") && !log.contains("correct horse") && !log.contains("argon2"), "{name}: {log}");
    }
    let cookie = ada.get("/api/v1/cart").await.header("set-cookie").to_owned();
    assert!(cookie.starts_with("bookend=") && !cookie.contains("ada"), "{cookie}");
}
