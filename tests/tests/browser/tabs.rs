//! Live updates in more tabs than a browser has connections, and after the shop has refused them.

use crate::{goes_to_the_desk, shop};
use serde_json::json;
use tests::Engine;

in_each_browser! {
    a_book_opens_in_an_eighth_tab_too_and_the_first_one_says_what_happened_meanwhile,
    a_page_that_is_refused_its_news_asks_again,
    an_open_desk_asks_to_sign_in_again_after_a_sign_out_elsewhere,
}

async fn a_book_opens_in_an_eighth_tab_too_and_the_first_one_says_what_happened_meanwhile(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let driver = driver.whole_browsers();
    let browser = driver.browser().await;
    let page = format!("{}/books/6", shop.url("frontend"));
    browser.opens(&page).await;
    let mut first = None;
    for _ in 1..8 {
        browser.says("#offer .stock", "Last copy").await;
        let (_, before) = browser.opens_tab().await;
        first.get_or_insert(before);
        browser.opens(&page).await;
    }
    shop.customer().buys(6, 1).await.expect("sold");
    browser.says("#offer .stock", "Sold out").await;
    browser.goes_to(&first.expect("a tab")).await;
    browser.says("#offer .stock", "Sold out").await;
}

async fn a_page_that_is_refused_its_news_asks_again(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let browser = driver.browser().await;
    browser.opens(&format!("{}/books/6", shop.url("frontend"))).await;
    browser.says("#offer .stock", "Last copy").await;
    let refused = "
        const Source = EventSource;
        const refused = new Promise((is) => {
            window.EventSource = function () {
                window.EventSource = Source;
                const source = new Source('/nothing/here');
                source.addEventListener('error', () => is(source.readyState));
                return source;
            };
        });
        document.dispatchEvent(new Event('visibilitychange'));
        return refused;";
    assert_eq!(browser.runs(refused, &[]).await, json!(2), "the refused event stream is closed");
    shop.customer().buys(6, 1).await.expect("sold");
    browser.says("#offer .stock", "Sold out").await;
}

async fn an_open_desk_asks_to_sign_in_again_after_a_sign_out_elsewhere(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let driver = driver.whole_browsers();
    let browser = driver.browser().await;
    goes_to_the_desk(&browser, &shop).await;
    browser.clicks(".side a[href='/desk']").await;
    browser.says("#live", "Live.").await;
    let (_, desk) = browser.opens_tab().await;
    browser.opens(&format!("{}/desk/changes", shop.url("frontend"))).await;
    browser.clicks(".bar button").await;
    browser.says("h1", "Sign in to the desk").await;
    browser.goes_to(&desk).await;
    browser.says("#live", "This page is out of date because you’ve been signed out. Sign in again").await;
    browser.clicks("#live a").await;
    browser.says("h1", "Sign in to the desk").await;
}
