//! The pages of one order, on a phone and by keyboard.

use crate::goes_to_the_desk;
use serde_json::json;
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder, address};
use tests::{Driver, Engine, Key};

/// Whether the page fits the window's width, and its red button is on the first screen.
const FITS: &str = "
    const { scrollWidth, clientWidth } = document.documentElement;
    return scrollWidth <= clientWidth && document.querySelector('main .primary').getBoundingClientRect().bottom + scrollY < 800";

#[tokio::test]
async fn a_scanner_ships_a_parcel_on_a_phone_without_scripts_with_chromium() {
    let driver = Driver::new(Engine::Chromium);
    let service = Service::start().await;
    let order = PlacedOrder::place(&service, &[(1, 2), (2, 1)], Some(address("10115", "DE"))).await;
    let browser = driver.without_script().await;
    browser.resize(360, 800).await;
    goes_to_the_desk(&browser, &service.shop).await;
    browser.opens(&format!("{}{}", service.shop.url("frontend"), order.desk)).await;
    assert_eq!(browser.runs_sync(FITS, &[]).await, json!(true));

    browser.walks_to(".next-action .primary").await;
    browser.sends(Key::Enter).await;
    browser.says("#why", "The order has been marked as packed.").await;
    assert_eq!(browser.runs_sync(FITS, &[]).await, json!(true));
    browser.keeps_picture("desk-order-to-ship").await;

    browser.walks_to("[name=carrier]").await;
    browser.writes("DHL").await;
    browser.walks_to("[name=tracking]").await;
    browser.writes("00340434161094042557").await;
    browser.sends(Key::Enter).await;
    browser.says("#why", "The order has been marked as shipped. The customer will be notified by email.").await;
    service.mail(EMAIL, "Tracking number: DHL 00340434161094042557").await;
}
