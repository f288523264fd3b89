//! Checks every public page of the endpoint table: no violation found by axe-core, in light and dark, narrow and wide, and no error
//! in the console. Screenshots are in `target/browser/`.

use crate::shopping::buys_now;
use crate::{makes_list, puts, shop};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use tests::endpoints::{Style, endpoints, sound};
use tests::{Browser, Cluster, Engine};

const AXE: &str = include_str!("../../axe/axe.min.js");

/// Returns the accessibility violations that axe finds on the open page, with their elements.
pub(crate) async fn violations(browser: &Browser<'_>) -> Vec<String> {
    if browser.runs("return 'axe' in window", &[]).await == Value::Bool(false) {
        browser.runs(AXE, &[]).await;
    }
    let asks = "
        const { violations } = await axe.run(document, { resultTypes: ['violations'] });
        return violations.map(({ id, help, nodes }) => `${id}: ${help} at ${nodes.map((node) => node.html).join(' | ')}`);";
    let found = browser.runs(asks, &[]).await;
    found.as_array().expect("a list").iter().map(|one| one.as_str().unwrap_or_default().to_owned()).collect()
}

/// Returns the paths of all pages in the table, with some variants that show more content.
async fn paths(browser: &Browser<'_>, shop: &Cluster) -> BTreeSet<String> {
    let list = makes_list(browser, shop, "Every kind of line").await;
    for what in ["4", "Anything else"] {
        puts(browser, what).await;
    }
    let is_gift_list = "
        const form = document.querySelector('form:has(#kind-field)');
        form.elements.kind.value = 'gift';
        form.requestSubmit();";
    browser.runs(is_gift_list, &[]).await;
    browser.says("#kind", "Gift list").await;
    browser.says("#status", crate::SAVED).await;
    let to_read = browser.runs("return document.querySelector('section:has(#share) a').pathname", &[]).await;
    browser.opens(&format!("{}/books/1", shop.url("frontend"))).await;
    buys_now(browser).await;
    browser.says(".stamp", "Ordered").await;
    let order = browser.address().await.replace(&shop.url("frontend"), "");
    let is_page = |one: &&tests::endpoints::Endpoint| {
        one.style == Style::Page
            && one.methods.iter().any(|method| method == "GET")
            && !["/static", "/covers", "/desk/"].iter().any(|no| one.path.starts_with(no))
    };
    let mut all: BTreeSet<String> = endpoints().iter().filter(is_page).map(sound).collect();
    let more = ["/books/4", "/topics/novels", "/find?q=the", "/find?q=nowhere", "/lists?book=4", "/nothing/here"];
    all.extend(more.map(str::to_owned));
    all.insert("/checkout?book=1&quantity=2".into());
    all.extend([list, to_read.as_str().expect("a path").to_owned(), order]);
    all
}

/// Returns the name of a page's screenshot, without the secrets in its path.
fn named(path: &str) -> String {
    let plain = |part: &str| match part.len() {
        36 => "by-id".to_owned(),
        64 => "to-read".to_owned(),
        _ => part.chars().map(|letter| if letter.is_ascii_alphanumeric() { letter } else { '-' }).collect(),
    };
    let parts: Vec<String> = path.split('/').filter(|part| !part.is_empty()).map(plain).collect();
    if parts.is_empty() { "home".to_owned() } else { parts.join("-") }
}

/// Waits until no colour or size of the page changes any more.
const SETTLES: &str = "
    const changes = document.getAnimations().filter((one) => one instanceof CSSTransition);
    await Promise.allSettled(changes.map((one) => one.finished));";

/// Returns the problems of these pages in light and dark, narrow and wide. The names of their screenshots start with `kind`.
pub(crate) async fn wrongs(browser: &Browser<'_>, shop: &Cluster, paths: &BTreeSet<String>, kind: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    for path in paths {
        for (dark, width) in [(false, 1000), (true, 320)] {
            browser.is_dark(dark).await;
            browser.is_sized(width, 900).await;
            if dark {
                browser.runs(SETTLES, &[]).await;
            } else {
                browser.opens(&format!("{}{path}", shop.url("frontend"))).await;
            }
            let how = format!("{path}, {}, {width} px", if dark { "dark" } else { "light" });
            wrong.extend(violations(browser).await.into_iter().map(|one| format!("{how}: {one}")));
            let wide = "return document.documentElement.scrollWidth > document.documentElement.clientWidth";
            if browser.runs(wide, &[]).await == Value::Bool(true) {
                wrong.push(format!("{how}: it scrolls sideways"));
            }
            browser.keeps_picture(&format!("{kind}{}-{}", named(path), if dark { "dark" } else { "light" })).await;
            // The console also reports the status of a page that does not exist.
            let status = |error: &String| !error.contains("the server responded with a status of 4");
            wrong.extend(browser.errors().await.into_iter().filter(status).map(|one| format!("{how}: {one}")));
        }
    }
    wrong
}

#[tokio::test]
async fn no_page_breaks_a_rule_of_accessibility_with_chromium() {
    let (shop, driver) = shop(Engine::Chromium).await;
    let browser = driver.browser().await;
    let paths = paths(&browser, &shop).await;
    browser.errors().await;
    // Without a session at the desk, `/desk` shows the sign-in, as all its pages do.
    let wrong = wrongs(&browser, &shop, &paths, "").await;
    println!("{} pages", paths.len());
    assert!(paths.len() >= 16, "{paths:?}");
    assert!(wrong.is_empty(), "{} violations\n{}", wrong.len(), wrong.join("\n"));
}

#[tokio::test]
async fn axe_finds_what_is_wrong_on_purpose_with_chromium() {
    let (shop, driver) = shop(Engine::Chromium).await;
    let browser = driver.browser().await;
    browser.opens(&format!("{}/lists", shop.url("frontend"))).await;
    browser.runs("document.querySelector('main').append(document.createElement('button'))", &[]).await;
    let found = violations(&browser).await;
    assert!(found.len() == 1 && found[0].starts_with("button-name"), "{found:?}");
    let broken = browser.runs("console.error('on purpose'); return 1", &[]).await;
    assert_eq!((broken, browser.errors().await.len()), (json!(1), 1));
}
