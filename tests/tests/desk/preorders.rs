//! Customers and programs order books that the shop does not have, and pay when they have come.

use crate::small_shop;
use serde_json::json;
use tests::assert_has;
use tests::online::PayingShop;
use tests::service::Service;
use tests::special_orders::{BADGER, ORDERABLE_STOCK, SUPPLIERS, receives, waits_for};
use tests::trade::PlacedOrder;

#[tokio::test]
async fn a_line_waits_only_on_request_and_only_with_a_supplier() {
    let service = Service::start_with_stock(small_shop(), ORDERABLE_STOCK).await;
    let visitor = service.shop.customer();
    visitor.opens("/books/4").await.has_text(&["Sold out", "Ask us to find it"]);
    visitor.opens("/find?q=zzzzqq").await.has_text(&["Ask us to find it"]);
    waits_for(&service, "early", 4, "on-receipt", 409).await;
    service.submits("/desk/settings", &[SUPPLIERS]).await;
    for page in ["/books/4", "/find?q=badger", "/topics/novels", "/checkout?book=4&quantity=1"] {
        visitor.opens(page).await.has_text(&["Available to order", "Usually within two working days"]);
    }
    assert!(visitor.buys(4, 1).await.is_err());
    waits_for(&service, "noor", 3, "on-receipt", 409).await;
    assert_eq!(waits_for(&service, "tom", 1, "on-receipt", 201).await.json().get("awaited"), None);
    let book = visitor.get("/api/v1/books/4").await.json();
    assert_eq!((&book["available"], &book["supply"]["state"]), (&json!(0), &json!("orderable")));
    let order = waits_for(&service, "elif", 4, "on-receipt", 201).await.json();
    assert_eq!(order["awaited"], json!([{"item": 4, "missing": 1, "expected": book["supply"]["expected"]}]));
}

#[tokio::test]
async fn the_end_of_the_last_round_passes_the_copy_on() {
    let paying = PayingShop::start_with_settings(
        small_shop(),
        ORDERABLE_STOCK,
        &[SUPPLIERS, ("advance_days", "1"), ("stripe_key", stripe_double::KEY)],
    )
    .await;
    let service = &paying.service;
    let place = async |name| {
        let order = waits_for(service, name, 4, "online", 201).await.json();
        PlacedOrder::from_link(service, &format!("/orders/{}", order["uuid"].as_str().expect("an id"))).await
    };
    let (first, second) = (place("elif").await, place("tom").await);
    assert_has(&paying.page(&first).await, &["Nothing to pay yet"]);
    assert!(paying.stripe.sessions().is_empty());

    receives(service, &[BADGER]).await;
    paying.session(&first).await;
    // By the provider's clock, the second order must not be overdue too.
    service.submits("/desk/settings", &[("advance_days", "7")]).await;
    paying.stripe.advance_clock(std::time::Duration::from_hours(50));
    paying.wait_for_order(&first, "the order lapses", |order| order["fulfilment"] == "cancelled").await;
    service.mail("tom@example.org", "everything in your order has arrived at the shop").await;
    assert_eq!(paying.money(&first).charged, 0);
    assert_eq!(PlacedOrder::from_link(service, &second.link).await.json.get("awaited"), None);
}

#[tokio::test]
async fn after_the_end_of_a_round_the_next_one_is_paid() {
    let paying = PayingShop::start_with_settings(
        small_shop(),
        ORDERABLE_STOCK,
        &[SUPPLIERS, ("stripe_key", stripe_double::KEY)],
    )
    .await;
    let service = &paying.service;
    waits_for(service, "elif", 4, "online", 201).await;
    receives(service, &[BADGER]).await;
    let order =
        PlacedOrder::from_link(service, &service.link(&service.mail("elif@example.org", "payment is due").await)).await;
    paying.session(&order).await;
    paying.stripe.advance_clock(std::time::Duration::from_hours(40));
    // No session opens in the last half hour of a round.
    let has_second = |_: &_| {
        let is_open = paying.sessions(&order).len() == 2;
        if !is_open {
            paying.stripe.advance_clock(std::time::Duration::from_secs(30));
        }
        is_open
    };
    paying.wait_for_order(&order, "a later round opens", has_second).await;
    assert_eq!(
        paying.sessions(&order).iter().map(|session| paying.stripe.pay(&session.id)).collect::<Vec<_>>(),
        [false, true]
    );
    paying.wait_for_order(&order, "it is paid", |order| order["paid_cents"] == 1400).await;
}
