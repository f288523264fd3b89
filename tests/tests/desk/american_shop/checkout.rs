//! Gifts, the choice of a rate, and American wording, as customers and programs see them.

use super::{BUYER, MADISON, MILWAUKEE, PORTLAND, customer, order, start};
use crate::page_text::assert_page;
use crate::small_shop;
use crate::trade::checkout::submit;
use reqwest::Method;
use serde_json::json;
use tests::service::Service;
use tests::trade::PlacedOrder;
use tests::{Answer, Customer, assert_has, assert_lacks, plain_text};

pub(super) const TO_PORTLAND: [(&str, &str); 9] = [
    ("name", "Ann Lee"),
    ("email", BUYER),
    ("handover", "delivery"),
    ("country", "US"),
    ("street", "9 Rose Way"),
    ("city", "Portland"),
    ("region", "OR"),
    ("postal_code", "97201"),
    ("payment", "invoice"),
];

/// Puts an article into the cart, and returns the checkout for the address in Portland.
pub(super) async fn open_checkout(buyer: &Customer, item: u32, rate: &str) -> Answer {
    buyer.adds_to_cart(item, 1).await;
    submit(buyer, &buyer.opens("/checkout").await, &[&TO_PORTLAND, &[("delivery_rate", rate), ("update", "1")]]).await
}

#[tokio::test]
async fn a_gift_goes_to_its_recipient_at_the_chosen_rate() {
    let service = start().await;
    let buyer = service.shop.customer();
    let page = open_checkout(&buyer, 1, "Priority").await;
    assert_page("checkout-with-rates", &page.has_status(200).text);
    let gift =
        [("delivery_rate", "Priority"), ("delivery_name", "Bo Lee"), ("gift_message", "Enjoy!\r\nSee prize.example")];
    let placed = submit(&buyer, &page, &[&TO_PORTLAND, &gift, &[("is_gift", "yes")]]).await;
    let order = PlacedOrder::from_link(&service, placed.has_status(303).header("location")).await;
    assert_eq!((&order.json["delivery_rate"], &order.json["total_cents"]), (&json!("Priority"), &json!(3000)));
    buyer.opens(&order.link).await.has_text(&[
        "Shipping (Priority) $10.00",
        "Bo Lee 9 Rose Way",
        "Gift message Enjoy! See prize.example",
    ]);
    let mail = service.mail(BUYER, "Gift message").await.text.replace("\r\n", "\n");
    assert_has(&mail, &["Shipping (Priority): $10.00", "Bo Lee\n9 Rose Way", "Enjoy!\nSee […]", "1–3 business days"]);
    service.desk.opens("/desk/orders").await.has_text(&["Shipping Priority, gift"]);
    service.desk.opens(&format!("{}/slip", order.desk)).await.has_text(&["Bo Lee", "· Priority", "Enjoy!"]);
    assert_has(&order.pack_and_read_invoice(&service).await, &["Ann Lee Ship to Bo Lee 9 Rose Way"]);

    // The next order is neither a gift, nor does it go to that address.
    assert_lacks(&buyer.opens("/checkout?book=1").await.has_status(200).text, &["Rose Way", "Bo Lee"]);
    let page = open_checkout(&buyer, 1, "Priority").await;
    let placed = submit(&buyer, &page, &[&TO_PORTLAND, &gift]).await;
    let own = PlacedOrder::from_link(&service, placed.has_status(303).header("location")).await.json;
    assert_eq!((own["customer"].get("delivery_name"), own["customer"].get("gift_message")), (None, None));
}

#[tokio::test]
async fn a_rate_that_does_not_apply_is_never_charged() {
    let service = start().await;
    let rate_of = |order: PlacedOrder| (order.json["delivery_rate"].clone(), order.json["delivery_cents"].clone());
    assert_eq!(rate_of(order(&service, MADISON, "").await), (json!("Local delivery"), json!(0)));
    assert_eq!(rate_of(order(&service, MILWAUKEE, "").await), (json!("Media Mail"), json!(400)));
    let with_mug = PlacedOrder::place_for(&service, &[(1, 1), (2, 1)], Some(customer(MILWAUKEE, ""))).await;
    assert_eq!(rate_of(with_mug), (json!("Priority"), json!(1000)));

    let buyer = service.shop.customer();
    let page = open_checkout(&buyer, 2, "").await;
    let refused = submit(&buyer, &page, &[&TO_PORTLAND, &[("delivery_rate", "Media Mail")]]).await;
    refused.has_status(422).has_text(&["method you chose isn’t available", "Shipping (Priority) $10.00"]);
    for rate in ["Media Mail", "Local delivery", "Pigeon"] {
        let request = buyer.request(Method::POST, "/api/v1/cart/checkout").header("Idempotency-Key", "one");
        let refused = buyer.send(request.json(&json!({"customer": customer(PORTLAND, rate)}))).await;
        assert_eq!(refused.is_problem(409, "no-delivery").string("/field"), "customer.delivery_rate");
    }
    let shop = buyer.get("/api/v1/shop").await.json();
    let usual = json!({"country": "US", "price_cents": 400, "steps": [{"from_cents": 6000, "price_cents": 0}]});
    assert_eq!(shop["delivery"], json!([usual]));
    let media_mail =
        json!({"name": "Media Mail", "price": usual, "working_days": [2, 8], "books_only": true, "postal_codes": []});
    assert_eq!(shop["delivery_rates"][1], media_mail);
}

#[tokio::test]
async fn an_american_shop_has_no_british_words() {
    let service = start().await;
    service.submits("/desk/settings", &[("only_language", "en")]).await;
    let order = order(&service, MILWAUKEE, "").await;
    let mut text = order.pack_and_read_invoice(&service).await + &service.mail(BUYER, "Emma").await.text;
    let buyer = service.shop.customer();
    open_checkout(&buyer, 1, "").await;
    for path in ["/", "/books/1", "/cart", "/checkout", "/shop/shipping", "/withdraw", &order.link] {
        let page = buyer.opens(path).await;
        assert_lacks(&page.has_status(200).text, &["Deutsch"]);
        text += &plain_text(&page.text);
    }
    let of_order = ["", "/customer", "/cancel"].map(|path| format!("{}{path}", order.desk));
    let others = ["/desk/today", "/desk/orders", "/desk/settings", "/desk/reports", "/desk/books/1", "/desk/scan"];
    let settings =
        ["shop", "delivery", "delivery/rate", "tax", "payment", "orders", "suppliers", "books", "mail", "strangers"];
    let settings = settings.map(|page| format!("/desk/settings/{page}"));
    for path in of_order.iter().chain(&settings).map(String::as_str).chain(others) {
        text += &plain_text(&service.desk.opens(path).await.has_status(200).text);
    }
    let british =
        ["VAT", "everse charge", "decimal comma", "asket", "ollection", "ancelled", "ostcode", "heque", "arcel"];
    assert_lacks(&text, &british);
}

#[tokio::test]
async fn an_american_browser_does_not_change_the_english_of_another_shop() {
    let service = Service::start_with(small_shop()).await;
    let buyer = service.shop.customer();
    let page = buyer.send(buyer.request(Method::GET, "/cart").header("Accept-Language", "en-US,en;q=0.9")).await;
    page.has_status(200).has_text(&["Your basket"]);
    assert_has(&page.text, &["Deutsch"]);
}

#[tokio::test]
async fn a_local_zip_code_selects_the_local_rate_unless_the_customer_has_chosen() {
    let service = start().await;
    service
        .submits(
            "/desk/settings",
            &[("delivery", "US 4; name Media Mail\nUS 10; name Priority\nUS 0; name Local; codes 53703")],
        )
        .await;
    let to_madison =
        [&TO_PORTLAND[..5], &[("city", "Madison"), ("region", "WI"), ("postal_code", "53703")], &TO_PORTLAND[8..]]
            .concat();
    for (rate, sum) in [("Media Mail", "Shipping (Local) Free"), ("Priority", "Shipping (Priority) $10.00")] {
        let buyer = service.shop.customer();
        let page = open_checkout(&buyer, 1, rate).await;
        submit(&buyer, &page, &[&to_madison, &[("delivery_rate", rate), ("update", "1")]]).await.has_text(&[sum]);
    }
}
