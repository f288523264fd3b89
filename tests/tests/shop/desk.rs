//! The desk while replicas fail: its forms, its picture of the shop, and its sessions.

use config::Tier;
use domain::ItemId;
use placement::home::home;
use reqwest::Method;
use reqwest::header::COOKIE;
use std::time::Duration;
use tests::desk::{at_desk, sends_form, sends_from};
use tests::{Answer, Cluster, assert_has, hidden, wait_until};

const KNOWN: Duration = Duration::from_secs(5);

#[tokio::test]
async fn an_unconfirmed_restock_is_repeated_with_the_same_key() {
    let shop = Cluster::pairs().start().await;
    let browser = at_desk(&shop, "Ann").await;
    let home = home(&ItemId(1).key(), shop.names(Tier::Catalog)).expect("a catalog");
    let before = shop.customer().looks_up(1).await.expect("it is there").count;
    let page = browser.opens("/desk/books/1").await;
    shop.pause(home);
    let more = [("what", "difference"), ("value", "5")];
    let unsure = sends_form(&browser, &page, "/desk/books/1", &more).await;
    shop.resume(home);
    assert_eq!((unsure.status, hidden(&unsure.text, "key")), (503, hidden(&page.text, "key")), "{unsure}");
    assert_has(&unsure.text, &["value=\"5\""]);
    // A further mistake in the form keeps the key.
    let unsure = sends_form(&browser, &unsure, "/desk/books/1", &[("what", "difference"), ("value", "5x")]).await;
    assert_eq!((unsure.status, hidden(&unsure.text, "key")), (422, hidden(&page.text, "key")), "{unsure}");
    wait_until(KNOWN, "the units are there once", async || {
        let again = sends_form(&browser, &unsure, "/desk/books/1", &more).await;
        if again.status == 303 { Ok(()) } else { Err(again.to_string()) }
    })
    .await;
    assert_eq!(shop.customer().looks_up(1).await.expect("it is there").count, before + 5);
}

#[tokio::test]
async fn the_desk_finds_books_and_tells_which_catalog_holds_how_many() {
    let shop = Cluster::pairs().all_samples().start().await;
    let browser = at_desk(&shop, "Ann").await;
    let all = browser.opens("/desk/books").await;
    assert_has(&all.has_status(200).text, &["href=\"/desk/books/404\""]);
    let number = browser.opens("/desk/books?q=1").await;
    assert_eq!((number.status, number.header("location")), (303, "/desk/books/1"));
    let book = browser.opens("/desk/books/1").await.text;
    assert!(book.contains("catalogA") && book.contains("catalogB"), "{book}");
    // The page shows the same data in its map, and updates it.
    let picture = browser.opens("/desk?book=1").await;
    assert_has(&picture.has_status(200).text, &["data-events=\"/desk/events?book=1\""]);
    wait_until(KNOWN, "the map shows that the catalogs are in step", async || {
        let picture = browser.opens("/desk?book=1").await.text;
        if picture.contains("class=\"map shares\"") && picture.contains("In sync") { Ok(()) } else { Err(picture) }
    })
    .await;
    assert_eq!(browser.opens("/desk?book=one").await.status, 422);
    assert_eq!(browser.opens("/desk/books/4294967000").await.status, 404);
    shop.kill("catalogB").await;
    wait_until(KNOWN, "the frontend knows", async || {
        let book = browser.opens("/desk/books/1").await;
        if book.has_status(200).text.contains("not responding") { Ok(()) } else { Err(book.text) }
    })
    .await;
}

#[tokio::test]
async fn the_picture_comes_again_and_again_and_shows_who_is_down() {
    let shop = Cluster::pairs().carts(1).start().await;
    let browser = at_desk(&shop, "Ann").await;
    let page = browser.opens("/desk").await;
    for name in ["catalogA", "catalogB", "orderA", "orderB", "cartA", "frontend"] {
        assert!(page.has_status(200).text.contains(name), "{name}");
    }
    let cookie = browser.cookie("bookend-desk").expect("a session");
    let request = shop.request(Method::GET, "frontend", "/desk/events");
    let mut answer = request.header("cookie", format!("bookend-desk={cookie}")).send().await.expect("an answer");
    assert_eq!(answer.headers()["content-type"], "text/event-stream");
    shop.kill("catalogB").await;
    let mut seen = String::new();
    // Reads the stream until it reports the stopped replica.
    while !seen.contains("catalogB became unavailable.") {
        let part = answer.chunk().await.expect("it can be read").expect("it goes on");
        seen.push_str(&String::from_utf8_lossy(&part));
    }
    assert!(seen.starts_with("event: picture\ndata: ") && seen.contains("member bad away"), "{seen}");
    // An open stream does not delay the stop: the frontend closes it first.
    shop.stop("frontend").await;
    while answer.chunk().await.is_ok_and(|part| part.is_some()) {}
}

#[tokio::test]
async fn the_picture_shows_when_each_catalog_had_what_one_of_them_wrote() {
    let shop = Cluster::pairs().catalogs(3).start().await;
    let browser = at_desk(&shop, "Ann").await;
    let tells = async |expected: &str| {
        let page = browser.opens("/desk/replicas").await;
        let words = page.text.split("class=\"spread\"").nth(1).and_then(|rest| rest.split("aria-label=\"").nth(1));
        let words = words.and_then(|rest| rest.split('"').next()).unwrap_or_default();
        if words.contains(expected) { Ok(()) } else { Err(format!("{expected}: {words}")) }
    };
    shop.operator().puts("catalogA", 4, &serde_json::json!({"cost": 3.5})).await.has_status(201);
    wait_until(KNOWN, "the write is at all catalogs", async || tells("catalogA, ").await.and(tells(": synced ").await))
        .await;
    shop.kill("catalogC").await;
    shop.operator().puts("catalogA", 4, &serde_json::json!({"cost": 4.5})).await.has_status(201);
    wait_until(KNOWN, "the write is missing at catalogC", async || tells(" s ago: missing on catalogC").await).await;
    shop.restart("catalogC").await;
    wait_until(KNOWN, "the write reaches catalogC", async || tells(": synced after ").await).await;
}

/// Whether a frontend accepts this value of the desk's cookie.
async fn accepts(shop: &Cluster, frontend: &str, cookie: &str) -> bool {
    let request = shop.request(Method::GET, frontend, "/desk/orders").header(COOKIE, format!("bookend-desk={cookie}"));
    !Answer::to(request).await.header("location").starts_with("/desk/sign-in")
}

#[tokio::test]
async fn a_signed_out_cookie_is_refused_at_every_frontend_and_after_restarts() {
    let shop = Cluster::pairs().frontends(3).start().await;
    let (leaving, staying) = (at_desk(&shop, "Ann").await, at_desk(&shop, "Ann").await);
    let [ended, valid] = [&leaving, &staying].map(|browser| browser.cookie("bookend-desk").expect("a cookie"));
    let only_valid_is_accepted = async |frontend: &str| {
        let is_accepted =
            async || accepts(&shop, frontend, &valid).await.then_some(()).ok_or_else(|| "refused".to_owned());
        wait_until(KNOWN * 4, "the other session goes on", is_accepted).await;
        assert!(!accepts(&shop, frontend, &ended).await, "{frontend}");
    };
    shop.kill("frontendC").await;
    sends_from(&leaving, "/desk", "/desk/sign-out", &[]).await.has_status(303);
    for frontend in ["frontend", "frontendB"] {
        only_valid_is_accepted(frontend).await;
    }
    shop.kill("frontend").await;
    shop.kill("frontendB").await;
    for frontend in ["frontendC", "frontend", "frontendB"] {
        shop.restart(frontend).await;
    }
    for frontend in ["frontendC", "frontend", "frontendB"] {
        only_valid_is_accepted(frontend).await;
    }
}
