//! A shop whose memory of its bucket is wrong: after an old snapshot, and after files were deleted or uploads have failed.

use super::{copy_folder, go_back_to, job, keys, named_states, sends, write, write_recovery_file};
use crate::objection;
use crate::shop_backups::add_to_env_cfg;
use minio::Minio;
use offsite::Cause;
use offsite::job::Job;
use offsite::names::FileName;
use offsite::records::Backlog;
use serde_json::{Value, json};
use std::fs;
use std::time::Duration;
use tests::commands::{back_up, beside, finish_checking, output_text, restore, succeeds};
use tests::service::STOCK;
use tests::{Cluster, assert_has, assert_lacks, wait_until};

/// Opens a shop whose frontend sends the copy.
async fn copying_shop(minio: &Minio) -> Cluster {
    let more = format!("backup_recipient={}\n", minio.keys.public);
    let env_cfg: Vec<String> = minio.settings().lines().chain([more]).collect();
    let shop = Cluster::builder().carts(0).in_files().stock(STOCK).env_cfg(&env_cfg.join("\n")).start().await;
    wait_for_status(&shop, "has everything").await;
    shop
}

pub(super) async fn wait_for_status(shop: &Cluster, text: &str) -> String {
    wait_until(Duration::from_mins(2), text, async || {
        let output = output_text(&shop.bookend(&["status"]).await);
        if output.contains(text) { Ok(output) } else { Err(output) }
    })
    .await
}

async fn sell(shop: &Cluster) {
    shop.customer().buys(1, 1).await.expect("bought");
}

/// Opens and closes the shop with the launcher, and returns what `up` has printed.
async fn up_and_down(shop: &Cluster) -> String {
    let output = succeeds(shop, &["up"]).await;
    succeeds(shop, &["down"]).await;
    output
}

#[tokio::test]
async fn an_old_snapshot_opens_only_after_a_choice_with_minio() {
    let mut minio = Minio::start().await.expect("it starts");
    let shop = copying_shop(&minio).await;
    shop.kill_all().await;
    let snapshot = beside(&shop, "snapshot");
    copy_folder(shop.paths().root(), &snapshot);
    shop.opens().await;
    sell(&shop).await;
    shop.closes().await;

    // After a crash or a change of sender, only the record is out of date.
    copy_folder(format!("{snapshot}/offsite"), shop.paths().root());
    up_and_down(&shop).await;
    fs::remove_dir_all(shop.paths().offsite()).expect("removed");
    up_and_down(&shop).await;

    go_back_to(&shop, &snapshot);
    assert_has(&objection(&shop, &["up"]).await, &["has lost changes", "restore recovery.txt", "store accept-loss"]);
    minio.kill().await.expect("killed");
    assert_has(&objection(&shop, &["run"]).await, &["has lost changes"]);

    // Without a proof it opens, and its journals soon grow longer than the lost ones.
    go_back_to(&shop, &snapshot);
    assert_has(&up_and_down(&shop).await, &["will be compared with its off-site copy later"]);
    shop.opens().await;
    sell(&shop).await;
    sell(&shop).await;
    shop.kill_all().await;
    minio.restart().await.expect("it starts");
    let before = keys(&minio, &shop).await;
    shop.opens().await;
    assert_has(
        &wait_for_status(&shop, "the bucket has changes that this shop has lost").await,
        &["ALARM", "accept-loss"],
    );
    shop.closes().await;
    assert_eq!(keys(&minio, &shop).await, before);

    assert_has(&succeeds(&shop, &["store", "accept-loss"]).await, &["bookend checked"]);
    up_and_down(&shop).await;
    sends(&minio, &shop, Job::Base).await;
    let output = restore(&shop, &[&write_recovery_file(&minio, &shop)]).await;
    assert_has(&output, &["Orders: 2.", "an off-site copy, with orders"]);
    assert_has(&restore(&shop, &named_states(&output)[0]).await, &["Orders: 1."]);
    up_and_down(&shop).await;
}

#[tokio::test]
async fn replicas_that_go_back_without_the_record_are_noticed_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = copying_shop(&minio).await;
    shop.kill_all().await;
    let (snapshot, present) = (beside(&shop, "snapshot"), beside(&shop, "present"));
    copy_folder(shop.paths().root(), &snapshot);
    shop.opens().await;
    sell(&shop).await;
    shop.closes().await;
    copy_folder(shop.paths().root(), &present);
    let go_back = || {
        go_back_to(&shop, &snapshot);
        copy_folder(format!("{present}/offsite"), shop.paths().root());
    };

    go_back();
    assert_has(&objection(&shop, &["up"]).await, &["has lost changes"]);
    // On several machines, the shop opens and its sender finds the loss.
    go_back();
    let before = keys(&minio, &shop).await;
    shop.opens().await;
    wait_for_status(&shop, "the bucket has changes that this shop has lost").await;
    shop.closes().await;
    assert_eq!(keys(&minio, &shop).await, before);
    succeeds(&shop, &["store", "accept-loss"]).await;
    up_and_down(&shop).await;
}

#[tokio::test]
async fn an_old_bucket_tells_that_the_copy_has_moved_with_minio() {
    let (old, new) = (Minio::start().await.expect("it starts"), Minio::start().await.expect("it starts"));
    let shop = copying_shop(&old).await;
    let env_cfg = shop.files().env_cfg();
    let text = fs::read_to_string(&env_cfg).expect("read");
    fs::write(&env_cfg, text.replace(&old.endpoint(), &new.endpoint())).expect("written");
    let file = write_recovery_file(&old, &shop);
    wait_until(Duration::from_mins(1), "the restore names the other bucket", async || {
        let output = output_text(&shop.bookend(&["restore", "--check", &file]).await);
        if named_states(&output).contains(&vec!["NEWER-RECOVERY-FILE"]) { Ok(()) } else { Err(output) }
    })
    .await;
}

#[tokio::test]
async fn a_long_chain_is_compared_once_more_after_its_last_file_with_minio() {
    let mut minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().carts(0).in_files().stock(STOCK).start().await;
    shop.kill_all().await;
    sends(&minio, &shop, Job::Base).await;
    let path = shop.paths().offsite().join("chain.json");
    // The record is changed as if a hundred files had been sent, the last one long ago and without a comparison.
    let mut record: Value = serde_json::from_slice(&fs::read(&path).expect("read")).expect("JSON");
    let base: FileName = serde_json::from_value(record["last"].take()).expect("a name");
    record["last"] = json!((0..100).fold(base, |file, _| file.next(base.at_ms, blake3::hash(b"lost").into())));
    record["compared_ms"] = json!(0);
    fs::write(&path, record.to_string()).expect("written");

    assert_eq!(job(&minio, &shop, Job::Increment).await.map(|outcome| outcome.has_gap), Ok(true));
    sends(&minio, &shop, Job::Base).await;
    minio.kill().await.expect("killed");
    sends(&minio, &shop, Job::Increment).await;
}

#[tokio::test]
async fn a_replica_that_is_down_only_delays_the_proof_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::pairs().carts(0).in_files().stock(STOCK).start().await;
    sends(&minio, &shop, Job::Base).await;
    shop.kill_all().await;
    let snapshot = beside(&shop, "snapshot");
    copy_folder(shop.paths().root(), &snapshot);
    shop.opens().await;
    sell(&shop).await;
    sends(&minio, &shop, Job::Base).await;
    shop.kill_all().await;

    go_back_to(&shop, &snapshot);
    let (data, away) = (shop.data_of("orderB"), beside(&shop, "away"));
    fs::rename(&data, &away).expect("moved");
    sends(&minio, &shop, Job::Base).await;
    fs::rename(&away, &data).expect("moved");
    assert_eq!(job(&minio, &shop, Job::Increment).await, Err(Cause::LostChanges));

    copy_folder(&data, data.with_file_name("orderC"));
    assert_has(&objection(&shop, &["store", "accept-loss"]).await, &["orderC can't be read or is not in env.cfg"]);
    fs::remove_dir_all(data.with_file_name("orderC")).expect("removed");
    // As if the command was killed while it deleted the databases.
    fs::rename(back_up(&shop).await, shop.paths().root().join("accept-loss.bookend")).expect("moved");
    shop.wipe("catalogA");
    shop.wipe("catalogB");
    assert_has(&objection(&shop, &["up"]).await, &["accept-loss` was interrupted"]);
    succeeds(&shop, &["store", "accept-loss"]).await;
    shop.opens().await;
    finish_checking(&shop).await;
    sell(&shop).await;
    sends(&minio, &shop, Job::Base).await;
}

#[tokio::test]
async fn a_shop_opens_again_once_a_trial_restore_is_deleted_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = copying_shop(&minio).await;
    shop.closes().await;
    let real = beside(&shop, "real");
    copy_folder(shop.paths().root(), &real);
    restore(&shop, &[&write_recovery_file(&minio, &shop)]).await;
    shop.opens().await;
    finish_checking(&shop).await;
    wait_for_status(&shop, "has everything").await;
    sell(&shop).await;
    shop.closes().await;

    go_back_to(&shop, &real);
    let refusal = objection(&shop, &["up"]).await;
    let mark = tests::between(&refusal, "delete everything with ", " in its name");
    for key in keys(&minio, &shop).await.iter().filter(|key| key.contains(mark)) {
        minio.client().delete(key).await.expect("deleted");
    }
    up_and_down(&shop).await;
}

#[tokio::test]
async fn accepting_a_loss_keeps_the_orders_with_minio_with_postgres() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().in_postgres().stock(STOCK).start().await;
    sell(&shop).await;
    sends(&minio, &shop, Job::Base).await;
    let orders = shop.orders("orderA").await;
    shop.closes().await;
    succeeds(&shop, &["store", "accept-loss"]).await;
    shop.opens().await;
    assert_eq!(shop.orders("orderA").await, orders);
    sends(&minio, &shop, Job::Base).await;
}

#[tokio::test]
async fn a_chain_that_lacks_a_file_gets_a_new_base_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = copying_shop(&minio).await;
    let file = write_recovery_file(&minio, &shop);
    shop.stop("frontend").await;
    for key in keys(&minio, &shop).await {
        minio.client().delete(&key).await.expect("deleted");
    }
    shop.restart("frontend").await;
    wait_for_status(&shop, "has everything").await;
    succeeds(&shop, &["restore", "--check", &file]).await;

    for is_deleted in [true, false] {
        sell(&shop).await;
        sends(&minio, &shop, Job::Increment).await;
        sell(&shop).await;
        shop.kill("frontend").await;
        let last = keys(&minio, &shop).await.pop().expect("a file");
        if is_deleted {
            minio.client().delete(&last).await.expect("deleted");
        } else {
            write(&minio, &last, b"cut").await;
        }
        // A change that the frontend can't have sent.
        add_to_env_cfg(&shop, "# edited\n");
        assert_eq!(job(&minio, &shop, Job::Increment).await.map(|outcome| outcome.has_gap), Ok(true));
        shop.restart("frontend").await;
        wait_for_status(&shop, "has everything").await;
    }
    shop.kill_all().await;
    assert_has(&restore(&shop, &[&file]).await, &["Orders: 4."]);
}

#[tokio::test]
async fn the_last_upload_counts_as_failed_until_it_has_ended_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = copying_shop(&minio).await;
    // The upload waits for this lock as it would for a bucket that hangs, until `down` kills the frontend.
    let lock = fs::File::open(shop.paths().offsite().join("chain.lock")).expect("opened");
    lock.lock().expect("locked");
    let backlog = shop.paths().offsite().join(Backlog::RECORD);
    let release = async {
        let is_recorded = async || fs::metadata(&backlog).map_err(|error| error.to_string());
        wait_until(Duration::from_secs(30), "the upload is recorded", is_recorded).await;
        drop(lock);
    };
    tokio::join!(shop.stop("frontend"), release);
    assert!(!backlog.exists());
}

#[tokio::test]
async fn down_warns_of_a_failed_upload_and_a_typo_stops_none_with_minio() {
    let mut minio = Minio::start().await.expect("it starts");
    let shop = copying_shop(&minio).await;
    minio.kill().await.expect("killed");
    sell(&shop).await;
    shop.kill_all().await;
    succeeds(&shop, &["up"]).await;
    assert_has(&succeeds(&shop, &["down"]).await, &["the off-site copy may be missing changes"]);

    minio.restart().await.expect("it starts");
    shop.opens().await;
    wait_for_status(&shop, "has everything").await;
    add_to_env_cfg(&shop, "backup_keep=many\n");
    sell(&shop).await;
    shop.closes().await;
    assert_lacks(&succeeds(&shop, &["down"]).await, &["off-site"]);
    fs::remove_file(shop.files().env_cfg()).expect("removed");
    let output = restore(&shop, &[&write_recovery_file(&minio, &shop)]).await;
    assert_has(&output, &["Orders: 2."]);
    assert_lacks(&output, &["other states"]);
}
