//! `bookend backup` and `bookend restore` on one machine. `machines/total_loss.rs` has the loss of three.

use super::{buys, buys_the_rest, objection, passes_its_checks, shares, shop_with, stock};
use pg_cluster::Cluster as Database;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use tests::commands::{RECIPIENT, back_up, beside, finish_checking, lose_data, output_text, restore, succeeds};
use tests::{Bought, Cluster, Crowd, Ports, new_list, seed};

pub(super) fn add_to_env_cfg(shop: &Cluster, lines: &str) {
    let path = beside(shop, "env.cfg");
    fs::write(&path, fs::read_to_string(&path).expect("read") + lines).expect("written");
}

pub(super) fn names_in(directory: &Path) -> Vec<PathBuf> {
    fs::read_dir(directory).into_iter().flatten().map(|entry| entry.expect("an entry").path()).collect()
}

fn assert_new_numbers(earlier: &[Bought], later: &[Bought]) {
    let highest = earlier.iter().map(|order| order.number).max();
    assert!(later.iter().map(|order| order.number).min() > highest, "numbers up to {highest:?} are given");
}

#[tokio::test]
async fn a_refused_restore_changes_nothing() {
    let shop = Cluster::builder().carts(0).in_files().stock(seed::books(stock(5))).start().await;
    let bought = buys(&shop, "orderA", 1).await;
    let file = back_up(&shop).await;
    assert_eq!(fs::metadata(&file).expect("a file").permissions().mode() & 0o777, 0o600);
    assert!(succeeds(&shop, &["restore", "--check", &file]).await.contains("is intact"));
    assert!(objection(&shop, &["restore", &file]).await.contains("this shop is still running"));
    shop.closes().await;
    assert!(objection(&shop, &["restore", &file]).await.contains("a restore would replace existing data"));
    shop.opens().await;
    shop.assert_only_orders(&bought).await;
    shop.closes().await;

    lose_data(&shop);
    let whole = fs::read(&file).expect("read");
    let mut changed = whole.clone();
    changed[whole.len() / 2] ^= 1;
    let cases = [
        (&whole[..whole.len() - 1], "is truncated"),
        (&whole[..whole.len() / 2], "is truncated"),
        (&changed, "copy or download it again"),
        (b"id,title\n", "is not a Bookend backup"),
    ];
    for (bytes, words) in cases {
        fs::write(&file, bytes).expect("written");
        let output = shop.bookend(&["restore", &file]).await;
        assert!(output.status.code() == Some(1) && output_text(&output).contains(words), "{}", output_text(&output));
        assert!(!shop.paths().root().exists());
    }
}

#[tokio::test]
async fn sales_of_a_lost_catalog_are_restored_from_their_orders() {
    let shop = Cluster::pairs().in_files().stock(seed::books(stock(10))).start().await;
    shares(&shop).await;
    shop.kill("catalogB").await;
    let mut bought = buys(&shop, "orderA", 2).await;
    shop.kill("catalogA").await;
    shop.wipe("catalogA");
    let file = back_up(&shop).await;
    shop.kill_all().await;

    let output = restore(&shop, &[&file]).await;
    assert!(
        output.contains("Copies in stock: 32. Orders: 8.") && output.contains("could not read catalogA"),
        "{output}"
    );
    shop.opens().await;
    finish_checking(&shop).await;
    bought.extend(buys_the_rest(&shop, "orderB").await);
    assert_eq!(shop.sold().await, stock(10), "every unit is sold exactly once");
    shop.assert_only_orders(&bought).await;
    shop.closes().await;
    passes_its_checks(&shop).await;
}

#[tokio::test]
async fn units_whose_transfer_is_missing_are_not_sold_twice() {
    let shop = Cluster::builder().catalogs(2).in_files().stock(seed::books(stock(10))).start().await;
    shares(&shop).await;
    shop.kill("catalogA").await;
    let bought = buys(&shop, "orderA", 1).await;
    shop.closes().await;
    // As in a backup that has read the giver's head before the transfers, and the seller's after the sales.
    for name in ["catalogA", "catalogB"] {
        let data = rusqlite::Connection::open(shop.data_of(name).join("catalog.db")).expect("opened");
        let first_transfer = "select actor, min(seq) from journal where body like '%\"op\":\"give\"%'";
        let (giver, seq): (String, i64) =
            data.query_row(first_transfer, (), |row| Ok((row.get(0)?, row.get(1)?))).expect("read");
        let rewind = "update head set (seq, hash) = (select seq, hash from journal where actor = ?1 and seq = ?2) where actor = ?1";
        data.execute(rewind, (giver, seq - 1)).expect("written");
    }
    // And an object that was damaged before the backup.
    let data = rusqlite::Connection::open(shop.data_of("cartA").join("cart.db")).expect("opened");
    data.execute("insert into object (key, bucket, body, digest) values ('list/x', 0, '{', x'')", ()).expect("written");
    let output = restore(&shop, &[&back_up(&shop).await]).await;
    assert!(output.contains("Copies in stock: 36.") && output.contains("1 of the carts, lists"), "{output}");
    shop.opens().await;
    finish_checking(&shop).await;
    assert_eq!(buys_the_rest(&shop, "orderA").await.len() + bought.len(), 40);
    shop.conserves(&stock(10)).await;
}

#[tokio::test]
async fn an_encrypted_backup_needs_its_key_with_age() {
    let shop = shop_with(5).await;
    let key = beside(&shop, "key.txt");
    let run = |program: &str, arguments: &[&str]| {
        let output =
            Command::new(program).args(arguments).output().expect("it is installed (Debian: apt-get install age)");
        assert!(output.status.success(), "{output:?}");
        output.stdout
    };
    run("age-keygen", &["-o", &key]);
    let recipient = String::from_utf8(run("age-keygen", &["-y", &key])).expect("text");
    add_to_env_cfg(&shop, &format!("backup_recipient={recipient}"));
    let file = back_up(&shop).await;
    assert!(run("age", &["--decrypt", "--identity", &key, &file]).starts_with(&[0x1f, 0x8b]), "gzip");
    assert!(output_text(&shop.bookend(&["restore", "--check", &file]).await).contains("is encrypted"));
    assert!(succeeds(&shop, &["restore", "--check", "--identity", &key, &file]).await.contains("is intact"));
}

#[tokio::test]
async fn a_backup_by_the_settings_deletes_old_ones_and_reports_a_failed_copy() {
    let shop = Cluster::builder().carts(0).in_files().stock(seed::books(stock(5))).start().await;
    shop.closes().await;
    add_to_env_cfg(&shop, "backup_dir=it's $here\nbackup_keep=2\nbackup_command='cp \"$1\" elsewhere/'\n");
    add_to_env_cfg(&shop, RECIPIENT);
    let failed = shop.bookend(&["backup"]).await;
    assert!(failed.status.code() == Some(1) && output_text(&failed).contains("backup_command failed"), "{failed:?}");
    fs::create_dir(beside(&shop, "elsewhere")).expect("created");
    for arguments in [&["backup", "--only-command"][..], &["backup"], &["backup"]] {
        succeeds(&shop, arguments).await;
    }
    let counts = ["it's $here", "elsewhere"].map(|name| names_in(Path::new(&beside(&shop, name))).len());
    assert_eq!(counts, [2, 3]);
}

#[tokio::test]
async fn one_backup_is_restored_into_a_database_and_into_files_with_postgres() {
    let shop = Cluster::pairs().carts(1).in_postgres().stock(seed::books(stock(5000))).start().await;
    let list = format!("/api/v1/lists/{}", new_list(&shop, "frontend").await);
    let crowd = Crowd::start(&shop, 2, &[1, 2, 3, 4]);
    let confirmed = buys(&shop, "orderA", 3).await;
    let file = back_up(&shop).await;
    crowd.buys(10).await;
    let mut given = crowd.stop().await.bought;
    shop.closes().await;
    lose_data(&shop);
    assert!(objection(&shop, &["restore", &file]).await.contains("Restore into an empty database"));
    fs::create_dir(shop.paths().root()).expect("created");

    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    for store in [address.as_str(), "files"] {
        restore(&shop, &[&file, "--store", store]).await;
        shop.opens().await;
        finish_checking(&shop).await;
        shop.finds(&confirmed).await;
        shop.customer().get(&list).await.has_status(200);
        let later = buys(&shop, "orderB", 1).await;
        assert_new_numbers(&given, &later);
        given.extend(later);
        shop.conserves(&stock(5000)).await;
        shop.closes().await;
        passes_its_checks(&shop).await;
    }
}
