//! The desk's frame, and the accessibility of all its pages.

use crate::goes_to_the_desk;
use crate::pages::assert_pages_accessible;
use tests::busy_desk::BusyDesk;
use tests::{Cluster, Driver, Engine};

#[tokio::test]
async fn no_page_of_the_desk_breaks_a_rule_of_accessibility_with_chromium() {
    let driver = Driver::new(Engine::Chromium);
    let busy = BusyDesk::start(Cluster::builder().all_samples()).await.with_online_orders().await;
    let browser = driver.browser().await;
    goes_to_the_desk(&browser, &busy.service.shop).await;
    browser.says("[data-badge=orders]:not([hidden])", "2 to pack").await;
    browser.writes("/").await;
    browser.wait_for_focus("#desk-search").await;
    // German has the longer words.
    browser.clicks(".languages [value=de]").await;
    browser.says("h1", "Heute").await;
    assert_pages_accessible(&browser, &busy.service.shop, &busy.pages().await).await;
}
