//! Purchases and orders, the same for pages and for the JSON APIs.
//!
//! The order's id is computed here from the customer and the key, so a repeated purchase is the same one. The states of the
//! sold books go into the cache before the response leaves, so the customer's next page does not show the old count.
//! `tiers/orders.rs` selects the replicas.

use crate::session::Seen;
use crate::shop::browse::Browse;
use crate::shop::customers::CustomerCipher;
use crate::shop::settings::Recipient;
use clients::cache::{Book, BookUpdate};
use clients::orders::{OrderLookupError, Orders, OrdersPart, PurchaseError};
use domain::customer::{CustomerId, Terms};
use domain::order::{ListPosition, Order, OrdersOf, Purchase, Receipt};
use domain::sale::{Basket, Line, Refused, SoldLine};
use domain::{Buyer, IdempotencyKey, OrderId, shortfall};
use futures::future::join_all;
use public_api::customer::Customer;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::clock;
use serve::request_id::{self, RequestId};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;
use uuid::Uuid;

/// A purchase of a customer, with the key that makes its repetitions harmless.
#[derive(Clone, Debug)]
pub struct KeyedPurchase {
    /// The books and quantities. All of it is sold or nothing.
    pub basket: Basket,
    /// The session or account that the key belongs to; empty without a session.
    pub buyer: Buyer,
    /// The idempotency key.
    pub key: IdempotencyKey,
    /// The customer's personal data, with the shop's terms; `None` for an anonymous order.
    pub recipient: Option<Recipient>,
}

/// Sells and shows orders.
pub struct Checkout {
    browse: Browse,
    orders: Orders,
    /// The namespace of the shop's order ids.
    shop: Uuid,
    cipher: CustomerCipher,
    /// The number of successful purchases.
    purchases: AtomicU64,
}

impl Checkout {
    /// Creates a checkout with these order replicas, for the shop with this secret; see [`domain::ids::shop_namespace`].
    pub fn new(browse: Browse, orders: Orders, secret: &str) -> Self {
        let (shop, cipher) = (domain::ids::shop_namespace(secret), CustomerCipher::new(secret));
        Self { browse, orders, shop, cipher, purchases: AtomicU64::new(0) }
    }

    /// Returns the order replicas.
    pub fn orders(&self) -> &Orders {
        &self.orders
    }

    /// Returns the number of successful purchases since the process started.
    pub fn purchase_count(&self) -> u64 {
        self.purchases.load(Ordering::Relaxed)
    }

    /// Returns the namespace of the shop's order ids.
    pub const fn namespace(&self) -> Uuid {
        self.shop
    }

    /// Buys everything or nothing. Records the books' new states in `seen`.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether the purchase may have succeeded.
    pub async fn buy(&self, purchase: &KeyedPurchase, seen: &mut Seen) -> Result<Receipt, PurchaseError> {
        let order = OrderId::of(self.shop, &purchase.buyer, &purchase.key);
        let asked = Purchase::new(order, purchase.buyer.clone(), purchase.basket.clone());
        self.buy_with_id(asked, purchase.recipient.as_ref(), seen).await
    }

    /// Stores the data of a customer before the purchase, so that no order lacks them. Returns the order's terms.
    async fn store_recipient(
        &self,
        purchase: &Purchase,
        recipient: &Recipient,
        seen: &Seen,
    ) -> Result<Terms, PurchaseError> {
        let unsent_purchase_error = |why: String| self.orders.unsent_purchase_error(purchase.order, why);
        // Only a delivery has a price that depends on the books.
        let books_cents = match recipient.cost {
            Some(_) => self
                .price(&purchase.basket, seen)
                .await
                .ok_or_else(|| unsent_purchase_error("a price is not known".into()))?,
            None => 0,
        };
        let id =
            self.store_personal(&recipient.customer).await.map_err(|why| unsent_purchase_error(why.to_string()))?;
        Ok(recipient.terms(id, books_cents))
    }

    /// Returns the price of these books in cents, as far as this frontend knows it; `None` if no catalog answers.
    async fn price(&self, basket: &Basket, seen: &Seen) -> Option<u64> {
        let price = async |line: &Line| {
            match self.browse.book(line.item, seen).await.map_err(domain::Problem::from) {
                Ok(found) => Some(found.value.state().cost.value.times(line.quantity.units())),
                // The catalog refuses an unknown book, and names it.
                Err(problem) => (problem.status == 404).then_some(0),
            }
        };
        join_all(basket.lines().iter().map(price)).await.into_iter().sum()
    }

    /// Returns the personal data of the buyer's latest order, if it has any. They fill in the form of the next order.
    pub async fn last_recipient(&self, buyer: Buyer) -> Option<Customer> {
        let latest = self.made_by(buyer, None, 1).await.ok()?;
        self.recipient(&latest.receipts.first()?.order).await
    }

    /// Returns the customer of an order; `None` if it has none, the data were erased, or no replica that answers has them.
    pub async fn recipient(&self, order: &Order) -> Option<Customer> {
        self.load_personal(order.terms.as_ref()?.customer).await.ok()?
    }

    /// Encrypts personal data, stores them at the order replicas, and returns their id.
    pub(crate) async fn store_personal(&self, data: &impl Serialize) -> Result<CustomerId, OrderLookupError> {
        let id = CustomerId(Uuid::new_v4());
        self.orders.keep_customer(id, self.cipher.seal(id, data)).await.map(|()| id)
    }

    /// Returns personal data; `None` if they are erased or lost.
    pub(crate) async fn load_personal<T: DeserializeOwned>(
        &self,
        id: CustomerId,
    ) -> Result<Option<T>, OrderLookupError> {
        Ok(self.orders.customer(id).await?.and_then(|sealed| self.cipher.open(id, &sealed)))
    }

    /// Buys under the order id in the purchase, which the caller has chosen.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether the purchase may have succeeded.
    pub async fn buy_with_id(
        &self,
        purchase: Purchase,
        recipient: Option<&Recipient>,
        seen: &mut Seen,
    ) -> Result<Receipt, PurchaseError> {
        let Some(recipient) = recipient else { return self.execute(purchase, seen).await };
        let terms = match self.orders.order(purchase.order).await {
            // A repeated purchase keeps the customer of the first one. It names the terms again, because it may reach replicas
            // that lack the first sale and make another one.
            Ok(receipt) => receipt.order.terms,
            Err(OrderLookupError::Unknown | OrderLookupError::Unreachable) => {
                Some(Box::new(self.store_recipient(&purchase, recipient, seen).await?))
            }
        };
        self.execute(Purchase { terms, ..purchase }, seen).await
    }

    async fn execute(&self, purchase: Purchase, seen: &mut Seen) -> Result<Receipt, PurchaseError> {
        let asked_at = Instant::now();
        let request_id = request_id::current().unwrap_or_else(RequestId::fresh).to_string();
        let purchase = Purchase { request_id, ..purchase };
        let outcome = self.orders.buy(&purchase).await;
        metrics::counter!("frontend_buys_total", "outcome" => outcome_name(&outcome)).increment(1);
        if let Err(PurchaseError::Refused(Refused::Short { lines })) = &outcome {
            // The cached state of these books is outdated.
            for line in lines.iter().filter(|line| line.left.is_some()) {
                drop(self.browse.refill(line.item));
            }
        }
        let receipt = outcome?;
        self.purchases.fetch_add(1, Ordering::Relaxed);
        self.browse.cache().clear_after_purchase();
        seen.remember_order(&receipt, clock::now_ms() / 1000);
        for state in &receipt.items {
            self.browse.cache().absorb(BookUpdate { state: state.clone(), asked_at: Some(asked_at) });
        }
        Ok(receipt)
    }

    /// Returns whether this purchase already has an order.
    ///
    /// # Errors
    /// [`PurchaseError::Unreachable`] if no order replica answers.
    pub async fn has_order(&self, purchase: &KeyedPurchase) -> Result<bool, PurchaseError> {
        match self.orders.order(OrderId::of(self.shop, &purchase.buyer, &purchase.key)).await {
            Ok(_) => Ok(true),
            Err(OrderLookupError::Unknown) => Ok(false),
            Err(why @ OrderLookupError::Unreachable) => Err(PurchaseError::Unreachable(why.to_string())),
        }
    }

    /// Returns the book of each line; `None` for one that can't be shown now. An order can be shown without any catalog: it has
    /// the prices, only the titles are missing.
    pub async fn books(&self, order: &Order) -> Vec<Option<Arc<Book>>> {
        // A slightly outdated title does no harm.
        let seen = Seen::default();
        let book = async |line: &SoldLine| Some(self.browse.book(line.item, &seen).await.ok()?.value);
        join_all(order.lines.iter().map(book)).await
    }

    /// Returns an order as a successful purchase would, and records it in `seen`.
    ///
    /// # Errors
    /// [`OrderLookupError`].
    pub async fn load_and_remember_order(&self, order: OrderId, seen: &mut Seen) -> Result<Receipt, OrderLookupError> {
        let receipt = self.orders.order(order).await?;
        seen.remember_order(&receipt, clock::now_ms() / 1000);
        Ok(receipt)
    }

    /// Returns orders of this customer, latest first: at most `limit` after `after`.
    ///
    /// # Errors
    /// [`OrderLookupError::Unreachable`].
    pub async fn made_by(
        &self,
        buyer: Buyer,
        after: Option<ListPosition>,
        limit: u32,
    ) -> Result<OrdersPart, OrderLookupError> {
        self.orders.of_buyer(&OrdersOf { buyer, after, limit }).await
    }

    /// Returns the order of a link. The id in the link is secret. An order number is not, so it opens nothing here.
    ///
    /// # Errors
    /// [`OrderLookupError`].
    pub async fn linked(&self, id: &str) -> Result<Receipt, OrderLookupError> {
        let order: OrderId = id.parse().map_err(|_| OrderLookupError::Unknown)?;
        self.orders.order(order).await
    }
}

/// The result of a purchase, for the metrics.
fn outcome_name(outcome: &Result<Receipt, PurchaseError>) -> &'static str {
    match outcome {
        Ok(_) => "sold",
        Err(PurchaseError::Unreachable(_)) => "unreachable",
        Err(PurchaseError::Uncertain(_)) => "uncertain",
        Err(PurchaseError::Refused(refused)) => match refused {
            Refused::Short { lines } => shortfall::kind(lines),
            Refused::OtherBasket { .. } => "other-basket",
            Refused::HeldElsewhere { .. } | Refused::NeedsPatience { .. } => "held-elsewhere",
            Refused::NotNow { .. } => "not-now",
            Refused::Unsure { .. } => "uncertain",
        },
    }
}
