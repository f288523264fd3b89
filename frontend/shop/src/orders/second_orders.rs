//! Places the second part of a purchase, which the checkout or staff have split off.

use super::OrderService;
use crate::order_reader::OrderLookupError;
use domain::Problem;
use domain::customer::SealedCustomer;
use domain::order::{Order, Purchase};
use order_rules::long_waits::is_later_order_due;
use order_rules::tasks::Task;
use order_rules::waiting::is_releasable;

impl OrderService {
    /// Places the later order of a checkout at once, and returns the order. The outbox repeats what fails.
    pub async fn place_later_order(&self, order: &Order) -> Order {
        if !is_later_order_due(order) {
            return order.clone();
        }
        Box::pin(self.do_task(order, Task::PlaceLaterOrder)).await.unwrap_or_else(|_| order.clone())
    }

    /// Whether a complete order is not released, because the customer has yet to get their first payment for its books back.
    pub async fn awaits_refund_of_first_part(&self, order: &Order) -> bool {
        is_releasable(order) && self.queues.is_paid_for_elsewhere(order).await.unwrap_or(false)
    }

    pub(super) async fn place_second_order(
        &self,
        first: &Order,
        purchase: fn(&Order, SealedCustomer) -> Option<Purchase>,
    ) -> Result<(), Problem> {
        // A copy of the data, because each order erases its own.
        let sender = self.sender_of(first).await?;
        let customer = self.reader.customer(first).await;
        let customer = customer.map(|customer| self.customers.seal_with_sender(&customer, sender.as_deref()));
        let purchase = customer.and_then(|customer| purchase(first, customer)).ok_or(OrderLookupError::Unreachable)?;
        let second =
            self.orders.buy(&purchase, std::time::Instant::now()).await.map_err(|error| Problem::from(&error))?.order;
        self.queues.after_sale(&second).await;
        Ok(())
    }
}
