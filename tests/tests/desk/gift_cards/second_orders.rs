//! Gift cards and limited codes in orders that wait for books, and in the parts of a split order.

use crate::discounts::cancel_copies;
use crate::small_shop;
use serde_json::json;
use tests::discounts::{FREE_PRICES, order_with_code, save_code};
use tests::gift_cards::{GiftCard, order, order_body};
use tests::online::{Money, PayingShop};
use tests::service::Service;
use tests::special_orders::{COMMA, ORDERABLE_STOCK, SUPPLIERS, receives};
use tests::trade::{EMAIL, PlacedOrder};
use uuid::Uuid;

async fn start() -> PayingShop {
    let settings = [SUPPLIERS, FREE_PRICES, ("stripe_key", stripe_double::KEY)];
    PayingShop::start_with_settings(small_shop(), ORDERABLE_STOCK, &settings).await
}

/// Orders book 1 for €24, which is in stock, and so many copies of book 2 for €11, which are not. The rest is to be paid online.
async fn order_both(service: &Service, copies: u32, cards: &[&GiftCard], code: Option<&str>) -> PlacedOrder {
    let mut body = order_body(&[(1, 1), (2, copies)], cards);
    body["lines"][1]["wait"] = json!(true);
    body["customer"]["payment"] = json!("online");
    if let Some(code) = code {
        body["discount_code"] = json!(code);
    }
    PlacedOrder::from_answer(&order(&service.shop, 201, &body).await)
}

async fn split(service: &Service, first: &PlacedOrder, copies: &str) -> PlacedOrder {
    first.submit(service, "/split", &[("copies", copies)]).await;
    let id: Uuid = first.json["uuid"].as_str().and_then(|id| id.parse().ok()).expect("an id");
    PlacedOrder::from_link(service, &format!("/orders/{}", Uuid::new_v5(&id, b"split"))).await
}

async fn enter_card(service: &Service, order: &PlacedOrder, card: &GiftCard) {
    for _ in 0..2 {
        service
            .posts_as_guest(303, &format!("{}/gift-card", order.link), &[("gift_card", &card.code), ("form", "7")])
            .await;
    }
}

#[tokio::test]
async fn the_card_that_got_the_refund_pays_for_the_second_order() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let card = GiftCard::issue(shop, 4000).await;
    let second = split(service, &order_both(service, 1, &[&card], None).await, "1").await;
    card.wait_for_balance(shop, 1600).await;
    receives(service, &[COMMA]).await;
    let session = paying.session(&second).await;

    shop.customer().opens(&second.link).await.has_text(&["Pay with a gift card"]);
    enter_card(service, &second, &card).await;
    card.wait_for_balance(shop, 500).await;
    assert!(!paying.stripe.pay(&session.id), "the payment page is closed");
    second.advance(service, "packed").await;
    assert_eq!(service.report("titles.csv", 0).await.len(), 2);
}

#[tokio::test]
async fn a_card_pays_for_what_is_left_of_a_second_order() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let second = split(service, &order_both(service, 2, &[], None).await, "2").await;
    receives(service, &[COMMA; 2]).await;
    let session = paying.session(&second).await;
    cancel_copies(service, &second, "2:1").await;
    let card = GiftCard::issue(shop, 1100).await;
    enter_card(service, &second, &card).await;
    card.wait_for_balance(shop, 0).await;
    second.advance(service, "packed").await;
    assert!(!paying.stripe.pay(&session.id), "the payment page is closed");
}

#[tokio::test]
async fn the_payment_page_of_a_second_order_asks_only_for_what_a_card_leaves() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let second = split(service, &order_both(service, 1, &[], None).await, "1").await;
    let card = GiftCard::issue(shop, 1090).await;
    enter_card(service, &second, &card).await;
    card.wait_for_balance(shop, 40).await;
    receives(service, &[COMMA]).await;
    paying.pay_and_leave(&second).await;
    paying.wait_for_order(&second, "it is paid", |json| json["due_cents"] == 0).await;
    assert_eq!(paying.money(&second), Money { charged: 50, refunded: 0 });
}

#[tokio::test]
async fn a_rest_that_stripe_would_refuse_is_rounded_up_and_returned_to_the_card() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let card = GiftCard::issue(shop, 3480).await;
    let order = order_both(service, 2, &[&card], None).await;
    cancel_copies(service, &order, "2:1").await;
    receives(service, &[COMMA]).await;
    paying.pay_and_leave(&order).await;
    paying.wait_for_order(&order, "it is paid", |json| json["due_cents"] == 0).await;
    card.wait_for_balance(shop, 30).await;
    assert_eq!(paying.money(&order), Money { charged: 50, refunded: 0 });
}

#[tokio::test]
async fn cancelling_all_parts_returns_the_use_of_a_code() {
    let paying = start().await;
    let service = &paying.service;
    save_code(service, "ONCE", "percent", "10", &[("max_uses", "1")]).await;
    for is_first_cancelled_first in [true, false] {
        let first = order_both(service, 1, &[], Some("ONCE")).await;
        let second = split(service, &first, "1").await;
        let [one, other] = if is_first_cancelled_first { [&first, &second] } else { [&second, &first] };
        one.advance(service, "cancelled").await;
        order_with_code(service, 409, &[(1, 1)], &json!({"name": "Bo", "email": EMAIL}), "ONCE").await;
        other.advance(service, "cancelled").await;
        service.shows("/desk/discounts", "0 of 1").await;
    }
}
