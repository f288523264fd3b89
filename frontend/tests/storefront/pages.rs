//! The storefront in a browser without JavaScript.

use crate::browser::Browser;
use crate::fakes::book;
use crate::stage::{Stage, books};
use reqwest::Method;

/// Whether a page has a script that is not a file of the shop. JSON-LD data is no script.
fn has_other_scripts(page: &str) -> bool {
    let data = page.matches("<script type=\"application/ld+json\">").count();
    page.matches("<script").count() != data + page.matches("<script type=\"module\" src=\"/static/").count()
}

#[actix_web::test]
async fn every_page_is_html_under_the_strict_policy() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    for path in [
        "/",
        "/topics/graduate%20school",
        "/books/1",
        "/books/5",
        "/find",
        "/find?q=xen",
        "/find?q=zzz",
        "/about",
        "/nowhere",
    ] {
        let page = browser.opens(path).await;
        assert_eq!(page.status, if path == "/nowhere" { 404 } else { 200 }, "{path}");
        assert_eq!(page.header("content-type"), "text/html; charset=utf-8", "{path}");
        assert_eq!(
            page.header("content-security-policy"),
            "default-src 'self'; img-src 'self' data:; style-src 'self'; script-src 'self'; base-uri 'none'; \
             form-action 'self'; frame-ancestors 'none'"
        );
        assert_eq!(page.header("x-content-type-options"), "nosniff");
        assert_eq!(page.header("x-frame-options"), "DENY");
        assert_eq!(page.header("referrer-policy"), "same-origin");
        assert!(page.body.starts_with("<!doctype html>") && page.body.contains("<h1"), "{path}");
        assert!(!has_other_scripts(&page.body) && !page.body.contains("style="), "{path}");
    }
}

#[actix_web::test]
async fn https_response_has_hsts() {
    let stage = Stage::open().await;
    let tags_for = async |proto: &str| {
        let page = stage.request(Method::GET, "/").header("X-Forwarded-Proto", proto).send().await.expect("an answer");
        page.headers().get("strict-transport-security").map(|value| value.to_str().expect("text").to_owned())
    };
    assert_eq!(tags_for("https").await.as_deref(), Some("max-age=15552000"));
    assert_eq!(tags_for("http").await, None);
}

#[actix_web::test]
async fn stock_and_prices_are_shown_as_text() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    for (id, stock, price) in
        [(1, "In stock for collection</span>", "€10.00"), (4, "Last copy", "€8.00"), (5, "Sold out", "€12.50")]
    {
        let page = browser.opens(&format!("/books/{id}")).await;
        assert!(page.body.contains(stock) && page.body.contains(price), "{id}: {}", page.body);
        assert_eq!(page.body.contains("class=\"buy\""), id != 5, "a sold-out book has no form");
    }
    let topic = browser.opens("/topics/graduate%20school").await.body;
    assert!(topic.contains("stock in\">In stock<") && !topic.contains("Last copy"), "{topic}");
    assert!(browser.opens("/").await.body.contains("2 titles"));
}

#[actix_web::test]
async fn a_purchase_leads_to_its_private_order() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let link = browser.buys(1).await;
    let order = browser.opens(&link).await;
    assert_eq!(order.status, 200);
    for words in
        ["Order O7", "How to get a good grade", "€10.00", "21 November 2025", "name=\"robots\" content=\"noindex\""]
    {
        assert!(order.body.contains(words), "{words}: {}", order.body);
    }
    assert_eq!(order.header("cache-control"), "private, no-store");
    assert_eq!(order.header("referrer-policy"), "no-referrer");
    let after = browser.opens("/books/1").await;
    assert!(after.body.contains("max=\"14\""), "the new count: {}", after.body);
}

#[actix_web::test]
async fn an_order_is_found_by_its_secret_link_alone() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let link = browser.buys(1).await;
    assert_eq!(Browser::new(&stage).opens(&link).await.status, 200, "the link alone opens the order");
    for path in ["/orders/196", "/orders/00000000-0000-4000-8000-000000000000", &link.to_uppercase()] {
        let page = Browser::new(&stage).opens(path).await;
        assert_eq!(page.status, 404, "{path}");
    }
    let without_link = Browser::new(&stage).opens("/orders/").await;
    assert_eq!((without_link.status, without_link.header("location")), (301, "/orders"));
}

#[actix_web::test]
async fn a_hostile_title_is_text_on_every_page() {
    let title = "</title><script>alert('x')</script>\"><img src=x onerror=1> \u{202e}שלום";
    let mut all = books();
    all.push(book(6, title, "</a><b>topic", 100, 3));
    let stage = Stage::open_with(all).await;
    let mut browser = Browser::new(&stage);
    let order = browser.buys(6).await;
    for path in [
        "/",
        "/books/6",
        "/topics/%3C%2Fa%3E%3Cb%3Etopic",
        "/find?q=alert",
        "/find?q=%3Cscript%3E%22",
        "/covers/6.svg",
        &order,
    ] {
        let page = browser.opens(path).await;
        assert_eq!(page.status, 200, "{path}");
        assert!(
            !has_other_scripts(&page.body) && !page.body.contains("<img src=x") && !page.body.contains("<b>"),
            "{path}"
        );
    }
    assert!(browser.opens("/books/6").await.body.contains("dir=\"auto\""));
}

#[actix_web::test]
async fn a_long_topic_is_shown_a_shelf_at_a_time() {
    let books = (1..=100).map(|id| book(id, &format!("Book {id}"), "novels", 100, 1)).collect();
    let stage = Stage::open_with(books).await;
    let mut browser = Browser::new(&stage);
    let mut next = "/topics/novels".to_owned();
    let mut seen = Vec::new();
    for expected in [48, 48, 4] {
        let page = browser.opens(&next).await;
        seen.push(page.body.matches("class=\"card\"").count());
        assert_eq!(seen.last(), Some(&expected), "{next}");
        let link = page.body.split("rel=\"next\" href=\"").nth(1).and_then(|rest| rest.split('"').next());
        next = link.unwrap_or_default().to_owned();
    }
    assert_eq!(next, "", "the last page has no next link");
    assert_eq!(browser.opens("/topics/novels?cursor=7").await.status, 422);
}

#[actix_web::test]
async fn errors_under_page_addresses_are_pages_that_help() {
    let stage = Stage::open().await;
    for (method, path, status, words) in [
        (Method::GET, "/books/999", 404, "Page not found"),
        (Method::GET, "/books/abc", 404, "Page not found"),
        (Method::GET, "/topics/none", 404, "Page not found"),
        (Method::GET, "/orders/5", 404, "Order not found"),
        (Method::DELETE, "/books/1", 405, "That doesn’t work here"),
        (Method::POST, "/about", 405, "That doesn’t work here"),
        (Method::GET, "/static/none.css", 404, "Page not found"),
    ] {
        let answer = Stage::send(stage.request(method, path)).await;
        assert_eq!((answer.status, answer.header("content-type")), (status, "text/html; charset=utf-8"), "{path}");
        assert!(answer.body.contains(words), "{path}: {}", answer.body);
    }
    let large = stage.request(Method::POST, "/books/1/checkout").form(&[("token", "x".repeat(20_000))]);
    let large = Stage::send(large).await;
    assert_eq!((large.status, large.body.contains("Too much at once")), (413, true));
    let plain = stage.request(Method::POST, "/books/1/checkout").body("token=1");
    assert_eq!(Stage::send(plain).await.status, 415);
    // Under other paths, the format depends on the client.
    let program = stage.get("/nowhere").await;
    assert_eq!((program.status, program.header("content-type")), (404, "application/json"));
    let browser = Browser::new(&stage).opens("/nowhere").await;
    assert_eq!((browser.status, browser.header("content-type")), (404, "text/html; charset=utf-8"));
}

#[actix_web::test]
async fn the_buy_address_itself_leads_back_to_the_book() {
    let stage = Stage::open().await;
    let page = Browser::new(&stage).opens("/books/1/checkout").await;
    assert_eq!((page.status, page.header("location")), (303, "/books/1"));
}

#[actix_web::test]
async fn files_and_covers_may_be_kept_for_ever_under_their_own_address() {
    let stage = Stage::open().await;
    let home = stage.get("/").await.body;
    let addresses: Vec<&str> =
        home.split(['"', '\'']).filter(|text| text.starts_with("/static/") || text.starts_with("/covers/")).collect();
    assert_eq!(addresses.len(), 17, "a style sheet, three scripts, an icon and twelve covers: {addresses:?}");
    for address in addresses {
        let file = stage.get(address).await;
        assert_eq!(file.status, 200, "{address}");
        assert_eq!(file.header("cache-control"), "public, max-age=31536000, immutable", "{address}");
    }
    let old = stage.get("/covers/1.svg?v=0").await;
    assert_eq!((old.status, old.header("cache-control")), (200, "public, max-age=60"));
    assert_eq!(stage.get("/static/shop.000000000000.css").await.header("cache-control"), "public, max-age=60");
    assert_eq!(stage.get("/covers/999.svg").await.status, 404);
    assert!(stage.get("/robots.txt").await.body.contains("Disallow: /orders\n"));
}

#[actix_web::test]
async fn the_about_page_shows_every_replica_and_who_is_down() {
    let mut stage = Stage::open().await;
    stage.buy(1, "k").await;
    stage.stop("catalogB").await;
    stage.until("catalogB", "down").await;
    let page = stage.get("/about").await.body;
    for name in ["catalogA", "catalogB", "orderA", "orderB", "cartA", "cartB", "cartC"] {
        assert!(page.contains(name), "{name}");
    }
    assert_eq!((page.matches("class=\"replica up\"").count(), page.matches("class=\"replica down\"").count()), (6, 1));
    assert!(page.contains("most recent to respond"), "{page}");
}

#[actix_web::test]
async fn the_session_cookie_is_secure_where_the_browser_came_by_https() {
    let stage = Stage::open().await;
    let plain = stage.get("/books/1").await;
    assert!(plain.header("set-cookie").contains("HttpOnly") && !plain.header("set-cookie").contains("Secure"));
    let https = Stage::send(stage.request(Method::GET, "/books/1").header("X-Forwarded-Proto", "https")).await;
    assert!(https.header("set-cookie").contains("Secure"));
    let again = Stage::send(stage.request(Method::GET, "/books/1").header("Cookie", plain.cookie())).await;
    assert_eq!(again.header("set-cookie"), "", "an existing session is kept");
}
