//! Standard formats for other programs: sitemaps for search engines and OPDS catalogues for reading apps.

use serde_json::Value;
use std::collections::BTreeSet;
use std::time::Duration;
use tests::{Cluster, assert_has, wait_until};

/// Returns the addresses in a sitemap.
fn places(map: &str) -> Vec<String> {
    map.split("<loc>").skip(1).filter_map(|rest| Some(rest.split_once("</loc>")?.0.to_owned())).collect()
}

#[tokio::test]
async fn sitemap_leads_robots_to_every_book_and_topic() {
    let shop = Cluster::pairs().all_samples().start().await;
    let robots = shop.get("frontend", "/robots.txt").await;
    let origin = shop.url("frontend");
    let sitemap_url =
        robots.has_status(200).text.lines().find_map(|line| line.strip_prefix("Sitemap: ").map(str::to_owned));
    assert_eq!(sitemap_url.as_deref(), Some(format!("{origin}/sitemap.xml").as_str()), "{robots}");
    let index = shop.get("frontend", "/sitemap.xml").await;
    assert_eq!(index.has_status(200).header("content-type"), "application/xml; charset=utf-8");
    let mut pages = BTreeSet::new();
    for part in places(&index.text) {
        let path = part.strip_prefix(&origin).unwrap_or_else(|| panic!("{part} is no whole address of the shop"));
        let (folder, _) = part.rsplit_once('/').expect("a path");
        let listed = places(&shop.get("frontend", path).await.has_status(200).text);
        assert!(listed.iter().all(|page| page.starts_with(&format!("{folder}/"))), "search engines ignore {listed:?}");
        pages.extend(listed);
    }
    let books = shop.get("frontend", "/api/v1/books?limit=1000").await.has_status(200).json();
    let books = books["books"].as_array().expect("books").clone();
    assert!(books.len() > 100, "the seed's books");
    for book in &books {
        assert!(pages.contains(&format!("{origin}/books/{}", book["id"])), "{book} is in no part");
    }
    let mut topics = 0;
    for page in pages.iter().filter(|page| page.contains("/topics/")).take(5) {
        topics += 1;
        shop.get("frontend", &page[origin.len()..]).await.has_status(200);
    }
    assert!(topics > 0 && pages.contains(&format!("{origin}/")), "{pages:?}");
    assert_has(&shop.get("frontend", "/sitemap-85899.xml").await.has_status(404).text, &["no-such-part"]);
    shop.kill("catalogA").await;
    wait_until(Duration::from_secs(5), "the other catalog serves the sitemap too", async || {
        let index = shop.get("frontend", "/sitemap.xml").await;
        if index.status == 200 && places(&index.text).len() > 1 { Ok(()) } else { Err(index.text) }
    })
    .await;
}

/// Returns the address of the link with this relation.
fn link(document: &Value, rel: &str) -> Option<String> {
    let links = document["links"].as_array()?;
    Some(links.iter().find(|link| link["rel"] == rel)?["href"].as_str()?.to_owned())
}

#[tokio::test]
async fn opds_reader_reaches_every_book_and_can_search() {
    let shop = Cluster::builder().all_samples().start().await;
    let origin = shop.url("frontend");
    let opened = async |address: &str| {
        let path = address.strip_prefix(&origin).unwrap_or_else(|| panic!("{address} is no whole address of the shop"));
        let answer = shop.get("frontend", path).await;
        let media = answer.has_status(200).header("content-type");
        assert!(media.starts_with("application/opds"), "{address}: {media}");
        answer.json()
    };
    let home = shop.get("frontend", "/").await;
    assert!(home.has_status(200).text.contains("type=\"application/opds+json\""), "a page says where the catalogue is");
    let start = opened(&format!("{origin}/opds")).await;
    let ways = start["navigation"].as_array().expect("ways").clone();
    let way = |title: &str| {
        let found = ways.iter().find(|way| way["title"] == title).unwrap_or_else(|| panic!("no {title}: {start}"));
        (found["href"].as_str().expect("an address").to_owned(), found["properties"]["numberOfItems"].as_u64())
    };
    let ((mut next, titles), mut books) = (way("All books"), BTreeSet::new());
    loop {
        let part = opened(&next).await;
        for book in part["publications"].as_array().expect("publications") {
            assert_eq!(book["links"][1]["rel"], "http://opds-spec.org/acquisition/buy", "{book}");
            assert_eq!(book["links"][1]["properties"]["price"]["currency"], "EUR", "{book}");
            books.insert(book["links"][0]["href"].as_str().expect("an address").to_owned());
        }
        match link(&part, "next") {
            Some(further) => next = further,
            None => break,
        }
    }
    assert_eq!(Some(books.len() as u64), titles);
    let topic = opened(ways[2]["href"].as_str().expect("an address")).await;
    assert!(topic["publications"].as_array().is_some_and(|books| !books.is_empty()), "{topic}");
    let new = opened(&way("New titles").0).await;
    let book = opened(link(&new["publications"][0], "self").as_deref().expect("its own address")).await;
    let title = book["metadata"]["title"].as_str().expect("a title").to_owned();
    let search = link(&start, "search").expect("a search").replace("{?query}", "?query=");
    let words = title.replace(' ', "+").to_lowercase();
    wait_until(Duration::from_secs(10), "the index finds it", async || {
        let found = shop.get("frontend", &format!("{}{words}", &search[origin.len()..])).await;
        if found.text.contains(&title) { Ok(()) } else { Err(found.text) }
    })
    .await;
    for (path, status) in [
        ("/opds/books/4294967000", 404),
        ("/opds/topics/none", 404),
        ("/opds/find", 400),
        ("/opds/books?cursor=7", 422),
    ] {
        assert_has(&shop.get("frontend", path).await.has_status(status).text, &["\"status\""]);
    }
}

#[tokio::test]
async fn the_new_titles_are_a_feed_of_atom_too() {
    let shop = Cluster::builder().all_samples().start().await;
    let feed = shop.get("frontend", "/opds1/new").await;
    assert!(feed.has_status(200).header("content-type").starts_with("application/atom+xml"), "{feed}");
    assert!(feed.text.matches("<entry>").count() >= 50 && feed.text.contains("<updated>20"), "{feed}");
    let start = shop.get("frontend", "/opds1").await;
    assert_has(&start.has_status(200).text, &["kind=acquisition"]);
    for path in ["/opds1/books", "/opds1/books/1"] {
        assert_has(&shop.get("frontend", path).await.has_status(200).text, &["acquisition/buy"]);
    }
    let search = shop.get("frontend", "/opensearch.xml").await;
    assert_has(&search.has_status(200).text, &["/opds1/find?query={searchTerms}"]);
}
