//! The first administrator, signing in, staff and the desk's refusals.

mod api;

use futures::future::join_all;
use reqwest::Method;
use reqwest::header::REFERER;
use tests::desk::{at_desk, sends_from, signs_in_as};
use tests::service::{TASK_TIMEOUT, until_status};
use tests::{Answer, Cluster, Customer, hidden, wait_until};

const PASSWORD: &str = "correct horse";

/// Asks for the link of the first administrator, as `bookend up` does.
async fn invitation(shop: &Cluster) -> Option<String> {
    let request =
        async || Answer::to(shop.operator().as_replica(Method::GET, "frontend", "/internal/invitation")).await;
    until_status(200, request).await.json().as_str().map(str::to_owned)
}

async fn posts(browser: &Customer, action: &str, fields: &[(&str, &str)]) -> Answer {
    browser.send(browser.request(Method::POST, action).form(fields)).await
}

async fn accepts(browser: &Customer, link: &str, name: &str, repeat: &str) -> Answer {
    let (path, code) = link.split_once("?code=").expect("a link with a code");
    let form = [("code", code), ("name", name), ("password", PASSWORD), ("repeat", repeat)];
    wait_until(TASK_TIMEOUT, "the shop answers", async || {
        let answer = posts(browser, path, &form).await;
        if answer.status == 503 { Err(answer.to_string()) } else { Ok(answer) }
    })
    .await
}

fn heading(page: &Answer) -> (u16, &str) {
    let heading = page.text.split_once("<h1>").and_then(|(_, rest)| rest.split_once("</h1>"));
    (page.status, heading.unwrap_or_else(|| panic!("no heading: {page}")).0)
}

#[tokio::test]
async fn one_link_admits_one_administrator() {
    let shop = Cluster::builder().carts(3).frontends(2).start().await;
    let link = invitation(&shop).await.expect("a new shop has no administrator");
    let visitor = shop.customer();
    assert_eq!(heading(&visitor.opens(&link).await), (200, "Welcome to your shop"));
    let forged = format!("{}{}", &link[..link.len() - 1], if link.ends_with('0') { '1' } else { '0' });
    for wrong in [&forged, &link[..link.len() - 1], "/desk/welcome?code="] {
        assert_eq!(heading(&visitor.opens(wrong).await), (404, "This link does not work"), "{wrong}");
        accepts(&visitor, wrong, "Eve", PASSWORD).await.has_status(404);
    }
    assert!(accepts(&visitor, &link, "Ann", "a slip").await.has_status(422).text.contains("passwords differ"));

    let frontends = shop.names(cluster::Tier::Frontend);
    let names = ["Ann", "Bo", "Cy", "Di"];
    let browsers: Vec<Customer> = frontends.iter().cycle().take(4).map(|name| shop.customer_at(name)).collect();
    let answers =
        join_all(browsers.iter().zip(names).map(|(browser, name)| accepts(browser, &link, name, PASSWORD))).await;
    let mut statuses: Vec<u16> = answers.iter().map(|answer| answer.status).collect();
    let winner =
        statuses.iter().position(|status| *status == 303).unwrap_or_else(|| panic!("nobody gets in: {statuses:?}"));
    statuses.sort_unstable();
    assert_eq!((statuses, answers[winner].header("location")), (vec![303, 410, 410, 410], "/desk/today"));
    let staff = browsers[winner].opens("/desk/staff").await;
    assert_eq!(staff.has_status(200).text.matches("/desk/staff?name=").count(), 1, "{staff}");
    accepts(&shop.customer(), &link, names[winner], PASSWORD).await.has_status(303);
    assert_eq!(heading(&visitor.opens(&link).await), (410, "This link is used up"));
    assert_eq!(invitation(&shop).await, None);

    // Without an administrator, there is a new link, and the old one stays used.
    let operator = at_desk(&shop, "Operator").await;
    sends_from(&operator, "/desk/staff", "/desk/staff", &[("name", names[winner]), ("remove", "true")])
        .await
        .has_status(303);
    accepts(&visitor, &link, "Eve", PASSWORD).await.has_status(410);
    accepts(&visitor, &invitation(&shop).await.expect("a link"), "Flo", PASSWORD).await.has_status(303);
}

#[tokio::test]
async fn staff_return_to_their_page_and_read_refusals_in_their_language() {
    let shop = Cluster::builder().carts(1).start().await;
    let operator = at_desk(&shop, "Operator").await;
    let saves = async |browser: &Customer, fields: &[(&str, &str)]| {
        sends_from(browser, "/desk/staff", "/desk/staff", fields).await
    };
    let bo = [("name", "Bo"), ("password", PASSWORD), ("role", "seller"), ("new", "true")];
    until_status(303, async || saves(&operator, &bo).await).await;
    assert!(saves(&operator, &bo).await.has_status(409).text.contains("is in use already"));

    let seller = shop.customer();
    let sign_in = seller.opens("/desk/orders?q=emma").await;
    assert_eq!(sign_in.header("location"), "/desk/sign-in?next=/desk/orders%3Fq%3Demma");
    let next = hidden(&seller.opens(sign_in.header("location")).await.text, "next").expect("the page to return to");
    for (next, location) in [("https://example.org/desk", "/desk/today"), (&next, "/desk/orders?q=emma")] {
        let answer = posts(&seller, "/desk/sign-in", &[("name", "bo"), ("token", PASSWORD), ("next", next)]).await;
        assert_eq!(answer.header("location"), location);
    }
    for path in ["/desk/today", "/desk/orders", "/desk/scan", "/desk/badges"] {
        seller.opens(path).await.has_status(200);
    }
    for path in ["/desk/reports", "/desk/tokens", "/desk/orders/A1/erase"] {
        assert_eq!(heading(&seller.opens(path).await), (403, "This needs an administrator"), "{path}");
    }

    seller.chooses_language("de");
    for (path, expected) in [
        ("/desk/orders/Z999", (404, "Bestellung nicht gefunden")),
        ("/desk/nothing", (404, "Seite nicht gefunden")),
        ("/desk/orders?state=x", (422, "Das hat nicht geklappt")),
    ] {
        let page = seller.opens(path).await;
        assert_eq!(heading(&page), expected);
        assert!(
            page.text.contains(r#"href="/desk/today">Zur Verwaltung"#) && !page.text.contains("<strong>"),
            "{page}"
        );
    }
    assert_eq!(
        heading(&posts(&seller, "/desk/sign-out", &[("token", "old")]).await),
        (403, "Dieses Formular ist veraltet")
    );

    // A new role keeps the password, and ends the sessions.
    saves(&operator, &[("name", "Bo"), ("role", "administrator")]).await.has_status(303);
    let form = seller.request(Method::POST, "/desk/orders/A1").form(&[("token", "x"), ("to", "packed")]);
    let refusal = seller.send(form.header(REFERER, format!("{}/desk/orders/A1", shop.url("frontend")))).await;
    assert_eq!(heading(&refusal), (403, "Sie sind abgemeldet"));
    assert!(refusal.text.contains(r#"href="/desk/sign-in?next=/desk/orders/A1""#), "{refusal}");
    signs_in_as(&seller, "Bo", PASSWORD).await.has_status(303);
    saves(&seller, &[("name", "Bo"), ("password", "battery staple"), ("role", "administrator")]).await.has_status(303);
    seller.opens("/desk/tokens").await.has_status(200);
    signs_in_as(&shop.customer(), "Bo", PASSWORD).await.has_status(401);
}
