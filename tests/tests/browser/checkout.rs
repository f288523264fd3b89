//! The checkout follows the customer's choices, also with a slow or failing connection, and each of its states is accessible.

use crate::pages::assert_pages_accessible;
use crate::shopping::fills_in;
use serde_json::{Value, json};
use tests::service::Service;
use tests::{Browser, Driver, Engine, HoldingProxy};

const CHECKOUT: &str = "/checkout?book=1&quantity=1";

/// Starts a shop that adds tax, and delivers to Germany, Hong Kong and the United States.
async fn start_shop() -> Service {
    let service = Service::start().await;
    let settings = [("delivery", "DE 3.90\nHK 20\nUS 10"), ("vat", "DE 7\nUS-IL 6.25"), ("tax_mode", "added")];
    service.submits("/desk/settings", &settings).await;
    service
}

async fn value_of(browser: &Browser<'_>, id: &str) -> Value {
    browser.runs_sync("return document.getElementById(arguments[0])?.value ?? null", &[json!(id)]).await
}

#[tokio::test]
async fn the_page_follows_choices_over_a_slow_or_failing_connection_with_chromium() {
    let (service, driver) = (start_shop().await, Driver::new(Engine::Chromium));
    let proxy = HoldingProxy::start(&service.shop.url("frontend"), &["POST /checkout?"]).await;
    let browser = driver.browser().await;
    browser.opens(&format!("{}{CHECKOUT}", proxy.url())).await;
    browser.wait_for_script().await;
    // The proxy is to see only the requests for a new total.
    let skip_drafts =
        "const send = fetch; fetch = (to, how) => how.body.has('exit') ? Promise.reject() : send(to, how)";
    browser.runs_sync(skip_drafts, &[]).await;
    fills_in(&browser).await;

    // The customer chooses again and types on, before either response has come.
    browser.clicks("#handover [value=delivery]").await;
    let outdated = proxy.next_request().await;
    browser.clicks("#country [value=HK]").await;
    let latest = proxy.next_request().await;
    browser.types("#street", "1 Sample").await;
    latest.release();
    browser.says("#news", "Total: €30.70.").await;
    outdated.release();
    browser.wait_for_focus("#street").await;
    browser.writes(" Road").await;
    assert_eq!(value_of(&browser, "street").await, "1 Sample Road");
    assert_eq!(value_of(&browser, "postal_code").await, Value::Null, "Hong Kong has none");
    browser.says("#to-pay dd", "€30.70").await;
    browser.says("#delivery-price", "€20.00").await;
    browser.says("#payment .option:has(:checked) b", "By invoice").await;

    // Without a response, the button keeps its total, and the shop does not take the order at another.
    browser.cdp("Network.enable", json!({})).await;
    browser.cdp("Network.setBlockedURLs", json!({"urls": ["*/checkout?*"]})).await;
    browser.clicks("#country [value=DE]").await;
    let failure = "We couldn’t update your total. If it has changed, we’ll show you before your order is placed.";
    browser.says("#news.warning", failure).await;
    browser.says("#to-pay dd", "€30.70").await;
    browser.cdp("Network.setBlockedURLs", json!({"urls": []})).await;
    browser.types("#city", "Berlin").await;
    futures::join!(browser.clicks("#order"), async { proxy.next_request().await.release() });
    browser
        .shows(
            ".notice li",
            &["Please fill in “Postal code”.", "The total is now €15.62. Nothing has been ordered yet."],
        )
        .await;
}

#[tokio::test]
async fn no_state_of_the_checkout_breaks_a_rule_of_accessibility_with_chromium() {
    let (service, driver) = (start_shop().await, Driver::new(Engine::Chromium));
    let browser = driver.browser().await;
    let pages = ["/books/1", "/shop/shipping"].map(str::to_owned).into();
    assert_pages_accessible(&browser, &service.shop, &pages).await;
    browser.opens(&format!("{}{CHECKOUT}", service.shop.url("frontend"))).await;
    browser.wait_for_script().await;
    fills_in(&browser).await;
    for selector in ["#handover [value=delivery]", "#is_gift", "#billing", "summary", "#country [value=US]"] {
        browser.clicks(selector).await;
    }
    browser.says("#order", "Show total").await;
    browser.assert_accessible("checkout-without-state").await;

    browser.clicks("#order").await;
    browser.says("#trouble", "Please check the details").await;
    browser.assert_error_summary().await;
    browser.assert_accessible("checkout-errors").await;

    browser.wait_for_script().await;
    browser.clicks("#billing").await;
    for (field, text) in [("#street", "1 Sample Road"), ("#city", "Springfield"), ("#postal_code", "62701")] {
        browser.types(field, text).await;
    }
    browser.clicks("#region [value=IL]").await;
    browser.says("#to-pay dd", "€21.99").await;
    service.submits("/desk/settings", &[("delivery", "US 12")]).await;
    browser.clicks("#order").await;
    browser.says("#trouble", "Please check your order again").await;
    browser.assert_error_summary().await;
    browser.assert_accessible("checkout-new-total").await;
}
