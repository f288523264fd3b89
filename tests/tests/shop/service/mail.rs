//! The outbox while replicas stop.

use tests::service::{Service, TASK_TIMEOUT, orders};
use tests::{Cluster, wait_until};

/// Starts a shop with one order replica, and an order whose mail the server has not confirmed yet. Returns its number too.
async fn start_with_unconfirmed_mail() -> (Service, u64) {
    let service = Service::start().await;
    service.smtp.hold_answers(true);
    let number = orders(&service.shop.customer(), "ada@example.org").await.integer("/number");
    service.mail("ada@example.org", "Order received").await;
    (service, number)
}

async fn wait_for_frontend_log(shop: &Cluster, words: &str) {
    let is_logged =
        async || shop.log_of("frontend").contains(words).then_some(()).ok_or_else(|| shop.tail_of("frontend"));
    wait_until(TASK_TIMEOUT, words, is_logged).await;
}

async fn assert_mailed_once(service: &Service, number: u64) {
    service.shows(&format!("/desk/orders/{number}"), "Send again").await;
    assert_eq!(service.smtp.mails().len(), 1);
}

#[tokio::test]
async fn a_mail_that_leaves_while_the_order_tier_is_down_is_not_repeated() {
    let (service, number) = start_with_unconfirmed_mail().await;
    service.shop.kill("orderA").await;
    service.smtp.hold_answers(false);
    wait_for_frontend_log(&service.shop, "the result of sending an email has not been recorded yet").await;
    service.shop.restart("orderA").await;
    assert_mailed_once(&service, number).await;
}

#[tokio::test]
async fn a_stopping_frontend_finishes_its_mails() {
    let (service, number) = start_with_unconfirmed_mail().await;
    let confirm = async {
        wait_for_frontend_log(&service.shop, r#""message":"stopped""#).await;
        service.smtp.hold_answers(false);
    };
    tokio::join!(service.shop.stop("frontend"), confirm);
    service.shop.restart("frontend").await;
    assert_mailed_once(&service, number).await;
}
