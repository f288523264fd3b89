//! The warning that the recovery file no longer fits.

use super::comparison::wait_for_status;
use super::{BACKUPS, SETUP, write_recovery_file};
use crate::shop_backups::add_to_env_cfg;
use minio::{BUCKET, KEY_ID, Minio, SECRET};
use std::fs;
use std::time::Duration;
use tests::commands::{beside, output_text, restore, succeeds};
use tests::desk::{at_desk, sends_form};
use tests::service::Service;
use tests::{Cluster, assert_has, assert_lacks, between, hidden, wait_until};

async fn wait_for_warning(service: &Service, expected: bool) {
    wait_until(Duration::from_mins(1), &format!("a new file is needed: {expected}"), async || {
        let status = output_text(&service.shop.bookend(&["status"]).await);
        let texts = [status, service.desk.opens(BACKUPS).await.text, service.desk.opens("/desk/today").await.text];
        let warnings = texts.map(|text| text.contains("need a new recovery file"));
        if warnings == [expected; 3] { Ok(()) } else { Err(format!("status, Backups, Today: {warnings:?}")) }
    })
    .await;
}

#[tokio::test]
async fn changed_settings_ask_for_a_new_recovery_file_until_it_is_made_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let mut service = Service::start_with(Cluster::builder().in_files()).await;
    let Service { shop, desk, .. } = &service;
    let fields = [("endpoint", &*minio.endpoint()), ("bucket", BUCKET), ("key_id", KEY_ID), ("secret", SECRET)];
    let page = sends_form(desk, &desk.opens(SETUP).await, SETUP, &fields).await;
    let entry = hidden(&page.has_status(200).text, "entry").expect("the entry");
    let file = sends_form(desk, &page, SETUP, &[("entry", &entry), ("do", "download")]).await.text;
    let fields = [("entry", &*entry), ("do", "start"), ("code", between(&file, "Code: ", "\n"))];
    sends_form(desk, &page, SETUP, &fields).await.has_status(303);
    wait_for_warning(&service, false).await;

    let bucket = minio.settings().lines().collect::<Vec<_>>().join("\n");
    add_to_env_cfg(shop, &format!("{bucket}\nbackup_recipient={}\n", minio.keys.public));
    wait_for_warning(&service, true).await;
    assert_has(&output_text(&shop.bookend(&["status"]).await), &["run: bookend recovery-file"]);
    desk.opens(BACKUPS).await.has_text(&["bookend recovery-file"]);
    // Earlier releases kept no record.
    fs::remove_file(shop.paths().root().join("recovery-record.json")).expect("removed");
    wait_for_warning(&service, true).await;
    succeeds(shop, &["recovery-file", &beside(shop, "recovery.txt")]).await;
    wait_for_warning(&service, false).await;

    // A restored shop knows that the file it came from is the latest one, although the desk has made another.
    shop.closes().await;
    restore(shop, &[&write_recovery_file(&minio, shop)]).await;
    shop.opens().await;
    assert_lacks(&wait_for_status(shop, "has everything").await, &["need a new recovery file"]);
    service.desk = at_desk(&service.shop, "Ann").await;

    let env_cfg = beside(&service.shop, "env.cfg");
    fs::write(&env_cfg, fs::read_to_string(&env_cfg).expect("read").replace(SECRET, "another")).expect("written");
    wait_for_warning(&service, true).await;
}

#[tokio::test]
async fn the_desk_warns_until_the_recovery_file_has_left_the_server_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().in_files().start().await;
    add_to_env_cfg(&shop, &(minio.settings().lines().collect::<Vec<_>>().join("\n") + "\n"));
    let file = beside(&shop, "recovery.txt");
    succeeds(&shop, &["recovery-file", &file]).await;
    let desk = at_desk(&shop, "Ann").await;
    let warning = "Your recovery file is still on the server.";
    desk.wait_for_text("/desk/today", &[warning]).await;
    fs::remove_file(file).expect("removed");
    assert_lacks(&desk.opens(BACKUPS).await.text, &[warning]);
}
