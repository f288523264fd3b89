//! The shop's accent colour, home page and about page.

use crate::small_shop;
use std::time::Duration;
use tests::desk::{at_desk, sends_from};
use tests::{Answer, Customer, assert_has, assert_lacks, between, hidden, wait_until};

const PAGE: &str = "/desk/settings/appearance";
const PICKS: &str = "/desk/pages/picks";

async fn saves(desk: &Customer, fields: &[(&str, &str)]) -> Answer {
    sends_from(desk, PAGE, PAGE, fields).await
}

/// Returns the ids of the staff picks on the home page.
async fn picks(visitor: &Customer) -> Vec<String> {
    let page = visitor.opens("/").await.text;
    let section = page.split("aria-labelledby=\"picks\"").nth(1).and_then(|rest| rest.split("</section>").next());
    let links = section.unwrap_or_default().split("href=\"/books/").skip(1);
    links.filter_map(|rest| rest.split('"').next()).map(str::to_owned).collect()
}

#[tokio::test]
async fn the_owner_writes_the_home_page_and_the_about_page() {
    let rows = (1..=30).map(|id| format!("{id},,Volume {id},9.00,2\n")).collect::<Vec<_>>().concat();
    let stock = format!("id,isbn,title,price,units\n31,9780306406157,Emma,9.00,2\n{rows}");
    let shop = small_shop().stock(stock).start().await;
    let (desk, visitor) = (at_desk(&shop, "Ann").await, shop.customer());

    // Books without topics are reached by another way.
    let home = visitor.opens("/").await.text;
    assert!(home.contains("31 titles to discover.") && home.contains("All books in stock"), "{home}");
    assert!(!home.contains("Categories") && !home.contains("/static/brand/"), "{home}");
    for path in ["/books/1", "/covers/1.svg", "/topics"] {
        let page = visitor.opens(path).await;
        assert!(!page.has_status(200).text.to_lowercase().contains(">unsorted<"), "{page}");
    }
    wait_until(Duration::from_secs(20), "the search knows all books", async || {
        let page = visitor.opens("/find?available=true").await;
        if page.text.contains("31 titles") { Ok(()) } else { Err(page.to_string()) }
    })
    .await;

    let baseline = hidden(&desk.opens(PAGE).await.text, "baseline").expect("a baseline");
    saves(&desk, &[("headline", "Books <by> the sea"), ("introduction", "Since 1921.")]).await.has_status(303);
    let home = visitor.opens("/").await.text;
    assert_eq!(between(&home, "<h1 dir=\"auto\">", "</h1>"), "Books &#60;by&#62; the sea");
    assert!(home.contains("Since 1921.") && !home.contains("to discover"), "{home}");
    let late = saves(&desk, &[("baseline", &baseline), ("headline", "Mine")]).await;
    assert_has(&late.has_status(409).text, &["value=\"Mine\""]);
    saves(&desk, &[("headline", &"long ".repeat(50))]).await.has_status(422);
    saves(&desk, &[("name", "Not here")]).await.has_status(422);

    let edit = async |field, value| sends_from(&desk, PAGE, PICKS, &[(field, value)]).await;
    edit("q", "978-0-306-40615-7").await.has_status(303);
    assert_has(&edit("q", "volume").await.has_status(200).text, &["There are more matches."]);
    assert_has(&edit("q", "zzzzzz").await.has_status(422).text, &["No listed book matches"]);
    for button in ["add:7", "add:7", "add:8", "up:8", "up:31"] {
        edit("do", button).await.has_status(303);
    }
    assert_eq!(picks(&visitor).await, ["31", "8", "7"]);
    edit("do", "remove:31").await.has_status(303);
    sends_from(&desk, PAGE, "/desk/books/archive", &[("what", "archive"), ("book-8", "yes")]).await.has_status(303);
    assert_eq!(picks(&visitor).await, ["7"]);
    assert_has(&desk.opens("/desk/pages/picks").await.text, &["Archived, not shown"]);

    // A shop without samples keeps its status to itself, unless the owner says otherwise.
    let about = visitor.opens("/about").await.text;
    assert!(!about.contains("orderA"), "{about}");
    saves(&desk, &[("public_status", "always")]).await.has_status(303);
    assert_has(&visitor.opens("/about").await.text, &["orderA"]);
    saves(&desk, &[("public_status", "sometimes")]).await.has_status(422);

    saves(&desk, &[("accent", "red;}")]).await.has_status(422);
    saves(&desk, &[("accent", "#FFD700")]).await.has_status(303);
    let sheet = format!("/static/brand/{}", between(&visitor.opens("/cart").await.text, "href=\"/static/brand/", "\""));
    let sheet = visitor.get(&sheet).await;
    assert!(sheet.text.contains(", #ffd700)") && sheet.header("cache-control").contains("immutable"), "{sheet}");
    saves(&desk, &[("accent", "")]).await.has_status(303);
    assert_lacks(&visitor.opens("/cart").await.text, &["/static/brand/"]);
}

#[tokio::test]
async fn the_status_is_public_while_samples_are_on_sale() {
    let shop = small_shop().start().await;
    let (desk, visitor) = (at_desk(&shop, "Ann").await, shop.customer());
    let shows_status = async || visitor.opens("/about").await.has_status(200).text.contains("orderA");
    wait_until(Duration::from_secs(20), "the samples are counted", async || {
        if shows_status().await { Ok(()) } else { Err("no status".into()) }
    })
    .await;
    saves(&desk, &[("public_status", "never")]).await.has_status(303);
    assert!(!shows_status().await);
    saves(&desk, &[("public_status", "")]).await.has_status(303);
    assert!(shows_status().await);

    sends_from(&desk, PAGE, "/desk/books/samples", &[("what", "archive")]).await.has_status(303);
    wait_until(Duration::from_secs(20), "the shop is empty", async || {
        let home = visitor.opens("/").await.text;
        let is_empty = home.contains("There are no books in the online shop") && !home.contains("0 titles");
        if is_empty && !shows_status().await { Ok(()) } else { Err(home) }
    })
    .await;
}
