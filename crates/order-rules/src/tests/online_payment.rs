//! What an order that is paid online accepts, and what follows from it. `tools/proof` checks the steps under all interleavings.

use super::{record, shipped};
use crate::advance_payment::{has_lapsed, is_awaited, lapse_ms};
use crate::ledger::join;
use crate::online_payment::rounds::ROUND_MS;
use crate::online_payment::steps::{self, Answer, Call, PaymentStep};
use crate::online_payment::{automatic_refund, bookable_cents, obstacles, payment_url, review, staff_refund_cents};
use crate::step_obstacle::{StepObstacle, Warning, is_stopped_as_test, step_obstacle};
use crate::tasks::{PAYMENT_WAIT_MS, Task, ToDo, is_completed, is_open, mails, tasks};
use domain::balance::BalanceId;
use domain::booking::{Booking, Direction, Method};
use domain::customer::Payment;
use domain::draw::{BalanceEvent, Draw, DrawKey, DrawKind};
use domain::event::{EventKind, Mail, Return};
use domain::fulfilment::Remainder;
use domain::online_payment::provider::{Failure, Refund, RefundRequest, RefundState, Search};
use domain::online_payment::provider::{Session, SessionState};
use domain::online_payment::{
    Charge, Dispute, DisputeState, Ending, Obstacle, OnlineRefund, PAYMENT_WINDOW_MS, PaymentEvent, PaymentPage,
    ProviderId, RefundKey,
};
use domain::order::Order;
use domain::{Fulfilment, FulfilmentStep, ItemId, Quantity};
use std::assert_matches;

const FIRST_KEY: RefundKey = RefundKey { before: 0, attempt: 0 };

fn id(text: &str) -> ProviderId {
    ProviderId(text.into())
}

fn add(order: &mut Order, event: PaymentEvent) {
    assert!(record(order, event.into()));
}

/// An order of 34.00 without a session.
fn placed() -> Order {
    let mut order = Order { advances: Vec::new(), ..shipped() };
    let terms = order.terms.as_mut().expect("terms");
    terms.payment = serde_json::from_str::<Payment>("\"online\"").expect("a way to pay");
    terms.pay_by_ms = Some(PAYMENT_WINDOW_MS);
    order
}

fn opened(is_test: bool) -> Order {
    let mut order = placed();
    add(
        &mut order,
        PaymentEvent::Opened(PaymentPage { session: id("cs"), url: Some("page".into()), is_test, round_ms: None }),
    );
    order
}

fn charge(order: &mut Order) {
    add(order, PaymentEvent::Charged(Charge { session: id("cs"), payment: id("pi"), cents: 3400, is_test: false }));
}

fn cancel(order: &mut Order) {
    order.advances.push(FulfilmentStep { to: Fulfilment::Cancelled, ..shipped().advances[0] });
}

/// A paid order of which one copy is cancelled.
fn reduced() -> Order {
    let mut order = opened(false);
    charge(&mut order);
    order.with_cancellation(&[Remainder { item: ItemId(1), copies: 2 }])
}

fn book(order: &mut Order, direction: Direction, method: Method) -> bool {
    let booking = Booking { before: order.bookings().len(), direction, cents: 1000, method: Some(method), form: None };
    record(order, EventKind::Booked(booking))
}

fn refund_call(key: RefundKey) -> Call {
    Call::Refund(RefundRequest { payment: id("pi"), cents: 1000, key })
}

fn after_listing(order: &Order, refunds: Vec<Refund>, used_key: Option<RefundKey>) -> PaymentStep {
    steps::next(order, Call::Refunds { payment: id("pi"), used_key }, Ok(Answer::Refunds(refunds)), 0)
}

#[test]
fn only_the_provider_ends_the_wait() {
    let mut order = opened(false);
    assert_eq!([0, PAYMENT_WINDOW_MS].map(|now_ms| payment_url(&order, now_ms)), [Some("page"), None]);
    assert_eq!((is_awaited(&order), lapse_ms(&order)), (true, None));
    assert!(!book(&mut order, Direction::Payment, Method::Cash));
    add(&mut order, PaymentEvent::Ended(Some(id("cs")), Ending::Lapse));
    assert!(is_open(&order, Task::Lapse) && !is_open(&order, Task::Collect));
    cancel(&mut order);
    assert_eq!(mails(&order), [Mail::Received, Mail::Lapsed]);
}

#[test]
fn the_first_mail_waits_while_the_customer_pays() {
    let due_ms = |change: fn(&mut Order)| {
        let mut order = opened(false);
        change(&mut order);
        let mail = tasks(&order).into_iter().find(|(task, _)| *task == Task::Mail(Mail::Received));
        (mail.expect("a mail").1, ToDo::WaitingMail.applies_to(&order))
    };
    assert_eq!(due_ms(|_| ()), (placed().created_ms + PAYMENT_WAIT_MS, false));
    assert_matches!(due_ms(charge), (..PAYMENT_WAIT_MS, true));
    assert_matches!(due_ms(cancel), (..PAYMENT_WAIT_MS, true));
    assert_eq!(due_ms(|order| order.terms.as_mut().expect("terms").payment_link_ms = Some(1)), (0, true));
    const { assert!(2 * PAYMENT_WAIT_MS < PAYMENT_WINDOW_MS, "the warning leaves time to pay") };
}

#[test]
fn a_cancelled_order_keeps_its_customer_until_the_money_is_even() {
    let mut order = opened(false);
    cancel(&mut order);
    assert!(is_open(&order, Task::Collect) && !is_completed(&order));
    charge(&mut order);
    assert!(is_open(&order, Task::Refund) && !is_completed(&order) && !has_lapsed(&order));
    add(&mut order, PaymentEvent::Refunded(OnlineRefund { id: id("re"), cents: 3400 }));
    assert!(is_completed(&order));
}

#[test]
fn what_two_replicas_record_counts_once_and_cannot_be_reversed() {
    let mut order = reduced();
    add(&mut order, PaymentEvent::Refunded(OnlineRefund { id: id("re"), cents: 1000 }));
    let mut later = order.clone();
    later.events.iter_mut().for_each(|event| event.at_ms += 100);
    let mut order = join(order, later);
    assert_eq!((order.paid_cents(), order.refunded_cents()), (3400, 1000));
    for (one, reference) in order.bookings().into_iter().zip(["pi", "re"]) {
        assert_eq!(order.booking_reference(one.booking), Some(&id(reference)));
        assert!(!record(&mut order, EventKind::Reversed(one.booking)));
    }
    assert!(!book(&mut order, Direction::Payment, Method::Online));
}

#[test]
fn staff_refund_by_hand_only_while_the_automatic_refund_is_stopped() {
    let mut order = reduced();
    assert!(!book(&mut order, Direction::Refund, Method::Cash) && !ToDo::Refund.applies_to(&order));
    add(&mut order, PaymentEvent::RefundStopped(Obstacle::Failure(id("re"))));
    assert!(ToDo::Refund.applies_to(&order) && !is_open(&order, Task::Refund));
    assert!(book(&mut order, Direction::Refund, Method::Cash));
    add(&mut order, PaymentEvent::RefundResumed(Obstacle::Failure(id("re"))));
    assert_eq!((automatic_refund(&order), ToDo::UnevenPayment.applies_to(&order)), (None, false));
}

#[test]
fn a_refund_that_fails_later_is_due_again() {
    let mut order = reduced();
    add(&mut order, PaymentEvent::Refunded(OnlineRefund { id: id("re"), cents: 1000 }));
    let failed = Refund { id: id("re"), cents: 1000, state: RefundState::Failed };
    let PaymentStep::Record(event) = after_listing(&order, vec![failed], None) else { panic!("the failure is news") };
    add(&mut order, event);
    assert_eq!((order.refund_due_cents(), obstacles(&order).len()), (1000, 1));
}

#[test]
fn a_key_with_a_stored_error_is_given_up_only_by_staff() {
    let mut order = reduced();
    let doubt = Obstacle::Doubt(FIRST_KEY);
    let stop = PaymentEvent::RefundStopped(doubt.clone());
    assert_eq!(after_listing(&order, Vec::new(), Some(FIRST_KEY)), PaymentStep::Record(stop.clone()));
    add(&mut order, stop);
    assert_eq!(after_listing(&order, Vec::new(), None), PaymentStep::Done);
    add(&mut order, PaymentEvent::RefundResumed(doubt));
    assert_eq!(
        after_listing(&order, Vec::new(), None),
        PaymentStep::Call(refund_call(RefundKey { before: 0, attempt: 1 }))
    );
}

#[test]
fn a_stored_refusal_is_passed_only_after_staff_have_cleared_it() {
    let mut order = reduced();
    let after_refusal = |order: &Order| {
        let refusal = Failure::Refused { code: "charge_disputed".into(), message: String::new(), is_replay: true };
        steps::next(order, refund_call(FIRST_KEY), Err(refusal), 0)
    };
    let obstacle = Obstacle::Refusal { before: 0, code: "charge_disputed".into(), key: Some(FIRST_KEY) };
    assert_eq!(after_refusal(&order), PaymentStep::Record(PaymentEvent::RefundStopped(obstacle.clone())));
    add(&mut order, PaymentEvent::RefundStopped(obstacle.clone()));
    add(&mut order, PaymentEvent::RefundResumed(obstacle));
    assert_eq!(after_refusal(&order), PaymentStep::Call(refund_call(RefundKey { before: 0, attempt: 1 })));
}

#[test]
fn an_empty_search_counts_by_the_clock_of_the_provider() {
    let after_search = |provider_ms| {
        let call = Call::Find { since_ms: 0, cause: Failure::KeyUsed };
        steps::next(&placed(), call, Ok(Answer::Search(Search { session: None, provider_ms })), u64::MAX)
    };
    assert_eq!(after_search(PAYMENT_WINDOW_MS), PaymentStep::Retry(Failure::KeyUsed));
    assert_eq!(after_search(PAYMENT_WINDOW_MS + 1), PaymentStep::Record(PaymentEvent::Ended(None, Ending::Lapse)));
}

#[test]
fn real_money_in_another_account_is_given_up_only_by_staff() {
    let after_read = |order: &Order, now_ms| steps::next(order, Call::Read(id("cs")), Err(Failure::Unknown), now_ms);
    let given_up = PaymentStep::Record(PaymentEvent::Ended(Some(id("cs")), Ending::OtherAccount));
    let mut live = opened(false);
    assert_eq!(after_read(&opened(true), 0), PaymentStep::Retry(Failure::Unknown));
    assert_eq!(after_read(&opened(true), u64::MAX), given_up);
    assert_eq!(after_read(&live, u64::MAX), PaymentStep::Retry(Failure::Unknown));
    cancel(&mut live);
    assert_eq!(after_read(&live, u64::MAX), given_up);
    add(&mut live, PaymentEvent::Ended(Some(id("cs")), Ending::OtherAccount));
    assert!(ToDo::UnevenPayment.applies_to(&live) && !is_completed(&live));
    add(&mut live, PaymentEvent::LookedUp(id("cs")));
    assert!(!ToDo::UnevenPayment.applies_to(&live) && is_completed(&live));
}

/// Returns the hours from this event of a paid order to each of its scheduled reviews.
fn reviews_after(event: PaymentEvent) -> impl Iterator<Item = u64> {
    let mut order = reduced();
    add(&mut order, event);
    let start_ms = order.events.last().expect("the event").at_ms;
    std::iter::from_fn(move || {
        let due_ms = review::due_ms(&order)?;
        let completion = review::completion(&order);
        add(&mut order, completion);
        order.events.last_mut()?.at_ms = due_ms;
        Some((due_ms - start_ms) / 3_600_000)
    })
}

#[test]
fn a_lost_dispute_is_reviewed_for_a_year() {
    let days_to_last_review = |state| {
        let dispute = Dispute { id: id("dp"), cents: 3400, state };
        reviews_after(PaymentEvent::Disputed(dispute)).take(100).last().map(|hours| hours / 24)
    };
    assert_eq!([DisputeState::Won, DisputeState::Lost].map(days_to_last_review), [Some(36), Some(365)]);
}

#[test]
fn a_refund_is_reviewed_ever_more_rarely_until_it_can_no_longer_fail() {
    let hours_of_reviews = |event: fn(OnlineRefund) -> PaymentEvent| {
        reviews_after(event(OnlineRefund { id: id("re"), cents: 1000 })).take(15).collect::<Vec<_>>()
    };
    assert_eq!(hours_of_reviews(PaymentEvent::Refunded), [6, 12, 24, 48, 96, 192, 360, 528, 696, 864]);
    assert_eq!(hours_of_reviews(PaymentEvent::RefundPending), [0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 8, 17, 29, 41]);
}

#[test]
fn only_real_money_makes_an_online_order_a_sale() {
    assert_eq!([placed(), opened(false), reduced()].map(|order| order.counts_as_sale()), [false, false, true]);
    assert!(!reduced().has_test_documents());
}

#[test]
fn a_new_payment_can_replace_a_pending_refund_of_the_owner() {
    let bookable =
        |order: &Order| [Direction::Payment, Direction::Refund].map(|direction| bookable_cents(order, direction));
    let mut order = opened(false);
    charge(&mut order);
    add(&mut order, PaymentEvent::RefundPending(OnlineRefund { id: id("re"), cents: 3400 }));
    assert_eq!(bookable(&order), [3400, 0]);
    let cash =
        Booking { before: 1, direction: Direction::Payment, cents: 3400, method: Some(Method::Cash), form: None };
    assert!(record(&mut order, EventKind::Booked(cash)));
    assert_eq!((bookable(&order), automatic_refund(&order)), ([0, 0], None));
}

#[test]
fn a_card_that_pays_a_part_ends_the_round_unless_no_other_can_begin() {
    let mut order = placed();
    let terms = order.terms.as_mut().expect("terms");
    (terms.payment_link_ms, terms.pay_by_ms) = (Some(0), Some(3 * ROUND_MS));
    let page = PaymentPage { session: id("cs"), url: Some("page".into()), is_test: false, round_ms: Some(ROUND_MS) };
    add(&mut order, PaymentEvent::Opened(page));
    let after_reading = |order: &Order, state, now_ms| {
        let session = Session { id: id("cs"), state, is_test: false };
        steps::next(order, Call::Read(id("cs")), Ok(Answer::Session(session)), now_ms)
    };
    let open = || SessionState::Open { url: "page".into() };
    assert_eq!(after_reading(&order, open(), PAYMENT_WINDOW_MS), PaymentStep::Wait);

    let key = DrawKey { balance: BalanceId(uuid::Uuid::nil()), form: 7 };
    let draw = Draw { kind: DrawKind::Card { ending: "ABCD".parse().expect("an ending"), cents: 1000 }, key };
    for event in [BalanceEvent::Requested(draw), BalanceEvent::Drawn(draw)] {
        assert!(record(&mut order, event.into()));
    }
    assert_eq!(after_reading(&order, open(), 0), PaymentStep::Wait, "the next session would last over a day");
    assert_eq!(after_reading(&order, open(), PAYMENT_WINDOW_MS), PaymentStep::Call(Call::Close(id("cs"))));
    let ending = PaymentEvent::RoundEnded(ROUND_MS);
    assert_eq!(after_reading(&order, SessionState::Expired, PAYMENT_WINDOW_MS), PaymentStep::Record(ending.clone()));
    add(&mut order, ending);
    assert_eq!((steps::first(&order), order.sold_cents()), (PaymentStep::Call(Call::Open), 2400));
}

#[test]
fn a_test_payment_stops_a_packed_order_only_in_a_public_shop() {
    let mut order = opened(true);
    add(&mut order, PaymentEvent::Charged(Charge { session: id("cs"), payment: id("pi"), cents: 2400, is_test: true }));
    // Real money for the rest does not pay for the books.
    assert!(book(&mut order, Direction::Payment, Method::Cash));
    order.advances.push(FulfilmentStep { to: Fulfilment::Packed, ..shipped().advances[0] });
    assert_eq!(step_obstacle(&order, Fulfilment::Shipped), Some(StepObstacle::Warning(Warning::TestPayment)));
    assert_eq!([true, false].map(|is_public| is_stopped_as_test(&order, is_public)), [true, false]);
}

#[test]
fn staff_decide_about_a_refund_if_a_written_off_dispute_is_won() {
    let mut order = opened(false);
    charge(&mut order);
    order.advances = shipped().advances;
    let dispute = |state| PaymentEvent::Disputed(Dispute { id: id("dp"), cents: 3400, state });
    add(&mut order, dispute(DisputeState::Lost));
    assert!(record(&mut order, EventKind::Returned(Return::for_shelf(ItemId(1), 0, Quantity::ONE))));
    add(&mut order, dispute(DisputeState::Won));
    assert_eq!((automatic_refund(&order), staff_refund_cents(&order)), (None, 1000));
}
