//! Customers pay with gift cards and limited codes, and get their money back.

use super::{code_in, hand_over, reported_amounts, return_form, start};
use crate::discounts::{cancel_copies, with_cart};
use crate::trade::checkout::submit;
use serde_json::json;
use tests::counter::wait_for_stock;
use tests::discounts::save_code;
use tests::gift_cards::{GiftCard, order, order_body, send_order};
use tests::online::Money;
use tests::service::ada;
use tests::special_orders::LEDGER;
use tests::till::{Question, import, sale_just_now};
use tests::trade::{EMAIL, PlacedOrder};

const ANN: [(&str, &str); 4] =
    [("name", "Ann Lee"), ("email", EMAIL), ("handover", "collection"), ("payment", "on-receipt")];

#[tokio::test]
async fn refunds_go_to_the_card_first_and_then_to_stripe() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    save_code(service, "FIVE", "amount", "5", &[]).await;
    let card = GiftCard::issue(shop, 2500).await;
    let mut body = order_body(&[(1, 1), (3, 3), (4, 1)], &[&card]);
    (body["customer"], body["discount_code"]) = (ada(EMAIL), json!("five"));
    body["customer"]["payment"] = json!("online");
    let answer = order(shop, 201, &body).await;
    assert_eq!(["/total_cents", "/gift_card_cents", "/due_cents"].map(|name| answer.integer(name)), [6277, 2500, 3777]);
    let order = PlacedOrder::from_answer(&answer);
    paying.pay_and_leave(&order).await;
    paying.wait_for_order(&order, "all is paid", |json| json["due_cents"] == 0).await;
    hand_over(service, &order).await;
    // The tax is that of the same order without a card.
    order.document(service, 0).await.has_text(&["€3.18", "€2.25", "€62.77"]);

    order.submit(service, "/record", &return_form("3")).await;
    card.wait_for_balance(shop, 696).await;
    assert_eq!(paying.money(&order), Money { charged: 3777, refunded: 0 });
    order.submit(service, "/record", &return_form("1")).await;
    card.wait_for_balance(shop, 696 + 1804).await;
    paying.wait_for_money(&order, Money { charged: 3777, refunded: 596 }).await;
    assert_eq!(reported_amounts(service).await, ["0.00 25.00 0.00 25.00 25.00 0.00 25.00"]);
}

#[tokio::test]
async fn an_abandoned_payment_gives_the_card_and_the_code_back() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    save_code(service, "ONCE", "amount", "5", &[("max_uses", "1")]).await;
    let card = GiftCard::issue(shop, 500).await;
    let mut body = order_body(&[(4, 1)], &[&card]);
    (body["customer"]["payment"], body["discount_code"]) = (json!("online"), json!("once"));
    let buyer = shop.customer();
    buyer.opens("/checkout?book=4&quantity=1").await;
    let first = send_order(&buyer, "first", &body).await;
    assert_eq!(["/gift_card_cents", "/due_cents"].map(|name| first.has_status(201).integer(name)), [500, 490]);
    let mut with_code = order_body(&[(4, 1)], &[]);
    with_code["discount_code"] = json!("once");
    order(shop, 409, &with_code).await.is_problem(409, "code-refused");
    service.desk.wait_for_text("/desk/discounts", &["Used up"]).await;

    let abandoned = PlacedOrder::from_answer(&first);
    paying.lapse(&abandoned).await;
    card.wait_for_balance(shop, 500).await;
    service.desk.wait_for_text("/desk/discounts", &["Active"]).await;
    buyer.wait_for_text(&abandoned.link, &["€5.00 is back on your gift card"]).await;
    assert_eq!(service.report("titles.csv", 0).await, [""; 0]);
    assert_eq!(order(shop, 201, &with_code).await.integer("/total_cents"), 990);
}

#[tokio::test]
async fn two_cards_pay_at_the_checkout_and_keep_their_remainder() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let (small, large) = (GiftCard::issue(shop, 1000).await, GiftCard::issue(shop, 5000).await);
    let customer = with_cart(service, &[(1, 2)]).await;
    let page = customer.wait_for_text("/checkout", &["Gift card code"]).await;
    let page = submit(&customer, &page, &[&ANN, &[("gift_card", "AAAA-BBBB-CCCC-DDDD"), ("update", "1")]]).await;
    page.has_text(&["We can’t find this code"]);
    // A code that was typed but not applied orders nothing.
    let page = submit(&customer, &page, &[&ANN, &[("gift_card", &small.code.to_lowercase().replace('-', " "))]]).await;
    page.has_status(409).has_text(&["Total to pay €38.00"]);
    let page = submit(&customer, &page, &[&ANN, &[("gift_card", &large.code), ("update", "1")]]).await;
    page.has_text(&["€12.00 will stay on the card", "Your gift card covers this order"]);

    // The card has changed since the page was shown.
    large.spend(shop, "till-1", 1500).await.has_status(200);
    let page = submit(&customer, &page, &[&ANN]).await;
    page.has_status(409).has_text(&["After gift cards, €3.00 is left to pay"]);
    let bought = submit(&customer, &page, &[&ANN]).await;
    let order = PlacedOrder::from_link(service, bought.has_status(303).header("location")).await;
    assert_eq!(order.json["due_cents"], 300);
    service.mail(EMAIL, &format!("with your gift card ending in {}", small.ending())).await;

    cancel_copies(service, &order, "1:0").await;
    small.wait_for_balance(shop, 1000).await;
    large.wait_for_balance(shop, 3500).await;
    let again =
        PlacedOrder::from_answer(&tests::gift_cards::order(shop, 201, &order_body(&[(1, 1)], &[&small, &large])).await);
    assert_eq!(again.json["due_cents"], 0);
    small.wait_for_balance(shop, 0).await;
    large.wait_for_balance(shop, 2100).await;
}

#[tokio::test]
async fn staff_take_a_card_for_an_order_and_can_undo_that() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let card = GiftCard::issue(shop, 5000).await;
    let order = PlacedOrder::place(service, &[(1, 1)], None).await;
    for _ in 0..2 {
        order.submit(service, "/gift-card", &[("form", "7"), ("code", &card.code)]).await;
    }
    card.wait_for_balance(shop, 2600).await;
    paying.wait_for_order(&order, "it is paid", |json| json["due_cents"] == 0).await;

    order.submit(service, "/gift-card", &[("form", "7"), ("undo", &card.id)]).await;
    card.wait_for_balance(shop, 5000).await;
    paying.wait_for_order(&order, "it is unpaid again", |json| json["due_cents"] == 2400).await;
}

#[tokio::test]
async fn a_refund_to_a_blocked_card_is_pointed_out() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let card = GiftCard::issue(shop, 5000).await;
    let order = PlacedOrder::from_answer(&order(shop, 201, &order_body(&[(1, 1)], &[&card])).await);
    service.submits(&card.desk(), &[("what", "block")]).await;
    order.advance(service, "cancelled").await;
    service.desk.wait_for_text(&order.desk, &["open that card and press “Replace card”"]).await;
    service.mail(EMAIL, "That card is blocked").await;
}

#[tokio::test]
async fn a_return_becomes_store_credit_once() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let order = PlacedOrder::place(service, &[(1, 1), (2, 1)], None).await;
    order.mark_paid(service).await;
    hand_over(service, &order).await;
    for _ in 0..2 {
        order.submit(service, "/record", &[&return_form("2")[..], &[("store_credit", "5")]].concat()).await;
    }
    let card = GiftCard::from_code(shop, &code_in(&service.mail(EMAIL, "as store credit").await.text)).await;
    card.wait_for_balance(shop, 1999).await;
    // Its mail brings the credit note, which needs none of its own.
    tests::assert_has(&service.mail(EMAIL, "as store credit").await.text, &["Attached: Credit note"]);
    assert_eq!(reported_amounts(service).await, ["0.00 19.99 0.00 0.00 0.00 0.00 19.99"]);

    // A mistake can be undone only while nothing is spent.
    let page = service.desk.opens(&order.desk).await.text;
    let form =
        tests::between(tests::between(&page, r#"name="before" value="1">"#, "</form>"), r#"name="form" value=""#, "\"");
    let undo = [("what", "reversed"), ("before", "1"), ("form", form), ("cents", "1999")];
    let payment = card.spend(shop, "till-1", 100).await.string("/payment");
    service.posts(&format!("{}/bookings", order.desk), &undo).await.has_text(&["can’t be taken back"]);
    service.submits(&card.desk(), &[("what", "refund"), ("key", &payment), ("amount", "1")]).await;
    order.submit(service, "/bookings", &undo).await;
    card.wait_for_balance(shop, 0).await;
    service.desk.wait_for_text(&order.desk, &["Gift card cancelled"]).await;
}

#[tokio::test]
async fn an_online_order_that_a_card_pays_in_the_shop_is_one_sale() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let card = GiftCard::issue(shop, 5000).await;
    let order = paying.order(&[(1, 1)]).await;
    order.submit(service, "/record", &[("what", "pay-in-shop")]).await;
    order.submit(service, "/gift-card", &[("form", "7"), ("code", &card.code)]).await;
    assert_eq!(service.report("titles.csv", 0).await.len(), 1);

    // Staff ring the book up, and mark the order as collected later.
    let page = import(&service.desk, &sale_just_now("R1", LEDGER)).await;
    Question::about(&page, "R1").answer(&service.desk, "Yes, it was").await;
    wait_for_stock(shop, &[49, 50, 5, 50, 50]).await;
}

#[tokio::test]
async fn one_field_takes_codes_and_cards_in_the_basket_and_at_the_checkout() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    save_code(service, "MUGS-FOR-EVERYONE", "amount", "2", &[]).await;
    let (first, second) = (GiftCard::issue(shop, 500).await, GiftCard::issue(shop, 300).await);
    let customer = with_cart(service, &[(4, 1)]).await;
    customer.wait_for_text("/cart", &["Discount code or gift card"]).await;
    customer.posts("/cart/code", &[("code", &first.code)]).await.has_text(&["€5.00 available"]);

    let mut page = customer.opens("/checkout").await;
    for entry in ["mugs-for-everyone", "TYPO", &second.code] {
        page = submit(&customer, &page, &[&ANN, &[("entry", entry), ("update", "1")]]).await;
        assert_eq!(page.text.contains("We can’t find this code"), entry == "TYPO");
    }
    let bought = submit(&customer, &page, &[&ANN]).await;
    let order = PlacedOrder::from_link(service, bought.has_status(303).header("location")).await;
    assert_eq!([&order.json["total_cents"], &order.json["due_cents"]], [1290, 490]);
    tests::assert_lacks(&customer.opens("/cart").await.text, &["nothing left on this gift card"]);
}
