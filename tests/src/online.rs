//! A shop that takes online payments at a test double of Stripe, and the address that keeps all other shops away from Stripe.

use crate::service::{STOCK, Service, TASK_TIMEOUT, ada};
use crate::trade::{EMAIL, PlacedOrder};
use crate::{Builder, plain_text, wait_until};
use serde_json::{Value, json};
use std::net::Ipv4Addr;
use std::sync::LazyLock;
use stripe_double::{Double, KEY, Session};
use tokio::net::TcpSocket;

/// The variable that replaces the address of Stripe.
pub const API_URL: &str = "STRIPE_API_URL";

/// A [`Service`] whose frontends call the double.
pub struct PayingShop {
    pub service: Service,
    /// Its payment provider.
    pub stripe: Double,
}

/// The money of an order in the provider's records, in the smallest unit of the currency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Money {
    /// The sum of its payments.
    pub charged: u64,
    /// The sum of its refunds that have not failed.
    pub refunded: u64,
}

impl PayingShop {
    /// Starts the shop of [`Service::start_with`], and saves the key.
    pub async fn start_with(builder: Builder) -> Self {
        let shop = Self::start_without_key(builder).await;
        shop.save_key(KEY).await;
        shop
    }

    /// Like [`Self::start_with`], but the shop does not offer online payment yet.
    pub async fn start_without_key(builder: Builder) -> Self {
        Self::start_with_settings(builder, STOCK, &[]).await
    }

    /// Like [`Service::start_with_settings`]. It saves no key.
    pub async fn start_with_settings(builder: Builder, stock: &str, settings: &[(&str, &str)]) -> Self {
        let stripe = Double::start().expect("a free port");
        let service = Service::start_with_settings(builder.variable(API_URL, stripe.url()), stock, settings).await;
        Self { service, stripe }
    }

    /// Saves a key at the desk. Other frontends than the first learn it a moment later.
    pub async fn save_key(&self, key: &str) {
        self.service.submits("/desk/settings", &[("stripe_key", key)]).await;
    }

    /// Orders copies of books for Ann Lee, who pays online and collects them.
    pub async fn order(&self, lines: &[(u32, u32)]) -> PlacedOrder {
        self.order_for(lines, json!({"name": "Ann Lee", "email": EMAIL})).await
    }

    /// Orders copies of books for [`ada`], who pays online for a delivery.
    pub async fn order_delivery(&self, lines: &[(u32, u32)], email: &str) -> PlacedOrder {
        self.order_for(lines, ada(email)).await
    }

    /// Orders copies of books for this customer of the API, who pays online.
    pub async fn order_for(&self, lines: &[(u32, u32)], mut customer: Value) -> PlacedOrder {
        customer["payment"] = json!("online");
        PlacedOrder::place_for(&self.service, lines, Some(customer)).await
    }

    /// Returns the provider's sessions of an order, oldest first.
    pub fn sessions(&self, order: &PlacedOrder) -> Vec<Session> {
        self.stripe.sessions().into_iter().filter(|session| session.success_url.contains(&order.link)).collect()
    }

    /// Waits until the provider has a session for an order, and returns it.
    ///
    /// # Panics
    /// If it has more than one.
    pub async fn session(&self, order: &PlacedOrder) -> Session {
        let mut sessions = wait_until(TASK_TIMEOUT, "the order has a session", async || {
            if self.sessions(order).is_empty() {
                self.page(order).await;
            }
            Some(self.sessions(order)).filter(|sessions| !sessions.is_empty()).ok_or_else(|| "it has none".into())
        })
        .await;
        assert_eq!(sessions.len(), 1, "{sessions:?}");
        sessions.remove(0)
    }

    /// Pays an order at the provider, comes back to its page, and waits until the shop has recorded it. Returns the payment's id.
    pub async fn pay(&self, order: &PlacedOrder) -> String {
        let payment = self.pay_and_leave(order).await;
        self.wait_for_order(order, "the shop knows the payment", |json| json["paid_cents"].as_u64() > Some(0)).await;
        payment
    }

    /// Pays an order at the provider, and does not come back. Returns the payment's id.
    pub async fn pay_and_leave(&self, order: &PlacedOrder) -> String {
        let session = self.session(order).await;
        assert!(self.stripe.pay(&session.id), "the session is not open: {session:?}");
        self.stripe.session(&session.id).and_then(|session| session.payment).expect("a paid session").id
    }

    /// Lets the time of an order's session run out, and waits until the shop has cancelled the order.
    pub async fn lapse(&self, order: &PlacedOrder) {
        let session = self.session(order).await;
        assert!(self.stripe.expire(&session.id), "the session is not open: {session:?}");
        self.wait_for_order(order, "the order is cancelled", |json| json["fulfilment"] == "cancelled").await;
    }

    /// Cancels copies as the customer does. `keep` is a book and its remaining copies, such as `1:2`.
    pub async fn cancel(&self, order: &PlacedOrder, keep: &str) {
        self.service.posts_as_guest(303, &format!("{}/cancel", order.link), &[("keep", keep)]).await;
    }

    /// Waits until the customer's page shows this amount as refunded.
    pub async fn wait_for_refund(&self, order: &PlacedOrder, amount: &str) {
        self.service.shop.customer().wait_for_text(&order.link, &[&format!("Refunded {amount}")]).await;
    }

    /// Returns the text of the customer's page. Opening it makes the shop call the provider at once.
    pub async fn page(&self, order: &PlacedOrder) -> String {
        plain_text(&self.service.shop.customer().opens(&order.link).await.text)
    }

    /// Opens the customer's page until the order in the API meets a condition, and returns its JSON.
    pub async fn wait_for_order(&self, order: &PlacedOrder, what: &str, condition: impl Fn(&Value) -> bool) -> Value {
        wait_until(TASK_TIMEOUT, what, async || {
            self.page(order).await;
            let answer = self.service.shop.customer().get(&format!("/api/v1{}", order.link)).await;
            if answer.status == 200 && condition(&answer.json()) { Ok(answer.json()) } else { Err(answer.to_string()) }
        })
        .await
    }

    /// Returns what the provider has charged and refunded for an order.
    pub fn money(&self, order: &PlacedOrder) -> Money {
        let sessions = self.sessions(order);
        let refunds = self.stripe.refunds();
        let refunds = refunds.iter().filter(|refund| sessions.iter().any(|session| session.id == refund.session));
        Money {
            charged: sessions.iter().filter(|session| session.payment.is_some()).map(|session| session.amount).sum(),
            refunded: refunds.filter(|refund| !refund.has_failed).map(|refund| refund.amount).sum(),
        }
    }

    /// Waits until the provider has exactly this money for an order. It asks the shop nothing.
    pub async fn wait_for_money(&self, order: &PlacedOrder, expected: Money) {
        wait_until(TASK_TIMEOUT, &format!("the provider has {expected:?}"), async || {
            let money = self.money(order);
            if money == expected { Ok(()) } else { Err(format!("it has {money:?}")) }
        })
        .await;
    }
}

/// Returns an address that refuses connections: a loopback port that this process holds without listening on it.
pub fn closed_url() -> String {
    static SOCKET: LazyLock<TcpSocket> = LazyLock::new(|| {
        let socket = TcpSocket::new_v4().expect("a socket");
        socket.bind((Ipv4Addr::LOCALHOST, 0).into()).expect("a free port");
        socket
    });
    format!("http://{}", SOCKET.local_addr().expect("the socket is bound"))
}
