//! The logs of replicas contain what an operator needs, and no secrets that give access to customers' data.

use reqwest::Method;
use serde_json::{Value, json};
use std::time::Duration;
use tests::{Answer, Cluster, Customer, hidden, new_list, seed, wait_until};

const BACK: Duration = Duration::from_secs(10);
/// Replicas without which the shop can't sell or show orders and lists.
const NEEDED: [&str; 3] = ["orderA", "orderB", "cartA"];
const CATALOGS: [&str; 2] = ["catalogA", "catalogB"];

async fn buys(customer: &Customer, key: &str) -> Answer {
    let request = customer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", key);
    customer.send(request.json(&json!({"lines": [{"item": 1, "quantity": 1}]}))).await
}

/// Calls each path with several methods and ignores the answers.
async fn call_paths(customer: &Customer, paths: &[String], body: &Value) {
    for path in paths {
        for method in [Method::GET, Method::POST, Method::PUT, Method::DELETE] {
            customer.send(customer.request(method, path).json(body)).await;
        }
    }
}

/// Fails unless the frontend's log has an entry with the problem and one with its cause, such as the failed replica. Both
/// must have the request id of this answer.
#[track_caller]
fn assert_logged(shop: &Cluster, answer: &Answer, cause: &str) {
    let id = answer.header("x-request-id");
    let log = shop.log_of("frontend");
    let entries: Vec<Value> = log.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    let entries: Vec<&Value> = entries.iter().filter(|entry| entry["request_id"] == id).collect();
    let states_problem = |entry: &&Value| entry["message"] == "request" && entry["problem"].is_string();
    assert!(entries.iter().any(states_problem), "no entry states the problem of {answer}: {entries:?}");
    let states_cause = |entry: &&Value| entry.to_string().contains(cause);
    assert!(entries.iter().any(states_cause), "no entry states {cause} for {answer}: {entries:?}");
}

/// Checks failures of every tier and refusals by the frontend itself.
async fn assert_failures_logged(shop: &Cluster, customer: &Customer, [list, order]: [&str; 2]) {
    let page = customer.opens(&format!("/lists/{list}")).await;
    let id = page.header("x-request-id");
    assert!(page.status == 503 && page.text.contains(id), "the page shows its number: {page}");
    assert_logged(shop, &page, "cartA");
    assert_logged(shop, customer.get(&format!("/api/v1/orders/{order}")).await.has_status(503), "orderA");
    assert_logged(shop, customer.opens(&format!("/orders/{order}")).await.has_status(503), "orderA");
    assert_logged(shop, buys(customer, "third").await.has_status(503), "orderA");
    assert_logged(shop, customer.get("/lookup?id=77").await.has_status(503), "catalogA");
    assert_logged(shop, customer.opens("/find?q=momo").await.has_status(503), "catalogA");
    assert_logged(shop, customer.get("/lookup?id=x").await.has_status(422), "id");
    assert_logged(shop, customer.get("/nowhere").await.has_status(404), "no-such-address");
    let no_token = customer.send(customer.request(Method::POST, "/cart/items").form(&[("item", "1")])).await;
    assert_logged(shop, no_token.has_status(403), "wrong-token");
}

#[tokio::test]
async fn logs_have_failure_reasons_but_no_secret_ids() {
    let shop = Cluster::pairs().carts(1).stock(seed::books([(1, 20)])).start().await;
    let customer = shop.customer();
    let form = customer.opens("/books/1").await;
    let list = new_list(&shop, "frontend").await;
    let page = customer.opens(&format!("/lists/{list}")).await;
    let to_read = page.text.split("href=\"/lists/").find(|part| part.find('"') == Some(64)).expect("a link to read");
    let to_read = to_read[..64].to_owned();
    let order = buys(&customer, "first").await.has_status(201).string("/uuid");
    let links = [
        format!("/api/v1/lists/{list}"),
        format!("/api/v1/lists/{list}/sync"),
        format!("/lists/{list}"),
        format!("/lists/{to_read}"),
        format!("/lists/{list}/nowhere"),
        format!("/api/v1/orders/{order}"),
        format!("/orders/{order}"),
        format!("/orders/{order}/"),
    ];
    let write = json!({"object": {"type": "counters", "items": {"1": {"count": 1}}}});
    call_paths(&customer, &links, &write).await;
    for name in NEEDED {
        shop.kill(name).await;
    }
    call_paths(&customer, &links, &write).await;
    buys(&customer, "second").await.has_status(503);
    for name in CATALOGS {
        shop.kill(name).await;
    }
    assert_failures_logged(&shop, &customer, [&list, &order]).await;
    for name in CATALOGS.into_iter().chain(NEEDED) {
        shop.restart(name).await;
    }
    let second = wait_until(BACK, "the failed purchase succeeds on retry", async || {
        let answer = buys(&customer, "second").await;
        if answer.status == 201 { Ok(answer.string("/uuid")) } else { Err(answer.to_string()) }
    })
    .await;

    let session = customer.cookie("bookend").expect("a session");
    let token = hidden(&form.text, "token").expect("a token");
    for member in shop.roster().members() {
        let log = shop.log_of(member.name.as_str());
        for secret in [&list, &to_read, &order, &second, &session, &token] {
            let line = log.lines().find(|line| line.contains(secret.as_str()));
            assert_eq!(line, None, "{} tells {secret}", member.name);
        }
    }
    let log = shop.log_of("frontend");
    for needed in ["/api/v1/lists/{id}", "/orders/{id}", "an order replica did not respond", "\"status\":503"] {
        assert!(log.contains(needed), "the log lacks {needed}: {log}");
    }
}
