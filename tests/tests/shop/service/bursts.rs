//! Many guests who buy their carts at once: what their purchases share, and what each still gets.

use futures::future::join_all;
use reqwest::Method;
use serde_json::json;
use std::collections::BTreeSet;
use tests::service::{Service, TASK_TIMEOUT, ada, until_status};
use tests::{Answer, Cluster, wait_until};
use uuid::Uuid;

/// More than one lease of mails offers.
const GUESTS: usize = 80;

#[tokio::test]
async fn guests_of_a_burst_have_an_empty_cart_and_one_mail() {
    let stock = "id,title,topic,price,units\n1,Emma,novels,10.70,1000\n";
    let service = Service::start_with_stock(Cluster::replicated().frontends(2).in_files(), stock).await;
    wait_until(TASK_TIMEOUT, "the second frontend has the settings", async || {
        let info = service.shop.get("frontendB", "/api/v1/shop").await;
        if info.json()["delivery"] == json!([]) { Err(info.to_string()) } else { Ok(()) }
    })
    .await;
    service.smtp.limit_mails_per_connection(5);
    // The guests of a group buy at once. Their mails wait, and leave together.
    service.smtp.hold_answers(true);
    for group in (0..GUESTS).collect::<Vec<_>>().chunks(8) {
        join_all(group.iter().map(|guest| buy(&service.shop, *guest))).await;
    }
    service.smtp.hold_answers(false);

    let recipients = || service.smtp.mails().into_iter().map(|mail| mail.to).collect::<BTreeSet<_>>();
    let all_mailed = async || (recipients().len() == GUESTS).then_some(()).ok_or_else(|| format!("{:?}", recipients()));
    wait_until(TASK_TIMEOUT, "all mails", all_mailed).await;
    assert_eq!(service.smtp.mails().len(), GUESTS);
    let connections = service.smtp.count("EHLO");
    assert!((GUESTS / 5..GUESTS).contains(&connections), "{connections} connections");
}

async fn buy(shop: &Cluster, guest: usize) {
    let (here, address) = (shop.customer(), format!("192.0.2.{guest}"));
    let add = || {
        here.request(Method::POST, "/api/v1/cart/items").header("X-Forwarded-For", &address).json(&json!({"item": 1}))
    };
    until_status(200, async || here.send(add()).await).await;
    let email = format!("guest{guest}@example.org");
    let body = json!({"customer": ada(&email)});
    let check_out = async |customer: &tests::Customer, key: &str| {
        let request = customer.request(Method::POST, "/api/v1/cart/checkout").header("Idempotency-Key", key);
        customer.send(request.header("X-Forwarded-For", &address).json(&body)).await
    };
    let order = until_status(201, async || check_out(&here, "first").await).await;
    assert_eq!(order.string("/customer/email"), email);
    // The first frontend may not have recorded the order in the cart yet.
    let there = here.at(shop.url("frontendB"));
    until_status(409, async || check_out(&there, "second").await).await.is_problem(409, "cart-empty");
}

#[tokio::test]
async fn both_order_replicas_have_a_customer_before_the_catalog_decides() {
    let shop = Cluster::pairs().in_files().start().await;
    let buy = async || {
        let id = Uuid::new_v4();
        // No such book is sold, so no order makes a replica fetch the customer.
        let basket = json!([{"item": 4_000_000, "quantity": 1}]);
        let customer = json!({"id": id, "sealed": "c2VhbGVk"});
        let purchase = json!({"order": id, "buyer": "", "basket": basket, "request_id": "r", "customer": customer});
        Answer::to(shop.operator().as_replica(Method::POST, "orderA", "/internal/orders/alone").json(&purchase)).await;
        for replica in ["orderA", "orderB"] {
            let path = format!("/internal/customers/{id}");
            let stored = Answer::to(shop.operator().as_replica(Method::GET, replica, &path)).await;
            if stored.text != "sealed" {
                return Err(format!("{replica}: {stored}"));
            }
        }
        Ok(())
    };
    // A purchase does not wait long for a slow peer.
    wait_until(TASK_TIMEOUT, "two copies", buy).await;
}
