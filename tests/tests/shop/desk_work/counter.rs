//! The scanning page without its script: handing over, orders by phone, deliveries and counts, and failures in between.

mod failures;

use reqwest::Method;
use reqwest::header::ACCEPT;
use std::fmt::Write as _;
use std::time::Duration;
use tests::desk::{at_desk, sends_from, signs_in_as};
use tests::service::Service;
use tests::trade::{PlacedOrder, plain_text};
use tests::{Answer, Cluster, Customer, hidden, seed, wait_until};

const TIMEOUT: Duration = Duration::from_mins(1);
const STOCK: &str = "id,isbn,sku,title,topic,price,shelf,units\n\
                     1,9780306406157,,The Lighthouse Ledger,novels,24.00,A1,5\n\
                     2,9780804429573,,The Quiet Comma,novels,11.00,A1,1\n\
                     3,,X-007,Marginalia Calendar,calendars,14.90,B2,3\n\
                     4,9791034304776,,Badger Learns to Read,novels,14.00,A1,0\n";

/// A member of staff at the scanning page.
struct Clerk {
    browser: Customer,
    token: String,
    mode: &'static str,
}

impl Clerk {
    async fn new(browser: Customer, mode: &'static str) -> Self {
        let page = browser.opens(&format!("/desk/scan?mode={mode}")).await;
        let token = hidden(&page.has_status(200).text, "token").expect("a token");
        Self { browser, token, mode }
    }

    async fn at_desk(shop: &Cluster, mode: &'static str) -> Self {
        Self::new(at_desk(shop, "Ann").await, mode).await
    }

    fn request(&self, list: &str, fields: &[(&str, &str)]) -> reqwest::RequestBuilder {
        let form = [&[("token", self.token.as_str()), ("mode", self.mode), ("list", list)], fields].concat();
        self.browser.request(Method::POST, "/desk/scan").header(ACCEPT, "text/html").form(&form)
    }

    async fn sends(&self, list: &str, fields: &[(&str, &str)]) -> Answer {
        self.browser.send(self.request(list, fields)).await
    }

    /// Scans onto an empty list.
    async fn scans(&self, codes: &[&str]) -> Answer {
        self.sends("", &codes.iter().map(|code| ("code", *code)).collect::<Vec<_>>()).await
    }

    /// Presses the button of a page whose value begins with these words.
    async fn presses(&self, page: &Answer, words: &str) -> Answer {
        let value = button(page, words).unwrap_or_else(|| panic!("no button {words}: {}", plain_text(&page.text)));
        self.sends(&list_of(page), &[("do", &value)]).await
    }

    /// Sends a list until it is booked.
    async fn books(&self, list: &str) -> Answer {
        wait_until(TIMEOUT, "the list is booked", async || {
            let page = self.sends(list, &[("do", "book")]).await;
            if page.status == 200 { Ok(page) } else { Err(page.to_string()) }
        })
        .await
    }
}

fn list_of(page: &Answer) -> String {
    hidden(&page.text, "list").unwrap_or_else(|| panic!("no list: {page}"))
}

/// Returns the lines of a page's list, without its key.
fn lines_of(page: &Answer) -> String {
    list_of(page).split_once(' ').map(|(_, lines)| lines.to_owned()).unwrap_or_default()
}

fn button(page: &Answer, words: &str) -> Option<String> {
    let rest = page.text.split(&format!("name=\"do\" value=\"{words}")).nth(1)?;
    Some(format!("{words}{}", rest.split('"').next()?))
}

#[track_caller]
fn assert_says(page: &Answer, status: u16, words: &str) {
    let text = plain_text(&page.text);
    assert!(page.status == status && text.contains(words), "{} without {words:?}: {text}", page.status);
}

/// Returns the copies for sale of each book at a catalog, by id.
async fn stock_at(shop: &Cluster, catalog: &str) -> Result<Vec<u64>, String> {
    Ok(shop.shelf(catalog).await?.iter().map(|item| item.count).collect())
}

async fn wait_for_stock(shop: &Cluster, copies: &[u64]) {
    for catalog in ["catalogA", "catalogB"] {
        wait_until(TIMEOUT, "the stock is as expected", async || {
            let stock = stock_at(shop, catalog).await?;
            if stock == copies { Ok(()) } else { Err(format!("{catalog} has {stock:?}, not {copies:?}")) }
        })
        .await;
    }
}

#[tokio::test]
async fn a_seller_hands_over_once_is_warned_of_ordered_copies_and_undoes_a_slip() {
    let service = Service::start_with_settings(Cluster::builder(), STOCK, &[("open_purchases", "token")]).await;
    let shop = &service.shop;
    service.submits("/desk/staff", &[("name", "Bo"), ("password", "correct horse"), ("role", "seller")]).await;
    let seller = shop.customer();
    signs_in_as(&seller, "Bo", "correct horse").await.has_status(303);
    seller.opens("/desk/scan?mode=count").await.has_status(403);
    let clerk = Clerk::new(seller, "hand-over").await;
    let counter = Clerk { browser: clerk.browser.at(shop.url("frontend")), token: clerk.token.clone(), mode: "count" };
    counter.sends("k open 0:5:1", &[("do", "book")]).await.has_status(403);

    let online = PlacedOrder::place(&service, &[(2, 1)], None).await;
    wait_for_stock(shop, &[5, 0, 3, 0]).await;
    let scanned = clerk.scans(&["0-306-40615-2", "978030640615752400", "X-007", "9780804429573"]).await;
    assert_eq!(lines_of(&scanned), "open 1:0:2 1:3:3 2:5:1");
    assert_says(&scanned, 200, &format!("order {} for Ann Lee", online.json["short_number"].as_str().expect("text")));
    assert_eq!(button(&scanned, "found"), None);
    let forced = clerk.sends(&list_of(&scanned), &[("do", "found 2 k")]).await;
    assert_says(&forced, 409, "Nothing was handed over.");

    let sold = clerk.presses(&scanned, "book").await;
    assert_says(&sold, 200, "Handed over: 3 items, as order");
    assert_eq!(list_of(&sold), "");
    assert_eq!(button(&clerk.presses(&scanned, "book").await, "undo-sale"), button(&sold, "undo-sale"));
    wait_for_stock(shop, &[3, 0, 2, 0]).await;

    // An old copy of the page gets another book, and is sent under the same key.
    let changed = clerk.sends(&list_of(&scanned), &[("do", "more 3")]).await;
    let rest = clerk.presses(&changed, "book").await;
    assert_says(&rest, 409, "An earlier version of this list was handed over");
    assert_eq!(lines_of(&rest), "open 1:0:2 1:2:3");

    for _ in 0..2 {
        assert_says(&clerk.presses(&sold, "undo-sale").await, 200, "are for sale again.");
    }
    wait_for_stock(shop, &[5, 0, 3, 0]).await;
    let not_at_counter = format!("undo-sale {}", online.json["number"]);
    assert_says(&clerk.sends("", &[("do", &not_at_counter)]).await, 409, "Not undone.");

    shop.wait_for_search_index(TIMEOUT).await;
    let choices = clerk.scans(&["badger read"]).await;
    let refused = clerk.presses(&choices, "add 4").await;
    assert_says(&refused, 200, "No unpacked order has this title.");
    for _ in 0..2 {
        assert_says(&clerk.presses(&refused, "found 4").await, 200, "Handed over: 1 item");
    }
    wait_for_stock(shop, &[5, 0, 3, 0]).await;
    assert_eq!(shop.sold().await.get(&4), Some(&1));
}

#[tokio::test]
async fn a_caller_without_an_email_address_orders_at_the_total_that_was_shown() {
    let service = Service::start_with_stock(Cluster::builder(), STOCK).await;
    let clerk = Clerk::at_desk(&service.shop, "phone").await;
    let scanned = clerk.scans(&["9780306406157", "9780306406157"]).await;
    let next = clerk.presses(&scanned, "book").await;
    assert_says(&clerk.browser.opens(next.has_status(303).header("location")).await, 200, "Place the order: €48.00");

    let list = list_of(&scanned);
    let places = async |phone: &str, amount: &str| {
        let form = [
            ("token", clerk.token.as_str()),
            ("list", list.as_str()),
            ("name", "Felix Fiction"),
            ("email", ""),
            ("phone", phone),
            ("handover", "delivery"),
            ("street", "Musterweg 1"),
            ("postal_code", "10115"),
            ("city", "Berlin"),
            ("country", "DE"),
            ("payment", "invoice"),
            ("amount", amount),
        ];
        clerk.browser.send(clerk.browser.request(Method::POST, "/desk/scan/phone").form(&form)).await
    };
    assert_says(&places("", "5190").await, 422, "Phone: please fill this in.");
    assert_says(&places("030 1234", "4800").await, 409, "Place the order: €51.90");
    let redirect = places("030 1234", "5190").await;
    let location = redirect.has_status(303).header("location");
    assert_eq!(places("030 1234", "5190").await.header("location"), location);
    assert_says(&clerk.browser.opens(location).await, 200, "The order is placed.");
    wait_for_stock(&service.shop, &[3, 1, 3, 0]).await;

    let order = format!("/desk/orders/{}", location.rsplit('=').next().expect("a number"));
    service.submits(&order, &[("to", "packed")]).await;
    service.shows(&order, "030 1234").await;
    // The outbox has passed the first order when it has sent the mail of a later one.
    PlacedOrder::place(&service, &[(3, 1)], None).await;
    service.mail(tests::trade::EMAIL, "Marginalia Calendar").await;
    let mails = service.smtp.mails();
    assert!(mails.iter().all(|mail| mail.to == "shop@example.org" || !mail.text.contains("Felix Fiction")));
    assert!(!plain_text(&service.desk.opens(&order).await.text).contains("refused"));
}

#[tokio::test]
async fn a_delivery_is_received_once_keeps_unknown_books_and_can_be_undone() {
    let shop = Cluster::builder().stock(STOCK).start().await;
    let clerk = Clerk::at_desk(&shop, "receive").await;
    let scanned = clerk.scans(&["9780306406157", "9780000000002", "9780306406158", "X-007"]).await;
    assert_says(&scanned, 200, "One digit of this ISBN is wrong.");
    let scanned = clerk.sends(&list_of(&scanned), &[("copies-1", "10"), ("do", "remove ?9780306406158")]).await;
    let stray = clerk.sends(&list_of(&scanned), &[("copies-1", "9780306406157"), ("do", "book")]).await;
    assert_says(&stray, 422, "The list is unchanged.");
    let cleared = clerk.presses(&scanned, "clear").await;
    assert_eq!(list_of(&clerk.presses(&cleared, "restore").await), list_of(&scanned));

    let received = clerk.presses(&scanned, "book").await;
    assert_says(&received, 200, "Received: 11 copies of 2 titles.");
    assert_eq!(lines_of(&received), "open 1::?9780000000002");
    assert_eq!(list_of(&clerk.presses(&scanned, "book").await), list_of(&received));
    wait_for_stock(&shop, &[15, 1, 4, 0]).await;

    for _ in 0..2 {
        let undone = clerk.presses(&received, "undo-receipt").await;
        assert_eq!(lines_of(&undone), "open 1:3:3 10:5:1 1::?9780000000002");
    }
    // A delivery that never was takes nothing away.
    clerk.sends("", &[("do", "undo-receipt other open 1::2")]).await.has_status(200);
    wait_for_stock(&shop, &[5, 1, 3, 0]).await;

    shop.kill("catalogB").await;
    let partly = clerk.sends("box open 1::1 1::2 1::3 1::4", &[("do", "book")]).await;
    assert_says(&partly, 503, "could not be booked right now");
    assert_says(&clerk.sends(&list_of(&partly), &[("code", "X-007")]).await, 422, "It may already be booked.");
    shop.restart("catalogB").await;
    clerk.books(&list_of(&partly)).await;
    wait_for_stock(&shop, &[6, 2, 4, 1]).await;
}

#[tokio::test]
async fn an_archived_title_is_not_sold_until_a_delivery_brings_it_back() {
    let shop = Cluster::builder().stock(STOCK).start().await;
    let clerk = Clerk::at_desk(&shop, "hand-over").await;
    let archive = [("what", "archive"), ("book-1", "yes")];
    sends_from(&clerk.browser, "/desk/scan", "/desk/books/archive", &archive).await.has_status(303);
    let refused = clerk.scans(&["9780306406157"]).await;
    assert_says(&refused, 200, "An archived book can’t be sold.");
    assert_eq!(button(&refused, "found"), None);

    let clerk = Clerk { mode: "receive", ..clerk };
    let scanned = clerk.scans(&["9780306406157"]).await;
    assert_says(&scanned, 200, "Receiving it puts the book on sale again");
    clerk.presses(&scanned, "book").await.has_status(200);
    wait_for_stock(&shop, &[6, 1, 3, 0]).await;
    shop.customer().buys(1, 1).await.expect("it is on sale");
}

#[tokio::test]
async fn a_count_expects_ordered_copies_and_lists_what_its_shelf_lacks() {
    let shop = Cluster::builder().stock(STOCK).start().await;
    shop.customer().buys(1, 2).await.expect("in stock");
    shop.customer().buys(2, 1).await.expect("in stock");
    wait_for_stock(&shop, &[3, 0, 3, 0]).await;
    let clerk = Clerk::at_desk(&shop, "count").await;
    let scanned = clerk.scans(&["9780306406157"; 4]).await;
    let scanned = clerk.sends(&list_of(&scanned), &[("code", "9791034304776")]).await;
    // A sale changes nothing on the shelf. A delivery does.
    shop.customer().buys(1, 1).await.expect("in stock");
    Clerk::at_desk(&shop, "receive").await.books("box open 2::4").await;
    wait_for_stock(&shop, &[2, 0, 3, 2]).await;

    let review = clerk.sends(&list_of(&scanned), &[("shelf", "a1"), ("do", "review")]).await;
    assert_says(&review, 200, "1 missing · 5 expected, 3 of them ordered");
    assert_says(&review, 200, "Changed since you scanned it");
    assert_says(&review, 200, "The Quiet Comma");
    assert!(!review.text.contains("Marginalia Calendar"), "it stands on another shelf");
    assert_says(&clerk.presses(&scanned, "review").await, 200, "Marginalia Calendar");

    let complete = clerk.presses(&review, "missing 0:1:2").await;
    let booked = clerk.books(&list_of(&complete)).await;
    assert_says(&booked, 200, "2 titles, with 2 differences. Ordered copies are missing of: The Quiet Comma.");
    assert_eq!(lines_of(&booked), "open 1:0:4");
    wait_for_stock(&shop, &[1, 0, 3, 2]).await;
    // The repetition must not bring back a copy that has left since.
    Clerk::at_desk(&shop, "hand-over").await.books("sale open 1::1").await;
    clerk.books(&list_of(&complete)).await;
    wait_for_stock(&shop, &[0, 0, 3, 2]).await;
}

#[tokio::test]
async fn counter_and_web_shop_never_both_sell_the_last_copy() {
    const TITLES: u32 = 40;
    let shop = Cluster::builder().frontends(2).stock(seed::books((1..=TITLES).map(|item| (item, 1)))).start().await;
    let (clerk, customer) = (Clerk::at_desk(&shop, "hand-over").await, shop.customer_at("frontendB"));
    for item in 1..=TITLES {
        let (list, key) = (format!("sale-{item} open 1:1:{item}"), format!("web-{item}"));
        let at_counter = wait_until(TIMEOUT, "the counter has an answer", async || {
            let page = clerk.sends(&list, &[("do", "book")]).await;
            if [200, 409].contains(&page.status) { Ok(page.status == 200) } else { Err(page.to_string()) }
        });
        let online = wait_until(TIMEOUT, "the web shop has an answer", async || {
            match customer.buys_with_key(item, 1, &key).await {
                Err(answer) if answer.status >= 500 => Err(answer.to_string()),
                result => Ok(result.is_ok()),
            }
        });
        let (at_counter, online) = futures::join!(at_counter, online);
        assert_ne!(at_counter, online, "exactly one of them gets book {item}");
    }
    wait_for_stock(&shop, &[0; TITLES as usize]).await;
    shop.wait_for_agreement(TIMEOUT).await;
    assert_eq!(shop.sold().await, (1..=TITLES).map(|item| (item, 1)).collect());
}

/// Returns a list with the same line for each of the first `titles` books, such as `3:2`.
fn uniform_list(key: &str, line: &str, titles: u32) -> String {
    let mut list = format!("{key} open");
    for item in 1..=titles {
        write!(list, " {line}:{item}").expect("a string takes text");
    }
    list
}
