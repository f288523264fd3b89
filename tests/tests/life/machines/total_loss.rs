//! All disks of a shop on three machines are lost, and a backup brings it back.

use super::{CUSTOMERS, Shop, THREE, TWO, four_machines};
use reqwest::Method;
use serde_json::json;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::Duration;
use tempfile::TempDir;
use tests::commands::output_text;
use tests::desk::{sends_file, sends_from, signs_in_as, with_file};
use tests::service::{TASK_TIMEOUT, orders, until_status};
use tests::{Bought, Crowd, Customer, assert_has, hidden, repository, seed, wait_until};

/// The units of the books that customers buy during the backup.
const UNITS: u64 = 1500;
const BUSY_BOOKS: [u32; 2] = [3, 4];
const EMPTY_MACHINE: u8 = CUSTOMERS;

/// What the shop had confirmed before the backup.
struct Trade {
    bought: Vec<Bought>,
    /// The path of Ada's order, and the number of its invoice.
    invoice: (String, String),
    cover: String,
    /// A browser that is signed in to an account.
    member: Customer,
    token: String,
}

/// The numbers that were given to orders and invoices.
#[derive(Default)]
struct Numbers(BTreeSet<String>);

impl Numbers {
    fn add(&mut self, number: &impl ToString) {
        assert!(self.0.insert(number.to_string()), "{} is given twice", number.to_string());
    }
}

fn account() -> serde_json::Value {
    json!({"email": "ada@example.org", "password": "correct horse battery"})
}

async fn desk_at(url: &str, token: &str) -> Customer {
    let desk = Customer::from_address(url.to_owned());
    until_status(303, async || signs_in_as(&desk, "Ann", token).await).await;
    desk
}

/// Orders for Ada and packs the order. Returns its path, and the number of its invoice.
async fn issue_invoice(url: &str, desk: &Customer, email: &str) -> (String, String) {
    let order = orders(&Customer::from_address(url.to_owned()), email).await;
    let page = format!("/desk/orders/{}", order.integer("/number"));
    until_status(303, async || sends_from(desk, &page, &page, &[("to", "packed")]).await).await;
    let number = wait_until(TASK_TIMEOUT, "the invoice is issued", async || {
        let shown = desk.opens(&page).await;
        let number = shown.text.split("/documents/").nth(1).and_then(|rest| rest.split(['"', '.']).next());
        number.map(str::to_owned).ok_or_else(|| shown.to_string())
    });
    (format!("/orders/{}", order.string("/uuid")), number.await)
}

async fn trade(url: &str, token: String) -> Trade {
    let desk = desk_at(url, &token).await;
    let settings = [
        ("name", "Corner Books"),
        ("address", "Marktplatz 1\n10115 Berlin"),
        ("email", "shop@example.org"),
        ("country", "DE"),
        ("delivery", "DE 3,90"),
        ("vat", "DE 7"),
        ("tax_number", "DE000000000"),
        ("bank", "Pay to account 12345."),
        ("invoice_for", "everyone"),
    ];
    until_status(303, async || sends_from(&desk, "/desk/staff", "/desk/settings", &settings).await).await;
    let form_token = hidden(&desk.opens("/desk/books/1").await.text, "token").expect("a token");
    let picture = fs::read(repository().join("frontend/static/icon-192.png")).expect("a picture");
    let form = with_file(&[("token", form_token.as_bytes()), ("cover", &picture)], "cover", "front.png");
    sends_file(&desk, "/desk/books/1/cover", form).await.has_status(303);
    let member = Customer::from_address(url.to_owned());
    member.send(member.request(Method::POST, "/api/v1/accounts").json(&account())).await.has_status(201);
    let cover = wait_until(TASK_TIMEOUT, "the cover is shown", async || {
        let page = desk.opens("/desk/books/1").await;
        let path = page.text.split('"').find(|text| text.starts_with("/covers/") && text.contains(".png?of=1"));
        path.map(str::to_owned).ok_or_else(|| page.to_string())
    });
    let (cover, invoice) = (cover.await, issue_invoice(url, &desk, "ada@example.org").await);
    Trade { bought: Vec::new(), invoice, cover, member, token }
}

/// Checks that the shop at `url` has all of `trade`, sells exactly the remaining units, and gives new numbers.
async fn assert_restored(url: &str, trade: &Trade, numbers: &mut Numbers) {
    let customer = Customer::from_address(url.to_owned());
    for order in &trade.bought {
        let found = until_status(200, async || customer.get(&format!("/api/v1/orders/{}", order.uuid)).await).await;
        assert_eq!(found.integer("/number"), order.number);
    }
    // At once: replicas that are still empty must not deny that the account exists.
    until_status(200, async || customer.send(customer.request(Method::POST, "/api/v1/session").json(&account())).await)
        .await;
    let session = trade.member.at(url.to_owned()).get("/api/v1/session").await;
    assert!(session.text.contains("ada@example.org"), "the cookie is still valid: {session}");
    let (order, number) = &trade.invoice;
    let invoice = until_status(200, async || customer.opens(&format!("{order}/documents/{number}")).await).await;
    assert!(
        ["Ada Lovelace", "Rechenweg 12", "Corner Books"].iter().all(|text| invoice.text.contains(text)),
        "{invoice}"
    );
    wait_until(TASK_TIMEOUT, "the cover and the settings are there", async || {
        let (cover, home) = (customer.get(&trade.cover).await, customer.opens("/").await);
        let is_there =
            cover.status == 200 && cover.header("content-type") == "image/png" && home.text.contains("Corner Books");
        if is_there { Ok(()) } else { Err(format!("{} {home}", cover.status)) }
    })
    .await;

    let desk = desk_at(url, &trade.token).await;
    numbers.add(&issue_invoice(url, &desk, "grace@example.org").await.1);
    for item in BUSY_BOOKS {
        let mut count = customer.looks_up(item).await.expect("a book").count;
        while count > 0 {
            let (quantity, key) = (count.min(99), uuid::Uuid::new_v4().to_string());
            let buy = async || customer.buys_with_key(item, quantity, &key).await.map_err(|answer| answer.to_string());
            numbers.add(&wait_until(Duration::from_secs(20), "the next copies are sold", buy).await.number);
            count -= quantity;
        }
        assert!(customer.buys(item, 1).await.is_err(), "book {item} is sold out");
    }
}

/// Sales during the backup may have no order yet; the shop rolls them forward.
async fn wait_for_all_orders(order_replica: &str) {
    wait_until(TASK_TIMEOUT, "every unit is in exactly one order", async || {
        let listed = Customer::from_address(order_replica.to_owned()).get("/orders").await.json();
        let rows = listed["order"].as_array().expect("a list");
        let sold = |item: u32| {
            rows.iter().filter(|row| row["item_id"] == item).filter_map(|row| row["quantity"].as_u64()).sum::<u64>()
        };
        let sold = BUSY_BOOKS.map(sold);
        if sold == [UNITS; 2] { Ok(()) } else { Err(format!("{sold:?}")) }
    })
    .await;
}

impl Shop {
    /// Runs a command in this folder of a machine, as its operator would. Returns the exit status and the output.
    fn in_folder(&self, machine: u8, folder: &Path, arguments: &[&str]) -> (Option<i32>, String) {
        let mut command = self.command(machine, arguments);
        let output =
            command.env_remove("ENV_CFG").env_remove("DATA_DIR").current_dir(folder).output().expect("it runs");
        (output.status.code(), output_text(&output))
    }

    /// Ends all processes, and deletes the data of all machines.
    fn lose_all_disks(&self) {
        for machine in 1..=3 {
            self.machines.lose(machine);
            self.machines.reconnect(machine);
            drop(fs::remove_dir_all(self.folder.path().join(format!("home{machine}/.local"))));
        }
        fs::remove_dir_all(self.data(1)).expect("removed");
    }
}

/// Closes a restored shop, also if the test fails.
struct Restored<'a>(&'a Shop, u8, &'a Path);

impl Drop for Restored<'_> {
    fn drop(&mut self) {
        self.0.in_folder(self.1, self.2, &["down"]);
    }
}

#[test]
fn two_commands_bring_back_three_lost_machines_with_namespaces_with_ssh() {
    let mut machines = four_machines();
    let folder = TempDir::with_prefix("bookend-machines-").expect("a folder");
    machines.open_ssh(1..=3, folder.path());
    let shop = Shop::new(machines, &THREE, folder);
    let path = |name: &str| shop.folder.path().join(name);
    fs::write(path("stock.csv"), seed::books((1..=4).map(|item| (item, UNITS)))).expect("written");
    let (status, output) = shop.bookend(1, &["up", "--stock", &path("stock.csv").display().to_string()]);
    assert_eq!(status, Some(0), "{output}");

    let token = fs::read_to_string(shop.data(1).join("operator.token")).expect("a token").trim().to_owned();
    let mut numbers = Numbers::default();
    let trade = shop.machines.run(CUSTOMERS, async || {
        let mut trade = trade(&shop.url("frontend"), token).await;
        let start = || {
            Crowd::start_with(["frontend", "frontendB"].map(|name| Customer::from_address(shop.url(name))), &BUSY_BOOKS)
        };
        let (early, late) = (start(), start());
        early.buys(40).await;
        trade.bought = early.stop().await.bought;
        let mut backup =
            tokio::process::Command::from(shop.command(1, &["backup", &path("copies").display().to_string()]));
        let backup = backup.output().await.expect("it runs");
        assert!(backup.status.success(), "{backup:?}");
        late.buys(20).await;
        let late = late.stop().await;
        late.has_no_refusals();
        trade.bought.iter().chain(&late.bought).for_each(|order| numbers.add(&order.number));
        numbers.add(&trade.invoice.1);
        numbers.add(
            &issue_invoice(
                &shop.url("frontend"),
                &desk_at(&shop.url("frontend"), &trade.token).await,
                "late@example.org",
            )
            .await
            .1,
        );
        trade
    });
    let file = fs::read_dir(path("copies")).expect("a directory").next().expect("a file").expect("an entry").path();
    let file = file.display().to_string();
    shop.lose_all_disks();

    // On a machine with another address, and then on the three old ones with new disks.
    for (machine, name, url) in
        [(EMPTY_MACHINE, "new", "http://127.0.0.1:8010".to_owned()), (1, "old", shop.url("frontendB"))]
    {
        let order_replica = if machine == 1 { shop.url("orderB") } else { "http://127.0.0.1:8015".into() };
        let folder = path(name);
        fs::create_dir(&folder).expect("created");
        if machine == 1 {
            fs::copy(path("key"), folder.join("key")).expect("the key for SSH");
        }
        let (status, output) = shop.in_folder(machine, &folder, &["restore", &file]);
        assert_eq!(
            (status, output.contains("All replicas are now on this machine")),
            (Some(0), machine != 1),
            "{output}"
        );
        let _restored = Restored(&shop, machine, &folder);
        let (status, output) = shop.in_folder(machine, &folder, &["up"]);
        assert!(
            status == Some(0) && output.contains("All 9 replicas are ready") && !output.contains("ALARM"),
            "{output}"
        );
        assert_eq!(shop.in_folder(machine, &folder, &["checked"]).0, Some(0));
        shop.machines.run(CUSTOMERS, async || assert_restored(&url, &trade, &mut numbers).await);
        let order_machine = if machine == 1 { shop.machine_of("orderB") } else { machine };
        shop.machines.run(order_machine, async || wait_for_all_orders(&order_replica).await);
    }
}

#[test]
fn an_old_machine_stays_out_and_shows_its_orders_with_namespaces_with_ssh() {
    let mut machines = four_machines();
    let folder = TempDir::with_prefix("bookend-machines-").expect("a folder");
    machines.open_ssh(1..=2, folder.path());
    let shop = Shop::new(machines, &TWO, folder);
    let path = |name: &str| shop.folder.path().join(name);
    let only_entry =
        |folder: &Path| fs::read_dir(folder).expect("a folder").next().expect("an entry").expect("read").path();
    let expect = |status, (actual, output): (Option<i32>, String)| {
        assert_eq!(actual, Some(status), "{output}");
        output
    };
    fs::write(path("stock.csv"), seed::books([(1, 10)])).expect("written");
    expect(0, shop.bookend(1, &["up", "--stock", &path("stock.csv").to_string_lossy()]));
    expect(0, shop.bookend(1, &["backup", &path("copies").to_string_lossy()]));
    shop.sells("frontendB");
    shop.has_orders("orderB", 1);
    shop.machines.disconnect(2);
    expect(0, shop.bookend(1, &["down", "--here"]));
    fs::remove_dir_all(shop.data(1)).expect("removed");
    expect(0, shop.bookend(1, &["restore", "--here", &only_entry(&path("copies")).to_string_lossy()]));
    expect(0, shop.bookend(1, &["up", "--here"]));

    shop.machines.reconnect(2);
    let old = only_entry(&shop.home(2).join(".local/share/bookend"));
    shop.machines.run(CUSTOMERS, async || {
        wait_until(TASK_TIMEOUT, "the old machine stops by itself", async || {
            let (_, status) = shop.in_folder(2, &old, &["status", "--here"]);
            if status.matches("stopped").count() == 3 { Ok(()) } else { Err(status) }
        })
        .await;
    });
    for output in [expect(1, shop.bookend(1, &["up"])), expect(2, shop.in_folder(2, &old, &["up", "--here"]))] {
        assert_has(&output, &["has data from before that", "To see the orders it took after the backup"]);
    }
    shop.has_orders("orderA", 0);

    expect(0, shop.in_folder(2, &old, &["backup", "later"]));
    fs::create_dir(path("rehearsal")).expect("created");
    let later = only_entry(&old.join("later"));
    assert_has(
        &expect(0, shop.in_folder(2, &path("rehearsal"), &["restore", "--rehearsal", &later.to_string_lossy()])),
        &["Orders: 1."],
    );
    fs::rename(old.join("data"), old.join("data.old")).expect("moved");
    expect(0, shop.bookend(1, &["host", "add", &shop.machines.address(2).to_string()]));
    expect(0, shop.bookend(1, &["up"]));
    expect(0, shop.bookend(1, &["checked"]));
    shop.sells("frontendB");
}
