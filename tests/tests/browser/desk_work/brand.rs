//! The shop's appearance, and its own pages.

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
    browser.says("#logo .notice", "Saved. View in the shop").await;
    browser.runs("document.querySelector('#accent').value = '#ffe14d'", &[]).await;
    browser.clicks("#colour footer .push").await;
    browser.says("#colour .notice", "Saved. View in the shop").await;
    browser.chooses("#photo-file", &repository().join("tests/data/logo-square.jpg")).await;
    browser.clicks("#photo footer .push").await;
    browser.says("#photo .notice", "Saved. View in the shop").await;
    browser.opens(&format!("{url}/desk/pages/picks")).await;
    browser.types("#text", "What we **loved** this year.").await;
    browser.types("#book-query", "the").await;
    browser.clicks("button[value=find]").await;
    browser.clicks("button[value^='add:']").await;
    browser.types("textarea[name^=note-]", "Read it twice.").await;
    browser.clicks(".page-save button").await;
    browser.says("#editor > .notice", "Saved.").await;

    let state = "const logo = document.querySelector('.logo');
        await logo.decode();
        const accent = getComputedStyle(document.documentElement).getPropertyValue('--red');
        return [logo.naturalWidth > 0, accent.includes('#ffe14d')];";
    for path in
        ["/desk/settings/appearance", "/desk/pages/picks", "/", "/pages/staff-picks", "/about", "/checkout?book=1"]
    {
        browser.opens(&format!("{url}{path}")).await;
        assert_eq!(browser.runs(state, &[]).await, json!([true, true]), "{path}");
        browser.assert_accessible(&format!("brand{path}")).await;
    }
    assert_eq!(browser.errors().await, [""; 0]);
}
