//! Decides which mails the shop itself gets about an order.
//!
//! Each needs a request, which only a shop that wants mails makes: in the terms of a new order, or as an event before a
//! cancellation or a withdrawal. The mail is due once that has happened. So a crash in between loses none, and nothing is mailed
//! about the time before the owner asked for it.

use domain::Fulfilment;
use domain::event::EventKind;
use domain::follow_up::ShopMail;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::withdrawal::Withdrawal;

/// The mail about a cancellation that would leave these copies.
pub fn for_cancellation(order: &Order, remainders: &[Remainder]) -> ShopMail {
    ShopMail::Cancelled(open_copies(&order.with_cancellation(remainders)))
}

/// The mail about the next withdrawal.
pub fn for_withdrawal(order: &Order) -> ShopMail {
    ShopMail::Withdrawn(withdrawals(order).count())
}

/// The withdrawal that [`ShopMail::Withdrawn`] names, with its time in Unix milliseconds.
pub fn withdrawal(order: &Order, before: usize) -> Option<(u64, &Withdrawal)> {
    withdrawals(order).nth(before)
}

/// The mail that is to be sent next.
pub(super) fn next(order: &Order) -> Option<ShopMail> {
    let placed = order.terms.as_ref().filter(|terms| terms.follow_up.mails_shop).map(|_| ShopMail::Placed);
    let requested = order.events.iter().filter_map(|event| match event.kind {
        EventKind::ShopMailRequested(mail) => Some(mail),
        _ => None,
    });
    let is_done =
        |mail| order.events.iter().any(|event| matches!(event.kind, EventKind::ShopMailed(done, _) if done == mail));
    placed.into_iter().chain(requested).find(|mail| has_happened(order, *mail) && !is_done(*mail))
}

fn has_happened(order: &Order, mail: ShopMail) -> bool {
    // Staff have nothing to do for an unpaid order, unless it is paid only when they have got its books.
    let is_unpaid = order.is_paid_online() && order.charges().is_empty() && !order.is_paid_in_shop();
    if is_unpaid && !order.is_paid_on_arrival() || !order.has_checkout_draws() {
        return false;
    }
    match mail {
        ShopMail::Placed => true,
        // A customer can't cancel a packed order, so that request was refused, and staff have cancelled it later.
        ShopMail::Cancelled(0) => {
            order.fulfilment() == Fulfilment::Cancelled
                && order.advances.iter().all(|step| step.to != Fulfilment::Packed)
        }
        ShopMail::Cancelled(remaining) => open_copies(order) <= remaining,
        ShopMail::Withdrawn(before) => withdrawal(order, before).is_some_and(|(_, one)| one.letter_day.is_none()),
    }
}

fn open_copies(order: &Order) -> u32 {
    order.open_lines().map(|line| line.quantity.units()).sum()
}

/// All withdrawals, also undone ones, so that each keeps its position.
fn withdrawals(order: &Order) -> impl Iterator<Item = (u64, &Withdrawal)> {
    order.events.iter().filter_map(|event| match &event.kind {
        EventKind::Withdrawn(withdrawal) => Some((event.at_ms, withdrawal)),
        _ => None,
    })
}
