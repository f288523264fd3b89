//! Decides which part of an order that staff have split carries the delivery charge, and how high that is.
//!
//! Each split or replacement adds a part to the end of a chain. Only one part carries the charge, at first the original order. If that
//! part is cancelled, the charge moves to its *heir*: the next part that was not yet invoiced, paid or asked for. Without an heir,
//! nobody pays. The amount stays the same, unless the customer has cancelled: then the tariff applies again, as in any order.
//!
//! The move is an event of the heir, so pages, mails, documents and the API find the charge in [`Order::ordered`].

use crate::events::with_event;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::{Fulfilment, MINUTE_MS, Money, OrderNumber};

/// A cancellation that comes this long after the customer's request has another cause.
const MAX_ANSWER_MS: u64 = 10 * MINUTE_MS;

/// At whose wish a part is cancelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Canceller {
    Customer,
    /// Staff, a program or a deadline.
    Shop,
}

impl Canceller {
    /// The shop, unless the order records that the customer wants none of its books.
    pub fn from_order(order: &Order) -> Self {
        let has_withdrawn = order.lines.iter().all(|line| order.wanted_units(line.item) == 0);
        // The customer's request is recorded first. It then fails if staff have just packed the order, or if the catalog is down.
        let is_answered = |at_ms: u64| {
            order.fulfilment() == Fulfilment::Cancelled
                && order.reached_ms() < at_ms + MAX_ANSWER_MS
                && order.advances.iter().all(|step| step.to != Fulfilment::Packed)
        };
        let request = order.events.iter().find(|event| event.kind == EventKind::Stepped(Fulfilment::Cancelled));
        let has_cancelled = request.is_some_and(|request| request.by.is_anonymous() && is_answered(request.at_ms));
        if has_withdrawn || has_cancelled { Self::Customer } else { Self::Shop }
    }
}

/// The charge with which the next part is placed. Only the replacement of a whole order has one from the start.
pub(crate) fn charge_of_next_part(order: &Order) -> Money {
    // Withdrawn copies count too: their order stays open, and staff can undo the withdrawal.
    let remaining = |item| {
        let moved = order.split_lines().iter().find(|line| line.item == item);
        moved.map_or(order.open_units(item), |line| line.remaining)
    };
    let stays_open = order.lines.iter().any(|line| remaining(line.item) > 0);
    if stays_open { Money::default() } else { order.ordered().delivery }
}

/// The charge that the cancellation of this part leaves to the later ones; `None` if it leaves none.
pub fn charge_to_move(order: &Order, canceller: Canceller) -> Option<Money> {
    if !order.has_moved_copies() || order.fulfilment() == Fulfilment::Shipped {
        return None;
    }
    let charge = match canceller {
        Canceller::Shop => order.ordered().delivery,
        Canceller::Customer => {
            let lines: Vec<_> = order.lines.iter().map(|line| Remainder::nothing(line.item)).collect();
            order.with_cancellation(&lines).ordered().delivery
        }
    };
    (!charge.is_zero()).then_some(charge)
}

/// The charge that a cancelled part still has to pass on.
pub fn pending_charge(order: &Order) -> Option<Money> {
    if order.fulfilment() != Fulfilment::Cancelled || order.has_event(&EventKind::DeliveryPassedOn) {
        return None;
    }
    charge_to_move(order, Canceller::from_order(order))
}

/// The part from which staff have split this one. An order that the checkout has split off has a delivery of its own.
pub fn previous_part(order: &Order) -> Option<OrderNumber> {
    order.split_origin().filter(|origin| !origin.is_from_checkout).map(|origin| origin.number)
}

/// Whether a part can still take the charge over.
pub fn can_inherit(order: &Order) -> bool {
    let is_price_final = order.invoice().is_some() || order.pay_by_ms().is_some() || order.paid_cents() > 0;
    previous_part(order).is_some() && order.fulfilment() == Fulfilment::Placed && !is_price_final
}

fn has_charge(order: &Order) -> bool {
    !order.ordered().delivery.is_zero()
}

/// The part that is to get the charge of `order`; `None` if none can, or if the charge has moved already.
pub fn heir<'a>(order: &Order, later_parts: &'a [Order]) -> Option<&'a Order> {
    if order.has_event(&EventKind::DeliveryPassedOn) || later_parts.iter().any(has_charge) {
        return None;
    }
    later_parts.iter().find(|part| can_inherit(part))
}

/// The part that carries the `charge` of `order` after the move, with its new amounts.
pub fn part_after_move(order: &Order, later_parts: &[Order], charge: Money) -> Option<Order> {
    match heir(order, later_parts) {
        Some(heir) => Some(with_event(heir, EventKind::DeliveryInherited(charge))),
        None => later_parts.iter().find(|part| has_charge(part) && part.fulfilment() != Fulfilment::Cancelled).cloned(),
    }
}
