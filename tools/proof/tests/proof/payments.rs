//! Model checking of online payment. Every story must hold, every omitted rule must be missed, and the known limits must
//! break only what the manual says.

use crate::broken_properties;
use proof::checker::{Explored, Limits, explore_payment};
use proof::payments::properties::{
    CANCELLED_CLOSED, EVEN, LAPSED_UNPAID, MOVED_COPY_PAID_ONCE, NO_EXCESS_REFUND, ONE_CHARGE, PACKED_PAID, PAID_ONCE,
};
use proof::payments::{Action, MAX_STATES, Model, Rule, Scenario, Story};
use std::time::Duration;

/// Limits that no story reaches.
const LIMITS: Limits = Limits { within: Duration::from_mins(10), states: MAX_STATES };

fn run_checker(scenario: Scenario, until: Option<&'static str>) -> Explored<Action> {
    let explored = explore_payment(Model::new(scenario), LIMITS, until);
    println!("{} states: {scenario:?}", explored.states);
    for (property, steps) in &explored.breaches {
        println!("broken: {property}, by\n{}", Model::new(scenario).trace(steps));
    }
    explored
}

/// Checks all states. `expected` is sorted.
fn assert_breaks_only(story: Story, expected: &[&str]) {
    let explored = run_checker(story.scenario(), None);
    assert!(explored.exhausted, "the checker was not finished");
    assert_eq!(broken_properties(&explored), expected);
    assert!(explored.unreached.is_empty(), "never reached: {:?}", explored.unreached);
}

fn assert_holds(story: Story) {
    assert_breaks_only(story, &[]);
}

/// Checks that a story which holds breaks this property without the rule.
fn assert_needed(rule: Rule, story: Story, property: &'static str) {
    assert!(Story::TESTED.contains(&story));
    let explored = run_checker(Scenario { without: Some(rule), ..story.scenario() }, Some(property));
    let names = broken_properties(&explored);
    assert!(names.contains(&property), "the omission survived: {names:?}");
}

#[test]
fn a_preorder_is_charged_once() {
    assert_holds(Story::Preorder);
    assert_needed(Rule::PrepaidRelease, Story::Preorder, ONE_CHARGE);
}

#[test]
fn a_moved_copy_is_refunded_before_it_is_charged_again() {
    assert_holds(Story::SplitPreorder);
    assert_needed(Rule::RefundFirst, Story::SplitPreorder, MOVED_COPY_PAID_ONCE);
}

#[test]
fn one_of_two_rounds_is_paid() {
    assert_holds(Story::Rounds);
}

#[test]
fn a_cancelled_order_finds_the_payment_of_any_round() {
    assert_holds(Story::CancelledRounds);
}

#[test]
fn an_order_is_paid_online_or_in_the_shop() {
    assert_holds(Story::PaidInShop);
    assert_holds(Story::RoundsPaidInShop);
}

#[test]
fn without_closing_first_a_customer_pays_twice() {
    assert_needed(Rule::CloseBeforeCash, Story::PaidInShop, PAID_ONCE);
}

#[test]
fn payment_and_lapse_survive_a_lost_disk() {
    assert_holds(Story::Payment);
}

#[test]
fn payment_survives_errors_of_the_provider() {
    assert_holds(Story::FailingProvider);
}

#[test]
fn payment_after_a_cancellation_is_refunded() {
    assert_holds(Story::Cancellation);
}

#[test]
fn cancellation_survives_a_lost_disk() {
    assert_holds(Story::LostCancellation);
}

#[test]
fn failed_refunds_are_made_once() {
    assert_holds(Story::FailingRefund);
}

#[test]
fn returns_are_refunded_once_despite_a_lost_disk() {
    assert_holds(Story::Returns);
}

#[test]
fn disconnected_replicas_repeat_no_failed_refund() {
    assert_holds(Story::Obstacle);
}

#[test]
fn lost_obstacle_repeats_no_refund() {
    assert_holds(Story::LostObstacle);
}

#[test]
fn cheaper_second_sale_refunds_the_difference() {
    assert_holds(Story::CheaperSecondSale);
}

#[test]
fn second_sale_is_charged_once() {
    assert_holds(Story::SecondSale);
}

#[test]
fn without_one_key_an_order_is_charged_twice() {
    assert_needed(Rule::SessionKey, Story::Payment, ONE_CHARGE);
}

#[test]
fn without_a_fixed_deadline_a_lapsed_order_is_payable() {
    assert_needed(Rule::FixedDeadline, Story::Payment, LAPSED_UNPAID);
}

#[test]
fn without_the_providers_answer_a_lapse_is_wrong() {
    assert_needed(Rule::ProviderDecides, Story::Payment, LAPSED_UNPAID);
}

#[test]
fn without_the_search_a_lapse_is_wrong() {
    assert_needed(Rule::Search, Story::FailingProvider, LAPSED_UNPAID);
}

#[test]
fn without_the_providers_clock_a_lapse_is_wrong() {
    assert_needed(Rule::ProviderClock, Story::Payment, LAPSED_UNPAID);
}

#[test]
fn without_closing_a_cancelled_order_stays_payable() {
    assert_needed(Rule::Close, Story::Cancellation, CANCELLED_CLOSED);
}

#[test]
fn without_collecting_a_cancelled_order_keeps_its_payment() {
    assert_needed(Rule::CollectCancelled, Story::Cancellation, EVEN);
}

#[test]
fn without_the_list_a_refund_is_made_twice() {
    assert_needed(Rule::ListRefunds, Story::FailingRefund, NO_EXCESS_REFUND);
}

#[test]
fn without_a_common_key_a_refund_is_made_twice() {
    assert_needed(Rule::RefundKey, Story::Returns, NO_EXCESS_REFUND);
}

#[test]
fn without_the_packing_rule_an_order_is_packed_unpaid() {
    assert_needed(Rule::PackPaid, Story::Payment, PACKED_PAID);
}

#[test]
fn late_second_sale_can_be_paid_after_the_lapse_but_is_refunded() {
    assert_breaks_only(Story::LateSecondSale, &[LAPSED_UNPAID]);
}

#[test]
fn dearer_second_sale_can_hide_a_refund_of_the_difference() {
    assert_breaks_only(Story::DearerSecondSale, &[EVEN]);
}

#[test]
fn unchecked_refund_by_hand_can_pay_twice() {
    assert_breaks_only(Story::UncheckedRefund, &[EVEN, NO_EXCESS_REFUND]);
}

#[test]
fn a_refund_that_is_pending_or_fails_late_is_paid_once() {
    assert_holds(Story::LateRefund);
}

#[test]
fn a_refund_at_the_provider_stops_packing_and_is_not_repeated() {
    assert_holds(Story::RefundAtProvider);
}

#[test]
fn without_reviews_a_failed_refund_is_lost_and_a_refunded_order_is_packed() {
    assert_needed(Rule::Review, Story::LateRefund, EVEN);
    assert_needed(Rule::Review, Story::RefundAtProvider, PACKED_PAID);
}
