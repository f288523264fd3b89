//! Staff take the order of a school.

use super::{BUYER, SETTINGS, STOCK};
use crate::small_shop;
use reqwest::Method;
use std::time::Duration;
use tests::counter::{Clerk, list_of};
use tests::online::PayingShop;
use tests::service::Service;
use tests::trade::{PlacedOrder, booking};
use tests::{Answer, assert_has, plain_text};

/// Orders a book by Priority for a tax-exempt school, at $30.
async fn take_order(service: &Service, payment: &str, email: &str) -> Answer {
    let clerk = Clerk::at_desk(&service.shop, "phone").await;
    let list = list_of(&clerk.scans(&["9780306406157"]).await);
    let form = [
        ("token", clerk.token.as_str()),
        ("list", list.as_str()),
        ("name", "Ann Lee"),
        ("email", email),
        ("phone", "608 555 0100"),
        ("company", "Lakeside School"),
        ("purchase_order", "PO-4711"),
        ("vat_number", "CES 008-1"),
        ("exemption", "exempt-customer"),
        ("gift_message", "For the library"),
        ("handover", "delivery"),
        ("delivery_rate", "Priority"),
        ("country", "US"),
        ("street", "1 Elm St"),
        ("city", "Milwaukee"),
        ("region", "WI"),
        ("postal_code", "53202"),
        ("payment", payment),
        ("amount", "3000"),
    ];
    clerk.browser.send(clerk.browser.request(Method::POST, "/desk/scan/phone").form(&form)).await
}

async fn order_in_mail(service: &Service) -> PlacedOrder {
    PlacedOrder::from_link(service, &service.link(&service.mail(BUYER, "PO-4711").await)).await
}

#[tokio::test]
async fn a_school_pays_an_invoice_without_tax_by_cheque() {
    let service = super::start().await;
    take_order(&service, "invoice", BUYER).await.has_status(303);
    let order = order_in_mail(&service).await;
    let invoice = order.pack_and_read_invoice(&service).await;
    let recipient = "Lakeside School Ann Lee 1 Elm St Milwaukee WI 53202 Purchase order PO-4711";
    assert_has(&invoice, &[recipient, "CES 008-1", "$30.00"]);
    let cheque = booking("paid", "0", "30", "cheque");
    assert_has(
        &plain_text(&order.submit(&service, "/bookings", &cheque).await),
        &["Payment, Check", "For the library"],
    );
    service.shows("/desk/orders?q=PO-4711", "Lakeside School").await;
}

#[tokio::test]
async fn a_payment_link_outlasts_the_first_payment_page() {
    let settings = [&SETTINGS[..], &[("stripe_key", stripe_double::KEY)]].concat();
    let paying = PayingShop::start_with_settings(small_shop(), STOCK, &settings).await;
    let service = &paying.service;
    take_order(service, "online", "").await.has_status(422).has_text(&["Enter an email address for the payment link"]);
    take_order(service, "online", BUYER).await.has_status(303);
    let order = order_in_mail(service).await;
    paying.session(&order).await;
    paying.stripe.advance_clock(Duration::from_hours(40));
    // No session opens in the last half hour of a round.
    let has_second = |_: &_| {
        let is_open = paying.sessions(&order).len() == 2;
        if !is_open {
            paying.stripe.advance_clock(Duration::from_secs(30));
        }
        is_open
    };
    paying.wait_for_order(&order, "a later round opens", has_second).await;
    let payments: Vec<bool> = paying.sessions(&order).iter().map(|session| paying.stripe.pay(&session.id)).collect();
    assert_eq!(payments, [false, true]);
    paying.wait_for_order(&order, "it is paid", |order| order["paid_cents"] == 3000).await;
}
