//! What a customer meets between a book's page and the payment: their earlier orders, the way to the provider and back, and items
//! that are sold out or no books.

use crate::small_shop;
use std::time::Duration;
use stripe_double::KEY;
use tests::desk::sends_from;
use tests::online::PayingShop;
use tests::service::Service;
use tests::trade::PlacedOrder;
use tests::{Answer, Customer, assert_has, assert_lacks, between};

const STOCK: &str = "id,title,authors,topic,tax_class,price,units\n\
    1,Emma,Jane Austen,novels,,9.50,50\n\
    2,Persuasion,Jane Austen,novels,,8,1\n\
    3,Sanditon,Jane Austen,novels,,7,0\n\
    4,Reader’s mug,Jane Austen,gifts,standard,12,1\n\
    5,Canvas bag,,gifts,standard,6,9\n";

/// Orders one copy with "Buy now", and returns the address of the order's page.
async fn order(customer: &Customer, item: u32, email: &str, payment: &str) -> String {
    let page = customer.opens(&format!("/checkout?book={item}&quantity=1")).await;
    let answer = customer.checks_out(&page, &[("name", "Ada Lovelace"), ("email", email), ("payment", payment)]).await;
    answer.has_status(303).header("location").split('?').next().expect("a path").into()
}

async fn enter(visitor: &Customer, path: &str, email: &str) {
    sends_from(visitor, path, path, &[("email", email), ("password", "correct horse")]).await.has_status(303);
}

fn listed_orders(page: &Answer) -> Vec<&str> {
    page.text.split("class=\"name\" href=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

/// Returns the name and the e-mail address with which the checkout opens.
async fn prefilled(customer: &Customer) -> [String; 2] {
    let page = customer.opens("/checkout?book=1").await.text;
    ["name", "email"].map(|field| {
        let input = between(&page, &format!(" name=\"{field}\""), ">");
        input.split(" value=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap_or_default().into()
    })
}

#[tokio::test]
#[ignore = "slow"]
async fn a_guests_orders_stay_in_that_browser_until_the_member_signs_out() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let (phone, laptop) = (service.shop.customer(), service.shop.customer());
    let as_guest = order(&phone, 1, "ada@example.org", "").await;
    enter(&phone, "/sign-up", "ada@example.org").await;
    enter(&laptop, "/sign-in", "ada@example.org").await;
    assert_eq!(prefilled(&phone).await, ["Ada Lovelace", "ada@example.org"]);
    assert_eq!(prefilled(&laptop).await, ["", "ada@example.org"]);

    let mut expected = vec![as_guest.clone()];
    for _ in 0..20 {
        expected.insert(0, order(&laptop, 1, "ada@example.org", "").await);
    }
    let first = phone.opens("/orders").await;
    let second = phone.opens(&format!("/orders?cursor={}", between(&first.text, "/orders?cursor=", "\""))).await;
    assert_eq!([listed_orders(&first), listed_orders(&second)].concat(), expected);
    second.has_text(&["ordered as a guest"]);
    let on_laptop = laptop.opens("/orders").await;
    assert_eq!(listed_orders(&on_laptop), expected[..20]);
    assert_lacks(&on_laptop.text, &["cursor="]);
    let account = phone.opens("/account").await;
    assert_eq!(listed_orders(&account), expected[..3]);
    assert_has(between(&account.text, "Recent orders", "Change password"), &["src=\"/covers/1.svg"]);

    sends_from(&phone, "/account", "/sign-out", &[]).await.has_status(303);
    assert_eq!(listed_orders(&phone.opens("/orders").await), [""; 0]);
    phone.opens(&as_guest).await.has_status(200);

    order(&phone, 1, "ada@example.org", "").await;
    enter(&phone, "/sign-up", "ben@example.org").await;
    assert_eq!(prefilled(&phone).await, ["", "ben@example.org"], "the guest was another person");
}

#[tokio::test]
async fn the_order_leads_to_the_provider_once_and_is_offered_to_a_customer_who_comes_back() {
    let shop = PayingShop::start_with_settings(small_shop(), STOCK, &[]).await;
    shop.save_key(KEY).await;
    let (customer, stranger) = (shop.service.shop.customer(), shop.service.shop.customer());
    let link = order(&customer, 2, "ada@example.org", "online").await;
    let forwarding = customer.opens(&link).await;
    let placed = PlacedOrder::from_link(&shop.service, &link).await;
    let url = shop.session(&placed).await.url;
    assert_eq!(forwarding.header("refresh"), format!("0; url={url}"));
    assert_has(forwarding.header("content-security-policy"), &["form-action 'self';"]);
    assert_lacks(customer.opens(&link).await.header("refresh"), &["url"]);

    for path in ["/books/2", "/checkout?book=1", "/cart"] {
        let page = customer.opens(path).await;
        page.has_text(&["is still waiting for your payment. We’ve reserved Persuasion for you. Pay €8.00"]);
        assert_has(&page.text, &[&url, &format!("{link}/cancel")]);
        assert_has(page.header("cache-control"), &["no-store"]);
        assert_lacks(&stranger.opens(path).await.text, &[&link]);
    }
    assert_eq!(customer.opens("/checkout?book=2").await.has_status(303).header("location"), link);

    shop.pay(&placed).await;
    assert_lacks(&customer.opens("/books/2").await.text, &[&link]);
}

#[tokio::test]
async fn the_orders_page_shows_while_the_provider_is_down() {
    let shop = PayingShop::start_with_settings(small_shop(), STOCK, &[]).await;
    shop.save_key(KEY).await;
    let customer = shop.service.shop.customer();
    shop.stripe.inject(
        stripe_double::Fault::ErrorBeforeWork,
        stripe_double::Operation::CreateSession,
        stripe_double::Times::UntilCleared,
    );
    let link = order(&customer, 1, "ada@example.org", "online").await;
    let page = customer.opens(&link).await;
    assert_has(&page.has_status(200).text, &["id=\"retry\""]);
    assert_lacks(page.header("refresh"), &["url"]);
}

#[tokio::test]
async fn a_sold_out_book_can_be_requested() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let customer = service.shop.customer();
    let page = customer.opens("/books/3").await;
    let form = customer.opens(&format!("/find/ask?{}", between(&page.text, "href=\"/find/ask?", "\""))).await;
    assert_has(&form.text, &["value=\"Sanditon, Jane Austen\""]);
    assert_lacks(&customer.opens("/books/1").await.text, &["/find/ask"]);
}

#[tokio::test]
async fn mugs_and_special_orders_are_not_recommended_as_books() {
    let service = Service::start_with_stock(small_shop(), STOCK).await;
    let fields = [("isbn", "9780306406157"), ("title", "Lady Susan"), ("authors", "Jane Austen"), ("price", "5")];
    service.submits("/desk/scan/title", &fields).await;
    service.shop.wait_for_search_index(Duration::from_mins(1)).await;
    let customer = service.shop.customer();
    let found = customer.wait_for_text("/find?q=austen", &["Lady Susan", "Reader’s mug"]).await;
    assert_lacks(&found.text, &["special-order", "Other books"]);
    for path in ["/", "/topics", "/books/1", "/opds1/new"] {
        let page = customer.opens(path).await;
        assert_lacks(
            &page.has_status(200).text,
            &["Lady Susan", "Reader’s mug", "Canvas bag", "special-order", "Other books"],
        );
    }
    customer.opens("/books/1").await.has_text(&["More by Jane Austen", "Persuasion"]);
    customer.opens("/topics/special-order").await.has_status(404);

    let mug = customer.opens("/books/4").await;
    mug.has_text(&["Only 1 left", "You may also like Canvas bag"]);
    assert_lacks(&mug.text, &["All books by", "/authors/", "Emma", "\"Book\""]);
    assert_lacks(&customer.opens("/books/5").await.has_text(&["Quantity"]).text, &["Copies"]);
    assert_lacks(&customer.get("/covers/4.svg").await.text, &["<text"]);
}
