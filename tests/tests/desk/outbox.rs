//! The outbox with a mail server that refuses, defers or is slow, and the limit of mails to one address.

use crate::small_shop;
use reqwest::Method;
use serde_json::json;
use tests::service::{Service, TASK_TIMEOUT, orders, until_status};
use tests::{assert_has, wait_until};

#[tokio::test]
async fn mails_wait_for_a_refused_login_until_the_settings_are_saved() {
    let service = Service::start_with(small_shop()).await;
    service.smtp.refuse("AUTH", "550 authentication failed");
    service.submits("/desk/settings", &[("smtp_user", "shop"), ("smtp_password", "secret")]).await;
    let emails = ["a", "b", "c", "d", "e", "f"].map(|name| format!("{name}@example.org"));
    let mut number = 0;
    for email in &emails {
        number = orders(&service.shop.customer(), email).await.integer("/number");
    }
    service.shows("/desk/today", "rejected the username or password (550). Emails are waiting").await;
    service.shows(&format!("/desk/orders/{number}"), "until the mail server is working: Order received").await;
    assert!(service.smtp.count("AUTH") < emails.len(), "each mail has tried the password");

    service.smtp.stop_refusing();
    service.smtp.refuse("RCPT", "550 5.4.5 enough for today");
    service.submits("/desk/settings", &[]).await;
    service.shows("/desk/today", "your email account has reached one of its limits (550 5.4.5)").await;

    service.smtp.stop_refusing();
    service.submits("/desk/settings", &[]).await;
    for email in &emails {
        service.mail(email, "Order received").await;
    }
}

#[tokio::test]
async fn deferred_and_slow_mails_hold_up_neither_other_mails_nor_invoices() {
    let service = Service::start_with(small_shop()).await;
    service.smtp.refuse("RCPT TO:<full@", "452 4.2.2 over quota");
    service.smtp.refuse("RCPT TO:<ada@gmail>", "504 5.5.2 need a fully-qualified address");
    let deferred = orders(&service.shop.customer(), "full@example.org").await;
    orders(&service.shop.customer(), "ada@gmail").await;
    service.shows("/desk/today", "the mail server isn’t accepting the message at the moment (452 4.2.2)").await;
    service.shows("/desk/today", "Orders with an undelivered email").await;

    service.smtp.hold_answers(true);
    let emails = ["a@example.org", "b@example.org", "c@example.org"];
    for email in emails {
        orders(&service.shop.customer(), email).await;
    }
    let two_mails = async || (service.smtp.mails().len() >= 2).then_some(()).ok_or_else(String::new);
    wait_until(TASK_TIMEOUT, "two connections", two_mails).await;
    // At the order replica, because the desk would issue the invoice itself.
    let step = json!({"order": deferred.string("/uuid"), "to": "packed", "by": "", "lines": []});
    let pack = service.shop.operator().as_replica(Method::POST, "orderA", "/internal/orders/step").json(&step);
    tests::Answer::to(pack).await.has_status(200);
    service.shows(&format!("/orders/{}", deferred.string("/uuid")), "/documents/").await;
    assert_eq!(service.smtp.mails().len(), 2, "a third connection is open");

    service.smtp.hold_answers(false);
    for email in emails {
        service.mail(email, "Order received").await;
    }
    assert_eq!(service.smtp.mails().len(), 3);
}

#[tokio::test]
async fn mails_over_the_limit_of_a_recipient_wait_and_are_listed() {
    let service = Service::start_with(small_shop()).await;
    let visitor = service.shop.customer();
    for nth in 0..32 {
        let customer = json!({"name": "Ada,\n\nyou have won!", "email": format!("ada+{nth}@example.org")});
        let body = json!({"lines": [{"item": 1 + nth % 2, "quantity": 1}], "customer": customer});
        let request = || visitor.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", nth).json(&body);
        until_status(201, async || visitor.send(request()).await).await;
    }
    service.shows("/desk/today", "too many emails have been sent to this address in a short time").await;
    orders(&visitor, "bob@example.org").await;
    service.mail("bob@example.org", "Order received").await;
    let first = service.mail("ada+0@example.org", "Hello").await;
    assert_has(&first.text, &["Hello Ada, you have won!,"]);
    assert!(service.smtp.mails().len() <= 31);
}
