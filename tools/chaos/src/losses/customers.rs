//! Customers who order any title that the shop has ever had, also if its copy is long gone, and pay with any card.

use super::SharedRecord;
use super::shop::LossShop;
use crate::judge::losses::Purchase;
use rand::prelude::*;
use reqwest::{Method, StatusCode};
use serde_json::{Value, json};
use std::convert::Infallible;
use std::time::Duration;
use uuid::Uuid;

const PAUSE: Duration = Duration::from_millis(60);
/// Most orders are for the latest titles and cards, which a loss hits hardest.
const LATEST: usize = 12;

pub(super) async fn order_forever(shop: &LossShop, record: &SharedRecord, seed: u64) -> Infallible {
    let customer = async |seed: u64| {
        let mut random = StdRng::seed_from_u64(seed);
        loop {
            order(shop, record, &mut random).await;
            tokio::time::sleep(PAUSE).await;
        }
    };
    tokio::join!(customer(seed), customer(!seed)).0
}

fn choose<'a, T>(all: &'a [T], random: &mut StdRng) -> Option<&'a T> {
    let first = if random.random_bool(0.6) { all.len().saturating_sub(LATEST) } else { 0 };
    all[first..].choose(random)
}

async fn order(shop: &LossShop, record: &SharedRecord, random: &mut StdRng) {
    let email = format!("{}@example.org", Uuid::from_u128(random.random()).simple());
    let (body, shipped_before) = {
        let mut record = record.lock();
        let Some(&item) = choose(&record.items, random) else { return };
        let card = choose(&record.cards, random).filter(|_| random.random_bool(0.4)).cloned();
        record.card_of_order.extend(card.clone().map(|card| (email.clone(), card)));
        let line = json!({"item": item, "quantity": 1, "wait": random.random_bool(0.5)});
        let customer = json!({"name": "A customer", "email": email});
        (json!({"lines": [line], "customer": customer, "gift_cards": Vec::from_iter(card)}), record.shipments.len())
    };
    let request = shop.request(Method::POST, "/orders").header("Idempotency-Key", &email).json(&body);
    let Ok(response) = request.send().await else { return };
    if response.status() != StatusCode::CREATED {
        return;
    }
    let Ok(order) = response.json::<Value>().await else { return };
    let title = order["lines"][0]["title"].as_str().unwrap_or_default().to_owned();
    let is_waiting = order["awaited"].as_array().is_some_and(|books| !books.is_empty());
    record.lock().purchases.push(Purchase { email, title, is_waiting, shipped_before });
}
