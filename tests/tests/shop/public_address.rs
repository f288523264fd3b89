//! Any web address other than loopback makes a shop public, wherever it was entered.

use reqwest::Method;
use serde_json::json;
use tests::desk::{at_desk, sends_from};
use tests::service::{Service, until_available, until_status};
use tests::{Answer, Cluster};

const STOCK: &str = "id,title,price,units\n1,Emma,9.50,500\n";

/// Returns the status of `GET /buy` through a proxy.
async fn buy(shop: &Cluster) -> u16 {
    let request = || shop.request(Method::GET, "frontend", "/buy?id=1").header("X-Forwarded-For", "203.0.113.66");
    until_available(async || Answer::to(request()).await).await.status
}

async fn restart_without_cart_replicas(shop: &Cluster) {
    shop.kill("cartA").await;
    shop.kill("frontend").await;
    shop.restart("frontend").await;
}

#[tokio::test]
async fn an_address_at_the_desk_makes_the_shop_public_until_it_is_removed() {
    let service = Service::start_with_stock(Cluster::builder(), STOCK).await;
    let shop = &service.shop;
    assert_eq!((buy(shop).await, shop.get("frontend", "/metrics").await.status), (200, 200));

    service.submits("/desk/settings", &[("url", "https://shop.example")]).await;
    assert_eq!((buy(shop).await, shop.get("frontend", "/metrics").await.status), (401, 401));
    let body =
        json!({"lines": [{"item": 1, "quantity": 100}], "customer": {"name": "Ann", "email": "ann@example.org"}});
    let request = shop.request(Method::POST, "frontend", "/api/v1/orders").header("X-Forwarded-For", "203.0.113.66");
    Answer::to(request.json(&body)).await.is_problem(403, "order-limit");

    restart_without_cart_replicas(shop).await;
    assert_eq!(buy(shop).await, 401);
    shop.restart("cartA").await;
    let desk = at_desk(shop, "Ann").await;
    let loopback = [("url", "http://localhost:8010")];
    until_status(303, async || sends_from(&desk, "/desk/staff", "/desk/settings", &loopback).await).await;
    restart_without_cart_replicas(shop).await;
    assert_eq!(buy(shop).await, 200);
}

#[tokio::test]
async fn a_frontend_without_cart_replicas_remembers_that_purchases_need_a_token() {
    let service = Service::start_with_settings(Cluster::builder(), STOCK, &[("open_purchases", "token")]).await;
    restart_without_cart_replicas(&service.shop).await;
    assert_eq!(buy(&service.shop).await, 401);

    // A frontend that has never read the settings doesn't guess.
    service.shop.kill("frontend").await;
    service.shop.wipe("frontend");
    service.shop.restart("frontend").await;
    service.shop.get("frontend", "/buy?id=1").await.fails(503, "has not read the shop's settings");
}

#[tokio::test]
async fn an_address_in_the_environment_makes_the_shop_public() {
    let shop = Cluster::builder().stock(STOCK).variable("SHOP_URL", "https://shop.example").start().await;
    assert_eq!(buy(&shop).await, 401);
}
