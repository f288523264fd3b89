//! Buying with a cart: a complete purchase without scripts, and accessibility of every state of the cart, the checkout and
//! the account. Pages without such states are in `pages`.

use crate::{Way, puts_in_cart, shop};
use std::time::Duration;
use tests::service::Service;
use tests::{Browser, Cluster, Driver, Engine};

in_each_browser! {
    without_a_script_a_guest_finds_puts_aside_checks_out_and_sees_the_order_again,
    no_state_of_cart_checkout_or_account_breaks_a_rule_of_accessibility,
    a_title_in_two_merged_carts_is_explained_without_a_script,
    on_a_phone_a_reader_goes_to_the_next_volume_and_orders_its_hardback,
}

/// Fills in the customer's details at the checkout.
pub(crate) async fn fills_in(browser: &Browser<'_>) {
    browser.types("#name", "Ada Lovelace").await;
    browser.types("#email", "ada@example.org").await;
}

/// Presses "Buy now" on the open page of a book, and orders at the checkout.
pub(crate) async fn buys_now(browser: &Browser<'_>) {
    browser.clicks(".buy .now").await;
    fills_in(browser).await;
    browser.clicks("#order").await;
}

async fn on_a_phone_a_reader_goes_to_the_next_volume_and_orders_its_hardback(engine: Engine) {
    let stock = "id,title,series,volume,authors,format,price,units\n\
        1,Low Tide,Harbour,3,Ann Lee,paperback,9,5\n\
        2,High Tide,Harbour,4,Ann Lee,paperback,9,5\n\
        3,High Tide,Harbour,4,Ann Lee,hardback,19,5\n\
        4,Moor,,,Ann Lee,paperback,7,5\n";
    let driver = Driver::new(engine);
    let service = Service::start_with_settings(Cluster::builder(), stock, &[("delivery", "")]).await;
    service.shop.wait_for_search_index(Duration::from_mins(1)).await;
    let (browser, url) = (driver.browser().await, service.shop.url("frontend"));
    for (path, state) in [
        ("/series/Harbour", "series"),
        ("/authors/Ann%20Lee", "author"),
        ("/find?q=qqqq", "ask-us"),
        ("/books/2", "formats"),
    ] {
        browser.opens(&format!("{url}{path}")).await;
        browser.assert_accessible(state).await;
    }
    browser.resize(390, 844).await;
    browser.opens(&format!("{url}/books/1")).await;
    browser.says(".series", "Harbour, book 3").await;
    browser.clicks("[aria-labelledby=series] .card:nth-child(2) a").await;
    browser.says(".series", "Harbour, book 4").await;
    browser.shows(".formats span", &["Paperback", "Hardback"]).await;
    browser.clicks(".formats a:last-child").await;
    browser.says(".offer .price", "€19.00").await;
    buys_now(&browser).await;
    browser.says(".stamp", "Ordered").await;
    browser.wait_for_text("High Tide (Hardback)").await;
}

async fn without_a_script_a_guest_finds_puts_aside_checks_out_and_sees_the_order_again(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.without_script().await, shop.url("frontend"));
    browser.opens(&format!("{url}/topics/novels")).await;
    browser.clicks(".card .add").await;
    browser.says("h1", "Your basket").await;
    browser.clicks(".notice a").await;
    browser.says("h1", "novels").await;
    browser.opens(&format!("{url}/books/1")).await;
    browser.types("input[name=quantity]", "2").await;
    browser.clicks(".buy [name=item]").await;
    browser.says(".top .count", "3 in your basket").await;
    browser.clicks(".row:first-child .quiet").await;
    browser.says(".top .count", "1 in your basket").await;
    assert!(browser.has_focus(".notice").await, "the focus is on the message about the change");
    browser.clicks(".notice button").await;
    browser.says(".total span", "Subtotal (3 items)").await;
    browser.types("#quantity-1", "1").await;
    browser.clicks(".row:first-child .small").await;
    browser.says(".total span", "Subtotal (2 items)").await;
    assert!(browser.has_focus(".notice").await, "the focus is on the message about the change");
    browser.types("#quantity-1", "3").await;
    browser.clicks("main [name=next]").await;
    browser.says("h1", "Checkout").await;
    browser.says(".sums dt", "4 items").await;
    fills_in(&browser).await;
    browser.clicks("#order").await;
    browser.says(".stamp", "Ordered").await;
    let order = browser.address().await;
    browser.clicks(".after a[href='/orders']").await;
    browser.says("h1", "Your orders").await;
    browser.clicks(".orders a").await;
    browser.says(".stamp", "Ordered").await;
    assert_eq!(browser.address().await, order.trim_end_matches("?found=1"));
}

async fn no_state_of_cart_checkout_or_account_breaks_a_rule_of_accessibility(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    browser.opens(&format!("{url}/books/1")).await;
    puts_in_cart(&browser, Way::WithScript).await;
    // This is the message for browsers without scripts.
    browser.opens(&format!("{url}/cart?added=1&from=%2Fbooks%2F1")).await;
    browser.says(".notice a", "Continue shopping").await;
    browser.assert_accessible("cart-added").await;
    browser.types("#quantity-1", "50").await;
    browser.clicks(".row .small").await;
    browser.says(".total span", "Subtotal (50 items)").await;
    browser.assert_accessible("cart-short").await;
    browser.opens(&format!("{url}/checkout")).await;
    fills_in(&browser).await;
    browser.clicks("#order").await;
    browser.says("#trouble", "We don’t have enough copies of one book, so we haven’t placed your order").await;
    browser.assert_error_summary().await;
    browser.assert_accessible("checkout-short").await;
    browser.clicks("#mend-1").await;
    browser.says("#order", "Place order (€200.00 to pay)").await;
    browser.assert_accessible("checkout").await;
    browser.clicks("main button[value='sign-in']").await;
    browser.types("#email", "ada@example.org").await;
    browser.types("#password", "battery staple").await;
    browser.clicks(".ask button").await;
    browser.says("#errors", "Please check the details").await;
    browser.assert_error_summary().await;
    browser.assert_accessible("sign-in-wrong").await;
    browser.clicks(".slip a[href^='/sign-up']").await;
    browser.says("h1", "Create an account").await;
    browser.assert_accessible("sign-up").await;
    browser.types("#email", "ada@example.org").await;
    browser.types("#password", "correct horse").await;
    browser.clicks(".ask button").await;
    browser.says("h1", "Checkout").await;
    browser.assert_accessible("checkout-joined").await;
    fills_in(&browser).await;
    browser.clicks("#order").await;
    browser.says(".stamp", "Ordered").await;
    browser.assert_accessible("order-of-member").await;
    for (path, heading) in [("/orders", "Your orders"), ("/account", "Your account")] {
        browser.opens(&format!("{url}{path}")).await;
        browser.says("h1", heading).await;
        browser.assert_accessible(path.trim_start_matches('/')).await;
    }
    browser.clicks("#password summary").await;
    browser.types("#old", "wrong horse").await;
    browser.types("#new", "battery staple").await;
    browser.clicks(".ask button").await;
    browser.says("#errors", "Please check the details").await;
    browser.assert_error_summary().await;
    browser.assert_accessible("account-wrong").await;
}

async fn a_title_in_two_merged_carts_is_explained_without_a_script(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let (browser, url) = (driver.without_script().await, shop.url("frontend"));
    let puts_in = async |copies: &str| {
        browser.opens(&format!("{url}/books/1")).await;
        browser.types("[name=quantity]", copies).await;
        browser.clicks(".buy [name=item]").await;
        browser.says("h1", "Your basket").await;
    };
    let start = async |page: &str| {
        browser.opens(&format!("{url}{page}")).await;
        browser.types("#email", "ada@example.org").await;
        browser.types("#password", "correct horse").await;
        browser.clicks(".ask button").await;
    };
    start("/sign-up").await;
    browser.says("h1", "Your account").await;
    puts_in("3").await;
    browser.opens(&format!("{url}/account")).await;
    browser.clicks("form[action='/sign-out'] button").await;
    browser.says("h1", "Sign in").await;
    puts_in("2").await;
    start("/sign-in").await;
    browser.says("h1", "Your basket").await;
    let title = "How to get a good grade in 677 in 20 minutes a day.";
    let merge_notice = format!("{title}: You added 2 as a guest and had 3 in your account, so you now have 5.");
    browser.says(".notice li", &merge_notice).await;
    browser.keeps_picture("cart-met").await;
    assert_message_not_repeated(&browser, &url).await;
}

/// Checks that a message is not repeated for another cart, nor for this one after a change.
async fn assert_message_not_repeated(browser: &Browser<'_>, url: &str) {
    browser.types("#quantity-1", "4").await;
    browser.clicks(".row .small").await;
    browser.says(".total span", "Subtotal (4 items)").await;
    browser.opens(&format!("{url}/cart?joined=1-2-3")).await;
    browser.says("h1", "Your basket").await;
    assert_eq!(browser.texts(".notice li").await, [""; 0]);
}
