//! Shops that sell units twice, lose some or have too many; the checks must detect each.

use super::{ADDS_UP, OVER, SELLABLE};
use crate::closing::Entry;
use crate::fault::{Fault, Replica, TimedFault};
use crate::inject::{InjectedFault, Outcome};
use crate::judge::Case;
use crate::judge::testing::online::paid_order;
use crate::judge::testing::{SELLER, Story, breaks, holds};
use crate::ledger::{Answer, Ask};
use crate::operator::Retirement;
use crate::payments::{Action, Reply};
use journal::ActorId;
use std::assert_matches;
use stock::Op;

#[test]
fn a_shop_that_sells_out_and_takes_in_more_is_believed() {
    let story = Story::new(3, |story| {
        story.sells(1, 3);
        story.takes_in(1, 5);
        story.sells(1, 4);
    });
    let verdict = holds(&story.case());
    assert!(verdict.checks.iter().any(|check| check.says == OVER && check.detail.starts_with("7 orders, 7 units")));
}

#[test]
fn the_last_unit_sold_twice_is_found_out() {
    breaks(&Story::new(3, |story| story.sells(1, 4)).case(), OVER, "title 1: 4 units sold of 3");
}

#[test]
fn a_unit_sold_twice_is_found_out_also_when_only_buyers_know() {
    let mut case = Story::new(3, |story| story.sells(1, 4)).case();
    case.closing.orders.iter_mut().for_each(|view| view.rows.clear());
    breaks(&case, OVER, "title 1: 4 units sold of 3");
}

#[test]
fn a_unit_that_disappeared_is_found_out() {
    let mut case = Story::new(10, |story| story.sells(1, 2)).case();
    case.closing.catalogs[1].books[0].parts.get_mut(&SELLER).expect("a part").net -= 1;
    breaks(&case, ADDS_UP, "catalogB: title 1: 7 units are left, expected 8");
}

#[test]
fn a_sale_that_no_order_stands_on_is_found_out() {
    let mut case = Story::new(10, |story| story.sells(1, 2)).case();
    case.closing.orders.iter_mut().for_each(|view| assert!(view.rows.pop_first().is_some()));
    breaks(&case, ADDS_UP, "which no order replica has");
}

#[test]
fn two_live_sales_of_one_order_are_found_out_and_one_that_was_taken_back_is_not() {
    let mut case = Story::new(10, |story| story.sells(1, 2)).case();
    let second = ActorId::from_bits(2);
    let sale = case.closing.catalogs[0].journal.last().expect("a sale").body.clone();
    let order = sale.order().expect("a sale is of an order");
    for view in &mut case.closing.catalogs {
        view.journal.push(Entry { actor: second, seq: 2, body: sale.clone() });
    }
    breaks(&case, ADDS_UP, "was sold 2 times");
    for view in &mut case.closing.catalogs {
        view.journal.push(Entry { actor: second, seq: 3, body: Op::Void { order } });
    }
    holds(&case);
}

#[test]
fn a_second_sale_whose_units_a_retirement_brought_back_is_none() {
    let mut case = Story::new(10, |story| story.sells(1, 2)).case();
    let second = ActorId::from_bits(2);
    let sale = case.closing.catalogs[0].journal.last().expect("a sale").body.clone();
    let order = sale.order().expect("a sale is of an order");
    let reference = format!("sold-twice-{order}-1-{second}");
    for view in &mut case.closing.catalogs {
        view.journal.push(Entry { actor: second, seq: 2, body: sale.clone() });
        let body = Op::Mint { item: domain::ItemId(1), n: 1, reference: reference.clone(), provenance: None };
        view.journal.push(Entry { actor: SELLER, seq: 99, body });
    }
    holds(&case);
}

#[test]
fn a_delivery_that_came_in_twice_is_found_out() {
    let mut case = Story::new(10, |story| story.takes_in(1, 5)).case();
    for view in &mut case.closing.catalogs {
        let mint = view.journal.last().expect("a delivery").clone();
        view.journal.push(mint);
        view.books[0].parts.get_mut(&SELLER).expect("a part").net += 5;
    }
    breaks(&case, ADDS_UP, "was recorded 2 times");
}

#[test]
fn an_unconfirmed_delivery_counts_only_if_it_was_stored() {
    let mut case = Story::new(10, |story| story.takes_in(1, 5)).case();
    case.entries[0].answer = Answer::Silence { says: String::new() };
    holds(&case);
    let mut case = Story::new(10, |_| {}).case();
    let delivered = Story::new(10, |story| story.takes_in(1, 5)).case().entries.remove(0);
    case.entries.push(crate::ledger::Entry { answer: Answer::Silence { says: String::new() }, ..delivered });
    holds(&case);
}

#[test]
fn a_confirmed_delivery_that_is_not_there_is_found_out() {
    let mut case = Story::new(10, |_| {}).case();
    case.entries.push(Story::new(10, |story| story.takes_in(1, 5)).case().entries.remove(0));
    assert_matches!(case.entries[0].ask, Ask::Deliver { .. });
    breaks(&case, ADDS_UP, "was confirmed, but is missing");
}

#[test]
fn a_retirement_may_add_units_for_its_sales_only_up_to_the_lost_deliveries() {
    let with_added = |n: u64| {
        let story = Story::new(1, |story| {
            story.takes_in(1, 5);
            story.sells(1, 3);
        });
        let mut case = story.case();
        let fault = Fault::OldData { replica: Replica::CatalogA, age_ms: 1 };
        case.deeds.push(InjectedFault { spell: TimedFault { fault, from_ms: 0, to_ms: 0 }, result: Outcome::Done });
        case.closing.catalogs[0].actor = ActorId::from_bits(9);
        for view in &mut case.closing.catalogs {
            let is_delivery = |op: &Op| matches!(op, Op::Mint { reference, .. } if reference.starts_with("key-"));
            let delivery = view.journal.iter_mut().find(|entry| is_delivery(&entry.body)).expect("a delivery");
            let reference = format!("{}order-1", stock::LOST_DELIVERY_PREFIX);
            delivery.body = Op::Mint { item: domain::ItemId(1), n, reference, provenance: None };
            view.books[0].parts.get_mut(&SELLER).expect("a part").net += i64::try_from(n).expect("small") - 5;
        }
        case
    };
    holds(&with_added(2));
    breaks(&with_added(6), ADDS_UP, "title 1: a retirement added 6 units, but 5 were lost");
}

/// Removes the seller's last sale from all catalogs, which then show its unit as left. It remains in the orders.
fn lose_sale(case: &mut Case) {
    for view in &mut case.closing.catalogs {
        view.journal.pop();
        view.books[0].parts.get_mut(&SELLER).expect("a part").net += 1;
    }
}

#[test]
fn lost_sale_is_a_breach_unless_its_seller_lost_data() {
    let mut case = Story::new(10, |story| story.sells(1, 3)).case();
    lose_sale(&mut case);
    breaks(&case, ADDS_UP, "has no sale, although no sale was lost");
    let fault = Fault::OldData { replica: Replica::CatalogA, age_ms: 1 };
    case.deeds.push(InjectedFault { spell: TimedFault { fault, from_ms: 0, to_ms: 0 }, result: Outcome::Done });
    // The actor is still in use, so it has lost nothing.
    breaks(&case, ADDS_UP, "has no sale, although no sale was lost");
    case.closing.catalogs[0].actor = ActorId::from_bits(9);
    let verdict = holds(&case);
    let count = |words: &str| verdict.counts.iter().find(|count| count.says.contains(words)).map(|count| count.count);
    assert_eq!(count("their sale was lost with its data"), Some(1));
    assert_eq!(count("that no catalog can sell"), Some(18));
    // Even then, a catalog must not show one unit more.
    case.closing.catalogs[1].books[0].parts.get_mut(&SELLER).expect("a part").net += 1;
    breaks(&case, ADDS_UP, "catalogB: title 1: 9 units are left, expected 8");
    let (replicas, says) = ([Replica::CatalogA].into(), "refused".to_owned());
    case.retirements.push(Retirement { replicas, from_ms: 1, to_ms: 2, done: true, says });
    breaks(&case, SELLABLE, "18 units are left after");
    case.retirements[0].done = false;
    breaks(&case, SELLABLE, "failed: refused");
}

/// Returns a shop whose customer has cancelled two of three paid copies.
fn cancelled_copies() -> Case {
    let mut case = paid_order();
    case.request(Action::Cancel { remaining: 1 }, Reply::Confirmation);
    case.cancel(1);
    case.refund(2_500);
    case
}

#[test]
fn cancelled_copies_return_to_the_stock() {
    let mut case = cancelled_copies();
    holds(&case);
    case.restock(-1);
    breaks(&case, ADDS_UP, "title 1: 8 units are left, expected 9");
}

#[test]
fn copies_that_an_order_still_has_do_not_return_even_after_a_loss() {
    let mut case = cancelled_copies();
    case.online_order().advances.clear();
    case.lose_data(Replica::CatalogA, 0);
    case.closing.catalogs[0].actor = ActorId::from_bits(9);
    breaks(&case, ADDS_UP, "has 3 copies, but 1 units are sold for it");
}

#[test]
fn lost_cancellation_is_a_breach_unless_its_writer_lost_data() {
    let mut case = cancelled_copies();
    case.closing.catalogs.iter_mut().for_each(|view| assert!(view.journal.pop().is_some()));
    case.restock(-2);
    breaks(&case, ADDS_UP, "has 1 copies, but 3 units are sold for it");
    case.lose_data(Replica::CatalogA, 0);
    case.closing.catalogs[0].actor = ActorId::from_bits(9);
    let verdict = holds(&case);
    assert!(verdict.counts.iter().any(|count| count.says.starts_with("cancelled units") && count.count == 2));
}

#[test]
fn copies_of_a_retired_seller_return_only_once() {
    let mut case = cancelled_copies();
    let reference = format!("cancelled-{}-1-to-1", case.online_order().id);
    for view in &mut case.closing.catalogs {
        let body = Op::Mint { item: domain::ItemId(1), n: 2, reference: reference.clone(), provenance: None };
        view.journal.push(Entry { actor: ActorId::from_bits(2), seq: 2, body });
    }
    breaks(&case, ADDS_UP, "has 1 copies, but -1 units are sold for it");
    for entry in case.closing.catalogs.iter_mut().flat_map(|view| &mut view.journal) {
        if matches!(entry.body, Op::CancelLine { .. }) {
            entry.actor = ActorId::from_bits(2);
        }
    }
    holds(&case);
}
