//! Customers order single copies while a catalog has crashed.

use crate::{Way, puts_in_cart};
use reqwest::Method;
use serde_json::json;
use std::time::Duration;
use tests::service::{Service, TASK_TIMEOUT};
use tests::trade::PlacedOrder;
use tests::{Answer, ApiClient, Browser, Cluster, Driver, Engine, seed, wait_until};

/// Starts a shop with single copies. Returns it with the books of catalogA and those of catalogB.
async fn start_shop() -> (Service, [Vec<u32>; 2]) {
    let stock = seed::books((1..=40).map(|item| (item, 1)));
    let service = Service::start_with_stock(Cluster::pairs().carts(1).in_files(), &stock).await;
    let shop = &service.shop;
    let home =
        |item: &u32| placement::home::home_among(&domain::ItemId(*item).key(), ["catalogA", "catalogB"], |name| *name);
    let (of_a, of_b): (Vec<u32>, Vec<u32>) = (1..=40).partition(|item| home(item) == Some("catalogA"));
    wait_until(Duration::from_secs(20), "each copy is at its home", async || {
        let held = shop.get("catalogB", "/readyz").await.integer("/detail/units_held");
        if held == of_b.len() as u64 { Ok(()) } else { Err(held.to_string()) }
    })
    .await;
    (service, [of_a, of_b])
}

async fn fill_basket(browser: &Browser<'_>, shop: &Cluster, items: [u32; 2]) {
    for item in items {
        browser.opens(&format!("{}/books/{item}", shop.url("frontend"))).await;
        puts_in_cart(browser, Way::WithoutScript).await;
    }
}

async fn open_checkout(browser: &Browser<'_>, shop: &Cluster, email: &str) {
    browser.opens(&format!("{}/checkout", shop.url("frontend"))).await;
    browser.types("#name", "Ada Lovelace").await;
    browser.types("#email", email).await;
}

async fn place_order(browser: &Browser<'_>, service: &Service) -> PlacedOrder {
    browser.clicks("#order").await;
    browser.wait_for_text("Awaiting confirmation").await;
    let address = browser.address().await;
    PlacedOrder::from_link(service, address.trim_start_matches(&service.shop.url("frontend"))).await
}

#[tokio::test]
async fn ten_orders_wait_for_a_killed_catalog_and_are_confirmed_with_chromium() {
    let ((service, [of_a, of_b]), driver) = (start_shop().await, Driver::new(Engine::Chromium));
    let (shop, browser) = (&service.shop, driver.without_script().await);
    let email = |nth: usize| format!("reader{nth}@example.org");

    // The outage begins while the first customer's form is open.
    fill_basket(&browser, shop, [of_a[0], of_b[0]]).await;
    open_checkout(&browser, shop, &email(0)).await;
    shop.kill("catalogB").await;
    browser.clicks("#order").await;
    browser.wait_for_text("Nothing has been ordered yet, because we can’t confirm everything").await;
    let mut orders = vec![place_order(&browser, &service).await];
    for nth in 1..10 {
        fill_basket(&browser, shop, [of_a[nth], of_b[nth]]).await;
        browser.wait_for_text("We can’t confirm the last copy of").await;
        open_checkout(&browser, shop, &email(nth)).await;
        orders.push(place_order(&browser, &service).await);
    }
    service.desk.wait_for_text("/desk/today", &["10 orders are waiting for the catalog"]).await;
    service.desk.wait_for_text(&orders[0].desk, &["Awaiting confirmation", "don’t scan them under “Receive”"]).await;
    shop.customer().wait_for_text(&format!("/books/{}", of_b[0]), &["Sold out"]).await;
    let late = json!({"lines": [{"item": of_b[0], "quantity": 1, "wait": true}],
        "customer": {"name": "Ann Lee", "email": "late@example.org"}});
    tests::gift_cards::send_order(&shop.customer(), "late", &late).await.has_status(409);

    shop.restart("catalogB").await;
    shop.customer().buys(of_b[9], 1).await.expect_err("an order waits for this copy");
    let api = ApiClient::new(&service, "Packing", "manager").await;
    for (nth, order) in orders.iter().enumerate() {
        service.mail(&email(nth), "the books below are yours").await;
        api.post(&format!("/orders/{}/pack", order.short_number()), &json!({})).await.has_status(200);
    }
}

#[tokio::test]
async fn a_copy_that_the_other_half_has_sold_is_not_charged_with_chromium() {
    let ((service, [of_a, of_b]), driver) = (start_shop().await, Driver::new(Engine::Chromium));
    let (shop, browser) = (&service.shop, driver.without_script().await);
    // Only the B replicas know of this sale.
    shop.kill("catalogA").await;
    shop.kill("orderA").await;
    shop.operator().buys("orderB", of_b[0], 1, "other-half").await.expect("catalogB has the copy");
    shop.kill("catalogB").await;
    shop.kill("orderB").await;
    shop.restart("catalogA").await;
    shop.restart("orderA").await;
    shop.customer().wait_for_text(&format!("/books/{}", of_b[0]), &["To be confirmed"]).await;

    fill_basket(&browser, shop, [of_a[0], of_b[0]]).await;
    open_checkout(&browser, shop, "ada@example.org").await;
    let order = place_order(&browser, &service).await;
    shop.opens().await;

    service.mail("ada@example.org", "has been sold to someone else. You won’t have to pay for it.").await;
    let price = order.json["lines"].as_array().expect("lines").iter().find(|line| line["item"] == of_a[0]);
    let price = price.expect("the other book")["price_cents"].clone();
    let api = ApiClient::new(&service, "Packing", "manager").await;
    wait_until(TASK_TIMEOUT, "the rest can be packed", async || {
        let packed = api.post(&format!("/orders/{}/pack", order.short_number()), &json!({})).await;
        if packed.status == 200 { Ok(()) } else { Err(packed.to_string()) }
    })
    .await;
    let rest = Answer::to(shop.request(Method::GET, "frontend", &format!("/api/v1{}", order.link))).await;
    assert_eq!(rest.json()["total_cents"], price, "{rest}");
}
