//! Moves the delivery charge between the parts of a split order, and tells of that. `order_rules::split_delivery` decides.

use super::{OrderLookupError, OrderService};
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, OperatorName, Problem};
use order_rules::split_delivery::{
    Canceller, can_inherit, charge_to_move, heir, part_after_move, pending_charge, previous_part,
};
use text::Texts;
use tier_clients::orders::Orders;

impl OrderService {
    /// Returns the sentence about what the cancellation of an order does, or would do, to the price of a later part.
    pub async fn delivery_note(
        &self,
        texts: Texts,
        order: &Order,
        canceller: Canceller,
    ) -> Result<Option<String>, Problem> {
        let Some(charge) = charge_to_move(order, canceller) else { return Ok(None) };
        let later_parts = match later_parts(&self.orders, order).await {
            Err(OrderLookupError::Unknown) => return Ok(None),
            result => result?,
        };
        let Some(part) = part_after_move(order, &later_parts, charge) else { return Ok(None) };
        let price = texts.money(part.ordered().delivery.cents().into(), &self.currency);
        let total = texts.money(part.total_cents(), &self.currency);
        Ok(Some(if order.fulfilment() == Fulfilment::Cancelled {
            texts.waiting().delivery_moved(price, part.number.short(), total)
        } else {
            texts.waiting().delivery_would_move(price, part.number.short(), total)
        }))
    }
}

/// Moves the charge of a cancelled order to its heir, if that is still to be done. Returns the order.
pub(crate) async fn pass_on(orders: &Orders, order: &Order) -> Result<Order, Problem> {
    let Some(charge) = pending_charge(order) else { return Ok(order.clone()) };
    let later_parts = later_parts(orders, order).await?;
    if let Some(heir) = heir(order, &later_parts) {
        // An heir that has just changed refuses, and the next attempt chooses again.
        orders.add_event(heir, EventKind::DeliveryInherited(charge), OperatorName::default()).await?;
    }
    orders.add_event(order, EventKind::DeliveryPassedOn, OperatorName::default()).await
}

/// Finishes the moves of the earlier parts of an order. This has to succeed before a step that makes the order's price final.
pub(crate) async fn finish_moves(orders: &Orders, order: &Order) -> Result<(), Problem> {
    let mut previous = previous_part(order).filter(|_| can_inherit(order));
    while let Some(number) = previous {
        let part = match orders.numbered(number).await {
            // A part that was lost with a disk must not hold up the others.
            Err(OrderLookupError::Unknown) => break,
            result => result?.order,
        };
        pass_on(orders, &part).await?;
        previous = previous_part(&part);
    }
    Ok(())
}

async fn later_parts(orders: &Orders, order: &Order) -> Result<Vec<Order>, OrderLookupError> {
    let mut parts = Vec::new();
    loop {
        let last = parts.last().unwrap_or(order);
        if !last.has_moved_copies() {
            return Ok(parts);
        }
        match orders.order(last.split_id()).await {
            // No part is placed after an erasure.
            Err(OrderLookupError::Unknown) if last.has_event(&EventKind::Erased) => return Ok(parts),
            result => parts.push(result?.order),
        }
    }
}
