//! A released order has days to be paid, and so has one with a payment link from staff. But a provider's session lasts a day at
//! most. So that time has *rounds*, each with a session, a reference and a key of its own.
//!
//! The rounds follow from the release or the sale alone, so lost events are found again. One begins only after the provider has ended the one
//! before, so at most one can be paid.

use domain::MINUTE_MS;
use domain::draw::BalanceEvent;
use domain::event::EventKind;
use domain::online_payment::{PAYMENT_WINDOW_MS, PaymentEvent};
use domain::order::Order;

pub const ROUND_MS: u64 = 12 * domain::HOUR_MS;

/// Whether the order is paid in rounds.
pub fn apply_to(order: &Order) -> bool {
    start_ms(order).is_some()
}

fn start_ms(order: &Order) -> Option<u64> {
    // The release of a prepaid order must begin no round: a new key at the provider could charge the customer again.
    if order.is_paid_on_arrival() { Some(order.release()?.0) } else { order.terms.as_ref()?.payment_link_ms }
}

/// The end of the first round that is not known to be over, in Unix milliseconds; `None` for an order without rounds. They are
/// counted back from the deadline, and the first one has at least an hour.
pub fn current_ms(order: &Order) -> Option<u64> {
    let start_ms = start_ms(order)?;
    let deadline_ms = order.pay_by_ms()?;
    let ended = order.payment_events().filter_map(|event| match event {
        PaymentEvent::RoundEnded(end_ms) => Some(end_ms.saturating_add(1)),
        _ => None,
    });
    let earliest_ms = ended.fold(start_ms + PAYMENT_WINDOW_MS, u64::max);
    Some(deadline_ms - deadline_ms.saturating_sub(earliest_ms) / ROUND_MS * ROUND_MS)
}

/// The time at which the order's present session ends, in Unix milliseconds.
pub fn session_end_ms(order: &Order) -> Option<u64> {
    current_ms(order).or_else(|| order.pay_by_ms())
}

/// Whether another round could begin at this time, in Unix milliseconds. Its session must not last longer than a day.
pub fn can_end_early(order: &Order, now_ms: u64) -> bool {
    current_ms(order).is_some_and(|end_ms| Some(end_ms) < order.pay_by_ms() && end_ms + MINUTE_MS < now_ms + ROUND_MS)
}

/// Whether a gift card has paid a part since the last page was opened. If that page is paid all the same, the card gets a refund.
pub(super) fn is_page_outdated(order: &Order) -> bool {
    let latest = order.events.iter().rev().find_map(|event| match &event.kind {
        EventKind::Online(event) => matches!(**event, PaymentEvent::Opened(_)).then_some(false),
        EventKind::Balance(event) => matches!(**event, BalanceEvent::Drawn(draw) if draw.key.form != 0).then_some(true),
        _ => None,
    });
    latest == Some(true)
}
