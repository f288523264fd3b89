//! Decides the one thing that staff do next with an order, and which other steps its page offers.

use domain::booking::Direction;
use domain::order::Order;
use domain::{Fulfilment, ItemId};
use order_rules::listing::Tab;
use order_rules::step_obstacle::{Prohibition, awaits_cancellation, prohibition};
use order_rules::tasks::ToDo;
use order_rules::{online_payment, put_aside};
use settings::payment_method;
use shop::orders::packing::{copies_to_pack, payment_doubt};
use text::Texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NextAction {
    /// The customer has withdrawn from all books before they left.
    Cancel,
    /// The address of a delivery was erased before the books left.
    CancelUndeliverable,
    /// The online payment went back before the books left.
    CancelPaidBack,
    /// A public shop was paid with a test card.
    CancelTest,
    /// Record a payment or a refund.
    Book(Direction),
    /// Nothing, until the customer has paid online.
    AwaitOnlinePayment,
    AwaitBooks,
    /// Wait for the refund to the customer's card, or try it again.
    FollowRefund,
    Pack,
    Ship,
    HandOverAgainstPayment,
    HandOver,
    /// Record the return of withdrawn copies of this book.
    TakeBack(ItemId),
    Reshelve,
    Nothing,
}

impl NextAction {
    pub(crate) fn from_order(order: &Order) -> Self {
        let withdrawn = order.lines.iter().map(|line| line.item).find(|item| order.withdrawn_units(*item) > 0);
        match (order.fulfilment(), withdrawn) {
            _ if awaits_cancellation(order) => Self::Cancel,
            _ if order.is_undeliverable() => Self::CancelUndeliverable,
            _ if online_payment::is_paid_back(order) => Self::CancelPaidBack,
            (Fulfilment::Placed, _) if Tab::Waiting.contains(order) => Self::AwaitBooks,
            (Fulfilment::Placed, _) => match prohibition(order, Fulfilment::Packed) {
                None => Self::Pack,
                Some(Prohibition::UnpaidOnline) => Self::AwaitOnlinePayment,
                Some(Prohibition::Unpaid) => Self::Book(Direction::Payment),
                Some(_) => Self::Nothing,
            },
            (Fulfilment::Packed, _) if order.is_delivery() => Self::Ship,
            (Fulfilment::Packed, _) if takes_payment_at_handover(order) => Self::HandOverAgainstPayment,
            (Fulfilment::Packed, _) => Self::HandOver,
            (Fulfilment::Shipped, Some(item)) => Self::TakeBack(item),
            _ if ToDo::Reshelve.applies_to(order) => Self::Reshelve,
            _ if online_payment::refund_under_way(order).is_some()
                || online_payment::current_obstacle(order).is_some() =>
            {
                Self::FollowRefund
            }
            _ if ToDo::Refund.applies_to(order) => Self::Book(Direction::Refund),
            _ if ToDo::Payment.applies_to(order) => Self::Book(Direction::Payment),
            (Fulfilment::Shipped | Fulfilment::Cancelled, _) => Self::Nothing,
        }
    }

    pub(super) const fn is_cancellation(self) -> bool {
        matches!(self, Self::Cancel | Self::CancelUndeliverable | Self::CancelPaidBack | Self::CancelTest)
    }
}

/// Whether the next step is that the customer comes, pays and takes the books.
pub(super) fn takes_payment_at_handover(order: &Order) -> bool {
    order.fulfilment() == Fulfilment::Packed
        && !order.is_delivery()
        && !awaits_cancellation(order)
        && order.payment_due_cents() > 0
        && order
            .terms
            .as_ref()
            .is_none_or(|terms| payment_method::is_taken_at_handover(terms.payment) || terms.payment.is_online())
}

/// The form that marks an order as packed, shipped or collected.
pub(super) struct StepButton {
    pub(super) to: Fulfilment,
    /// The wanted copies, so that staff notice a change while they pack.
    pub(super) copies: u32,
    pub(super) doubt: Option<u64>,
    pub(super) label: &'static str,
    pub(super) hint: String,
    /// Whether it is the next action. Otherwise it is among the rarely used ones.
    pub(super) is_next: bool,
}

/// Says where the books of an order are.
fn pack_hint(texts: Texts, order: &Order) -> String {
    let count = |units: fn(&Order, ItemId) -> u32| order.lines.iter().map(|line| units(order, line.item)).sum::<u32>();
    let on_shelf = count(put_aside::units_on_shelf);
    let from_shelf = texts.desk_order_page().pack_hint(on_shelf.into());
    match (on_shelf, count(put_aside::units_aside)) {
        (_, 0) => from_shelf,
        (0, _) => texts.desk_waiting().all_aside().into(),
        _ => format!("{from_shelf} {}", texts.desk_waiting().rest_aside()),
    }
}

impl StepButton {
    /// Returns the step towards the customer; `None` if the order can't take one.
    pub(super) fn new(texts: Texts, order: &Order, next: NextAction) -> Option<Self> {
        let words = texts.desk_orders();
        let (to, label) = match order.fulfilment() {
            Fulfilment::Placed => (Fulfilment::Packed, words.pack()),
            Fulfilment::Packed if order.is_delivery() => (Fulfilment::Shipped, words.ship()),
            Fulfilment::Packed => (Fulfilment::Shipped, words.hand_over()),
            Fulfilment::Shipped | Fulfilment::Cancelled => return None,
        };
        let copies = copies_to_pack(order);
        let hint = match next {
            NextAction::Cancel => words.despite_withdrawal().into(),
            NextAction::CancelUndeliverable => words.despite_erasure().into(),
            NextAction::AwaitBooks => texts.desk_waiting().despite_loss().into(),
            NextAction::Pack => pack_hint(texts, order),
            NextAction::HandOverAgainstPayment => texts.desk_order_page().unpaid_handover_hint().into(),
            NextAction::HandOver => texts.desk_order_page().nothing_to_take().into(),
            _ => words.ship_hint().into(),
        };
        let is_next = matches!(next, NextAction::Pack | NextAction::Ship | NextAction::HandOver);
        (next != NextAction::CancelTest && prohibition(order, to).is_none()).then_some(Self {
            to,
            copies,
            doubt: payment_doubt(order, to),
            label,
            hint,
            is_next,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    /// Returns the next action of an order of two copies at 10.00.
    fn next(handover: &str, payment: &str, steps: &[&str], events: &[&Value]) -> NextAction {
        let id = "00000000-0000-0000-0000-000000000001";
        let at = json!({"actor": "00000000000000000000000000000001", "seq": 1});
        let advances: Vec<Value> = steps.iter().map(|to| json!({"at": at, "to": to, "at_ms": 0})).collect();
        let events: Vec<Value> = events.iter().map(|kind| json!({"at_ms": 0, "by": "", "kind": kind})).collect();
        let pay_by_ms = ["in-advance", "online"].contains(&payment).then_some(1);
        let order = json!({
            "id": id, "number": 26, "buyer": "", "created_ms": 0, "told": true, "sale": at, "advances": advances,
            "lines": [{"item": 1, "quantity": 2, "cost": 10}], "events": events,
            "terms": {"customer": id, "handover": handover, "payment": payment, "pay_by_ms": pay_by_ms},
        });
        NextAction::from_order(&serde_json::from_str(&order.to_string()).expect("an order"))
    }

    #[test]
    fn each_state_has_one_next_action() {
        let paid = json!({"paid": 2000});
        let withdrawn = json!({"withdrawn": [1]});
        let gone = ["packed", "shipped"];
        assert_eq!(next("delivery", "in-advance", &[], &[]), NextAction::Book(Direction::Payment));
        assert_eq!(next("delivery", "in-advance", &[], &[&paid]), NextAction::Pack);
        assert_eq!(next("delivery", "invoice", &["packed"], &[]), NextAction::Ship);
        assert_eq!(next("delivery", "invoice", &["packed"], &[&withdrawn]), NextAction::Cancel);
        assert_eq!(next("delivery", "invoice", &gone, &[]), NextAction::Book(Direction::Payment));
        assert_eq!(next("delivery", "invoice", &gone, &[&paid]), NextAction::Nothing);
        assert_eq!(next("delivery", "invoice", &gone, &[&paid, &withdrawn]), NextAction::TakeBack(ItemId(1)));
        assert_eq!(next("collection", "on-receipt", &["packed"], &[]), NextAction::HandOverAgainstPayment);
        assert_eq!(next("collection", "on-receipt", &["packed"], &[&paid]), NextAction::HandOver);
        assert_eq!(next("collection", "invoice", &["packed"], &[]), NextAction::HandOver);
        assert_eq!(next("collection", "invoice", &["cancelled"], &[&paid]), NextAction::Book(Direction::Refund));
        assert_eq!(next("collection", "invoice", &["cancelled"], &[&withdrawn]), NextAction::Nothing);
    }

    #[test]
    fn an_erased_address_stops_only_a_delivery_that_has_not_left() {
        let erased = json!("erased");
        assert_eq!(next("delivery", "invoice", &[], &[&erased]), NextAction::CancelUndeliverable);
        assert_eq!(next("delivery", "invoice", &["packed"], &[&erased]), NextAction::CancelUndeliverable);
        assert_eq!(next("delivery", "invoice", &["cancelled"], &[&erased]), NextAction::Nothing);
        assert_eq!(next("collection", "invoice", &[], &[&erased]), NextAction::Pack);
    }

    #[test]
    fn staff_record_no_money_that_the_provider_moves() {
        let paid = json!({"online": {"charged": {"session": "cs", "payment": "pi", "cents": 2000, "is_test": false}}});
        let stopped = json!({"online": {"refund-stopped": {"failure": "re"}}});
        let refunded = json!({"online": {"refunded": {"id": "re", "cents": 2000}}});
        assert_eq!(next("collection", "online", &[], &[]), NextAction::AwaitOnlinePayment);
        assert_eq!(next("collection", "online", &[], &[&paid]), NextAction::Pack);
        assert_eq!(next("collection", "online", &["packed"], &[&paid]), NextAction::HandOver);
        assert_eq!(next("collection", "online", &["cancelled"], &[&paid]), NextAction::FollowRefund);
        assert_eq!(next("collection", "online", &["cancelled"], &[&paid, &stopped]), NextAction::FollowRefund);
        assert_eq!(next("collection", "online", &["cancelled"], &[&paid, &refunded]), NextAction::Nothing);
    }
}
