//! Model checking of gift cards and single-use codes. Every story must hold, and every omitted rule must be missed.

use crate::broken_properties;
use proof::balances::properties::{CANCELLED_RETURNED, NO_EXCESS_REFUND, NO_NEW_MONEY, ONE_DISCOUNT, SPENT_ONCE};
use proof::balances::{Action, MAX_STATES, Model, Rule, Scenario, Story};
use proof::checker::{Explored, Limits, explore_balance};
use std::time::Duration;

/// Limits that no story reaches.
const LIMITS: Limits = Limits { within: Duration::from_mins(10), states: MAX_STATES };

fn run_checker(scenario: Scenario, until: Option<&'static str>) -> Explored<Action> {
    let explored = explore_balance(Model::new(scenario), LIMITS, until);
    println!("{} states: {scenario:?}", explored.states);
    for (property, steps) in &explored.breaches {
        println!("broken: {property}, by\n{}", Model::new(scenario).trace(steps));
    }
    explored
}

fn assert_holds(story: Story) {
    assert_scenario_holds(story.scenario());
}

/// Checks all states.
fn assert_scenario_holds(scenario: Scenario) {
    let explored = run_checker(scenario, None);
    assert!(explored.exhausted, "the checker was not finished");
    assert_eq!(broken_properties(&explored), [""; 0]);
    assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
}

/// Stops at the first counterexample.
fn assert_breaks(scenario: Scenario, property: &'static str) {
    let names = broken_properties(&run_checker(scenario, Some(property)));
    assert!(names.contains(&property), "there is no counterexample, only for {names:?}");
}

/// Checks that a story which holds breaks this property without the rule.
fn assert_needed(rule: Rule, story: Story, property: &'static str) {
    assert!(Story::TESTED.contains(&story));
    assert_breaks(Scenario { without: Some(rule), ..story.scenario() }, property);
}

#[test]
fn a_card_is_spent_once_despite_a_lost_disk() {
    assert_holds(Story::Card);
}

#[test]
fn a_code_is_used_once_despite_a_lost_disk() {
    assert_holds(Story::Code);
}

#[test]
fn two_deciders_spend_nothing_twice() {
    assert_holds(Story::TwoDeciders);
}

#[test]
fn two_deciders_use_a_code_once_at_full_bounds() {
    assert_holds(Story::TwoCodeDeciders);
}

#[test]
fn refunds_are_made_once() {
    assert_holds(Story::Refunds);
}

#[test]
fn an_order_finds_its_draw_after_a_lost_disk() {
    assert_holds(Story::LostEvents);
}

#[test]
fn a_partly_refunded_order_finds_its_draw_after_a_lost_disk_at_full_bounds() {
    assert_holds(Story::LostRefund);
}

#[test]
fn a_shipped_second_sale_keeps_the_draw() {
    assert_holds(Story::SecondSale);
}

#[test]
fn a_card_is_spent_once_while_catalogs_stop_in_turn() {
    assert_scenario_holds(Scenario { attempts: 1, ..Story::Handover.scenario() });
}

#[test]
fn a_card_is_spent_once_while_catalogs_stop_in_turn_at_full_bounds() {
    assert_holds(Story::Handover);
}

#[test]
fn a_stand_in_keeps_the_draw_of_a_shipped_second_sale_at_full_bounds() {
    assert_holds(Story::HandoverWithSecondSale);
}

/// A known limit: while one of two catalogs is stopped, a draw is on one disk only.
#[test]
fn a_draw_is_lost_with_the_disk_of_a_stand_in() {
    assert_breaks(Story::LostStandIn.scenario(), SPENT_ONCE);
}

#[test]
fn two_sales_share_one_draw() {
    assert_holds(Story::ReducedSecondSale);
}

#[test]
fn two_sales_share_one_draw_at_full_bounds() {
    assert_holds(Story::TwoAmounts);
}

#[test]
fn a_late_repetition_of_a_refused_draw_takes_nothing() {
    assert_holds(Story::CardAtDesk);
    assert_holds(Story::RefusedSecondSale);
}

#[test]
fn a_cancellation_outlives_the_disk_of_its_catalog() {
    assert_holds(Story::LostStep);
}

#[test]
fn without_the_wait_a_lost_disk_refills_the_balance() {
    assert_needed(Rule::Wait, Story::Card, SPENT_ONCE);
    assert_needed(Rule::Wait, Story::Code, ONE_DISCOUNT);
}

#[test]
fn without_the_confirmation_two_deciders_spend_twice() {
    assert_needed(Rule::Confirmation, Story::TwoDeciders, SPENT_ONCE);
}

#[test]
fn without_the_packing_rule_a_card_is_spent_twice() {
    assert_needed(Rule::PackDrawn, Story::Card, SPENT_ONCE);
}

#[test]
fn without_the_cancellation_check_a_shipped_order_is_refunded() {
    assert_needed(Rule::CancellationCheck, Story::SecondSale, NO_NEW_MONEY);
}

#[test]
fn without_the_second_reading_a_shipment_is_missed() {
    assert_needed(Rule::SecondReading, Story::SecondSale, NO_EXCESS_REFUND);
}

#[test]
fn without_returning_a_refused_draw_money_is_stuck() {
    assert_needed(Rule::ReturnRefused, Story::TwoDeciders, CANCELLED_RETURNED);
}

#[test]
fn without_running_totals_a_refund_is_made_twice() {
    assert_needed(Rule::RunningTotal, Story::Refunds, NO_NEW_MONEY);
}

#[test]
fn without_reading_at_a_retirement_a_refunded_order_is_shipped() {
    assert_needed(Rule::RetirementReading, Story::LostStep, NO_NEW_MONEY);
}

/// A known limit: the order is shipped as the sale without the code, and then shows the prices of the other one.
#[test]
fn a_second_sale_can_get_a_discount_without_its_use() {
    assert_breaks(Story::SecondSaleWithCode.scenario(), ONE_DISCOUNT);
}
