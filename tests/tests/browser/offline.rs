//! Pages that a browser shows while the shop is out of reach, and pages that it must never store.

use crate::shopping::buys_now;
use crate::{makes_list, shop, wait_for_service_worker};
use serde_json::json;
use tests::Engine;

in_each_browser! {
    pages_that_were_seen_open_without_the_shop_and_others_say_what_can_be_done,
    links_to_private_pages_say_that_the_shop_is_offline,
    a_shop_that_hangs_is_answered_for_from_what_was_seen,
    private_pages_are_not_cached,
}

async fn pages_that_were_seen_open_without_the_shop_and_others_say_what_can_be_done(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let browser = driver.browser().await;
    let url = shop.url("frontend");
    browser.opens(&url).await;
    wait_for_service_worker(&browser).await;
    for path in ["/books/4", "/lists"] {
        browser.opens(&format!("{url}{path}")).await;
    }
    browser.opens(&format!("{url}/books/4")).await;
    let title = browser.texts("h1").await.remove(0);
    shop.kill("frontend").await;
    browser.reloads().await;
    browser.says("h1", &title).await;
    browser.opens(&format!("{url}/books/3")).await;
    browser.says("h1", "We can’t connect to the shop").await;
    browser.clicks("main a[href=\"/lists\"]").await;
    browser.says("h1", "Lists").await;
    shop.restart("frontend").await;
    browser.opens(&format!("{url}/books/3")).await;
    assert_ne!(browser.texts("h1").await, ["We can’t connect to the shop"]);
}

async fn links_to_private_pages_say_that_the_shop_is_offline(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let browser = driver.browser().await;
    let url = shop.url("frontend");
    browser.opens(&url).await;
    wait_for_service_worker(&browser).await;
    let to_read = format!("/lists/{}", "0".repeat(64));
    let paths = ["/cart", "/checkout", "/orders", "/sign-in", "/account", "/desk", &to_read];
    // Opening these pages must not store them.
    for path in paths {
        browser.opens(&format!("{url}{path}")).await;
        assert_ne!(browser.texts("h1").await, ["We can’t connect to the shop"], "{path}");
    }
    shop.kill("frontend").await;
    for path in paths {
        browser.opens(&format!("{url}{path}")).await;
        browser.says("h1", "We can’t connect to the shop").await;
    }
    shop.restart("frontend").await;
    browser.opens(&format!("{url}/cart")).await;
    browser.says("h1", "Your basket").await;
}

async fn a_shop_that_hangs_is_answered_for_from_what_was_seen(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let browser = driver.browser().await;
    let url = shop.url("frontend");
    browser.opens(&url).await;
    wait_for_service_worker(&browser).await;
    browser.opens(&format!("{url}/about")).await;
    shop.pause("frontend");
    let began = std::time::Instant::now();
    browser.reloads().await;
    let took = began.elapsed();
    browser.says("h1", "About us").await;
    shop.resume("frontend");
    println!("a page of a shop that hangs took {took:?}");
    assert!(took.as_secs() < 10, "{took:?}");
}

async fn private_pages_are_not_cached(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let driver = driver.whole_browsers();
    let browser = driver.browser().await;
    let url = shop.url("frontend");
    browser.opens(&url).await;
    wait_for_service_worker(&browser).await;
    let path = makes_list(&browser, &shop, "Secret").await;
    browser.opens(&format!("{url}/books/1")).await;
    buys_now(&browser).await;
    browser.says(".stamp", "Ordered").await;
    let order = browser.address().await;
    browser.runs("await fetch('/api/v1/cart')", &[]).await;
    let kept = "
        const kept = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
        return kept.flat().map(({ url }) => new URL(url).pathname);";
    let kept = browser.runs(kept, &[]).await;
    let kept: Vec<&str> = kept.as_array().expect("a list").iter().filter_map(|path| path.as_str()).collect();
    assert!(kept.contains(&"/books/1") && kept.contains(&"/lists/shell"), "{kept:?}");
    let kept: Vec<&str> = kept.into_iter().filter(|path| !path.starts_with("/static/")).collect();
    for secret in ["/api", "/orders", "/cart", "/checkout", &path, &order] {
        assert!(!kept.iter().any(|path| path.contains(secret)), "{secret} is in {kept:?}");
    }
    let wrong = browser.errors().await;
    assert!(wrong.is_empty(), "{wrong:?}");
    // The page can be installed as an app: Chromium reports what is missing.
    if engine == Engine::Chromium {
        let missing = browser.cdp("Page.getInstallabilityErrors", json!({})).await;
        assert_eq!(missing["installabilityErrors"], json!([]), "{missing}");
    }
}
