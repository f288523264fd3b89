//! The lists and the search of the desk: what finds an order, what a replica that was away knows, and what an erasure leaves.

use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use tests::service::{Service, TASK_TIMEOUT, files_with};
use tests::trade::{PlacedOrder, address};
use tests::{Cluster, wait_until};

const STALE: &str = "the latest orders may be missing";

fn short_number(order: &PlacedOrder) -> String {
    domain::OrderNumber(order.json["number"].as_u64().expect("a number")).short()
}

/// Waits until a search lists exactly these orders, and returns its page.
async fn finds(service: &Service, query: &str, orders: &[&PlacedOrder]) -> String {
    let expected: BTreeSet<String> = orders.iter().map(|order| short_number(order)).collect();
    let row = regex::Regex::new(r#"class="order-number"><a [^>]*><b>(\w+)<"#).expect("a pattern");
    wait_until(TASK_TIMEOUT, &format!("{query} finds {expected:?}"), async || {
        let request = service.desk.request(Method::GET, "/desk/orders").query(&[("q", query)]);
        let page = service.desk.send(request).await;
        let mut found: BTreeSet<String> = row.captures_iter(&page.text).map(|row| row[1].to_owned()).collect();
        // A number leads straight to its order.
        let target = (page.status == 303).then(|| page.header("location").rsplit('/').next()?.parse().ok());
        found.extend(target.flatten().map(domain::OrderNumber::short));
        if page.status < 400 && found == expected { Ok(page.text) } else { Err(format!("{}: {found:?}", page.status)) }
    })
    .await
}

/// Returns the search terms of an order's customer, once this replica has them.
async fn terms(shop: &Cluster, replica: &str, order: &PlacedOrder) -> BTreeSet<[u8; 8]> {
    let id = order.json["uuid"].as_str().expect("an id");
    wait_until(TASK_TIMEOUT, &format!("{replica} has the terms"), async || {
        let path = shop.data_of(replica).join("order.db");
        let database = rusqlite::Connection::open_with_flags(path, rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY);
        let query = "select terms from customer where order_id = ?1 and terms is not null";
        let bytes = database.and_then(|database| database.query_row(query, [id], |row| row.get::<_, Vec<u8>>(0)));
        Ok(bytes.map_err(|error| error.to_string())?.as_chunks::<8>().0.iter().copied().collect())
    })
    .await
}

/// Whether a file below a directory has one of these terms.
fn has_terms(path: &Path, terms: &BTreeSet<[u8; 8]>) -> bool {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().any(|entry| has_terms(&entry.path(), terms)),
        Err(_) => fs::read(path).unwrap_or_default().windows(8).any(|bytes| terms.contains(bytes)),
    }
}

#[tokio::test]
async fn an_order_is_found_at_every_replica_until_its_customer_is_erased() {
    let service = Service::start_with(Cluster::replicated().in_files()).await;
    let shop = &service.shop;
    let other = json!({"name": "山田 太郎", "email": "taro@example.org"});
    let other = PlacedOrder::place_for(&service, &[(2, 1)], Some(other)).await;
    let anonymous = PlacedOrder::place_for(&service, &[(2, 1)], None).await;
    shop.kill("orderB").await;
    let customer = json!({
        "name": "Jürgen Süßkind", "company": "Quill Works", "delivery_name": "Zoë Giftwrap", "phone": "030 / 123 45-67",
        "email": "js@example.org", "address": address("10115", "DE"), "payment": "invoice",
    });
    let order = PlacedOrder::place_for(&service, &[(1, 1)], Some(customer)).await;
    assert!(finds(&service, "suesskind", &[&order]).await.contains(STALE));
    shop.restart("orderB").await;
    order.advance(&service, "packed").await;
    order.document(&service, 0).await;
    let page = service.desk.opens(&order.desk).await.text;
    let invoice = page.split("/documents/").nth(1).and_then(|rest| rest.split(['"', '.']).next()).expect("its number");
    let number = short_number(&order);
    let personal = ["SUSSK jür", "quill", "zoe giftwrap", "JS@example.org", "+49 30 1234567"];
    let (with_sign, small) = (format!("#{number}"), number.to_lowercase());
    for query in personal.into_iter().chain(["emma", "0-306-40615-2", invoice, &with_sign, &small]) {
        finds(&service, query, &[&order]).await;
    }
    finds(&service, "太郎", &[&other]).await;
    assert!(!finds(&service, "kim co", &[&other, &anonymous]).await.contains(STALE));

    let own_terms = &terms(shop, "orderB", &order).await - &terms(shop, "orderA", &other).await;
    assert!(has_terms(&shop.data_of("orderA"), &own_terms) && has_terms(&shop.data_of("orderB"), &own_terms));
    shop.kill("orderA").await;
    finds(&service, "Süßkind", &[&order]).await;
    service.submits(&format!("{}/erase", order.desk), &[]).await;
    shop.restart("orderA").await;
    for query in personal {
        finds(&service, query, &[]).await;
    }
    finds(&service, invoice, &[&order]).await;
    wait_until(TASK_TIMEOUT, "no file has the terms", async || {
        if has_terms(shop.paths().root(), &own_terms) { Err("one has".to_owned()) } else { Ok(()) }
    })
    .await;
    for text in ["Süßkind", "suesskind", "susskind", "giftwrap", "js@example", "js%40example"] {
        let files = files_with(shop.paths().root(), text);
        assert!(files.is_empty(), "{text} is in {files:?}");
    }
}

/// Returns the states of the orders that a replica reports as changed, and advances the cursor.
async fn changes(shop: &Cluster, replica: &str, cursor: &mut Value) -> Vec<(u64, usize)> {
    let body = json!({"query": {"cursor": cursor, "limit": 9}});
    let answer =
        tests::Answer::to(shop.operator().as_replica(Method::POST, replica, "/internal/listing/changes").json(&body))
            .await;
    let value = &answer.has_status(200).json()["value"];
    *cursor = value["cursor"].clone();
    let state = |one: &Value| {
        let steps = one["order"]["advances"].as_array().map_or(0, Vec::len);
        (one["order"]["number"].as_u64().expect("a number"), steps)
    };
    value["orders"].as_array().expect("a list").iter().map(state).collect()
}

#[tokio::test]
async fn a_cursor_skips_no_change_when_a_replica_that_is_behind_answers() {
    let service = Service::start_with(Cluster::replicated().in_files()).await;
    let shop = &service.shop;
    let number = |order: &PlacedOrder| order.json["number"].as_u64().expect("a number");
    let mut cursor = json!({});
    shop.stop("orderB").await;
    let first = PlacedOrder::place_for(&service, &[(1, 1)], None).await;
    first.advance(&service, "packed").await;
    assert_eq!(changes(shop, "orderA", &mut cursor).await, [(number(&first), 1)]);
    let second = PlacedOrder::place_for(&service, &[(1, 1)], None).await;

    shop.stop("orderA").await;
    shop.restart("orderB").await;
    let third = PlacedOrder::place_for(&service, &[(2, 1)], None).await;
    assert!(changes(shop, "orderB", &mut cursor).await.contains(&(number(&third), 0)));
    shop.restart("orderA").await;
    let mut changed = changes(shop, "orderA", &mut cursor).await;
    changed.retain(|(order, _)| *order != number(&third));
    assert_eq!(BTreeSet::from_iter(changed), [(number(&first), 1), (number(&second), 0)].into());
}
