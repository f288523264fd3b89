//! Orders that are paid online. The sale commits first, and the provider alone decides between paid and too late.
//!
//! This file says what an order waits for. [`steps`] decides the calls of the provider; frontends make them, and
//! `tools/proof` checks them.
//!
//! How an order is paid online (`docs/design/decisions/0021`):
//!
//! 1. The sale commits as usual, with a deadline in its terms. From then on, the order has the task `Collect`.
//! 2. `frontend/shop/src/orders/online_payment.rs` does that task: at once when the order's page is opened, and every 15 seconds
//!    from the outbox. `crates/payments` makes the calls. Its idempotency keys must keep their format, or a call that is
//!    repeated after an update could charge a customer twice.
//! 3. Each response from the provider becomes an event (`crates/domain/src/online_payment.rs`). A charge counts as a booking, and
//!    allows packing. An expired session makes the order due to lapse.
//! 4. While the shop holds more money than the order is worth, the task `Refund` refunds the difference.
//! 5. A *review* reads the payment's refunds and disputes before the books leave, and again as a task for as long as they can
//!    change (`online_payment/review.rs`).
//!
//! `tools/proof/src/payments.rs` runs these steps in every possible sequence. If you change the frontend's code in step 2, make the
//! same change in `tools/proof/src/payments/frontend.rs`.

pub mod review;
pub mod rounds;
pub mod steps;

use crate::{advance_payment, balances};
use domain::Fulfilment;
use domain::booking::Direction;
use domain::event::{Event, EventKind};
use domain::online_payment::{Charge, DisputeState, Ending, Obstacle, OnlineRefund, PaymentEvent, ProviderId};
use domain::order::Order;
use std::collections::BTreeSet;

/// The name of the order or its round at the provider, from which the idempotency key of its session follows.
/// It gives no access to the order.
pub fn reference(order: &Order) -> String {
    let name = order.id.without_secret();
    rounds::current_ms(order).map_or_else(|| name.to_string(), |end_ms| format!("{name}-{}", end_ms / 1000))
}

/// Whether the provider has yet to say if the customer paid. A cancellation does not end this: they may be paying right now.
pub fn is_undecided(order: &Order) -> bool {
    let is_result = |event: &PaymentEvent| matches!(event, PaymentEvent::Charged(_) | PaymentEvent::Ended(..));
    order.pending_page().is_some()
        || order.is_paid_online() && !order.is_payment_deferred() && !order.payment_events().any(is_result)
}

/// Whether the order can't be packed because the provider has taken no money.
pub fn is_awaited(order: &Order) -> bool {
    order.is_paid_online()
        && order.fulfilment() == Fulfilment::Placed
        && !order.is_payment_deferred()
        && order.charges().is_empty()
        && !order.is_paid_in_shop()
}

/// Whether the customer can still pay at this time, in Unix milliseconds. The page may not be open yet.
pub fn is_payable(order: &Order, now_ms: u64) -> bool {
    is_awaited(order)
        && is_undecided(order)
        && !balances::awaits_draws(order)
        && advance_payment::deadline_ms(order).is_some_and(|ms| now_ms < ms)
}

/// The address of the payment page while the customer can pay at this time, in Unix milliseconds.
pub fn payment_url(order: &Order, now_ms: u64) -> Option<&str> {
    order
        .pending_page()
        .filter(|page| is_payable(order, now_ms) && page.round_ms.is_none_or(|end_ms| now_ms < end_ms))?
        .url
        .as_deref()
}

/// Whether the order is to be cancelled, because the provider has said that it will never be paid.
pub fn is_overdue(order: &Order) -> bool {
    is_awaited(order) && !is_undecided(order) && !advance_payment::is_deadline_lifted(order)
}

/// Whether the order was cancelled because the customer did not pay in time.
pub fn has_lapsed(order: &Order) -> bool {
    let first_ending = order.payment_events().find_map(|event| match event {
        PaymentEvent::Ended(_, ending) => Some(*ending),
        _ => None,
    });
    let is_late = || advance_payment::deadline_ms(order).is_some_and(|deadline_ms| deadline_ms <= order.reached_ms());
    let has_expired = match first_ending {
        _ if order.is_paid_in_shop() || advance_payment::is_deadline_lifted(order) => false,
        Some(Ending::Lapse) => true,
        // The first record of the lapse may have been lost with a disk.
        Some(Ending::Cancellation) => is_late(),
        Some(Ending::OtherAccount) | None => false,
    };
    has_expired && order.fulfilment() == Fulfilment::Cancelled && order.charges().is_empty() && !is_undecided(order)
}

/// Returns why a refund that is due waits for staff. A doubt comes first, because it could make them pay twice.
pub fn current_obstacle(order: &Order) -> Option<&Obstacle> {
    let obstacles = obstacles(order).into_iter();
    obstacles.max_by_key(|obstacle| matches!(obstacle, Obstacle::Doubt(_))).filter(|_| staff_refund_cents(order) > 0)
}

/// The obstacles to automatic refunds that staff have not cleared, without repetitions.
pub fn obstacles(order: &Order) -> Vec<&Obstacle> {
    let mut obstacles = Vec::new();
    for event in order.payment_events() {
        if let PaymentEvent::RefundStopped(obstacle) = event
            && !is_cleared(order, obstacle)
            && !obstacles.contains(&obstacle)
        {
            obstacles.push(obstacle);
        }
    }
    obstacles
}

fn is_cleared(order: &Order, obstacle: &Obstacle) -> bool {
    order.payment_events().any(|event| matches!(event, PaymentEvent::RefundResumed(cleared) if cleared == obstacle))
}

/// The cents of the refunds that the provider has accepted, and not paid yet. Staff settle those in a former account.
pub fn pending_cents(order: &Order) -> u64 {
    let has_result = |refund: &OnlineRefund| {
        order.payment_events().any(|event| match event {
            PaymentEvent::Refunded(OnlineRefund { id, .. }) | PaymentEvent::RefundStopped(Obstacle::Failure(id)) => {
                *id == refund.id
            }
            PaymentEvent::RefundStopped(obstacle @ Obstacle::Refusal { code, .. }) => {
                code == steps::UNKNOWN_PAYMENT && !is_cleared(order, obstacle)
            }
            _ => false,
        })
    };
    let pending = order.payment_events().filter_map(|event| match event {
        PaymentEvent::RefundPending(refund) if !has_result(refund) => Some(refund),
        _ => None,
    });
    pending.collect::<BTreeSet<_>>().iter().map(|refund| refund.cents).sum()
}

/// The cents that are on their way to the card, or about to be requested; `None` if there are none.
pub fn refund_under_way(order: &Order) -> Option<u64> {
    Some(pending_cents(order) + automatic_refund(order).map_or(0, |(_, cents)| cents)).filter(|cents| *cents > 0)
}

/// The cents that staff have to pay back. There are none until the provider has been asked for its part.
pub fn staff_refund_cents(order: &Order) -> u64 {
    if automatic_refund(order).is_some() { 0 } else { money_refund_cents(order).saturating_sub(pending_cents(order)) }
}

/// The cents that the shop has to pay back other than to gift cards.
fn money_refund_cents(order: &Order) -> u64 {
    order.refund_due_cents() - balances::card_refund_cents(order)
}

/// The cents that the order lacks because of a dispute or a refund made at the provider, also a pending one.
pub fn lost_cents(order: &Order) -> u64 {
    order.lost_cents(pending_cents(order))
}

/// The cents that staff can record without an excess. A payment may replace money that has gone back at the provider.
pub fn bookable_cents(order: &Order, direction: Direction) -> u64 {
    match direction {
        Direction::Payment => order.payment_due_cents() + lost_cents(order),
        Direction::Refund => staff_refund_cents(order),
    }
}

/// Whether the books are still in the shop, and the whole payment for them has gone back.
pub fn is_paid_back(order: &Order) -> bool {
    !order.fulfilment().next().is_empty()
        && lost_cents(order) > 0
        && order.paid_cents() <= order.refunded_cents() + pending_cents(order)
}

/// Whether a refund has failed that the owner made at the provider, and none has followed.
pub fn has_failed_owner_refund(order: &Order) -> bool {
    obstacles(order).iter().any(|obstacle| matches!(obstacle, Obstacle::Failure(_)))
        && order.refund_due_cents() + order.refunded_cents() + pending_cents(order) == 0
}

/// Whether staff should look at the payment before books leave.
pub fn is_in_doubt(order: &Order) -> bool {
    lost_cents(order) > 0
        || is_disputed(order)
        || has_failed_owner_refund(order)
        || balances::unpaid_card_cents(order) > 0
}

/// Whether the customer's bank has yet to decide about the payment.
pub fn is_disputed(order: &Order) -> bool {
    order.disputes().iter().any(|dispute| matches!(dispute.state, DisputeState::Inquiry | DisputeState::Open))
}

/// The charge from which the shop is about to pay back by itself, with the cents.
pub fn automatic_refund(order: &Order) -> Option<(&Charge, u64)> {
    open_refund(order).filter(|_| obstacles(order).is_empty() && !is_won_after_write_off(order))
}

/// Whether staff have credited the order while a dispute was lost, and the shop has won the appeal since. That credit may only
/// have written off the loss, so staff decide about a refund.
fn is_won_after_write_off(order: &Order) -> bool {
    let reports = |event: &Event, state| match &event.kind {
        EventKind::Online(online) => matches!(&**online, PaymentEvent::Disputed(dispute) if dispute.state == state),
        _ => false,
    };
    let is_credit = |event: &Event| matches!(event.kind, EventKind::Credited(_) | EventKind::Returned(_));
    let mut events = order.events.iter();
    events.any(|event| reports(event, DisputeState::Lost))
        && events.any(is_credit)
        && events.any(|event| reports(event, DisputeState::Won))
}

/// The charge from which money has to go back, with the cents.
///
/// Staff decide if an order has two charges. That takes two sales more than a day apart, by replicas that were disconnected
/// for so long.
fn open_refund(order: &Order) -> Option<(&Charge, u64)> {
    let [charge] = order.charges()[..] else { return None };
    let rest = charge.cents.saturating_sub(order.online_refunded_cents());
    let cents = money_refund_cents(order).min(rest).saturating_sub(pending_cents(order));
    (cents > 0).then_some((charge, cents))
}

/// Whether the provider has taken money, and the shop holds more or less than the order is worth, or can't tell. An open order
/// is unsettled too if the payment for one of its gift cards has gone back.
pub fn is_unsettled(order: &Order) -> bool {
    let is_open = || order.refund_due_cents() > 0 || order.payment_due_cents() > 0 || review::awaits_result(order);
    !order.charges().is_empty() && (is_open() || !order.fulfilment().next().is_empty() && is_in_doubt(order))
        || !order.fulfilment().next().is_empty() && balances::unpaid_card_cents(order) > 0
        || lost_session(order).is_some()
}

/// Whether the order is unsettled, or money has gone back that its invoice still includes. A bought gift card has no invoice, and
/// is blocked instead.
pub fn is_uneven(order: &Order) -> bool {
    is_unsettled(order) || lost_cents(order) > 0 && !order.buys_gift_card()
}

/// The session that may have taken real money into a former account, until staff have looked it up there.
pub fn lost_session(order: &Order) -> Option<&ProviderId> {
    let is_looked_up = |session: &ProviderId| order.has_event(&PaymentEvent::LookedUp(session.clone()).into());
    let mut lost = order.payment_events().filter_map(|event| match event {
        PaymentEvent::Ended(session, Ending::OtherAccount) => session.as_ref(),
        _ => None,
    });
    lost.find(|session| !order.has_test_payment() && !is_looked_up(session))
}

/// Whether staff can record money in this direction. While the provider may move the same money, it could move twice.
pub fn takes_booking(order: &Order, direction: Direction) -> bool {
    match direction {
        Direction::Payment if balances::awaits_draws(order) => false,
        Direction::Payment if order.is_paid_in_shop() => !is_undecided(order),
        Direction::Payment => !order.is_paid_online() || !order.charges().is_empty(),
        Direction::Refund => {
            refund_under_way(order).is_none() && balances::card_refund_cents(order) == 0
                || staff_refund_cents(order) > 0
        }
    }
}

/// Whether an order accepts this event. What the provider has done is a fact, whatever has become of the order.
pub(crate) fn accepts(order: &Order, event: &PaymentEvent) -> bool {
    match event {
        PaymentEvent::Opened(_)
        | PaymentEvent::Charged(_)
        | PaymentEvent::Ended(..)
        | PaymentEvent::RoundEnded(_)
        | PaymentEvent::RefundPending(_)
        | PaymentEvent::Disputed(_)
        | PaymentEvent::Reviewed(_)
        | PaymentEvent::NotReviewed(_)
        | PaymentEvent::Refunded(_)
        | PaymentEvent::RefundStopped(_) => true,
        PaymentEvent::RefundResumed(obstacle) => obstacles(order).contains(&obstacle),
        PaymentEvent::LookedUp(session) => lost_session(order) == Some(session),
        PaymentEvent::Waived => is_awaited(order),
    }
}
