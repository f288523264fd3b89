//! The current version works with the data of each release.

mod format_7;
mod offers;
mod offsite_sample;

use config::Tier;
use pg_cluster::{Cluster as Database, Server};
use reqwest::Method;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use tests::commands::{back_up, done, finish_checking, output_text, restore};
use tests::counter::{Clerk, list_of};
use tests::desk::{at_desk, sends_from, signs_in_as};
use tests::service::{TASK_TIMEOUT, until_status};
use tests::settings::page_of;
use tests::{Answer, Cluster, Ports, ShiftedClock, wait_until};

const DATA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/data");

/// Whether `found` contains everything in `expected`.
fn includes(found: &Value, expected: &Value) -> bool {
    match (found, expected) {
        (Value::Object(found), Value::Object(expected)) => {
            expected.iter().all(|(name, expected)| found.get(name).is_some_and(|found| includes(found, expected)))
        }
        (Value::Array(found), Value::Array(expected)) => {
            found.len() == expected.len()
                && found.iter().zip(expected).all(|(found, expected)| includes(found, expected))
        }
        (Value::Number(found), Value::Number(expected)) => found.as_f64() == expected.as_f64(),
        _ => found == expected,
    }
}

async fn reads_orders(shop: &Cluster, expected: &Value) {
    let numbers = |orders: &[Value]| orders.iter().filter_map(Value::as_u64).collect::<BTreeSet<_>>();
    let expected_numbers = numbers(expected["orders"].as_array().expect("a list"));
    for name in shop.names(Tier::Order) {
        let listed = shop.orders(name).await.expect("orders");
        assert_eq!(listed.iter().map(|row| row.number).collect::<BTreeSet<_>>(), expected_numbers, "{name}");
        let key = expected["guest_order"]["key"].as_str().expect("a key");
        // The answer counts the peer's copy only after the first contact with it, and a replica is ready before that.
        wait_until(TASK_TIMEOUT, "the key returns its order", async || {
            let again = shop.operator().buys(name, 1, 2, key).await.expect("the order is known by its key").answer;
            if includes(&again.json(), &expected["guest_order"]["answer"]) { Ok(()) } else { Err(again.to_string()) }
        })
        .await;
    }
}

async fn reads_a_members_things(shop: &Cluster, expected: &Value) {
    let member = shop.customer();
    let signs_in = member.request(Method::POST, "/api/v1/session").json(&expected["account"]);
    member.send(signs_in).await.has_status(200);
    let orders = member.get("/api/v1/orders").await;
    assert!(includes(&orders.has_status(200).json()["orders"], &json!([expected["member_order"]])), "{orders}");
    let cart = member.get("/api/v1/cart").await;
    let lines = cart.has_status(200).json()["lines"].as_array().expect("lines").clone();
    assert_eq!(json!(lines.iter().map(|line| &line["item"]).collect::<Vec<_>>()), expected["cart_after"]);
}

/// Returns the text of a page without tags and white space.
fn letters(html: &str) -> String {
    let texts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    texts.flat_map(str::split_whitespace).collect()
}

async fn reads_customers_and_documents(shop: &Cluster, orders: &Value) {
    for order in orders.as_array().expect("a list") {
        let id = order["uuid"].as_str().expect("an id");
        let shown = shop.customer().get(&format!("/api/v1/orders/{id}")).await;
        assert!(includes(&shown.has_status(200).json(), &order["answer"]), "{shown}");
    }
    reads_documents(shop, orders).await;
}

async fn reads_documents(shop: &Cluster, orders: &Value) {
    for order in orders.as_array().expect("a list") {
        let id = order["uuid"].as_str().expect("an id");
        for (number, text) in order["documents"].as_object().expect("documents") {
            let page = shop.customer().opens(&format!("/orders/{id}/documents/{number}")).await;
            assert!(letters(&page.text).contains(&letters(text.as_str().expect("a text"))), "{text}: {page}");
            let file = shop.customer().opens(&format!("/orders/{id}/documents/{number}.pdf")).await;
            assert!(file.has_status(200).text.starts_with("%PDF-"), "{number}");
        }
    }
}

/// Each invoice that is not wholly credited gets a successor, and the old documents keep their text.
async fn corrects_invoices(shop: &Cluster, orders: &Value) {
    let mut corrected = 0;
    for order in orders.as_array().expect("a list") {
        let path = format!("/api/v1/desk/orders/{}", order["answer"]["number"]);
        let old = Answer::to(shop.operator().request(Method::GET, "frontend", &path)).await.has_status(200).json();
        let documents = old["documents"].as_array().expect("documents");
        let gross: i64 = documents.iter().filter_map(|document| document["gross_cents"].as_i64()).sum();
        if gross > 0 {
            let invoice = documents.iter().rfind(|document| document["kind"] == "invoice").expect("an invoice");
            let body = json!({"replaces": invoice["number"], "recipient": "Another Name", "reason": "recipient"});
            wait_until(TASK_TIMEOUT, "the invoice is replaced", async || {
                let new = Answer::to(
                    shop.operator().request(Method::POST, "frontend", &format!("{path}/reissue")).json(&body),
                )
                .await;
                let totals = [0, 1].map(|nth| new.json()["documents"][documents.len() + nth]["gross_cents"].as_i64());
                if totals == [Some(-gross), Some(gross)] { Ok(()) } else { Err(new.to_string()) }
            })
            .await;
            corrected += 1;
        }
    }
    assert!(corrected > 0);
    reads_documents(shop, orders).await;
}

/// Releases had no search, or none by address, so their orders are indexed after the start.
async fn finds_customers(shop: &Cluster, orders: &Value) {
    let desk = at_desk(shop, "Ann").await;
    for order in orders.as_array().expect("a list") {
        let customer = &order["answer"]["customer"];
        let (name, email) = (customer["name"].as_str().expect("a name"), customer["email"].as_str().expect("a text"));
        wait_until(TASK_TIMEOUT, &format!("{name} is found"), async || {
            let city = customer["address"]["city"].as_str().unwrap_or_default();
            let page = desk.opens(&format!("/desk/orders?q={name} {city}")).await;
            if page.text.contains(email) { Ok(()) } else { Err(page.to_string()) }
        })
        .await;
    }
}

async fn reads_staff_and_settings(shop: &Cluster, expected: &Value) {
    let staff = |field: &str| expected["staff"][field].as_str().expect("a text");
    let browser = shop.customer();
    until_status(303, async || signs_in_as(&browser, staff("name"), staff("password")).await).await;
    browser.opens("/desk/today").await.has_status(200);
    let desk = at_desk(shop, "Ann").await;
    for (name, value) in expected["settings"].as_object().expect("settings") {
        let value = value.as_str().expect("a text");
        let (path, fields) = match name.as_str() {
            "terms" => ("/desk/settings/legal/terms", vec![format!(">{value}</textarea>")]),
            "bank" => (page_of(name), vec![format!(">{value}</textarea>")]),
            "invoice_for" => (page_of(name), vec![format!("value=\"{value}\" selected")]),
            "address" => {
                let parts = [("street", "Buchgasse 2"), ("postal_code", "10115"), ("city", "Berlin")];
                (page_of(name), parts.map(|(part, text)| format!("name=\"address.{part}\" value=\"{text}\"")).into())
            }
            "country" | "currency" | "delivery" | "vat" => {
                (page_of(name), vec![format!("name=\"{name}.shown\" value=\"{value}\"")])
            }
            _ => (page_of(name), vec![format!("name=\"{name}\" value=\"{value}\"")]),
        };
        let page = desk.opens(path).await;
        assert!(fields.iter().all(|field| page.text.contains(field)), "{fields:?}: {page}");
    }
}

/// Reads orders with the release's API token, and the reports of their day.
async fn reads_desk_orders_and_reports(shop: &Cluster, expected: &Value) {
    let token = expected["api_token"].as_str().expect("a token");
    for order in expected["desk_orders"].as_array().expect("a list") {
        let request = shop.request(Method::GET, "frontend", &format!("/api/v1/desk/orders/{}", order["number"]));
        let response = Answer::to(request.bearer_auth(token)).await;
        assert!(includes(&response.has_status(200).json(), order), "{response}");
    }
    let desk = at_desk(shop, "Ann").await;
    let day = expected["day"].as_str().expect("a day");
    for (name, expected) in expected["reports"].as_object().expect("reports") {
        let file = desk.opens(&format!("/desk/reports/{name}.csv?from={day}&to={day}")).await;
        assert!(includes(&rows_of(&file.has_status(200).text), expected), "{file}");
    }
}

/// Finds a used copy and a book with a supplier in the catalog's export, with all their fields.
async fn exports_books(shop: &Cluster, books: &Value) {
    let output = shop.command("catalog", &["export", "--name", "catalogA", "--units"]).await;
    // The export puts a hyphen into each ISBN, so that a spreadsheet keeps it as text.
    let rows = rows_of(&String::from_utf8_lossy(&output.stdout).replace(",979-", ",979"));
    for book in books.as_array().expect("a list") {
        assert!(
            rows.as_array().expect("a list").iter().any(|row| includes(row, book)),
            "{book}: {}",
            output_text(&output)
        );
    }
}

/// An order that waited for its book in the release gets the first copy that arrives.
async fn fills_waiting_order(shop: &Cluster, waiting: &Value) {
    let path = format!("/api/v1/orders/{}", waiting["uuid"].as_str().expect("an id"));
    assert_eq!(shop.customer().get(&path).await.integer("/awaited/0/missing"), 1);
    let clerk = Clerk::at_desk(shop, "receive").await;
    clerk.books(&list_of(&clerk.scans(&[waiting["isbn"].as_str().expect("an ISBN")]).await)).await;
    wait_until(TASK_TIMEOUT, "the order no longer waits", async || {
        let order = shop.customer().get(&path).await;
        let has_its_book = order.status == 200 && order.json()["awaited"].is_null();
        if has_its_book { Ok(()) } else { Err(order.to_string()) }
    })
    .await;
}

/// Reads a series, a link of the shop's earlier website, and a page that staff wrote.
async fn reads_shop_window(shop: &Cluster, expected: &Value) {
    let text = |pointer: &str| expected.pointer(pointer).and_then(Value::as_str).expect("a text");
    let customer = shop.customer();
    let book = format!("/books/{}", expected["series"]["item"]);
    customer.wait_for_text(&book, &["/series/subtitle", "/series/series"].map(text)).await;
    let old_link = until_status(301, async || customer.opens(text("/handle/path")).await).await;
    assert_eq!(old_link.header("location"), format!("/books/{}", expected["handle"]["item"]));
    let parts = ["/page/title", "/page/text", "/page/note", "/page/signature"].map(text);
    let page = customer.wait_for_text(text("/page/path"), &parts).await;
    assert!(page.text.contains(text("/page/picture")), "{page}");
    let hash = Sha256::digest(customer.download(text("/page/picture")).await);
    assert_eq!(hash.0.map(|byte| format!("{byte:02x}")).concat(), text("/page/picture_sha256"));
}

async fn reads_note_and_fake_order(shop: &Cluster, expected: &Value) {
    let desk = at_desk(shop, "Ann").await;
    let path = |order: &str| format!("/desk/orders/{}", expected[order]["number"]);
    desk.wait_for_text(&path("order_note"), &[expected["order_note"]["text"].as_str().expect("a text")]).await;
    desk.wait_for_text(&path("fake_order"), &["Marked as a fake order"]).await;
}

async fn lists_blocked_sender(shop: &Cluster, expected: &Value, last_day: &str) {
    let desk = at_desk(shop, "Ann").await;
    let number = expected["fake_order"]["short_number"].as_str().expect("a text");
    desk.wait_for_text("/desk/orders/blocked", &[number, last_day, "Unblock"]).await;
}

/// Returns the rows of a CSV file as a list of objects.
fn rows_of(file: &str) -> Value {
    let rows: Result<Vec<BTreeMap<String, String>>, _> =
        csv::Reader::from_reader(file.as_bytes()).deserialize().collect();
    json!(rows.expect("a table"))
}

/// How the data of a release gets into the shop.
#[derive(Clone, Copy)]
enum Route<'a> {
    Update,
    /// The release's `store copy` moved the same shop to PostgreSQL, and opened it there. The archive has the output of `pg_dump`.
    Postgres(&'a Database),
    /// A backup is made before any replica has updated the tables.
    Backup,
    /// The release itself made the backup.
    BackupFile,
    /// The release opened its data, and sent a base to a bucket. An increment followed, with one more account.
    OffsiteCopy,
}

async fn load_dump(shop: &Cluster, database: &Database) {
    let dump = fs::read_to_string(shop.data_of("orderA").with_file_name("postgres.sql")).expect("it can be read");
    let file = database.file("dump.sql", &dump).await.expect("it can be written");
    let arguments = ["-X", "-q", "-v", "ON_ERROR_STOP=1", "-f", &file.to_string_lossy(), "postgres"];
    database.at(Server::First, "psql", &arguments).await.expect("the dump is loaded");
    shop.stores_in(Some(&format!("postgres://postgres@{}/postgres", database.hosts())));
    // Compose runs this command before the replicas migrate their tables.
    let output = shop.bookend(&["create"]).await;
    let backups = fs::read_dir(shop.paths().root().join("before-update")).map(Iterator::count);
    assert_eq!(backups.ok(), Some(1), "{}", output_text(&output));
}

/// Opens the data of a release, and checks what all releases have. Returns the shop and what its data must contain.
async fn open_release(commit: &str, route: Route<'_>) -> (Cluster, Value) {
    let expected = fs::read_to_string(format!("{DATA}/{commit}.json")).expect("it can be read");
    let expected: Value = serde_json::from_str(&expected).expect("it is JSON");
    let suffix = if matches!(route, Route::Postgres(_)) { "-postgres" } else { "" };
    // With today's date, the shop would erase the customers of closed orders once they are some weeks old.
    let written_ms = expected["member_order"]["created_ms"].as_u64().expect("a time");
    let clock = ShiftedClock::from_unix_seconds(written_ms / 1000 + 24 * 3600);
    let shop = Cluster::replicated().clock(&clock).archive(format!("{DATA}/{commit}{suffix}.tar.gz")).bare();
    match route {
        Route::Update => (),
        Route::Postgres(database) => load_dump(&shop, database).await,
        Route::Backup => drop(restore(&shop, &[&back_up(&shop).await]).await),
        Route::BackupFile => drop(restore(&shop, &[&format!("{DATA}/{commit}.bookend")]).await),
        Route::OffsiteCopy => offsite_sample::restore_into(&shop, &format!("{DATA}/{commit}-offsite.tar.gz")).await,
    }
    shop.opens().await;
    if !matches!(route, Route::Update | Route::Postgres(_)) {
        finish_checking(&shop).await;
    }
    for name in shop.names(Tier::Catalog) {
        let shelf = json!(shop.shelf(name).await.expect("books"));
        assert!(includes(&shelf, &expected["items"]), "{name}: {shelf}");
    }
    reads_orders(&shop, &expected).await;
    reads_a_members_things(&shop, &expected).await;
    let classic = &expected["classic_cart"];
    let path = format!("/user?email={}", classic["email"].as_str().expect("a text"));
    let user = Answer::to(shop.operator().request(Method::GET, "frontend", &path)).await;
    assert!(includes(&user.has_status(200).json()["user"], classic), "{user}");
    let list = shop.customer().get(&format!("/api/v1/lists/{}", expected["list"]["id"].as_str().expect("an id"))).await;
    let items = expected["list"]["items"].as_object().expect("items");
    let counts: Value = items.iter().map(|(item, count)| (item.clone(), json!({"count": count}))).collect();
    assert!(includes(&list.has_status(200).json()["object"]["items"], &counts), "{list}");
    (shop, expected)
}

async fn sells_and_passes_its_checks(shop: &Cluster, sample_books: u32) {
    // Most samples have a web address, so an order needs a customer.
    let order = json!({"lines": [{"item": 1, "quantity": 1}], "customer": {"name": "Ann", "email": "ann@example.org"}});
    tests::gift_cards::order(shop, 201, &order).await;
    let (desk, samples) = (at_desk(shop, "Ann").await, "/desk/books/samples");
    sends_from(&desk, samples, samples, &[("what", "archive")]).await.has_status(303);
    let page = desk.opens(samples).await;
    assert!(page.text.contains(&format!("{sample_books} sample books are archived.")), "{page}");
    shop.closes().await;
    for tier in [Tier::Catalog, Tier::Order, Tier::Cart] {
        for name in shop.names(tier) {
            done(shop, tier.as_str(), &["check", "--name", name]).await;
        }
    }
}

async fn format_1(route: Route<'_>) {
    let (shop, _) = open_release("98527b8", route).await;
    sells_and_passes_its_checks(&shop, 404).await;
}

async fn format_2(route: Route<'_>) {
    let (shop, expected) = open_release("2260fd5", route).await;
    reads_customers_and_documents(&shop, &expected["customer_orders"]).await;
    finds_customers(&shop, &expected["customer_orders"]).await;
    reads_staff_and_settings(&shop, &expected).await;
    corrects_invoices(&shop, &expected["customer_orders"]).await;
    sells_and_passes_its_checks(&shop, 404).await;
}

async fn format_3(route: Route<'_>) {
    let (shop, expected) = open_release("7461a7ab", route).await;
    reads_customers_and_documents(&shop, &expected["customer_orders"]).await;
    finds_customers(&shop, &expected["customer_orders"]).await;
    reads_staff_and_settings(&shop, &expected).await;
    reads_desk_orders_and_reports(&shop, &expected).await;
    corrects_invoices(&shop, &expected["customer_orders"]).await;
    sells_and_passes_its_checks(&shop, 404).await;
}

async fn format_4(route: Route<'_>) {
    let (shop, expected) = open_release("1def0d83", route).await;
    works_as_since_format_4(&shop, &expected).await;
    sells_and_passes_its_checks(&shop, 404).await;
}

async fn format_5(route: Route<'_>) {
    let (shop, expected) = open_release("8bfe8b09", route).await;
    works_as_since_format_5(&shop, &expected, route).await;
    lists_blocked_sender(&shop, &expected, "30 Jan").await;
    sells_and_passes_its_checks(&shop, 405).await;
}

async fn format_6(route: Route<'_>) {
    let (shop, expected) = open_release("f35533ef", route).await;
    works_as_since_format_6(&shop, &expected, route).await;
    lists_blocked_sender(&shop, &expected, "2 Feb").await;
    sells_and_passes_its_checks(&shop, 405).await;
}

async fn format_7(route: Route<'_>) {
    let (shop, expected) = open_release("62c7ed9c", route).await;
    format_7::reads_books_and_lists(&shop, &expected).await;
    format_7::reads_subscribers_and_cards(&shop, &expected).await;
    format_7::remembers_the_receipt(&shop, &expected["receipt"]).await;
    if matches!(route, Route::Update) {
        format_7::keeps_refusing_the_payment(&shop, &expected["blocked_card"]).await;
        format_7::uses_the_edited_code(&shop, &expected["edited_code"]).await;
    }
    works_as_since_format_6(&shop, &expected, route).await;
    lists_blocked_sender(&shop, &expected, "7 Feb").await;
    sells_and_passes_its_checks(&shop, 405).await;
}

async fn works_as_since_format_6(shop: &Cluster, expected: &Value, route: Route<'_>) {
    works_as_since_format_5(shop, expected, route).await;
    offers::reads_books(shop, expected).await;
    offers::reads_codes_and_card(shop, expected).await;
    offers::spends_the_rest(shop, expected).await;
    offers::remembers_the_till(shop, &expected["till"]).await;
    offers::charges_tax_by_zip_code(shop, &expected["zip_rates"]).await;
}

async fn works_as_since_format_5(shop: &Cluster, expected: &Value, route: Route<'_>) {
    if matches!(route, Route::OffsiteCopy) {
        let account = json!({"email": "increment@example.org", "password": expected["account"]["password"]});
        let customer = shop.customer();
        customer.send(customer.request(Method::POST, "/api/v1/session").json(&account)).await.has_status(200);
    }
    reads_shop_window(shop, expected).await;
    reads_note_and_fake_order(shop, expected).await;
    works_as_since_format_4(shop, expected).await;
}

async fn works_as_since_format_4(shop: &Cluster, expected: &Value) {
    reads_customers_and_documents(shop, &expected["customer_orders"]).await;
    finds_customers(shop, &expected["customer_orders"]).await;
    reads_staff_and_settings(shop, expected).await;
    reads_desk_orders_and_reports(shop, expected).await;
    exports_books(shop, &expected["books"]).await;
    fills_waiting_order(shop, &expected["waiting"]).await;
    corrects_invoices(shop, &expected["customer_orders"]).await;
}

/// Defines a test for each row: its name, the checks of its release, and its route.
macro_rules! cases {
    ($($(#[$attribute:meta])* $name:ident: $checks:ident, $route:ident;)*) => { $(
        #[tokio::test]
        $(#[$attribute])*
        async fn $name() {
            $checks(Route::$route).await;
        }
    )* };
}

cases! {
    data_of_format_1_opens_whole: format_1, Update;
    data_of_format_2_opens_whole: format_2, Update;
    data_of_format_3_opens_whole: format_3, Update;
    data_of_format_4_opens_whole: format_4, Update;
    data_of_format_5_opens_whole: format_5, Update;
    data_of_format_6_opens_whole: format_6, Update;
    data_of_format_7_opens_whole: format_7, Update;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn data_of_format_2_opens_whole_with_postgres() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    // An order of the release had two copies.
    database.add_standby().await.expect("a standby");
    format_2(Route::Postgres(&database)).await;
}

mod slow {
    use super::{Route, format_1, format_2, format_3, format_4, format_5, format_6, format_7};

    cases! {
        #[ignore = "slow"] data_of_format_1_is_backed_up_whole: format_1, Backup;
        #[ignore = "slow"] data_of_format_2_is_backed_up_whole_at_full_bounds: format_2, Backup;
        #[ignore = "slow"] data_of_format_3_is_backed_up_whole_at_full_bounds: format_3, Backup;
        #[ignore = "slow"] data_of_format_4_is_backed_up_whole_at_full_bounds: format_4, Backup;
        #[ignore = "slow"] data_of_format_5_is_backed_up_whole_at_full_bounds: format_5, Backup;
        #[ignore = "slow"] data_of_format_6_is_backed_up_whole_at_full_bounds: format_6, Backup;
        #[ignore = "slow"] data_of_format_7_is_backed_up_whole_at_full_bounds: format_7, Backup;
        #[ignore = "slow"] backup_file_of_data_format_3_is_restored_whole: format_3, BackupFile;
        #[ignore = "slow"] backup_file_of_data_format_4_is_restored_whole_at_full_bounds: format_4, BackupFile;
        #[ignore = "slow"] backup_file_of_data_format_5_is_restored_whole_at_full_bounds: format_5, BackupFile;
        #[ignore = "slow"] backup_file_of_data_format_6_is_restored_whole_at_full_bounds: format_6, BackupFile;
        #[ignore = "slow"] backup_file_of_data_format_7_is_restored_whole: format_7, BackupFile;
        #[ignore = "slow"] offsite_copy_of_format_5_is_restored_whole: format_5, OffsiteCopy;
        #[ignore = "slow"] offsite_copy_of_format_6_is_restored_whole: format_6, OffsiteCopy;
        #[ignore = "slow"] offsite_copy_of_format_7_is_restored_whole: format_7, OffsiteCopy;
    }
}
