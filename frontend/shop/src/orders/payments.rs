//! Staff record the payment of an order, returned books, and refunds. `domain::billing` computes the amounts.

use super::OrderService;
use domain::event::{EventKind, Return};
use domain::order::Order;
use domain::{OperatorName, Problem};

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl OrderService {
    /// Records that the customer has paid. That issues the invoice, if the order has none yet.
    pub async fn record_payment(&self, order: &Order, cents: u64, by: &OperatorName) -> Result<Order, Problem> {
        // An anonymous order gets no invoice, so this is its last chance to get the rates of the day.
        let order = self.assess(order).await?;
        self.record_for_staff(&order, EventKind::Paid(cents), by).await
    }

    /// Records that books came back. Copies for the shelf go on sale again, and credited ones get a credit note.
    pub async fn record_return(&self, order: &Order, copies: Return, by: &OperatorName) -> Result<Order, Problem> {
        self.record_for_staff(order, EventKind::Returned(copies), by).await
    }

    /// Records a refund. `total_cents` includes the earlier ones, so a form that is sent twice counts once.
    pub async fn record_refund(&self, order: &Order, total_cents: u64, by: &OperatorName) -> Result<Order, Problem> {
        self.record_for_staff(order, EventKind::Refunded(total_cents), by).await
    }

    async fn record_for_staff(&self, order: &Order, event: EventKind, by: &OperatorName) -> Result<Order, Problem> {
        let order = self.record_event(order, event, by.clone()).await?;
        self.do_visible_tasks(&order).await;
        Ok(order)
    }
}
