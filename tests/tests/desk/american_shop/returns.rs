//! The return period, kept delivery charges, and what the automatic reply promises.

use super::{BUYER, MILWAUKEE, order, reload, start};
use crate::corrections::confirms;
use crate::small_shop;
use serde_json::json;
use tests::service::Service;
use tests::trade::{PlacedOrder, address};
use tests::{assert_has, assert_lacks, plain_text};

const RETURN: [(&str, &str); 7] = [
    ("what", "returned"),
    ("item", "1"),
    ("before", "0"),
    ("quantity", "1"),
    ("disposal", "shelf"),
    ("credit", "true"),
    ("keep_delivery", "true"),
];

async fn pay_and_ship(service: &Service, order: &PlacedOrder) {
    order.mark_paid(service).await;
    order.advance(service, "packed").await;
    order.advance(service, "shipped").await;
}

#[tokio::test]
async fn without_a_law_staff_decide_and_may_keep_the_postage() {
    let service = start().await;
    service.submits("/desk/settings", &[("return_days", "7")]).await;
    let order = order(&service, MILWAUKEE, "Priority").await;
    pay_and_ship(&service, &order).await;
    service.submits("/desk/settings", &[("delivery", "US 49; name Express")]).await;
    service.posts_as_guest(303, &format!("{}/withdraw", order.link), &[("keep", "1:0")]).await;
    let mail = service.mail(BUYER, "Please wait to hear from us").await;
    assert_lacks(&mail.text, &["refund", "14 days"]);

    service.desk.opens(&order.desk).await.has_text(&["Keep the shipping charge of $10.00"]);
    let page = plain_text(&order.submit(&service, "/record", &RETURN).await);
    assert_has(&page, &["Refund due: $21.00", "Shipping (Priority)"]);
    order.document(&service, 1).await.has_text(&["Total -$21.00"]);
    assert_eq!(reload(&service, &order).await["delivery_rate"], "Priority");
    service.desk.wait_for_text("/desk/reports", &["All sales $10.50"]).await;
    // A slip is put right with a credit.
    let credit = [("part", "delivery"), ("amount", "10"), ("reason", "goodwill")];
    confirms(&service, &order, "credit", &credit).await;
    service.desk.opens(&order.desk).await.has_text(&["To be refunded $31.50"]);
    order.document(&service, 2).await.has_text(&["Total -$10.50", "In total, we will refund $31.50"]);
}

#[tokio::test]
async fn under_a_law_only_the_extra_for_a_dearer_rate_can_be_kept() {
    let service = Service::start_with(small_shop()).await;
    service.posts("/desk/settings", &[("return_days", "7")]).await.has_status(422).has_text(&["at least 14 days"]);
    service.submits("/desk/settings", &[("delivery", "DE 4; name Standard\nDE 10; name Express")]).await;
    for rate in ["Standard", "Express"] {
        let customer = json!({
            "name": "Ann Lee", "email": BUYER, "payment": "invoice", "address": address("10115", "DE"), "delivery_rate": rate,
        });
        let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(customer)).await;
        pay_and_ship(&service, &order).await;
        let offers_box = service.desk.opens(&order.desk).await.text.contains("Keep the €6.00 paid on top");
        assert_eq!(offers_box, rate == "Express");
        assert_has(&plain_text(&order.submit(&service, "/record", &RETURN).await), &["Refund due: €14.70"]);
    }
}
