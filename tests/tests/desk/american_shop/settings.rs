//! The questions that keep a new shop from costly first choices.

use super::{SETTINGS, STOCK};
use crate::small_shop;
use tests::service::Service;
use tests::settings::send_section;
use tests::{assert_has, between};

async fn start_without(name: &str) -> Service {
    let settings = SETTINGS.map(|(own, text)| (own, if own == name { "" } else { text }));
    Service::start_with_settings(small_shop(), STOCK, &settings).await
}

#[tokio::test]
async fn a_first_delivery_rate_gives_no_credit() {
    let service = start_without("delivery").await;
    service.submits("/desk/settings", &[("invoice_for", "")]).await;
    let page = service.desk.opens("/desk/settings/delivery/rate").await;
    let rows = |second_name| {
        let first = [("delivery.0.country", "US"), ("delivery.0.price", "4"), ("delivery.0.name", "Media Mail")];
        let second = [("delivery.1.country", "US"), ("delivery.1.price", "10"), ("delivery.1.name", second_name)];
        [&first[..], &second, &[("section", "delivery")]].concat()
    };
    let refused = send_section(&service, &page, &["delivery.shown"], &rows("")).await;
    refused.has_status(422).has_text(&["Give each a name"]);
    send_section(&service, &page, &["delivery.shown"], &rows("Priority")).await.has_status(303);
    let shop = service.shop.customer().get("/api/v1/shop").await.json();
    assert_eq!(shop["payments"]["delivery"], serde_json::json!(["in-advance"]));
}

#[tokio::test]
async fn a_rate_for_the_whole_country_is_questioned() {
    let service = start_without("vat").await;
    let page = service.desk.opens("/desk/settings/tax").await;
    assert_has(between(&page.text, "name=\"vat.ROW.place\"", "</select>"), &["value=\"US-WI\" selected"]);
    let row = [("section", "vat"), ("vat.0.place", "US"), ("vat.0.rate", "5.5")];
    let question = send_section(&service, &page, &["vat.shown"], &row).await;
    question.has_status(422).has_text(&["This would tax customers in every state"]);
    send_section(&service, &question, &["vat.shown", "vat.questioned"], &row).await.has_status(303);
    for path in ["/desk/settings/tax", "/desk/books/2"] {
        service.desk.opens(path).await.has_text(&["The tax class “Other goods” has no rate"]);
    }
}
