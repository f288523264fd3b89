//! `GET /api/v1/orders` and `/orders`: customers see all their orders while any one order replica is dead, and no orders of
//! others.

use config::Tier;
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Duration;
use tests::{Cluster, Customer, seed, wait_until};
use uuid::Uuid;

const AGREEMENT: Duration = Duration::from_secs(10);
const ORDERS: &str = "/api/v1/orders";

async fn shop() -> Cluster {
    let stock = seed::books((1..=5).map(|item| (item, 100)));
    let shop = Cluster::replicated().frontends(2).stock(stock).start().await;
    shop.connect_order_replicas(1).await;
    shop
}

async fn member(shop: &Cluster, name: &str) -> Customer {
    let customer = shop.customer();
    let body = json!({"email": format!("{name}@example.org"), "password": "correct horse"});
    customer.send(customer.request(Method::POST, "/api/v1/accounts").json(&body)).await.has_status(201);
    customer
}

/// Buys a book in the customer's session and returns the order's id.
async fn buy_book(customer: &Customer, item: u32) -> Uuid {
    let body = json!({"lines": [{"item": item, "quantity": 1}]});
    let key = Uuid::new_v4().to_string();
    let request = customer.request(Method::POST, ORDERS).header("Idempotency-Key", key).json(&body);
    id(&customer.send(request).await.has_status(201).json())
}

fn id(order: &Value) -> Uuid {
    order["uuid"].as_str().and_then(|text| text.parse().ok()).expect("an order has an id")
}

/// Returns all orders listed for this customer, in pages of three.
async fn list_orders(customer: &Customer) -> Vec<Uuid> {
    let (mut all, mut query) = (Vec::new(), "?limit=3".to_owned());
    loop {
        let part = customer.get(&format!("{ORDERS}{query}")).await.has_status(200).json();
        all.extend(part["orders"].as_array().expect("orders").iter().map(id));
        match part["next"].as_str() {
            Some(next) => query = format!("?limit=3&cursor={next}"),
            None => return all,
        }
    }
}

/// Waits until these orders are listed. Orders taken by a dead replica may have to come from the catalogs.
async fn wait_for_orders(customer: &Customer, expected: &[Uuid]) {
    wait_until(AGREEMENT, "every order is listed, latest first", async || {
        let there = list_orders(customer).await;
        if there == expected { Ok(()) } else { Err(format!("{there:?} instead of {expected:?}")) }
    })
    .await;
}

#[tokio::test]
async fn a_buyer_sees_exactly_the_own_orders_while_any_one_order_replica_is_down() {
    let shop = shop().await;
    let (ada, bob, guest) = (member(&shop, "ada").await, member(&shop, "bob").await, shop.customer());
    guest.opens("/books/1").await.has_status(200);
    let (mut of_ada, mut of_bob, mut of_guest) = (Vec::new(), Vec::new(), Vec::new());
    for name in ["", "orderA", "orderB"] {
        if !name.is_empty() {
            shop.kill(name).await;
        }
        for item in 1..=3 {
            of_ada.insert(0, buy_book(&ada, item).await);
            of_bob.insert(0, buy_book(&bob, item).await);
            of_guest.insert(0, buy_book(&guest, item).await);
        }
        wait_for_orders(&ada, &of_ada).await;
        wait_for_orders(&bob, &of_bob).await;
        wait_for_orders(&guest, &of_guest).await;
        // The other frontend shows the same.
        wait_for_orders(&ada.at(shop.url("frontendB")), &of_ada).await;
        assert!(list_orders(&shop.customer()).await.is_empty());
        if !name.is_empty() {
            shop.restart(name).await;
            shop.wait_for_agreement(AGREEMENT).await;
        }
    }
    // Each order replica alone has all orders in the same order.
    for name in shop.names(Tier::Order) {
        shop.kill(name).await;
        wait_for_orders(&ada, &of_ada).await;
        let answer = ada.get(ORDERS).await;
        assert_eq!(answer.header("x-stale"), "1", "{name} is dead: {answer}");
        let page = ada.opens("/orders").await;
        let shown: Vec<Uuid> = of_ada.iter().copied().filter(|id| page.text.contains(&id.to_string())).collect();
        assert_eq!(shown, of_ada);
        assert!(of_bob.iter().chain(&of_guest).all(|id| !page.text.contains(&id.to_string())));
        shop.restart(name).await;
    }
    let all: BTreeSet<Uuid> = of_ada.iter().chain(&of_bob).chain(&of_guest).copied().collect();
    assert_eq!(all.len(), 27, "no order was made twice");
}

#[tokio::test]
async fn orders_are_listed_after_everything_was_stopped_and_started() {
    let shop = shop().await;
    let ada = member(&shop, "ada").await;
    let mut expected = Vec::new();
    for item in 1..=5 {
        expected.insert(0, buy_book(&ada, item).await);
    }
    shop.closes().await;
    shop.opens().await;
    wait_for_orders(&ada, &expected).await;
}
