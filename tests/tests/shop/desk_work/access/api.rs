//! An API token at two frontends, from its creation to its end.

use reqwest::Method;
use serde_json::json;
use std::time::Duration;
use tests::service::{Service, files_with, until_status};
use tests::{Answer, ApiClient, Cluster, hidden, wait_until};

/// Time in which every frontend follows a change of tokens.
const AGREEMENT: Duration = Duration::from_secs(15);

#[tokio::test]
async fn a_till_books_each_receipt_and_delivery_once_until_its_token_is_revoked() {
    let stock = "id,isbn,sku,title,price,units\n1,9780306406157,,Emma,10.70,20\n2,,K-2,Kim,10.70,20\n";
    let service = Service::start_with_stock(Cluster::replicated().frontends(2), stock).await;
    let shop = &service.shop;
    let till = ApiClient::new(&service, "Till", "seller").await;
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
    shop.customer().wait_for_copies(1, 18).await;

    let unknown = till.post_with_key("/deliveries", "D-1", &json!([{"item": 1}, {"isbn": "9783161484100"}])).await;
    assert_eq!(unknown.is_problem(404, "no-such-item").string("/field"), "lines[1].isbn");
    for _ in 0..2 {
        until_status(200, async || till.post_with_key("/deliveries", "D-1", &scanned).await).await;
    }
    till.post_with_key("/deliveries", "D-1", &json!([{"item": 1, "quantity": 9}])).await.is_problem(422, "other-use");
    shop.customer().wait_for_copies(1, 20).await;
    shop.customer().wait_for_copies(2, 20).await;
    service.shows("/desk/changes", "Till (API)").await;

    let other_frontend = shop.names(config::Tier::Frontend)[1];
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

    let accountant = ApiClient::new(&service, "Accountant", "reader").await;
    accountant.lists("handover=counter", &[sale.integer("/number")]).await;
    accountant.post_with_key("/counter-sales", "R-1", &scanned).await.is_problem(403, "wrong-role");
    // Another till may print the same receipt number.
    let second_till = ApiClient::new(&service, "Till upstairs", "seller").await;
    assert_ne!(
        second_till.post_with_key("/counter-sales", "R-1", &scanned).await.integer("/number"),
        sale.integer("/number")
    );
}
