//! The loss of a whole shop at a random moment, while the shop sends its off-site copy at the real interval.
//!
//! Each run tries one moment, and takes two minutes. `MOMENT_SEED` repeats a moment.

use super::{assert_restored, invoice_part, write_recovery_file};
use minio::Minio;
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use std::time::{Duration, Instant};
use tests::Cluster;
use tests::commands::{finish_checking, restore};
use tests::desk::at_desk;
use tests::online::PayingShop;

const COPIES: u64 = 500;
/// Every order that is older than this has to survive.
const PROMISE: Duration = Duration::from_mins(1);

#[tokio::test]
async fn orders_older_than_a_minute_survive_with_minio_with_postgres() {
    let seed = std::env::var("MOMENT_SEED").map_or_else(|_| rand::random(), |seed| seed.parse().expect("a number"));
    println!("seed {seed}");
    let lifetime = Duration::from_millis(SmallRng::seed_from_u64(seed).random_range(70_000..100_000));
    let (builder, store): (_, &[&str]) = match seed % 4 {
        0 => (Cluster::builder().in_postgres(), &["--store", "files"]),
        1 => (Cluster::replicated().frontends(2).in_files(), &[]),
        _ => (Cluster::builder().in_files(), &[]),
    };
    let minio = Minio::start().await.expect("it starts");
    let recipient = format!("backup_recipient={}\n", minio.keys.public);
    let env_cfg: Vec<String> = minio.settings().lines().chain([recipient]).collect();
    let stock = format!("id,isbn,title,topic,price,units\n1,9780306406157,Emma,novels,10.70,{COPIES}\n");
    let mut paying = PayingShop::start_with_settings(builder.env_cfg(&env_cfg.join("\n")), &stock, &[]).await;
    paying.save_key(stripe_double::KEY).await;

    let mut finished = Vec::new();
    let mut last_number = None;
    let mut sell = async || {
        let order = paying.order(&[(1, 1)]).await;
        last_number = last_number.max(order.json["number"].as_u64());
        paying.pay(&order).await;
        let invoice = invoice_part(&order.pack_and_read_invoice(&paying.service).await).to_owned();
        finished.push((Instant::now(), order, invoice));
    };
    // The lifetime begins after the first order, so that one order is old enough even on a busy machine.
    Box::pin(sell()).await;
    let trade = async {
        loop {
            // This spreads the orders over the intervals of the copy. It waits for nothing.
            tokio::time::sleep(Duration::from_secs(6)).await;
            sell().await;
        }
    };
    let _: Result<(), _> = tokio::time::timeout(lifetime, Box::pin(trade)).await;
    let shop = &paying.service.shop;
    let killed = Instant::now();
    shop.kill_all().await;

    let file = write_recovery_file(&minio, shop);
    restore(shop, &[&[&*file], store].concat()).await;
    shop.opens().await;
    let restored = shop.orders("orderA").await.expect("orders");
    let lost =
        finished.iter().filter(|(_, order, _)| !restored.iter().any(|row| order.link.contains(&row.uuid.to_string())));
    let oldest_loss = lost.map(|(at, ..)| killed - *at).max();
    println!(
        "killed after {lifetime:?}; {} of {} orders are back; oldest loss: {oldest_loss:?}",
        restored.len(),
        finished.len()
    );

    let is_promised = |(at, order, invoice)| (killed.duration_since(at) > PROMISE).then_some((order, invoice));
    let promised: Vec<_> = finished.into_iter().filter_map(is_promised).collect();
    assert!(!promised.is_empty(), "no order was old enough");
    paying.service.desk = at_desk(&paying.service.shop, "Ann").await;
    assert_restored(&paying.service, &promised).await;
    paying.service.shop.conserves(&[(1, COPIES)].into()).await;
    finish_checking(shop).await;
    let next = paying.order(&[(1, 1)]).await;
    assert!(next.json["number"].as_u64() > last_number, "a number is used twice");
}
