//! A shop with a name does not call itself Bookend.

use config::Tier;
use std::collections::BTreeSet;
use tests::endpoints::{Guard, endpoints, example_path};
use tests::service::{Service, orders};
use tests::{assert_has, assert_lacks, between};

#[tokio::test]
async fn no_public_route_of_a_named_shop_says_bookend() {
    let service = Service::start().await;
    let visitor = service.shop.customer();
    let order = format!("/orders/{}", orders(&visitor, "ada@example.org").await.string("/uuid"));
    let routes = endpoints().iter().filter(|endpoint| {
        let is_public = endpoint.tier == Tier::Frontend && endpoint.guard == Guard::Open;
        is_public && !endpoint.is_stream() && endpoint.methods.iter().any(|method| method == "GET")
    });
    // Each route with a parameter gives an error page and, for a book, a real one.
    let mut open: Vec<String> = routes.flat_map(|endpoint| [example_path(endpoint), endpoint.filled("1")]).collect();
    open.extend([order.as_str(), "/topics/novels", "/find?q=emma", "/shop/terms", "/nowhere"].map(String::from));

    for language in ["en", "de"] {
        visitor.chooses_language(language);
        let (mut open, mut seen, mut wrong) = (open.clone(), BTreeSet::new(), Vec::new());
        while let Some(path) = open.pop() {
            if !seen.insert(path.clone()) {
                continue;
            }
            let text = visitor.opens(&path).await.text;
            wrong.extend(
                text.lines().filter(|line| line.contains("Bookend")).map(|line| format!("{path}: {line:.200}")),
            );
            if let Some(title) = text.strip_prefix("<!doctype html>").map(|page| between(page, "<title>", "<")) {
                assert!(title.contains("Corner Books"), "{path}: {title}");
            }
            open.extend(text.split(['"', '\'']).filter(|part| part.starts_with("/static/")).map(String::from));
        }
        assert!(seen.len() > 100, "{seen:?}");
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
    for path in ["/manifest.webmanifest", "/opensearch.xml", "/opds", "/opds1/new", "/api/openapi.json"] {
        assert_has(&visitor.get(path).await.text, &["Corner Books"]);
    }
    let mail = service.mail("ada@example.org", "Corner Books").await;
    assert_lacks(&mail.text, &["Bookend"]);
}
