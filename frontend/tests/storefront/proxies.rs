//! The shop behind a proxy: the addresses in its answers, and the forms that it accepts.

use crate::stage::{Answer, Stage, frontend_settings};
use frontend::start::Settings;
use reqwest::{Method, RequestBuilder};
use tier_clients::cache::CacheMode;

/// Buys book 1 like a browser that opened the page at `origin`, through a proxy that adds the headers `forwarded`. Browsers
/// send no `Sec-Fetch-Site` to a shop without HTTPS.
async fn buys(stage: &Stage, frontend: usize, origin: &str, forwarded: &[(&str, &str)]) -> Answer {
    let through =
        |request: RequestBuilder| forwarded.iter().fold(request, |sent, (name, value)| sent.header(*name, *value));
    let page = Stage::send(through(stage.request_to(frontend, Method::GET, "/checkout?book=1"))).await;
    let form = through(stage.request_to(frontend, Method::POST, "/checkout?book=1"))
        .header("Cookie", page.cookie())
        .header("Origin", origin)
        .header("Referer", format!("{origin}/checkout?book=1"));
    let hidden = ["token", "key", "amount"].map(|name| (name, page.field(name)));
    let typed = [("handover", "collection"), ("name", "Ann"), ("email", "ann@example.org")]
        .map(|(name, value)| (name, value.into()));
    Stage::send(form.form(&[hidden, typed].concat())).await
}

#[actix_web::test]
async fn a_shop_sells_behind_a_proxy_that_hides_its_address_if_that_is_configured() {
    let mut stage = Stage::open().await;
    let shop = "http://shop.example:8080";
    assert_eq!(buys(&stage, 0, shop, &[]).await.status, 403, "the request looks cross-site");
    let url = Some(shop.parse().expect("an address"));
    stage.add_frontend_with("frontendB", Settings { currency: None, url, ..frontend_settings(CacheMode::Join) }).await;
    assert_eq!(buys(&stage, 1, shop, &[]).await.status, 303);
    let direct = format!("http://{}", stage.host_of(1));
    assert_eq!(buys(&stage, 1, &direct, &[]).await.status, 303, "its own address works as well");
    assert_eq!(buys(&stage, 1, "http://evil.example", &[]).await.status, 403);
    assert_eq!(stage.world.sold(1), 2);
    for path in ["/sitemap-topics.xml", "/robots.txt", "/opds", "/opds1/books", "/opensearch.xml", "/books/1"] {
        let response = stage.get_from(1, path).await;
        assert!(
            response.body.contains(&format!("{shop}/")) && !response.body.contains(&direct),
            "{path}: {response:?}"
        );
    }
}

#[actix_web::test]
async fn a_proxy_on_this_machine_may_name_the_host_that_browsers_asked_for() {
    let stage = Stage::open().await;
    let forwarded = [("X-Forwarded-Host", "shop.example")];
    assert_eq!(buys(&stage, 0, "http://shop.example", &forwarded).await.status, 303);
    assert_eq!(buys(&stage, 0, "http://evil.example", &forwarded).await.status, 403);
    let map = stage.request(Method::GET, "/sitemap-topics.xml").header("X-Forwarded-Host", "shop.example");
    let map = Stage::send(map).await;
    assert!(map.body.contains("<loc>http://shop.example/</loc>"), "{map:?}");
    assert!(map.header("vary").contains("X-Forwarded-Host"), "{map:?}");
}

#[actix_web::test]
async fn with_an_encrypted_address_cookies_are_sent_by_encrypted_connections_only() {
    let mut stage = Stage::open().await;
    let url = Some("https://shop.example".parse().expect("an address"));
    stage.add_frontend_with("frontendB", Settings { currency: None, url, ..frontend_settings(CacheMode::Join) }).await;
    let page = stage.get_from(1, "/books/1").await;
    assert!(page.header("set-cookie").contains("; Secure"), "{page:?}");
    assert!(!page.header("strict-transport-security").is_empty(), "{page:?}");
    assert!(!stage.get("/books/1").await.header("set-cookie").contains("Secure"));
}
