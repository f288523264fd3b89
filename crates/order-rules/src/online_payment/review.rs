//! Decides when the refunds and disputes of a payment are read again, and what follows from them.
//!
//! The provider never calls the shop, and limits the number of reads. So a payment is reviewed before its books leave, and at
//! growing intervals while a refund or a dispute can change. New ones are found in the lists of the whole account, which take a few
//! reads however many orders there are.

use super::{is_disputed, pending_cents};
use crate::balances::cards_in_circulation;
use crate::tasks::is_completed;
use domain::DAY_MS;
use domain::booking::{Booking, Direction, Method};
use domain::event::EventKind;
use domain::gift_card::CardKey;
use domain::online_payment::provider::{Refund, RefundState};
use domain::online_payment::{Dispute, DisputeState, Obstacle, OnlineRefund, PaymentEvent, ProviderId};
use domain::order::Order;

/// How long a refund can fail after its success. Stripe names 30 days: <https://docs.stripe.com/refunds#failed-refunds>.
const FAILURE_WINDOW_MS: u64 = 35 * DAY_MS;
/// How long customers can usually dispute a payment: <https://docs.stripe.com/disputes/how-disputes-work#timing>.
const DISPUTE_WINDOW_MS: u64 = 120 * DAY_MS;
/// How long a lost dispute is reviewed, because the shop may still win an appeal.
const APPEAL_WINDOW_MS: u64 = 365 * DAY_MS;
/// The shortest and the longest interval while a result is awaited.
const AWAITED_INTERVALS_MS: (u64, u64) = (15_000, DAY_MS / 2);
/// The same after the success of a refund.
const SETTLED_INTERVALS_MS: (u64, u64) = (DAY_MS / 4, 7 * DAY_MS);

/// Whether a refund is pending, or a dispute undecided.
pub fn awaits_result(order: &Order) -> bool {
    pending_cents(order) > 0 || is_disputed(order)
}

/// The payment to review; `None` if no news about it would matter. Staff settle an order with two payments.
pub fn payment(order: &Order) -> Option<&ProviderId> {
    let [charge] = order.charges()[..] else { return None };
    // A refund that staff have recorded for a completed order may be one from the provider's dashboard.
    let is_money = |booking: Booking| booking.is_by_hand() && booking.method != Some(Method::StoreCredit);
    let has_refund_by_hand = order.valid_bookings(Direction::Refund).any(|one| is_money(one.booking));
    (!has_refund_by_hand || !is_completed(order) || due_ms(order).is_some()).then_some(&charge.payment)
}

/// The time of the next scheduled review, in Unix milliseconds.
pub fn due_ms(order: &Order) -> Option<u64> {
    let last_ms = |is_match: fn(&PaymentEvent) -> bool| {
        let events =
            order.events.iter().filter(|event| matches!(&event.kind, EventKind::Online(online) if is_match(online)));
        events.map(|event| order.clock_ms(event.at_ms)).next_back()
    };
    let news_ms = last_ms(|event| {
        matches!(event, PaymentEvent::RefundPending(_) | PaymentEvent::Refunded(_) | PaymentEvent::Disputed(_))
    });
    // A gift card can still be blocked when its payment goes back, so that is watched from the start.
    let has_store_credit = cards_in_circulation(order).any(|key| key != CardKey::BOUGHT);
    let is_card_watched =
        (order.buys_gift_card() && news_ms.is_none() || has_store_credit) && !order.has_test_payment();
    let charge_ms = || last_ms(|event| matches!(event, PaymentEvent::Charged(_))).filter(|_| is_card_watched);
    let news_ms = news_ms.or_else(charge_ms)?;
    let age_ms = last_ms(|event| matches!(event, PaymentEvent::Reviewed(_))).unwrap_or(0).saturating_sub(news_ms);
    let (shortest_ms, longest_ms) = if awaits_result(order) {
        AWAITED_INTERVALS_MS
    } else {
        let has_lost = order.disputes().iter().any(|dispute| dispute.state == DisputeState::Lost);
        let window_ms = match (has_lost, is_card_watched) {
            (true, _) => APPEAL_WINDOW_MS,
            (false, true) => DISPUTE_WINDOW_MS,
            (false, false) => FAILURE_WINDOW_MS,
        };
        (age_ms < window_ms).then_some(SETTLED_INTERVALS_MS)?
    };
    Some(news_ms + age_ms + age_ms.clamp(shortest_ms, longest_ms))
}

/// Whether the order has a record of the refund or the dispute with this id.
pub fn is_recorded(order: &Order, id: &ProviderId) -> bool {
    order.payment_events().any(|event| match event {
        PaymentEvent::RefundPending(refund) | PaymentEvent::Refunded(refund) => refund.id == *id,
        PaymentEvent::RefundStopped(Obstacle::Failure(refund)) => refund == id,
        PaymentEvent::Disputed(dispute) => dispute.id == *id,
        _ => false,
    })
}

/// Whether the order has come into its state without a review.
pub fn was_missed(order: &Order) -> bool {
    order.has_event(&PaymentEvent::NotReviewed(order.fulfilment()).into())
}

/// The event that ends the scheduled review.
pub fn completion(order: &Order) -> PaymentEvent {
    PaymentEvent::Reviewed(order.payment_events().filter(|event| matches!(event, PaymentEvent::Reviewed(_))).count())
}

/// The events that an order lacks, by the provider's lists.
pub fn news(order: &Order, refunds: &[Refund], disputes: &[Dispute]) -> Vec<PaymentEvent> {
    let disputes = disputes.iter().filter(|dispute| !is_booked_by_hand(order, dispute));
    let events = refunds.iter().map(refund_event).chain(disputes.cloned().map(PaymentEvent::Disputed));
    events.filter(|event| order.payment_events().all(|recorded| recorded != event)).collect()
}

/// Staff record a chargeback as a refund by card while the shop's key can't read disputes.
fn is_booked_by_hand(order: &Order, dispute: &Dispute) -> bool {
    let mut refunds = order.valid_bookings(Direction::Refund).map(|one| one.booking);
    matches!(dispute.state, DisputeState::Open | DisputeState::Lost | DisputeState::Refunded)
        && order.disputes().is_empty()
        && refunds.any(|booking| booking.method == Some(Method::Card) && booking.cents == dispute.cents)
}

pub(super) fn refund_event(refund: &Refund) -> PaymentEvent {
    let record = OnlineRefund { id: refund.id.clone(), cents: refund.cents };
    match refund.state {
        RefundState::Pending => PaymentEvent::RefundPending(record),
        RefundState::Succeeded => PaymentEvent::Refunded(record),
        RefundState::Failed => PaymentEvent::RefundStopped(Obstacle::Failure(record.id)),
    }
}
