//! Corrections, also at replicas that are disconnected.

use super::payments::send_all;
use super::{issue, one_back, record, shipped};
use crate::step_obstacle::{Prohibition, prohibition};
use domain::correction::{Credit, CreditReason, Reissue, ReissueReason, RemovalReason};
use domain::customer::CustomerId;
use domain::event::{EventKind, Mail};
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::{Fulfilment, ItemId};

fn credit(before: usize, amount: &str) -> EventKind {
    EventKind::Credited(Credit {
        before,
        copies: "3".parse().expect("a quantity"),
        item: Some(ItemId(1)),
        amount: amount.parse().expect("an amount"),
        reason: CreditReason::Damage,
    })
}

fn reissue() -> EventKind {
    EventKind::Reissued(Box::new(Reissue {
        replaces: 0,
        address: CustomerId(uuid::Uuid::nil()),
        taxes: shipped().taxes(),
        reason: ReissueReason::Recipient,
    }))
}

/// The invoiced order after these events, with their documents in a series.
fn after(events: &[EventKind], series: &str) -> Order {
    let mut order = shipped();
    issue(&mut order, "first");
    send_all(&mut order);
    for event in events {
        assert!(record(&mut order, event.clone()) && !record(&mut order, event.clone()));
        while issue(&mut order, series) {}
    }
    order
}

fn totals(order: &Order) -> Vec<i64> {
    order.valid_documents().map(|document| order.document_amounts(document).gross()).collect()
}

#[test]
fn a_return_credits_only_the_rest() {
    let events = [credit(0, "13"), one_back(0, true), reissue(), one_back(1, true), one_back(2, true)];
    assert_eq!(totals(&after(&events, "A")), [3400, -1300, -566, -1534, 1534, -567, -967]);
    assert!(!record(&mut after(&events[..1], "A"), credit(1, "17.01")));
}

#[test]
fn reversal_and_new_invoice_share_one_mail() {
    assert_eq!(send_all(&mut after(&[reissue()], "A")), [(Mail::Reissue(1), vec![1, 2])]);
}

#[test]
fn corrections_of_disconnected_replicas_count_once() {
    let two_credits = || vec![credit(0, "2"), credit(1, "1")];
    for (here, there, expected) in [
        (vec![credit(0, "2")], vec![credit(0, "2")], vec![3400, -200]),
        (vec![reissue()], vec![reissue()], vec![3400, -3400, 3400]),
        (vec![credit(0, "2")], vec![reissue()], vec![3400, -200, -3200, 3200]),
        (vec![reissue()], two_credits(), vec![3400, -3400, 3400, -300]),
    ] {
        let mut order = after(&here, "A");
        order.events.extend(after(&there, "B").events.split_off(after(&[], "").events.len()));
        order.events.sort_by_key(|event| event.at_ms);
        while issue(&mut order, "A") {}
        assert_eq!(totals(&order), expected);
        assert!(
            order.documents().all(|(_, document)| order.replacement_of(document).is_some() == (document.series == "B"))
        );
    }
}

#[test]
fn no_step_overtakes_a_write_off() {
    let mut order = Order { advances: Vec::new(), ..shipped() };
    let rest = Remainder { item: ItemId(1), copies: 2 };
    let line = crate::corrections::removal(&order, rest, RemovalReason::NotFound).expect("a copy");
    assert!(record(&mut order, EventKind::Removed(line, RemovalReason::NotFound)));
    for to in [Fulfilment::Packed, Fulfilment::Cancelled] {
        assert_eq!(
            [prohibition(&order, to), prohibition(&order.with_cancellation(&[rest]), to)],
            [Some(Prohibition::BeingReduced), None]
        );
    }
}
