//! Gift cards: several customers spend the same few cards and one limited code at once, in orders and at a till. Staff cancel,
//! reduce, hand over and refund. `judge/cards.rs` compares the answers with the shop's report.

use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use crate::payments::read_orders;
use crate::run_context::{REQUEST_TIMEOUT, RunContext};
use crate::service::Service;
use crate::shop::{Shop, client};
use crate::wares::WITH_CARDS;
use domain::balance::BalanceId;
use domain::order::Order;
use order_rules::tasks::{Task, tasks};
use rand::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Mutex;

/// The customers who share the cards.
pub(crate) const HOLDERS: u64 = 3;
pub(crate) const CARD_CENTS: u64 = 5_000;
pub(crate) const CODE_USES: usize = 3;
const CODE: &str = "THREE";
/// The cards that are in use at one time.
const CARDS_IN_USE: usize = 2;
const PAUSE: Duration = Duration::from_millis(600);
/// Time limit for the orders to come to rest: several repetitions of a task.
const TIMEOUT: Duration = Duration::from_mins(2);

#[derive(Clone, Debug, Default)]
pub struct CardView {
    /// What the till was told that each card has paid there, less refunds.
    pub till_cents: BTreeMap<BalanceId, u64>,
    pub orders: Vec<Order>,
    /// The numbers of the orders in which staff have asked for the return of one copy, and when.
    pub return_requests: Vec<(u64, u64)>,
    /// The amounts of each card in `gift-cards.csv`, from `opening` to `outstanding`.
    pub report: BTreeMap<BalanceId, [i64; 7]>,
}

#[derive(Clone)]
struct Card {
    id: BalanceId,
    code: String,
}

/// A request of the till. It is repeated until it has a definite answer.
enum TillRequest {
    Payment { card: BalanceId, key: String, cents: u64 },
    Refund { card: BalanceId, payment: Value, cents: u64 },
}

#[derive(Default)]
struct State {
    cards: Vec<Card>,
    numbers: Vec<u64>,
    return_requests: Vec<(u64, u64)>,
    unanswered: Vec<TillRequest>,
    till_cents: BTreeMap<BalanceId, u64>,
}

pub(crate) struct CardHolders {
    run_context: RunContext,
    service: Arc<Service>,
    http: reqwest::Client,
    token: String,
    state: Mutex<State>,
}

impl CardHolders {
    /// Saves the limited code.
    pub(crate) async fn open(shop: &Shop, run_context: RunContext, service: Arc<Service>) -> Result<Self, ChaosError> {
        let uses = CODE_USES.to_string();
        let code = [("name", CODE), ("benefit", "percent"), ("value", "10"), ("max_uses", &uses)];
        if !service.submit(format!("{}/desk/discounts/code", shop.url(Replica::Frontend)), &code).await {
            return Err(ChaosError::new("the desk does not accept a discount code"));
        }
        let token = shop.secrets.token.expose().to_owned();
        Ok(Self { run_context, service, http: client()?, token, state: Mutex::default() })
    }

    fn frontend(&self, random: &mut StdRng) -> &str {
        self.run_context.frontend(Replica::FRONTENDS[random.random_range(0..2)])
    }

    pub(crate) async fn spend(self: Arc<Self>, holder: u64, seed: u64) -> Result<(), ChaosError> {
        let mut random = StdRng::seed_from_u64(seed.wrapping_add(holder));
        for round in (0_u64..).take_while(|_| !self.run_context.is_closing()) {
            let (key, url) = (format!("cards-{holder}-{round}"), self.frontend(&mut random));
            let card = self.state.lock().await.cards.iter().rev().take(CARDS_IN_USE).choose(&mut random).cloned();
            match (card, random.random_range(0..10)) {
                (None, _) | (_, 0) => self.issue(url, &key).await,
                (Some(card), 1..=4) => self.order(&card, &key, &mut random).await,
                (Some(card), 5..=6) => {
                    let cents = 2 * random.random_range(100..900);
                    self.use_till(url, TillRequest::Payment { card: card.id, key, cents }).await;
                }
                (Some(_), _) => self.handle_order(url, &mut random).await,
            }
            let unanswered = self.state.lock().await.unanswered.pop();
            if let Some(request) = unanswered {
                self.use_till(self.frontend(&mut random), request).await;
            }
            tokio::time::sleep(PAUSE).await;
        }
        Ok(())
    }

    /// Sends a request of the till's program. Returns whether it was accepted and the body; `None` without a definite answer.
    async fn post(&self, url: &str, path: &str, key: &str, body: &Value) -> Option<(bool, Value)> {
        let request = self.http.post(format!("{url}/api/v1/desk/gift-cards{path}")).bearer_auth(&self.token);
        definite_answer(request.header("Idempotency-Key", key).json(body)).await
    }

    async fn issue(&self, url: &str, key: &str) {
        let answer = self.post(url, "", key, &json!({"amount_cents": CARD_CENTS, "origin": "sold"})).await;
        let Some((true, card)) = answer else { return };
        if let (Some(Ok(id)), Some(code)) = (card["id"].as_str().map(str::parse), card["code"].as_str()) {
            let mut state = self.state.lock().await;
            state.cards.push(Card { id, code: code.into() });
            state.till_cents.insert(id, 0);
        }
    }

    /// Orders with a card. Without an answer, the customer tries again, perhaps at the other frontend.
    async fn order(&self, card: &Card, key: &str, random: &mut StdRng) {
        let mut body = json!({
            "lines": [{"item": WITH_CARDS, "quantity": 2}],
            "customer": {"name": "Ann Lee", "email": format!("{key}@example.org")},
            "gift_cards": [card.code],
        });
        if random.random_ratio(1, 4) {
            body["discount_code"] = json!(CODE);
        }
        // A frontend limits the codes and the orders that come from one address.
        let address = format!("10.1.{}.{}", random.random::<u8>(), random.random::<u8>());
        for _ in 0..2 {
            let request = self.http.post(format!("{}/api/v1/orders", self.frontend(random)));
            let request = request.header("Idempotency-Key", key).header("X-Forwarded-For", &address).json(&body);
            if let Some((_, order)) = definite_answer(request).await {
                self.state.lock().await.numbers.extend(order["number"].as_u64());
                return;
            }
        }
    }

    /// The desk refuses many of these steps, as it has to.
    async fn handle_order(&self, url: &str, random: &mut StdRng) {
        let number = self.state.lock().await.numbers.iter().rev().take(4).choose(random).copied();
        let Some(number) = number else { return };
        let order = format!("{url}/desk/orders/{number}");
        if random.random_bool(0.4) {
            self.service.submit(order, &[("to", "cancelled"), ("sure", "yes")]).await;
            return;
        }
        for to in ["packed", "shipped"] {
            self.service.submit(order.clone(), &[("to", to), ("sure", "yes")]).await;
        }
        self.state.lock().await.return_requests.push((number, self.run_context.now_ms()));
        let item = WITH_CARDS.to_string();
        let copy = [("item", &*item), ("before", "0"), ("quantity", "1"), ("disposal", "kept"), ("credit", "true")];
        self.service.submit(format!("{order}/record"), &[&[("what", "returned")], &copy[..]].concat()).await;
    }

    /// Half of each payment is refunded later.
    async fn use_till(&self, url: &str, request: TillRequest) {
        let answer = match &request {
            TillRequest::Payment { card, key, cents } => {
                let body = json!({"amount_cents": cents});
                self.post(url, &format!("/{card}/payments"), key, &body).await
            }
            TillRequest::Refund { card, payment, cents } => {
                let body = json!({"payment": payment, "total_cents": cents});
                self.post(url, &format!("/{card}/refunds"), "refund", &body).await
            }
        };
        let mut state = self.state.lock().await;
        match (request, answer) {
            (request, None) => state.unanswered.push(request),
            (_, Some((false, _))) => (),
            (TillRequest::Payment { card, cents, .. }, Some((true, body))) => {
                *state.till_cents.entry(card).or_default() += cents;
                state.unanswered.push(TillRequest::Refund { card, payment: body["payment"].clone(), cents: cents / 2 });
            }
            (TillRequest::Refund { card, cents, .. }, Some((true, _))) => {
                *state.till_cents.entry(card).or_default() -= cents;
            }
        }
    }

    /// Repeats the till's open requests, waits until the shop has nothing left to do for the orders, and reads the report.
    pub(crate) async fn settle(&self, shop: &Shop) -> Result<CardView, ChaosError> {
        let (url, deadline) = (shop.url(Replica::Frontend), Instant::now() + TIMEOUT);
        let mut view = CardView::default();
        loop {
            let unanswered = std::mem::take(&mut self.state.lock().await.unanswered);
            let is_till_done = unanswered.is_empty();
            for request in unanswered {
                self.use_till(&url, request).await;
            }
            let rows = shop.orders(Replica::OrderA).await?;
            let ids = rows.iter().filter(|row| row.item == WITH_CARDS).map(|row| row.uuid).collect();
            let orders: Vec<Order> = read_orders(shop, ids).await.into_values().collect();
            let is_at_rest = is_till_done && orders == view.orders && !orders.iter().any(has_open_work);
            view.orders = orders;
            if is_at_rest || Instant::now() > deadline {
                view.till_cents = self.state.lock().await.till_cents.clone();
                view.return_requests = self.state.lock().await.return_requests.clone();
                return Ok(CardView { report: self.report(&url).await?, ..view });
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn report(&self, url: &str) -> Result<BTreeMap<BalanceId, [i64; 7]>, ChaosError> {
        let request = self.http.get(format!("{url}/api/v1/desk/reports/gift-cards.csv")).bearer_auth(&self.token);
        let table = async { request.send().await?.error_for_status()?.text().await };
        let table = table.await.during("reading the report of gift cards")?;
        let read = |row: &str| {
            let cells: Vec<&str> = row.split(',').collect();
            let amounts = cells.get(4..11)?.iter().map(|amount| amount.replace('.', "").parse().ok());
            Some((cells.get(12)?.parse().ok()?, amounts.collect::<Option<Vec<i64>>>()?.try_into().ok()?))
        };
        let rows = table.lines().skip(1);
        rows.map(|row| read(row).ok_or_else(|| ChaosError::new(format!("the report has the row {row}")))).collect()
    }
}

pub(crate) fn has_open_work(order: &Order) -> bool {
    tasks(order).iter().any(|(task, due_ms)| matches!(task, Task::Balances | Task::Issue(_)) && *due_ms == 0)
}

async fn definite_answer(request: reqwest::RequestBuilder) -> Option<(bool, Value)> {
    let response = request.timeout(REQUEST_TIMEOUT).send().await.ok()?;
    let status = response.status();
    let is_definite = status.is_success() || status.as_u16() == 409;
    is_definite.then_some((status.is_success(), response.json().await.ok()?))
}
