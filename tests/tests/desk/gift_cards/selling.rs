//! Customers buy gift cards online.

use super::{code_in, reported_amounts, return_form, start};
use crate::page_text::assert_page;
use tests::desk::sends_form;
use tests::gift_cards::GiftCard;
use tests::online::PayingShop;
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder};
use tests::{Customer, assert_lacks};

async fn buy(service: &Service, buyer: &Customer, payment: &str) -> PlacedOrder {
    service.submits("/desk/gift-cards", &[("what", "sell-online"), ("amounts", "10, 25, 50")]).await;
    let page = buyer.wait_for_text("/gift-cards", &["Buy gift card"]).await;
    let form = |amount| {
        let dedication = [("recipient", "<Bo>"), ("message", "Happy birthday"), ("other_amount", amount)];
        [&dedication[..], &[("name", "Ann Lee"), ("email", EMAIL), ("payment", payment)]].concat()
    };
    let refusal = sends_form(buyer, &page, "/gift-cards", &form("500")).await;
    refusal.has_status(422).has_text(&["Choose an amount from €10.00 to €50.00"]);
    let both = [form("30"), vec![("amount", "5000")]].concat();
    sends_form(buyer, &page, "/gift-cards", &both).await.has_text(&["You chose one amount and typed another"]);
    let bought = sends_form(buyer, &page, "/gift-cards", &form("30")).await;
    let again = sends_form(buyer, &page, "/gift-cards", &form("30")).await;
    assert_eq!(again.header("location"), bought.has_status(303).header("location"));
    PlacedOrder::from_link(service, bought.header("location")).await
}

/// Buys a card for €30 through a provider that pretends to move real money. Returns the card, its order and the id of its payment.
pub(crate) async fn buy_online(paying: &PayingShop) -> (GiftCard, PlacedOrder, String) {
    let (service, buyer) = (&paying.service, paying.service.shop.customer());
    let order = buy(service, &buyer, "online").await;
    buyer.wait_for_text("/gift-cards", &["for a gift card is still waiting for your payment"]).await;
    let payment = paying.pay(&order).await;
    let print = buyer.wait_for_text(&format!("{}/gift-cards/0", order.link), &["€30.00"]).await;
    (GiftCard::from_code(&service.shop, &code_in(&print.text)).await, order, payment)
}

#[tokio::test]
async fn a_bought_card_comes_after_its_payment_and_is_no_turnover() {
    let paying = start().await;
    let (service, shop) = (&paying.service, &paying.service.shop);
    let buyer = shop.customer();
    let order = buy(service, &buyer, "in-advance").await;
    assert_page("gift-cards", &buyer.opens("/gift-cards").await.text);
    let print = format!("{}/gift-cards/0", order.link);
    buyer.opens(&print).await.has_status(404);

    order.mark_paid(service).await;
    let mail = service.mail(EMAIL, "Here is your gift card").await;
    let code = code_in(&mail.text);
    buyer.opens(&print).await.has_text(&[&code, "€30.00", "Happy birthday"]);
    let holder = shop.customer();
    assert_lacks(&holder.opens(&print).await.text, &[&code]);
    let link = service.link(&mail);
    assert_lacks(&holder.opens(&link).await.has_text(&[&code]).text, &[&order.link]);
    holder.opens(&format!("{link}0")).await.has_status(404);
    let page = holder.opens("/gift-cards").await;
    let check = [("token", &*tests::hidden(&page.text, "token").expect("a form")), ("gift_card", &code)];
    holder.posts("/gift-cards/balance", &check).await.has_text(&["has €30.00 left"]);

    for report in ["takings.csv", "invoices.csv", "titles.csv"] {
        assert_eq!(service.report(report, 0).await, [""; 0], "{report}");
    }
    assert_eq!(service.report("payments.csv", 0).await.len(), 1);
    assert_eq!(reported_amounts(service).await, ["0.00 30.00 0.00 0.00 0.00 0.00 30.00"]);
    let month = String::from_utf8_lossy(&service.desk.download("/desk/reports/accounts.zip").await).into_owned();
    assert!(month.contains("gift-cards.csv"));

    // Its refund takes the card back first.
    order.submit(service, "/record", &return_form(&u32::MAX.to_string())).await;
    GiftCard::from_code(shop, &code).await.wait_for_balance(shop, 0).await;
    assert_lacks(&buyer.opens(&print).await.text, &[&code]);
    assert_eq!(reported_amounts(service).await, ["0.00 0.00 0.00 0.00 0.00 0.00 0.00"]);
}

#[tokio::test]
async fn a_test_payment_leaves_no_card_behind() {
    let paying = start().await;
    let (service, buyer) = (&paying.service, paying.service.shop.customer());
    let order = buy(service, &buyer, "online").await;
    paying.pay(&order).await;
    service.mail(EMAIL, "It has no value").await;
    buyer.opens(&format!("{}/gift-cards/0", order.link)).await.has_text(&["It has no value"]);

    let books = paying.order(&[(1, 1)]).await;
    paying.pay(&books).await;
    super::hand_over(service, &books).await;
    let as_credit = [&return_form("1")[..], &[("store_credit", "5")]].concat();
    service.posts(&format!("{}/record", books.desk), &as_credit).await.has_status(409);
    assert_eq!(reported_amounts(service).await, [""; 0]);
}
