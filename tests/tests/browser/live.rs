//! Open pages that update themselves.

use crate::shopping::buys_now;
use crate::{goes_to_the_desk, shop_with};
use serde_json::{Value, json};
use std::time::Duration;
use tests::{Cluster, Engine, wait_until};

in_each_browser! {
    the_last_copy_that_is_bought_in_another_window_is_sold_out_here_and_a_restock_brings_the_form_back,
    the_page_of_a_replica_says_by_itself_that_it_went_and_leads_to_what_is_to_be_done,
}

async fn the_last_copy_that_is_bought_in_another_window_is_sold_out_here_and_a_restock_brings_the_form_back(
    engine: Engine,
) {
    let (shop, driver) = shop_with(engine, Cluster::builder().catalogs(2).frontends(2)).await;
    let browser = driver.browser().await;
    shop.operator().puts("catalogA", 4, &json!({"count": 1})).await.has_status(201);
    browser.opens(&format!("{}/books/4", shop.url("frontend"))).await;
    browser.says("#offer .stock", "Last copy").await;
    shop.customer_at("frontendB").buys(4, 1).await.expect("sold");
    browser.says("#offer .stock", "Sold out").await;
    let disabled = browser.runs("return document.querySelector('form.buy button').disabled", &[]).await;
    assert_eq!(disabled, Value::Bool(true));
    browser.reloads().await;
    assert_eq!(browser.texts("form.buy").await, [""; 0], "a sold-out book has no form");
    shop.operator().puts("catalogB", 4, &json!({"delta": 20})).await.has_status(201);
    browser.says("#offer .stock", "In stock for collection").await;
    buys_now(&browser).await;
    browser.says(".stamp", "Ordered").await;
    assert_eq!(browser.errors().await, [""; 0]);
}

async fn the_page_of_a_replica_says_by_itself_that_it_went_and_leads_to_what_is_to_be_done(engine: Engine) {
    let (shop, driver) = shop_with(engine, Cluster::builder().catalogs(2)).await;
    let browser = driver.browser().await;
    let desk = format!("{}/desk", shop.url("frontend"));
    goes_to_the_desk(&browser, &shop).await;
    browser.opens(&format!("{desk}/replicas/catalogB")).await;
    browser.says("#live", "Live.").await;
    browser.says("#picture h2", "In service").await;
    shop.kill("catalogB").await;
    browser.says("#picture h2", "Progress").await;
    browser.opens(&format!("{desk}/replicas/catalogB/leave")).await;
    browser.types("input[name=confirm]", "catalogB").await;
    browser.clicks(".system-form button").await;
    wait_until(Duration::from_secs(20), "it is retired", async || {
        let notices = browser.texts("#why").await;
        if notices.first().is_some_and(|notice| notice.starts_with("Done: catalogA has taken over")) {
            Ok(())
        } else {
            Err(format!("{notices:?}"))
        }
    })
    .await;
    assert_eq!(browser.errors().await, [""; 0]);
}
