//! The cards that an order issues, and what its draws hold up. `tools/proof` checks the draws under all interleavings.

use super::{record, shipped};
use crate::advance_payment::lapse_ms;
use crate::balances::{BalanceStep, awaits_draws, next_step, store_credit_cents};
use crate::online_payment::automatic_refund;
use crate::tasks::mails;
use domain::balance::{BalanceId, BalanceRefusal, CardOrigin};
use domain::booking::{Booking, Direction, Method};
use domain::draw::{BalanceEvent, Draw, DrawKey, DrawKind};
use domain::event::{EventKind, Return};
use domain::gift_card::{CardKey, OrderCard};
use domain::online_payment::{Charge, Dispute, DisputeState, PaymentEvent, ProviderId};
use domain::order::Order;
use domain::{Fulfilment, ItemId, Quantity};
use std::assert_matches;

fn add(order: &mut Order, event: impl Into<EventKind>) {
    assert!(record(order, event.into()));
}

/// An order of 34.00 that is paid with a real card, and shipped.
fn paid_online() -> Order {
    let mut order = shipped();
    order.terms.as_mut().expect("terms").payment = serde_json::from_str("\"online\"").expect("a way to pay");
    let id = || ProviderId("1".into());
    add(&mut order, PaymentEvent::Charged(Charge { session: id(), payment: id(), cents: 3400, is_test: false }));
    order
}

#[test]
fn a_chargeback_blocks_the_bought_card() {
    let mut order = paid_online();
    order.terms.as_mut().expect("terms").buys_gift_card = true;
    let card = OrderCard { key: CardKey::BOUGHT, cents: 3400, origin: CardOrigin::Sold };
    assert_eq!(next_step(&order), Some(BalanceStep::Issue(card)));
    add(&mut order, BalanceEvent::Issued(card.key));
    assert_eq!(next_step(&order), None);
    let dispute = Dispute { id: ProviderId("dp".into()), cents: 3400, state: DisputeState::Lost };
    add(&mut order, PaymentEvent::Disputed(dispute));
    assert_eq!(next_step(&order), Some(BalanceStep::Block(0)));
}

#[test]
fn a_card_is_blocked_only_while_its_price_is_missing() {
    let mut order = shipped();
    order.terms.as_mut().expect("terms").buys_gift_card = true;
    add(&mut order, BalanceEvent::Issued(CardKey::BOUGHT));
    for round in 0..2 {
        assert_eq!(next_step(&order), Some(BalanceStep::Block(round)));
        add(&mut order, BalanceEvent::Blocked(round));
        assert_eq!(next_step(&order), None);
        let method = Some(Method::Transfer);
        let payment = Booking { before: round, direction: Direction::Payment, cents: 3400, method, form: None };
        add(&mut order, EventKind::Booked(payment));
        assert_eq!(next_step(&order), Some(BalanceStep::Unblock(round)));
        add(&mut order, BalanceEvent::Unblocked(round));
        assert_eq!(next_step(&order), None);
        add(&mut order, EventKind::Reversed(payment));
    }
}

#[test]
fn store_credit_takes_the_place_of_an_online_refund() {
    let mut order = paid_online();
    let copy = Return::for_shelf(ItemId(1), 0, Quantity::ONE);
    let cents = store_credit_cents(&order, copy);
    let method = Some(Method::StoreCredit);
    add(&mut order, EventKind::Booked(Booking { before: 1, direction: Direction::Refund, cents, method, form: None }));
    add(&mut order, EventKind::Returned(copy));
    assert_matches!(next_step(&order), Some(BalanceStep::Issue(OrderCard { cents: 1000, .. })));
    assert_eq!((automatic_refund(&order), order.refund_due_cents()), (None, 0));
}

fn draw(kind: DrawKind, balance: u128) -> Draw {
    Draw { kind, key: DrawKey { balance: BalanceId(uuid::Uuid::from_u128(balance)), form: 0 } }
}

fn card(cents: u64) -> Draw {
    draw(DrawKind::Card { ending: "HR5W".parse().expect("an ending"), cents }, 1)
}

fn placed(draws: &[Draw]) -> Order {
    let mut order = Order { advances: Vec::new(), draws: draws.into(), ..shipped() };
    order.terms.as_mut().expect("terms").draws = draws.into();
    order
}

#[test]
fn an_order_whose_code_is_refused_gets_no_mail_and_no_invoice() {
    let code = draw(DrawKind::Use { max_uses: 1 }, 2);
    let mut order = placed(&[card(3400), code]);
    add(&mut order, BalanceEvent::Drawn(card(3400)));
    assert!(awaits_draws(&order));
    assert_eq!(next_step(&order), Some(BalanceStep::Take(code)));
    add(&mut order, BalanceEvent::Refused(code, BalanceRefusal::UsedUp));
    assert_eq!(next_step(&order), Some(BalanceStep::Advance(Fulfilment::Cancelled)));
    assert_eq!((mails(&order), order.document_due()), (Vec::new(), None));
}

#[test]
fn an_order_lapses_only_if_its_cards_left_something_to_pay() {
    let lapses = |cents| {
        let mut order = placed(&[card(cents)]);
        order.terms.as_mut().expect("terms").pay_by_ms = Some(1);
        add(&mut order, BalanceEvent::Drawn(card(cents)));
        add(&mut order, BalanceEvent::Returned(card(cents).key, 100));
        lapse_ms(&order).is_some()
    };
    assert_eq!([3300, 3400].map(lapses), [true, false]);
}
