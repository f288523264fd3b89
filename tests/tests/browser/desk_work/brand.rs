//! The shop's appearance.

use crate::{goes_to_the_desk, shop};
use serde_json::json;
use tests::{Engine, repository};

#[tokio::test]
async fn a_logo_and_a_pale_accent_keep_pages_readable_with_chromium() {
    let (shop, driver) = shop(Engine::Chromium).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    goes_to_the_desk(&browser, &shop).await;
    browser.opens(&format!("{url}/desk/settings/appearance")).await;
    browser.chooses("#logo-file", &repository().join("tests/data/logo-wide.png")).await;
    browser.clicks("#logo footer .push").await;
    browser.says("#logo .notice", "Saved. See it in the shop").await;
    browser.runs("document.querySelector('#accent').value = '#ffe14d'", &[]).await;
    browser.clicks("#colour footer .push").await;
    browser.says("#colour .notice", "Saved. See it in the shop").await;
    browser.types("#pick-query", "the").await;
    browser.clicks(".pick-search button").await;
    browser.clicks("button[name=add]").await;
    browser.says("#picks .notice", "Saved. See it in the shop").await;

    let state = "const logo = document.querySelector('.logo');
        await logo.decode();
        const accent = getComputedStyle(document.documentElement).getPropertyValue('--red');
        return [logo.naturalWidth > 0, accent.includes('#ffe14d')];";
    for path in ["/desk/settings/appearance", "/", "/about", "/checkout?book=1"] {
        browser.opens(&format!("{url}{path}")).await;
        assert_eq!(browser.runs(state, &[]).await, json!([true, true]), "{path}");
        browser.assert_accessible(&format!("brand{path}")).await;
    }
    assert_eq!(browser.errors().await, [""; 0]);
}
