//! A restore of PostgreSQL to an older state.

use pg_cluster::Cluster as Database;
use std::collections::BTreeSet;
use std::time::Duration;
use tests::commands::finish_checking;
use tests::service::{Service, TASK_TIMEOUT, orders};
use tests::{Cluster, Ports, wait_until};

const COMMAND: &str = "bookend store restored";

/// Buys and ships an order, which is then the `nth` in the data. Returns its number and that of its invoice.
async fn sell(service: &Service, email: &str, nth: usize) -> [String; 2] {
    let number = orders(&service.shop.customer(), email).await.integer("/number");
    for step in ["packed", "shipped"] {
        service.submits(&format!("/desk/orders/{number}"), &[("to", step)]).await;
    }
    let invoice = wait_until(TASK_TIMEOUT, "the invoice", async || {
        let table = service.desk.opens("/desk/reports/invoices.csv").await;
        let row = table.text.lines().nth(nth).filter(|_| table.status == 200);
        row.and_then(|row| row.split(',').next()).map(str::to_owned).ok_or_else(|| table.to_string())
    });
    [number.to_string(), invoice.await]
}

async fn restore(database: &Database) {
    database.sql("drop database shop with (force)").await.expect("dropped");
    database.sql("create database shop template backup").await.expect("restored");
}

async fn assert_refuses_to_start(shop: &Cluster, tier: &str) {
    let output = shop.command(tier, &["serve", "--name", &format!("{tier}A")]).await;
    assert_eq!(output.status.code(), Some(2), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains(COMMAND), "{output:?}");
}

async fn run_command_and_open(shop: &Cluster) {
    let output = shop.bookend(&["store", "restored"]).await;
    assert!(output.status.success(), "{output:?}");
    shop.opens().await;
    finish_checking(shop).await;
}

#[tokio::test]
async fn no_order_or_invoice_number_is_given_twice_after_a_restore() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    database.sql("create database shop").await.expect("created");
    let address = format!("postgres://postgres@{}/shop", database.hosts());
    let service = Service::start_with(Cluster::builder().store(address)).await;
    let shop = &service.shop;
    let witnesses = shop.paths().root().join("witness");
    shop.closes().await;
    database.sql("create database backup template shop").await.expect("backed up");
    shop.opens().await;
    let mut numbers = Vec::from(sell(&service, "lost@example.org", 1).await);

    // Running replicas notice a restore, and mark the tables for those that have no witness.
    restore(&database).await;
    for name in ["catalogA", "orderA"] {
        wait_until(Duration::from_secs(30), "the alarm", async || {
            let answer = shop.get(name, "/readyz").await;
            if answer.status == 503 && answer.text.contains(COMMAND) { Ok(()) } else { Err(answer.to_string()) }
        })
        .await;
    }
    // The frontend learns of each replica's alarm by its next probe.
    wait_until(Duration::from_secs(30), "Today shows the alarm instead of the work", async || {
        let page = service.desk.opens("/desk/today").await;
        if page.text.contains(COMMAND) && !page.text.contains("Nothing waiting") {
            Ok(())
        } else {
            Err(page.to_string())
        }
    })
    .await;
    assert!(shop.operator().buys("orderA", 1, 1, "refused").await.is_err());
    assert_eq!(shop.bookend(&["store", "restored"]).await.status.code(), Some(2), "the shop is open");
    shop.closes().await;
    std::fs::remove_dir_all(&witnesses).expect("removed");
    assert_refuses_to_start(shop, "catalog").await;
    run_command_and_open(shop).await;
    numbers.extend(sell(&service, "second@example.org", 1).await);

    // Starting replicas notice it by their witnesses.
    shop.closes().await;
    restore(&database).await;
    assert_refuses_to_start(shop, "catalog").await;
    assert_refuses_to_start(shop, "order").await;
    run_command_and_open(shop).await;
    numbers.extend(sell(&service, "third@example.org", 1).await);

    // The command needs no witness.
    shop.closes().await;
    restore(&database).await;
    std::fs::remove_dir_all(&witnesses).expect("removed");
    run_command_and_open(shop).await;
    numbers.extend(sell(&service, "fourth@example.org", 1).await);

    assert_eq!(numbers.iter().collect::<BTreeSet<_>>().len(), numbers.len(), "{numbers:?}");
    for (tier, name) in [("catalog", "catalogA"), ("order", "orderA")] {
        let checked = shop.command(tier, &["check", "--name", name]).await;
        assert!(checked.status.success(), "{checked:?}");
    }
}
