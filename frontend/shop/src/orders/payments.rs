//! Staff record payments, refunds and returned books. `domain::booking` computes what remains open.

use super::OrderService;
use domain::booking::{Booking, Direction, Method};
use domain::event::{EventKind, Return};
use domain::gift_card::CardKey;
use domain::order::Order;
use domain::{OperatorName, Problem, ProblemKind};
use order_rules::balances::card_return;
use order_rules::online_payment;

impl OrderService {
    /// Records a payment or a refund. A payment in full issues the invoice, if the order has none yet.
    pub async fn record_booking(&self, order: &Order, booking: Booking, by: &OperatorName) -> Result<Order, Problem> {
        if !online_payment::takes_booking(order, booking.direction) && !order.has_event(&EventKind::Booked(booking)) {
            return Err(left_to_provider(booking.direction));
        }
        // An order that was placed at an order replica has no rates, and no invoice that would bring them.
        if order.terms.is_none() && order.taxes().rates.is_empty() {
            self.documents.assess(order).await?;
        }
        self.record_for_staff(order, EventKind::Booked(booking), by).await
    }

    /// Takes a booking back as a slip. Its mail is not sent, if it is still in the outbox.
    pub async fn reverse_booking(&self, order: &Order, booking: Booking, by: &OperatorName) -> Result<Order, Problem> {
        let mut order = order.clone();
        if booking.method == Some(Method::StoreCredit) {
            order = Box::pin(self.revoke_card(&order, CardKey::from_booking(booking), by)).await?;
        }
        self.record_for_staff(&order, EventKind::Reversed(booking), by).await
    }

    /// Records that books came back. Copies for the shelf go on sale again, and credited ones get a credit note.
    /// A gift card is taken back first, and always refunded.
    pub async fn record_return(&self, order: &Order, copies: Return, by: &OperatorName) -> Result<Order, Problem> {
        if order.buys_gift_card() {
            let order = Box::pin(self.revoke_card(order, CardKey::BOUGHT, by)).await?;
            return self.record_for_staff(&order, EventKind::Returned(card_return()), by).await;
        }
        self.record_for_staff(order, EventKind::Returned(copies), by).await
    }

    pub(super) async fn record_for_staff(
        &self,
        order: &Order,
        event: EventKind,
        by: &OperatorName,
    ) -> Result<Order, Problem> {
        let order = self.orders.add_event(order, event, by.clone()).await?;
        self.do_visible_tasks(&order).await;
        Ok(order)
    }
}

fn left_to_provider(direction: Direction) -> Problem {
    let detail = match direction {
        Direction::Payment => {
            "This order is to be paid online, and only the provider can confirm payment: nothing was recorded."
        }
        Direction::Refund => "This money goes back to the customer's card automatically: nothing was recorded.",
    };
    Problem::definite(ProblemKind::StepNotAllowed, detail)
}
