//! The catalogs and order replicas of the sample shop are stopped in turn, while customers buy and staff work. No request is
//! repeated, so each must succeed at once.

use crate::{AGREEMENT, passes_its_checks};
use futures::future::join_all;
use reqwest::Method;
use serde_json::json;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::time::Duration;
use tests::gift_cards::GiftCard;
use tests::service::Service;
use tests::{ApiClient, Cluster, Crowd, seed, wait_until};
use uuid::Uuid;

/// The book that the crowd buys, and the copies that are delivered for it.
const BESTSELLER: u32 = 1;
const DELIVERY: u64 = 100_000;
const CARD_CENTS: u64 = 50_000;
const WORKERS: usize = 3;

struct Day<'a> {
    shop: &'a Cluster,
    api: ApiClient<'a>,
    card: GiftCard,
    /// The number of single copies that have been sold and are back in stock. The card pays a cent for each.
    turns: Cell<u64>,
    is_over: Cell<bool>,
}

impl Day<'_> {
    async fn work(&self, singles: &[u32]) {
        for (nth, item) in singles.iter().copied().cycle().enumerate().take_while(|_| !self.is_over.get()) {
            let number = if nth % 2 == 0 { self.check_out(item).await } else { self.buy(item).await };
            self.take_step(number, "pack").await;
            match nth % 3 {
                0 => self.take_step(number, "cancel").await,
                1 => self.ship_and_receive(number, item).await,
                _ => self.ship_and_count(number, item).await,
            }
            self.card.spend(self.shop, &new_key(), 1).await.has_status(200);
            self.turns.set(self.turns.get() + 1);
        }
    }

    async fn buy(&self, item: u32) -> u64 {
        self.shop.customer().buys(item, 1).await.unwrap_or_else(|answer| panic!("book {item}: {answer}")).number
    }

    async fn check_out(&self, item: u32) -> u64 {
        let customer = self.shop.customer();
        let add = customer.request(Method::POST, "/api/v1/cart/items").json(&json!({"item": item, "quantity": 1}));
        // Each address may begin only a few carts a second.
        customer.send(add.header("X-Forwarded-For", format!("192.0.2.{}", item % 256))).await.has_status(200);
        let checkout = customer.request(Method::POST, "/api/v1/cart/checkout").header("Idempotency-Key", new_key());
        customer.send(checkout).await.has_status(201).integer("/number")
    }

    async fn take_step(&self, number: u64, step: &str) {
        self.api.post(&format!("/orders/{number}/{step}"), &json!({})).await.has_status(200);
    }

    async fn ship_and_receive(&self, number: u64, item: u32) {
        self.take_step(number, "ship").await;
        self.receive(item, 1).await;
    }

    async fn ship_and_count(&self, number: u64, item: u32) {
        self.take_step(number, "ship").await;
        let path = format!("/books/{item}/counts");
        self.api.send(Method::POST, &path, &new_key(), &json!({"counted": 1})).await.has_status(200);
    }

    async fn receive(&self, item: u32, copies: u64) {
        let lines = json!([{"item": item, "quantity": copies}]);
        self.api.post_with_key("/deliveries", &new_key(), &lines).await.has_status(200);
    }

    async fn wait_for_work(&self) {
        let target = self.turns.get() + 2 * WORKERS as u64;
        wait_until(Duration::from_secs(30), "staff go on working", async || {
            if self.turns.get() >= target { Ok(()) } else { Err(self.turns.get().to_string()) }
        })
        .await;
    }
}

fn new_key() -> String {
    Uuid::new_v4().to_string()
}

async fn stop_in_turn(rounds: usize) {
    let service = Service::start_with_stock(Cluster::replicated().in_files(), seed::SAMPLES).await;
    let shop = &service.shop;
    let (api, card) = (ApiClient::new(&service, "Stock", "manager").await, GiftCard::issue(shop, CARD_CENTS).await);
    let day = Day { shop, api, card, turns: Cell::new(0), is_over: Cell::new(false) };
    let mut expected = seed::units(seed::SAMPLES);
    let singles: Vec<u32> = expected.iter().filter(|(_, units)| **units == 1).map(|(item, _)| *item).collect();
    for _ in 0..DELIVERY / 1000 {
        day.receive(BESTSELLER, 1000).await;
    }

    let crowd = Crowd::start(shop, 1, &[BESTSELLER]);
    let operator = async {
        for name in ["catalogA", "catalogB", "orderA", "orderB"].repeat(rounds) {
            shop.stop(name).await;
            day.wait_for_work().await;
            shop.restart(name).await;
            day.wait_for_work().await;
        }
        day.is_over.set(true);
    };
    tokio::join!(operator, join_all(singles.chunks(singles.len().div_ceil(WORKERS)).map(|books| day.work(books))));
    let ledger = crowd.stop().await;
    println!("{} purchases of the crowd, and {} single copies", ledger.bought.len(), day.turns.get());

    ledger.has_no_refusals();
    shop.keeps(&ledger.bought).await;
    let orders = shop.orders("orderA").await.expect("the orders").len() as u64;
    assert_eq!(orders, ledger.bought.len() as u64 + day.turns.get());
    day.card.wait_for_balance(shop, CARD_CENTS - day.turns.get()).await;
    expected.insert(BESTSELLER, expected[&BESTSELLER] + DELIVERY - ledger.bought.len() as u64);
    shop.wait_for_agreement(AGREEMENT).await;
    let shelf = shop.shelf("catalogA").await.expect("the books");
    assert_eq!(shelf.iter().map(|item| (item.id.0, item.count)).collect::<BTreeMap<_, _>>(), expected);
    shop.closes().await;
    passes_its_checks(shop).await;
}

#[tokio::test]
async fn nothing_fails_in_two_rounds_of_stops() {
    stop_in_turn(2).await;
}

#[tokio::test]
async fn nothing_fails_in_twenty_rounds_of_stops_at_full_bounds() {
    stop_in_turn(20).await;
}
