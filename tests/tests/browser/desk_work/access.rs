//! The owner's first minutes: the link of `bookend up`, an account for a seller, and a token for a till.

use crate::shop;
use reqwest::Method;
use tests::service::until_status;
use tests::{Answer, Engine, Key};

in_each_browser! {
    the_owner_opens_the_link_and_admits_a_seller_and_a_till,
}

async fn the_owner_opens_the_link_and_admits_a_seller_and_a_till(engine: Engine) {
    let (shop, driver) = shop(engine).await;
    let url = shop.url("frontend");
    let request =
        async || Answer::to(shop.operator().as_replica(Method::GET, "frontend", "/internal/invitation")).await;
    let link = until_status(200, request).await.string("");
    let browser = driver.browser().await;

    browser.opens(&format!("{url}{link}")).await;
    browser.assert_accessible("desk-welcome").await;
    browser.walks_to("#name").await;
    browser.writes("Ann").await;
    for _ in ["password", "repeat"] {
        browser.presses(Key::Tab).await;
        browser.writes("correct horse").await;
    }
    browser.sends(Key::Enter).await;
    browser.says("h1", "Today").await;

    browser.opens(&format!("{url}/desk/staff")).await;
    browser.types("#name", "Bo").await;
    browser.types("#password", "battery staple").await;
    browser.clicks("#account .primary").await;
    browser.shows(".holders b", &["Ann", "Bo"]).await;
    browser.clicks(".holders li:last-child a").await;
    browser.says("#account h2", "Bo’s account").await;
    browser.assert_accessible("desk-staff-change").await;

    browser.opens(&format!("{url}/desk/tokens")).await;
    browser.types("#name", "Till").await;
    browser.clicks("main .primary").await;
    browser.says(".secret h2", "Token for Till").await;
    browser.clicks(".holders summary").await;
    browser.assert_accessible("desk-token-created").await;
    browser.clicks(".holders .danger").await;
    browser.says(".notice", "The token has been revoked.").await;

    browser.clicks("[action='/desk/sign-out'] button").await;
    browser.says("h1", "Sign in to the desk").await;
    browser.opens(&format!("{url}/desk/tokens")).await;
    browser.types("#name", "Bo").await;
    browser.types("#password", "battery staple").await;
    browser.clicks("main button").await;
    browser.says("h1", "Only an administrator can do this").await;
    browser.assert_accessible("desk-needs-administrator").await;
}
