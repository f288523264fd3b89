//! Staff record payments, refunds and returned books. `domain::booking` computes what remains open.

use super::OrderService;
use domain::booking::{Booking, Direction, Method};
use domain::event::{EventKind, Return};
use domain::gift_card::CardKey;
use domain::order::Order;
use domain::{OperatorName, Problem, ProblemKind};
use order_rules::balances::card_return;
use order_rules::events::payment_amounts;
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

    /// Records the payment of the whole amount, without a method. A form that is sent twice counts once.
    pub async fn mark_paid(&self, order: &Order, cents: u64, by: &OperatorName) -> Result<Order, Problem> {
        if order
            .valid_bookings(Direction::Payment)
            .any(|one| one.booking.method.is_none() && one.booking.cents == cents)
        {
            return Ok(order.clone());
        }
        let cents = payment_amounts(order).into_iter().find(|amount| *amount == cents).ok_or_else(outdated)?;
        self.record_booking(order, next_booking(order, Direction::Payment, cents), by).await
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

    /// Records the refund that is due, without a method. `total_cents` includes the earlier ones, so a form that is sent twice
    /// counts once.
    pub async fn mark_refunded(&self, order: &Order, total_cents: u64, by: &OperatorName) -> Result<Order, Problem> {
        let mut totals = order.valid_bookings(Direction::Refund).scan(0, |total, one| {
            *total += one.booking.cents;
            Some(*total)
        });
        if totals.any(|total| total == total_cents) {
            return Ok(order.clone());
        }
        if total_cents != order.refunded_cents() + order.refund_due_cents() {
            return Err(outdated());
        }
        self.record_booking(order, next_booking(order, Direction::Refund, order.refund_due_cents()), by).await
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

fn next_booking(order: &Order, direction: Direction, cents: u64) -> Booking {
    Booking { before: order.bookings().len(), direction, cents, method: None, form: None }
}

fn left_to_provider(direction: Direction) -> Problem {
    let detail = match direction {
        Direction::Payment => {
            "This order is to be paid online, and only the provider can confirm payment: nothing was recorded."
        }
        Direction::Refund => "This money goes back to the customer's card automatically: nothing was recorded.",
    };
    Problem::definite(409, ProblemKind::StepNotAllowed, detail)
}

fn outdated() -> Problem {
    Problem::definite(409, ProblemKind::OrderChanged, "This amount is not due: nothing was recorded.")
}
