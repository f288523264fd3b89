//! Orders in a [`Service`].

use crate::service::{Service, TASK_TIMEOUT, until_status};
use crate::{Answer, Customer, plain_text, wait_until};
use reqwest::Method;
use serde_json::{Value, json};

/// The e-mail address of the customer of a [`PlacedOrder`].
pub const EMAIL: &str = "ann@example.org";

pub struct PlacedOrder {
    /// The path of the customer's page.
    pub link: String,
    /// The path of its page at the desk.
    pub desk: String,
    /// The answer of the API.
    pub json: Value,
}

impl PlacedOrder {
    /// Orders copies of books for Ann Lee: to this address and by invoice, or else for collection.
    pub async fn place(service: &Service, lines: &[(u32, u32)], address: Option<Value>) -> Self {
        let mut customer = json!({"name": "Ann Lee", "email": EMAIL});
        if let Some(address) = address {
            customer["address"] = address;
            customer["payment"] = json!("invoice");
        }
        Self::place_for(service, lines, Some(customer)).await
    }

    /// Orders copies of books through the API, for this customer or anonymously.
    pub async fn place_for(service: &Service, lines: &[(u32, u32)], customer: Option<Value>) -> Self {
        let lines: Vec<Value> = lines.iter().map(|(item, copies)| json!({"item": item, "quantity": copies})).collect();
        let mut body = json!({"lines": lines});
        if let Some(customer) = customer {
            body["customer"] = customer;
        }
        let buyer = service.shop.customer();
        let key = uuid::Uuid::new_v4().to_string();
        let request = || buyer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", &key).json(&body);
        Self::from_answer(&until_status(201, async || buyer.send(request()).await).await)
    }

    /// Returns the order of a customer's page, such as the one that a checkout leads to.
    pub async fn from_link(service: &Service, link: &str) -> Self {
        let path = link.split('?').next().unwrap_or(link);
        Self::from_answer(
            &until_status(200, async || service.shop.customer().get(&format!("/api/v1{path}")).await).await,
        )
    }

    pub fn from_answer(answer: &Answer) -> Self {
        Self {
            link: format!("/orders/{}", answer.string("/uuid")),
            desk: format!("/desk/orders/{}", answer.integer("/number")),
            json: answer.json().clone(),
        }
    }

    /// Marks it as `packed`, `shipped` or `cancelled`.
    pub async fn advance(&self, service: &Service, to: &str) {
        service.submits(&self.desk, &[("to", to), ("sure", "yes")]).await;
    }

    /// Sends a form of its page at the desk, such as `/record`, and returns the page that follows.
    pub async fn submit(&self, service: &Service, form: &str, fields: &[(&str, &str)]) -> String {
        service.follows(&format!("{}{form}", self.desk), fields).await.text
    }

    /// Returns its number as pages show it.
    pub fn short_number(&self) -> &str {
        self.json["short_number"].as_str().expect("a number")
    }

    /// Returns the subject of an English mail about it.
    pub fn subject(&self, words: &str) -> String {
        format!("{words} (order {})", self.short_number())
    }

    /// Packs it, and returns the text of its invoice.
    pub async fn pack_and_read_invoice(&self, service: &Service) -> String {
        self.advance(service, "packed").await;
        plain_text(&self.document(service, 0).await.text)
    }

    /// Records the payment of its total.
    pub async fn mark_paid(&self, service: &Service) {
        let amount = typed_amount(self.json["total_cents"].as_u64().expect("a total"));
        service.submits(&format!("{}/bookings", self.desk), &payment(&amount)).await;
    }

    /// Waits for a document, and returns its page. The invoice is at position 0.
    pub async fn document(&self, service: &Service, position: usize) -> Answer {
        let prefix = format!("{}/documents/", self.desk);
        let number = wait_until(TASK_TIMEOUT, "the document is issued", async || {
            let page = service.desk.opens(&self.desk).await;
            let numbers = page.text.split(&prefix).skip(1).filter_map(|rest| rest.split('"').next());
            let number = numbers.filter(|number| !number.contains('.')).nth(position).map(str::to_owned);
            number.ok_or_else(|| page.to_string())
        });
        service.desk.opens(&format!("{prefix}{}", number.await)).await
    }
}

/// Returns the form for `/bookings` that records money as `paid` or `refunded`, after so many other bookings.
pub const fn booking<'a>(what: &'a str, before: &'a str, amount: &'a str, method: &'a str) -> [(&'a str, &'a str); 5] {
    [("what", what), ("before", before), ("form", "7"), ("amount", amount), ("method", method)]
}

/// Returns the form that records an order's first payment, by transfer.
pub const fn payment(amount: &str) -> [(&str, &str); 5] {
    booking("paid", "0", amount, "transfer")
}

/// Returns cents as staff type them, such as `10.70`.
pub fn typed_amount(cents: u64) -> String {
    format!("{}.{:02}", cents / 100, cents % 100)
}

/// Returns the API's JSON for an address in a country.
pub fn address(postal_code: &str, country: &str) -> Value {
    json!({"street": "Musterweg 1", "postal_code": postal_code, "city": "Musterstadt", "country": country})
}

/// Returns the sender and the recipient on an order's label, whose lines are joined by slashes.
pub async fn read_label(service: &Service, order: &PlacedOrder) -> (String, String) {
    let page = service.shows(&format!("{}/label", order.desk), "Ann Lee").await.text;
    let (_, sheet) = page.split_once("<b>From</b>").expect("a label");
    let (sender, rest) = sheet.split_once("<address").expect("a recipient");
    let (recipient, _) = rest.split_once("</address>").expect("its end");
    (plain_text(sender), plain_text(&recipient.replace("<br", " / <br")))
}

/// Orders a copy of book 1 for this customer of the API, and expects this status.
pub async fn api_order(visitor: &Customer, status: u16, customer: &Value) -> Answer {
    let body = json!({"lines": [{"item": 1, "quantity": 1}], "customer": customer});
    let key = uuid::Uuid::new_v4().to_string();
    let request = || visitor.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", &key).json(&body);
    until_status(status, async || visitor.send(request()).await).await
}
