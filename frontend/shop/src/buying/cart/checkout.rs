//! Buys a cart: executes the steps that `purchase.rs` decides, and settles orders that an interrupted checkout left behind.

use super::cart_orders::{CartOrders, Slot};
use super::purchase::{CartCheckout, CheckoutStep, Stopped};
use super::{CartError, CartSnapshot, Carts};
use crate::buying::checkout::Bought;
use crdt::{CounterMap, EditError, Object};
use derive_more::From;
use domain::order::{Purchase, Receipt};
use domain::sale::{Basket, Line, Refused};
use domain::{Buyer, IdempotencyKey, Money, Problem, ProblemKind, shortfall};
use futures::future::join_all;
use session::rate_limiter::Address;
use session::{Seen, Session};
use settings::Recipient;
use tier_clients::objects::{Author, Changed, ObjectsError, counters, empty_map};
use tier_clients::orders::PurchaseError;
use wire::cart::Key;

/// A request to buy a cart.
#[derive(Clone, Debug)]
pub struct CartPurchase {
    /// The key that makes repetitions harmless.
    pub key: IdempotencyKey,
    /// What the customer saw of the cart.
    pub snapshot: CartSnapshot,
    /// The total with delivery and tax that the customer saw, in cents; `None` if not sent.
    pub total_cents: Option<u64>,
    /// The customer with the shop's terms; `None` for an anonymous order.
    pub recipient: Option<Recipient>,
    /// The address by which the purchase is limited; `None` if it has no limit.
    pub from: Option<Address>,
}

/// Why a cart was not bought, or its result is unknown.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum CheckoutError {
    /// The cart can't be read or written. Nothing was bought.
    #[error(transparent)]
    Cart(#[from] CartError),
    #[error("the cart is empty")]
    Empty,
    /// The cart or its price differs from what the customer saw. Nothing was bought.
    #[error("the cart has changed")]
    NotAsSeen,
    /// An order may exist, and no order replica that answers knows.
    #[error("the cart may already have been ordered")]
    Unsure,
    /// The purchase failed.
    #[error(transparent)]
    Purchase(#[from] PurchaseError),
}

impl From<CheckoutError> for Problem {
    fn from(error: CheckoutError) -> Self {
        match error {
            CheckoutError::Cart(error) => error.into(),
            CheckoutError::Empty => {
                Self::definite(ProblemKind::CartEmpty, "The cart is empty: there is nothing to buy.")
            }
            CheckoutError::NotAsSeen => Self::definite(
                ProblemKind::CartChanged,
                "The cart's contents or total have changed: nothing was bought.",
            ),
            CheckoutError::Unsure => Self::uncertain(
                ProblemKind::CheckoutUncertain,
                "This cart may have been ordered, but no order replica can confirm it now. A retry is safe.",
            ),
            CheckoutError::Purchase(error) => basket_problem(&error),
        }
    }
}

/// Describes why a basket was not bought. One problem lists all books that are short, however many lines the basket has.
pub fn basket_problem(error: &PurchaseError) -> Problem {
    match error {
        PurchaseError::Refused(Refused::Short { lines }) => shortfall::not_enough(lines),
        error => error.into(),
    }
}

impl From<Stopped> for CheckoutError {
    fn from(stopped: Stopped) -> Self {
        match stopped {
            Stopped::Empty => Self::Empty,
            Stopped::NotAsSeen => Self::NotAsSeen,
            Stopped::TooMuch(error) => CartError::TooMuch(error).into(),
            Stopped::Unsure => Self::Unsure,
            Stopped::Purchase(error) => error.into(),
        }
    }
}

/// Why the cart was not written.
#[derive(From)]
enum Unwritten {
    /// Nothing has to be written. Continue with this step.
    Do(CheckoutStep),
    /// The cart can't be written.
    #[from]
    Cart(CartError),
}

impl From<ObjectsError> for Unwritten {
    fn from(error: ObjectsError) -> Self {
        Self::Cart(error.into())
    }
}

impl From<EditError> for Unwritten {
    fn from(error: EditError) -> Self {
        Self::Cart(error.into())
    }
}

impl Carts {
    /// Buys everything in the cart in one order, or nothing. Removes exactly the bought units from the cart.
    ///
    /// There is at most one order for the content of a cart, however many requests at however many frontends ask for it. The
    /// same key returns the same order, even if the cart has changed since. If another request made an order of the cart at the
    /// same time, or the response to an earlier one was lost, that order is returned and nothing else is bought. A customer who
    /// sends what they saw of the cart buys only that.
    ///
    /// # Errors
    /// [`CheckoutError`] says whether the cart may have been bought.
    pub async fn checkout(&self, session: &mut Session, request: &CartPurchase) -> Result<Bought, CheckoutError> {
        let buyer = session.buyer();
        if session.in_cart() == Some(0) {
            // Another frontend may have answered a checkout of this browser, and not yet recorded its order in the cart.
            self.read(&super::key(&buyer)).await?;
        }
        let bought = self.run_checkout(&buyer, request, &mut session.seen).await?;
        session.bought_of_cart(&bought.receipt.order);
        Ok(bought)
    }

    async fn run_checkout(
        &self,
        buyer: &Buyer,
        request: &CartPurchase,
        seen: &mut Seen,
    ) -> Result<Bought, CheckoutError> {
        let CartPurchase { key, snapshot, total_cents, recipient, from } = request;
        let cart = super::key(buyer);
        let cart_orders = self.cart_orders(&cart);
        let compares = *snapshot != CartSnapshot::default() || total_cents.is_some();
        let (mut purchase, mut step) = CartCheckout::begin(cart_orders, key.clone(), compares);
        let mut written = None;
        let mut customer = None;
        let mut quote = Vec::new();
        loop {
            step = match step {
                CheckoutStep::Decide => {
                    let (next, changed) = self.decide(&cart, &mut purchase).await?;
                    written = changed;
                    next
                }
                CheckoutStep::Compare(basket) => {
                    let confirmed = self.checkout.confirm(&basket, recipient.as_ref(), *total_cents, seen).await;
                    let is_as_seen = confirmed.is_some() && self.is_as_seen(&basket, snapshot, seen).await;
                    quote = confirmed.unwrap_or_default();
                    purchase.compared(basket, is_as_seen)
                }
                CheckoutStep::LoadOrder(order) => {
                    purchase.handle_loaded_order(self.checkout.load_and_remember_order(order, seen).await)
                }
                CheckoutStep::Buy(order, basket) => {
                    let order_request =
                        Purchase { quote: quote.clone(), ..Purchase::new(order, buyer.clone(), basket) };
                    let bought = match recipient.as_ref().filter(|_| purchase.is_first_attempt()) {
                        Some(recipient) => self.checkout.buy_for(order_request, recipient, *from, seen).await,
                        None => self.checkout.buy_with_id(order_request, recipient.as_ref(), *from, seen).await,
                    };
                    customer = bought.as_ref().ok().and_then(|bought| bought.customer.clone());
                    purchase.handle_purchase_result(bought.map(|bought| bought.receipt))
                }
                CheckoutStep::Settle(slot, receipt) => {
                    match written.take() {
                        // The answer does not wait: a request that comes first finds the attempt, and settles the order.
                        Some(earlier) => self.objects.change_later(cart.clone(), earlier, settling(slot, &receipt)),
                        None => drop(self.settle(&cart, slot, &receipt).await),
                    }
                    purchase.written()
                }
                CheckoutStep::Forget(attempt) => {
                    self.forget(&cart, &attempt).await;
                    purchase.written()
                }
                CheckoutStep::Done(done) => return Ok(Bought { receipt: *done?, customer }),
            }
        }
    }

    async fn is_as_seen(&self, basket: &Basket, snapshot: &CartSnapshot, seen: &Seen) -> bool {
        let price = async |line: &Line| {
            let book = self.browse.book(line.item, seen).await.ok();
            let price = book.map(|found| found.value.state().price_at(serve::clock::now_ms()));
            (line.item, line.quantity.units().into(), price.map(Money::cents))
        };
        let now = CartSnapshot::from_lines(join_all(basket.lines().iter().map(price)).await.into_iter());
        !snapshot.has_other_lines(&now) && !snapshot.has_other_total(&now)
    }

    pub(super) fn cart_orders(&self, cart: &Key) -> CartOrders {
        CartOrders::new(self.checkout.namespace(), cart.clone(), self.checkout.restores.last().copied())
    }

    /// Returns the next step, and the cart if an attempt was recorded in it.
    async fn decide(
        &self,
        key: &Key,
        purchase: &mut CartCheckout,
    ) -> Result<(CheckoutStep, Option<Changed>), CheckoutError> {
        let mut next = None;
        let edit = |object: &mut Object, author: Author| {
            let (step, write) = purchase.decide(counters(object)?, author)?;
            if !write {
                return Err(Unwritten::Do(step));
            }
            next = Some(step);
            Ok(())
        };
        match self.objects.change(key, empty_map, edit).await {
            Ok(changed) => Ok((next.unwrap_or(CheckoutStep::Decide), Some(changed))),
            Err(Unwritten::Do(step)) => Ok((step, None)),
            // The attempt may have been written, but nothing was bought.
            Err(Unwritten::Cart(CartError::Objects(ObjectsError::Uncertain))) => {
                Err(CartError::from(ObjectsError::Unreachable).into())
            }
            Err(Unwritten::Cart(error)) => Err(error.into()),
        }
    }

    /// Records in the cart that this order was made from it. Returns the new cart, or `None` if it can't be written. Then the
    /// next checkout finds the attempt and settles the order.
    async fn settle(&self, key: &Key, slot: Slot, receipt: &Receipt) -> Option<Object> {
        match self.objects.change(key, empty_map, settling(slot, receipt)).await {
            Ok(Changed { object, .. }) => Some(object),
            Err(error) => {
                tracing::warn!(number = %receipt.order.number, why = %error, "an order was placed, but is not yet recorded in its cart");
                None
            }
        }
    }

    async fn forget(&self, key: &Key, attempt: &str) {
        let edit = |object: &mut Object, author: Author| {
            counters(object)?.remove(author.actor, attempt)?;
            Ok(())
        };
        if let Err::<_, CartError>(error) = self.objects.change(key, empty_map, edit).await {
            tracing::debug!(why = %error, "a failed checkout attempt could not be removed from its cart");
        }
    }

    /// Settles the order of an interrupted checkout, if it exists. Returns the new cart; `None` if nothing has changed or no
    /// order replica can tell. Buys nothing.
    pub(super) async fn settle_interrupted_checkout(&self, key: &Key, cart: &CounterMap) -> Option<Object> {
        let cart_orders = self.cart_orders(key);
        if !cart_orders.is_open(cart) {
            return None;
        }
        let next = cart_orders.next(cart);
        // The session's state of the books does not matter here.
        let receipt = self.checkout.load_and_remember_order(next.order, &mut Seen::default()).await.ok()?;
        self.settle(key, next, &receipt).await
    }
}

/// Returns the edit that records an order in its cart. Another frontend may have made the same one already.
fn settling(slot: Slot, receipt: &Receipt) -> impl FnOnce(&mut Object, Author) -> Result<(), CartError> + use<> {
    let lines = receipt.order.chosen_lines();
    move |object, author| Ok(CartOrders::settle(counters(object)?, author, &slot, &lines)?)
}
