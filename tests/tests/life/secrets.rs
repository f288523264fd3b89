//! Data opens only with its own secrets, and only its owner can read it.

use super::{assert_start_refused, objection};
use config::SECRET_FILES;
use pg_cluster::Cluster as Database;
use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use tests::commands::{back_up, done, lose_data, output_text, restore};
use tests::service::{Service, orders};
use tests::{Cluster, Ports, new_list};

const DATA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/data");
const ADVICE: &str = "Copy cluster.id, cluster.token and all other .token files";

/// Moves the secrets from one directory to another.
fn move_secrets(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("created");
    for name in SECRET_FILES.into_iter().filter(|name| from.join(name).exists()) {
        fs::rename(from.join(name), to.join(name)).expect("moved");
    }
}

async fn succeeds(shop: &Cluster, arguments: &[&str]) {
    let output = shop.bookend(arguments).await;
    assert!(output.status.success(), "{arguments:?}: {}", output_text(&output));
}

/// Fills the shop, and closes it. Returns the id of a list.
async fn fill(shop: &Cluster) -> String {
    shop.customer().buys(1, 1).await.expect("it is sold");
    let list = new_list(shop, "frontend").await;
    shop.closes().await;
    list
}

#[tokio::test]
async fn a_new_shop_has_independent_secrets_and_needs_them_all() {
    let shop = Cluster::builder().carts(0).in_files().bare();
    let data = shop.paths().root();
    lose_data(&shop);
    succeeds(&shop, &["create"]).await;
    let read_tokens = || {
        ["cluster.token", "operator.token", "signing.token", "names.token"]
            .map(|name| fs::read_to_string(data.join(name)).expect(name))
    };
    let tokens = read_tokens();
    assert_eq!(BTreeSet::from(tokens.clone()).len(), 4);
    fs::remove_file(data.join("operator.token")).expect("removed");
    succeeds(&shop, &["up"]).await;
    succeeds(&shop, &["down"]).await;
    assert_ne!(read_tokens()[1], tokens[1], "the operator's token follows from another one");

    let tokens = read_tokens();
    restore(&shop, &[&back_up(&shop).await]).await;
    assert_eq!(read_tokens(), tokens);
    fs::remove_file(data.join("names.token")).expect("removed");
    assert!(objection(&shop, &["frontend", "serve", "--name", "frontend"]).await.contains("names.token is missing"));
}

#[tokio::test]
async fn restored_backups_wait_for_their_secrets() {
    let shop = Cluster::builder().in_files().start().await;
    let list = fill(&shop).await;
    let data = shop.paths().root();
    let backup = data.with_file_name("backup");
    move_secrets(data, &backup);
    for (tier, name) in [("catalog", "catalogA"), ("order", "orderA"), ("cart", "cartA")] {
        done(&shop, tier, &["backup", "--name", name, &backup.to_string_lossy()]).await;
        shop.wipe(name);
        let file = backup.join(format!("{name}.db"));
        let restored = done(&shop, tier, &["restore", "--name", name, &file.to_string_lossy()]).await;
        assert!(restored.contains(ADVICE), "{restored}");
    }
    assert!(objection(&shop, &["run"]).await.contains(ADVICE));
    assert!(!data.join("cluster.id").exists(), "no secrets are created for data that has its own");
    assert_start_refused(&shop, ADVICE).await;

    move_secrets(&backup, data);
    shop.opens().await;
    shop.get("frontend", &format!("/api/v1/lists/{list}")).await.has_status(200);
    shop.closes().await;
    for which in ["replicas", "signing", "operator"] {
        succeeds(&shop, &["secrets", "replace", which]).await;
    }
    for name in ["catalogA", "orderA", "cartA"] {
        shop.restart(name).await;
    }
}

#[tokio::test]
async fn other_secrets_are_refused_with_postgres() {
    let ports = Ports::reserve(1).expect("free ports");
    let database = Database::for_test([ports.port(0), ports.port(1)]).await;
    let address = format!("postgres://postgres@{}/postgres", database.hosts());
    let shop = Cluster::builder().store(address).start().await;
    fill(&shop).await;
    let data = shop.paths().root();
    move_secrets(data, &data.with_file_name("lost"));
    assert_start_refused(&shop, ADVICE).await;
    succeeds(&shop, &["secrets", "accept", "--although-customers-are-lost"]).await;
    for name in ["catalogA", "orderA", "cartA"] {
        shop.restart(name).await;
    }
}

#[tokio::test]
async fn released_data_refuses_secrets_that_decrypt_no_customer() {
    let shop = Cluster::replicated().archive(format!("{DATA}/2260fd5.tar.gz")).bare();
    let data = shop.paths().root();
    move_secrets(data, &data.with_file_name("lost"));
    // The first command finds no secrets, and the second creates wrong ones.
    for command in [&["up"][..], &["order", "serve", "--name", "orderA"], &["up"]] {
        assert!(objection(&shop, command).await.contains(ADVICE), "{command:?}");
    }
    move_secrets(data, &data.with_file_name("wrong"));
    move_secrets(&data.with_file_name("lost"), data);
    shop.opens().await;
}

#[tokio::test]
async fn no_invoice_is_issued_for_a_customer_who_cannot_be_decrypted() {
    let service = Service::start().await;
    let shop = &service.shop;
    let page = format!("/desk/orders/{}", orders(&shop.customer(), "ada@example.org").await.integer("/number"));
    shop.closes().await;
    // With another names.token, the desk's session stays valid.
    config::write_secret(shop.paths().root(), "names.token", &"7".repeat(64)).expect("written");
    succeeds(shop, &["secrets", "accept", "--although-customers-are-lost"]).await;
    shop.opens().await;
    service.submits(&page, &[("to", "packed")]).await;
    service.shows(&page, "is on hold because the customer’s data can’t be read").await;
    service.shows("/desk/today", "Invoices waiting for the customer’s details (1)").await;
    let invoices = service.desk.opens("/desk/reports/invoices.csv").await;
    assert_eq!(invoices.has_status(200).text.lines().count(), 1, "{invoices}");
    // Staff give the data up, and the invoice is issued without a recipient.
    service.submits(&format!("{page}/erase"), &[]).await;
    service.shows(&page, "/documents/").await;
}

/// Returns the files and directories at `path` for which other users have a permission.
fn shared_files(path: &Path) -> Vec<PathBuf> {
    let is_shared = fs::metadata(path).is_ok_and(|metadata| metadata.permissions().mode() & 0o077 != 0);
    let inner = fs::read_dir(path).into_iter().flatten().flatten().flat_map(|entry| shared_files(&entry.path()));
    inner.chain(is_shared.then(|| path.to_owned())).collect()
}

#[tokio::test]
async fn released_data_and_its_backups_become_private() {
    let shop = Cluster::replicated().archive(format!("{DATA}/2260fd5.tar.gz")).bare();
    assert!(shared_files(shop.paths().root()).contains(&shop.data_of("cartA").join("cart.db")));
    shop.opens().await;
    let backup = shop.paths().root().with_file_name("backup");
    done(&shop, "cart", &["backup", "--name", "cartA", &backup.to_string_lossy()]).await;
    // The test has created the logs, and a start makes existing ones private.
    shop.stop("cartA").await;
    shop.restart("cartA").await;
    assert_eq!([shop.paths().root(), &backup].map(shared_files).concat(), [] as [PathBuf; 0]);
}
