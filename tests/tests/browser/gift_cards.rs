//! Staff issue a gift card, and a customer pays with it.

use crate::goes_to_the_desk;
use crate::shopping::fills_in;
use tests::service::Service;
use tests::{Driver, Engine};

#[tokio::test]
async fn a_new_card_pays_at_the_checkout_with_chromium() {
    let (service, driver) = (Service::start().await, Driver::new(Engine::Chromium));
    service.submits("/desk/settings", &[("collection_payments", "on-receipt in-advance")]).await;
    service.submits("/desk/gift-cards", &[("what", "sell-online"), ("amounts", "10 25 50")]).await;
    let (browser, url) = (driver.browser().await, service.shop.url("frontend"));
    goes_to_the_desk(&browser, &service.shop).await;
    browser.opens(&format!("{url}/desk/gift-cards")).await;
    browser.assert_accessible("desk-gift-cards").await;
    browser.types("#amount", "25\u{e007}").await;
    browser.wait_for_text("You’ve issued a card for €25.00").await;
    browser.assert_accessible("desk-gift-card").await;
    browser.clicks("main .primary").await;
    browser.wait_for_text("It doesn’t expire").await;
    browser.assert_accessible("printed-gift-card").await;
    let logo_width = browser.runs_sync("return document.querySelector('.brand svg').clientWidth;", &[]).await;
    assert_eq!(logo_width, 30, "the style of the barcode must not widen the logo");
    let code = browser.runs_sync("return document.getElementById('card-code').textContent;", &[]).await;
    let code = code.as_str().expect("a code");

    browser.opens(&format!("{url}/checkout?book=1&quantity=1")).await;
    browser.wait_for_script().await;
    fills_in(&browser).await;
    // Enter applies the card, and orders nothing.
    browser.types("#code", &format!("{code}\u{e007}")).await;
    browser.wait_for_text("€14.30 will stay on the card").await;
    browser.assert_accessible("checkout-with-gift-card").await;
    browser.clicks("#order").await;
    browser.wait_for_text("You paid €10.70 with your gift card").await;

    browser.opens(&format!("{url}/gift-cards")).await;
    browser.types("#gift_card", &format!("{code}\u{e007}")).await;
    browser.wait_for_text("has €14.30 left").await;
    browser.assert_accessible("gift-cards").await;
    assert_eq!(browser.errors().await, [""; 0]);
}
