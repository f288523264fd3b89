//! Accessibility of the pages that report errors.

use crate::{OFFLINE, SAVED, makes_list, puts, shop_with, wait_for_service_worker};
use config::Tier;
use futures::future::join_all;
use reqwest::Method;
use std::time::Duration;
use tests::{Answer, Cluster, Engine, wait_until};

/// Time limit until the rate limiter refuses a request.
const TIMEOUT: Duration = Duration::from_secs(20);

/// The heading of the page for a visitor with too many requests.
const SLOWER: &str = "Please wait a moment";

#[tokio::test]
async fn no_error_page_breaks_a_rule_of_accessibility_with_chromium() {
    let (shop, driver) = shop_with(Engine::Chromium, Cluster::builder().frontends(2)).await;
    let (browser, url) = (driver.browser().await, shop.url("frontend"));
    browser.opens(&format!("{url}/books/6")).await;
    browser.says("#offer .stock", "Last copy").await;
    shop.customer_at("frontendB").buys(6, 1).await.expect("sold");
    browser.says("#offer .stock", "Sold out").await;
    // The event has disabled the button.
    browser.runs("document.querySelector('form.buy').submit()", &[]).await;
    browser.says("#trouble", "We don’t have enough copies of one book").await;
    browser.assert_accessible("checkout-too-late").await;
    browser.opens(&format!("{url}/books/6")).await;
    browser.says("#offer .stock", "Sold out").await;
    browser.assert_accessible("book-sold-out").await;

    browser.opens(&format!("{url}/desk/sign-in")).await;
    browser.types("input[name=name]", "Ann").await;
    browser.types("input[name=token]", "a guess").await;
    browser.clicks("main button").await;
    let refused = "Incorrect name or password.";
    browser.says("#why", refused).await;
    browser.assert_accessible("desk-not-let-in").await;

    let list = makes_list(&browser, &shop, "On the train").await;
    wait_for_service_worker(&browser).await;
    browser.opens(&format!("{url}/books/1")).await;
    let comes = || Answer::to(shop.request(Method::POST, "frontend", "/api/v1/lists"));
    let crowd = async {
        loop {
            join_all((0..20).map(|_| comes())).await;
        }
    };
    let slowed = async {
        wait_until(TIMEOUT, "the rate limiter refuses a request", async || match comes().await.status {
            429 => Ok(()),
            status => Err(status.to_string()),
        })
        .await;
        let puts = "
            const form = document.querySelector('form.buy');
            const { formAction, name, value } = form.querySelector('[formaction]');
            form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
            form.action = formAction;
            form.submit();";
        // The browser's request may get the next free slot of the rate limiter, so it retries until it is refused.
        loop {
            browser.opens(&format!("{url}/books/1")).await;
            browser.runs(puts, &[]).await;
            let heading = wait_until(TIMEOUT, "an answer", async || {
                let shown = browser.texts("h1").await;
                let answers = |text: &String| [SLOWER, "Your basket"].contains(&text.as_str());
                shown.iter().find(|text| answers(text)).cloned().ok_or(format!("{shown:?}"))
            });
            if heading.await == SLOWER {
                break;
            }
        }
    };
    tokio::select! { () = crowd => (), () = slowed => () }
    browser.assert_accessible("slower").await;

    for catalog in shop.names(Tier::Catalog) {
        shop.kill(catalog).await;
    }
    browser.opens(&format!("{url}/find?q=love")).await;
    browser.says("h1", "We can’t show our books right now").await;
    browser.assert_accessible("no-catalog").await;
    browser.opens(&format!("{url}{list}")).await;
    browser.wait_for_script().await;
    browser.says("#status", SAVED).await;
    shop.kill("frontend").await;
    puts(&browser, "Something to eat").await;
    browser.says("#status", OFFLINE).await;
    browser.assert_accessible("list-offline").await;
}
