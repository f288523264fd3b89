//! The clients of a run: how customers and the operator send requests, and where they record the answers.

use crate::clerk::{self, Clerk};
use crate::error::ChaosError;
use crate::fault::{Caller, Replica};
use crate::ledger::{Answer, Ask, Entry, Ledger, Who};
use crate::lists::ListEntry;
use crate::shop::{Shop, client};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, watch};
use user_agent::Cookies;
use uuid::Uuid;

/// Timeout of a request. The shop itself may take longer for one request in a thousand.
pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_millis(2_500);
/// Maximum characters of a refusal that are recorded.
pub(crate) const LETTERS: usize = 160;

/// The address of the paying customers. A frontend limits the orders that come from one address.
const PAYERS_ADDRESS: &str = "127.0.0.2";

/// The data that all customers, list writers and the operator share.
#[derive(Clone)]
pub(crate) struct RunContext {
    pub(crate) began: Instant,
    pub(crate) ledger: Arc<Ledger<Entry>>,
    pub(crate) lists: Arc<Ledger<ListEntry>>,
    pub(crate) closing: watch::Receiver<bool>,
    /// Titles that customers found sold out.
    pub(crate) sold_out: mpsc::UnboundedSender<u32>,
    frontends: BTreeMap<Replica, String>,
    catalogs: BTreeMap<Replica, String>,
    token: String,
}

/// A client of the shop: a browser with its cookies, or the operator.
pub(crate) struct Asker {
    run_context: RunContext,
    who: Who,
    http: reqwest::Client,
    cookies: Cookies,
    /// The session at the desk, if the client buys at the counter.
    clerk: Option<Clerk>,
    /// The client's address, as a proxy in front of the shop names it.
    address: Option<&'static str>,
}

impl RunContext {
    /// Creates the shared data of a run against `shop`. All clients finish when `closing` becomes true.
    pub(crate) fn new(
        shop: &Shop,
        (ledger, lists): (Arc<Ledger<Entry>>, Arc<Ledger<ListEntry>>),
        closing: watch::Receiver<bool>,
        sold_out: mpsc::UnboundedSender<u32>,
    ) -> Self {
        let from = |caller: Caller, to: [Replica; 2]| to.map(|to| (to, shop.behind(caller, to))).into();
        Self {
            began: Instant::now(),
            ledger,
            lists,
            closing,
            sold_out,
            frontends: from(Caller::Customers, Replica::FRONTENDS),
            catalogs: from(Caller::Operator, Replica::CATALOGS),
            token: shop.secrets.token.expose().to_owned(),
        }
    }

    /// Returns the address of a frontend for customers.
    pub(crate) fn frontend(&self, frontend: Replica) -> &str {
        &self.frontends[&frontend]
    }

    /// Whether the shop is closing: then clients finish their current work.
    pub(crate) fn is_closing(&self) -> bool {
        *self.closing.borrow()
    }

    /// Waits until `ms` milliseconds after the beginning of the run, or until the run is `over`.
    pub(crate) async fn until(&self, ms: u64, over: &watch::Receiver<bool>) {
        let mut over = over.clone();
        tokio::select! {
            () = tokio::time::sleep_until((self.began + Duration::from_millis(ms)).into()) => {}
            _ = over.wait_for(|over| *over) => {}
        }
    }

    /// Returns the milliseconds since the run began.
    pub(crate) fn now_ms(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX)
    }
}

impl Asker {
    /// Creates a client with its own connections.
    pub(crate) fn new(run_context: RunContext, who: Who) -> Result<Self, ChaosError> {
        Ok(Self { run_context, who, http: client()?, cookies: Cookies::default(), clerk: None, address: None })
    }

    /// Makes the client buy at the counter, if there is a session for it.
    pub(crate) fn with_clerk(self, clerk: Option<Clerk>) -> Self {
        Self { clerk, ..self }
    }

    /// Makes the client one of the paying customers.
    pub(crate) fn with_payers_address(self) -> Self {
        Self { address: Some(PAYERS_ADDRESS), ..self }
    }

    /// Buys at frontend `of`.
    pub(crate) async fn buys(&mut self, of: Replica, item: u32, quantity: u32, key: Uuid) -> Answer {
        if let Some(clerk) = &self.clerk {
            let request = self.http.post(format!("{}/desk/scan", self.run_context.frontend(of)));
            let request = clerk.form(request, item, quantity, key);
            return self.ask(of, Ask::Buy { item, quantity, key }, request).await;
        }
        let request = self.http.post(format!("{}/buy", self.run_context.frontend(of)));
        let request = request.header("Idempotency-Key", key.to_string());
        let request = request.json(&json!({"id": item, "quantity": quantity}));
        self.ask(of, Ask::Buy { item, quantity, key }, request).await
    }

    /// Orders at frontend `of`, for this customer.
    pub(crate) async fn orders(
        &mut self,
        of: Replica,
        item: u32,
        quantity: u32,
        key: Uuid,
        customer: &Value,
    ) -> Answer {
        let request = self.http.post(format!("{}/api/v1/orders", self.run_context.frontend(of)));
        let request = request.header("Idempotency-Key", key.to_string());
        let request = request.json(&json!({"lines": [{"item": item, "quantity": quantity}], "customer": customer}));
        let request =
            self.address.into_iter().fold(request, |request, address| request.header("X-Forwarded-For", address));
        self.ask(of, Ask::Buy { item, quantity, key }, request).await
    }

    /// Looks a title up at frontend `of`.
    pub(crate) async fn looks_up(&mut self, of: Replica, item: u32) -> Answer {
        let request = self.http.get(format!("{}/lookup?id={item}", self.run_context.frontend(of)));
        self.ask(of, Ask::Lookup { item }, request).await
    }

    /// Delivers units to catalog `of`.
    pub(crate) async fn delivers(&mut self, of: Replica, item: u32, units: u64, key: Uuid) -> Answer {
        let request = self.http.put(format!("{}/item/{item}", self.run_context.catalogs[&of]));
        let request = request.header("Idempotency-Key", key.to_string()).bearer_auth(&self.run_context.token);
        let request = request.json(&json!({"delta": units}));
        self.ask(of, Ask::Deliver { item, units, key }, request).await
    }

    async fn ask(&mut self, of: Replica, ask: Ask, request: reqwest::RequestBuilder) -> Answer {
        let request = self.cookies.add_to(request);
        let at_ms = self.run_context.now_ms();
        let answer = match request.timeout(REQUEST_TIMEOUT).send().await {
            Ok(response) => self.read(&ask, response).await,
            Err(error) => Answer::Silence { says: cause(&error) },
        };
        let took_ms = self.run_context.now_ms() - at_ms;
        self.run_context.ledger.write(Entry { who: self.who, of, at_ms, took_ms, ask, answer: answer.clone() });
        answer
    }

    async fn read(&mut self, ask: &Ask, response: reqwest::Response) -> Answer {
        let status = response.status().as_u16();
        let stale = response.headers().contains_key("x-stale");
        let headers = response.headers().clone();
        let text = match response.text().await {
            Ok(text) => text,
            Err(error) => return Answer::Silence { says: cause(&error) },
        };
        if let (Some(clerk), Ask::Buy { key, .. }) = (&self.clerk, ask) {
            return clerk::read_answer(clerk.namespace, *key, status, &text);
        }
        // Stores the cookie only after the whole answer was read: a browser keeps no cookie from an answer that it did
        // not get.
        self.cookies.store(&headers);
        let body: Value = serde_json::from_str(&text).unwrap_or_default();
        parse_answer(ask, status, &body, stale).unwrap_or_else(|| {
            let says: String = body["message"].as_str().unwrap_or(&text).chars().take(LETTERS).collect();
            match status {
                // These allow a retry: the server timed out waiting for the request, or is overloaded.
                408 | 429 | 500..600 => Answer::NotNow { status, says },
                400..500 => Answer::No { status, says },
                _ => Answer::Nonsense { says: format!("{status} {says}") },
            }
        })
    }
}

/// Returns the answer if it is a success with all expected fields.
fn parse_answer(ask: &Ask, status: u16, body: &Value, stale: bool) -> Option<Answer> {
    match (ask, status) {
        (Ask::Buy { .. }, 200) => {
            let order = &body["order"];
            let uuid = order["uuid"].as_str()?.parse().ok()?;
            Some(Answer::Bought { uuid, number: order["id"].as_u64()?, copies: order["copies"].as_u64()? })
        }
        (Ask::Buy { .. }, 201) => {
            let uuid = body["uuid"].as_str()?.parse().ok()?;
            Some(Answer::Bought { uuid, number: body["number"].as_u64()?, copies: body["copies"].as_u64()? })
        }
        (Ask::Lookup { item }, 200) => {
            let found = body["item"].as_array()?.first()?;
            let asked_for = found["id"].as_u64() == Some(u64::from(*item));
            asked_for.then_some(Answer::Left { count: found["count"].as_u64()?, stale })
        }
        (Ask::Deliver { .. }, 201) => Some(Answer::Delivered),
        _ => None,
    }
}

/// Returns the innermost cause of an error. The outer ones only name the request, which is known.
pub(crate) fn cause(error: &reqwest::Error) -> String {
    let mut cause: &dyn std::error::Error = error;
    while let Some(inner) = cause.source() {
        cause = inner;
    }
    if error.is_timeout() { "no answer in time".to_owned() } else { cause.to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_success_that_lacks_what_it_should_say_is_none() {
        let buy = Ask::Buy { item: 1, quantity: 1, key: Uuid::from_u128(1) };
        let uuid = Uuid::from_u128(2);
        let body = json!({"order": {"id": 7, "uuid": uuid.to_string(), "copies": 2}});
        assert_eq!(parse_answer(&buy, 200, &body, false), Some(Answer::Bought { uuid, number: 7, copies: 2 }));
        assert_eq!(parse_answer(&buy, 200, &json!({"order": {"id": 7}}), false), None);
        assert_eq!(parse_answer(&buy, 503, &body, false), None);
        let look = Ask::Lookup { item: 1 };
        assert_eq!(parse_answer(&look, 200, &json!({"item": [{"id": 2, "count": 5}]}), false), None);
        let left = Answer::Left { count: 5, stale: true };
        assert_eq!(parse_answer(&look, 200, &json!({"item": [{"id": 1, "count": 5}]}), true), Some(left));
    }
}
