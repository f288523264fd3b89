//! The steps of an order at the top of its page: those that are taken, the one that it waits for, and those to come.

use super::next_action::takes_payment_at_handover;
use super::times::Times;
use domain::Fulfilment;
use domain::booking::Direction;
use domain::event::{EventKind, Mail, MailOutcome};
use domain::order::Order;
use order_rules::{advance_payment, uncollected};
use text::Texts;

pub(super) struct ProgressStep {
    pub(super) name: &'static str,
    /// When it was taken and by whom; empty for one to come.
    pub(super) detail: String,
    pub(super) status: StepStatus,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StepStatus {
    Taken,
    Current,
    ToCome,
    Cancellation,
}

impl StepStatus {
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Taken => "taken",
            Self::Current => "current",
            Self::ToCome => "todo",
            Self::Cancellation => "ended",
        }
    }

    pub(super) fn is_current(self) -> bool {
        self == Self::Current
    }
}

/// Returns the name of the step into a state. An order for collection ends as collected, not shipped.
pub(super) fn step_name(texts: Texts, order: &Order, to: Fulfilment) -> &'static str {
    match to {
        Fulfilment::Placed if order.is_till_sale() => texts.desk_till().imported_from_till(),
        Fulfilment::Placed if order.is_counter_sale() => texts.desk_order_page().sold_at_counter(),
        Fulfilment::Placed => texts.desk_orders().placed(),
        Fulfilment::Packed => texts.desk_orders().packed(),
        Fulfilment::Shipped if order.buys_gift_card() => texts.gift_cards().issued(),
        Fulfilment::Shipped if order.is_delivery() => texts.desk_order_page().shipped(),
        Fulfilment::Shipped => texts.desk_order_page().handed_over(),
        Fulfilment::Cancelled if advance_payment::has_lapsed(order) => texts.desk_payments().lapsed(),
        Fulfilment::Cancelled if uncollected::has_lapsed(order) => texts.desk_collections().lapsed(),
        Fulfilment::Cancelled => texts.desk_orders().cancelled(),
    }
}

pub(super) fn steps(texts: Texts, times: &Times, order: &Order) -> Vec<ProgressStep> {
    let words = texts.desk_order_page();
    let taken = |to: Fulfilment| {
        let when = times.at(step_ms(order, to)?).shown;
        let detail = match order.step_author(to) {
            None => when,
            Some(name) if name.is_anonymous() => words.by_customer(when),
            Some(name) => words.when_and_who(when, name),
        };
        let status = if to == Fulfilment::Cancelled { StepStatus::Cancellation } else { StepStatus::Taken };
        Some(ProgressStep { name: step_name(texts, order, to), detail, status })
    };
    let paid = payment_step(texts, order).map(|(name, ms)| ProgressStep {
        name,
        detail: times.at(ms).shown,
        status: StepStatus::Taken,
    });
    let state = order.fulfilment();
    if order.is_till_sale() && state == Fulfilment::Shipped {
        return Vec::from_iter(taken(Fulfilment::Placed));
    }
    let packed = taken(Fulfilment::Packed).filter(|_| !order.is_counter_sale() && !order.buys_gift_card());
    let last = taken(state).filter(|_| state.next().is_empty());
    let released = order.release().map(|(ms, _)| ProgressStep {
        name: texts.waiting().books_here(),
        detail: times.at(ms).shown,
        status: StepStatus::Taken,
    });
    let mut steps: Vec<ProgressStep> =
        [taken(Fulfilment::Placed), released, paid, packed, last].into_iter().flatten().collect();

    let current = |name, detail| ProgressStep { name, detail, status: StepStatus::Current };
    let to_come = |name| ProgressStep { name, detail: String::new(), status: StepStatus::ToCome };
    let leaving = step_name(texts, order, Fulfilment::Shipped);
    let awaited = if order_rules::online_payment::is_awaited(order) {
        texts.desk_online().awaited()
    } else {
        texts.desk_payments().awaited()
    };
    match state {
        Fulfilment::Placed if order.buys_gift_card() => {
            steps.extend([current(awaited, String::new()), to_come(leaving)]);
        }
        Fulfilment::Placed if order_rules::listing::Tab::Waiting.contains(order) => {
            steps.extend([
                current(texts.waiting().state(), String::new()),
                to_come(texts.desk_orders().packed()),
                to_come(leaving),
            ]);
        }
        Fulfilment::Placed if advance_payment::is_awaited(order) => {
            steps.extend([current(awaited, String::new()), to_come(texts.desk_orders().packed()), to_come(leaving)]);
        }
        Fulfilment::Placed => steps.extend([current(words.to_pack(), String::new()), to_come(leaving)]),
        Fulfilment::Packed if order.is_delivery() => {
            steps.extend([current(words.to_ship(), String::new()), to_come(leaving)]);
        }
        Fulfilment::Packed => steps.extend([
            current(words.to_collect(), last_mail(texts, times, order)),
            to_come(if takes_payment_at_handover(order) { words.handed_over_and_paid() } else { leaving }),
        ]),
        Fulfilment::Shipped | Fulfilment::Cancelled => (),
    }
    steps
}

/// The name of the payment that lets the order be packed, and its time in Unix milliseconds.
fn payment_step(texts: Texts, order: &Order) -> Option<(&'static str, u64)> {
    if order.is_paid_in_shop() {
        return Some((texts.payments().paid(), order.paid_in_full_ms()?));
    }
    if order.is_paid_online() {
        let name =
            if order.has_test_payment() { texts.desk_online().test_payment() } else { texts.desk_online().paid() };
        return Some((name, order.valid_bookings(Direction::Payment).find(|one| one.draw.is_none())?.at_ms));
    }
    advance_payment::deadline_ms(order)?;
    Some((texts.desk_order_page().paid_in_advance(), order.paid_in_full_ms()?))
}

/// The time at which the order came into a state, in Unix milliseconds.
fn step_ms(order: &Order, to: Fulfilment) -> Option<u64> {
    if to == Fulfilment::Placed {
        return Some(order.created_ms);
    }
    order.advances.iter().filter(|step| step.to == to).map(|step| step.at_ms).min()
}

/// Says when the customer was last asked to collect the books.
fn last_mail(texts: Texts, times: &Times, order: &Order) -> String {
    let words = texts.desk_order_page();
    let last = order.events.iter().rev().find_map(|event| match event.kind {
        EventKind::Mailed(Mail::Ready, MailOutcome::Accepted, _) => Some(words.told(times.at(event.at_ms).shown)),
        EventKind::Mailed(Mail::Reminder, MailOutcome::Accepted, _) => {
            Some(words.reminded(times.at(event.at_ms).shown))
        }
        _ => None,
    });
    last.unwrap_or_default()
}
