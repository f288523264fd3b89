//! Staff at the desk: accounts with roles, and the forms for books.

use tests::desk::{sends_from, signs_in_as};
use tests::service::{Service, orders};

#[tokio::test]
async fn a_seller_packs_orders_but_administers_nothing_and_is_signed_out_when_removed() {
    let service = Service::start().await;
    service.posts("/desk/staff", &[("name", "Bo"), ("password", "short")]).await.has_status(422);
    service.submits("/desk/staff", &[("name", "Bo"), ("password", "correct horse"), ("role", "seller")]).await;
    let seller = service.shop.customer();
    signs_in_as(&seller, "Bo", "wrong horse").await.has_status(401);
    signs_in_as(&seller, "bo", "correct horse").await.has_status(303);
    let order =
        format!("/desk/orders/{}", orders(&service.shop.customer(), "ada@example.org").await.string("/short_number"));
    sends_from(&seller, &order, &order, &[("to", "packed")]).await.has_status(303);
    seller.opens("/desk/books/1").await.has_status(200);
    for path in [
        "/desk/settings",
        "/desk/staff",
        "/desk/alarms",
        "/desk/replicas",
        "/desk/books/new",
        "/desk/books/n%65w",
        "/desk/reports/takings.csv",
    ] {
        assert!(seller.opens(path).await.has_status(403).text.contains("This needs an administrator"), "{path}");
    }
    for path in ["/desk/settings", "/desk/staff", "/desk/alarms", "/desk/books/new", &format!("{order}/erase")] {
        sends_from(&seller, &order, path, &[]).await.has_status(403);
    }
    sends_from(&seller, &order, "/desk/books/1", &[("key", "k"), ("what", "price"), ("value", "1")])
        .await
        .has_status(403);
    service.submits("/desk/staff", &[("name", "Bo"), ("remove", "true")]).await;
    assert_eq!(seller.opens(&order).await.header("location"), format!("/desk/sign-in?next={order}"));
}

#[tokio::test]
async fn a_book_is_entered_once_found_by_its_isbn_and_a_tenfold_price_is_confirmed() {
    let service = Service::start().await;
    let book = |isbn| [("isbn", isbn), ("title", "=Momo, \"neu\""), ("price", "19,90"), ("units", "2")];
    let refused = service.posts("/desk/books/new", &book("978-3-16-148410-1")).await;
    assert!(
        refused.has_status(422).text.contains("This is not an ISBN") && refused.text.contains("19,90"),
        "{refused}"
    );
    let saved = service.submits("/desk/books/new", &book("978-3-16-148410-0")).await;
    let page = saved.header("location").strip_suffix("?done=saved").expect("the book's page");
    service.shows(page, "<h1>=Momo, &#34;neu&#34;</h1>").await;
    let again = service.submits("/desk/books/new", &book("9783161484100")).await;
    assert_eq!(again.header("location"), format!("{page}?done=exists"));
    assert_eq!(service.desk.opens("/desk/books?q=9783161484100").await.header("location"), page);

    let price =
        |confirmed| [("key", "k"), ("what", "price"), ("was", "1990"), ("value", "1990"), ("confirmed", confirmed)];
    assert!(service.posts(page, &price("1")).await.has_status(409).text.contains("<dd>€19.90"));
    service.submits(page, &price("199000")).await;
    service.shows(page, "<dd>€1,990.00").await;
}
