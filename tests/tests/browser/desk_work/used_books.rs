//! Used copies from their entry to the count of their shelf, and an import that asks about one.

use crate::goes_to_the_desk;
use crate::shopping::buys_now;
use tests::counter::{read_barcodes, wait_for_stock};
use tests::imports::start_import;
use tests::service::Service;
use tests::{Browser, Cluster, Driver, Engine, Key};

const ISBN: &str = "9780306406157";
const STOCK: &str = "id,isbn,title,topic,price,units\n1,9780306406157,Emma,novels,24,1\n";

pub(super) async fn scans(browser: &Browser<'_>, url: &str, codes: &[&str]) {
    browser.opens(url).await;
    browser.wait_for_script().await;
    browser.wait_for_focus("#code").await;
    for code in codes {
        browser.writes(code).await;
        browser.presses(Key::Enter).await;
    }
}

#[tokio::test]
async fn copies_are_entered_labelled_sold_and_counted_with_zbar_with_chromium() {
    let service = Service::start_with_stock(Cluster::builder(), STOCK).await;
    let url = |path: &str| format!("{}{path}", service.shop.url("frontend"));
    let driver = Driver::new(Engine::Chromium);
    let browser = driver.browser().await;
    goes_to_the_desk(&browser, &service.shop).await;
    browser.opens(&url("/desk/books/new")).await;
    for (condition, price) in [("like-new", "14"), ("good", "9"), ("acceptable", "4")] {
        browser.types("#scanned-isbn", ISBN).await;
        browser.sends(Key::Enter).await;
        browser.clicks(&format!("label:has([value={condition}])")).await;
        browser.types("#price", price).await;
        if condition == "acceptable" {
            browser.assert_accessible("a used copy").await;
        }
        browser.clicks("#used-copy .primary").await;
        browser.wait_for_text(&format!("€{price}.00")).await;
    }
    browser.clicks(".notice a.button").await;
    browser.says("h1", "Print labels").await;
    browser.assert_accessible("labels").await;
    let query = browser
        .runs_sync("return String(new URLSearchParams(new FormData(document.querySelector('main form.card'))))", &[])
        .await;
    let labels = read_barcodes(
        &service.desk.download(&format!("/desk/books/labels?{}", query.as_str().expect("a query"))).await,
    );
    assert_eq!(labels.len(), 3);

    scans(&browser, &url("/desk/scan"), &[&labels[0]]).await;
    browser.says("#finish", "Sell 1 item").await;
    browser.clicks("#finish").await;
    browser.wait_for_text("Sold:").await;

    browser.opens(&url("/books/1")).await;
    browser.assert_accessible("the offers of a title").await;
    browser.clicks("main label:has([value='3']), main a[href^='/books/3']").await;
    buys_now(&browser).await;
    browser.says(".stamp", "Ordered").await;
    wait_for_stock(&service.shop, &[1, 0, 0, 1]).await;

    // The copy of the web order is not packed yet, so it is still on the shelf.
    scans(&browser, &url("/desk/scan?mode=count"), &[&labels[1], &labels[2], ISBN]).await;
    browser.wait_for_text("Which copy?").await;
    browser.assert_accessible("which copy").await;
    browser.clicks("button[value^='choose 1 ']").await;
    browser.says("#tally", "3 items").await;
    browser.clicks("#finish").await;
    browser.says("#tally", "3 titles match").await;
    browser.clicks("#finish").await;
    browser.wait_for_text("Count saved").await;
    wait_for_stock(&service.shop, &[1, 0, 0, 1]).await;

    browser.opens(&url(&start_import(&service.desk, &[], format!("isbn,sku,price\n{ISBN},A1,2400\n")).await)).await;
    browser.wait_for_text("What are they?").await;
    browser.assert_accessible("the question of an import").await;
    browser.clicks("[value=same]").await;
    browser.clicks("#questions button").await;
    browser.wait_for_text("€2,400.00").await;
    browser.assert_accessible("a tenfold price").await;
}
