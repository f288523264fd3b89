//! Moves the delivery charge between the parts of a split order. `order_rules::split_delivery` decides.

use crate::order_reader::OrderLookupError;
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, Problem};
use order_rules::split_delivery::{can_inherit, heir, pending_charge, previous_part};
use tier_clients::orders::Orders;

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

pub(crate) async fn later_parts(orders: &Orders, order: &Order) -> Result<Vec<Order>, OrderLookupError> {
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
