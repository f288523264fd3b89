//! Places the second part of a purchase, which the checkout or staff have split off, and keeps the price of its delivery right.

use super::{OrderLookupError, OrderService};
use domain::customer::SealedCustomer;
use domain::event::EventKind;
use domain::order::{Order, Purchase};
use domain::{OperatorName, Problem, ProblemKind};
use order_rules::delays::delivery_for_rest;
use order_rules::tasks::{Task, tasks};

impl OrderService {
    /// Does the tasks about second orders at once, and returns the order. The outbox repeats what fails.
    pub async fn follow_second_orders(&self, order: &Order) -> Order {
        let task =
            tasks(order).into_iter().find(|(task, _)| matches!(task, Task::PlaceLaterOrder | Task::PassDeliveryOn));
        let Some((task, _)) = task else { return order.clone() };
        Box::pin(self.do_task(order, task)).await.unwrap_or_else(|_| order.clone())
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
        let second = self.orders.buy(&purchase).await.map_err(|error| Problem::from(&error))?.order;
        self.queues.after_sale(&second).await;
        Ok(())
    }

    /// Lets the second part of a cancelled order cost the delivery, unless its customer has been asked to pay already.
    pub(super) async fn pass_delivery_on(&self, first: &Order) -> Result<(), Problem> {
        let Some(price) = delivery_for_rest(first) else { return Ok(()) };
        let second = self.orders.order(first.split_id()).await?.order;
        match self.orders.add_event(&second, EventKind::DeliveryInherited(price), OperatorName::default()).await {
            Err(problem) if problem.kind != ProblemKind::OrderChanged => Err(problem),
            Ok(_) | Err(_) => Ok(()),
        }
    }
}
