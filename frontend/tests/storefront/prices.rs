//! Price changes while a page with a buy button is open. Customers never pay a price that they have not seen.

use crate::browser::Browser;
use crate::list_pages::to_read;
use crate::stage::{Answer, Stage};
use domain::{ItemId, Money};

/// Changes the price of book 1 at the catalogs and in the frontend, with a newer stamp than all earlier prices.
pub(crate) async fn set_price(stage: &Stage, cents: u64) {
    let dearer = {
        let mut books = stage.world.books.lock();
        let book = books.get_mut(&ItemId(1)).expect("a book");
        (book.cost.value, book.cost.stamp.0) = (Money::from_cents(cents).expect("a price"), cents);
        book.clone()
    };
    assert_eq!(stage.push(&[dearer]).await.status / 100, 2);
}

/// Buys two copies with the unchanged form of the book's page.
async fn buys_two(browser: &mut Browser<'_>, page: &Answer) -> Answer {
    let fields = [("key", page.field("key")), ("price", page.field("price")), ("quantity", "2".into())];
    let fields: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (*name, value.as_str())).collect();
    browser.posts("/books/1/buy", page, &fields).await
}

#[actix_web::test]
async fn a_book_that_has_become_dearer_is_bought_once_its_buyer_has_seen_the_new_price() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let page = browser.opens("/books/1").await;
    set_price(&stage, 1100).await;
    let refused = buys_two(&mut browser, &page).await;
    assert_eq!((refused.status, stage.world.orders()), (409, 0), "{refused:?}");
    for words in [
        "<title>Please check the details",
        "The price has changed, so we haven’t placed your order",
        "<a href=\"#buy\">“How to get a good grade in 677 in 20 minutes a day.” cost €10.00</a> when you last looked",
        "but now costs €11.00.",
        "value=\"2\"",
    ] {
        assert!(refused.body.contains(words), "{words}: {}", refused.body);
    }
    assert_eq!(refused.field("key"), page.field("key"), "it goes on as the same purchase");
    let bought = buys_two(&mut browser, &refused).await;
    assert_eq!((bought.status, stage.world.orders(), stage.world.sold(1)), (303, 1, 2), "{bought:?}");
    // The same page again leads to the same order, even though the price has changed since.
    set_price(&stage, 1200).await;
    let again = buys_two(&mut browser, &refused).await;
    assert_eq!((again.header("location"), stage.world.orders()), (bought.header("location"), 1), "{again:?}");
}

#[actix_web::test]
async fn giver_sees_the_price_and_its_changes() {
    let stage = Stage::open().await;
    let (mut owner, mut giver) = (Browser::new(&stage), Browser::new(&stage));
    let lists = owner.opens("/lists").await;
    let form = [("do", "make"), ("name", "For Ada"), ("kind", "gift"), ("what", "1")];
    let made = owner.posts("/lists", &lists, &form).await;
    let own = owner.follows(&made).await;
    assert!(!own.body.contains("name=\"price\""), "the owner gives nothing: {}", own.body);
    let path = to_read(&own);
    let page = giver.opens(&path).await;
    assert!(
        page.body.contains("€10.00") && page.body.contains("In stock for collection</span><input"),
        "{}",
        page.body
    );
    set_price(&stage, 1100).await;
    let gives = async |giver: &mut Browser<'_>, page: &Answer| {
        giver.posts(&path, page, &[("do", "give"), ("item", "1"), ("price", &page.field("price"))]).await
    };
    let refused = gives(&mut giver, &page).await;
    assert_eq!((refused.status, stage.world.orders()), (409, 0), "{refused:?}");
    for words in [
        "The price has changed, so we haven’t placed your order",
        "<a href=\"#give-1\">",
        "id=\"give-1\"",
        "now costs €11.00",
    ] {
        assert!(refused.body.contains(words), "{words}: {}", refused.body);
    }
    let given = gives(&mut giver, &refused).await;
    assert_eq!((given.status, stage.world.orders()), (303, 1), "{given:?}");
    set_price(&stage, 1200).await;
    assert_eq!(gives(&mut giver, &refused).await.header("location"), given.header("location"));
    assert_eq!(stage.world.sold(1), 1);
}
