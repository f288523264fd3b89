//! What staff read about the online payment of an order. `online_refund.rs` has its refunds.

use super::online_refund::{RefundState, explain};
use super::outcome::Rejection;
use super::payments;
use desk_frame::access::Desk;
use domain::Fulfilment;
use domain::booking::{Booking, Direction, Method};
use domain::online_payment::provider::Failure;
use domain::online_payment::{Charge, DisputeState, Ending, Obstacle, PaymentEvent, ProviderId};
use domain::order::Order;
use order_rules::step_obstacle::has_test_money;
use order_rules::{advance_payment, online_payment};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serve::clock;
use shop::Shop;
use text::Texts;

const UNSAFE_IN_PATH: &AsciiSet = &NON_ALPHANUMERIC.remove(b'_');

/// The online payment on the page of an order.
pub(super) struct OnlinePart {
    /// `None` unless the order waits for its payment.
    pub(super) awaited: Option<AwaitedPayment>,
    pub(super) refund: Option<RefundState>,
    /// The session that staff have to look up in a former account.
    pub(super) lost_session: Option<String>,
    /// What staff must not do for test money.
    pub(super) test_warning: Option<&'static str>,
    /// What has happened to the payment at the provider, or may have.
    pub(super) warnings: Vec<String>,
    /// Why the provider could not be asked just now.
    pub(super) trouble: Option<String>,
}

pub(super) struct AwaitedPayment {
    /// The amount on the payment page.
    pub(super) amount: String,
    /// What happens next.
    pub(super) outlook: String,
}

impl OnlinePart {
    pub(super) fn new(desk: &Desk, order: &Order, failure: Option<&Failure>, is_reviewed: bool) -> Self {
        let texts = desk.texts;
        let awaited = || AwaitedPayment { amount: desk.money(order.sold_cents()), outlook: outlook(desk, order) };
        Self {
            awaited: online_payment::is_awaited(order).then(awaited),
            refund: RefundState::new(texts, &desk.shop.currency, order),
            lost_session: online_payment::lost_session(order).map(ToString::to_string),
            test_warning: test_warning(texts, order).filter(|_| has_test_money(order)),
            warnings: warnings(texts, &desk.shop.currency, order, is_reviewed),
            trouble: failure.map(|failure| match online_payment::current_obstacle(order) {
                Some(_) => texts.desk_online().refunds_not_read().into(),
                None => trouble(texts, &order.number.short(), failure),
            }),
        }
    }
}

fn warnings(texts: Texts, currency: &str, order: &Order, is_reviewed: bool) -> Vec<String> {
    let words = texts.desk_online();
    let lost_cents = online_payment::lost_cents(order);
    let warnings = [
        online_payment::is_disputed(order).then(|| words.answer_dispute().into()),
        (lost_cents > 0 && !online_payment::is_paid_back(order))
            .then(|| words.partly_paid_back(texts.money(lost_cents, currency))),
        online_payment::has_failed_owner_refund(order).then(|| words.owner_refund_failed().into()),
        (!is_reviewed && online_payment::review::was_missed(order))
            .then(|| format!("{}. {}", words.not_reviewed(), words.not_reviewed_advice())),
    ];
    warnings.into_iter().flatten().collect()
}

fn test_warning(texts: Texts, order: &Order) -> Option<&'static str> {
    match (online_payment::current_obstacle(order), order.fulfilment()) {
        (Some(_), _) => Some(texts.desk_online().test_refund()),
        (None, Fulfilment::Placed | Fulfilment::Packed | Fulfilment::Shipped) => {
            Some(texts.desk_online().test_warning())
        }
        (None, Fulfilment::Cancelled) => None,
    }
}

fn outlook(desk: &Desk, order: &Order) -> String {
    let texts = desk.texts;
    let words = texts.desk_online();
    match advance_payment::deadline_ms(order) {
        _ if advance_payment::is_deadline_lifted(order) => texts.desk_waiting().deadline_lifted().into(),
        Some(deadline_ms)
            if online_payment::rounds::apply_to(order) && online_payment::is_payable(order, clock::trusted_ms()) =>
        {
            texts.desk_waiting().payable_until(texts.day(desk.settings().zone().day(deadline_ms - 1)))
        }
        Some(deadline_ms) if online_payment::is_payable(order, clock::trusted_ms()) => {
            words.payable_until(texts.time(deadline_ms, desk.settings().zone()))
        }
        _ if online_payment::is_undecided(order) => words.undecided().into(),
        _ => words.about_to_lapse().into(),
    }
}

/// Says why the payment of the order with this short number does not get on, and what to do.
pub(crate) fn trouble(texts: Texts, number: &str, failure: &Failure) -> String {
    let words = texts.desk_online();
    match failure {
        Failure::BadKey(_) => words.bad_key().into(),
        Failure::Unavailable(_) | Failure::KeyUsed => words.order_delayed(number),
        Failure::Unreadable(_) => words.order_unreadable(number),
        Failure::Unknown => words.order_unknown(number),
        Failure::Refused { message, .. } => words.order_refused(number, message),
    }
}

/// Returns what staff have to know about an order that is paid online and no longer waits for its money.
pub(super) fn remark(texts: Texts, currency: &str, order: &Order) -> Option<String> {
    let words = texts.desk_online();
    let due_cents = order.payment_due_cents();
    match order.charges().len() {
        0 if order.is_paid_in_shop() && order.fulfilment() != Fulfilment::Cancelled => {
            online_payment::is_undecided(order).then(|| words.page_still_open().into())
        }
        0 => (online_payment::is_undecided(order) && !online_payment::is_awaited(order))
            .then(|| words.page_closes().into()),
        _ if due_cents > 0 => Some(words.rest_open(texts.money(due_cents, currency))),
        1 => None,
        _ => (order.refund_due_cents() > 0).then(|| words.paid_twice().into()),
    }
}

/// Returns the address of a payment in Stripe's dashboard; `None` for a refund, and in a simulation.
pub(super) fn dashboard_href(shop: &Shop, order: &Order, reference: &ProviderId) -> Option<String> {
    let charge = order.charges().into_iter().find(|charge| charge.payment == *reference)?;
    (!shop.orders.payments.is_simulated()).then(|| charge_href(charge))
}

pub(crate) fn charge_href(charge: &Charge) -> String {
    let mode = if charge.is_test { "/test" } else { "" };
    format!("https://dashboard.stripe.com{mode}/payments/{}", utf8_percent_encode(&charge.payment.0, UNSAFE_IN_PATH))
}

/// Fails with the reason if staff can't record money in this direction.
pub(super) fn check_booking(texts: Texts, order: &Order, direction: Direction) -> Result<(), Rejection> {
    if online_payment::takes_booking(order, direction) {
        return Ok(());
    }
    Err(Rejection::conflict(match direction {
        Direction::Payment if order.is_paid_in_shop() => texts.desk_online().page_still_open(),
        Direction::Payment => texts.desk_online().takes_no_payment(),
        Direction::Refund => texts.desk_online().takes_no_refund(),
    }))
}

/// An event of the payment as the history shows it.
pub(super) struct EventLine {
    pub(super) what: String,
    /// The provider's id or code; empty if there is none.
    pub(super) reference: String,
}

/// Returns the line of an event; `None` if the history omits it.
pub(super) fn describe(texts: Texts, currency: &str, event: &PaymentEvent) -> Option<EventLine> {
    let words = texts.desk_online();
    let money = |direction, cents| {
        payments::describe(
            texts,
            currency,
            Booking { before: 0, direction, cents, method: Some(Method::Online), form: None },
        )
    };
    let (what, reference) = match event {
        PaymentEvent::Opened(page) if page.round_ms.is_some() => return None,
        PaymentEvent::Opened(_) => (words.page_opened().into(), String::new()),
        PaymentEvent::Charged(charge) if charge.is_test => {
            let payment = money(Direction::Payment, charge.cents);
            (format!("{payment} ({})", words.test_payment()), charge.payment.to_string())
        }
        PaymentEvent::Charged(charge) => (money(Direction::Payment, charge.cents), charge.payment.to_string()),
        PaymentEvent::Ended(_, Ending::Lapse) => (words.page_expired().into(), String::new()),
        PaymentEvent::Ended(_, Ending::Cancellation) => (words.page_closed().into(), String::new()),
        // Staff look this session up in the former account.
        PaymentEvent::Ended(session, Ending::OtherAccount) => {
            (words.page_lost().into(), session.as_ref().map_or_default(ToString::to_string))
        }
        PaymentEvent::Refunded(refund) => (money(Direction::Refund, refund.cents), refund.id.to_string()),
        PaymentEvent::RefundStopped(obstacle) => {
            let detail = match obstacle {
                Obstacle::Failure(refund) => refund.to_string(),
                Obstacle::Refusal { code, .. } => code.clone(),
                Obstacle::Doubt(_) => String::new(),
            };
            (explain(texts, obstacle).title.into(), detail)
        }
        PaymentEvent::Waived => (words.waived().into(), String::new()),
        PaymentEvent::LookedUp(_) => (words.looked_up().into(), String::new()),
        PaymentEvent::RefundResumed(_) => (words.refund_resumed().into(), String::new()),
        PaymentEvent::RefundPending(refund) => {
            (format!("{}: {}", words.refund_under_way(), texts.money(refund.cents, currency)), refund.id.to_string())
        }
        PaymentEvent::Disputed(dispute) => {
            let state = match dispute.state {
                DisputeState::Inquiry => words.inquiry(),
                DisputeState::Open => words.chargeback(),
                DisputeState::Lost => words.dispute_lost(),
                DisputeState::Refunded => words.dispute_refunded(),
                DisputeState::Dropped => words.dispute_dropped(),
                DisputeState::Won => words.dispute_won(),
            };
            (format!("{state}: {}", texts.money(dispute.cents, currency)), dispute.id.to_string())
        }
        PaymentEvent::NotReviewed(_) => (words.not_reviewed().into(), String::new()),
        PaymentEvent::Reviewed(_) | PaymentEvent::RoundEnded(_) => return None,
    };
    Some(EventLine { what, reference })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_payment_links_to_the_dashboard_of_its_mode() {
        let href = |is_test| {
            charge_href(&Charge {
                session: ProviderId("cs_1".into()),
                payment: ProviderId("pi_1".into()),
                cents: 1,
                is_test,
            })
        };
        assert_eq!(href(false), "https://dashboard.stripe.com/payments/pi_1");
        assert_eq!(href(true), "https://dashboard.stripe.com/test/payments/pi_1");
    }
}
