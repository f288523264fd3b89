//! Special orders: customers wait for books, staff try to pack, split and cancel their orders, and a clerk receives boxes.

use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use crate::run_context::{REQUEST_TIMEOUT, RunContext};
use crate::service::Service;
use crate::shop::{Shop, client};
use crate::wares::AWAITED;
use domain::order::{Order, Receipt};
use order_rules::calls::ReadReceipt;
use rand::prelude::*;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Mutex;
use uuid::Uuid;
use wire::call::Call as _;

const PAUSE: Duration = Duration::from_millis(700);
/// Time limit for the queues to come to rest: several sweeps, and the lease of a task.
const TIMEOUT: Duration = Duration::from_secs(90);
/// A frontend limits the orders that come from one address.
const ADDRESS: &str = "127.0.0.3";

#[derive(Clone, Debug, Default)]
pub struct WaitingView {
    pub confirmed: BTreeSet<Uuid>,
    /// The copies of all boxes that were sent, by title.
    pub sent: BTreeMap<u32, u64>,
    /// The same for the boxes that the desk has confirmed.
    pub booked: BTreeMap<u32, u64>,
    /// The copies for sale at the end.
    pub free: BTreeMap<u32, u64>,
    pub orders: Vec<Order>,
}

struct ScannedBox {
    item: u32,
    copies: u64,
    list: String,
}

pub(crate) struct Waiters {
    run_context: RunContext,
    service: Arc<Service>,
    view: Mutex<WaitingView>,
}

impl Waiters {
    pub(crate) fn new(run_context: RunContext, service: Arc<Service>) -> Arc<Self> {
        Arc::new(Self { run_context, service, view: Mutex::default() })
    }

    fn url(&self, random: &mut StdRng, path: &str) -> String {
        format!("{}{path}", self.run_context.frontend(Replica::FRONTENDS[random.random_range(0..2)]))
    }

    pub(crate) async fn order(self: Arc<Self>, seed: u64) -> Result<(), ChaosError> {
        let (http, mut random) = (client()?, StdRng::seed_from_u64(seed));
        let mut numbers = Vec::new();
        while !self.run_context.is_closing() {
            let nth = numbers.len();
            let line = json!({"item": AWAITED.cycle().nth(nth), "quantity": 1 + nth % 2, "wait": true});
            let body =
                json!({"lines": [line], "customer": {"name": "Ann Lee", "email": format!("waiting{nth}@example.org")}});
            let request = http
                .post(self.url(&mut random, "/api/v1/orders"))
                .header("Idempotency-Key", format!("waiting-{nth}"))
                .header("X-Forwarded-For", ADDRESS);
            let order: Value =
                page(request.json(&body)).await.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default();
            if let (Some(Ok(id)), Some(number)) = (order["uuid"].as_str().map(str::parse), order["number"].as_u64()) {
                self.view.lock().await.confirmed.insert(id);
                numbers.push(number);
            }
            // The desk refuses most of these, as it has to.
            let forms: [(_, &[_]); 4] = [
                ("", &[("to", "packed")]),
                ("", &[("to", "cancelled"), ("sure", "yes")]),
                ("/split", &[("copies", "1")]),
                ("/split", &[("copies", "1")]),
            ];
            if let (Some(number), Some((form, fields))) =
                (numbers.iter().rev().take(12).choose(&mut random), forms.choose(&mut random))
            {
                self.service.submit(self.url(&mut random, &format!("/desk/orders/{number}{form}")), fields).await;
            }
            tokio::time::sleep(PAUSE).await;
        }
        Ok(())
    }

    /// Sends each box until it is booked, and then once more.
    pub(crate) async fn receive(self: Arc<Self>, seed: u64) -> Result<(), ChaosError> {
        let mut random = StdRng::seed_from_u64(!seed);
        let mut unbooked = VecDeque::new();
        while !self.run_context.is_closing() {
            for scanned in [self.scan(&mut random).await, unbooked.pop_front()].into_iter().flatten() {
                let form = [("mode", "receive"), ("list", &scanned.list), ("do", "book")];
                let mut book = || page(self.service.form(self.url(&mut random, "/desk/scan"), &form));
                if book().await.is_some() {
                    *self.view.lock().await.booked.entry(scanned.item).or_default() += scanned.copies;
                    book().await;
                } else {
                    unbooked.push_back(scanned);
                }
            }
            tokio::time::sleep(PAUSE * 3 / 2).await;
        }
        Ok(())
    }

    async fn scan(&self, random: &mut StdRng) -> Option<ScannedBox> {
        let (item, copies) = (random.random_range(AWAITED), random.random_range(1..=2));
        let code = format!("T-{item}");
        let form: Vec<_> =
            (0..copies).map(|_| ("code", code.as_str())).chain([("mode", "receive"), ("list", "")]).collect();
        let text = page(self.service.form(self.url(random, "/desk/scan"), &form)).await?;
        let list = text
            .split("name=\"list\" value=\"")
            .nth(1)?
            .split('"')
            .next()
            .filter(|list| list.contains(&format!(" {copies}:")) && !list.contains('?'))?
            .to_owned();
        *self.view.lock().await.sent.entry(item).or_default() += copies;
        Some(ScannedBox { item, copies, list })
    }

    /// Waits until the shop has nothing left to do for these orders, and reads them.
    pub(crate) async fn settle(&self, shop: &Shop) -> Result<WaitingView, ChaosError> {
        let (mut view, deadline) = (self.view.lock().await.clone(), Instant::now() + TIMEOUT);
        loop {
            let earlier = std::mem::take(&mut view.orders);
            view.free = shop.books(Replica::CatalogA).await?.iter().map(|book| (book.id.0, book.count())).collect();
            for row in shop.orders(Replica::OrderA).await?.iter().filter(|row| AWAITED.contains(&row.item)) {
                let text = shop.get(Replica::OrderA, &ReadReceipt { id: row.uuid.to_string() }.address()).await?;
                view.orders.push(serde_json::from_str::<Receipt>(&text).during("reading an order")?.order);
            }
            if (earlier == view.orders && crate::judge::waiting::unfinished_work(&view).is_empty())
                || Instant::now() > deadline
            {
                return Ok(view);
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}

async fn page(request: reqwest::RequestBuilder) -> Option<String> {
    request
        .timeout(REQUEST_TIMEOUT)
        .send()
        .await
        .ok()
        .filter(|response| response.status().is_success())?
        .text()
        .await
        .ok()
}
