//! A token with the role Manager looks after books, stock, returns and reports. Every change is sent twice.

use crate::small_shop;
use reqwest::Method;
use serde_json::{Value, json};
use tests::endpoints::{Bodies, endpoints};
use tests::service::Service;
use tests::trade::{PlacedOrder, address};
use tests::{Answer, ApiClient};

async fn twice(api: &ApiClient<'_>, method: Method, path: &str, body: &Value) -> Answer {
    api.send(method.clone(), path, "key-1", body).await.has_status(200);
    api.send(method, path, "key-1", body).await.has_status(200).clone()
}

#[tokio::test]
async fn manages_a_book_from_its_entry_to_the_archive() {
    let service = Service::start_with(small_shop()).await;
    let api = ApiClient::new(&service, "Stock", "manager").await;
    let new =
        json!({"details": {"isbn": "0-14-044913-2", "sku": "K-1", "title": "Kim"}, "price_cents": 900, "copies": 3});
    let added = twice(&api, Method::POST, "/books", &new).await;
    assert_eq!((&added.json()["is_new"], added.integer("/book/available")), (&json!(false), 3));
    let item = added.integer("/book/item");
    let path = |rest: &str| format!("/books/{item}{rest}");

    // What a program has read, it can send back.
    let mut details = added.json()["book"]["details"].clone();
    details["shelf"] = json!("Window");
    assert_eq!(twice(&api, Method::POST, &path(""), &details).await.json()["details"], details);
    api.post(&path(""), &json!({"condition": "mint"})).await.is_problem(422, "invalid");

    api.send(Method::PUT, &path("/price"), "a", &json!({"price_cents": 10})).await.is_problem(409, "price-jump");
    twice(&api, Method::PUT, &path("/price"), &json!({"price_cents": 1000})).await;
    // Book prices are fixed in Germany, but not those of used copies.
    api.send(Method::PUT, &path("/sale"), "a", &json!({"price_cents": 500}))
        .await
        .has_status(409)
        .has_text(&["at least 1000 cents"]);
    api.post(&path(""), &json!({"condition": "good"})).await.has_status(200);
    assert_eq!(
        twice(&api, Method::PUT, &path("/sale"), &json!({"percent": 20})).await.integer("/current_price_cents"),
        800
    );
    assert_eq!(twice(&api, Method::DELETE, &path("/sale"), &json!({})).await.integer("/current_price_cents"), 1000);

    PlacedOrder::place(&service, &[(item.try_into().expect("an id"), 1)], None).await;
    assert_eq!(twice(&api, Method::POST, &path("/corrections"), &json!({"copies": -1})).await.integer("/available"), 1);
    api.send(Method::POST, &path("/corrections"), "b", &json!({"copies": -2})).await.is_problem(409, "not-enough");
    api.send(Method::POST, &path("/counts"), "b", &json!({"counted": 9, "expected": 3}))
        .await
        .is_problem(409, "count-outdated");
    twice(&api, Method::POST, &path("/counts"), &json!({"counted": 5, "expected": 2})).await;
    let found = api.get("/books?sku=k-1").await;
    assert_eq!((found.integer("/books/0/available"), found.integer("/books/0/reserved")), (4, 1));

    let first = api.get("/books?limit=2").await;
    let rest = api.get(&format!("/books?limit=2&cursor={}", first.string("/next"))).await;
    assert_eq!((rest.integer("/books/0/item"), &rest.json()["next"]), (item, &Value::Null));
    assert_eq!(twice(&api, Method::PUT, &path("/archived"), &json!({})).await.json()["is_archived"], true);
    assert_eq!(api.get("/books?list=archived").await.integer("/books/0/item"), item);
    assert_eq!(twice(&api, Method::DELETE, &path("/archived"), &json!({})).await.json()["is_archived"], false);
}

#[tokio::test]
async fn records_returns_refunds_and_a_tills_price() {
    let service = Service::start_with(small_shop()).await;
    let api = ApiClient::new(&service, "Till", "manager").await;
    let order = PlacedOrder::place(&service, &[(1, 2)], Some(address("10115", "DE"))).await;
    let path = |rest: &str| format!("/orders/{}/{rest}", order.short_number());
    let one_back = json!({"item": 1, "before": 0, "quantity": 1, "disposal": "shelf", "credit": true});
    api.post(&path("returns"), &one_back).await.is_problem(409, "no-such-step");
    api.repeats(&path("payments"), &json!({"before": 0, "amount_cents": 2530, "method": "transfer"})).await;
    for step in ["pack", "ship"] {
        api.repeats(&path(step), &json!({})).await;
    }
    assert_eq!(api.repeats(&path("returns"), &one_back).await["refund_due_cents"], 1070);
    let refund = |cents: u32| json!({"before": 1, "amount_cents": cents, "method": "transfer", "allow_excess": true});
    api.post(&path("refunds"), &refund(2531)).await.has_status(409).has_text(&["Only 2530 cents have been paid"]);
    let refunded = api.repeats(&path("refunds"), &refund(1070)).await;
    assert_eq!((&refunded["refunded_cents"], &refunded["refund_due_cents"]), (&json!(1070), &json!(0)));
    api.get("/reports/payments.csv").await.has_status(200).has_text(&[",refund,", "-10.70"]);

    let sale = json!({"lines": [{"item": 1, "price_cents": 500}, {"item": 2}]});
    assert_eq!(twice(&api, Method::POST, "/counter-sales", &sale).await.integer("/total_cents"), 1570);
    assert_eq!(api.get("/books/1").await.integer("/available"), 18);
    api.send(Method::POST, "/deliveries", "a", &sale).await.has_status(422).has_text(&["sets no prices"]);
}

#[tokio::test]
async fn no_older_role_gains_rights() {
    let service = Service::start_with(small_shop()).await;
    let api = ApiClient::new(&service, "Accounts", "accountant").await;
    let is_new = |path: &str| {
        ["/books", "/till-sales", "/reports", "/returns", "/refunds", "/gift-card"]
            .iter()
            .any(|part| path.contains(part))
    };
    let bodies = Bodies::from_shop(&service.shop).await;
    let mut routes = endpoints().to_vec();
    routes.retain(|route| route.path.starts_with("/api/v1/desk") && is_new(&route.path));
    assert!(routes.len() >= 11, "{routes:?}");
    for route in routes {
        let path = route
            .path
            .replace("/api/v1/desk", "")
            .replace("{item}", "1")
            .replace("{number}", "A1")
            .replace("{id}", "1")
            .replace("{file}", "stock.csv");
        for method in route.methods.iter().filter(|method| **method != "HEAD") {
            let body = serde_json::from_str(&bodies.get(&route)).unwrap_or_default();
            api.send(method.parse().expect("a method"), &path, "a", &body).await.is_problem(403, "wrong-role");
        }
    }
    api.post_with_key("/counter-sales", "a", &json!([{"item": 1, "price_cents": 1}]))
        .await
        .is_problem(403, "wrong-role");
}
