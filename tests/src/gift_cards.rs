//! Gift cards, as a till's program issues and checks them, and as customers of the API spend them.

use crate::service::{TASK_TIMEOUT, until_status};
use crate::trade::EMAIL;
use crate::{Answer, Cluster, Customer, wait_until};
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

pub struct GiftCard {
    pub id: String,
    pub code: String,
}

/// Sends JSON to the desk's API, with the operator's token.
async fn post(shop: &Cluster, path: &str, key: &str, body: &Value) -> Answer {
    let request = shop.operator().request(Method::POST, "frontend", &format!("/api/v1/desk{path}"));
    Answer::to(request.header("Idempotency-Key", key).json(body)).await
}

impl GiftCard {
    pub async fn issue(shop: &Cluster, cents: u64) -> Self {
        let (key, body) = (Uuid::new_v4().to_string(), json!({"amount_cents": cents, "origin": "sold"}));
        let card = until_status(200, async || post(shop, "/gift-cards", &key, &body).await).await;
        Self { id: card.string("/id"), code: card.string("/code") }
    }

    pub async fn from_code(shop: &Cluster, code: &str) -> Self {
        let card = until_status(200, async || post(shop, "/gift-card-checks", "-", &json!({"code": code})).await).await;
        Self { id: card.string("/id"), code: code.into() }
    }

    /// Its page at the desk.
    pub fn desk(&self) -> String {
        format!("/desk/gift-cards/{}", self.id)
    }

    pub fn ending(&self) -> &str {
        &self.code[self.code.len() - 4..]
    }

    /// Takes a payment at the till.
    pub async fn spend(&self, shop: &Cluster, key: &str, cents: u64) -> Answer {
        post(shop, &format!("/gift-cards/{}/payments", self.id), key, &json!({"amount_cents": cents})).await
    }

    /// Like [`Self::spend`], for a till that follows the manual of release 0.7.
    pub async fn spend_with_final_refusal(&self, shop: &Cluster, key: &str, cents: u64) -> Answer {
        let body = json!({"amount_cents": cents, "final_refusal": true});
        post(shop, &format!("/gift-cards/{}/payments", self.id), key, &body).await
    }

    /// Puts a payment at the till back on the card.
    pub async fn refund(&self, shop: &Cluster, payment: &str, cents: u64) -> Answer {
        post(shop, &format!("/gift-cards/{}/refunds", self.id), "-", &json!({"payment": payment, "total_cents": cents}))
            .await
    }

    pub async fn wait_for_balance(&self, shop: &Cluster, cents: u64) {
        wait_until(TASK_TIMEOUT, &format!("the card has {cents} cents"), async || {
            let card = post(shop, "/gift-card-checks", "-", &json!({"code": self.code})).await;
            if card.status == 200 && card.integer("/balance_cents") == cents { Ok(()) } else { Err(card.to_string()) }
        })
        .await;
    }
}

/// Returns the API's JSON for an order that Ann Lee collects, and pays for with these cards as far as they go.
pub fn order_body(lines: &[(u32, u32)], cards: &[&GiftCard]) -> Value {
    let lines: Vec<Value> = lines.iter().map(|(item, copies)| json!({"item": item, "quantity": copies})).collect();
    let codes: Vec<&str> = cards.iter().map(|card| card.code.as_str()).collect();
    json!({"lines": lines, "customer": {"name": "Ann Lee", "email": EMAIL}, "gift_cards": codes})
}

/// Sends an order once.
pub async fn send_order(buyer: &Customer, key: &str, body: &Value) -> Answer {
    buyer.send(buyer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", key).json(body)).await
}

/// Sends an order until it has a definite answer, which must have this status.
pub async fn order(shop: &Cluster, status: u16, body: &Value) -> Answer {
    let (buyer, key) = (shop.customer(), Uuid::new_v4().to_string());
    until_status(status, async || send_order(&buyer, &key, body).await).await
}
