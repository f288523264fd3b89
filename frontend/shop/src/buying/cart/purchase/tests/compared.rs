//! Checkouts of customers who send what they saw of the cart.

use super::*;
use std::assert_matches;

/// Begins the checkout of a customer who saw two copies of book 1.
fn begins_checkout(called: &str, actor: u128) -> Gateway {
    Gateway::who_sees(Some(seen()), "c", actor, called)
}

fn seen() -> Basket {
    basket_of(&[(1, 2)])
}

impl Gateway {
    /// Executes all steps and returns the result.
    fn ends(mut self, cart: &mut CounterMap, desk: &mut Desk) -> Result<Basket, CartStop> {
        for _ in 0..TO_THE_END {
            self.go(cart, desk);
        }
        self.done.expect("a checkout ends").map(|receipt| bought(&receipt))
    }
}

#[test]
fn unseen_books_are_not_bought_and_an_old_key_replays() {
    let (mut cart, mut desk) = (filled(&[(1, 2)]), Desk::default());
    assert_eq!(begins_checkout("k", 10).ends(&mut cart, &mut desk), Ok(seen()));
    put(&mut cart, 3, 1);
    assert_eq!(begins_checkout("k", 11).ends(&mut cart, &mut desk), Ok(seen()));
    assert_eq!(begins_checkout("l", 12).ends(&mut cart, &mut desk), Err(CartStop::NotAccepted));
    assert_eq!((in_it(&cart), desk.orders.len()), (counts(&[(3, 1)]), 1));
}

#[test]
fn a_retry_after_a_failure_does_not_buy_a_cart_that_has_changed() {
    let (mut cart, mut desk) = (filled(&[(1, 2)]), Desk { away: true, ..Desk::default() });
    assert_matches!(begins_checkout("k", 10).ends(&mut cart, &mut desk), Err(CartStop::Unsure | CartStop::Purchase(_)));
    put(&mut cart, 1, -2);
    put(&mut cart, 3, 1);
    desk.away = false;
    assert_eq!(begins_checkout("k", 11).ends(&mut cart, &mut desk), Err(CartStop::NotAccepted));
    assert_eq!(checkout(&mut cart, &mut desk, 12, "l", TO_THE_END), Some(Ok(basket_of(&[(3, 1)]))));
}

#[test]
fn same_cart_after_an_unknown_result_is_one_order_for_each_key() {
    let (mut cart, mut desk) = (filled(&[(1, 2)]), Desk { silent: true, ..Desk::default() });
    assert!(begins_checkout("k", 10).ends(&mut cart, &mut desk).is_err());
    (desk.silent, desk.forgetful) = (false, true);
    assert_eq!(begins_checkout("l", 11).ends(&mut cart, &mut desk), Ok(seen()));
    desk.forgetful = false;
    assert_eq!(begins_checkout("l", 12).ends(&mut cart, &mut desk), Ok(seen()));
    assert_eq!((in_it(&cart), desk.orders.len()), (counts(&[]), 1));
}

#[test]
fn an_earlier_attempt_is_finished_only_if_the_customer_saw_the_whole_cart() {
    let (mut cart, mut desk) = (filled(&[(1, 2)]), Desk::default());
    Gateway::begin(9, "j").go(&mut cart, &mut desk);
    put(&mut cart, 3, 1);
    assert_eq!(begins_checkout("k", 10).ends(&mut cart, &mut desk), Err(CartStop::NotAccepted));
    assert_eq!(desk.orders.len(), 0);
}

#[test]
fn an_order_whose_response_was_lost_is_shown_whatever_the_cart_has_now() {
    let (mut cart, mut desk) = (filled(&[(1, 2)]), Desk { silent: true, ..Desk::default() });
    assert!(begins_checkout("k", 10).ends(&mut cart, &mut desk).is_err());
    put(&mut cart, 3, 1);
    desk.silent = false;
    assert_eq!(begins_checkout("k", 11).ends(&mut cart, &mut desk), Ok(seen()));
    assert_eq!((in_it(&cart), desk.orders.len()), (counts(&[(3, 1)]), 1));
}

#[test]
fn a_checkout_just_behind_another_tab_shows_that_order_and_no_empty_cart() {
    let (mut cart, mut desk) = (filled(&[(1, 2)]), Desk::default());
    let mut behind = begins_checkout("l", 11);
    // It has read and compared the cart.
    (0..2).for_each(|_| behind.go(&mut cart, &mut desk));
    assert_eq!(begins_checkout("k", 10).ends(&mut cart, &mut desk), Ok(seen()));
    assert_eq!(behind.ends(&mut cart, &mut desk), Ok(seen()));
    assert_eq!(desk.orders.len(), 1);
}
