//! Customers without their order's link, and strangers who know an e-mail address.

use crate::page_text::assert_page;
use crate::small_shop;
use tests::desk::sends_from;
use tests::service::{Service, orders};
use tests::{Answer, assert_lacks};

const ADA: &str = "ada@example.org";

/// Sends the form of `/orders` or `/withdraw`, without a session.
async fn post(service: &Service, status: u16, path: &str, [number, email, name]: [&str; 3]) -> Answer {
    let fields = [("number", number), ("email", email), ("name", name)];
    service.posts_as_guest(status, path, &fields).await
}

/// Places an order through the API. Returns its number and its id.
async fn order(service: &Service) -> (String, String) {
    let bought = orders(&service.shop.customer(), ADA).await;
    service.shop.wait_for_agreement(tests::service::TASK_TIMEOUT).await;
    (bought.integer("/number").to_string(), bought.string("/uuid"))
}

#[tokio::test]
async fn a_number_and_an_address_mail_the_link_and_reveal_nothing() {
    let service = Service::start_with(small_shop()).await;
    let (number, id) = order(&service).await;
    let wrong = post(&service, 200, "/orders", [&number, "eve@example.org", ""]).await;
    let unknown = post(&service, 200, "/orders", ["999999", ADA, ""]).await;
    let right = post(&service, 200, "/orders", [&number, "ADA@example.org", "Ada Lovelace"]).await;
    assert_eq!([&wrong.text, &unknown.text], [&right.text; 2]);
    assert_eq!(service.link(&service.mail(ADA, "Link to your order").await), format!("/orders/{id}"));
    assert!(service.smtp.mails().iter().all(|mail| mail.to == ADA));

    for status in [200, 200, 200, 429] {
        post(&service, status, "/orders", [&number, ADA, ""]).await;
    }
    sends_from(&service.shop.customer(), "/password", "/password", &[("email", ADA)]).await.has_status(429);
}

#[tokio::test]
async fn a_customer_withdraws_without_the_link() {
    let service = Service::start_with(small_shop()).await;
    let (number, id) = order(&service).await;
    let wrong = post(&service, 200, "/withdraw", [&number, "eve@example.org", "Ada Lovelace"]).await;
    let misnamed = post(&service, 200, "/withdraw", [&number, ADA, "Eve"]).await;
    service.mail(ADA, "Subject: Return request not confirmed").await;
    assert_lacks(&service.shows(&format!("/orders/{id}"), "Emma").await.text, &["return requested"]);
    let right = post(&service, 200, "/withdraw", [&number, ADA, "ada lovelace"]).await;
    assert_eq!([&wrong.text, &misnamed.text], [&right.text; 2]);
    service.mail(ADA, "Subject: Return request received").await;
    service.counts("Return requests", 1).await;
    service.counts("To pack", 0).await;
    let page = service.shows(&format!("/desk/orders/{number}"), "no longer wants any of the books").await.text;
    assert_page("order-withdrawn", &page);
    let picking_list = service.shows("/desk/orders/pick", "no longer want have been left off this list").await;
    assert_page("picking-list-withdrawn", &picking_list.text);
}

#[tokio::test]
async fn without_a_mail_server_the_name_has_to_match_too() {
    let service = Service::start_with(small_shop()).await;
    service.submits("/desk/settings", &[("smtp", "")]).await;
    let (number, id) = order(&service).await;
    for (path, name) in [("/orders", ""), ("/orders", "Eve"), ("/withdraw", "Eve")] {
        post(&service, 404, path, [&number, ADA, name]).await;
    }
    let found = post(&service, 303, "/orders", [&number, ADA, "Ada Lovelace"]).await;
    assert_eq!(found.header("location"), format!("/orders/{id}"));
    let receipt = post(&service, 200, "/withdraw", [&number, ADA, "Ada Lovelace"]).await.text;
    assert!(receipt.contains("We received your return request on"), "{receipt}");
    assert!([id.as_str(), "Emma", "Rechenweg"].iter().all(|private| !receipt.contains(private)), "{receipt}");
}
