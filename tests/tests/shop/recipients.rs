//! The customers of orders: every replica has their data, no file shows them, and the desk erases them.

use serde_json::Value;
use std::time::Duration;
use tests::desk::sends_from;
use tests::service::{Service, ada, files_with, orders};
use tests::{Cluster, assert_has, assert_lacks, assert_lacks_wording, wait_until};

const KNOWN: Duration = Duration::from_secs(10);

/// Waits until the API shows this customer for an order, while only one order replica runs.
async fn is_shown(shop: &Cluster, order: &str, customer: &Value, replica: &str) {
    let other = if replica == "orderA" { "orderB" } else { "orderA" };
    shop.kill(other).await;
    wait_until(KNOWN, &format!("{replica} knows: {customer}"), async || {
        let answer = shop.customer().get(&format!("/api/v1/orders/{order}")).await;
        if answer.status == 200 && answer.json()["customer"] == *customer { Ok(()) } else { Err(answer.to_string()) }
    })
    .await;
    shop.restart(other).await;
}

#[tokio::test]
async fn every_order_replica_has_the_customer_until_the_desk_erases_the_data() {
    let Service { shop, desk, .. } = Service::start_with(Cluster::replicated()).await;
    let ada = ada("ada@example.org");
    shop.kill("orderB").await;
    let bought = orders(&shop.customer(), "ada@example.org").await;
    assert_eq!(bought.has_status(201).json()["customer"], ada);
    let (order, number) = (bought.string("/uuid"), bought.integer("/number"));
    shop.restart("orderB").await;
    for replica in ["orderB", "orderA"] {
        is_shown(&shop, &order, &ada, replica).await;
    }
    let page = shop.customer().opens(&format!("/orders/{order}")).await;
    assert_has(&page.has_status(200).text, &["Ada Lovelace", "80331 München"]);
    assert!(files_with(shop.paths().root(), "Lovelace").is_empty(), "a file shows the customer's name");

    for path in ["/orders".to_owned(), format!("/orders/{number}")] {
        let public = shop.get("orderA", &path).await;
        assert!(!public.has_status(200).text.contains(&order), "the public list reveals the order's secret id");
    }
    let path = format!("/desk/orders/{number}");
    let shown = desk.opens(&path).await;
    assert_has(&shown.has_status(200).text, &["Ring twice"]);
    let erase = format!("{path}/erase");
    sends_from(&desk, &erase, &erase, &[]).await.has_status(303);
    let shown = desk.opens(&path).await;
    assert_has(&shown.has_status(200).text, &["The customer’s data has been erased"]);
    assert_lacks(&shown.text, &["Lovelace"]);
    assert_has(&shown.text, &["can’t be delivered"]);
    assert_lacks_wording(&shown.text, &["Address label"]);
    for replica in ["orderA", "orderB"] {
        is_shown(&shop, &order, &Value::Null, replica).await;
    }
}
