//! Choices of the owner that reach the checkout: archived books, a notice, payment by invoice, and proposed tax rates.

use crate::small_shop;
use serde_json::json;
use tests::counter::Clerk;
use tests::service::{STOCK, Service};
use tests::trade::{EMAIL, api_order};

#[tokio::test]
async fn an_archived_book_counts_in_no_total_and_the_notice_reaches_the_checkout() {
    let stock = "id,title,topic,price,units\n1,Emma,novels,10,5\n2,Kim,novels,25,5\n";
    let settings = [("delivery", "DE 3.90; 0 from 30"), ("notice", "Closed until <5> May.")];
    let service = Service::start_with_settings(small_shop(), stock, &settings).await;
    let customer = service.shop.customer();
    for item in [1, 2] {
        customer
            .send(customer.request(reqwest::Method::POST, "/api/v1/cart/items").json(&json!({"item": item})))
            .await
            .has_status(200);
    }
    service.submits("/desk/books/archive", &[("what", "archive"), ("book-2", "yes")]).await;
    customer.wait_for_text("/cart", &["Subtotal (1 item) €10.00"]).await;
    let page = customer.opens("/checkout").await;
    page.has_text(&["Total €10.00", "€3.90"]);
    assert!(page.text.contains("Closed until &lt;5&gt; May."));
}

#[tokio::test]
async fn payment_by_invoice_can_be_kept_for_staff() {
    let service = Service::start_with(small_shop()).await;
    service.desk.opens("/desk/today").await.has_text(&["anyone can get their books first"]);
    service
        .posts("/desk/settings", &[("invoice_for", "staff")])
        .await
        .has_status(422)
        .has_text(&["left with no payment method"]);
    service.submits("/desk/settings", &[("invoice_for", "staff"), ("delivery", "")]).await;
    let visitor = service.shop.customer();
    api_order(&visitor, 409, &json!({"name": "Ann", "email": EMAIL, "payment": "invoice"})).await;
    assert!(!visitor.opens("/checkout?book=1").await.has_status(200).text.contains(r#"value="invoice""#));
    let clerk = Clerk::at_desk(&service.shop, "phone").await;
    let next = clerk.presses(&clerk.scans(&["9780306406157"]).await, "book").await;
    clerk.browser.opens(next.header("location")).await.has_text(&["By invoice"]);
}

#[tokio::test]
async fn a_country_proposes_its_tax_rates_without_saving_them() {
    let service = Service::start_with_settings(small_shop(), STOCK, &[("vat", "")]).await;
    let page = service.desk.opens("/desk/settings/tax").await;
    page.has_text(&["These are the usual rates in your country. They haven’t been saved yet"]);
    let value =
        |name: &str| tests::between(tests::between(&page.text, &format!("name=\"{name}\""), ">"), "value=\"", "\"");
    assert_eq!(["vat.shown", "vat.0.rate", "vat.1.rate"].map(value), ["", "7", "19"]);
}
