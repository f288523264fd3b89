//! The checkout and the phone order keep what was entered, without JavaScript.

use crate::small_shop;
use stripe_double::KEY;
use tests::counter::{Clerk, list_of};
use tests::desk::sends_from;
use tests::discounts::{FREE_PRICES, save_code};
use tests::gift_cards::GiftCard;
use tests::online::PayingShop;
use tests::trade::EMAIL;
use tests::{Answer, Customer, Form, assert_has, assert_lacks};

const STOCK: &str = "id,title,topic,price,units,sku\n1,Emma,novels,20.00,1,EMMA\n2,Kim,novels,10.00,1,KIM\n";
const TYPED: [(&str, &str); 7] = [
    ("name", "Ann Lee"),
    ("email", EMAIL),
    ("handover", "delivery"),
    ("street", "Musterweg 1"),
    ("postal_code", "10115"),
    ("city", "Berlin"),
    ("note", "Ring twice"),
];

/// Returns a shop, and a customer at its checkout who has entered an address, a code and a gift card.
async fn fill_in_checkout() -> (PayingShop, Customer, Answer) {
    let shop = PayingShop::start_with_settings(small_shop(), STOCK, &[FREE_PRICES, ("delivery", "DE 3.90")]).await;
    shop.save_key(KEY).await;
    save_code(&shop.service, "SPRING", "amount", "2", &[("max_uses", "1")]).await;
    let card = GiftCard::issue(&shop.service.shop, 1500).await;
    let customer = crate::discounts::with_cart(&shop.service, &[(1, 1)]).await;
    let mut page = customer.opens("/checkout").await;
    for entry in ["SPRING", &card.code] {
        page = Form::order(&page).with(&TYPED).with(&[("entry", entry), ("update", "1")]).send(&customer).await;
    }
    (shop, customer, page)
}

async fn assert_kept(customer: &Customer) {
    let page = customer.opens("/checkout").await;
    assert_has(&page.has_text(&["Total to pay €6.90"]).text, &["Ann Lee", "Musterweg 1", "Ring twice"]);
}

#[tokio::test]
async fn change_and_sign_in_keep_the_draft_until_the_member_signs_out() {
    let (_shop, customer, page) = fill_in_checkout().await;
    let leave = async |exit| Form::order(&page).with(&[("exit", exit)]).send(&customer).await;
    customer.opens(leave("change").await.header("location")).await.has_text(&["Your basket", "€15.00"]);
    assert_kept(&customer).await;

    assert_eq!(leave("sign-in").await.header("location"), "/sign-in?next=%2Fcheckout");
    sends_from(&customer, "/sign-up", "/sign-up", &[("email", EMAIL), ("password", "a long winter walk")]).await;
    assert_kept(&customer).await;

    let draft = format!("bookend-draft={}", customer.cookie("bookend-draft").expect("a draft"));
    sends_from(&customer, "/account", "/sign-out", &[]).await.has_status(303);
    let with_copy = customer.request(reqwest::Method::GET, "/checkout?book=2").header("Cookie", draft);
    assert_lacks(&customer.send(with_copy).await.has_status(200).text, &["Ann Lee", "Gift card ending"]);
}

#[tokio::test]
async fn cancelling_to_pay_another_way_keeps_the_code_and_the_card() {
    let (shop, customer, page) = fill_in_checkout().await;
    let placed = Form::order(&page).with(&[("payment", "online")]).send(&customer).await;
    let refill = format!("{}/cart", placed.has_status(303).header("location").split('?').next().expect("a path"));
    assert_lacks(&customer.opens("/checkout?book=2").await.text, &["Ring twice", "Gift card ending"]);
    customer.opens(customer.posts(&refill, &[("cancel", "yes")]).await.header("location")).await;
    assert_kept(&customer).await;
    assert_eq!(Form::order(&customer.opens("/checkout").await).fields["payment"], "invoice");

    let other_browser = shop.service.shop.customer();
    let cart = other_browser.opens(other_browser.posts(&refill, &[]).await.header("location")).await;
    cart.has_text(&["please enter its code again", "SPRING"]);
    assert_has(&other_browser.opens("/checkout").await.text, &["Musterweg 1", "Ring twice"]);
}

#[tokio::test]
async fn a_tab_from_before_the_order_does_not_bring_its_card_back() {
    let (_shop, customer, page) = fill_in_checkout().await;
    Form::order(&page).with(&[("payment", "online")]).send(&customer).await.has_status(303);
    Form::order(&page).with(&[("exit", "save")]).send(&customer).await.has_status(204);
    assert_lacks(&customer.opens("/checkout?book=2").await.has_status(200).text, &["Gift card ending"]);
}

#[tokio::test]
async fn changing_the_list_keeps_the_caller() {
    let shop = PayingShop::start_with_settings(small_shop(), STOCK, &[("delivery", "DE 3.90")]).await;
    let desk = &shop.service.desk;
    let clerk = Clerk::new(desk.clone(), "phone").await;
    let open_form = async |list: &Answer| desk.opens(clerk.presses(list, "book").await.header("location")).await;
    let form = open_form(&clerk.scans(&["EMMA"]).await).await;
    let back = Form::order(&form).with(&TYPED).with(&[("exit", "change")]).send(desk).await;
    let list = list_of(&desk.opens(back.has_status(303).header("location")).await);
    let form = open_form(&clerk.sends(&list, &[("code", "KIM")]).await).await;
    assert_has(&form.has_text(&["Place the order: €33.90"]).text, &["Musterweg 1", "Ring twice"]);

    // A new list may be for the next caller.
    let other = open_form(&clerk.scans(&["KIM"]).await).await;
    assert_lacks(&other.has_text(&["Continue with the details of Ann Lee"]).text, &["Musterweg 1"]);
    Form::order(&form).send(desk).await.has_status(303);
    assert_lacks(&open_form(&clerk.scans(&["KIM"]).await).await.text, &["Ann Lee"]);
}
