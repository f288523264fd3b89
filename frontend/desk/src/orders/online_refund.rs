//! Refunds to the customer's card: what a form will set off, why one has stopped, and `/desk/orders/{number}/retry-refund`.

use super::detail::show_result;
use super::load;
use super::outcome::Done;
use actix_web::web::Path;
use desk_frame::access::SellerForm;
use desk_frame::page::PageResult;
use domain::event::EventKind;
use domain::online_payment::{Obstacle, PaymentEvent};
use domain::order::Order;
use domain::{Fulfilment, FulfilmentStep, Problem, ProblemKind};
use order_rules::events::with_event;
use order_rules::online_payment::steps::UNKNOWN_PAYMENT;
use order_rules::online_payment::{
    automatic_refund, current_obstacle, pending_cents, refund_under_way, staff_refund_cents,
};
use order_rules::tasks::last_activity_ms;
use serde::Deserialize;
use text::{Texts, TitledText};

/// A refund that is under way, or has stopped.
pub(super) struct RefundState {
    pub(super) amount: String,
    /// What happens next while it is under way.
    pub(super) outlook: &'static str,
    /// What has happened and what to do; `None` while it is under way.
    pub(super) obstacle: Option<TitledText>,
    /// The provider's code of a refusal that the text does not explain.
    pub(super) code: Option<String>,
    /// How often refunds have stopped. The form sends it back, so that staff clear no obstacle that they have not seen.
    pub(super) stops: usize,
}

impl RefundState {
    pub(super) fn new(texts: Texts, currency: &str, order: &Order) -> Option<Self> {
        let stops = stop_count(order);
        let outlook = if pending_cents(order) > 0 {
            texts.desk_online().refund_held()
        } else {
            texts.desk_online().needs_nothing()
        };
        if let Some(cents) = refund_under_way(order).filter(|_| current_obstacle(order).is_none()) {
            return Some(Self { outlook, amount: texts.money(cents, currency), obstacle: None, code: None, stops });
        }
        let obstacle = current_obstacle(order)?;
        let code = match obstacle {
            Obstacle::Refusal { code, .. } if known_refusal(texts, code).is_none() => {
                Some(texts.desk_online().code(code))
            }
            Obstacle::Refusal { .. } | Obstacle::Failure(_) | Obstacle::Doubt(_) => None,
        };
        let amount = texts.money(staff_refund_cents(order), currency);
        Some(Self { amount, outlook, obstacle: Some(explain(texts, obstacle)), code, stops })
    }
}

fn stop_count(order: &Order) -> usize {
    order.payment_events().filter(|event| matches!(event, PaymentEvent::RefundStopped(_))).count()
}

/// Says what has stopped a refund, and what to do.
pub(super) fn explain(texts: Texts, obstacle: &Obstacle) -> TitledText {
    let words = texts.desk_online();
    match obstacle {
        Obstacle::Failure(_) => words.refund_failed(),
        Obstacle::Doubt(_) => words.refund_in_doubt(),
        Obstacle::Refusal { code, .. } => known_refusal(texts, code).unwrap_or(words.refund_refused()),
    }
}

fn known_refusal(texts: Texts, code: &str) -> Option<TitledText> {
    let words = texts.desk_online();
    match code {
        "balance_insufficient" | "insufficient_funds" => Some(words.refund_lacks_balance()),
        "charge_disputed" | "refund_disputed_payment" => Some(words.refund_disputed()),
        "charge_already_refunded" => Some(words.refund_made_before()),
        UNKNOWN_PAYMENT => Some(words.refund_in_other_account()),
        _ => None,
    }
}

/// Returns the cents that go back to the card by themselves if the order gets this event; `None` if none do.
pub(super) fn after_event(order: &Order, kind: EventKind) -> Option<u64> {
    order.charges().first()?;
    added_refund(order, &with_event(order, kind))
}

/// Returns the cents that go back to the card by themselves if the order is cancelled; `None` if none do.
pub(super) fn after_cancellation(order: &Order) -> Option<u64> {
    let mut changed = order.clone();
    changed.advances.push(FulfilmentStep {
        at: order.sale,
        to: Fulfilment::Cancelled,
        at_ms: last_activity_ms(order),
        cancelled_line: None,
        remaining: 0,
        waiting: None,
    });
    added_refund(order, &changed)
}

pub(super) fn added_refund(order: &Order, changed: &Order) -> Option<u64> {
    let cents = |order: &Order| automatic_refund(order).map_or(0, |(_, cents)| cents);
    cents(changed).checked_sub(cents(order)).filter(|cents| *cents > 0)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RetryForm {
    /// The [`RefundState::stops`] that the page showed.
    stops: Option<usize>,
}

/// Clears the obstacles of a refund, and tries it again.
pub(crate) async fn retry(SellerForm(desk, form): SellerForm<RetryForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = if form.stops.is_some_and(|stops| stops != stop_count(&order)) {
        Err(Problem::definite(ProblemKind::OrderChanged, ""))
    } else {
        Box::pin(desk.shop.orders.online_payments.retry_refund(&order, desk.who())).await
    };
    show_result(&desk, &number, result, Done::RefundRetried).await
}
