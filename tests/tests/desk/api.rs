//! `/api/v1/desk`, and purchases that need a token.

use crate::small_shop;
use reqwest::Method;
use serde_json::json;
use tests::ApiClient;
use tests::service::{Service, orders};

#[tokio::test]
async fn a_shipping_tool_works_orders_off_and_can_repeat_every_step() {
    let service = Service::start_with(small_shop()).await;
    let tool = ApiClient::new(&service, "Labels", "seller").await;
    let order = orders(&service.shop.customer(), "ada@example.org").await;
    let first = order.integer("/number");
    let second = orders(&service.shop.customer(), "grace@example.org").await.integer("/number");
    tool.lists("list=to-pack&handover=delivery&payment=due&isbn=0-306-40615-2&from=2020-01-01", &[first, second]).await;
    tool.lists("q=grace@example.org", &[second]).await;
    tool.lists("to=2020-01-01", &[]).await;
    for query in ["list=x", "limit=0", "cursor=x", "from=x", "q=ada&list=to-pack", "item=1&sku=a", "state=placed"] {
        tool.get(&format!("/orders?{query}")).await.is_problem(422, "invalid");
    }
    tool.get("/orders/Z999").await.is_problem(404, "no-such-order");
    let cursor = tool.follows(String::new(), second, "placed").await;

    let path = format!("/orders/{}", order.string("/short_number"));
    let read = tool.get(&path).await;
    let line = json!({
        "item": 1, "isbn": "9780306406157", "sku": null, "title": "Emma", "shelf": null, "condition": "new",
        "quantity": 2, "to_pack": 2, "returned": 0, "price_cents": 1070
    });
    assert_eq!((&read.json()["lines"][0], read.integer("/due_cents")), (&line, 3600));
    assert_eq!(read.string("/customer/address/city"), "München");
    assert!(!read.text.contains(&order.string("/uuid")), "the customer's link stays secret");

    let step = |name: &str| format!("{path}/{name}");
    let parcel = json!({"carrier": "DHL", "number": "00340434"});
    tool.post(&step("ship"), &parcel).await.is_problem(409, "no-such-step");
    tool.post(&step("pack"), &json!({"copies": 2})).await.is_problem(409, "order-changed");
    assert_eq!(tool.repeats(&step("pack"), &json!({"copies": 3})).await["fulfilment"], "packed");
    tool.post(&step("ship"), &json!({"carrier": "DHL"})).await.is_problem(422, "invalid");
    assert_eq!(tool.repeats(&step("ship"), &parcel).await["tracking"]["number"], "00340434");
    assert_eq!(tool.repeats(&step("pack"), &json!({"copies": 3})).await["fulfilment"], "shipped");
    tool.post(&step("cancel"), &json!({})).await.is_problem(409, "no-such-step");
    service.mail("ada@example.org", "00340434").await;
    tool.follows(cursor, first, "shipped").await;

    let payment = |before: u32, cents: u32| json!({"before": before, "amount_cents": cents, "method": "transfer"});
    assert_eq!(tool.repeats(&step("payments"), &payment(0, 1800)).await["due_cents"], 1800);
    tool.post(&step("payments"), &payment(0, 100)).await.is_problem(409, "order-changed");
    tool.post(&step("payments"), &payment(1, 1801)).await.is_problem(409, "no-such-step");
    let paid = tool.repeats(&step("payments"), &payment(1, 1800)).await;
    assert_eq!((&paid["payment"], &paid["paid_cents"]), (&json!("paid"), &json!(3600)));
    let invoice = &paid["documents"][0];
    assert_eq!((&invoice["gross_cents"], &invoice["is_invoice"]), (&json!(3600), &json!(true)));
    let pdf =
        tool.get(invoice["pdf"].as_str().and_then(|path| path.strip_prefix("/api/v1/desk")).expect("a path")).await;
    assert!(pdf.has_status(200).text.starts_with("%PDF"));
    service.shows(&format!("/desk{path}"), "Labels (API)").await;

    assert_eq!(tool.repeats(&format!("/orders/{second}/cancel"), &json!({})).await["fulfilment"], "cancelled");
    tool.lists("list=closed", &[second, first]).await;
    service.shop.customer().wait_for_copies(1, 18).await;
}

#[tokio::test]
async fn closed_purchases_need_a_customer_or_a_token() {
    let service = Service::start_with(small_shop()).await;
    let shop = &service.shop;
    let visitor = shop.customer();
    visitor.buys(1, 1).await.expect("purchases are open at first");
    let till = ApiClient::new(&service, "Till", "seller").await;
    let reader = ApiClient::new(&service, "Accountant", "reader").await;
    service.submits("/desk/settings", &[("open_purchases", "token")]).await;

    let post = |path: &str| visitor.request(Method::POST, path);
    let order = || post("/api/v1/orders").json(&json!({"lines": [{"item": 1, "quantity": 1}]}));
    visitor.get("/buy?id=1").await.fails(401, "requires a token");
    visitor.send(post("/buy?id=1").bearer_auth("bookend_wrong")).await.fails(401, "wrong");
    visitor.send(order()).await.is_problem(401, "no-token");
    visitor.send(order().bearer_auth(&reader.secret)).await.is_problem(403, "wrong-role");
    visitor.send(post("/api/v1/cart/items").json(&json!({"item": 1}))).await.has_status(200);
    visitor.send(post("/api/v1/cart/checkout")).await.is_problem(401, "no-token");
    shop.customer().wait_for_copies(1, 19).await;

    visitor.send(post("/buy?id=1").bearer_auth(&till.secret)).await.has_status(200);
    visitor.send(order().bearer_auth(shop.secrets().operator.expose())).await.has_status(201);
    till.post_with_key("/counter-sales", "R-1", &json!([{"item": 1}])).await.has_status(200);
    orders(&visitor, "ada@example.org").await;
    shop.customer().wait_for_copies(1, 14).await;
}
