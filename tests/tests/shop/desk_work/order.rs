//! The page of one order, the tracking of parcels, mails to the shop, and orders that nobody collects.

use reqwest::Method;
use serde_json::json;
use std::path::Path;
use std::process::Command;
use tests::desk::at_desk;
use tests::service::{Service, TASK_TIMEOUT, until_status};
use tests::trade::{EMAIL, PlacedOrder, address, plain_text};
use tests::{Answer, Cluster, hidden, wait_until};

const SHOP: &str = "shop@example.org";

#[track_caller]
fn assert_has(text: &str, phrases: &[&str]) {
    for phrase in phrases {
        assert!(text.contains(phrase), "{phrase:?} is missing in:\n{text}");
    }
}

/// Sends a form of an order's page, and returns the page that follows.
async fn submit(service: &Service, order: &PlacedOrder, path: &str, fields: &[(&str, &str)]) -> String {
    let answer = service.submits(&format!("{}{path}", order.desk), fields).await;
    until_status(200, async || service.desk.opens(answer.header("location")).await).await.text
}

/// Returns the label of the page's red button, of which there is at most one.
fn next_action(page: &str) -> Option<&str> {
    let mut buttons = page.split("class=\"button primary").skip(1);
    let label = buttons.next().and_then(|rest| rest.split(['>', '<']).nth(1));
    assert!(buttons.next().is_none(), "two red buttons: {page}");
    label
}

/// Returns the subjects of the mails to an address, by time.
fn subjects(service: &Service, to: &str) -> Vec<String> {
    let mails = service.smtp.mails().into_iter().filter(|mail| mail.to == to);
    mails
        .filter_map(|mail| mail.text.lines().find_map(|line| line.strip_prefix("Subject: ").map(str::to_owned)))
        .collect()
}

fn subject(words: &str, order: &PlacedOrder) -> String {
    format!("{words}: {}", order.json["short_number"].as_str().expect("a number"))
}

/// Sends a form of the customer's page.
async fn by_link(service: &Service, order: &PlacedOrder, path: &str, field: (&str, &str)) {
    let request = service.shop.request(Method::POST, "frontend", &format!("{}/{path}", order.link));
    Answer::to(request.form(&[field])).await.has_status(303);
}

#[tokio::test]
async fn a_delivery_has_one_next_action_at_a_time_and_its_tracking_reaches_the_customer() {
    let service = Service::start().await;
    let earlier = PlacedOrder::place(&service, &[(2, 1)], None).await;
    let order = PlacedOrder::place(&service, &[(1, 2)], Some(address("10115", "DE"))).await;
    let page = service.shows(&order.desk, "1 other order").await.text;
    assert_has(&page, &["ISBN 9780306406157", "Take 2 copies", &format!("href=\"{}\"", earlier.desk)]);
    assert_eq!(next_action(&page), Some("Mark as packed"));
    let early = service.posts(&order.desk, &[("to", "shipped"), ("tracking", "1")]).await;
    assert_has(&early.has_status(409).text, &["does not allow this in its present state"]);

    let page = submit(&service, &order, "", &[("to", "packed"), ("copies", "2")]).await;
    assert_has(&page, &["The order is packed.", ", by Ann"]);
    assert_eq!(next_action(&page), Some("Mark as shipped"));
    service.desk.chooses_language("de");
    let refused = service.posts(&order.desk, &[("to", "shipped"), ("carrier", "UPS"), ("tracking", "1Z?")]).await;
    assert_has(
        &refused.has_status(422).text,
        &["Eine Sendungsnummer hat höchstens", "value=\"1Z?\"", "Als versandt markieren"],
    );
    service.desk.chooses_language("en");

    let ship = [("to", "shipped"), ("carrier", "ups"), ("tracking", "1Z 999 AA1")];
    submit(&service, &order, "", &ship).await;
    let page = submit(&service, &order, "", &ship).await;
    assert_has(&page, &["The order is shipped. The customer is told by e-mail."]);
    assert_eq!(next_action(&page), Some("Record this payment"));
    let link = "https://www.ups.com/track?tracknum=1Z999AA1";
    assert_has(&service.mail(EMAIL, "Subject: Order sent").await.text, &["Tracking number: UPS 1Z999AA1", link]);
    service.shows(&order.link, link).await;
    let json = PlacedOrder::from_link(&service, &order.link).await.json;
    assert_eq!(json["tracking"], json!({"carrier": "UPS", "number": "1Z999AA1", "link": link}));

    let pasted = "https://parcels.example/7";
    let page = submit(&service, &order, "/tracking", &[("carrier", "Bike post"), ("tracking", pasted)]).await;
    assert_has(&page, &["The tracking is saved: Bike post."]);
    assert_has(&service.mail(EMAIL, "Subject: Tracking of your parcel").await.text, &[pasted]);

    // The latest mail comes first in the history. Its form is sent twice.
    let page = service.shows(&order.desk, "Mail sent: Tracking of your parcel").await.text;
    let mail = hidden(&page, "mail").expect("a mail to send again");
    for _ in 0..2 {
        let page = submit(&service, &order, "/record", &[("what", "repeat"), ("mail", &mail), ("before", "0")]).await;
        assert_has(&page, &["Sent to ann@example.org.", "Mail sent again: Tracking of your parcel"]);
    }
    let mails = service.smtp.mails();
    let ids: Vec<&str> = mails.iter().filter(|mail| mail.text.contains(pasted)).map(|mail| mail.id.as_str()).collect();
    assert!(ids.len() == 2 && ids[0] != ids[1], "{ids:?}");

    let paid = [("what", "paid"), ("before", "0"), ("amount", "25.30"), ("method", "transfer")];
    let page = submit(&service, &order, "/bookings", &paid).await;
    assert_has(&page, &["Recorded: Payment, Transfer: €25.30. Nothing is open.", "Nothing is left to do."]);
    assert_eq!(next_action(&page), None);
    by_link(&service, &order, "withdraw", ("keep", "1:1")).await;
    assert_eq!(next_action(&service.shows(&order.desk, "has withdrawn from").await.text), Some("Record the return"));
    let returned = [("what", "returned"), ("item", "1"), ("quantity", "1"), ("disposal", "shelf"), ("credit", "true")];
    let page = submit(&service, &order, "/record", &returned).await;
    assert_has(&page, &["The return is recorded. To be paid back: €10.70."]);
    assert_eq!(next_action(&page), Some("Mark as refunded"));

    assert!(!submit(&service, &order, "/erase", &[]).await.contains("1Z999AA1"));
    assert!(!service.shop.customer().get(&format!("/api/v1{}", order.link)).await.text.contains("tracking"));

    // The next parcel starts with the last carrier, and a collection is never called shipped.
    let second = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    let third = PlacedOrder::place(&service, &[(1, 1)], Some(address("10115", "DE"))).await;
    second.advance(&service, "packed").await;
    submit(&service, &second, "", &[("to", "shipped"), ("carrier", "GLS"), ("tracking", "7")]).await;
    assert_has(&submit(&service, &third, "", &[("to", "packed")]).await, &["name=\"carrier\" value=\"GLS\""]);
    let page = submit(&service, &earlier, "", &[("to", "packed")]).await;
    assert_eq!(next_action(&page), Some("Hand over and mark as paid"));
    let handover = [("what", "handed-over"), ("before", "0"), ("cents", "1070"), ("method", "cash")];
    let page = submit(&service, &earlier, "/bookings", &handover).await;
    let top = plain_text(page.split("id=\"customer\"").next().unwrap_or_default());
    assert!(top.contains("The order is handed over.") && !top.to_lowercase().contains("shipped"), "{top}");
}

#[tokio::test]
async fn the_shop_is_told_once_of_what_customers_do_after_the_owner_asks_for_it() {
    let service = Service::start().await;
    let old = PlacedOrder::place(&service, &[(1, 1)], None).await;
    service.submits("/desk/settings", &[("shop_mails", "yes"), ("language", "en")]).await;
    old.advance(&service, "packed").await;
    let mut expected = Vec::new();
    let mut expect = async |words: &str, order: &PlacedOrder| {
        expected.push(subject(words, order));
        service.mail(SHOP, &format!("Subject: {}", subject(words, order))).await.text
    };

    let order = PlacedOrder::place(&service, &[(1, 3)], None).await;
    let link = format!("{}{}", service.shop.url("frontend"), order.desk);
    let text = expect("New order", &order).await;
    assert_has(&text, &["3 × Emma: €32.10", "Customer: Ann Lee", &link]);
    assert!(!text.contains(&order.link), "the customer's link is a secret: {text}");
    for _ in 0..2 {
        by_link(&service, &order, "cancel", ("keep", "1:2")).await;
    }
    assert_has(&expect("Partly cancelled by the customer", &order).await, &["2 × Emma: €21.40"]);
    by_link(&service, &order, "cancel", ("item", "1")).await;
    expect("Cancelled by the customer", &order).await;
    service.shows(&order.desk, ", by the customer").await;
    for _ in 0..2 {
        by_link(&service, &old, "withdraw", ("item", "1")).await;
    }
    assert_has(&expect("New withdrawal", &old).await, &["1 × Emma"]);

    // What staff do themselves is no news.
    service.submits(&old.desk, &[("to", "cancelled"), ("sure", "yes")]).await;
    service.mail(EMAIL, &subject("Order cancelled", &old)).await;
    service.submits("/desk/settings", &[("language", "de")]).await;
    let anonymous = PlacedOrder::place_for(&service, &[(1, 1)], None).await;
    assert_has(&expect("Neue Bestellung", &anonymous).await, &["1 × Emma"]);
    service.shows(&anonymous.desk, "Mail to the shop: New order").await;
    assert_eq!(subjects(&service, SHOP), expected);
}

/// Starts all replicas again, with a clock that is this many hours ahead of the real one.
async fn restart_later(service: &mut Service, clock: &Path, hours: u64) {
    let shop = &service.shop;
    shop.closes().await;
    let offset = (hours * 3600).to_string();
    for member in shop.roster().members() {
        shop.launch_in(member.name.as_str(), &[("LD_PRELOAD", clock), ("CLOCK_OFFSET", Path::new(&offset))]);
    }
    shop.opens().await;
    service.desk = at_desk(shop, "Ann").await;
}

#[tokio::test]
async fn an_uncollected_order_gets_a_reminder_and_lapses_unless_it_is_paid_kept_or_older() {
    let directory = tempfile::tempdir().expect("a directory");
    let clock = directory.path().join("clock.so");
    let source = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/shop/trade/clock.c");
    let compiled = Command::new("cc").args(["-shared", "-fPIC", source, "-o"]).arg(&clock).output();
    assert!(compiled.expect("there is a C compiler").status.success());
    let mut service = Service::start_with(Cluster::builder().catalogs(1).orders(1)).await;
    let place = async || PlacedOrder::place(&service, &[(1, 1)], None).await;
    let old = place().await;
    service.submits("/desk/settings", &[("reminder_days", "3"), ("lapse_days", "7")]).await;
    let [left, paid, kept, collected] = [place().await, place().await, place().await, place().await];
    for order in [&old, &left, &paid, &kept, &collected] {
        order.advance(&service, "packed").await;
        let mail = service.mail(EMAIL, &subject("Ready for collection", order)).await;
        assert_eq!(mail.text.contains("After that day we cancel"), order.link != old.link, "{}", mail.text);
        service.shows(&order.desk, "Customer told").await;
    }
    submit(&service, &paid, "/record", &[("what", "paid"), ("cents", "1070")]).await;
    assert_has(&submit(&service, &kept, "/record", &[("what", "keep")]).await, &["Kept until the customer comes."]);

    restart_later(&mut service, &clock, 3 * 24 + 1).await;
    for order in [&left, &paid, &collected] {
        let mail = service.mail(EMAIL, &subject("Your books are waiting", order)).await;
        assert_eq!(mail.text.contains("After that day we cancel"), order.link != paid.link, "{}", mail.text);
        service.shows(&order.desk, "Customer reminded").await;
    }
    collected.advance(&service, "shipped").await;
    let spared = PlacedOrder::place(&service, &[(2, 1)], None).await;
    spared.advance(&service, "packed").await;

    restart_later(&mut service, &clock, 8 * 24 + 1).await;
    let mail = service.mail(EMAIL, &subject("Order cancelled, not collected", &left)).await;
    assert_has(&mail.text, &["Attached: Credit note "]);
    service.shows(&left.link, "because it was not collected in time").await;
    let restocked = async || match service.shop.customer().looks_up(1).await {
        Ok(book) if book.count == 16 => Ok(()),
        other => Err(format!("{other:?}")),
    };
    wait_until(TASK_TIMEOUT, "the copy is for sale", restocked).await;
    let handover = [("what", "handed-over"), ("before", "0"), ("cents", "1070"), ("method", "cash")];
    service.posts(&format!("{}/bookings", left.desk), &handover).await.has_status(409);
    service.posts(&left.desk, &[("to", "shipped")]).await.has_status(409);

    service.mail(EMAIL, &subject("Your books are waiting", &spared)).await;

    // A frontend that leased the task too early changes nothing.
    for (order, state) in [(&old, "packed"), (&paid, "packed"), (&kept, "packed"), (&collected, "shipped")] {
        let lapse =
            service.shop.operator().as_replica(Method::POST, "orderA", &format!("/internal{}/lapse", order.link));
        Answer::to(lapse).await.has_status(200);
        assert_eq!(PlacedOrder::from_link(&service, &order.link).await.json["fulfilment"], state);
    }
    assert_eq!(subjects(&service, EMAIL).iter().filter(|subject| subject.contains("waiting")).count(), 4);

    let (list, row) = ("/desk/orders?to_do=reshelve", format!("href=\"{}\"", left.desk));
    service.shows(list, &row).await;
    service.shows("/desk/today", "to_do=reshelve").await;
    assert_eq!(next_action(&service.desk.opens(&left.desk).await.text), Some("The books are back on the shelf"));
    assert_eq!(next_action(&submit(&service, &left, "/record", &[("what", "reshelved")]).await), None);
    assert!(!service.desk.opens(list).await.text.contains(&row));

    // The owner no longer wants any lapse.
    service.submits("/desk/settings", &[("reminder_days", ""), ("lapse_days", "")]).await;
    restart_later(&mut service, &clock, 12 * 24).await;
    service.shows(&spared.link, "we keep them until you come").await;
}
