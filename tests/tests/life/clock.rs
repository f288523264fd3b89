//! The clock of a running shop is set back or ahead.

use crate::shop_backups::{add_to_env_cfg, names_in};
use reqwest::Method;
use serde_json::{Value, json};
use std::assert_matches;
use tests::commands::succeeds;
use tests::desk::at_desk;
use tests::online::PayingShop;
use tests::service::{STOCK, Service, TASK_TIMEOUT};
use tests::trade::{EMAIL, PlacedOrder};
use tests::{Cluster, Customer, ShiftedClock, assert_lacks_wording, hidden, wait_until};

const YEAR_S: i64 = 365 * domain::DAY_S.cast_signed();

/// Sets the clock, and signs in again.
async fn set_clock(service: &mut Service, clock: &ShiftedClock, offset_s: i64) {
    clock.set(offset_s);
    service.desk = at_desk(&service.shop, "Ann").await;
}

/// Confirms the date that this page of alarms shows.
async fn confirm_date(service: &Service, page: &str) {
    let [from_ms, to_ms] = ["from_ms", "to_ms"].map(|name| hidden(page, name).expect("a time"));
    service.submits("/desk/alarms/clock", &[("from_ms", &from_ms), ("to_ms", &to_ms)]).await;
}

#[tokio::test]
async fn a_clock_that_is_set_back_keeps_the_shop_open_and_its_reports_whole() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let mut service = Service::start_with(Cluster::builder().clock(&clock)).await;
    PlacedOrder::place(&service, &[(1, 1)], None).await;
    set_clock(&mut service, &clock, -3600).await;
    service.desk.opens("/desk/today").await.has_status(200);
    PlacedOrder::place(&service, &[(1, 1)], None).await;

    set_clock(&mut service, &clock, YEAR_S).await;
    let order = PlacedOrder::place(&service, &[(1, 1)], None).await;
    order.pack_and_read_invoice(&service).await;
    set_clock(&mut service, &clock, 0).await;
    service.shows("/desk/alarms", "All is well").await;
    order.mark_paid(&service).await;
    order.advance(&service, "cancelled").await;
    order.document(&service, 1).await;
    let documents = service.report("invoices.csv", 2).await;
    assert_matches!(&documents[..], [only] if only.starts_with("credit note"), "{documents:?}");
    assert_eq!(service.report("takings.csv", 1).await.len(), 1, "the payment is of today");
}

#[tokio::test]
async fn only_a_customer_who_has_not_paid_after_ten_minutes_is_asked_to() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let shop = PayingShop::start_with(Cluster::builder().clock(&clock)).await;
    let late = shop.order(&[(1, 2)]).await;
    clock.set(9 * 60);
    // The outbox has been round twice when the second of these mails arrives.
    for email in ["ada@example.org", "ben@example.org"] {
        shop.pay(&shop.order_delivery(&[(2, 1)], email).await).await;
        shop.service.mail(email, "we’ve received your payment").await;
        assert_lacks_wording(&shop.service.subjects(email).join("\n"), &["awaiting payment"]);
    }
    assert_eq!(shop.service.subjects(EMAIL), [""; 0]);
    clock.set(10 * 60);
    let mail = shop.service.mail(EMAIL, "All that’s left is to pay").await;
    assert!(mail.text.contains("Pay now:") && mail.text.contains("Amount due: €21.40\r\nPlease pay by: "), "{mail:?}");
    assert!(mail.text.contains("Please pay online by the deadline, or your order will be cancelled."), "{mail:?}");
    let subjects = shop.service.subjects(EMAIL);
    assert_matches!(&subjects[..], [only] if only.starts_with("Order received, awaiting payment"), "{subjects:?}");
    assert_eq!(shop.service.link(&mail), late.link);
}

#[tokio::test]
async fn a_jump_holds_what_cannot_be_undone_until_it_is_confirmed() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let settings = [("collection_payments", "in-advance")];
    let mut paying = PayingShop::start_with_settings(Cluster::builder().clock(&clock), STOCK, &settings).await;
    paying.save_key(stripe_double::KEY).await;
    let service = &mut paying.service;
    let customer = json!({"name": "Ann Lee", "email": EMAIL, "payment": "in-advance"});
    let waiting = PlacedOrder::place_for(service, &[(1, 1)], Some(customer.clone())).await;
    let completed = PlacedOrder::place_for(service, &[(2, 1)], Some(customer)).await;
    completed.advance(service, "cancelled").await;
    // The retention begins with the last event.
    service.desk.wait_for_text(&completed.desk, &["Email sent: Order cancelled"]).await;
    add_to_env_cfg(&service.shop, "backup_keep=1\n");
    succeeds(&service.shop, &["backup"]).await;

    set_clock(service, &clock, YEAR_S).await;
    service.shows("/desk/today", "clock has jumped").await;
    service.shop.kill("orderA").await;
    service.shop.restart("orderA").await;
    succeeds(&service.shop, &["backup"]).await;
    assert_eq!(names_in(&service.shop.paths().backups()).len(), 2);
    // The provider decides this lapse. So the outbox has been at the queue of the other order too.
    paying.lapse(&paying.order(&[(2, 1)]).await).await;
    let service = &paying.service;
    assert_eq!(PlacedOrder::from_link(service, &waiting.link).await.json["fulfilment"], "placed");
    service.desk.opens(&completed.desk).await.has_text(&["Ann Lee"]);

    confirm_date(service, &service.shows("/desk/alarms", "Confirm the date").await.text).await;
    service.shows("/desk/alarms", "All is well").await;
    service.shop.customer().wait_for_copies(1, 20).await;
    wait_until(TASK_TIMEOUT, "the customer is erased", async || {
        if service.desk.opens(&completed.desk).await.text.contains("Ann Lee") { Err(String::new()) } else { Ok(()) }
    })
    .await;
}

#[tokio::test]
async fn an_order_keeps_its_customer_for_the_weeks_that_were_set_when_it_was_placed() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let mut service = Service::start_with(Cluster::builder().clock(&clock)).await;
    let cancelled_order = async |service: &Service| {
        let order = PlacedOrder::place_for(service, &[(1, 1)], Some(json!({"name": "Ann Lee", "email": EMAIL}))).await;
        order.advance(service, "cancelled").await;
        service.desk.wait_for_text(&order.desk, &["Email sent: Order cancelled"]).await;
        order
    };
    let kept = cancelled_order(&service).await;
    service.submits("/desk/settings", &[("customer_weeks", "4")]).await;
    let erased = cancelled_order(&service).await;

    service.reopens_after(&clock, 29).await;
    service.shows(&erased.desk, "data has been erased").await;
    service.desk.opens(&kept.desk).await.has_text(&["Ann Lee"]);
}

#[tokio::test]
async fn the_desk_warns_of_an_incomplete_backup_and_of_an_old_download() {
    let settings = format!("backup_every=off\n{}\n", tests::commands::RECIPIENT);
    let clock = ShiftedClock::new(0).expect("a clock");
    let mut service =
        Service::start_with(Cluster::builder().orders(2).in_files().env_cfg(&settings).clock(&clock)).await;
    service.shop.kill("orderB").await;
    service.shop.wipe("orderB");
    let download = async |service: &Service| {
        succeeds(&service.shop, &["backup"]).await;
        let newest = names_in(&service.shop.paths().backups()).into_iter().max().expect("a backup");
        let name = newest.file_name().expect("a name").display().to_string();
        service.desk.get(&format!("/desk/settings/backups/{name}")).await.has_status(200);
        name
    };
    let name = download(&service).await;
    service.desk.wait_for_text("/desk/settings/backups", &["is incomplete: orderB", "Incomplete"]).await;
    service.desk.opens("/desk/staff?former=ann").await.has_text(&[&name, "bookend secrets replace operator"]);

    service.shop.closes().await;
    clock.set(YEAR_S / 4);
    service.shop.opens().await;
    service.desk = at_desk(&service.shop, "Ann").await;
    let reminder = "the latest backup you’ve stored anywhere other than its own disk";
    assert_lacks_wording(&service.shows("/desk/today", reminder).await.text, &["has jumped from"]);
    download(&service).await;
    assert_lacks_wording(&service.desk.opens("/desk/today").await.text, &[reminder]);
}

#[tokio::test]
async fn a_guest_s_cart_expires_with_its_cookie_and_a_member_s_stays() {
    let clock = ShiftedClock::new(0).expect("a clock");
    let mut service = Service::start_with(Cluster::builder().in_files().clock(&clock)).await;
    service.submits("/desk/settings", &[("open_purchases", "everyone")]).await;
    let [guest, buyer, member] = [(); 3].map(|()| service.shop.customer());
    let post = async |browser: &Customer, path: &str, body: &Value| {
        let answer = browser.send(browser.request(Method::POST, path).json(body)).await;
        assert!(answer.status < 300, "{answer}");
    };
    let (book, account) = (json!({"item": 1}), json!({"email": EMAIL, "password": "correct horse battery"}));
    post(&member, "/api/v1/accounts", &account).await;
    post(&member, "/api/v1/session", &account).await;
    post(&buyer, "/api/v1/cart/items", &book).await;
    post(&buyer, "/api/v1/cart/checkout", &json!({})).await;
    for browser in [&guest, &buyer, &member] {
        post(browser, "/api/v1/cart/items", &book).await;
    }
    let lines = async |browser: &Customer| browser.get("/api/v1/cart").await.json()["lines"].as_array().map(Vec::len);
    service.shop.stop("cartA").await;
    service.shop.launch_with("cartA", &["--forget-after", "1"]);
    service.shop.wait_until_ready("cartA").await;
    set_clock(&mut service, &clock, 91 * 24 * 3600).await;
    wait_until(TASK_TIMEOUT, "the guest's cart is deleted", async || {
        // The frontend learns of each replica's jump by a probe, so the alarm can return after a very quick confirmation.
        let alarms = service.desk.opens("/desk/alarms").await.text;
        if alarms.contains("Confirm the date") {
            confirm_date(&service, &alarms).await;
        }
        let lines = lines(&guest).await;
        (lines == Some(0)).then_some(()).ok_or_else(|| format!("{lines:?}"))
    })
    .await;
    post(&member, "/api/v1/session", &account).await;
    assert_eq!([lines(&member).await, lines(&buyer).await], [Some(1), Some(1)], "the latter's cart numbers its orders");
}
