//! The part of an order's page about an online payment that has not arrived. This module does no I/O.

use domain::order::Order;
use order_rules::balances::awaits_draws;
use order_rules::online_payment;
use order_rules::online_payment::rounds::session_end_ms;
use order_rules::step_obstacle::awaits_cancellation;
use text::Texts;

/// Seconds after which a page that waits for the provider loads itself again.
const CHECK_INTERVAL_S: u64 = 5;
/// The same after the deadline, when nobody may be watching.
const LAPSE_INTERVAL_S: u64 = 20;

/// How the customer came to the page. Anybody can type these queries, so they prove nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Arrival {
    AfterPaying,
    WithoutPaying,
    Other,
}

impl Arrival {
    pub(super) fn from_query(query: &str) -> Self {
        match query.split(['&', '=']).next() {
            Some("paid") => Self::AfterPaying,
            Some("unpaid") => Self::WithoutPaying,
            _ => Self::Other,
        }
    }
}

/// What an online payment waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum PaymentStage {
    /// The customer can pay at this address.
    Payable(String),
    /// The provider has not opened its page.
    NotOpen,
    /// The customer says that it is paid, and the provider has yet to confirm that.
    Checking,
    /// The time is over, and the order is neither paid nor cancelled.
    Expired,
}

impl PaymentStage {
    /// The stage at this time, in Unix milliseconds; `None` if the order waits for no online payment.
    pub(super) fn new(order: &Order, arrival: Arrival, page_url: Option<&str>, now_ms: u64) -> Option<Self> {
        if arrival == Arrival::AfterPaying && online_payment::is_undecided(order) && order.charges().is_empty() {
            return Some(Self::Checking);
        }
        if !online_payment::is_awaited(order) || awaits_cancellation(order) || awaits_draws(order) {
            return None;
        }
        if order.has_lost_copies() || shop::orders::progress::online::is_kept_unpaid(order) {
            return None;
        }
        Some(match page_url {
            Some(url) => Self::Payable(url.into()),
            None if online_payment::is_payable(order, now_ms) => Self::NotOpen,
            None => Self::Expired,
        })
    }

    /// The address at which the customer can pay now.
    pub(super) fn url(&self) -> Option<&str> {
        match self {
            Self::Payable(url) => Some(url),
            Self::NotOpen | Self::Checking | Self::Expired => None,
        }
    }

    /// Whether the next step is the customer's.
    pub(super) const fn needs_customer(&self) -> bool {
        match self {
            Self::Payable(_) | Self::NotOpen => true,
            Self::Checking | Self::Expired => false,
        }
    }

    /// Returns the first sentence of the page.
    pub(super) const fn lede(&self, texts: Texts) -> &'static str {
        match self {
            Self::Payable(_) | Self::NotOpen => texts.payments().one_step_left(),
            Self::Checking => texts.payments().checking(),
            Self::Expired => texts.payments().time_over(),
        }
    }

    /// Returns what has happened, if the customer may expect something else.
    pub(super) const fn explanation(&self, texts: Texts, arrival: Arrival, is_refused: bool) -> Option<&'static str> {
        match (self, arrival) {
            (Self::Payable(_), Arrival::WithoutPaying) => Some(texts.payments().back_unpaid()),
            (Self::Payable(_), Arrival::AfterPaying | Arrival::Other) => None,
            (Self::NotOpen, _) if is_refused => Some(texts.payments().page_refused()),
            (Self::NotOpen, _) => Some(texts.payments().page_not_open()),
            (Self::Checking, _) => Some(texts.payments().checking_hint()),
            (Self::Expired, _) => Some(texts.payments().time_over_hint()),
        }
    }

    /// Returns the seconds after which the page is outdated. So an open tab does not offer to pay after the deadline.
    pub(super) fn refresh_s(&self, order: &Order, now_ms: u64) -> u64 {
        match self {
            Self::Payable(_) | Self::NotOpen => {
                let left_ms = session_end_ms(order).and_then(|end_ms| end_ms.checked_sub(now_ms));
                left_ms.map_or(CHECK_INTERVAL_S, |left_ms| left_ms / 1000 + 1)
            }
            Self::Checking => CHECK_INTERVAL_S,
            Self::Expired => LAPSE_INTERVAL_S,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::event::Event;
    use domain::online_payment::{Charge, Ending, PaymentEvent, PaymentPage, ProviderId};
    use domain::{Money, OperatorName};
    use serde_json::json;
    use uuid::Uuid;

    const DEADLINE_MS: u64 = 3_600_000;
    const URL: &str = "https://pay.example/1";

    fn session() -> ProviderId {
        ProviderId("cs_1".into())
    }

    fn opened() -> PaymentEvent {
        PaymentEvent::Opened(PaymentPage { session: session(), url: Some(URL.into()), is_test: false, round_ms: None })
    }

    fn order(events: Vec<PaymentEvent>) -> Order {
        let mut order = fixtures::receipt_of(1, 0, 1).order;
        let terms =
            json!({"customer": Uuid::nil(), "handover": "collection", "payment": "online", "pay_by_ms": DEADLINE_MS});
        order.terms = Some(serde_json::from_value(terms).expect("terms"));
        order.lines[0].cost = "10.00".parse::<Money>().expect("a price");
        let record =
            |event: PaymentEvent| Event { at_ms: 1, clock_ms: None, kind: event.into(), by: OperatorName::default() };
        order.events = events.into_iter().map(record).collect();
        order
    }

    #[test]
    fn the_link_ends_with_the_deadline() {
        let open = order(vec![opened()]);
        let stage = |order: &Order, now_ms| {
            PaymentStage::new(order, Arrival::Other, online_payment::payment_url(order, now_ms), now_ms)
        };
        assert_eq!(stage(&open, DEADLINE_MS - 1), Some(PaymentStage::Payable(URL.into())));
        assert_eq!(PaymentStage::Payable(URL.into()).refresh_s(&open, DEADLINE_MS - 2_500), 3);
        assert_eq!(stage(&open, DEADLINE_MS), Some(PaymentStage::Expired));
        assert_eq!(stage(&order(Vec::new()), 0), Some(PaymentStage::NotOpen));
        assert_eq!(stage(&order(Vec::new()), DEADLINE_MS), Some(PaymentStage::Expired));
    }

    #[test]
    fn only_the_provider_ends_a_check() {
        let stage = |events| PaymentStage::new(&order(events), Arrival::from_query("paid"), None, DEADLINE_MS);
        let charge = Charge { session: session(), payment: ProviderId("pi_1".into()), cents: 1000, is_test: false };
        let lapse = PaymentEvent::Ended(Some(session()), Ending::Lapse);
        assert_eq!(stage(vec![opened()]), Some(PaymentStage::Checking));
        assert_eq!(stage(vec![opened(), PaymentEvent::Charged(charge)]), None);
        assert_eq!(stage(vec![opened(), lapse]), Some(PaymentStage::Expired));
    }
}
