//! Updates with their backup, and `bookend rollback`.

use crate::installation::Installation;
use crate::shop_backups::{add_to_env_cfg, names_in};
use crate::{buys, buys_the_rest, passes_its_checks, refused, shares, shop_with, stock};
use actix_web::{App, HttpResponse, HttpServer, middleware, web};
use std::fs::{self, File};
use std::time::Duration;
use tests::commands::{RECIPIENT, beside, done, output_text};
use tests::counter::wait_for_stock;
use tests::desk::{at_desk, saves_backup_key};
use tests::gift_cards::GiftCard;
use tests::service::Service;
use tests::special_orders::{LEDGER, ORDERABLE_STOCK, import, number_in, orders_for};
use tests::trade::{payment, typed_amount};
use tests::{Builder, Cluster, assert_has, seed};

async fn read_order(service: &Service, number: &str) -> domain::order::Order {
    let request =
        service.shop.operator().as_replica(reqwest::Method::GET, "orderA", &format!("/internal/orders/{number}"));
    serde_json::from_value::<domain::order::Receipt>(tests::Answer::to(request).await.json()).expect("an order").order
}

/// Sells a copy, and returns the numbers of its order and its invoice.
async fn sell(service: &Service, name: &str) -> (u64, String) {
    let order = orders_for(service, name, &[LEDGER], &tests::special_orders::BY_POST).await;
    for step in ["packed", "shipped"] {
        service.submits(&order, &[("to", step)]).await;
    }
    let number = number_in(&order);
    let invoice = tests::wait_until(tests::service::TASK_TIMEOUT, "the invoice is issued", async || {
        read_order(service, number).await.documents().next().map(|(_, document)| document.number()).ok_or(String::new())
    });
    (number.parse().expect("a number"), invoice.await)
}

async fn update_sell_and_roll_back(builder: Builder) {
    let mut service = Service::start_with_stock(builder, ORDERABLE_STOCK).await;
    let shop = &service.shop;
    let before = sell(&service, "elif").await;
    let mailed = orders_for(&service, "mia", &["9780804429573"], &[]).await;
    service.mail("mia@example.org", "The Quiet Comma").await;
    let earlier_card = GiftCard::issue(shop, 5000).await;
    shop.closes().await;
    let mut bookend = Installation::new(shop);
    bookend.run("up", 0).await;
    assert_has(&bookend.run("rollback", 2).await, &["no update to undo"]);

    bookend.install_next_version();
    bookend.run("up", 0).await;
    assert!(bookend.is_used_by("frontend").await);
    let lost = sell(&service, "tom").await;
    assert!(import(&service, "id,title\n1,Renamed\n", &[]).await.status.success());
    shop.customer().wait_for_text("/find?q=renamed", &["€24.00"]).await;
    let cents = read_order(&service, &before.0.to_string()).await.payable_amounts().total_cents();
    service.submits(&format!("/desk/orders/{}/bookings", before.0), &payment(&typed_amount(cents))).await;
    service.submits(&format!("/desk/orders/{}/erase", before.0), &[]).await;
    // An order that has only sent a mail loses no step.
    let sent_ms = tests::hidden(&service.shows(&mailed, "Send again").await.text, "mail").expect("a mail");
    service.submits(&format!("{mailed}/record"), &[("what", "repeat"), ("mail", &sent_ms), ("before", "0")]).await;
    let lost_card = GiftCard::issue(shop, 2500).await;
    for card in [&earlier_card, &lost_card] {
        card.spend(shop, "receipt-1", 450).await.has_status(200);
    }
    let refusal = bookend.run("rollback", 1).await;
    assert_has(&refusal, &[&format!("money on them: 1 (…{} with 20.50)", lost_card.ending())]);
    assert_has(&refusal, &[&format!("or a block: 1 (…{})", earlier_card.ending())]);
    assert_has(&refusal, &[&format!("or handover: 1 ({})", domain::OrderNumber(before.0).short())]);
    assert_has(&refusal, &[&format!("because it will be back: 1 ({})", domain::OrderNumber(before.0).short())]);
    let order = format!("New orders and counter sales: 1 ({})", domain::OrderNumber(lost.0).short());
    assert_has(&refusal, &[&order, &format!("Invoices and credit notes: 1 ({})", lost.1), "nothing was changed"]);

    bookend.run("rollback --yes", 0).await;
    bookend.run("down", 0).await;
    assert_has(&bookend.run("up", 0).await, &["was rolled back"]);
    assert!(!bookend.is_used_by("frontend").await);
    assert_eq!(names_in(&shop.paths().root().join("before-rollback")).len(), 1);
    wait_for_stock(shop, &[3, 0, 0, 0]).await;
    shop.customer().wait_for_text("/find?q=lighthouse", &["The Lighthouse Ledger"]).await;
    service.desk = at_desk(shop, "Ann").await;
    service.desk.wait_for_text(&format!("/desk/orders/{}", before.0), &["elif", &before.1]).await;
    let after = sell(&service, "noor").await;
    assert!(after.0 > lost.0 && ![&before.1, &lost.1].contains(&&after.1), "{before:?} {lost:?} {after:?}");

    assert!(domain::OrderNumber(after.0).short().len() <= 5, "{after:?} is short enough to read out");

    bookend.run("up --update", 0).await;
    assert!(bookend.is_used_by("frontend").await);
}

#[tokio::test]
async fn a_rollback_names_its_loss_and_repeats_no_number_or_copy() {
    update_sell_and_roll_back(Cluster::pairs().carts(3).in_files()).await;
}

#[tokio::test]
async fn a_rollback_replaces_the_tables_with_postgres() {
    update_sell_and_roll_back(Cluster::builder().in_postgres()).await;
}

async fn small_shop() -> Cluster {
    Cluster::builder().carts(0).in_files().stock(seed::books(stock(10))).prepare().await
}

#[tokio::test]
async fn a_killed_update_or_rollback_leaves_a_shop_that_opens() {
    let shop = small_shop().await;
    let mut bookend = Installation::new(&shop);
    bookend.run("up", 0).await;
    let mut bought = Vec::new();
    let steps = [
        ("Updating", "stopped"),
        ("stopped", "verified"),
        ("verified", "lost orders"),
        ("undo this update", "Restoring"),
        ("started", "is back"),
    ];
    for (of_update, of_rollback) in steps {
        bought.extend(buys(&shop, "orderA", 1).await);
        bookend.install_next_version();
        bookend.kill_at("up", of_update).await;
        bookend.run("up", 0).await;
        for replica in ["frontend", "catalogA", "orderA"] {
            assert!(bookend.is_used_by(replica).await, "{replica}");
        }
        bookend.kill_at("rollback --yes", of_rollback).await;
        bookend.run("up", 0).await;
        shop.assert_only_orders(&bought).await;
    }
    assert_eq!(buys_the_rest(&shop, "orderA").await.len() + bought.len(), 40);
    bookend.run("down", 0).await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn no_replica_starts_during_an_unfinished_rollback() {
    let shop = small_shop().await;
    let bookend = Installation::new(&shop);
    bookend.run("up", 0).await;
    bookend.run("down", 0).await;
    fs::write(shop.paths().root().join("program/1/rollback.json"), "").expect("written");
    assert_has(&bookend.run("reload", 2).await, &["a rollback is unfinished"]);
}

#[tokio::test]
async fn no_other_version_opens_the_data_without_a_backup() {
    let shop = small_shop().await;
    let mut bookend = Installation::new(&shop);
    bookend.install_next_version();
    bookend.run("up", 0).await;
    bookend.install_next_version();
    bookend.run("reload catalogA", 0).await;
    assert!(!bookend.is_used_by("catalogA").await);
    assert_has(&bookend.run("catalog check --name catalogA", 0).await, &["is not in use yet"]);

    fs::write(shop.paths().root().join("program/1/backup"), "in the place of the folder").expect("written");
    assert_has(&bookend.run("up", 1).await, &["NOT UPDATED"]);
    assert!(!bookend.is_used_by("catalogA").await);
    buys(&shop, "orderA", 1).await;
    bookend.run("up --no-backup", 0).await;
    assert!(bookend.is_used_by("catalogA").await);
    bookend.run("rollback", 2).await;
}

#[tokio::test]
async fn the_backup_of_an_update_is_encrypted_and_expires() {
    let shop = small_shop().await;
    add_to_env_cfg(&shop, &format!("backup_every=off\nbackup_dir=usb\nbackup_command=false\n{RECIPIENT}\n"));
    let mut bookend = Installation::new(&shop);
    bookend.run("up", 0).await;
    bookend.install_next_version();
    bookend.run("up", 0).await;
    assert!(!shop.paths().root().with_file_name("usb").exists());
    let backup = names_in(&shop.paths().root().join("program/1/backup")).remove(0);
    assert!(fs::read(&backup).expect("read").starts_with(b"age-encryption.org/"));
    for (days, status) in [(13, 1), (15, 2)] {
        File::open(&backup)
            .and_then(|file| file.set_modified(tests::now() - Duration::from_hours(24 * days)))
            .expect("written");
        bookend.run("up", 0).await;
        bookend.run("rollback", status).await;
    }
    assert!(!backup.exists());
}

#[tokio::test]
async fn a_rollback_needs_no_key_for_an_encrypted_backup() {
    let shop = Cluster::builder().in_files().stock(seed::books(stock(10))).start().await;
    let key = beside(&shop, "key.txt");
    fs::write(&key, saves_backup_key(&at_desk(&shop, "Ann").await).await).expect("written");
    let bought = buys(&shop, "orderA", 1).await;
    shop.closes().await;
    let mut bookend = Installation::new(&shop);
    bookend.run("up", 0).await;
    bookend.install_next_version();
    bookend.run("up", 0).await;

    let [backup] = &names_in(&shop.paths().root().join("program/1/backup"))[..] else { panic!("not one file") };
    let check = format!("restore --check {}", backup.display());
    assert_has(&bookend.run(&check, 1).await, &["is encrypted"]);
    bookend.run(&format!("{check} --identity {key}"), 0).await;
    bookend.run("rollback --yes", 0).await;
    assert!(!bookend.is_used_by("frontend").await && !backup.exists());
    shop.assert_only_orders(&bought).await;
}

#[tokio::test]
async fn a_replica_that_starts_alone_backs_up_before_it_migrates() {
    let shop = Cluster::replicated().archive(concat!(env!("CARGO_MANIFEST_DIR"), "/data/2260fd5.tar.gz")).bare();
    let version = |file: &std::path::Path| -> u32 {
        let data = rusqlite::Connection::open(file).expect("opened");
        data.query_row("pragma user_version", (), |row| row.get(0)).expect("read")
    };
    let replicas = [("catalog", "catalogA"), ("order", "orderA"), ("cart", "cartA")];
    let versions = replicas.map(|(tier, name)| (name, version(&shop.data_of(name).join(format!("{tier}.db")))));
    let backups =
        versions.map(|(name, version)| shop.paths().root().join(format!("before-update/{name}-{version}.db")));
    shop.opens().await;
    shop.closes().await;
    assert!(backups.iter().all(|backup| backup.exists()));
    assert_eq!(backups.each_ref().map(|backup| version(backup)), versions.map(|(_, version)| version));
    let [catalog, order, cart] = &backups;
    done(&shop, "order", &["restore", "--name", "orderA", "--replace", &order.to_string_lossy()]).await;

    let long_ago = tests::now() - Duration::from_hours(24 * 15);
    File::open(cart).and_then(|file| file.set_modified(long_ago)).expect("written");
    shop.opens().await;
    let is_gone = async || (!cart.exists()).then_some(()).ok_or_else(String::new);
    tests::wait_until(Duration::from_secs(10), "the old backup is deleted", is_gone).await;
    assert!(catalog.exists());
}

#[tokio::test]
async fn a_replica_of_another_version_is_reported_and_not_retired() {
    let shop = shop_with(20).await;
    shares(&shop).await;
    let mut state = shop.get("catalogB", "/readyz").await.json();
    state["version"] = "99.0.0".into();
    shop.kill("catalogB").await;
    let other_version = HttpServer::new(move || {
        let state = state.clone();
        App::new()
            .wrap(middleware::DefaultHeaders::new().add(("Bookend-Version", "99.0.0")))
            .route("/readyz", web::get().to(move || std::future::ready(web::Json(state.clone()))))
            .default_service(web::to(HttpResponse::ServiceUnavailable))
    });
    let address = shop.roster().member("catalogB").expect("listed").address();
    tokio::spawn(other_version.workers(1).disable_signals().bind(address).expect("its port is free").run());

    let status = shop.bookend(&["status"]).await;
    assert_eq!(status.status.code(), Some(1));
    let own = format!("{}: catalogA", env!("CARGO_PKG_VERSION"));
    assert_has(&output_text(&status), &["different versions", &own, "99.0.0: catalogB", "`bookend up`"]);
    assert_has(&refused(&shop, "catalog", &["retire", "catalogB"]).await, &["catalogB has version 99.0.0"]);
}
