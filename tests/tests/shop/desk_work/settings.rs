//! The settings, and the checklist.

use tests::desk::{at_desk, sends_from};
use tests::service::{Service, TASK_TIMEOUT};
use tests::trade::{PlacedOrder, plain_text};
use tests::{Answer, Cluster, hidden, wait_until};

const SETTINGS: &str = "/desk/settings";
const CHECKLIST: &str = "/desk/settings/checklist";

/// Returns an opening stock of one sample book.
fn one_sample() -> String {
    include_str!("../../../../catalog/seed/books.csv").lines().take(2).flat_map(|line| [line, "\n"]).collect()
}

#[track_caller]
fn assert_has(page: &Answer, parts: &[&str]) {
    for part in parts {
        assert!(page.text.contains(part), "{part:?} is missing in: {page}");
    }
}

/// Sends a section of a page that was opened before, with the hidden fields that have these names.
async fn send(service: &Service, page: &Answer, names: &[&str], fields: &[(&str, &str)]) -> Answer {
    let values: Vec<(&str, String)> =
        names.iter().chain(&["baseline"]).map(|name| (*name, hidden(&page.text, name).expect(name))).collect();
    let values = values.iter().map(|(name, value)| (*name, value.as_str()));
    service.posts(SETTINGS, &values.chain(fields.iter().copied()).collect::<Vec<_>>()).await
}

async fn stored(service: &Service, name: &str) -> String {
    hidden(&service.desk.opens(SETTINGS).await.text, &format!("{name}.shown")).expect(name)
}

async fn wait_for_currency(shop: &Cluster, code: &str) {
    wait_until(TASK_TIMEOUT, &format!("the currency is {code}"), async || {
        let currency = shop.get("frontend", "/api/v1/shop").await.json()["currency"].take();
        if currency == code { Ok(()) } else { Err(currency.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn rows_keep_their_entries_and_overwrite_no_colleague() {
    let service = Service::start().await;
    let delivery = async |page: &Answer, fields: &[(&str, &str)]| {
        let germany = [("section", "delivery"), ("delivery.0.country", "DE"), ("delivery.0.price", "3.90")];
        send(&service, page, &["delivery.shown"], &[&germany, fields].concat()).await
    };
    let opened = service.desk.opens(SETTINGS).await;
    let untouched = delivery(&opened, &[]).await;
    assert_eq!(untouched.has_status(303).header("location"), "/desk/settings?saved=delivery#delivery");
    assert_eq!(stored(&service, "delivery").await, "DE 3,90");

    // A colleague saves while rows are added and corrected.
    service.submits(SETTINGS, &[("delivery", "DE 5")]).await;
    let added = delivery(&opened, &[("add", "delivery")]).await;
    assert_has(added.has_status(200), &["autofocus name=\"delivery.1.country\""]);
    let wrong = delivery(&added, &[("delivery.1.country", "CH"), ("delivery.1.price", "twelve")]).await;
    assert_has(wrong.has_status(422), &["href=\"#delivery-1-price\">Price, Switzerland<", "value=\"twelve\""]);
    let swiss = [("delivery.1.country", "CH"), ("delivery.1.price", "12"), ("delivery.1.free_from", "75")];
    let conflict = delivery(&wrong, &swiss).await;
    assert_has(conflict.has_status(409), &[">DE 5</blockquote>", "name=\"delivery.1.price\" value=\"12.00\""]);
    delivery(&conflict, &swiss).await.has_status(303);
    assert_eq!(stored(&service, "delivery").await, "DE 3.90\nCH 12.00; 0.00 from 75.00");

    // A new country needs a tax rate, so both sections are saved together.
    let page = service.desk.opens(SETTINGS).await;
    let moved = send(&service, &page, &[], &[("section", "shop"), ("country", "AT")]).await;
    assert_has(moved.has_status(422), &["href=\"#vat-rows\"", "Save all sections"]);
    let austria = [("country", "AT"), ("vat.0.place", "AT"), ("vat.0.rate", "10")];
    send(&service, &moved, &["vat.shown"], &austria).await.has_status(303);
    assert_eq!([stored(&service, "country").await, stored(&service, "vat").await], ["AT", "AT 10"]);

    let orders = [("orders.ticks", ""), ("collection_days", "10"), ("lapse_days.tick", "yes")];
    let late = service.posts(SETTINGS, &[&orders[..], &[("reminder_days", "10")]].concat()).await;
    assert_has(late.has_status(422), &["Enter a number below 10."]);
    service.submits(SETTINGS, &[&orders[..], &[("reminder_days", "5")]].concat()).await;
    service.shows(SETTINGS, "name=\"lapse_days.tick\" value=\"yes\" checked").await;
    service.posts(SETTINGS, &[("logo", "x")]).await.has_status(422);

    service.submits("/desk/settings/legal/privacy", &[("text", "# Data\nWe keep <little>.")]).await;
    let list = plain_text(&service.desk.opens(SETTINGS).await.text);
    assert_eq!(["Published", "Not written"].map(|state| list.matches(state).count()), [2, 2], "{list}");
    assert_has(&service.shop.customer().opens("/shop/privacy").await, &["We keep &#60;little&#62;."]);
}

#[tokio::test]
async fn the_currency_of_the_desk_survives_a_restart_and_is_fixed_by_an_invoice() {
    let builder = Cluster::builder().variable("SHOP_CURRENCY", "GBP");
    let service = Service::start_with_settings(builder, &one_sample(), &[("country", ""), ("vat", "")]).await;
    let trial = PlacedOrder::place(&service, &[(1, 1)], None).await;
    let fields = [
        ("section", "shop"),
        ("country", "US"),
        ("region", "IL"),
        ("currency", ""),
        ("time_zone", ""),
        ("address.street", "1 Sample Road"),
        ("address.postal_code", "62701"),
        ("address.city", "Springfield"),
    ];
    let page = service.desk.opens(SETTINGS).await;
    let saved = send(&service, &page, &["country.shown", "currency.shown"], &fields).await;
    assert_eq!(saved.has_status(303).header("location"), "/desk/settings?saved=shop&with-proposals#shop");
    let proposals = ["value=\"USD\" selected", "value=\"America/New_York\" selected", "value=\"added\" selected"];
    assert_has(&service.desk.opens(SETTINGS).await, &proposals);
    assert_has(&service.shop.customer().opens("/").await, &["Springfield IL 62701"]);

    // The page that was opened before still shows pounds, and changes nothing.
    send(&service, &page, &["currency.shown"], &[("currency", "GBP")]).await.has_status(303);
    assert_has(service.posts(SETTINGS, &[("currency", "KWD")]).await.has_status(422), &["is no currency"]);
    service.shop.closes().await;
    service.shop.opens().await;
    wait_for_currency(&service.shop, "USD").await;

    let service = Service { desk: at_desk(&service.shop, "Ann").await, ..service };
    service.shows(SETTINGS, "nothing is converted").await;
    trial.advance(&service, "packed").await;
    service.shows(SETTINGS, "has issued an invoice").await;
    service.posts(SETTINGS, &[("currency", "CAD"), ("name", "Other")]).await.has_status(422);
    assert_has(&service.desk.opens(SETTINGS).await, &["value=\"USD\" selected", "value=\"Corner Books\""]);
}

#[tokio::test]
async fn the_checklist_follows_the_shop_and_can_be_skipped_and_hidden() {
    let service = Service::start_with_settings(Cluster::builder(), &one_sample(), &[]).await;
    let open_steps = async || {
        let page = service.desk.opens(CHECKLIST).await;
        let steps = page.text.split("<li data-step=\"").skip(1).filter_map(|rest| rest.split('"').next());
        steps.collect::<Vec<_>>().join(" ")
    };
    let is_on_today = async || service.desk.opens("/desk/today").await.text.contains("Set up your shop");
    service.shows("/desk/today", "4 of 11 done").await;
    assert_eq!(open_steps().await, "country samples books legal logo purchases backups");

    service.submits(SETTINGS, &[("time_zone", "Europe/Berlin"), ("open_purchases", "token")]).await;
    service.shows("/desk/settings/backups", "name=\"set\" value=\"backed-up\"").await;
    for mark in ["backed-up", "logo", "legal", "samples", "hidden"] {
        service.submits(CHECKLIST, &[("set", mark)]).await;
    }
    assert_eq!((open_steps().await.as_str(), is_on_today().await), ("books", false));
    service.submits(CHECKLIST, &[("unset", "hidden")]).await;
    assert!(is_on_today().await);
    service.submits(CHECKLIST, &[("set", "books")]).await;
    assert!(!is_on_today().await);
    service.submits(CHECKLIST, &[("unset", "logo")]).await;
    assert_eq!(open_steps().await, "logo");
    service.posts(CHECKLIST, &[("set", "everything")]).await.has_status(422);
}

#[tokio::test]
async fn without_samples_the_currency_can_be_changed_until_the_first_order() {
    let shop = Cluster::builder().carts(3).stock("id,title,topic,price,units\n1,Own,novels,10,5\n").start().await;
    let desk = at_desk(&shop, "Ann").await;
    sends_from(&desk, SETTINGS, SETTINGS, &[("currency", "CHF")]).await.has_status(303);
    wait_for_currency(&shop, "CHF").await;
    shop.customer().buys(1, 1).await.expect("it is sold");
    shop.wait_for_agreement(TASK_TIMEOUT).await;
    let refusal = sends_from(&desk, SETTINGS, SETTINGS, &[("currency", "EUR")]).await;
    assert_has(refusal.has_status(422), &["has orders, and no sample books"]);
}
