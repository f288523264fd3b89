//! Failing disks: a single failed fsync, and a full quota. `disk.c` simulates the disk.

use super::{TITLES, actor_of, metric, stock};
use serde_json::json;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;
use tests::{Cluster, seed, wait_until};

const ENDS_WITHIN: Duration = Duration::from_secs(10);

/// The simulated disk of one replica.
struct Disk<'s> {
    shop: &'s Cluster,
    name: &'static str,
    library: PathBuf,
    fault: PathBuf,
}

impl<'s> Disk<'s> {
    /// Moves the data of a stopped replica to a simulated disk.
    fn under(shop: &'s Cluster, name: &'static str) -> Self {
        let source = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/life/disk.c");
        let library = shop.paths().root().join("disk.so");
        let compiled =
            Command::new("cc").args(["-shared", "-fPIC", "-o"]).arg(&library).args([source, "-ldl"]).output();
        let compiled = compiled.expect("there is a C compiler");
        assert!(compiled.status.success(), "{}", String::from_utf8_lossy(&compiled.stderr));
        let disk = Self { shop, name, library, fault: shop.paths().root().join("fault") };
        for file in disk.files(|file| !file.ends_with("-shm")) {
            fs::copy(&file, format!("{file}-disk")).expect("a file can be copied");
        }
        disk
    }

    /// Returns the database files whose names are `matches`.
    fn files(&self, matches: impl Fn(&str) -> bool) -> Vec<String> {
        let files = fs::read_dir(self.shop.data_of(self.name)).expect("it has data");
        let files = files.map(|file| file.expect("a file").path().to_string_lossy().into_owned());
        files.filter(|name| name.contains(".db") && matches(name)).collect()
    }

    fn launch_replica(&self) {
        self.shop.launch_in(self.name, &[("LD_PRELOAD", &self.library), ("DISK_FAULT", &self.fault)]);
    }

    async fn start_replica(&self) {
        self.launch_replica();
        self.shop.wait_until_ready(self.name).await;
    }

    fn fails_next(&self, what: &str) {
        fs::write(&self.fault, what).expect("a file can be written");
    }

    /// Waits until the replica has ended by itself and logged the reason.
    async fn wait_for_end(&self, reason: &str) {
        wait_until(ENDS_WITHIN, &format!("{} ends", self.name), async || {
            let log = self.shop.log_of(self.name);
            if log.contains(reason) && self.shop.has_ended(self.name) {
                Ok(())
            } else {
                Err(self.shop.tail_of(self.name))
            }
        })
        .await;
        self.shop.kill(self.name).await;
    }

    /// Kills the replica and keeps only the data that had reached the disk.
    async fn kill_all(&self) {
        self.shop.kill(self.name).await;
        for file in self.files(|file| !file.ends_with("-disk")) {
            fs::remove_file(file).expect("a file can be removed");
        }
        for file in self.files(|file| file.ends_with("-disk")) {
            fs::copy(&file, file.trim_end_matches("-disk")).expect("a file can be copied");
        }
    }
}

#[tokio::test]
async fn what_is_confirmed_after_a_failed_fsync_survives_a_power_cut() {
    let shop = Cluster::builder().carts(0).stock(seed::books(stock(1_000))).prepare().await;
    let disk = Disk::under(&shop, "catalogA");
    disk.start_replica().await;
    shop.opens().await;
    let customer = shop.customer();
    let mut bought = vec![customer.buys(1, 1).await.expect("enough units are in stock")];
    disk.fails_next("-wal");
    customer.buys_with_key(2, 1, "unanswered").await.expect_err("the catalog ends before it answers");
    disk.wait_for_end("the database can no longer be used").await;
    disk.start_replica().await;
    bought.push(customer.buys_with_key(2, 1, "unanswered").await.expect("enough units are in stock"));
    for item in TITLES {
        bought.push(customer.buys(item, 1).await.expect("enough units are in stock"));
    }
    let actor = actor_of(&shop, "catalogA").await;
    disk.kill_all().await;
    disk.start_replica().await;
    assert_eq!(actor_of(&shop, "catalogA").await, actor, "nothing that it has shown is lost");
    shop.assert_only_orders(&bought).await;
    shop.conserves(&stock(1_000)).await;
    // The next start copies the write-ahead log into the database. A failure there must be noticed too.
    customer.buys(1, 1).await.expect("enough units are in stock");
    shop.kill("catalogA").await;
    disk.fails_next(".db");
    disk.launch_replica();
    disk.wait_for_end("can't open the database").await;
    disk.start_replica().await;
    shop.conserves(&stock(1_000)).await;
}

#[tokio::test]
async fn a_quota_that_is_used_up_is_a_full_disk() {
    let shop = Cluster::builder().carts(0).stock(seed::books(stock(10))).prepare().await;
    let disk = Disk::under(&shop, "catalogA");
    disk.start_replica().await;
    shop.opens().await;
    let add = async || shop.operator().puts("catalogA", 1, &json!({"delta": 1})).await;
    disk.fails_next("quota");
    add().await.has_status(507);
    shop.customer().looks_up(1).await.expect("it can be read");
    fs::remove_file(&disk.fault).expect("a file can be removed");
    add().await.has_status(201);
    assert_eq!(metric(&shop, "catalogA", "journal_own_actor_ended").await, 0);
}
