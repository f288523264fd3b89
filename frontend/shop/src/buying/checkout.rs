//! Prepares a purchase and handles its receipt, for the pages and the JSON APIs alike.
//!
//! The order's id is derived from the shop, the buyer and the idempotency key. Every frontend computes the same id for
//! a repeated request, without a shared table of keys. The other tiers recognise a repeat by that id, which is what
//! makes their retries safe.
//!
//! The frontend doesn't decide whether there is enough stock, because its cache may be out of date.
//! [`tier_clients::orders`] sends the purchase on, and a catalog decides.
//!
//! The receipt contains the new state of each sold book. We merge those states into the cache before responding, so the
//! customer's next lookup is a cache hit that shows the new stock.

mod gift_card;
mod later;
mod limits;
mod repeat;
mod total;

pub use crate::stock::queues::Outage;
pub use gift_card::CardPurchase;
pub use repeat::other_order;
pub use tier_clients::orders::PurchaseError;
pub use total::order_totals;

use crate::books::browse::Browse;
use crate::common::currency::Currency;
use crate::order_reader::OrderReader;
use crate::orders::OrderBalances;
use crate::orders::visitor_limits::VisitorLimits;
use crate::people::customers::Customers;
use crate::stock::queues::Queues;
use config::Secrets;
use domain::customer::{Customer, Terms};
use domain::event::EventKind;
use domain::follow_up::ShopMail;
use domain::order::{Purchase, Receipt};
use domain::sale::{Basket, Line, Refused};
use domain::{Buyer, IdempotencyKey, OperatorName, OrderId, OrderNumber, shortfall};
use futures::future::join_all;
use order_rules::events::EventRequest;
use pricing::QuoteLine;
use serve::clock;
use serve::purchase_log;
use serve::recent::RecentCounter;
use serve::request_id::{self, RequestId};
use session::Seen;
use session::rate_limiter::Address;
use settings::{Recipient, SettingsStore};
use std::sync::Arc;
use std::time::Instant;
use tier_clients::orders::{OrderLookupError, Orders};
use uuid::Uuid;

/// The outcome in the metrics of a purchase that a limit has stopped.
const OVER_LIMIT: &str = "order-limit";

/// A customer's purchase, with the idempotency key that makes it safe to repeat.
#[derive(Clone, Debug)]
pub struct KeyedPurchase {
    /// The books and quantities. Either the whole basket is sold, or none of it.
    pub basket: Basket,
    /// The session or account that the key belongs to; empty without a session.
    pub buyer: Buyer,
    pub key: IdempotencyKey,
    /// The customer's personal data, with the shop's terms; `None` for an anonymous order.
    pub recipient: Option<Recipient>,
    /// What the customer has confirmed; empty for the current prices.
    pub quote: Vec<QuoteLine>,
    /// The network address whose order limit applies; `None` if the purchase has no limit.
    pub from: Option<Address>,
}

/// The result of a purchase.
#[derive(Clone, Debug)]
pub struct Bought {
    pub receipt: Receipt,
    /// The customer's details, if they came with this request. This saves reading them back from the order tier.
    pub customer: Option<Customer>,
}

impl Bought {
    /// Whether an earlier request may have made the order. An anonymous order doesn't tell.
    pub const fn may_be_repeat(&self) -> bool {
        self.customer.is_none()
    }
}

impl From<Receipt> for Bought {
    fn from(receipt: Receipt) -> Self {
        Self { receipt, customer: None }
    }
}

/// Sells books. [`OrderService`](crate::orders::OrderService) handles the orders that result.
pub struct Checkout {
    browse: Browse,
    orders: Arc<Orders>,
    customers: Arc<Customers>,
    settings: Arc<SettingsStore>,
    queues: Arc<Queues>,
    balances: Arc<OrderBalances>,
    currency: Arc<Currency>,
    limits: Arc<VisitorLimits>,
    /// The namespace of the shop's order ids.
    shop: Uuid,
    /// The times of the shop's restores.
    pub(crate) restores: Vec<u64>,
    pub purchases: PurchaseCounters,
}

/// How the purchases at this frontend have ended.
#[derive(Default)]
pub struct PurchaseCounters {
    /// Those that were answered with an order, which a repeated request is too.
    pub sold: RecentCounter,
    /// Those that the shop could not decide. A book that is sold out is no failure.
    pub failed: RecentCounter,
}

impl PurchaseCounters {
    fn record(&self, outcome: &Result<Receipt, PurchaseError>) {
        metrics::counter!("frontend_buys_total", "outcome" => outcome_name(outcome)).increment(1);
        tracing::debug!(target: purchase_log::TARGET, outcome = outcome_name(outcome), "answers the buyer");
        match outcome {
            Ok(_) => self.sold.increment(),
            Err(error) if domain::Problem::from(error).status >= 500 => self.failed.increment(),
            Err(_) => (),
        }
    }
}

impl Checkout {
    /// Creates a checkout with these order replicas, for the shop with these secrets; see [`domain::ids::shop_namespace`].
    pub(crate) fn new(
        reader: &OrderReader,
        queues: &Arc<Queues>,
        balances: &Arc<OrderBalances>,
        currency: &Arc<Currency>,
        limits: &Arc<VisitorLimits>,
        secrets: &Secrets,
    ) -> Self {
        Self {
            browse: reader.browse.clone(),
            orders: Arc::clone(&reader.orders),
            customers: Arc::clone(&reader.customers),
            settings: Arc::clone(&reader.settings),
            queues: Arc::clone(queues),
            balances: Arc::clone(balances),
            currency: Arc::clone(currency),
            limits: Arc::clone(limits),
            shop: domain::ids::shop_namespace(secrets.names.expose()),
            restores: secrets.restores.iter().map(|restore| restore.at_ms).collect(),
            purchases: PurchaseCounters::default(),
        }
    }

    /// Returns the namespace of the shop's order ids.
    pub const fn namespace(&self) -> Uuid {
        self.shop
    }

    /// Buys the whole basket or nothing. Records the books' new states in `seen`, so that this customer isn't shown
    /// older ones afterwards. A key that has made an order returns it only to the same customer.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether the purchase may have succeeded.
    pub async fn buy(&self, purchase: &KeyedPurchase, seen: &mut Seen) -> Result<Bought, PurchaseError> {
        let order = OrderId::from_key(self.shop, &purchase.buyer, &purchase.key);
        let request = Purchase::new(order, purchase.buyer.clone(), purchase.basket.clone());
        let request = Purchase { quote: purchase.quote.clone(), ..request };
        let bought = self.buy_with_id(request, purchase.recipient.as_ref(), purchase.from, seen).await?;
        self.check_repeat(&bought, purchase.recipient.as_ref()).await?;
        Ok(bought)
    }

    /// Returns which of these lines would have to wait for a catalog that does not respond.
    pub async fn outage(&self, lines: &[Line]) -> Outage {
        self.queues.outage(lines).await
    }

    /// Returns the number of orders that wait for a catalog; 0 unless there is an outage.
    pub async fn count_unconfirmed_orders(&self) -> Result<usize, domain::Problem> {
        self.queues.count_unconfirmed_orders().await
    }

    /// Returns the price of these books in cents, as far as this frontend knows it; `None` if no catalog answers.
    async fn price(&self, purchase: &Purchase, seen: &Seen) -> Option<u64> {
        let price = async |line: &Line| {
            if let Some(one) = purchase.quoted(line.item) {
                return Some(one.line.cost.times(line.quantity.units()));
            }
            match self.browse.book(line.item, seen).await.map_err(domain::Problem::from) {
                Ok(found) => Some(found.value.state().price_at(clock::now_ms()).times(line.quantity.units())),
                // Let an unknown book through, so that the catalog's refusal can say which book it is.
                Err(problem) => (problem.status == 404).then_some(0),
            }
        };
        join_all(purchase.basket.lines().iter().map(price)).await.into_iter().sum()
    }

    /// Buys under the order id in the purchase, which the caller has chosen.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether the purchase may have succeeded.
    pub async fn buy_with_id(
        &self,
        purchase: Purchase,
        recipient: Option<&Recipient>,
        from: Option<Address>,
        seen: &mut Seen,
    ) -> Result<Bought, PurchaseError> {
        let Some(recipient) = recipient else {
            // An anonymous purchase, as from `/buy`, goes ahead even if the settings have not been loaded. Its tax is
            // then worked out when it is paid.
            let settings = self.settings.current();
            // But unreadable settings stay so until staff correct them, and every sale would lack its tax until then.
            if settings.are_unreadable() {
                return Err(self.unknown_price(purchase.order));
            }
            let taxes = Some(settings.pricing.taxes(None, settings.today(), &self.currency));
            let taxes = taxes.filter(|taxes| !taxes.rates.is_empty()).map(Box::new);
            let receipt = self.execute_within_limits(Purchase { taxes, ..purchase }, from, None, seen).await?;
            // Only a new sale has `items`. A repeat sends no email, as its order may date from before the owner turned
            // these emails on.
            if settings.mails_the_shop() && !receipt.items.is_empty() && !receipt.order.is_counter_sale() {
                self.request_shop_mail(receipt.order.number).await;
            }
            return Ok(receipt.into());
        };
        match self.orders.order(purchase.order).await {
            // A repeat keeps the original order's customer. Send the original terms, prices and taxes with it, because it
            // may reach replicas that haven't seen the first sale, and would sell the order again.
            Ok(Receipt { order, .. }) => {
                let basket = later::repeated_basket(&order, purchase.basket);
                let taxes = order.taxes();
                let quote = order.lines.iter().map(|&line| QuoteLine { line, class: taxes.class(line.item) }).collect();
                let purchase = Purchase { basket, quote, terms: order.terms, taxes: order.sold_taxes, ..purchase };
                self.execute(purchase, seen).await.map(Bought::from)
            }
            Err(OrderLookupError::Unknown | OrderLookupError::Unreachable) => {
                self.buy_for(purchase, recipient, from, seen).await
            }
        }
    }

    /// Places an order that is new as far as we know. The customer's details are encrypted here, and travel with the
    /// purchase.
    pub(crate) async fn buy_for(
        &self,
        purchase: Purchase,
        recipient: &Recipient,
        from: Option<Address>,
        seen: &mut Seen,
    ) -> Result<Bought, PurchaseError> {
        let purchase = self.with_quote(purchase, recipient, seen).await?;
        let (purchase, later) = self.set_later_order_apart(purchase, recipient, seen).await?;
        // Only a delivery has a price that depends on the books.
        let books_cents = match recipient.shipment {
            Some(_) => self.price(&purchase, seen).await,
            None => Some(0),
        };
        let books_cents = books_cents.ok_or_else(|| self.unknown_price(purchase.order))?;
        let sender = from.and_then(|from| self.limits.network_code(from)).map(|code| code.to_string());
        let sealed = self.customers.seal_with_sender(&recipient.customer, sender.as_deref());
        let id = sealed.id;
        let draws = recipient.draws(|| total::amounts(recipient, &purchase.quote).total_cents());
        let purchase = Purchase {
            customer: Some(Box::new(sealed)),
            terms: Some(Box::new(Terms { draws, ..recipient.terms(id, books_cents, &purchase.basket, later) })),
            taxes: Some(Box::new(recipient.taxes.clone())),
            ..purchase
        };
        let receipt = self.execute_within_limits(purchase, from, recipient.customer.email.as_ref(), seen).await?;
        let customer = (receipt.order.customer_id() == Some(id)).then(|| recipient.customer.clone());
        Ok(Bought { receipt, customer })
    }

    /// Only a quote brings a discount to the catalog, or fixes the total that gift cards share. A program's purchase has none, and
    /// a resumed attempt that of another basket.
    async fn with_quote(
        &self,
        purchase: Purchase,
        recipient: &Recipient,
        seen: &Seen,
    ) -> Result<Purchase, PurchaseError> {
        let quoted = purchase.quote.iter().map(|one| Line { item: one.line.item, quantity: one.line.quantity });
        if recipient.discount().is_none() && !recipient.has_cards()
            || quoted.eq(purchase.basket.lines().iter().copied())
        {
            return Ok(purchase);
        }
        let quote = self.quote_for(purchase.basket.lines(), Some(recipient), seen).await;
        Ok(Purchase { quote: quote.ok_or_else(|| self.unknown_price(purchase.order))?, ..purchase })
    }

    fn unknown_price(&self, order: OrderId) -> PurchaseError {
        self.purchases.failed.increment();
        self.orders.unsent_purchase_error(order, PurchaseError::Unreachable("a price is not known".into()))
    }

    /// Requests the email that tells the shop of an anonymous order. Other orders request it in their terms. A failure
    /// is only logged, because the sale is already committed.
    async fn request_shop_mail(&self, number: OrderNumber) {
        let request = EventRequest::Record(EventKind::ShopMailRequested(ShopMail::Placed), OperatorName::default());
        if let Err(error) = self.orders.record_event(number, request).await {
            tracing::warn!(%number, %error, "the shop may not be emailed about a new order");
        }
    }

    /// Sends the purchase to the order tier, and updates the cache from the outcome. If the order then loses the race for a gift
    /// card or a limited code, it is returned as cancelled: see [`order_rules::balances::checkout_refusal`].
    async fn execute(&self, purchase: Purchase, seen: &mut Seen) -> Result<Receipt, PurchaseError> {
        let asked_at = Instant::now();
        let request_id = request_id::current().unwrap_or_else(RequestId::fresh).to_string();
        let purchase = Purchase { request_id, day: Some(self.settings.current().today()), ..purchase };
        // The time counts from the customer's request. Staff may record many counter sales with one request.
        let began = serve::expiry::arrival().filter(|_| !purchase.buyer.is_at_counter());
        let outcome = self.orders.buy(&purchase, began.unwrap_or(asked_at)).await;
        self.purchases.record(&outcome);
        if let Err(PurchaseError::Refused(Refused::Short { lines })) = &outcome {
            // The cache may still show these books as in stock, so fetch them again.
            for line in lines.iter().filter(|line| line.left.is_some()) {
                drop(self.browse.refill(line.item));
            }
        }
        let receipt = outcome?;
        self.browse.absorb_sale(&receipt.items, asked_at);
        seen.remember_order(&receipt, clock::now_ms() / 1000);
        let receipt = Receipt { order: self.balances.follow(receipt.order).await, ..receipt };
        self.queues.after_sale(&receipt.order).await;
        Ok(receipt)
    }

    /// Returns whether this purchase already has an order.
    pub async fn has_order(&self, purchase: &KeyedPurchase) -> Result<bool, PurchaseError> {
        Ok(self.order_of_key(&purchase.buyer, &purchase.key).await?.is_some())
    }

    /// Returns the order that this key has made, if any.
    pub async fn order_of_key(
        &self,
        buyer: &Buyer,
        key: &IdempotencyKey,
    ) -> Result<Option<domain::order::Order>, PurchaseError> {
        Ok(self.receipt_of_key(buyer, key).await?.map(|receipt| receipt.order))
    }

    /// Returns the order that this key has made, if any, without sending the purchase again.
    ///
    /// # Errors
    /// [`Refused::OtherBasket`] if that order has other books or another customer.
    pub async fn earlier_purchase(
        &self,
        buyer: &Buyer,
        key: &IdempotencyKey,
        basket: &Basket,
        customer: Option<&Customer>,
    ) -> Result<Option<Bought>, PurchaseError> {
        let Some(receipt) = self.receipt_of_key(buyer, key).await? else { return Ok(None) };
        let lines = receipt.order.lines.iter().map(|line| Line { item: line.item, quantity: line.quantity });
        if !lines.eq(basket.lines().iter().copied()) {
            return Err(other_order(&receipt.order));
        }
        self.check_same_customer(&receipt.order, customer).await?;
        Ok(Some(receipt.into()))
    }

    async fn receipt_of_key(&self, buyer: &Buyer, key: &IdempotencyKey) -> Result<Option<Receipt>, PurchaseError> {
        match self.orders.order(OrderId::from_key(self.shop, buyer, key)).await {
            Ok(receipt) => Ok(Some(receipt)),
            Err(OrderLookupError::Unknown) => Ok(None),
            Err(error @ OrderLookupError::Unreachable) => Err(PurchaseError::Unreachable(error.to_string())),
        }
    }

    /// Returns the order that a purchase with this id has made.
    pub(crate) async fn receipt(&self, order: OrderId) -> Result<Receipt, OrderLookupError> {
        self.orders.order(order).await
    }

    /// Returns an order as a successful purchase would, and records it in `seen`.
    pub async fn load_and_remember_order(&self, order: OrderId, seen: &mut Seen) -> Result<Receipt, OrderLookupError> {
        let receipt = self.orders.order(order).await?;
        seen.remember_order(&receipt, clock::now_ms() / 1000);
        Ok(receipt)
    }
}

/// The result of a purchase, for the metrics.
fn outcome_name(outcome: &Result<Receipt, PurchaseError>) -> &'static str {
    match outcome {
        Ok(_) => "sold",
        Err(PurchaseError::Unreachable(_)) => "unreachable",
        Err(PurchaseError::Uncertain(_)) => "uncertain",
        Err(PurchaseError::OverLimit(_)) => OVER_LIMIT,
        Err(PurchaseError::Refused(refused)) => match refused {
            Refused::Short { lines } => shortfall::kind(lines),
            Refused::OtherBasket { .. } => "other-basket",
            Refused::HeldElsewhere { .. } | Refused::NeedsPatience { .. } => "held-elsewhere",
            Refused::NotNow { .. } => "not-now",
            Refused::Unsure { .. } => "uncertain",
        },
    }
}

/// Derives a new id or namespace for use after a restore.
///
/// Carts and gift lists derive their orders' ids from a counter, which a restore winds back. Without this, the next
/// order would reuse the id of a lost order, and with it that customer's link and payment session.
pub(crate) fn after_restore(id: Uuid, restore_ms: Option<u64>) -> Uuid {
    restore_ms.map_or(id, |at_ms| Uuid::new_v5(&id, format!("restore {at_ms}").as_bytes()))
}
