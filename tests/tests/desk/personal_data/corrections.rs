//! Staff correct or erase a customer's details.

use crate::small_shop;
use tests::counter::STOCK;
use tests::service::{Service, text_and_files};
use tests::special_orders::{BADGER, BY_POST, LEDGER, orders_for};
use tests::trade::{PlacedOrder, api_order};
use tests::{assert_lacks, hidden};

const OLD: &str = "elif@example.org";
const NEW: &str = "elif.kaya@example.org";
const PERSONAL: [&str; 2] = ["Weg 1", NEW];

async fn correct(service: &Service, order: &str, fields: &[(&str, &str)]) {
    let path = format!("{order}/customer");
    let shown = hidden(&service.desk.opens(&path).await.has_status(200).text, "correction").expect("a number");
    service.submits(&path, &[&[("correction", &*shown)], fields].concat()).await;
}

fn with_email<'a>(email: &'a str, street: &'a str) -> Vec<(&'a str, &'a str)> {
    [&[("name", "elif"), ("email", email), ("street", street)], &BY_POST[2..3], &BY_POST[4..]].concat()
}

async fn link_in_mail(service: &Service, to: &str, words: &str) -> String {
    let (text, _) = text_and_files(&service.mail(to, words).await);
    let origin = service.shop.url("frontend");
    text.lines().find_map(|line| line.strip_prefix(&origin)).expect("a link").to_owned()
}

/// Splits an order of two books, of which one is in stock. Returns the address of the second order at the desk.
async fn split(service: &Service, first: &str) -> String {
    let page = service.follows(&format!("{first}/split"), &[("copies", "1")]).await.text;
    let (before, _) = page.split_once("Second order").expect("a link");
    let number = before.rsplit("/desk/orders/").next().and_then(|rest| rest.split('"').next());
    format!("/desk/orders/{}", number.expect("a number"))
}

#[tokio::test]
async fn a_corrected_email_address_gets_a_new_link_and_the_old_one_shows_nothing() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let order = orders_for(&service, "elif", &[LEDGER], &BY_POST).await;
    let old_link = link_in_mail(&service, OLD, "Order received").await;
    service.submits(&order, &[("to", "packed")]).await;
    service.submits(&order, &[("to", "shipped")]).await;
    service.mail(OLD, "Order sent").await;
    correct(&service, &order, &[("email", NEW)]).await;

    let stranger = service.shop.customer();
    let new_link = link_in_mail(&service, NEW, "Order received").await;
    let page = stranger.opens(&new_link).await;
    tests::assert_has(&page.has_status(200).text, &PERSONAL);
    let invoice = page.text.split('"').find_map(|href| href.strip_prefix(&format!("{new_link}/documents/")));
    for rest in ["", "/withdraw", "/cart", &format!("/documents/{}", invoice.expect("an invoice"))] {
        let page = stranger.opens(&format!("{old_link}{rest}")).await;
        assert_lacks(&page.has_status(410).has_text(&["This link has been replaced"]).text, &PERSONAL);
    }
    stranger.posts(&format!("{old_link}/withdraw"), &[]).await.has_status(410);
    assert_lacks(&stranger.get(&format!("/api/v1{old_link}")).await.has_status(200).text, &PERSONAL);
    assert_eq!(stranger.get(&format!("/api/v1{new_link}")).await.string("/customer/email"), NEW);

    // The second address was wrong too.
    correct(&service, &order, &[("email", "kaya@example.org")]).await;
    stranger.opens(&new_link).await.has_status(410);
}

#[tokio::test]
async fn the_browser_that_ordered_still_opens_the_old_link() {
    let service = Service::start_with(small_shop()).await;
    let member = service.shop.customer();
    let account = [("email", NEW), ("password", "correct horse")];
    tests::desk::sends_from(&member, "/sign-up", "/sign-up", &account).await.has_status(303);
    let bought = api_order(&member, 201, &serde_json::json!({"name": "Elif", "email": OLD})).await;
    let order = PlacedOrder::from_link(&service, &format!("/orders/{}", bought.string("/uuid"))).await;
    correct(&service, &order.desk, &[("name", "Elif"), ("email", NEW)]).await;
    member.opens(&order.link).await.has_status(200).has_text(&[NEW]);
    service.shop.customer().opens(&order.link).await.has_status(410);
}

#[tokio::test]
async fn an_edit_and_an_erasure_reach_both_parts_of_a_split_order() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let first = orders_for(&service, "elif", &[LEDGER, BADGER], &BY_POST).await;
    let second = split(&service, &first).await;
    let old_link = link_in_mail(&service, OLD, "This is the rest of order").await;

    correct(&service, &first, &with_email(NEW, "Ring 2")).await;
    service.desk.opens(&second).await.has_text(&[NEW, "Ring 2"]);
    service.shop.customer().opens(&old_link).await.has_status(410);
    service.mail(NEW, "This is the rest of order").await;
    correct(&service, &second, &with_email(NEW, "Ring 3")).await;
    service.desk.opens(&first).await.has_text(&["Ring 3"]);

    service.desk.opens(&format!("{second}/erase")).await.has_text(&["This order was split", "also be erased from A1"]);
    service.submits(&format!("{second}/erase"), &[]).await;
    for order in [first, second] {
        assert_lacks(&service.desk.opens(&order).await.has_status(200).text, &[NEW, "Ring 3"]);
    }
}

#[tokio::test]
async fn the_old_link_does_not_lead_to_a_part_that_is_split_off_later() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let first = orders_for(&service, "elif", &[LEDGER, BADGER], &BY_POST).await;
    let old_link = link_in_mail(&service, OLD, "/orders/").await;
    correct(&service, &first, &with_email(NEW, "Weg 1")).await;
    split(&service, &first).await;

    let first_id: uuid::Uuid = old_link["/orders/".len()..].parse().expect("an id");
    let derived_link = format!("/orders/{}", uuid::Uuid::new_v5(&first_id, b"split"));
    let new_link = link_in_mail(&service, NEW, "This is the rest of order").await;
    service.shop.customer().opens(&derived_link).await.has_status(410);
    service.shop.customer().opens(&new_link).await.has_status(200);
}
