//! Model checking of catalogs that stop on purpose. Every run must hold, and the checker must notice each rule that is left out.

use crate::explore::{TIMEOUT, assert_fault_found, assert_holds, run_checker};
use proof::catalog::Fault;
use proof::checker::Limits;
use proof::explore::{Budget, Model};

const ONE_STOP: Budget = Budget {
    stops: 1,
    gives: 0,
    kills: 0,
    put_backs: 0,
    losses: 0,
    retirements: 0,
    deliveries: 0,
    cancellations: 0,
    restocks: 0,
};

/// Two customers want the only copy.
fn single_copy(budget: Budget) -> Model {
    Model { units: 1, orders: 2, budget, ..Model::default() }
}

fn both_stop() -> Model {
    single_copy(Budget { stops: 2, gives: 1, ..ONE_STOP })
}

fn second_sale() -> Model {
    Model { units: 2, orders: 1, ..single_copy(Budget { gives: 1, ..ONE_STOP }) }
}

fn returned_copy() -> Model {
    Model { orders: 1, ..single_copy(Budget { restocks: 2, ..ONE_STOP }) }
}

/// Without a customer, a second writer shows by the copy that both catalogs offer.
fn crash_and_old_data() -> Model {
    Model { orders: 0, ..single_copy(Budget { kills: 1, put_backs: 1, ..ONE_STOP }) }
}

/// A stand-in that has handed over itself can hand back without an entry in its own journal.
fn both_stop_with_old_data() -> Model {
    Model { orders: 0, ..single_copy(Budget { stops: 2, put_backs: 1, ..ONE_STOP }) }
}

fn lost_disk() -> Model {
    Model { orders: 1, ..single_copy(Budget { losses: 1, retirements: 1, ..ONE_STOP }) }
}

#[test]
fn catalogs_that_stop_in_turn_or_at_once_sell_a_copy_once() {
    assert_holds(&both_stop());
}

#[test]
fn a_second_sale_is_taken_back_despite_a_handover() {
    assert_holds(&second_sale());
}

#[test]
fn a_returned_copy_comes_back_once() {
    assert_holds(&returned_copy());
}

#[test]
fn a_copy_is_sold_once_despite_a_crash() {
    assert_holds(&Model { orders: 1, ..single_copy(Budget { kills: 1, ..ONE_STOP }) });
}

#[test]
fn a_crash_and_old_data_leave_a_journal_one_writer() {
    assert_holds(&crash_and_old_data());
    assert_holds(&both_stop_with_old_data());
}

#[test]
fn either_catalog_can_be_retired_after_a_lost_disk() {
    assert_holds(&lost_disk());
}

#[test]
fn a_cancellation_at_a_lost_catalog_frees_its_copy_once() {
    assert_holds(&single_copy(Budget { stops: 0, cancellations: 1, losses: 1, retirements: 1, ..ONE_STOP }));
    assert_holds(&Model { orders: 1, ..single_copy(Budget { cancellations: 1, ..lost_disk().budget }) });
}

#[test]
fn three_catalogs_sell_a_copy_once_in_their_first_states() {
    let three = Model { replicas: 3, orders: 1, ..single_copy(Budget { stops: 2, restocks: 2, ..ONE_STOP }) };
    let explored = run_checker(&three, Limits { states: 100_000, ..Limits::within(TIMEOUT) }, None);
    assert!(explored.breaches.is_empty(), "{:?}", explored.breaches);
    assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
}

#[test]
fn without_waiting_for_its_journal_a_catalog_sells_a_copy_again() {
    assert_fault_found(&Model { fault: Fault::NoWaitForReturn, ..both_stop() }, "nothing is oversold");
}

#[test]
fn without_prerequisites_a_copy_comes_back_twice_or_is_stranded() {
    let fault = Fault::NoPrerequisites;
    assert_fault_found(&Model { fault, ..returned_copy() }, "a promised copy is not for sale");
    assert_fault_found(&Model { fault, ..lost_disk() }, "no copy is stranded");
}

#[test]
fn without_settling_an_order_keeps_two_sales() {
    let model = Model { fault: Fault::NoSettling, ..second_sale() };
    assert_fault_found(&model, "equal journals mean one live sale an order");
}

#[test]
fn without_a_witness_of_the_other_journal_a_stand_in_writes_it_again() {
    assert_fault_found(
        &Model { fault: Fault::NoWitnessOfStandIn, ..both_stop_with_old_data() },
        "a promised copy is not for sale",
    );
}

#[test]
fn without_comparing_handovers_at_the_start_a_stand_in_offers_a_copy_again() {
    let model = Model { fault: Fault::NoHandoverInSighting, ..crash_and_old_data() };
    assert_fault_found(&model, "a promised copy is not for sale");
}

#[test]
fn without_a_joint_retirement_a_copy_is_stranded() {
    assert_fault_found(&Model { fault: Fault::NoJointRetirement, ..lost_disk() }, "no copy is stranded");
}

mod full_bounds {
    use super::{Budget, Limits, Model, ONE_STOP, TIMEOUT, assert_holds, run_checker, single_copy};

    /// One customer waits for the only copy.
    fn waiting_order(budget: Budget) -> Model {
        Model { orders: 1, waiting: 1, ..single_copy(budget) }
    }

    #[test]
    fn a_sale_survives_old_data() {
        assert_holds(&Model { orders: 1, ..single_copy(Budget { put_backs: 1, ..ONE_STOP }) });
    }

    #[test]
    fn two_customers_get_one_copy_after_a_lost_disk() {
        assert_holds(&single_copy(Budget { gives: 1, losses: 1, retirements: 1, ..ONE_STOP }));
    }

    #[test]
    fn a_cancelled_copy_comes_back_once() {
        assert_holds(&waiting_order(Budget { cancellations: 2, ..ONE_STOP }));
    }

    #[test]
    fn a_repeated_box_counts_once() {
        assert_holds(&waiting_order(Budget { deliveries: 2, ..ONE_STOP }));
    }

    #[test]
    fn a_released_order_keeps_its_copy_after_a_lost_disk_in_the_first_states() {
        let model = waiting_order(Budget { losses: 1, retirements: 1, ..ONE_STOP });
        let explored = run_checker(&model, Limits { states: 1_000_000, ..Limits::within(TIMEOUT) }, None);
        assert!(explored.breaches.is_empty(), "{:?}", explored.breaches);
        assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
    }

    #[test]
    fn three_catalogs_sell_a_copy_once_as_far_as_three_million_states_go() {
        let budget = Budget { stops: 2, losses: 1, retirements: 1, ..ONE_STOP };
        let three = Model { replicas: 3, orders: 1, ..single_copy(budget) };
        let explored = run_checker(&three, Limits { states: 3_000_000, ..Limits::within(TIMEOUT) }, None);
        assert!(explored.breaches.is_empty(), "{:?}", explored.breaches);
        assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
    }
}
