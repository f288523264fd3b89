//! Tests of the browser support itself, on which the other tests rely.

use crate::shop;
use serde_json::json;
use std::time::Duration;
use tests::{Browser, Driver, Engine, Scheme, wait_until};

in_each_browser! {
    a_browser_that_a_test_is_done_with_leaves_no_process_behind,
    a_page_is_as_dark_and_as_narrow_as_it_is_to_be,
    what_is_wrong_on_purpose_is_an_error_in_the_console,
}

async fn a_browser_that_a_test_is_done_with_leaves_no_process_behind(engine: Engine) {
    let driver = Driver::new(engine);
    let (one, other) = (driver.browser().await, driver.without_script().await);
    let there = driver.processes();
    assert!(there.len() >= 2, "{there:?}");
    drop((one, other));
    wait_until(Duration::from_secs(10), "all of them end", async || {
        let left = driver.processes();
        if left.is_empty() { Ok(()) } else { Err(left.join("\n")) }
    })
    .await;
}

async fn a_page_is_as_dark_and_as_narrow_as_it_is_to_be(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let browser = driver.browser().await;
    browser.opens(&format!("{}/about", shop.url("frontend"))).await;
    let shown = "return [matchMedia('(prefers-color-scheme: dark)').matches, innerWidth, innerHeight]";
    for (scheme, width) in [(Scheme::Light, 1000), (Scheme::Dark, 320), (Scheme::Light, 360)] {
        browser.set_scheme(scheme).await;
        browser.resize(width, 900).await;
        assert_eq!(browser.runs(shown, &[]).await, json!([scheme == Scheme::Dark, width, 900]));
    }
}

async fn what_is_wrong_on_purpose_is_an_error_in_the_console(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let browser = driver.browser().await;
    browser.opens(&format!("{}/about", shop.url("frontend"))).await;
    assert_eq!(browser.errors().await, [""; 0]);
    let is_reported = async |script: &str, what: &str| {
        browser.runs(script, &[]).await;
        wait_for_console_message(&browser, what).await;
    };
    is_reported("setTimeout(() => { throw new Error('on purpose'); })", "on purpose").await;
    is_reported("document.body.setAttribute('style', 'color: red')", "style").await;

    // Leaving a page ends its requests in this way. A stream that was about to open is not broken.
    browser.runs("window.stream = new EventSource('/books/1/events'); stop()", &[]).await;
    is_reported("setTimeout(() => { throw new Error('afterwards'); }, 200)", "afterwards").await;

    // Firefox may report this one twice.
    browser.runs("window.stream = new EventSource('/nowhere')", &[]).await;
    wait_until(Duration::from_secs(10), "a broken stream is in the console", async || {
        let errors = browser.errors().await;
        errors.iter().any(|error| error.contains("/nowhere")).then_some(()).ok_or_else(|| format!("{errors:?}"))
    })
    .await;
}

/// Waits until the console has exactly one message, which contains `what`.
async fn wait_for_console_message(browser: &Browser<'_>, what: &str) {
    wait_until(Duration::from_secs(10), "it is in the console", async || match &browser.errors().await[..] {
        [] => Err("nothing yet".to_owned()),
        [one] if one.contains(what) => Ok(()),
        other => panic!("{other:?}"),
    })
    .await;
}
