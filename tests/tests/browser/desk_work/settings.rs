//! The settings, and the checklist.

use crate::{Way, goes_to_the_desk};
use serde_json::{Value, json};
use tests::online::PayingShop;
use tests::{Browser, Cluster, Driver, Engine};

/// The Enter key, as the driver types it.
const ENTER: &str = "\u{e007}";
/// The notice after the shop has filled in what a script would have shown.
const PROPOSED: &str = "Saved. The usual settings for your country have been filled in. Please check the time zone \
    and the currency.";

async fn value_of(browser: &Browser<'_>, selector: &str) -> Value {
    browser.runs_sync("return document.querySelector(arguments[0]).value", &[json!(selector)]).await
}

async fn adds_row(browser: &Browser<'_>, table: &str, first_field: &str, value: &str) {
    browser.clicks(&format!("[name=add][value={table}]")).await;
    browser.clicks(&format!("{first_field} [value={value}]")).await;
}

async fn owner_fills_in_rows(way: Way) {
    let (shop, driver) = (Cluster::start().await, Driver::new(Engine::Chromium));
    let browser = way.browser(&driver).await;
    let wait_for_script = async || {
        if way == Way::WithScript {
            browser.wait_for_script().await;
        }
    };
    goes_to_the_desk(&browser, &shop).await;
    browser.resize(390, 800).await;
    let opens = async |section: &str| {
        browser.clicks(".side a[href='/desk/settings']").await;
        browser.clicks(&format!(".settings-index a[href='/desk/settings/{section}']")).await;
        wait_for_script().await;
    };
    opens("shop").await;
    browser.clicks("#country [value=CH]").await;
    browser.types("#name", &format!("Seeblick{ENTER}")).await;
    browser.says("#why", if way == Way::WithScript { "Saved." } else { PROPOSED }).await;
    assert_eq!(
        [value_of(&browser, "#currency").await, value_of(&browser, "#time_zone").await],
        ["CHF", "Europe/Zurich"]
    );

    opens("delivery").await;
    browser.clicks(".rates footer a").await;
    browser.types("#delivery-0-price", "twelve").await;
    browser.types("#delivery-0-free_from", &format!("75{ENTER}")).await;
    browser.says(".setting .error", "Enter the amount in figures, such as 12.00.").await;
    if way == Way::WithScript {
        browser.assert_accessible("settings-refused").await;
    }
    browser.types("#delivery-0-price", &format!("12{ENTER}")).await;
    browser.says("#why", "Saved.").await;
    assert_eq!(value_of(&browser, "[name='delivery.shown']").await, "CH 12.00; 0.00 from 75.00");

    opens("tax").await;
    browser.clicks("#vat-1-class [value='+']").await;
    browser.types("#vat-1-new_class", "Maps").await;
    browser.types("#vat-1-rate", &format!("8,1{ENTER}")).await;
    browser.says("#why", "Saved.").await;
    assert_eq!(value_of(&browser, "[name='vat.shown']").await, "CH 2.6\nCH maps 8.1");

    opens("mail").await;
    for (row, mail) in [(0, "sent"), (1, "ready")] {
        adds_row(&browser, "mails", &format!("#mails-{row}-mail"), mail).await;
        browser.types(&format!("#mails-{row}-text"), "Come by.").await;
    }
    browser.clicks("[name=remove][value='mails.0']").await;
    browser.shows("#mail [name=remove]", &["Remove: Ready to collect"]).await;
    browser.clicks("#mail [data-save]").await;
    browser.says("#why", "Saved.").await;
    assert_eq!(value_of(&browser, "[name='mails.shown']").await, "# ready en\nCome by.");
    if way == Way::WithScript {
        browser.assert_accessible("settings").await;
    }
}

#[tokio::test]
async fn the_owner_fills_in_rows_with_scripts_with_chromium() {
    owner_fills_in_rows(Way::WithScript).await;
}

#[tokio::test]
async fn the_owner_fills_in_rows_without_scripts_at_full_bounds_with_chromium() {
    owner_fills_in_rows(Way::WithoutScript).await;
}

#[tokio::test]
async fn the_owner_tests_and_saves_a_key_with_chromium() {
    let shop = PayingShop::start_without_key(Cluster::builder()).await;
    let driver = Driver::new(Engine::Chromium);
    let browser = Way::WithScript.browser(&driver).await;
    goes_to_the_desk(&browser, &shop.service.shop).await;
    browser.opens(&format!("{}/desk/settings/payment", shop.service.shop.url("frontend"))).await;
    browser.wait_for_script().await;
    browser.types("#stripe_key", stripe_double::KEY).await;
    browser.clicks("#stripe [name=test]").await;
    browser.says("#why", "The test key ending in nKey works. This was only a test, so nothing was saved.").await;

    shop.stripe.revoke_key(stripe_double::KEY);
    browser.wait_for_script().await;
    browser.types("#advance_days", &format!("5{ENTER}")).await;
    browser.shows("#payment .badge", &["Test mode", "Key rejected"]).await;
    browser.assert_accessible("settings-payment").await;
}
