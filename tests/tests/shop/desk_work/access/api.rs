//! API tokens, `/api/v1/desk`, and purchases that need a token.

use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use std::time::Duration;
use tests::service::{Service, files_with, orders, until_status};
use tests::{Answer, Cluster, hidden, wait_until};

/// Time in which every frontend follows a change of tokens, and every list a change of orders.
const AGREEMENT: Duration = Duration::from_secs(15);

/// A program with a token.
struct Program<'a> {
    shop: &'a Cluster,
    secret: String,
}

impl<'a> Program<'a> {
    async fn new(service: &'a Service, name: &str, role: &str) -> Self {
        let page = service.posts("/desk/tokens", &[("name", name), ("role", role)]).await;
        let secret = page.has_status(200).text.split_once("<code>").and_then(|(_, rest)| rest.split_once('<'));
        Self { shop: &service.shop, secret: secret.expect("the secret").0.to_owned() }
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.shop.request(method, "frontend", &format!("/api/v1/desk{path}")).bearer_auth(&self.secret)
    }

    async fn get(&self, path: &str) -> Answer {
        Answer::to(self.request(Method::GET, path)).await
    }

    async fn post(&self, path: &str, body: &Value) -> Answer {
        Answer::to(self.request(Method::POST, path).json(body)).await
    }

    async fn post_with_key(&self, path: &str, key: &str, lines: &Value) -> Answer {
        let request = self.request(Method::POST, path).header("Idempotency-Key", key);
        Answer::to(request.json(&json!({"lines": lines}))).await
    }

    /// Sends a change twice, and returns the order after that.
    async fn repeats(&self, path: &str, body: &Value) -> Value {
        until_status(200, async || self.post(path, body).await).await;
        self.post(path, body).await.has_status(200).json()
    }

    /// Waits until the pages of a list have these orders.
    async fn lists(&self, query: &str, expected: &[u64]) {
        wait_until(AGREEMENT, query, async || {
            let mut page = self.get(&format!("/orders?limit=1&{query}")).await.has_status(200).json();
            let mut found = numbers(&page);
            while let Some(cursor) = page["next"].as_str() {
                page = self.get(&format!("/orders?limit=1&{query}&cursor={cursor}")).await.has_status(200).json();
                found.extend(numbers(&page));
            }
            if found == expected { Ok(()) } else { Err(format!("{found:?}")) }
        })
        .await;
    }

    /// Reads changes from `cursor` on until they include this order in this state, and returns the new cursor.
    async fn follows(&self, mut cursor: String, number: u64, state: &str) -> String {
        wait_until(AGREEMENT, "the order is among the changes", async || {
            let changes = self.get(&format!("/order-changes?cursor={cursor}")).await;
            cursor = changes.has_status(200).string("/cursor");
            let is_expected = |order: &Value| order["number"] == number && order["fulfilment"] == state;
            let is_found = changes.json()["orders"].as_array().expect("orders").iter().any(is_expected);
            if is_found { Ok(cursor.clone()) } else { Err(changes.to_string()) }
        })
        .await
    }
}

fn numbers(page: &Value) -> Vec<u64> {
    page["orders"].as_array().expect("orders").iter().filter_map(|order| order["number"].as_u64()).collect()
}

async fn has_copies(shop: &Cluster, item: u32, copies: u64) {
    wait_until(AGREEMENT, "the stock", async || {
        let book = shop.get("frontend", &format!("/api/v1/books/{item}")).await;
        if book.json()["available"] == copies { Ok(()) } else { Err(book.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn a_shipping_tool_works_orders_off_and_can_repeat_every_step() {
    let service = Service::start().await;
    let tool = Program::new(&service, "Labels", "seller").await;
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
        "item": 1, "isbn": "9780306406157", "sku": null, "title": "Emma", "shelf": null,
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
    has_copies(&service.shop, 1, 18).await;
}

#[tokio::test]
async fn a_till_books_each_receipt_and_delivery_once_until_its_token_is_revoked() {
    let stock = "id,isbn,sku,title,price,units\n1,9780306406157,,Emma,10.70,20\n2,,K-2,Kim,10.70,20\n";
    let service = Service::start_with_stock(Cluster::builder().frontends(2), stock).await;
    let shop = &service.shop;
    let till = Program::new(&service, "Till", "seller").await;
    service.posts("/desk/tokens", &[("name", "till")]).await.has_status(409);
    assert!(!service.desk.opens("/desk/tokens").await.text.contains(&till.secret));
    assert_eq!(files_with(shop.paths().root(), &till.secret), [] as [std::path::PathBuf; 0]);

    let scanned = json!([{"isbn": "978-0-306-40615-7"}, {"sku": "K-2", "quantity": 3.0}, {"item": 1}]);
    let sale = until_status(200, async || till.post_with_key("/counter-sales", "R-1", &scanned).await).await;
    assert_eq!((sale.string("/handover"), sale.string("/fulfilment")), ("counter".into(), "shipped".into()));
    assert_eq!((sale.integer("/copies"), sale.integer("/due_cents")), (5, 0));
    assert_eq!(till.post_with_key("/counter-sales", "R-1", &scanned).await.integer("/number"), sale.integer("/number"));
    till.post_with_key("/counter-sales", "R-1", &json!([{"item": 1}])).await.is_problem(422, "other-basket");
    till.post_with_key("/counter-sales", "R-2", &json!([{"item": 1, "quantity": 19}]))
        .await
        .is_problem(409, "not-enough");
    till.post("/counter-sales", &json!({"lines": scanned})).await.is_problem(400, "missing");
    has_copies(shop, 1, 18).await;

    let unknown = till.post_with_key("/deliveries", "D-1", &json!([{"item": 1}, {"isbn": "9783161484100"}])).await;
    assert_eq!(unknown.is_problem(404, "no-such-item").string("/field"), "lines[1].isbn");
    for _ in 0..2 {
        until_status(200, async || till.post_with_key("/deliveries", "D-1", &scanned).await).await;
    }
    till.post_with_key("/deliveries", "D-1", &json!([{"item": 1, "quantity": 9}])).await.is_problem(422, "other-use");
    has_copies(shop, 1, 20).await;
    has_copies(shop, 2, 20).await;
    service.shows("/desk/changes", "Till (API)").await;

    let other_frontend = shop.names(cluster::Tier::Frontend)[1];
    let answers_there = async |status: u16| {
        wait_until(AGREEMENT, "the other frontend follows", async || {
            let request = shop.request(Method::GET, other_frontend, "/api/v1/desk/orders");
            let answer = Answer::to(request.bearer_auth(&till.secret)).await;
            if answer.status == status { Ok(()) } else { Err(answer.to_string()) }
        })
        .await;
    };
    answers_there(200).await;
    let id = hidden(&service.desk.opens("/desk/tokens").await.text, "revoke").expect("a button");
    service.submits("/desk/tokens", &[("revoke", &id)]).await;
    till.get("/orders").await.is_problem(401, "wrong-token");
    answers_there(401).await;

    let accountant = Program::new(&service, "Accountant", "reader").await;
    accountant.lists("handover=counter", &[sale.integer("/number")]).await;
    accountant.post_with_key("/counter-sales", "R-1", &scanned).await.is_problem(403, "wrong-role");
    // Another till may print the same receipt number.
    let second_till = Program::new(&service, "Till upstairs", "seller").await;
    assert_ne!(
        second_till.post_with_key("/counter-sales", "R-1", &scanned).await.integer("/number"),
        sale.integer("/number")
    );
}

#[tokio::test]
async fn closed_purchases_need_a_customer_or_a_token() {
    let service = Service::start().await;
    let shop = &service.shop;
    let visitor = shop.customer();
    visitor.buys(1, 1).await.expect("purchases are open at first");
    let till = Program::new(&service, "Till", "seller").await;
    let reader = Program::new(&service, "Accountant", "reader").await;
    service.submits("/desk/settings", &[("open_purchases", "token")]).await;

    let post = |path: &str| visitor.request(Method::POST, path);
    let order = || post("/api/v1/orders").json(&json!({"lines": [{"item": 1, "quantity": 1}]}));
    visitor.get("/buy?id=1").await.fails(401, "only with a token");
    visitor.send(post("/buy?id=1").bearer_auth("bookend_wrong")).await.fails(401, "wrong");
    visitor.send(order()).await.is_problem(401, "no-token");
    visitor.send(order().bearer_auth(&reader.secret)).await.is_problem(403, "wrong-role");
    visitor.send(post("/api/v1/cart/items").json(&json!({"item": 1}))).await.has_status(200);
    visitor.send(post("/api/v1/cart/checkout")).await.is_problem(401, "no-token");
    let token = hidden(&visitor.opens("/books/1").await.text, "token").expect("a form");
    for action in ["/books/1/buy", "/checkout"] {
        let page = visitor.send(post(action).form(&[("token", token.as_str()), ("key", "k")])).await;
        assert!(page.has_status(403).text.contains("Please order at the checkout"), "{action}: {page}");
    }
    has_copies(shop, 1, 19).await;

    visitor.send(post("/buy?id=1").bearer_auth(&till.secret)).await.has_status(200);
    visitor.send(order().bearer_auth(shop.secrets().operator.expose())).await.has_status(201);
    till.post_with_key("/counter-sales", "R-1", &json!([{"item": 1}])).await.has_status(200);
    orders(&visitor, "ada@example.org").await;
    has_copies(shop, 1, 14).await;
}
