//! What replicas do while they can't reach each other is neither lost nor kept from staff.

use crate::installation::Installation;
use reqwest::Method;
use serde_json::{Value, json};
use tests::gift_cards::send_order;
use tests::service::{Service, TASK_TIMEOUT, until_status};
use tests::{Answer, Bought, Cluster, assert_has, assert_lacks_wording, seed, wait_until};

/// Buys copies of a book at an order replica, and takes these steps there.
async fn sell(shop: &Cluster, replica: &str, key: &str, (item, copies): (u32, u64), steps: &[Value]) -> Bought {
    let operator = shop.operator();
    let buy = async || operator.buys(replica, item, copies, key).await.map_err(|refusal| refusal.to_string());
    let bought = wait_until(TASK_TIMEOUT, "the copies are sold", buy).await;
    for mut step in steps.iter().cloned() {
        step["order"] = json!(bought.uuid);
        until_status(200, async || {
            Answer::to(operator.as_replica(Method::POST, replica, "/internal/orders/step").json(&step)).await
        })
        .await;
    }
    bought
}

#[tokio::test]
async fn today_lists_orders_whose_two_sales_disagree() {
    let stock = seed::books([(1, 100), (2, 100)]);
    let service = Service::start_with_stock(Cluster::replicated().in_files(), &stock).await;
    let shop = &service.shop;
    wait_until(TASK_TIMEOUT, "catalogB has its share", async || {
        let ready = shop.get("catalogB", "/readyz").await;
        if ready.integer("/detail/units_held") >= 80 { Ok(()) } else { Err(ready.text) }
    })
    .await;
    shop.wait_for_agreement(TASK_TIMEOUT).await;
    let [packing, shipping, cancel] =
        ["packed", "shipped", "cancelled"].map(|to| json!({"to": to, "by": "", "lines": []}));
    let (packed, shipped) = ([packing.clone()], [packing, shipping]);
    let reduced = [json!({"to": "cancelled", "by": "", "lines": [{"item": 1, "copies": 1}]})];
    let cancelled = [cancel];
    // Half A sells three copies of book 1. Each case has its steps, the book and steps of half B, and what staff then read.
    let cases: [(&[Value], u32, &[Value], &str); 4] = [
        (&[], 2, &[], "also placed with other books"),
        (&packed, 1, &reduced, "both packed and cancelled"),
        (&shipped, 1, &cancelled, "was cancelled, but it was also sent"),
        (&shipped, 1, &shipped, "sent or collected twice"),
    ];

    tokio::join!(shop.kill("catalogB"), shop.kill("orderB"));
    let mut pages = Vec::new();
    for (key, (steps, ..)) in cases.iter().enumerate() {
        let bought = sell(shop, "orderA", &format!("key-{key}"), (1, 3), steps).await;
        pages.push(format!("/desk/orders/{}", bought.number));
    }
    sell(shop, "orderA", "harmless", (1, 3), &packed).await;
    tokio::join!(shop.kill("catalogA"), shop.kill("orderA"));
    tokio::join!(shop.restart("catalogB"), shop.restart("orderB"));
    for (key, (_, item, steps, _)) in cases.iter().enumerate() {
        sell(shop, "orderB", &format!("key-{key}"), (*item, 3), steps).await;
    }
    sell(shop, "orderB", "harmless", (1, 3), &[]).await;
    tokio::join!(shop.restart("catalogA"), shop.restart("orderA"));
    shop.wait_for_agreement(TASK_TIMEOUT).await;

    service.desk.wait_for_text("/desk/today", &["Entered twice, counted once (4)"]).await;
    for (page, (.., words)) in pages.iter().zip(cases) {
        service.desk.wait_for_text(page, &[words]).await;
        let checked = service.follows(&format!("{page}/record"), &[("what", "checked"), ("before", "1")]).await;
        assert_lacks_wording(&checked.text, &[words]);
    }
    wait_until(TASK_TIMEOUT, "the list is gone", async || {
        let today = service.desk.opens("/desk/today").await;
        if today.status == 200 && !today.text.contains("Entered twice") { Ok(()) } else { Err(today.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn an_order_replica_is_stopped_only_when_the_other_has_its_orders() {
    let shop = Cluster::pairs().in_files().bare();
    let bookend = Installation::new(&shop);
    bookend.run("up", 0).await;
    bookend.run("down orderA", 0).await;
    let customer = shop.customer();
    let body =
        json!({"lines": [{"item": 1, "quantity": 1}], "customer": {"name": "Ann Lee", "email": "ann@example.org"}});
    let request = || customer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", "first").json(&body);
    let order = until_status(201, async || customer.send(request()).await).await.string("/uuid");

    let down = bookend.run_until("down orderB", "waiting for its latest orders to reach orderA").await;
    bookend.run("up orderA", 0).await;
    let output = down.wait_with_output().await.expect("it ends");
    assert!(output.status.success(), "{output:?}");
    assert_has(&String::from_utf8_lossy(&output.stdout), &["stopped"]);
    customer.wait_for_text(&format!("/orders/{order}"), &["Ann Lee"]).await;
}

#[tokio::test]
async fn two_customers_with_one_key_in_two_halves_see_nothing_of_each_other() {
    let service = Service::start_with_stock(Cluster::replicated().in_files(), &seed::books([(1, 100)])).await;
    let shop = &service.shop;
    wait_until(TASK_TIMEOUT, "catalogB has its share", async || {
        let ready = shop.get("catalogB", "/readyz").await;
        if ready.integer("/detail/units_held") >= 40 { Ok(()) } else { Err(ready.text) }
    })
    .await;
    shop.wait_for_agreement(TASK_TIMEOUT).await;
    let orders = async |key: &str, name: &str| {
        let customer = json!({"name": name, "email": format!("{name}@example.org")});
        let body = json!({"lines": [{"item": 1, "quantity": 1}], "customer": customer});
        let order = until_status(201, async || send_order(&shop.customer(), key, &body).await).await;
        format!("/api/v1/orders/{}", order.string("/uuid"))
    };

    tokio::join!(shop.kill("catalogB"), shop.kill("orderB"));
    let (shared, retried) = (orders("1001", "ann").await, orders("1002", "cara").await);
    tokio::join!(shop.kill("catalogA"), shop.kill("orderA"));
    tokio::join!(shop.restart("catalogB"), shop.restart("orderB"));
    orders("1001", "ben").await;
    orders("1002", "cara").await;
    tokio::join!(shop.restart("catalogA"), shop.restart("orderA"));
    shop.wait_for_agreement(TASK_TIMEOUT).await;

    service.desk.wait_for_text("/desk/today", &["Entered twice, counted once (2)"]).await;
    assert_eq!(shop.customer().get(&shared).await.has_status(200).json()["customer"], Value::Null);
    wait_until(TASK_TIMEOUT, "a retry keeps its link", async || {
        let order = shop.customer().get(&retried).await;
        if order.json()["customer"]["name"] == "cara" { Ok(()) } else { Err(order.to_string()) }
    })
    .await;
}
