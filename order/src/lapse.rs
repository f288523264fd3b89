//! Cancels an order whose payment in advance has not come, or that nobody has collected. `order_rules::tasks` decides.

use crate::events::Events;
use domain::order::Order;
use domain::{Fulfilment, OrderId, Problem, ProblemKind};
use order_rules::tasks::lapse_ms;
use serve::clock;

/// Returns the time with which the dates of lapses and erasures are compared. After a jump of the clock it is 0: then only the
/// payment provider's word lets an order lapse.
pub(crate) fn deadline_clock_ms() -> u64 {
    let now_ms = clock::now_ms();
    if clock::jump().is_some() { 0 } else { now_ms }
}

impl Events {
    /// Cancels the order if it is overdue, and returns it.
    ///
    /// Bookings of the order wait meanwhile. So a payment comes either first and keeps the order, or afterwards and is refunded.
    ///
    /// # Errors
    /// The reason, and whether the order may have been cancelled all the same.
    pub(crate) async fn lapse_order(&self, id: OrderId) -> Result<Order, Problem> {
        let lapse = async {
            let unknown = || Problem::definite(ProblemKind::NoSuchOrder, "There is no such order.");
            let stored = self.coordinator.confirmed_orders(vec![id]).await?.remove(&id).ok_or_else(unknown)?;
            if lapse_ms(&stored.order).is_none_or(|due_ms| deadline_clock_ms() < due_ms) {
                return Ok(stored.order);
            }
            let is_packed = stored.order.fulfilment() == Fulfilment::Packed;
            let by = if is_packed { "the collection deadline" } else { "the payment deadline" };
            let by = by.parse().expect("it is a short line");
            Ok(self.coordinator.advance_order(stored, Fulfilment::Cancelled, by, Vec::new()).await?.order)
        };
        self.booking_locks.run_locked(id, lapse).await
    }
}
