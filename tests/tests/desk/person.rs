//! A customer asks for their data, and then for their erasure.

use crate::small_shop;
use serde_json::json;
use tests::desk::sends_from;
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
    service.posts("/desk/customers", &form("ask")).await.has_text(&["Not yet completed", "A. Smith"]);
    service.posts("/desk/customers", &form("sure")).await.has_text(&[
        "has been erased from",
        "still contain customer data",
        "work@example.org",
    ]);
    service.desk.opens(&format!("/desk/customers?q={EMAIL}")).await.has_text(&["No orders match these details"]);
}

#[tokio::test]
async fn an_order_is_found_by_its_former_email_address() {
    let service = Service::start_with(small_shop()).await;
    let order = PlacedOrder::place(&service, &[(1, 1)], None).await;
    let correction = [("correction", "0"), ("name", "Bea Marsh"), ("email", "bea@example.org")];
    order.submit(&service, "/customer", &correction).await;
    let page = service.desk.opens(&format!("/desk/customers?q={EMAIL}")).await;
    assert_eq!(page.has_text(&["Bea Marsh"]).text.matches(" checked").count(), 0, "it may be another person's order");
    let file = service.posts("/desk/customers", &[("order", order.short_number()), ("download", "yes")]).await;
    assert_eq!(file.string("/orders/0/customer_before_corrections/0/email"), EMAIL);
}

#[tokio::test]
async fn a_member_without_orders_is_found_exported_and_deleted() {
    let service = Service::start_with(small_shop()).await;
    let (member, account) = (service.shop.customer(), [("email", EMAIL), ("password", "correct horse")]);
    sends_from(&member, "/sign-up", "/sign-up", &account).await.has_status(303);
    service.desk.opens("/desk/customers?q=Ann@example.org").await.has_text(&["has an account in your shop"]);

    let sends = async |action| service.posts("/desk/customers/account", &[("q", EMAIL), ("do", action)]).await;
    assert_eq!(sends("download").await.string("/account/email"), EMAIL);
    sends("ask").await.has_text(&["Delete this account?"]);
    sends("delete").await.has_status(200).has_text(&["The account has been deleted."]);
    sends("download").await.has_status(409).has_text(&["There’s no account for this address."]);
    sends_from(&service.shop.customer(), "/sign-in", "/sign-in", &account).await.has_status(401);
    service.desk.wait_for_text("/desk/changes", &["Deleted a customer"]).await;
}
