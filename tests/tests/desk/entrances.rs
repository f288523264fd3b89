//! One table of cases for every entrance at which an order can be placed. `../shop/entrances.rs` has the outages.
//!
//! A book costs 10.00, a cheap one 0.30, and a delivery 3.90. `run_case` also checks the orders and the stock.

use crate::small_shop;
use tests::entrances::Book::{Cheap, InStock, LastCopy, LastCopyWithSupplier, ToOrder};
use tests::entrances::Entrance::{Basket, BuyNow, CartApi, Gift, OrdersApi, Phone};
use tests::entrances::Outcome::{Changed, Ordered, Refused, Waiting};
use tests::entrances::Reason::{Card, Code, Delivery, Field, KeyReused, Payment, Stock};
use tests::entrances::Step::{
    At, BasketLines, CardBalance, ChooseAgain, CodeUses, Confirm, DeleteCode, DoubleClick, Edit, ExpireCode, IssueCard,
    Open, Price, RivalBuys, RivalUsesCode, SaveCode, Send, Settings, SpendCard,
};
use tests::entrances::{Entrance, Outcome, Step, Voucher, Wish, run_case};

const ALL: &[Entrance] = Entrance::ALL;
/// A form says which terms it has shown, and orders at no others.
const FORMS: &[Entrance] = &[Basket, BuyNow, Gift, Phone];
/// A request of the API names no total, so a program gets the current terms.
const PROGRAMS: &[Entrance] = &[OrdersApi, CartApi];
/// The phone order has no field for codes or cards. Staff give a discount instead, and take a card on the order's page.
const WITH_VOUCHERS: &[Entrance] = &[Basket, BuyNow, Gift, OrdersApi, CartApi];
/// Buy now and a gift have one book.
const WITH_SEVERAL_BOOKS: &[Entrance] = &[Basket, Phone, OrdersApi, CartApi];
/// A list offers only gifts that are in stock, and the API's cart has no `wait`.
const WITH_WAITING: &[Entrance] = &[Basket, BuyNow, Phone, OrdersApi];
const CARTS: &[Entrance] = &[Basket, CartApi];

const PICKUP: Wish = Wish::PICKUP;
const DELIVERY: Wish = Wish { street: Some("Musterweg 1"), ..PICKUP };
const LAST_COPY: Wish = Wish { books: &[LastCopy], ..PICKUP };
const CHEAP: Wish = Wish { books: &[Cheap], ..PICKUP };
const TO_ORDER: Wish = Wish { books: &[ToOrder], may_wait: true, ..PICKUP };
const WITH_CODE: Wish = Wish { voucher: Some(Voucher::Code), ..PICKUP };
const WITH_CARD: Wish = Wish { voucher: Some(Voucher::Card), ..PICKUP };
const ONLINE: Wish = Wish { payment: "online", ..PICKUP };
const FOR_BEN: Wish = Wish { name: "Ben Ray", ..PICKUP };

const SAVE_CODE: Step = SaveCode("2", &[]);
const SAVE_SINGLE_USE_CODE: Step = SaveCode("2", &[("max_uses", "1")]);
const DEARER_DELIVERY: Step = Settings(&[("delivery", "DE 4.90; name Post")]);
const RENAME_RATE: Step = Settings(&[("delivery", "DE 4.90; name Express")]);
const END_DELIVERY: Step = Settings(&[("delivery", "AT 8.90; name Post")]);
const END_PAYMENT_ON_RECEIPT: Step = Settings(&[("collection_payments", "in-advance")]);
const TAKE_PREPAYMENT: Step = Settings(&[("collection_payments", "invoice in-advance"), ("prepayment", "yes")]);
const TAKE_ONLINE_PAYMENT: Step = Settings(&[("stripe_key", stripe_double::KEY)]);

/// An order of which nothing is paid yet.
const fn due(cents: u64) -> Outcome {
    Ordered(cents, cents)
}

/// Makes a test of each row: `name: entrances => steps;`.
macro_rules! cases {
    ($($name:ident: $entrances:expr => $($step:expr),+;)+) => {$(
        #[tokio::test]
        async fn $name() {
            run_case(small_shop(), $entrances, &[$($step),+]).await;
        }
    )+};
}

// Books and stock.
cases! {
    pickup_is_ordered_once: ALL => Open(PICKUP), Send(due(1000)), Send(due(1000)), At(CARTS), BasketLines(0);
    delivery_is_ordered_once: ALL => Open(DELIVERY), Send(due(1390)), Send(due(1390));
    double_click_orders_once: ALL => Open(PICKUP), DoubleClick(due(1000));
    several_books_are_one_order: WITH_SEVERAL_BOOKS =>
        Open(Wish { books: &[InStock, LastCopy], ..PICKUP }), Send(due(2000)), Send(due(2000));
    // A giver gives one copy.
    several_copies_are_one_order: &[Basket, BuyNow, Phone, OrdersApi, CartApi] =>
        Open(Wish { copies: 2, ..PICKUP }), Send(due(2000)), Send(due(2000));
    last_copy_is_ordered_once: ALL => Open(LAST_COPY), Send(due(1000)), Send(due(1000));
    sold_out_book_is_refused: ALL => Open(LAST_COPY), RivalBuys, Send(Refused(Stock)), At(CARTS), BasketLines(1);
    one_sold_out_book_stops_the_order: WITH_SEVERAL_BOOKS =>
        Open(Wish { books: &[LastCopy, InStock], ..PICKUP }), RivalBuys, Send(Refused(Stock));
}

// Terms that change between showing and ordering.
cases! {
    higher_price_is_shown_first: ALL =>
        Open(PICKUP), Price("11.00"),
        At(FORMS), Send(Changed), Confirm(due(1100)),
        At(PROGRAMS), Send(due(1100));
    lower_price_is_shown_first: ALL =>
        Open(PICKUP), Price("9.00"),
        At(FORMS), Send(Changed), Confirm(due(900)),
        At(PROGRAMS), Send(due(900));
    new_delivery_charge_is_shown_first: ALL =>
        Open(DELIVERY), DEARER_DELIVERY,
        At(FORMS), Send(Changed), Confirm(due(1490)),
        At(PROGRAMS), Send(due(1490));
    new_discount_is_shown_first: WITH_VOUCHERS =>
        SAVE_CODE, Open(WITH_CODE), SaveCode("1", &[]),
        At(FORMS), Send(Changed), Confirm(due(900)),
        At(PROGRAMS), Send(due(900));
    ended_delivery_is_refused: ALL => Open(DELIVERY), END_DELIVERY, Send(Refused(Delivery));
    // The forms have proposed the rate, and the programs name it.
    ended_rate_is_not_replaced_in_silence: ALL =>
        Open(DELIVERY), RENAME_RATE,
        At(FORMS), Send(Changed), Confirm(due(1490)),
        At(PROGRAMS), Send(Refused(Delivery));
}

// Repeated requests.
cases! {
    repeat_survives_a_new_price: ALL => Open(PICKUP), Send(due(1000)), Price("11.00"), Send(due(1000));
    repeat_survives_a_new_delivery_charge: ALL => Open(DELIVERY), Send(due(1390)), DEARER_DELIVERY, Send(due(1390));
    repeat_survives_the_end_of_its_rate: ALL => Open(DELIVERY), Send(due(1390)), RENAME_RATE, Send(due(1390));
    repeat_survives_the_end_of_delivery: ALL => Open(DELIVERY), Send(due(1390)), END_DELIVERY, Send(due(1390));
    repeat_survives_the_end_of_its_payment_method: ALL =>
        Open(Wish { payment: "on-receipt", ..PICKUP }), Send(due(1000)), END_PAYMENT_ON_RECEIPT, Send(due(1000));
    repeat_survives_a_new_prepayment_rule: WITH_WAITING =>
        Open(TO_ORDER), Send(Waiting(1000)), TAKE_PREPAYMENT, Send(Waiting(1000));
    repeat_survives_using_up_its_code: WITH_VOUCHERS =>
        SAVE_SINGLE_USE_CODE, Open(WITH_CODE), Send(due(800)), Send(due(800)), CodeUses(1);
    repeat_survives_an_expired_or_deleted_code: WITH_VOUCHERS =>
        SAVE_CODE, Open(WITH_CODE), Send(due(800)), ExpireCode, Send(due(800)), DeleteCode, Send(due(800)),
        At(&[CartApi]), ChooseAgain(&[LastCopy]), Send(due(800));
    repeat_survives_emptying_its_card: WITH_VOUCHERS =>
        IssueCard(400), Open(WITH_CARD), Send(Ordered(1000, 600)), CardBalance(0), Send(Ordered(1000, 600));
    key_is_refused_for_another_customer: ALL =>
        Open(PICKUP), Send(due(1000)), Edit(FOR_BEN), Send(Refused(KeyReused)), Edit(PICKUP), Send(due(1000));
    // Staff may really have a second caller, so their form comes back with a new key.
    second_caller_is_ordered_after_a_warning: &[Phone] =>
        Open(PICKUP), Send(due(1000)), Edit(FOR_BEN), Send(Refused(KeyReused)), Confirm(due(1000));
    key_is_refused_for_another_payment_method: ALL =>
        Open(PICKUP), Send(due(1000)), Edit(Wish { payment: "on-receipt", ..PICKUP }), Send(Refused(KeyReused));
    // A gift's order belongs to its list and its book, so another book is another gift.
    key_orders_no_other_books: &[Basket, BuyNow, Phone, OrdersApi, CartApi] =>
        Open(PICKUP), Send(due(1000)), ChooseAgain(&[LastCopy]),
        At(&[BuyNow, Phone, OrdersApi]), Send(Refused(KeyReused)),
        // The request for a cart has not changed, so it is a repeat.
        At(CARTS), Send(due(1000)), BasketLines(1);
    repeat_leaves_a_refilled_cart_alone: CARTS =>
        Open(PICKUP), Send(due(1000)), ChooseAgain(&[InStock]), Send(due(1000)), BasketLines(1);
}

// Discount codes and gift cards.
cases! {
    unknown_code_is_refused: WITH_VOUCHERS => Open(PICKUP), Edit(WITH_CODE), Send(Refused(Code));
    code_below_its_minimum_is_refused: WITH_VOUCHERS =>
        SaveCode("2", &[("minimum", "20")]), Open(PICKUP), Edit(WITH_CODE), Send(Refused(Code));
    used_up_code_is_refused: WITH_VOUCHERS =>
        SAVE_SINGLE_USE_CODE, Open(WITH_CODE), RivalUsesCode, Send(Refused(Code)), CodeUses(1);
    expired_or_deleted_code_is_refused: WITH_VOUCHERS =>
        SAVE_CODE, Open(WITH_CODE), ExpireCode, Send(Refused(Code)), DeleteCode, Send(Refused(Code));
    refused_order_keeps_its_code: WITH_VOUCHERS =>
        SAVE_SINGLE_USE_CODE, Open(Wish { books: &[LastCopy], ..WITH_CODE }), RivalBuys, Send(Refused(Stock)),
        CodeUses(0);
    card_pays_all_once: WITH_VOUCHERS =>
        IssueCard(2500), Open(WITH_CARD), Send(Ordered(1000, 0)), Send(Ordered(1000, 0)), CardBalance(1500);
    lower_card_balance_is_shown_first: WITH_VOUCHERS =>
        IssueCard(1000), Open(WITH_CARD), SpendCard(300),
        At(FORMS), Send(Changed), Confirm(Ordered(1000, 300)),
        At(PROGRAMS), Send(Ordered(1000, 300)),
        At(ALL), CardBalance(0);
    emptied_card_is_refused: WITH_VOUCHERS => IssueCard(400), Open(WITH_CARD), SpendCard(400), Send(Refused(Card));
    unknown_card_is_refused: WITH_VOUCHERS => Open(PICKUP), Edit(WITH_CARD), Send(Refused(Card));
    refused_order_keeps_its_card: WITH_VOUCHERS =>
        IssueCard(400), Open(Wish { books: &[LastCopy], ..WITH_CARD }), RivalBuys, Send(Refused(Stock)),
        CardBalance(400);
}

// Lines that wait for stock.
cases! {
    book_to_order_waits_with_consent: WITH_WAITING => Open(TO_ORDER), Send(Waiting(1000)), Send(Waiting(1000));
    book_in_stock_waits_with_a_book_to_order: &[Basket, Phone, OrdersApi] =>
        Open(Wish { books: &[InStock, ToOrder], ..TO_ORDER }), Send(Waiting(2000)), Send(Waiting(2000));
    nobody_waits_without_consent: ALL =>
        Open(Wish { books: &[LastCopyWithSupplier], ..PICKUP }), RivalBuys,
        At(&[Basket, BuyNow, Phone]), Send(Changed), Confirm(Waiting(1000)),
        At(&[Gift, OrdersApi, CartApi]), Send(Refused(Stock));
}

// Payment methods and the customer's details.
cases! {
    ended_payment_method_is_refused: ALL =>
        Open(Wish { payment: "on-receipt", ..PICKUP }), END_PAYMENT_ON_RECEIPT, Send(Refused(Payment));
    online_payment_is_ordered_once: ALL => TAKE_ONLINE_PAYMENT, Open(ONLINE), Send(due(1000)), Send(due(1000));
    online_payment_below_its_minimum_is_refused: ALL =>
        TAKE_ONLINE_PAYMENT, Open(CHEAP), Edit(Wish { payment: "online", ..CHEAP }), Send(Refused(Payment)),
        Edit(CHEAP), Send(due(30));
    card_leaves_the_minimum_of_an_online_payment: WITH_VOUCHERS =>
        TAKE_ONLINE_PAYMENT, IssueCard(980), Open(Wish { payment: "online", ..WITH_CARD }),
        Send(Ordered(1000, 50)), CardBalance(30);
    book_to_order_needs_prepayment: WITH_WAITING =>
        Open(TO_ORDER), TAKE_PREPAYMENT,
        At(&[Basket, BuyNow, OrdersApi]), Send(Refused(Payment)),
        Edit(Wish { payment: "in-advance", ..TO_ORDER }), Send(Waiting(1000)),
        // The rule is for the website. Staff decide whom they trust.
        At(&[Phone]), Send(Waiting(1000));
    wrong_details_are_named_and_can_be_corrected: ALL =>
        Open(DELIVERY),
        Edit(Wish { name: "", ..DELIVERY }), Send(Refused(Field("name"))),
        Edit(Wish { email: "ann", ..DELIVERY }), Send(Refused(Field("email"))),
        Edit(Wish { street: Some(""), ..DELIVERY }), Send(Refused(Field("street"))),
        Edit(DELIVERY), Send(due(1390));
}
