//! What a shop in the EU or in Germany has to show and to ask.

use crate::small_shop;
use tests::desk::{sends_file, sends_from, with_file};
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder, address};
use tests::{assert_has, assert_lacks_wording, hidden};

const STOCK: &str = "id,title,topic,price,units,publisher,manufacturer_contact\n1,Emma,novels,125,20,Holt & Co.,\n2,Kim,novels,9,20,Holt & Co.,Kim Press\n";

#[tokio::test]
#[ignore = "slow"]
async fn notices_appear_only_in_the_countries_that_ask_for_them() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let steps = ["your delivery times", "your company details", "legal guarantee", "publishers’ addresses"];
    service.desk.opens("/desk/settings/checklist").await.has_text(&steps);
    service.desk.opens("/desk/publishers").await.has_text(&["Co. 1 title Address missing"]);
    service.submits("/desk/settings", &[("delivery_days", "2-4"), ("register", "HRB 12345")]).await;
    service
        .follows(
            "/desk/publishers",
            &[("publisher", "HOLT co"), ("address", "Holt\r\nKai 1"), ("email", "a@holt.example")],
        )
        .await
        .has_text(&["Every book you’ve stocked"]);
    let token = hidden(&service.desk.opens("/desk/staff").await.text, "token").expect("a token");
    let picture = brand::Picture::from_fn((600, 850), |_, _| [0, 50, 150, 255]).encode();
    let form = with_file(&[("token", token.as_bytes()), ("file", &picture)], "file", "notice.png");
    sends_file(&service.desk, "/desk/settings/legal/guarantee/upload?language=de", form).await.has_status(303);

    let visitor = service.shop.customer();
    let notices = ["2–4 working days", "Your legal guarantee rights", "Holt, Kai 1, a@holt.example"];
    visitor.opens("/books/1").await.has_text(&notices);
    visitor.opens("/books/2").await.has_text(&["Manufacturer Kim Press"]);
    visitor
        .opens("/checkout?book=1&quantity=1")
        .await
        .has_text(&notices[..2])
        .has_text(&["€125.00 Order with obligation to pay"]);
    visitor.opens("/shop/guarantee").await.has_status(200);
    let order = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    assert!(order.pack_and_read_invoice(&service).await.contains("HRB 12345"));
    for words in ["HRB 12345", "2–4 working days", "/shop/guarantee"] {
        service.mail(EMAIL, words).await;
    }

    service.submits("/desk/settings", &[("country", "CH"), ("vat", "CH 2.6")]).await;
    let pages = visitor.opens("/books/1").await.text + &service.desk.opens("/desk/settings/checklist").await.text;
    assert_eq!(notices.iter().chain(&steps).find(|words| pages.contains(**words)), None);
}

#[tokio::test]
async fn only_shops_in_the_eu_use_its_words_for_a_withdrawal() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    service.submits("/desk/settings", &[("withdrawal", "You have 14 days.")]).await;
    let visitor = service.shop.customer();
    let prescribed = ["Withdraw from contract here", "I withdraw from", "Confirm withdrawal", "Right of withdrawal"];
    let everyday = ["Cancel or return an order", "I’d like to cancel", "Send request", "Returns policy"];
    let page = visitor.opens("/withdraw").await.text;
    assert_has(&page, &prescribed);
    assert_lacks_wording(&page, &everyday);
    visitor.opens("/checkout?book=1&quantity=1").await.has_text(&["right of withdrawal"]);

    service.submits("/desk/settings", &[("country", "GB"), ("vat", "GB 0")]).await;
    let page = visitor.opens("/withdraw").await.text;
    assert_has(&page, &everyday);
    assert_lacks_wording(&page, &prescribed);
    visitor.opens("/checkout?book=1&quantity=1").await.has_text(&["returns policy"]);
}

#[tokio::test]
async fn an_invoice_above_250_euros_needs_an_address() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let visitor = service.shop.customer();
    for (copies, amount, status) in [(2, "25000", 303), (3, "37500", 422)] {
        let path = format!("/checkout?book=1&quantity={copies}");
        let fields = [
            ("name", "Ann Lee"),
            ("email", EMAIL),
            ("handover", "collection"),
            ("payment", "on-receipt"),
            ("amount", amount),
        ];
        sends_from(&visitor, &path, &path, &fields).await.has_status(status);
    }
    let order = PlacedOrder::place(&service, &[(1, 3)], None).await;
    service.shows("/desk/orders", "Address missing").await;
    service.shows(&order.desk, "Add a billing address").await;
    order.advance(&service, "packed").await;
    order.advance(&service, "shipped").await;
    service.shows("/desk/today", "Invoices waiting for the customer’s details").await;
    tests::assert_lacks(&service.shows(&order.desk, "Add a billing address").await.text, &["/documents/"]);
    let billing = [
        ("correction", "0"),
        ("name", "Ann Lee"),
        ("email", EMAIL),
        ("has_billing", "yes"),
        ("billing_street", "Musterweg 1"),
        ("billing_postal_code", "10115"),
        ("billing_city", "Berlin"),
        ("billing_country", "DE"),
    ];
    order.submit(&service, "/customer", &billing).await;
    order.document(&service, 0).await.has_text(&["Ann Lee Musterweg 1"]);
}
