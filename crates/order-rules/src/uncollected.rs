//! Uncollected orders: the customer is reminded, and an unpaid order lapses.
//!
//! The days are those in the order's terms. A lapse is a cancellation at the catalog that sold the order. That catalog also
//! decides the handover, so an order never has both.

use crate::advance_payment::{CLOCK_MARGIN_MS, reversal_grace_ends_ms, was_unpaid_at};
use domain::event::EventKind;
use domain::order::Order;
use domain::{DAY_MS, Fulfilment};

/// When a collection was packed, in Unix milliseconds. `None` also if staff keep it, or the customer has withdrawn from it.
fn waits_since_ms(order: &Order) -> Option<u64> {
    let is_wanted = order.lines.iter().any(|line| order.wanted_units(line.item) > 0);
    let waits = !order.is_delivery() && is_wanted && !order.has_event(&EventKind::Kept);
    let packed = order.advances.iter().filter(|step| step.to == Fulfilment::Packed);
    packed.map(|step| step.at_ms).min().filter(|_| waits)
}

/// The time from which the customer is to be reminded, in Unix milliseconds; `None` once that is done.
pub fn reminder_ms(order: &Order) -> Option<u64> {
    let follow_up = order.terms.as_ref()?.follow_up;
    let days = follow_up.reminder_days.filter(|days| follow_up.lapse_days.is_none_or(|last| *days <= last))?;
    let is_open = order.fulfilment() == Fulfilment::Packed && !order.has_event(&EventKind::Reminded);
    let since_ms = waits_since_ms(order).filter(|_| is_open && order.has_email_address())?;
    Some(since_ms + u64::from(days) * DAY_MS)
}

/// The end of the time for the collection, in Unix milliseconds. It is on the day after the last one, in every time zone.
pub fn deadline_ms(order: &Order) -> Option<u64> {
    let days = order.terms.as_ref()?.follow_up.lapse_days?;
    let regular_ms = waits_since_ms(order)? + (u64::from(days) + 1) * DAY_MS;
    // An outage can delay the reminder. The customer then still has a day.
    let reminders = order.events.iter().filter(|event| event.kind == EventKind::Reminded);
    Some(reminders.map(|event| event.at_ms + DAY_MS).fold(regular_ms, u64::max))
}

/// The time from which the order is to be cancelled, in Unix milliseconds. An order with any payment but a gift card has none.
pub fn lapse_ms(order: &Order) -> Option<u64> {
    let is_unpaid = !order.holds_other_money() && order.payment_due_cents() > 0;
    let deadline_ms = deadline_ms(order).filter(|_| order.fulfilment() == Fulfilment::Packed && is_unpaid)?;
    Some(reversal_grace_ends_ms(order).fold(deadline_ms + CLOCK_MARGIN_MS, u64::max))
}

/// Whether the order was cancelled after its last day, with nothing paid until then.
pub fn has_lapsed(order: &Order) -> bool {
    let cancelled_ms = order.reached_ms();
    order.fulfilment() == Fulfilment::Cancelled
        && deadline_ms(order).is_some_and(|deadline_ms| deadline_ms <= cancelled_ms)
        && was_unpaid_at(order, cancelled_ms)
}
