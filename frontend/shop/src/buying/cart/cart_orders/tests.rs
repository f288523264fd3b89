//! Tests of orders in a cart's object, and helpers for the tests of `purchase.rs`.

use super::*;
use domain::Money;

pub(in crate::buying::cart) fn cart_orders(cart: &str) -> CartOrders {
    CartOrders::new(Uuid::from_u128(1), Key::from_parts("cart", cart).expect("a key"), None)
}

pub(in crate::buying::cart) fn author(bits: u128) -> Author {
    Author { actor: Actor::from_bits(bits), stamp: 1 }
}

pub(in crate::buying::cart) fn basket_of(lines: &[(u32, u32)]) -> Basket {
    let line = |(item, units): &(u32, u32)| Line {
        item: ItemId(*item),
        quantity: u64::from(*units).try_into().expect("a quantity"),
    };
    Basket::try_from(lines.iter().map(line).collect::<Vec<_>>()).expect("a basket")
}

pub(in crate::buying::cart) fn sold(basket: &Basket) -> Vec<SoldLine> {
    let cost = Money::from_cents(1000).expect("a price");
    basket
        .lines()
        .iter()
        .map(|line| SoldLine {
            item: line.item,
            quantity: line.quantity,
            cost,
            condition: domain::Condition::New,
            regular: None,
        })
        .collect()
}

pub(in crate::buying::cart) fn key(text: &str) -> IdempotencyKey {
    text.parse().expect("a key")
}

fn cart(lines: &[(u32, i64)]) -> CounterMap {
    let mut cart = CounterMap::new();
    for (item, count) in lines {
        cart.add(author(1).actor, &item.to_string(), *count).expect("small numbers");
    }
    cart
}

fn shown(cart: &CounterMap) -> Vec<(u32, i64)> {
    let mut books: Vec<_> = books(cart).map(|(item, count)| (item.0, count)).collect();
    books.sort_unstable();
    books
}

#[test]
fn order_removes_its_lines_once_and_keeps_later_additions() {
    let (cart_orders, mut cart) = (cart_orders("c"), cart(&[(1, 2), (3, 1)]));
    let order = sold(&basket_of(&[(1, 2), (3, 1)]));
    // Two frontends settle the order, and a third adds books without knowing of it.
    let (mut other, mut adding) = (cart.clone(), cart.clone());
    CartOrders::settle(&mut cart, author(4), &cart_orders.slot(1), &order).expect("in range");
    CartOrders::settle(&mut cart, author(4), &cart_orders.slot(1), &order).expect("in range");
    CartOrders::settle(&mut other, author(5), &cart_orders.slot(1), &order).expect("in range");
    adding.add(author(1).actor, "1", 1).expect("small numbers");
    adding.add(author(1).actor, "7", 1).expect("small numbers");
    cart.merge(&other);
    cart.merge(&adding);
    assert_eq!((shown(&cart), cart_orders.settled(&cart)), (vec![(1, 1), (7, 1)], 1));
}

#[test]
fn orders_are_settled_one_after_the_other_and_each_has_an_id_of_its_own() {
    let (cart_orders, other, mut cart) = (cart_orders("c"), cart_orders("d"), cart(&[(1, 2)]));
    for nth in 1..=3 {
        assert_eq!(cart_orders.settled(&cart), nth - 1);
        CartOrders::settle(&mut cart, author(4), &cart_orders.slot(nth), &sold(&basket_of(&[(1, 1)])))
            .expect("in range");
    }
    assert_eq!((cart_orders.settled(&cart), other.settled(&cart)), (3, 0));
    assert_ne!(cart_orders.slot(1).order, cart_orders.slot(2).order);
    assert_ne!(cart_orders.slot(1).order, other.slot(1).order);
    assert!(!serde_json::to_string(&cart).expect("JSON").contains(&cart_orders.slot(1).order.0.simple().to_string()));
}

#[test]
fn an_attempt_is_read_back_with_its_basket_and_keys_and_is_no_book() {
    let (cart_orders, mut cart) = (cart_orders("c"), cart(&[(1, 2), (44, 100)]));
    let expected = basket(&cart).expect("it fits").expect("something");
    let (name, new) =
        cart_orders.begin(&mut cart, author(2), &cart_orders.slot(1), &expected, &key("k")).expect("room");
    assert!(new);
    assert_eq!(
        cart_orders.begin(&mut cart, author(3), &cart_orders.slot(1), &expected, &key("l")),
        Ok((name.clone(), false))
    );
    assert_eq!(CartOrders::attempts(&cart, &cart_orders.slot(1)), [Attempt { name, basket: expected }]);
    assert_eq!(
        (cart_orders.asked_for(&cart, &key("k")), cart_orders.asked_for(&cart, &key("l"))),
        (Some(cart_orders.slot(1)), Some(cart_orders.slot(1)))
    );
    assert_eq!(cart_orders.asked_for(&cart, &key("m")), None);
    assert_eq!(shown(&cart), [(1, 2), (44, 100)]);
}

#[test]
fn key_is_remembered_and_attempts_of_another_cart_are_dropped() {
    let (cart_orders, other, mut cart) = (cart_orders("c"), cart_orders("guest"), cart(&[(1, 50)]));
    let one = basket_of(&[(1, 1)]);
    other.begin(&mut cart, author(2), &other.slot(1), &one, &key("k1")).expect("room");
    for nth in 1..=20 {
        cart_orders.begin(&mut cart, author(2), &cart_orders.slot(nth), &one, &key(&format!("k{nth}"))).expect("room");
        CartOrders::settle(&mut cart, author(4), &cart_orders.slot(nth), &sold(&one)).expect("in range");
    }
    assert_eq!(cart_orders.asked_for(&cart, &key("k20")), Some(cart_orders.slot(20)));
    assert_eq!(cart_orders.asked_for(&cart, &key("k13")), Some(cart_orders.slot(13)));
    assert_eq!(cart_orders.asked_for(&cart, &key("k2")), None);
    assert!(CartOrders::attempts(&cart, &other.slot(1)).is_empty());
    assert!(cart.lines().len() < 12, "{:?}", cart.lines().keys());
}

#[test]
fn a_cart_that_was_bought_completely_never_looks_unused() {
    let (cart_orders, mut cart) = (cart_orders("c"), cart(&[(1, 1)]));
    let one = basket_of(&[(1, 1)]);
    cart_orders.begin(&mut cart, author(2), &cart_orders.slot(1), &one, &key("k")).expect("room");
    CartOrders::settle(&mut cart, author(4), &cart_orders.slot(1), &sold(&one)).expect("in range");
    assert_eq!(shown(&cart), []);
    // Another frontend, whose purchase failed, removes the attempt.
    let attempts = CartOrders::attempts(&cart, &cart_orders.slot(1));
    cart.remove(author(6).actor, &attempts[0].name).expect("room");
    assert!(!cart.has_no_visible_content(), "a cart with nothing in it may be forgotten");
}

#[test]
fn a_cart_with_more_than_an_order_holds_says_which_line_is_too_much() {
    let books: Vec<_> = (0..101).map(|item| (item, 1)).collect();
    assert!(basket(&cart(&books)).expect_err("too many").contains("101"));
    assert!(basket(&cart(&[(5, 101)])).expect_err("too much").contains("item 5"));
    assert_eq!(basket(&cart(&[])), Ok(None));
}

/// Puts two copies of book 1 into the cart, and buys them. Returns the order.
fn buy_again(cart_orders: &CartOrders, cart: &mut CounterMap) -> Slot {
    cart.add(author(1).actor, "1", 2).expect("small numbers");
    let expected = basket(cart).expect("it fits").expect("something");
    assert_eq!(expected, basket_of(&[(1, 2)]));
    let slot = cart_orders.next(cart);
    cart_orders.begin(cart, author(1), &slot, &expected, &key("k")).expect("room");
    CartOrders::settle(cart, author(1), &slot, &sold(&expected)).expect("in range");
    slot
}

#[test]
fn a_cart_does_not_grow_with_its_orders() {
    let (cart_orders, mut cart) = (cart_orders("c"), CounterMap::new());
    let mut sizes = Vec::new();
    for nth in 1..=1_500 {
        assert_eq!(buy_again(&cart_orders, &mut cart), cart_orders.slot(nth));
        sizes.push(crdt::Object::Counters(cart.clone()).canonical_bytes().len());
    }
    // Only the numbers in it get more digits.
    assert!(sizes[1_499] < sizes[20] + 32, "{} and {} bytes", sizes[20], sizes[1_499]);
}

#[test]
fn a_cart_with_a_writer_for_each_order_continues_after_its_last_one() {
    let (cart_orders, mut cart) = (cart_orders("c"), cart(&[(1, 1_020)]));
    for nth in 1..=1_020 {
        let sale = CounterMap::taken(cart_orders.slot(nth).alias, &[("1".to_owned(), 1)].into());
        cart.merge(&sale.expect("in range"));
    }
    CartOrders::settle(&mut cart, author(1), &cart_orders.slot(1_020), &sold(&basket_of(&[(1, 1)]))).expect("in range");
    for nth in 1_021..=1_050 {
        assert_eq!(buy_again(&cart_orders, &mut cart), cart_orders.slot(nth));
    }
    assert_eq!((shown(&cart), cart.version().len()), (vec![], 1_022));
}

#[test]
fn many_keys_and_many_books_leave_room_for_more() {
    let (cart_orders, mut cart) = (cart_orders("c"), cart(&[(1, 1)]));
    let one = basket_of(&[(1, 1)]);
    for number in 0..40 {
        cart_orders.begin(&mut cart, author(2), &cart_orders.slot(1), &one, &key(&format!("k{number}"))).expect("room");
    }
    let fields = cart.lines().into_values().map(|line| line.fields.len()).max();
    assert!(fields <= Some(MAX_KEYS + 1), "{fields:?}");
    for nth in 1..=500 {
        cart.add(author(1).actor, &nth.to_string(), 1).expect("small numbers");
        let all = basket(&cart).expect("it fits").expect("something");
        cart_orders.begin(&mut cart, author(1), &cart_orders.slot(nth), &all, &key("k")).expect("room");
        CartOrders::settle(&mut cart, author(4), &cart_orders.slot(nth), &sold(&all)).expect("in range");
    }
    assert!(cart.hidden() <= MAX_HIDDEN + 1);
    assert_eq!(shown(&cart), []);
}

#[test]
fn a_basket_can_be_read_back_from_its_text_and_invalid_texts_are_rejected() {
    let many: Vec<_> = (0..100).map(|item| (u32::MAX - item, 100)).collect();
    for basket in [basket_of(&[(3, 1), (7, 2)]), basket_of(&many)] {
        let text = written(&basket);
        assert!(text.len() < 2_000, "a field has no more room");
        assert_eq!(read(&text), Some(basket));
    }
    for text in ["", "3", "3:0", "3:1,3:1", "3:1,", "x:1"] {
        assert_eq!(read(text), None, "{text:?}");
    }
}

#[test]
fn after_a_restore_only_an_order_that_was_begun_keeps_its_id() {
    let [never, once, twice] = [None, Some(5), Some(9)].map(|restore_ms| CartOrders { restore_ms, ..cart_orders("c") });
    for (before, after) in [(&never, &once), (&once, &twice)] {
        let mut cart = cart(&[(1, 1)]);
        let slot = before.next(&cart);
        assert_ne!(after.next(&cart).order, slot.order);
        before.begin(&mut cart, author(1), &slot, &basket_of(&[(1, 1)]), &key("k")).expect("room");
        assert_eq!(after.next(&cart), slot);
        assert_eq!(after.asked_for(&cart, &key("k")), Some(slot));
    }
}
