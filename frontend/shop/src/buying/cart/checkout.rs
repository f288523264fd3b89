//! Buys a cart: executes the steps that `purchase.rs` decides, and settles orders that an interrupted checkout left behind.

use super::cart_orders::{CartOrders, Slot};
use super::purchase::{CartCheckout, CartStop, CheckoutStep};
use super::{CartError, Carts};
use crdt::{CounterMap, EditError, Object};
use derive_more::From;
use domain::order::Receipt;
use domain::sale::Basket;
use domain::{IdempotencyKey, OrderId};
use session::{Seen, Session};
use std::time::Instant;
use tier_clients::objects::{Author, Changed, ObjectsError, counters, empty_map};
use tier_clients::orders::PurchaseError;
use wire::cart::Key;

/// The one who decides whether a cart's books are ordered, and orders them.
pub(crate) trait CartBuyer {
    /// Whether to order this basket, which the cart has now.
    async fn accepts(&mut self, order: OrderId, basket: &Basket, seen: &Seen) -> bool;

    /// Orders the accepted basket under this id, or the part of it that an interrupted attempt had. `None` if that part can't
    /// be ordered by itself.
    async fn buy(
        &mut self,
        order: OrderId,
        basket: Basket,
        is_first_attempt: bool,
        seen: &mut Seen,
    ) -> Option<Result<Receipt, PurchaseError>>;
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
    /// same time, or the response to an earlier one was lost, that order is returned and nothing else is bought.
    pub(crate) async fn checkout(
        &self,
        session: &mut Session,
        key: &IdempotencyKey,
        buyer: &mut impl CartBuyer,
    ) -> Result<Receipt, CartStop> {
        let cart = super::key(&session.buyer());
        if session.in_cart() == Some(0) {
            // Another frontend may have answered a checkout of this browser, and not yet recorded its order in the cart.
            self.read(&cart).await.map_err(CartStop::Cart)?;
        }
        let (mut purchase, mut step) = CartCheckout::begin(self.cart_orders(&cart), key.clone());
        let (mut compared, mut written) = (None, None);
        loop {
            let seen = &mut session.seen;
            step = match step {
                CheckoutStep::Decide => {
                    let (next, changed) =
                        self.decide(&cart, &mut purchase, &mut compared).await.map_err(CartStop::Cart)?;
                    written = changed;
                    next
                }
                CheckoutStep::Compare(basket) => {
                    let is_accepted = buyer.accepts(purchase.order(), &basket, seen).await;
                    purchase.compared(basket, is_accepted)
                }
                CheckoutStep::LoadOrder(order) => {
                    purchase.handle_loaded_order(match self.purchases.find(order).await {
                        Ok(Some(receipt)) => Ok(Some(self.purchases.finish(receipt, seen).await)),
                        other => other,
                    })
                }
                CheckoutStep::Buy(order, basket) => {
                    match buyer.buy(order, basket, purchase.is_first_attempt(), seen).await {
                        Some(outcome) => purchase.handle_purchase_result(outcome),
                        None => purchase.give_up_attempt(),
                    }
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
                CheckoutStep::Done(done) => {
                    return done.map(|receipt| *receipt).inspect(|receipt| session.bought_of_cart(&receipt.order));
                }
            }
        }
    }

    pub(super) fn cart_orders(&self, cart: &Key) -> CartOrders {
        CartOrders::new(self.purchases.namespace, cart.clone(), self.purchases.restores.last().copied())
    }

    /// Returns the next step, and the cart if an attempt was recorded in it. `compared` keeps the cart across a comparison, which saves
    /// reading it again.
    async fn decide(
        &self,
        key: &Key,
        purchase: &mut CartCheckout,
        compared: &mut Option<(Object, Instant)>,
    ) -> Result<(CheckoutStep, Option<Changed>), CartError> {
        let (earlier, began) = (compared.take(), Instant::now());
        let mut next = None;
        let edit = |object: &mut Object, author: Author| {
            let (step, write) = purchase.decide(counters(object)?, author)?;
            if matches!(step, CheckoutStep::Compare(_)) {
                *compared = Some((object.clone(), began));
            }
            if !write {
                return Err(Unwritten::Do(step));
            }
            next = Some(step);
            Ok(())
        };
        let changed = match earlier {
            Some((object, read_at)) => self.objects.change_again(key, object, read_at, edit).await,
            None => self.objects.change(key, empty_map, edit).await,
        };
        match changed {
            Ok(changed) => Ok((next.unwrap_or(CheckoutStep::Decide), Some(changed))),
            Err(Unwritten::Do(step)) => Ok((step, None)),
            // The attempt may have been written, but nothing was bought.
            Err(Unwritten::Cart(CartError::Objects(ObjectsError::Uncertain))) => Err(ObjectsError::Unreachable.into()),
            Err(Unwritten::Cart(error)) => Err(error),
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
        let receipt = self.purchases.find(next.order).await.ok()??;
        self.settle(key, next, &receipt).await
    }
}

/// Returns the edit that records an order in its cart. Another frontend may have made the same one already.
fn settling(slot: Slot, receipt: &Receipt) -> impl FnOnce(&mut Object, Author) -> Result<(), CartError> + use<> {
    let lines = receipt.order.chosen_lines();
    move |object, author| Ok(CartOrders::settle(counters(object)?, author, &slot, &lines)?)
}
