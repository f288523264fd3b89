//! `store copy`: only one of the two places of a shop can be opened, whatever happens to the copy.

use super::{assert_start_refused, objection, readyz, stock};
use pg_cluster::Cluster as Database;
use std::fs;
use std::time::Duration;
use tests::commands::{finish_checking, output_text};
use tests::{Cluster, Ports, new_list, seed, wait_until};

/// A closed shop in files with one order and one list, and an empty PostgreSQL.
struct Move {
    shop: Cluster,
    address: String,
    _database: Database,
    _ports: Ports,
}

impl Move {
    async fn prepare(carts: u8) -> Self {
        let ports = Ports::reserve(1).expect("free ports");
        let database = Database::for_test([ports.port(0), ports.port(1)]).await;
        let address = format!("postgres://postgres@{}/postgres", database.hosts());
        let shop = Cluster::builder().carts(carts).in_files();
        let shop = shop.stock(seed::books(stock(5))).start().await;
        shop.customer().buys(1, 1).await.expect("it is sold");
        new_list(&shop, "frontend").await;
        shop.closes().await;
        Self { shop, address, _database: database, _ports: ports }
    }

    async fn succeeds(&self, arguments: &[&str]) {
        let output = self.shop.bookend(arguments).await;
        assert!(output.status.success(), "{arguments:?}: {}", output_text(&output));
    }

    /// Opens the shop, sells a copy, and returns the number of its orders.
    async fn sells(&self) -> usize {
        self.shop.opens().await;
        self.shop.customer().buys(1, 1).await.expect("it is sold");
        let orders = self.shop.orders("orderA").await.expect("orders");
        self.shop.closes().await;
        orders.len()
    }
}

#[tokio::test]
async fn the_place_that_a_shop_has_left_is_refused_with_postgres() {
    let it = Move::prepare(1).await;
    let (shop, address) = (&it.shop, it.address.as_str());
    it.succeeds(&["store", "copy", "--to", address]).await;
    assert_start_refused(shop, &format!("set store={address} in env.cfg")).await;
    let again = objection(shop, &["store", "copy", "--to", address]).await;
    assert!(again.contains("is outdated"), "{again}");
    shop.stores_in(Some(address));
    assert_eq!(it.sells().await, 2);

    it.succeeds(&["store", "copy", "--to", "files"]).await;
    assert_start_refused(shop, "remove the line store=").await;
    shop.stores_in(None);
    assert_eq!(it.sells().await, 3);

    // Both places have a shop now, so neither may be overwritten.
    shop.stores_in(Some(address));
    it.succeeds(&["store", "reopen", "--although-outdated"]).await;
    let in_use = objection(shop, &["store", "copy", "--to", "files"]).await;
    assert!(["catalog.db", "order.db", "cart.db"].iter().all(|file| in_use.contains(file)), "{in_use}");
    let in_use = objection(shop, &["store", "copy", "--from", "files", "--to", address]).await;
    assert_eq!(in_use.matches("the schema bookend_").count(), 3, "{in_use}");
    shop.opens().await;
    shop.customer().buys(1, 1).await.expect_err("the later orders are lost").has_status(503);
    finish_checking(shop).await;
    shop.closes().await;
    assert_eq!(it.sells().await, 3);
}

#[tokio::test]
async fn after_a_failed_copy_the_shop_stays_and_can_be_copied_again_with_postgres() {
    let it = Move::prepare(2).await;
    let (shop, address) = (&it.shop, it.address.as_str());
    // Carts are copied last, so the orders and books are at the target when the copy fails.
    let (data, away) = (shop.data_of("cartB"), shop.paths().root().join("away"));
    fs::rename(&data, &away).expect("renamed");
    let failed = shop.bookend(&["store", "copy", "--to", address]).await;
    assert!(output_text(&failed).contains("the data of cartB is missing"), "{failed:?}");
    fs::rename(&away, &data).expect("renamed");
    shop.stores_in(Some(address));
    assert_start_refused(shop, "is an unfinished copy").await;
    shop.stores_in(None);
    assert_eq!(it.sells().await, 2);

    // The files of a replica on another machine get no mark.
    let unmarked = fs::read(data.join("cart.db")).expect("read");
    it.succeeds(&["store", "copy", "--to", address]).await;
    shop.stores_in(Some(address));
    assert_eq!(it.sells().await, 3);
    shop.restart("cartA").await;
    shop.stores_in(None);
    shop.wipe("cartB");
    fs::create_dir(&data).expect("created");
    fs::write(data.join("cart.db"), unmarked).expect("written");
    shop.launch("cartB");
    wait_until(Duration::from_secs(20), "cartB says why it is not ready", async || {
        let answer = shop.get("cartB", "/readyz").await;
        if answer.text.contains("keeps its carts in PostgreSQL") { Ok(()) } else { Err(answer.to_string()) }
    })
    .await;
    assert_eq!(readyz(shop, "cartB").await["ready"], false);
}
