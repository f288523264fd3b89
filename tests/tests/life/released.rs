//! The current version works with the data of a released version.

use super::done;
use cluster::Tier;
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use tests::{Answer, Cluster};

const DATA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/data");

/// Whether `found` contains everything in `wanted`.
fn has(found: &Value, wanted: &Value) -> bool {
    match (found, wanted) {
        (Value::Object(found), Value::Object(wanted)) => {
            wanted.iter().all(|(name, wanted)| found.get(name).is_some_and(|found| has(found, wanted)))
        }
        (Value::Array(found), Value::Array(wanted)) => {
            found.len() == wanted.len() && found.iter().zip(wanted).all(|(found, wanted)| has(found, wanted))
        }
        (Value::Number(found), Value::Number(wanted)) => found.as_f64() == wanted.as_f64(),
        _ => found == wanted,
    }
}

async fn reads_orders(shop: &Cluster, wanted: &Value) {
    let numbers = |orders: &[Value]| orders.iter().filter_map(Value::as_u64).collect::<BTreeSet<_>>();
    let wanted_numbers = numbers(wanted["orders"].as_array().expect("a list"));
    for name in shop.names(Tier::Order) {
        let listed = shop.orders(name).await.expect("orders");
        assert_eq!(listed.iter().map(|row| row.number).collect::<BTreeSet<_>>(), wanted_numbers, "{name}");
        let key = wanted["guest_order"]["key"].as_str().expect("a key");
        let again = shop.operator().buys(name, 1, 2, key).await.expect("the order is known by its key");
        assert!(has(&again.answer.json(), &wanted["guest_order"]["answer"]), "{}", again.answer);
    }
}

async fn reads_a_members_things(shop: &Cluster, wanted: &Value) {
    let member = shop.customer();
    let signs_in = member.request(Method::POST, "/api/v1/session").json(&wanted["account"]);
    member.send(signs_in).await.has_status(200);
    let orders = member.get("/api/v1/orders").await;
    assert!(has(&orders.has_status(200).json()["orders"], &json!([wanted["member_order"]])), "{orders}");
    let cart = member.get("/api/v1/cart").await;
    let lines = cart.has_status(200).json()["lines"].as_array().expect("lines").clone();
    assert_eq!(json!(lines.iter().map(|line| &line["item"]).collect::<Vec<_>>()), wanted["cart_after"]);
}

#[tokio::test]
async fn data_of_a_released_version_opens_whole() {
    let wanted = fs::read_to_string(format!("{DATA}/98527b8.json")).expect("it can be read");
    let wanted: Value = serde_json::from_str(&wanted).expect("it is JSON");
    let shop = Cluster::builder().carts(3).archive(format!("{DATA}/98527b8.tar.gz")).bare();
    shop.opens().await;
    for name in shop.names(Tier::Catalog) {
        let shelf = json!(shop.shelf(name).await.expect("books"));
        assert!(has(&shelf, &wanted["items"]), "{name}: {shelf}");
    }
    reads_orders(&shop, &wanted).await;
    reads_a_members_things(&shop, &wanted).await;
    let classic = &wanted["classic_cart"];
    let path = format!("/user?email={}", classic["email"].as_str().expect("a text"));
    let user = Answer::to(shop.operator().request(Method::GET, "frontend", &path)).await;
    assert!(has(&user.has_status(200).json()["user"], classic), "{user}");
    let list = shop.customer().get(&format!("/api/v1/lists/{}", wanted["list"]["id"].as_str().expect("an id"))).await;
    let items = wanted["list"]["items"].as_object().expect("items");
    let counts: Value = items.iter().map(|(item, count)| (item.clone(), json!({"count": count}))).collect();
    assert!(has(&list.has_status(200).json()["object"]["items"], &counts), "{list}");
    shop.customer().buys(1, 1).await.expect("the shop still sells");
    shop.closes().await;
    for tier in [Tier::Catalog, Tier::Order, Tier::Cart] {
        for name in shop.names(tier) {
            done(&shop, tier.as_str(), &["check", "--name", name]).await;
        }
    }
}
