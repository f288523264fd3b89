//! Orders for which a visitor has paid nothing: what they hold, and when staff can cancel them as fakes.
//!
//! A fake order names another person's mailbox, or none that exists. So it sends no mail from the moment when staff mark it.

use domain::Fulfilment;
use domain::event::EventKind;
use domain::online_payment::PaymentEvent;
use domain::order::Order;

/// The unpaid orders of a shop are unusual if they hold this part of its copies: a quarter.
const UNUSUAL_PART: u64 = 4;
/// Fewer copies than this are never unusual.
const MIN_UNUSUAL_COPIES: u64 = 20;

/// The copies that an order holds or awaits, unless it is paid or closed.
pub fn unpaid_copies(order: &Order) -> u32 {
    let is_open = matches!(order.fulfilment(), Fulfilment::Placed | Fulfilment::Packed);
    let is_paid = has_real_payment(order) && order.payment_due_cents() == 0;
    if is_open && !is_paid { order.open_lines().map(|line| line.quantity.units()).sum() } else { 0 }
}

/// Whether so many copies in unpaid orders are an unusual share of the stock, beside those that are still for sale.
pub const fn is_unusual_share(held: u64, for_sale: u64) -> bool {
    held >= MIN_UNUSUAL_COPIES && held * UNUSUAL_PART >= held + for_sale
}

/// Whether staff can cancel an order as a fake. A customer who has paid, or was told that the books are ready, has to get a mail.
pub fn may_be_fake(order: &Order) -> bool {
    order.fulfilment() == Fulfilment::Placed && !has_real_payment(order) && !order.is_counter_sale()
}

/// Whether an order sends no mail. If it is paid or packed before its cancellation succeeds, it was a real one after all.
pub fn is_fake(order: &Order) -> bool {
    order.has_event(&EventKind::MarkedFake)
        && !has_real_payment(order)
        && order.advances.iter().all(|step| step.to != Fulfilment::Packed)
}

/// While a shop has the provider's test key, any visitor can pay with a test card.
fn has_real_payment(order: &Order) -> bool {
    let is_real_charge = |event: &PaymentEvent| matches!(event, PaymentEvent::Charged(charge) if !charge.is_test);
    order.paid_cents() > 0
        && (order.has_payment_by_hand() || order.card_held_cents() > 0 || order.payment_events().any(is_real_charge))
}
