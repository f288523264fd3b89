//! Model checking of a stand-in that loses its disk. The run must hold, and the checker must notice each rule that is left out.

use crate::explore::TIMEOUT;
use proof::catalog::Fault;
use proof::checker::{Limits, explore_losses};
use proof::losses::Model;

const SHOP: Model = Model { orders: 2, new_books: 2, fault: Fault::None };

fn assert_found(fault: Fault, breach: &'static str) {
    let explored = explore_losses(Model { fault, ..SHOP }, Limits::within(TIMEOUT), Some(breach));
    println!("{:?}", explored.breaches);
    assert!(explored.breaches.iter().any(|(name, _)| *name == breach), "the fault survived");
}

#[test]
fn a_retirement_recovers_what_the_orders_know() {
    let explored = explore_losses(SHOP, Limits::within(TIMEOUT), None);
    println!("{} states", explored.states);
    assert!(explored.exhausted, "the checker was not finished");
    assert_eq!((explored.breaches, explored.unreached), (Vec::new(), Vec::new()));
}

#[test]
fn without_the_lost_steps_an_order_holds_its_copy_again() {
    assert_found(Fault::NoAdoptedSteps, "the stock agrees with the shelf");
}

#[test]
fn without_the_lost_books_an_id_names_two() {
    assert_found(Fault::NoLostBooks, "an id names one book");
}

#[test]
fn without_rebooking_a_card_pays_twice() {
    assert_found(Fault::NoRebooking, "the card pays once");
}
