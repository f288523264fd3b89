//! A customer cancels books before they are packed, or withdraws from their purchase.

use super::OrderService;
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, ItemId, OperatorName, Problem};
use order_rules::events::withdrawable;
use serve::clock;

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl OrderService {
    /// Cancels books of an order. Fails with 409 if it is packed.
    pub async fn cancel_books(&self, order: &Order, books: &[ItemId]) -> Result<(), Problem> {
        self.orders.cancel_lines(order.number, books).await.map(drop)
    }

    /// Records the withdrawal from books of an order. Fails with 409 if it is too late.
    pub async fn withdraw_books(&self, order: &Order, books: Vec<ItemId>) -> Result<Order, Problem> {
        self.record_event(order, EventKind::Withdrawn(books), OperatorName::default()).await
    }

    /// Records the withdrawal from a whole order. Returns its time, also of an earlier one; `None` if none is possible.
    pub(super) async fn withdraw_order(&self, order: &Order) -> Result<Option<u64>, Problem> {
        let books = withdrawable(order, clock::now_ms());
        if books.is_empty() {
            return Ok(withdrawn_ms(order).filter(|_| order.open_lines().all(|line| order.is_withdrawn(line.item))));
        }
        match self.withdraw_books(order, books).await {
            Ok(order) => Ok(withdrawn_ms(&order)),
            Err(problem) if problem.status == 409 => Ok(None),
            Err(problem) => Err(problem),
        }
    }
}

fn withdrawn_ms(order: &Order) -> Option<u64> {
    order.events.iter().rfind(|event| matches!(event.kind, EventKind::Withdrawn(_))).map(|event| event.at_ms)
}

/// Returns the books that a customer with the order's link can cancel now.
pub fn cancellable_books(order: &Order) -> Vec<ItemId> {
    order.open_lines().map(|line| line.item).filter(|_| !is_past_cancelling(order)).collect()
}

/// Returns the books from whose purchase a customer with the order's link can withdraw now.
pub fn withdrawable_books(order: &Order) -> Vec<ItemId> {
    if is_past_cancelling(order) { withdrawable(order, clock::now_ms()) } else { Vec::new() }
}

/// Whether a customer with the order's link has to withdraw instead of cancelling.
pub fn is_past_cancelling(order: &Order) -> bool {
    order.fulfilment() != Fulfilment::Placed
}
