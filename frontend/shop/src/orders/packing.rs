//! Staff pack, ship or cancel an order. The catalog that sold it decides (`crates/stock/src/fulfil.rs`).

use super::OrderService;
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
        // If the lines have changed, the parcel may contain a book that the customer no longer wants.
        let has_other_lines = step.shown_lines.is_some_and(|lines| lines != lines_to_pack(step.order));
        if has_other_lines || step.shown_copies.is_some_and(|copies| copies != copies_to_pack(step.order)) {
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
