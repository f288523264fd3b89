//! Staff start a sale and make a code, and a customer uses both.

use crate::goes_to_the_desk;
use crate::shopping::fills_in;
use tests::discounts::FREE_PRICES;
use tests::service::Service;
use tests::{Driver, Engine};

#[tokio::test]
async fn a_sale_and_a_code_reach_the_checkout_with_chromium() {
    let (service, driver) = (Service::start().await, Driver::new(Engine::Chromium));
    service.submits("/desk/settings", &[FREE_PRICES]).await;
    let (browser, url) = (driver.browser().await, service.shop.url("frontend"));
    goes_to_the_desk(&browser, &service.shop).await;
    browser.opens(&format!("{url}/desk/books")).await;
    browser.clicks("[name=book-2]").await;
    browser.clicks("button[value=sale]").await;
    browser.types("#percent", "20").await;
    browser.clicks("button[value=preview]").await;
    browser.wait_for_text("Nothing is saved yet").await;
    browser.assert_accessible("sale-preview").await;
    browser.clicks("button[value=save]").await;
    browser.wait_for_text("The sale is saved for 1 book").await;

    browser.opens(&format!("{url}/desk/discounts/code")).await;
    browser.types("#name", "news10").await;
    browser.types("#value", "10").await;
    browser.clicks("main .primary").await;
    browser.wait_for_text("The code NEWS10 is saved").await;
    browser.assert_accessible("discounts").await;

    browser.opens(&format!("{url}/checkout?book=1&quantity=1")).await;
    browser.wait_for_script().await;
    fills_in(&browser).await;
    // Enter applies the code, and orders nothing.
    browser.types("#code", "news10\u{e007}").await;
    browser.says("#about-code small", "Code NEWS10 applied: 10% off.").await;
    browser.says("#to-pay dd", "€9.63").await;
    let is_below = "const box = (id) => document.getElementById(id).getBoundingClientRect();
        return box('sums').bottom <= box('order').top;";
    assert_eq!(browser.runs_sync(is_below, &[]).await, true);
    browser.assert_accessible("checkout-with-code").await;
    browser.clicks("#order").await;
    browser.wait_for_text("Saved with code NEWS10").await;
    assert_eq!(browser.errors().await, [""; 0]);
}
