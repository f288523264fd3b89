//! Staff pack, ship or cancel an order. The catalog that sold it decides (`crates/stock/src/fulfil.rs`).

use super::OrderService;
use crate::settings::ShopSettings;
use domain::booking::Booking;
use domain::calendar::{Date, add_days};
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, OperatorName, Problem, ProblemKind};

/// A step that a member of staff takes on the page of an order.
#[derive(Clone, Copy)]
pub struct StaffStep<'a> {
    /// The order.
    pub order: &'a Order,
    /// The [`lines_to_pack`] that the page showed. Forms of earlier versions send only these.
    pub shown_lines: Option<usize>,
    /// The [`copies_to_pack`] that the page showed.
    pub shown_copies: Option<u32>,
    /// The member of staff.
    pub by: &'a OperatorName,
}

impl StaffStep<'_> {
    /// If the lines have changed, the parcel may contain a book that the customer no longer wants.
    fn has_other_lines(self) -> bool {
        self.shown_lines.is_some_and(|lines| lines != lines_to_pack(self.order))
            || self.shown_copies.is_some_and(|copies| copies != copies_to_pack(self.order))
    }
}

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl OrderService {
    /// Brings an order into another state, and returns it.
    pub async fn advance_order(&self, step: StaffStep<'_>, to: Fulfilment) -> Result<Order, Problem> {
        let order = match to {
            Fulfilment::Packed => self.pack_order(step).await,
            Fulfilment::Shipped => self.ship_order(step).await,
            Fulfilment::Cancelled => self.cancel_order(step).await,
            // No step leads back, so the catalog changes nothing.
            Fulfilment::Placed => self.take_step(step, to).await,
        }?;
        self.do_visible_tasks(&order).await;
        Ok(order)
    }

    /// Records the payment of what is open, and marks the order as handed over. After a failure in between, the same call does
    /// the rest.
    pub async fn hand_over_against(&self, step: StaffStep<'_>, payment: Booking) -> Result<Order, Problem> {
        let is_repetition = step.order.has_event(&EventKind::Booked(payment));
        let is_as_shown =
            step.order.fulfilment() == Fulfilment::Packed && payment.cents == step.order.payment_due_cents();
        if step.has_other_lines() || !(is_repetition || is_as_shown) {
            return Err(Problem::definite(409, ProblemKind::OrderChanged, ""));
        }
        let order = self.record_booking(step.order, payment, step.by).await?;
        self.advance_order(StaffStep { order: &order, ..step }, Fulfilment::Shipped).await
    }

    /// Marks an order as packed. Its invoice is then due, and a customer who collects it gets a mail.
    async fn pack_order(&self, step: StaffStep<'_>) -> Result<Order, Problem> {
        self.take_step(step, Fulfilment::Packed).await
    }

    /// Marks an order as sent or handed over.
    async fn ship_order(&self, step: StaffStep<'_>) -> Result<Order, Problem> {
        self.take_step(step, Fulfilment::Shipped).await
    }

    /// Cancels an order and puts its copies on sale again. An invoice gets a credit note.
    async fn cancel_order(&self, step: StaffStep<'_>) -> Result<Order, Problem> {
        let order = self.take_step(step, Fulfilment::Cancelled).await?;
        // The catalogs push the new stock too, but this is sooner.
        order.lines.iter().for_each(|line| drop(self.browse.refill(line.item)));
        Ok(order)
    }

    async fn take_step(&self, step: StaffStep<'_>, to: Fulfilment) -> Result<Order, Problem> {
        if step.has_other_lines() {
            return Err(Problem::definite(409, ProblemKind::OrderChanged, ""));
        }
        Ok(self.orders.advance_order(step.order.number, to, step.by).await?.order)
    }
}

/// Returns the number of copies that the customer still wants. Forms send it back, so that staff notice a change while they pack.
pub fn copies_to_pack(order: &Order) -> u32 {
    order.lines.iter().map(|line| order.wanted_units(line.item)).sum()
}

/// Returns the number of lines of which the customer still wants a copy.
pub fn lines_to_pack(order: &Order) -> usize {
    order.lines.iter().filter(|line| order.wanted_units(line.item) > 0).count()
}

/// Whether the customer has withdrawn from all books before they left the shop.
pub fn awaits_cancellation(order: &Order) -> bool {
    order.fulfilment().next().contains(&Fulfilment::Cancelled) && lines_to_pack(order) == 0
}

/// Returns the day until which the shop keeps an order that is ready for collection; `None` for any other.
pub fn last_day_to_collect(settings: &ShopSettings, order: &Order) -> Option<Date> {
    let is_ready = order.fulfilment() == Fulfilment::Packed && !order.is_delivery();
    is_ready.then(|| add_days(settings.zone().day(order.reached_ms()), settings.collection_days().into()))
}
