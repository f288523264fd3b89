//! Tells how a cancellation moves the delivery charge to a later part of a split order.

use super::OrderService;
use crate::order_reader::OrderLookupError;
use crate::stock::split_delivery::later_parts;
use domain::order::Order;
use domain::{Fulfilment, Problem};
use order_rules::split_delivery::{Canceller, charge_to_move, part_after_move};
use text::Texts;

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
