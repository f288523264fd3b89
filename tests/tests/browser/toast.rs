//! "Add to basket" without leaving the page: its message, undo, and no double execution.

use crate::shop;
use serde_json::{Value, json};
use std::time::Duration;
use tests::{Engine, Key};

in_each_browser! {
    a_book_is_put_into_the_cart_and_taken_out_again_on_the_page_that_it_was_found_on,
    a_double_click_is_one_copy,
    a_book_that_cannot_be_put_into_the_cart_from_its_page_opens_the_cart_which_says_why,
    what_was_done_although_its_answer_got_lost_is_not_done_again,
}

/// Time limit until the search index has all books.
const TIMEOUT: Duration = Duration::from_secs(20);

async fn a_book_is_put_into_the_cart_and_taken_out_again_on_the_page_that_it_was_found_on(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    shop.wait_for_search_index(TIMEOUT).await;
    let page = format!("{url}/find?q=dubliners");
    browser.opens(&page).await;
    browser.clicks(".card .add").await;
    browser.says(".toast p", "Dubliners: Added to your basket.").await;
    browser.says(".top .count", "1 in your basket").await;
    browser.keeps_picture("toast").await;
    browser.walks_to(".toast button").await;
    browser.presses(Key::Enter).await;
    browser.says(".toast p", "Dubliners: Removed from your basket.").await;
    browser.wait_for_focus(".toast a").await;
    browser.shows(".top .count", &[]).await;
    browser.clicks(".toast button").await;
    browser.says(".top .count", "1 in your basket").await;
    assert_eq!(browser.address().await, page);
    browser.opens(&format!("{url}/books/11")).await;
    browser.types("[name=quantity]", "2").await;
    browser.clicks(".buy [name=item]").await;
    browser.says(".top .count", "3 in your basket").await;
    browser.clicks(".toast button").await;
    browser.says(".toast p", "Dubliners: Quantity updated.").await;
    browser.says(".top .count", "1 in your basket").await;
    browser.clicks(".toast a").await;
    browser.says(".total span", "Subtotal (1 item)").await;
    assert_eq!(browser.errors().await, [""; 0]);
}

async fn a_double_click_is_one_copy(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    browser.opens(&format!("{url}/books/11")).await;
    browser.says(".buy .now", "Buy now").await;
    let clicks = "
        while (document.readyState !== 'complete') await new Promise(requestAnimationFrame);
        const { fetch } = window;
        let asked = 0;
        window.fetch = (...given) => (asked += 1, fetch(...given));
        const button = document.querySelector('.buy [name=item]');
        button.click();
        button.click();
        while (!document.querySelector('.toast p')) await new Promise(requestAnimationFrame);
        button.click();
        return asked;";
    assert_eq!(browser.runs(clicks, &[]).await, json!(1));
    browser.clicks(".toast a").await;
    browser.says(".total span", "Subtotal (1 item)").await;
}

async fn a_book_that_cannot_be_put_into_the_cart_from_its_page_opens_the_cart_which_says_why(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    // This page is not updated; the page of a book would be.
    browser.opens(&format!("{url}/topics/ghost%20stories")).await;
    shop.customer().buys(6, 1).await.expect("sold");
    browser.clicks(".add[value='6']").await;
    browser.says("h1", "Your basket").await;
    let notice = browser.texts(".notice").await.concat();
    assert!(notice.ends_with("Sorry, the last copy has just been sold."), "{notice}");
}

async fn what_was_done_although_its_answer_got_lost_is_not_done_again(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    browser.opens(&format!("{url}/books/11")).await;
    let loses = "const { fetch } = window; window.fetch = async (...given) => { await fetch(...given); throw 0; };";
    browser.runs(loses, &[]).await;
    browser.clicks(".buy [name=item]").await;
    browser.says("h1", "Your basket").await;
    browser.says(".total span", "Subtotal (1 item)").await;
}

#[tokio::test]
async fn toasts_and_suggestions_break_no_rule_of_accessibility_with_chromium() {
    let (shop, driver) = shop(Engine::Chromium).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    shop.wait_for_search_index(TIMEOUT).await;
    browser.opens(&url).await;
    browser.clicks(".card .add").await;
    browser.says(".top .count", "1 in your basket").await;
    browser.assert_accessible("toast-shown").await;
    browser.types("#q", "Moby").await;
    browser.says("#suggestions li .title", "Moby-Dick; or, The Whale").await;
    browser.presses(Key::Down).await;
    browser.assert_accessible("suggestions-open").await;
    let open = browser.runs("return !document.querySelector('#suggestions').hidden", &[]).await;
    assert_eq!(open, Value::Bool(true), "the suggestions closed during the check");
}
