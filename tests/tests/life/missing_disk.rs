//! The disk of the data or of the backups is missing, read-only or full. Chaos fills the disk of a shop that sells.

use crate::objection;
use crate::shop_backups::add_to_env_cfg;
use std::fs::{self, File};
use std::path::Path;
use std::process::Command;
use tests::commands::{back_up, beside, lose_data, output_text, succeeds};
use tests::service::{Service, TASK_TIMEOUT};
use tests::{Answer, Cluster, assert_has, bookend, wait_until};

async fn wait_for_file(path: &Path) {
    wait_until(TASK_TIMEOUT, "the file exists", async || path.metadata().map_err(|error| error.to_string())).await;
}

/// Repeats a write, with the number of the attempt, until the shop answers 507.
///
/// The first writes may still fit: a catalog deletes the search index that it could not finish, which frees some room.
async fn write_until_refused(write: impl AsyncFn(u32) -> Answer) {
    let mut attempt = 0;
    wait_until(TASK_TIMEOUT, "the shop has no room", async || {
        attempt += 1;
        let answer = write(attempt).await;
        if matches!(answer.status, 200 | 201 | 503) { Err(answer.to_string()) } else { Ok(answer) }
    })
    .await
    .has_status(507);
}

#[tokio::test]
async fn no_new_shop_opens_in_the_place_of_a_lost_one() {
    let Service { shop, .. } = Service::start_with(Cluster::builder().in_files()).await;
    shop.closes().await;
    lose_data(&shop);
    let mark = beside(&shop, "data.in-use");
    for command in ["up", "reload"] {
        assert_has(&objection(&shop, &[command]).await, &["bookend restore FILE", &mark]);
        assert!(!shop.paths().root().exists());
    }
    // On purpose, and then in the place of that shop, which has no settings.
    for arguments in [&["up", "--stock", &shop.seed().display().to_string()][..], &["up"]] {
        succeeds(&shop, arguments).await;
        succeeds(&shop, &["down"]).await;
        lose_data(&shop);
    }
}

#[tokio::test]
async fn no_new_shop_opens_after_a_restore_was_killed_at_its_start() {
    let shop = Cluster::builder().in_files().start().await;
    let file = back_up(&shop).await;
    shop.closes().await;
    lose_data(&shop);
    // The restore waits until it can open this file.
    let pipe = beside(&shop, "pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().expect("it runs").success());
    let mut restore = tokio::process::Command::from(bookend().command());
    restore.args(["restore", &pipe]).env("DATA_DIR", shop.paths().root()).kill_on_drop(true);
    let mut restore = restore.spawn().expect("it starts");
    wait_for_file(&shop.paths().unfinished_restore()).await;
    restore.kill().await.expect("it ends");
    assert_has(&objection(&shop, &["up"]).await, &["run `bookend restore` again"]);
    succeeds(&shop, &["restore", &file]).await;
    assert!(!shop.paths().unfinished_restore().exists());
}

#[tokio::test]
async fn a_backup_fails_if_its_folder_is_gone() {
    let service = Service::start().await;
    let shop = &service.shop;
    let folder = beside(shop, "usb");
    add_to_env_cfg(shop, "backup_dir=usb\n");
    succeeds(shop, &["backup"]).await;
    fs::remove_dir_all(&folder).expect("removed");
    assert_eq!((shop.bookend(&["backup"]).await.status.code(), Path::new(&folder).exists()), (Some(1), false));
    service.desk.wait_for_text("/desk/alarms", &["Backup failed", "Connect and mount its disk"]).await;
    fs::create_dir(&folder).expect("created");
    succeeds(shop, &["backup"]).await;
}

#[tokio::test]
async fn a_supervisor_limits_its_log() {
    let shop = Cluster::builder().carts(0).prepare().await;
    succeeds(&shop, &["up"]).await;
    let log = shop.paths().logs().join("orderA.log");
    File::options().append(true).open(&log).and_then(|log| log.set_len(20_000_001)).expect("written");
    wait_for_file(&log.with_extension("log.1")).await;
    succeeds(&shop, &["down"]).await;
    assert!(log.metadata().expect("a log").len() < 100_000);
}

#[tokio::test]
async fn a_shop_on_a_full_disk_answers_and_is_backed_up_with_namespaces() {
    let shop = Cluster::builder().in_files().bare();
    // The disk exists only for this script and the processes that it starts.
    let script = r#"set -e; trap '"$0" down' EXIT
        mkdir -p "$DATA_DIR"; mount -t tmpfs -o size=32m small "$DATA_DIR"
        "$0" up; cat /dev/zero >"$DATA_DIR/filler" || true
        "$0" kill frontend; until "$0" up 2>&1 | grep 'No space is left for'; do :; done
        "$0" status 2>&1 | grep 'No space is left for'
        touch full; read -r _ || true
        "$0" down; mount -o remount,ro "$DATA_DIR"; "$0" backup copies"#;
    let mut command = tokio::process::Command::new("unshare");
    command
        .args(["--mount", "timeout", "60", "bash", "-c", script])
        .arg(bookend().path())
        .current_dir(beside(&shop, ""));
    command.env("ENV_CFG", "env.cfg").env("DATA_DIR", shop.paths().root());
    let pipe = std::process::Stdio::piped;
    let child = command.stdin(pipe()).stdout(pipe()).stderr(pipe()).spawn().expect("it starts");
    wait_for_file(Path::new(&beside(&shop, "full"))).await;
    let customer = shop.customer();
    customer.opens("/").await.has_status(200);
    write_until_refused(async |attempt| {
        let account = serde_json::json!({"email": format!("ada{attempt}@example.org"), "password": "correct horse"});
        customer.send(customer.request(reqwest::Method::POST, "/api/v1/accounts").json(&account)).await
    })
    .await;
    write_until_refused(async |_| customer.get("/buy?id=1").await).await;
    let output = child.wait_with_output().await.expect("it ends");
    assert!(output.status.success(), "{}", output_text(&output));
}
