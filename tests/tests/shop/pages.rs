//! Pages with real processes, which the storefront's own tests replace by fakes: a shop without carts, and a purchase
//! through two frontends while replicas are dead.

use reqwest::Method;
use std::time::Duration;
use tests::desk::sends_form;
use tests::{Answer, Cluster, Customer, assert_has, assert_lacks, wait_until};

/// Time limit until both catalogs have units.
const TIMEOUT: Duration = Duration::from_secs(10);

/// Sends a form and opens the page to which it redirects.
async fn send_form(customer: &Customer, page: &Answer, path: &str, fields: &[(&str, &str)]) -> Answer {
    let answer = sends_form(customer, page, path, fields).await;
    customer.opens(answer.has_status(303).header("location")).await
}

#[tokio::test]
async fn a_shop_without_carts_offers_none_and_sells_as_ever() {
    let shop = Cluster::pairs().start().await;
    let customer = shop.customer();
    for path in ["/", "/books/1", "/find?q=the"] {
        let page = customer.opens(path).await;
        let text = &page.has_status(200).text;
        assert!(!text.contains("Add to basket") && !text.contains("href=\"/cart\""), "{path}: {page}");
    }
    for path in ["/cart", "/checkout", "/sign-in", "/sign-up"] {
        let page = customer.opens(path).await;
        assert!(page.has_status(404).text.contains("Not available in this shop"), "{path}: {page}");
    }
    let book = customer.opens("/books/1").await;
    let checkout = send_form(&customer, &book, "/books/1/checkout", &[("quantity", "2")]).await;
    assert_lacks(&checkout.has_status(200).text, &["/sign-in"]);
    let bought = customer.checks_out(&checkout, &[]).await;
    let place = bought.has_status(303).header("location").trim_end_matches("?found=1");
    let receipt = customer.opens(place).await;
    assert_has(&receipt.has_status(200).text, &["€20.00"]);
    assert!(customer.opens("/orders").await.has_status(200).text.contains(place), "a guest's own orders are there");
}

#[tokio::test]
async fn a_guest_buys_by_forms_alone_while_a_replica_of_each_tier_is_dead() {
    let shop = Cluster::replicated().frontends(2).start().await;
    shop.connect_order_replicas(1).await;
    // Units of a dead catalog can't be sold, so the other one needs some.
    wait_until(TIMEOUT, "the other catalog holds some of book 1", async || {
        let request = shop.operator().as_replica(Method::GET, "catalogB", "/internal/items/1/holders");
        let holders = Answer::to(request).await;
        if holders.json()["catalogB"].as_u64() > Some(0) { Ok(()) } else { Err(holders.text) }
    })
    .await;
    let customer = shop.customer();
    let shelf = customer.opens("/").await;
    for name in ["catalogA", "orderB", "cartC"] {
        shop.kill(name).await;
    }
    let cart = send_form(&customer, &shelf, "/cart/items", &[("item", "1")]).await;
    assert_has(&cart.has_status(200).text, &["Added to your basket"]);
    // The other frontend shows the same cart.
    let customer = customer.at(shop.url("frontendB"));
    let page = customer.opens("/checkout").await;
    let bought = customer.checks_out(page.has_status(200), &[]).await;
    let receipt = customer.opens(bought.has_status(303).header("location")).await;
    assert_has(&receipt.has_status(200).text, &["Thank you for your order."]);
    assert_has(&customer.opens("/cart").await.text, &["Your basket is empty"]);
}
