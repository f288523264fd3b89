//! Decides the steps of a cart's checkout, from the cart's content and the order tier's answers. Pure: `checkout.rs` executes
//! the steps, and `cart_orders.rs` records orders in the cart.
//!
//! A frontend may stop between any two steps. The next checkout then finds one of three states:
//! - No attempt: nothing was bought.
//! - An attempt whose order exists: that order is settled.
//! - An attempt whose order is unknown: the *same* basket is bought if the cart still has it. A sale at a catalog that
//!   failed may appear later, and another basket under the same id would be a second sale. If the customer has removed some
//!   of the books since, the attempt is deleted and the current cart is bought under the same id. If the earlier sale
//!   appears after all, the order tier decides which of the two counts.
//!
//! The buyer has to accept the cart's basket first. An order that already exists is shown in any case, whatever the cart has or
//! costs now.

use super::CartError;
use super::cart_orders::{Attempt, CartOrders, Slot, basket, covers};
use crdt::{CounterMap, EditError};
use domain::order::Receipt;
use domain::sale::{Basket, Refused};
use domain::{IdempotencyKey, OrderId, Problem};
use tier_clients::objects::Author;
use tier_clients::orders::PurchaseError;

/// Maximum restarts of one checkout: after a comparison, and while it finishes an earlier attempt.
const MAX_CHECKOUT_RESTARTS: u32 = 5;

/// Why a checkout ended without an order.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum CartStop {
    Empty,
    /// The buyer has not accepted the cart's basket.
    NotAccepted,
    /// The cart can't be read or written, or exceeds an order's limits.
    Cart(CartError),
    /// An order may exist, and no order replica that answers knows.
    Unsure,
    /// The purchase failed.
    Purchase(PurchaseError),
}

/// The next step of a checkout.
#[derive(Debug)]
pub(super) enum CheckoutStep {
    /// Read the cart and call [`CartCheckout::decide`], which may change it.
    Decide,
    /// Ask whether the buyer accepts the basket, and call [`CartCheckout::compared`].
    Compare(Basket),
    /// Look up an order.
    LoadOrder(OrderId),
    /// Buy the basket under this id.
    Buy(OrderId, Basket),
    /// Record in the cart that this order was made from it. Continue even if that fails: the next checkout does it.
    Settle(Slot, Box<Receipt>),
    /// Remove an attempt from the cart. Continue even if that fails.
    Forget(String),
    /// End the checkout with this result.
    Done(Result<Box<Receipt>, CartStop>),
}

/// The result that the checkout is waiting for.
#[derive(Clone, Debug)]
enum State {
    Deciding,
    /// The lookup of an order that was made with the same key.
    Showing,
    /// The buyer's answer about the basket. `begun`: whether another checkout has started.
    Comparing {
        begun: bool,
    },
    /// The lookup of an earlier attempt's order. `covered`: whether the cart still has its basket.
    Resolving {
        attempt: Attempt,
        covered: bool,
    },
    /// The purchase of an attempt's basket. `is_current`: whether it is the current basket, not that of an earlier attempt.
    Buying {
        attempt: String,
        new: bool,
        is_current: bool,
    },
    Settling(Box<Receipt>),
    Forgetting(Option<PurchaseError>),
}

#[derive(Clone, Debug)]
pub(super) struct CartCheckout {
    cart_orders: CartOrders,
    key: IdempotencyKey,
    /// The order that this checkout asks for.
    next: Slot,
    restarts: u32,
    /// The basket that the buyer has accepted.
    accepted: Option<Basket>,
    state: State,
}

impl CartCheckout {
    /// Begins a checkout with the caller's key.
    pub(super) fn begin(cart_orders: CartOrders, key: IdempotencyKey) -> (Self, CheckoutStep) {
        let next = cart_orders.slot(1);
        (Self { cart_orders, key, next, restarts: 0, accepted: None, state: State::Deciding }, CheckoutStep::Decide)
    }

    /// Returns the next step for the current cart, and whether the cart was changed. Store a change before the step.
    ///
    /// # Errors
    /// [`EditError`] if the cart has no room for another edit.
    pub(super) fn decide(&mut self, cart: &mut CounterMap, author: Author) -> Result<(CheckoutStep, bool), EditError> {
        let before = std::mem::replace(&mut self.next, self.cart_orders.next(cart));
        if let Some(requested_slot) = self.cart_orders.asked_for(cart, &self.key).filter(|slot| slot.is_settled(cart)) {
            self.state = State::Showing;
            return Ok((CheckoutStep::LoadOrder(requested_slot.order), false));
        }
        let current_basket = basket(cart);
        if let Ok(Some(basket)) = &current_basket
            && self.accepted.as_ref() != Some(basket)
        {
            self.state = State::Comparing { begun: self.cart_orders.is_open(cart) };
            return Ok((CheckoutStep::Compare(basket.clone()), false));
        }
        let has_current_basket = |attempt: &Attempt| matches!(&current_basket, Ok(Some(current_basket)) if *current_basket == attempt.basket);
        if let Some(attempt) =
            CartOrders::attempts(cart, &self.next).into_iter().find(|attempt| !has_current_basket(attempt))
        {
            let covered = covers(cart, &attempt.basket);
            self.state = State::Resolving { attempt, covered };
            return Ok((CheckoutStep::LoadOrder(self.next.order), false));
        }
        let basket = match current_basket {
            Ok(Some(basket)) => basket,
            // Another checkout has bought the cart since the comparison.
            Ok(None) if self.accepted.is_some() && before.is_settled(cart) => {
                self.state = State::Showing;
                return Ok((CheckoutStep::LoadOrder(before.order), false));
            }
            Ok(None) => return Ok((stop(CartStop::Empty), false)),
            Err(error) => return Ok((stop(CartStop::Cart(CartError::TooMuch(error))), false)),
        };
        let (attempt, new) = self.cart_orders.begin(cart, author, &self.next, &basket, &self.key)?;
        self.state = State::Buying { attempt, new, is_current: true };
        Ok((CheckoutStep::Buy(self.next.order, basket), true))
    }

    /// Takes the result of [`CheckoutStep::LoadOrder`].
    pub(super) fn handle_loaded_order(&mut self, found: Result<Option<Receipt>, PurchaseError>) -> CheckoutStep {
        match (self.state.clone(), found) {
            (State::Showing, Ok(Some(receipt))) => CheckoutStep::Done(Ok(Box::new(receipt))),
            (_, Ok(Some(receipt))) => self.settle(receipt),
            (State::Comparing { .. }, Ok(None)) | (State::Comparing { begun: false }, Err(_)) => {
                stop(CartStop::NotAccepted)
            }
            (State::Resolving { attempt, covered: true }, Ok(None)) => {
                self.state = State::Buying { attempt: attempt.name, new: false, is_current: false };
                CheckoutStep::Buy(self.next.order, attempt.basket)
            }
            (State::Resolving { attempt, .. }, Ok(None)) => self.forget(attempt.name, None),
            (_, Ok(None) | Err(_)) => stop(CartStop::Unsure),
        }
    }

    /// Takes the result of [`CheckoutStep::Compare`]: whether the buyer accepts the basket.
    pub(super) fn compared(&mut self, basket: Basket, is_accepted: bool) -> CheckoutStep {
        if is_accepted {
            self.accepted = Some(basket);
            return self.again();
        }
        // Another checkout may have bought the cart meanwhile, and may be the very reason, as when it has emptied a gift card.
        CheckoutStep::LoadOrder(self.next.order)
    }

    /// The id of the order that this checkout asks for.
    pub(super) const fn order(&self) -> OrderId {
        self.next.order
    }

    /// Deletes an earlier attempt that the buyer will not finish, as if its books had been removed from the cart.
    pub(super) fn give_up_attempt(&mut self) -> CheckoutStep {
        match self.state.clone() {
            State::Buying { attempt, is_current: false, .. } => self.forget(attempt, None),
            _ => stop(CartStop::Unsure),
        }
    }

    /// Whether the current [`CheckoutStep::Buy`] is the first for its basket, as far as the cart shows.
    pub(super) const fn is_first_attempt(&self) -> bool {
        matches!(self.state, State::Buying { new: true, .. })
    }

    /// Takes the result of [`CheckoutStep::Buy`].
    pub(super) fn handle_purchase_result(&mut self, outcome: Result<Receipt, PurchaseError>) -> CheckoutStep {
        let error = match outcome {
            Ok(receipt) => return self.settle(receipt),
            // Show the order that was made instead.
            Err(PurchaseError::Refused(Refused::OtherBasket { order })) => return CheckoutStep::LoadOrder(order),
            Err(error) => error,
        };
        match self.state.clone() {
            State::Buying { attempt, new, is_current } if has_ended_without_order(&error, new) => {
                self.forget(attempt, is_current.then_some(error))
            }
            _ => stop(CartStop::Purchase(error)),
        }
    }

    /// Continues after [`CheckoutStep::Settle`] or [`CheckoutStep::Forget`], whether or not the cart could be written.
    pub(super) fn written(&mut self) -> CheckoutStep {
        match std::mem::replace(&mut self.state, State::Deciding) {
            State::Settling(receipt) => CheckoutStep::Done(Ok(receipt)),
            State::Forgetting(Some(error)) => stop(CartStop::Purchase(error)),
            _ => self.again(),
        }
    }

    fn again(&mut self) -> CheckoutStep {
        if self.restarts == MAX_CHECKOUT_RESTARTS {
            return stop(CartStop::Unsure);
        }
        self.restarts += 1;
        CheckoutStep::Decide
    }

    fn settle(&mut self, receipt: Receipt) -> CheckoutStep {
        let receipt = Box::new(receipt);
        self.state = State::Settling(receipt.clone());
        CheckoutStep::Settle(self.next.clone(), receipt)
    }

    fn forget(&mut self, attempt: String, then: Option<PurchaseError>) -> CheckoutStep {
        self.state = State::Forgetting(then);
        CheckoutStep::Forget(attempt)
    }
}

const fn stop(stopped: CartStop) -> CheckoutStep {
    CheckoutStep::Done(Err(stopped))
}

/// Returns whether an attempt has definitely ended without an order. A new attempt has, if nothing was bought. An earlier one
/// may have succeeded at another replica, unless the books are sold out.
fn has_ended_without_order(error: &PurchaseError, new: bool) -> bool {
    let nothing_left = matches!(error, PurchaseError::Refused(Refused::Short { .. }));
    nothing_left || (new && Problem::from(error).definite)
}

#[cfg(test)]
mod tests;
