//! The off-site copy, against a real S3 server. Most tests start its jobs themselves, so that they need not wait 30 seconds for each.

mod comparison;
mod mishaps;
mod random_moment;
mod recovery_file;

use crate::objection;
use crate::shop_backups::add_to_env_cfg;
use minio::{BUCKET, KEY_ID, Minio, SECRET};
use offsite::job::{Job, Message, Outcome};
use offsite::names::{FileName, folder};
use offsite::{Cause, Depth, RecoveryFile};
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use tests::commands::{beside, finish_checking, lose_data, output_text, restore, succeeds};
use tests::desk::{at_desk, sends_form, sends_from};
use tests::online::PayingShop;
use tests::service::Service;
use tests::trade::PlacedOrder;
use tests::{
    Answer, Builder, Cluster, assert_has, assert_lacks, between, bookend, hidden, new_gift_list, plain_text, wait_until,
};

const SETUP: &str = "/desk/settings/offsite";
const BACKUPS: &str = "/desk/settings/backups";

async fn job(minio: &Minio, shop: &Cluster, job: Job) -> Result<Outcome, Cause> {
    match minio.send(shop.files().direct(bookend().command()), job).await.expect("the job ends with a message") {
        Message::Done(outcome) => Ok(outcome),
        Message::Failed(failure) => Err(failure.cause),
        Message::Progress(percent) => panic!("the job ended at {percent} %"),
    }
}

/// Does a job that must bring the bucket up to date.
async fn sends(minio: &Minio, shop: &Cluster, which: Job) {
    let outcome = job(minio, shop, which).await;
    assert!(outcome.is_ok_and(|outcome| outcome.stored_ms.is_some() && !outcome.needs_base), "{which:?}: {outcome:?}");
}

fn write_recovery_file(minio: &Minio, shop: &Cluster) -> String {
    let path = beside(shop, "recovery.txt");
    fs::write(&path, RecoveryFile::text(&minio.settings(), shop.secrets().cluster, Some(&minio.keys)))
        .expect("written");
    path
}

fn copy_folder(from: impl AsRef<Path>, to: impl AsRef<Path>) {
    assert!(Command::new("cp").arg("-a").arg(from.as_ref()).arg(to.as_ref()).status().expect("cp runs").success());
}

/// Puts a snapshot in the place of a closed shop's data.
fn go_back_to(shop: &Cluster, snapshot: &str) {
    lose_data(shop);
    copy_folder(snapshot, shop.paths().root());
}

/// Returns the arguments of each command with which `restore` names another state.
fn named_states(output: &str) -> Vec<Vec<&str>> {
    let commands = output.lines().filter_map(|line| line.strip_prefix("      bookend restore "));
    commands.map(|arguments| arguments.split(' ').collect()).collect()
}

/// Returns the keys of the shop's files, each after the one that it follows.
async fn keys(minio: &Minio, shop: &Cluster) -> Vec<String> {
    let folder = folder(shop.secrets().cluster);
    let listing = minio.client().list(&folder, Depth::All).await.expect("listed");
    let mut names: Vec<FileName> = listing.files.iter().filter_map(|(name, _)| name.parse().ok()).collect();
    names.sort();
    names.iter().map(|name| format!("{folder}{name}")).collect()
}

async fn read(minio: &Minio, key: &str) -> Vec<u8> {
    let mut bytes = Vec::new();
    minio.client().download(key, u64::MAX, |more| bytes.write_all(more)).await.expect("downloaded");
    bytes
}

async fn write(minio: &Minio, key: &str, bytes: &[u8]) {
    let mut file = tempfile::tempfile().expect("a file");
    file.write_all(bytes).expect("written");
    minio.client().upload(key, &file, |_, _| ()).await.expect("uploaded");
}

async fn order_with_invoice(service: &Service) -> (PlacedOrder, String) {
    let order = PlacedOrder::place(service, &[(1, 1)], None).await;
    order.mark_paid(service).await;
    let invoice = order.pack_and_read_invoice(service).await;
    (order, invoice_part(&invoice).to_owned())
}

/// The text of an invoice's page without the desk around it.
fn invoice_part(page: &str) -> &str {
    between(page, "Ann Lee", "VAT")
}

async fn assert_restored(service: &Service, orders: &[(PlacedOrder, String)]) {
    for (order, invoice) in orders {
        service.desk.wait_for_text(&order.desk, &["Ann Lee", "Paid"]).await;
        assert_eq!(invoice_part(&plain_text(&order.document(service, 0).await.text)), invoice);
    }
}

#[tokio::test]
async fn a_shop_is_set_up_at_the_desk_and_restored_from_its_recovery_file_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let mut paying = PayingShop::start_with(Cluster::builder().frontends(2).in_files()).await;
    let (shop, desk) = (&paying.service.shop, &paying.service.desk);
    desk.opens(BACKUPS).await.has_text(&["The off-site copy is switched off."]);
    let endpoint = minio.endpoint();
    let test = async |page: &Answer, bucket: &str, secret: &str| {
        let entry = hidden(&page.text, "entry").unwrap_or_default();
        let fields =
            [("endpoint", &*endpoint), ("bucket", bucket), ("key_id", KEY_ID), ("secret", secret), ("entry", &entry)];
        sends_form(desk, page, SETUP, &fields).await
    };
    let page = test(&desk.opens(SETUP).await, BUCKET, "wrong").await;
    page.has_status(422).has_text(&["rejected the access key"]);
    let page = test(&page, "other-books", SECRET).await;
    page.has_status(422).has_text(&["has no bucket with this name"]);
    assert_lacks(&page.text, &["sesame"]);
    let form = page;
    let page = test(&form, BUCKET, "").await;
    let entry = hidden(&page.has_status(200).text, "entry").expect("the entry");
    let press = async |button: &str, code: &str| {
        sends_form(desk, &page, SETUP, &[("entry", &entry), ("do", button), ("code", code)]).await
    };
    let recovery = press("download", "").await.text;
    let reloaded = test(&form, BUCKET, "").await;
    let fields = [("entry", &*hidden(&reloaded.text, "entry").expect("the entry")), ("do", "download")];
    assert_eq!(sends_form(desk, &reloaded, SETUP, &fields).await.text, recovery, "a reload keeps the key");
    press("start", "1").await.has_status(422).has_text(&["That code doesn’t match."]);
    assert_eq!(keys(&minio, shop).await, [""; 0]);
    press("start", between(&recovery, "Code: ", "\n")).await.has_status(303);
    desk.at(shop.url("frontendB")).wait_for_text(BACKUPS, &["has been copied off-site"]).await;
    assert_has(&succeeds(shop, &["status"]).await, &["The off-site copy has everything up to"]);

    let backup = tests::commands::back_up(shop).await;
    shop.kill_all().await;
    let snapshot = beside(shop, "snapshot");
    copy_folder(shop.paths().root(), &snapshot);
    shop.opens().await;
    // A frontend that has just started accepts older sessions only once it has heard from the other one.
    paying.service.desk = at_desk(shop, "Ann").await;
    let order = paying.order(&[(1, 2)]).await;
    paying.pay(&order).await;
    let invoice = invoice_part(&order.pack_and_read_invoice(&paying.service).await).to_owned();
    // A frontend that stops sends the last changes.
    shop.closes().await;
    let private_key = recovery.lines().last().expect("the key");
    assert_eq!(tests::service::files_with(shop.paths().root(), private_key), [] as [std::path::PathBuf; 0]);
    for key in keys(&minio, shop).await {
        assert!(read(&minio, &key).await.starts_with(b"age-encryption.org/v1\n"), "{key}");
    }
    // Both commands find the desk's bucket while no frontend runs.
    go_back_to(shop, &snapshot);
    assert_has(&objection(shop, &["up"]).await, &["has lost changes"]);
    let file = beside(shop, "recovery.txt");
    fs::write(&file, recovery).expect("written");
    assert_has(&restore(shop, &[&backup, "--identity", &file]).await, &["Orders: 0.", "an off-site copy, with"]);
    assert_has(&restore(shop, &[&file]).await, &["Copies in stock: 38. Orders: 1."]);
    shop.opens().await;
    paying.service.desk = at_desk(&paying.service.shop, "Ann").await;
    assert_restored(&paying.service, &[(order, invoice)]).await;
    let Service { shop, desk, .. } = &paying.service;
    desk.wait_for_text(BACKUPS, &["has been copied off-site"]).await;
    let newest = keys(&minio, shop).await.pop().expect("a file");
    assert!(!newest.contains("Z_0_"), "the restored shop has begun a chain of its own: {newest}");
    paying.service.submits(SETUP, &[("do", "stop"), ("sure", "yes")]).await;
    desk.opens(BACKUPS).await.has_text(&["The off-site copy is switched off."]);
}

/// Loses the server after a bucket that was down, killed senders, and two senders at once.
async fn survives_faults(builder: Builder, store: &[&str]) {
    let mut minio = Minio::start().await.expect("it starts");
    let mut service = Service::start_with(builder).await;
    let shop = &service.shop;
    assert_eq!(job(&minio, shop, Job::Increment).await, Ok(Outcome { needs_base: true, ..Outcome::default() }));
    sends(&minio, shop, Job::Base).await;

    minio.kill().await.expect("killed");
    let mut orders = vec![order_with_invoice(&service).await];
    assert_eq!(job(&minio, shop, Job::Increment).await, Err(Cause::Unreachable));
    minio.restart().await.expect("it starts");

    let record = shop.paths().offsite().join("chain.json");
    let mut random = SmallRng::seed_from_u64(82);
    for _ in 0..3 {
        let killed =
            tokio::time::timeout(Duration::from_millis(random.random_range(0..300)), job(&minio, shop, Job::Increment));
        orders.push(tokio::join!(order_with_invoice(&service), killed).0);
        // As if the sender was killed right after its upload.
        let before = fs::read(&record).expect("read");
        sends(&minio, shop, Job::Increment).await;
        fs::write(&record, before).expect("written");
    }
    orders.push(
        tokio::join!(order_with_invoice(&service), sends(&minio, shop, Job::Base), sends(&minio, shop, Job::Increment))
            .0,
    );
    tokio::join!(sends(&minio, shop, Job::Increment), sends(&minio, shop, Job::Increment));
    let lost = PlacedOrder::place(&service, &[(2, 1)], None).await;
    shop.kill_all().await;

    let file = write_recovery_file(&minio, shop);
    assert_has(&restore(shop, &[&[&*file], store].concat()).await, &["Copies in stock: 35. Orders: 5."]);
    shop.opens().await;
    service.desk = at_desk(&service.shop, "Ann").await;
    assert_restored(&service, &orders).await;
    finish_checking(&service.shop).await;
    let next = PlacedOrder::place(&service, &[(2, 1)], None).await;
    assert!(next.json["number"].as_u64() > lost.json["number"].as_u64(), "no number is used twice");
}

#[tokio::test]
async fn faults_of_bucket_and_senders_lose_no_order_with_minio() {
    survives_faults(Cluster::replicated().in_files(), &[]).await;
}

#[tokio::test]
async fn faults_of_bucket_and_senders_lose_no_order_at_full_bounds_with_minio_with_postgres() {
    survives_faults(Cluster::builder().in_postgres(), &["--store", "files"]).await;
}

#[tokio::test]
async fn carts_alone_cause_no_request_but_lists_do_with_minio() {
    let mut minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().in_files().stock(tests::service::STOCK).start().await;
    sends(&minio, &shop, Job::Base).await;
    let customer = shop.customer();
    // A new shop writes some things by itself in its first seconds.
    wait_until(Duration::from_secs(30), "a job succeeds without the bucket", async || {
        minio.kill().await.and(minio.restart().await).expect("it restarts");
        sends(&minio, &shop, Job::Increment).await;
        minio.kill().await.expect("killed");
        sends_from(&customer, "/books/2", "/cart/items", &[("item", "2"), ("quantity", "1")]).await.has_status(303);
        job(&minio, &shop, Job::Increment).await.map_err(|cause| format!("{cause:?}"))
    })
    .await;
    let (list, _) = new_gift_list(&customer, "Middlemarch").await;
    assert_eq!(job(&minio, &shop, Job::Increment).await, Err(Cause::Unreachable));
    minio.restart().await.expect("it starts");
    sends(&minio, &shop, Job::Increment).await;
    shop.kill_all().await;
    restore(&shop, &[&write_recovery_file(&minio, &shop)]).await;
    shop.opens().await;
    customer.wait_for_text(&list, &["Middlemarch"]).await;
    customer.wait_for_text("/cart", &["Subtotal ("]).await;
}

#[tokio::test]
async fn a_missing_damaged_or_foreign_file_is_named_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().carts(0).in_files().stock(tests::service::STOCK).start().await;
    sends(&minio, &shop, Job::Base).await;
    for _ in 0..3 {
        shop.customer().buys(1, 1).await.expect("bought");
        shop.wait_for_agreement(crate::AGREEMENT).await;
        sends(&minio, &shop, Job::Increment).await;
    }
    shop.kill_all().await;
    let (file, keys) = (write_recovery_file(&minio, &shop), keys(&minio, &shop).await);
    let [base, .., second, third] = &keys[..] else { panic!("{keys:?}") };
    let check = async |status| {
        let output = shop.bookend(&["restore", "--check", &file]).await;
        assert_eq!(output.status.code(), Some(status), "{}", output_text(&output));
        output_text(&output)
    };
    write(&minio, &format!("{}notes.txt", folder(shop.secrets().cluster)), b"x").await;
    assert_has(&check(0).await, &["notes.txt is not one of the shop's files"]);
    assert_has(
        &objection(&shop, &["restore", "--check", &file, "--at", "2020-01-01 12:00"]).await,
        &["nothing that old"],
    );

    assert_has(
        &objection(&shop, &["restore", "--check", &file, "--at", "2999-01-01 12:00"]).await,
        &["--at time is in the future"],
    );
    let whole = read(&minio, second).await;
    write(&minio, second, &read(&minio, third).await).await;
    assert_has(&check(1).await, &[&format!("{second} is damaged"), "not the latest data"]);
    minio.client().delete(second).await.expect("deleted");
    assert_has(&check(1).await, &[&second[second.len() - 36..], "is missing from the bucket"]);
    assert_has(&restore(&shop, &[&file]).await, &["not the latest data", "Orders: 1."]);
    write(&minio, second, &whole).await;

    // An earlier file under a later name has the right hash, but not the right header.
    let (folder, name) = base.split_once('/').expect("a folder");
    let mut forged: FileName = name.parse().expect("a name");
    forged = FileName::new_base(0, forged.at_ms + 3_600_000, forged.hash);
    write(&minio, &format!("{folder}/{forged}"), &read(&minio, base).await).await;
    assert_has(&restore(&shop, &[&file]).await, &[&format!("{forged} does not match its file name"), "Orders: 3."]);

    fs::write(&file, RecoveryFile::text(&minio.settings(), shop.secrets().cluster, Some(&backup::KeyPair::generate())))
        .expect("written");
    lose_data(&shop);
    assert_has(&objection(&shop, &["restore", &file]).await, &["is encrypted with a different key"]);
    assert!(!shop.paths().root().exists());
}

#[tokio::test]
async fn an_earlier_moment_is_restored_and_the_old_server_stays_out_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().carts(0).in_files().stock(tests::service::STOCK).start().await;
    add_to_env_cfg(&shop, &(minio.settings().lines().collect::<Vec<_>>().join("\n") + "\n"));
    assert_has(&succeeds(&shop, &["status"]).await, &["bookend recovery-file"]);
    let file = beside(&shop, "recovery.txt");
    succeeds(&shop, &["recovery-file", &file]).await;
    assert_has(&objection(&shop, &["recovery-file", &file]).await, &["may contain a key that you need"]);
    let first = wait_until(Duration::from_secs(30), "the first copy is sent", async || {
        let output = output_text(&shop.bookend(&["status"]).await);
        if output.contains("everything up to") {
            Ok(between(&output, "everything up to ", " UTC").to_owned())
        } else {
            Err(output)
        }
    })
    .await;
    // `--at` includes the whole of its second, so the purchase has to come in a later one.
    tokio::time::sleep(Duration::from_secs(1)).await;
    shop.customer().buys(1, 1).await.expect("bought");
    shop.closes().await;
    let old_data = beside(&shop, "old-data");
    copy_folder(shop.paths().root(), &old_data);
    assert_has(&restore(&shop, &[&file]).await, &["Orders: 1."]);
    assert_has(&restore(&shop, &[&file, "--at", &first]).await, &["Orders: 0."]);
    shop.opens().await;
    wait_until(Duration::from_secs(30), "the restored shop has a base", async || {
        let keys = keys(&minio, &shop).await;
        if keys.iter().any(|key| !key.contains("Z_0_")) { Ok(()) } else { Err(format!("{keys:?}")) }
    })
    .await;
    shop.kill_all().await;

    let before = keys(&minio, &shop).await;
    lose_data(&shop);
    fs::rename(&old_data, shop.paths().root()).expect("moved");
    assert_eq!(job(&minio, &shop, Job::Base).await, Err(Cause::Outdated));
    assert_eq!(keys(&minio, &shop).await, before);
    assert_has(&restore(&shop, &[&file]).await, &["Orders: 0."]);
}

#[tokio::test]
async fn a_base_deletes_only_the_shops_own_old_chains_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().carts(0).in_files().env_cfg("backup_keep=2\n").start().await;
    let folder = folder(shop.secrets().cluster);
    let hash = blake3::hash(b"").into();
    let [old, recent] = [1, 2].map(|day| FileName::new_base(0, day * 86_400_000, hash));
    let other_shop = format!("{}{old}", folder.replace(&shop.secrets().cluster.to_string(), &"0".repeat(32)));
    let kept = [other_shop, format!("{folder}{}/notes.txt", old.chain), format!("{folder}{recent}")];
    // More than one page of a list.
    let increments = (0..1001).map(|at_ms| old.next(at_ms, hash));
    let all = increments.chain([old]).map(|name| format!("{folder}{name}")).chain(kept.clone());
    futures::StreamExt::for_each_concurrent(futures::stream::iter(all), 8, async |key| write(&minio, &key, b"x").await)
        .await;
    sends(&minio, &shop, Job::Base).await;
    let files = minio.client().list("", Depth::All).await.expect("listed").files;
    let others: Vec<String> = files.into_iter().filter(|(_, size)| *size == 1).map(|(key, _)| key).collect();
    assert_eq!(others, kept);
}

#[tokio::test]
async fn a_large_file_is_uploaded_in_parts_and_a_wrong_clock_is_named_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let bytes: Vec<u8> = (0..=250).cycle().take(17 << 20).collect();
    write(&minio, "large", &bytes).await;
    assert!(read(&minio, "large").await == bytes);
    let clocks: [fn() -> u64; 2] = [|| 1_000_000_000_000, || 4_000_000_000_000];
    for clock in clocks {
        let client = offsite::Bucket::new(&minio.settings(), clock).expect("a client");
        assert_eq!(client.test("").await.map_err(|failure| failure.cause), Err(Cause::Clock));
    }
}

#[tokio::test]
async fn status_names_a_frontend_whose_env_cfg_lacks_the_key_with_minio() {
    let minio = Minio::start().await.expect("it starts");
    let shop = Cluster::builder().frontends(2).in_files().start().await;
    add_to_env_cfg(&shop, &(minio.settings().lines().collect::<Vec<_>>().join("\n") + "\n"));
    let without_key = shop.files().env_cfg().with_file_name("without-key.cfg");
    fs::copy(shop.files().env_cfg(), &without_key).expect("copied");
    succeeds(&shop, &["recovery-file", &beside(&shop, "recovery.txt")]).await;
    let status_warns = async |expected: bool| {
        let output = output_text(&shop.bookend(&["status"]).await);
        let warns = output.contains("frontendB can't take over the off-site copy");
        if output.contains("everything up to") && warns == expected { Ok(()) } else { Err(output) }
    };
    wait_until(Duration::from_secs(30), "both frontends have the key", async || status_warns(false).await).await;

    shop.stop("frontendB").await;
    shop.launch_in("frontendB", &[("ENV_CFG", &without_key)]);
    wait_until(Duration::from_secs(30), "one frontend lacks the key", async || status_warns(true).await).await;
}
