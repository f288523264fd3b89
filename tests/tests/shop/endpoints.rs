//! Compares the route tables with a running shop and with its published OpenAPI document.

use config::Tier;
use std::assert_matches;
use std::collections::BTreeSet;
use tests::endpoints::{Endpoint, Guard, Style, endpoints, example_path};
use tests::{Answer, Cluster, assert_has, assert_lacks, raw};

/// Whether an answer says that the address or the method does not exist.
fn is_unrouted(answer: &Answer) -> bool {
    let signs = ["Nothing was found at", "no-such-address"];
    answer.status == 405 || signs.iter().any(|sign| answer.text.contains(sign))
}

/// Returns the methods that a tier supports at an address. An exact address takes precedence over a pattern.
fn methods(tier: Tier, address: &str) -> BTreeSet<&'static str> {
    let fits = |endpoint: &&Endpoint| {
        let (pattern, parts) = (endpoint.path.split('/'), address.split('/'));
        pattern.clone().count() == parts.clone().count()
            && pattern.zip(parts).all(|(pattern, part)| pattern.contains('{') || pattern == part)
    };
    let fitting: Vec<&Endpoint> = endpoints().iter().filter(|endpoint| endpoint.tier == tier).filter(fits).collect();
    let exact = fitting.iter().find(|endpoint| endpoint.path == address).or(fitting.first());
    let path = &exact.expect("the address of an endpoint").path;
    let same = fitting.iter().filter(|endpoint| endpoint.path == *path);
    same.flat_map(|endpoint| &endpoint.methods).map(String::as_str).collect()
}

/// Fails unless caches must revalidate these answers before each use, because they contain stock and prices.
async fn assert_stock_revalidated(shop: &Cluster) {
    for (replica, paths) in [
        (
            "frontend",
            &["/lookup?id=1", "/search?topic=novels", "/productslist", "/api/v1/books", "/api/v1/books/1"][..],
        ),
        ("catalogA", &["/item", "/item/1", "/item?id=1"][..]),
    ] {
        for path in paths {
            let answer = shop.get(replica, path).await;
            assert_eq!((answer.status, answer.header("cache-control")), (200, "no-cache"), "{replica} {path}");
        }
    }
}

/// Checks that each parameter of the book list filters it or is refused.
async fn assert_parameters_used(shop: &Cluster) {
    let one = shop.get("catalogA", "/item/1").await;
    shop.get("catalogA", "/item?id=1").await.is(200, &one.text);
    shop.get("catalogA", "/item?id=4294967000").await.fails(404, "4294967000");
    for (query, field) in [("id=x", "id"), ("id=1&topic=novels", "id"), ("title=Momo", "title")] {
        shop.get("catalogA", &format!("/item?{query}")).await.fails(422, field);
    }
}

#[tokio::test]
async fn every_route_has_its_methods_and_caching() {
    let shop = Cluster::start().await;
    for endpoint in endpoints() {
        let member = shop.roster().in_tier(endpoint.tier).next().expect("a replica of each tier");
        let routed = methods(endpoint.tier, &example_path(endpoint));
        for method in ["GET", "HEAD", "POST", "PUT", "DELETE", "PATCH"] {
            let request = raw::request(method, example_path(endpoint).as_bytes(), &[], b"");
            let answer =
                raw::exchange(member.listen_address(false), &request, raw::Then::Waits).await.expect("an answer");
            let what = format!("{} {method} {}: {answer}", member.name, endpoint.path);
            match (routed.contains(method), method) {
                (true, "HEAD") => assert_ne!(answer.status, 405, "{what}"),
                (true, _) => assert!(!is_unrouted(&answer), "{what}"),
                (false, _) => assert_matches!(answer.status, 404 | 405, "{what}"),
            }
            if endpoint.guard != Guard::Open && endpoint.methods.iter().any(|own| own == method) {
                assert_eq!(answer.status, 401, "without credentials: {what}");
            }
            assert!(!answer.header("cache-control").is_empty(), "Cache-Control is missing: {what}");
        }
    }
    assert_stock_revalidated(&shop).await;
    assert_parameters_used(&shop).await;
}

/// Whether the document must describe this endpoint: all endpoints for programs outside the shop, including the operator's.
fn is_public(endpoint: &Endpoint) -> bool {
    let files = ["/sw.js", "/manifest.webmanifest", "/favicon.svg", "/favicon.ico", "/robots.txt", "/opensearch.xml"];
    // These follow external standards.
    let feeds = ["/sitemap", "/opds"];
    endpoint.tier == Tier::Frontend
        && endpoint.guard != Guard::Insider
        && endpoint.style != Style::Page
        && !files.contains(&endpoint.path.as_str())
        && !feeds.iter().any(|begins| endpoint.path.starts_with(begins))
}

#[tokio::test]
async fn openapi_document_matches_the_api_routes() {
    let shop = Cluster::start().await;
    let document = shop.get("frontend", "/api/openapi.json").await;
    let document = document.has_status(200).json();
    assert!(document["openapi"].as_str().is_some_and(|version| version.starts_with("3.1")), "{}", document["openapi"]);
    let described: BTreeSet<(String, String)> = document["paths"]
        .as_object()
        .expect("paths")
        .iter()
        .flat_map(|(path, item)| {
            item.as_object().expect("operations").keys().map(|method| (path.clone(), method.clone()))
        })
        .collect();
    let public = endpoints().iter().filter(|endpoint| is_public(endpoint));
    let public: BTreeSet<(String, String)> = public
        .flat_map(|one| one.methods.iter().map(|method| (one.path.clone(), method.to_lowercase())))
        // HEAD is supported wherever a read-only GET is, and needs no description.
        .filter(|(_, method)| method != "head")
        .collect();
    assert_eq!(described, public, "the document on the left, the table on the right");
    for (path, method) in described {
        let method = method.to_uppercase().parse().expect("a method");
        let answer = Answer::to(shop.request(method, "frontend", &path)).await;
        assert!(answer.status != 0 && answer.status < 500 && !is_unrouted(&answer), "{path}: {answer}");
        let documented = &document["paths"][&path];
        let statuses: Vec<&String> = documented
            .as_object()
            .expect("operations")
            .values()
            .flat_map(|operation| operation["responses"].as_object().expect("answers").keys())
            .collect();
        assert!(statuses.contains(&&answer.status.to_string()), "{path} answers {answer}, and has only {statuses:?}");
    }
    // The HTML documentation is generated from the document and works without scripts.
    let page = shop.customer().opens("/api/docs").await;
    assert_eq!(page.status, 200);
    assert_has(&page.text, &["/api/v1/books"]);
    assert_lacks(&page.text, &["<script>"]);
}
