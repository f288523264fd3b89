//! Orders that are paid in advance, by transfer or online: they are packed only after the payment, and lapse without one.
//!
//! How an order is paid by bank transfer:
//!
//! 1. `frontend/settings/src/accepted_payments.rs` decides the payment method, and gives the order's terms a deadline. This module
//!    reads that deadline, and the order tier refuses to pack the order while money is due.
//! 2. Staff record each payment as a *booking* (`frontend/desk/src/orders/bookings.rs`). A booking states how many bookings came
//!    before it, so a repeated one counts only once.
//! 3. If nothing has been paid, the task `Lapse` falls due after the deadline. `order/src/lapse.rs` checks again and cancels the
//!    order, while new bookings for that order wait. A payment that a disconnected replica has recorded can arrive too late, and is
//!    then refunded.
//!
//! An order that is not collected lapses in the same way (`uncollected.rs`).

use crate::{balances, online_payment};
use domain::billing::signed;
use domain::event::{Mail, MailOutcome};
use domain::order::Order;
use domain::{DAY_MS, Fulfilment, MINUTE_MS};

/// Delay of a lapse. The catalog stamps the cancellation by its own clock, and [`has_lapsed`] needs that after the deadline.
pub(crate) const CLOCK_MARGIN_MS: u64 = MINUTE_MS;
/// Time in which staff can record the right amount after they have reversed a wrong one.
const REVERSAL_GRACE_MS: u64 = DAY_MS;

/// The end of the time for the payment, in Unix milliseconds; `None` unless the order is paid in advance, and that is due.
pub fn deadline_ms(order: &Order) -> Option<u64> {
    order.pay_by_ms()
}

/// Whether the order can't be packed because money is missing.
pub fn is_awaited(order: &Order) -> bool {
    if order.is_paid_online() && !order.is_paid_in_shop() {
        return online_payment::is_awaited(order);
    }
    deadline_ms(order).is_some() && order.fulfilment() == Fulfilment::Placed && order.payment_due_cents() > 0
}

/// Whether the deadline no longer applies, because a count missed a copy after the customer was asked to pay. A customer who pays for
/// books that have yet to come is asked whether or not they are here.
pub fn is_deadline_lifted(order: &Order) -> bool {
    !order.lacks_release()
        && order.advances.iter().any(|step| step.shortage().is_some() && order.due_since_ms() <= step.at_ms)
}

/// The time from which the order is to be cancelled, in Unix milliseconds.
///
/// An order with a part payment has none. The rest may be a bank's fee, and a cancellation needs a refund, so staff decide.
/// They also do if no mail has told the customer that the awaited books are here.
pub fn lapse_ms(order: &Order) -> Option<u64> {
    if order.is_paid_online() {
        return online_payment::is_overdue(order).then_some(0);
    }
    let deadline_ms = deadline_ms(order)?;
    let is_untold =
        order.payment_release().is_some() && order.mail_outcome(Mail::Arrived) != Some(MailOutcome::Accepted);
    // What such an order owes comes from a later correction.
    let was_paid_by_cards = order.checkout_card_cents() > 0 && order.sold_cents() == 0;
    if is_untold
        || was_paid_by_cards
        || balances::awaits_draws(order)
        || is_deadline_lifted(order)
        || !is_awaited(order)
        || order.holds_other_money()
    {
        return None;
    }
    Some(reversal_grace_ends_ms(order).fold(deadline_ms + CLOCK_MARGIN_MS, u64::max))
}

/// The times until which staff can replace each reversed booking, in Unix milliseconds.
pub(crate) fn reversal_grace_ends_ms(order: &Order) -> impl Iterator<Item = u64> {
    order.bookings().into_iter().filter_map(|one| one.reversed_ms).map(|ms| ms + REVERSAL_GRACE_MS)
}

/// Whether the order was cancelled after its deadline, with nothing paid until then.
pub fn has_lapsed(order: &Order) -> bool {
    if is_deadline_lifted(order) {
        return false;
    }
    if order.is_paid_online() {
        return online_payment::has_lapsed(order);
    }
    let cancelled_ms = order.reached_ms();
    order.fulfilment() == Fulfilment::Cancelled
        && deadline_ms(order).is_some_and(|deadline_ms| deadline_ms <= cancelled_ms)
        && was_unpaid_at(order, cancelled_ms)
}

/// Whether the order cost more than its gift cards paid, and the shop had none of that at this time, in Unix milliseconds.
pub(crate) fn was_unpaid_at(order: &Order, at_ms: u64) -> bool {
    let earlier = order.bookings().into_iter().filter(|one| one.at_ms <= at_ms);
    let valid = earlier.filter(|one| one.reversed_ms.is_none_or(|reversed_ms| reversed_ms > at_ms));
    let (of_cards, others): (Vec<_>, Vec<_>) = valid.partition(|one| one.draw.is_some());
    // The cancellation itself refunds the cards, and the clock of that refund may be behind.
    let card_cents: i64 = of_cards.iter().map(|one| one.booking.takings().max(0)).sum();
    signed(order.total_cents()) > card_cents && others.iter().map(|one| one.booking.takings()).sum::<i64>() <= 0
}
