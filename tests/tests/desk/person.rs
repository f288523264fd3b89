//! A customer asks for their data, and then for their erasure.

use crate::small_shop;
use serde_json::json;
use tests::service::Service;
use tests::trade::{EMAIL, PlacedOrder};

#[tokio::test]
async fn all_orders_of_a_person_are_found_exported_and_erased() {
    let service = Service::start_with(small_shop()).await;
    let mut orders = Vec::new();
    for (name, email) in [
        ("Ann Lee", EMAIL),
        ("A. Smith", EMAIL),
        ("Lee, Ann", "work@example.org"),
        ("Anna Leeds", "x@example.org"),
        ("Ann Lee", "ann.ann@example.org"),
    ] {
        orders.push(PlacedOrder::place_for(&service, &[(1, 1)], Some(json!({"name": name, "email": email}))).await);
    }
    let page = service.desk.opens(&format!("/desk/customers?q={EMAIL}")).await;
    page.has_text(&["A. Smith", "work@example.org", "ann.ann@example.org"]);
    assert_eq!((page.text.matches(" checked").count(), page.text.contains("Leeds")), (2, false));
    service
        .desk
        .opens(&format!("{}/erase", orders[0].desk))
        .await
        .has_text(&["The same name", orders[2].short_number()]);

    let form = |button| {
        [("q", EMAIL), ("order", orders[0].short_number()), ("order", orders[1].short_number()), (button, "yes")]
    };
    let file = service.posts("/desk/customers", &form("download")).await;
    assert_eq!(
        ["/orders/0/customer/name", "/orders/1/customer/name"].map(|name| file.string(name)),
        ["Ann Lee", "A. Smith"]
    );
    assert!(!file.text.contains(&orders[0].link["/orders/".len()..]), "the link is the customer's secret");
    let text =
        service.posts("/desk/customers", &[("order", orders[0].short_number()), ("download", "text")]).await.text;
    tests::assert_has(&text, &["Customer: Ann Lee", "1 × Emma: €10.70"]);
    service.posts("/desk/customers", &form("ask")).await.has_text(&["Not completed yet", "A. Smith"]);
    service.posts("/desk/customers", &form("sure")).await.has_text(&[
        "are erased in",
        "still have their data",
        "work@example.org",
    ]);
    service.desk.opens(&format!("/desk/customers?q={EMAIL}")).await.has_text(&["No order has these data"]);
}
