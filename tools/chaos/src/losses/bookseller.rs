//! The bookseller, who knows the real shelf, keeps a notebook, and works through the desk's API.

use super::SharedRecord;
use super::shop::LossShop;
use crate::error::ChaosError;
use crate::judge::losses::{CARD_CENTS, Shipment, ShopBook, ShopOrder};
use domain::Fulfilment;
use rand::prelude::*;
use reqwest::{Method, RequestBuilder, StatusCode};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use uuid::Uuid;

/// A card pays for one book and half of another.
const PRICE_CENTS: u64 = CARD_CENTS * 2 / 3;
const PAUSE: Duration = Duration::from_millis(40);
/// Time for which the bookseller repeats a request that gets no definite response.
const PATIENCE: Duration = Duration::from_mins(1);
/// Time in which the shop fills waiting orders and refunds cards.
const SETTLING_TIME: Duration = Duration::from_secs(3);

pub(super) struct Bookseller<'a> {
    shop: &'a LossShop,
    record: &'a SharedRecord,
    random: StdRng,
}

impl<'a> Bookseller<'a> {
    pub(super) fn new(shop: &'a LossShop, record: &'a SharedRecord, seed: u64) -> Self {
        Self { shop, record, random: StdRng::seed_from_u64(seed) }
    }

    pub(super) async fn trade(&mut self, time: Duration) -> Result<(), ChaosError> {
        let began = Instant::now();
        while began.elapsed() < time {
            match self.random.random_range(0..10) {
                0 => self.issue_card().await?,
                1..=4 => {
                    let title = format!("Book {}", self.record.lock().titles.len() + 1);
                    self.record.lock().titles.push(title.clone());
                    self.add_book(&title).await?;
                }
                _ => self.handle_order().await?,
            }
            tokio::time::sleep(PAUSE).await;
        }
        Ok(())
    }

    /// Follows the card on Today: records the lost steps again, counts the shelf, and finishes checking.
    pub(super) async fn check_shop(&mut self) -> Result<(), ChaosError> {
        self.inspect_orders().await?;
        for order in self.orders("all").await? {
            let (is_shipped, is_cancelled) = {
                let record = self.record.lock();
                (
                    record.shipments.iter().any(|shipment| shipment.email == order.email()),
                    record.cancellations.contains(order.email()),
                )
            };
            // Most of these steps are not lost, and change nothing.
            if is_shipped && order.fulfilment != Fulfilment::Shipped {
                self.take_step(&order, "pack").await?;
                self.take_step(&order, "ship").await?;
            } else if is_cancelled && order.fulfilment != Fulfilment::Cancelled {
                self.take_step(&order, "cancel").await?;
            }
        }
        let books = self.books().await?;
        let titles = self.record.lock().titles.clone();
        for title in titles {
            let counted = self.record.lock().copies_on_shelf(&title);
            match books.iter().find(|book| book.details.title == title) {
                Some(book) => {
                    self.post(&format!("/books/{}/counts", book.item), &json!({"counted": counted})).await?;
                }
                None if counted > 0 => self.add_book(&title).await?,
                None => {}
            }
        }
        self.shop.succeeds(&["checked"]).await?;
        self.record.lock().losses += 1;
        self.inspect_orders().await
    }

    /// Records the orders and the stock, once the customers have left.
    pub(super) async fn take_final_stock(&self) -> Result<(), ChaosError> {
        tokio::time::sleep(SETTLING_TIME).await;
        self.inspect_orders().await?;
        let books = self.books().await?;
        self.record.lock().final_books = books;
        Ok(())
    }

    async fn inspect_orders(&self) -> Result<(), ChaosError> {
        let orders = self.orders("all").await?;
        self.record.lock().inspections.push(orders);
        Ok(())
    }

    async fn add_book(&mut self, title: &str) -> Result<(), ChaosError> {
        let book = json!({"details": {"sku": title, "title": title}, "price_cents": PRICE_CENTS, "copies": 1});
        let added = self.post("/books", &book).await?.unwrap_or_default();
        self.record.lock().items.extend(added["book"]["item"].as_u64());
        Ok(())
    }

    async fn issue_card(&mut self) -> Result<(), ChaosError> {
        let card =
            self.post("/gift-cards", &json!({"amount_cents": CARD_CENTS, "origin": "sold"})).await?.unwrap_or_default();
        self.record.lock().cards.extend(card["code"].as_str().map(str::to_owned));
        Ok(())
    }

    /// Ships or cancels an order that the shop has confirmed.
    async fn handle_order(&mut self) -> Result<(), ChaosError> {
        let orders = self.orders("placed").await?;
        let Some(order) = orders.iter().filter(|order| order.has_copy()).choose(&mut self.random) else {
            return Ok(());
        };
        let email = order.email().to_owned();
        if self.random.random_bool(0.5) {
            if self.take_step(order, "cancel").await? {
                self.record.lock().cancellations.insert(email);
            }
        } else if self.take_step(order, "pack").await? && self.take_step(order, "ship").await? {
            self.record.lock().shipments.push(Shipment { email, title: order.title().to_owned() });
        }
        Ok(())
    }

    async fn take_step(&mut self, order: &ShopOrder, step: &str) -> Result<bool, ChaosError> {
        Ok(self.post(&format!("/orders/{}/{step}", order.number), &json!({})).await?.is_some())
    }

    async fn orders(&self, list: &str) -> Result<Vec<ShopOrder>, ChaosError> {
        self.read_pages(&format!("/orders?list={list}&limit=200"), "orders").await
    }

    async fn books(&self) -> Result<Vec<ShopBook>, ChaosError> {
        let mut books = self.read_pages("/books?limit=200", "books").await?;
        // The card names these: books of which only an order is left.
        books.extend(self.read_pages("/books?limit=200&list=archived", "books").await?);
        Ok(books)
    }

    async fn read_pages<T: DeserializeOwned>(&self, path: &str, field: &str) -> Result<Vec<T>, ChaosError> {
        let (mut all, mut cursor) = (Vec::new(), String::new());
        loop {
            let page =
                send(|| self.shop.request(Method::GET, &format!("/desk{path}{cursor}"))).await?.unwrap_or_default();
            all.extend(
                Vec::<T>::deserialize(&page[field]).map_err(|error| ChaosError::new(format!("{path}: {error}")))?,
            );
            let Some(next) = page["next"].as_str() else { return Ok(all) };
            cursor = format!("&cursor={next}");
        }
    }

    async fn post(&mut self, path: &str, body: &Value) -> Result<Option<Value>, ChaosError> {
        let key = Uuid::from_u128(self.random.random()).to_string();
        send(|| self.shop.request(Method::POST, &format!("/desk{path}")).header("Idempotency-Key", &key).json(body))
            .await
    }
}

/// Repeats a request until it has a definite response. Returns `None` for a conflict.
async fn send(request: impl Fn() -> RequestBuilder) -> Result<Option<Value>, ChaosError> {
    let began = Instant::now();
    loop {
        let failure = match request().send().await {
            Ok(response) if response.status().is_success() => return Ok(response.json().await.ok()),
            Ok(response) if response.status() == StatusCode::CONFLICT => return Ok(None),
            Ok(response) => format!("{}: {}", response.url().clone(), response.text().await.unwrap_or_default()),
            Err(error) => error.to_string(),
        };
        if began.elapsed() > PATIENCE {
            return Err(ChaosError::new(format!("the bookseller can't work: {failure}")));
        }
        tokio::time::sleep(PAUSE * 5).await;
    }
}
