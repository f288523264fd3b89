//! Model checking of small shops. Every run must hold, and every injected fault must be found.
//!
//! Each fault is injected into a shop that another test checks without it. So a mistake in the real rule would be found too.

use proof::catalog::Fault;
use proof::checker::{Explored, Limits, explore_shop};
use proof::explore::{Action, Budget, Model};
use std::time::Duration;

/// Time limit that no small model reaches.
pub(crate) const TIMEOUT: Duration = Duration::from_mins(10);

pub(crate) fn run_checker(model: &Model, limits: Limits, until: Option<&'static str>) -> Explored<Action> {
    let explored = explore_shop(model.clone(), limits, until);
    println!("{} states{}: {model:?}", explored.states, if explored.exhausted { " (all)" } else { "" });
    for (property, steps) in &explored.breaches {
        println!("  broken: {property}, by {steps:?}");
    }
    explored
}

pub(crate) fn assert_holds(model: &Model) {
    let explored = run_checker(model, Limits::within(TIMEOUT), None);
    assert!(explored.exhausted, "the checker was not finished");
    assert!(explored.breaches.is_empty(), "{:?}", explored.breaches);
    assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
}

/// Checks both sort orders of new actors: if two actors sell one order, the larger takes its sale back.
pub(crate) fn assert_holds_both_ways(model: &Model) {
    assert_holds(model);
    assert_holds(&Model { descending: true, ..model.clone() });
}

/// Checks that the model checker finds an injected fault.
pub(crate) fn assert_fault_found(model: &Model, breach: &'static str) {
    let explored = run_checker(model, Limits::within(TIMEOUT), Some(breach));
    let names: Vec<_> = explored.breaches.iter().map(|(name, _)| *name).collect();
    assert!(names.contains(&breach), "the fault survived: {names:?}");
}

fn shop(budget: Budget) -> Model {
    Model { budget, ..Model::default() }
}

/// Two catalogs hand units to each other, and nothing fails.
fn healthy_shop() -> Model {
    shop(Budget { gives: 3, ..Budget::default() })
}

/// A catalog is killed, and gets its old data back.
fn shop_with_old_data() -> Model {
    Model { units: 1, orders: 2, ..shop(Budget { gives: 1, kills: 1, put_backs: 1, ..Budget::default() }) }
}

/// A catalog loses its disk, and is retired.
fn shop_with_a_lost_disk() -> Model {
    Model { units: 1, orders: 2, ..shop(Budget { gives: 1, losses: 1, retirements: 1, ..Budget::default() }) }
}

/// One copy, and a customer who waits for it.
fn waiting_shop(budget: Budget) -> Model {
    Model { units: 1, orders: 1, waiting: 1, ..shop(budget) }
}

fn waiting_shop_with_a_lost_disk() -> Model {
    waiting_shop(Budget { losses: 1, retirements: 1, ..Budget::default() })
}

#[test]
fn two_replicas_that_lose_nothing_sell_every_unit_once() {
    assert_holds_both_ways(&healthy_shop());
}

#[test]
fn two_replicas_whose_old_data_is_put_back_sell_every_unit_once() {
    assert_holds_both_ways(&shop_with_old_data());
}

#[test]
fn a_lost_disk_that_is_retired_leaves_every_unit_to_be_sold_once() {
    assert_holds_both_ways(&shop_with_a_lost_disk());
}

#[test]
fn retiring_a_replica_that_is_alive_oversells_at_most_what_it_had() {
    let budget = Budget { gives: 1, retirements: 1, ..Budget::default() };
    assert_holds_both_ways(&Model { units: 1, orders: 2, retire_the_living: true, ..shop(budget) });
}

/// Checks three catalogs until the checker has visited this many states.
fn assert_three_replicas_hold(states: usize) -> Explored<Action> {
    let budget = Budget { gives: 2, kills: 1, put_backs: 1, ..Budget::default() };
    let three = Model { replicas: 3, units: 2, orders: 2, ..shop(budget) };
    let explored = run_checker(&three, Limits { states, ..Limits::within(TIMEOUT) }, None);
    assert!(explored.breaches.is_empty(), "{:?}", explored.breaches);
    explored
}

#[test]
fn three_replicas_sell_every_unit_once_in_their_first_states() {
    assert_three_replicas_hold(100_000);
}

#[test]
fn without_the_fence_at_the_start_a_unit_is_sold_twice() {
    assert_fault_found(&Model { fault: Fault::NoFence, ..shop_with_old_data() }, "nothing is oversold");
}

#[test]
fn without_the_void_rule_an_order_keeps_two_sales() {
    let model = Model { fault: Fault::NoVoid, ..healthy_shop() };
    assert_fault_found(&model, "equal journals mean one live sale an order");
}

#[test]
fn with_gifts_to_oneself_a_unit_is_sold_twice() {
    assert_fault_found(&Model { fault: Fault::SelfGive, ..healthy_shop() }, "nothing is oversold");
}

#[test]
fn with_units_that_count_before_they_are_in_the_log_a_unit_is_sold_twice() {
    assert_fault_found(&Model { fault: Fault::CreditBeforeLog, ..healthy_shop() }, "nothing is oversold");
}

#[test]
fn with_rights_by_name_instead_of_incarnation_a_unit_is_sold_twice() {
    assert_fault_found(&Model { fault: Fault::RightsByName, ..shop_with_old_data() }, "nothing is oversold");
}

#[test]
fn without_the_orders_evidence_a_retirement_sells_a_unit_twice() {
    assert_fault_found(&Model { fault: Fault::NoEvidence, ..shop_with_a_lost_disk() }, "nothing is oversold");
}

#[test]
fn with_evidence_while_answers_are_under_way_a_unit_is_sold_twice() {
    assert_fault_found(&Model { fault: Fault::NoBarrier, ..shop_with_old_data() }, "nothing is oversold");
}

#[test]
fn without_a_witness_at_the_start_an_entry_is_written_twice() {
    assert_fault_found(&Model { fault: Fault::NoWitnessAtStart, ..shop_with_old_data() }, "held journals are prefixes");
}

#[test]
fn a_repeated_box_or_a_cancellation_leaves_every_unit_once() {
    assert_holds(&waiting_shop(Budget { deliveries: 2, ..Budget::default() }));
    assert_holds(&waiting_shop(Budget { deliveries: 1, cancellations: 1, ..Budget::default() }));
}

#[test]
fn a_released_order_keeps_its_copy_after_a_lost_disk() {
    assert_holds(&waiting_shop_with_a_lost_disk());
}

#[test]
fn without_any_rule_of_the_release_a_promised_copy_is_for_sale() {
    for fault in [Fault::NoRelease, Fault::NoRankByRelease, Fault::NoAdoptedRelease] {
        assert_fault_found(&Model { fault, ..waiting_shop_with_a_lost_disk() }, "a promised copy is not for sale");
    }
}

mod full_bounds {
    use super::{
        Budget, Model, assert_holds_both_ways, assert_three_replicas_hold, shop, waiting_shop,
        waiting_shop_with_a_lost_disk,
    };

    #[test]
    fn two_replicas_that_are_killed_sell_every_unit_once() {
        assert_holds_both_ways(&shop(Budget { gives: 2, kills: 1, ..Budget::default() }));
    }

    #[test]
    fn a_lost_disk_that_is_retired_leaves_every_unit_to_be_sold_once() {
        assert_holds_both_ways(&shop(Budget { gives: 1, losses: 1, retirements: 1, ..Budget::default() }));
    }

    #[test]
    fn retiring_a_replica_that_is_alive_oversells_at_most_what_it_had() {
        let budget = Budget { gives: 1, retirements: 1, ..Budget::default() };
        assert_holds_both_ways(&Model { retire_the_living: true, ..shop(budget) });
    }

    #[test]
    fn three_replicas_sell_every_unit_once_as_far_as_three_million_states_go() {
        let explored = assert_three_replicas_hold(3_000_000);
        assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
    }

    #[test]
    fn a_waiting_order_keeps_its_copy_in_both_sort_orders() {
        assert_holds_both_ways(&waiting_shop(Budget { deliveries: 2, cancellations: 1, ..Budget::default() }));
        assert_holds_both_ways(&waiting_shop_with_a_lost_disk());
    }
}
