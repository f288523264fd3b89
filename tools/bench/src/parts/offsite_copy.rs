//! What the off-site copy costs: the rate of purchases with it and without, and the increment of one order in an old and a new shop.
//!
//! The S3 server runs on the same processors as the shop, so its work counts too.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, RetailShop};
use crate::shop_pair::{PairValues, ShopPair};
use crate::stats::float;
use minio::Minio;
use offsite::Depth;
use offsite::job::{Job, Message, Outcome};
use std::time::{Duration, Instant};

/// Maximum wait for the first base of a new shop.
const BASE_TIMEOUT: Duration = Duration::from_mins(1);

pub(super) async fn measure_purchases(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let minio = Minio::start().await.during("starting the S3 server")?;
    let (mut with_copy, mut without_copy) = (Vec::new(), Vec::new());
    for round in setting.rounds() {
        let mut turns = [(Some(&minio), &mut with_copy), (None, &mut without_copy)];
        turns.rotate_left(usize::from(round % 2 == 0));
        for (bucket, rates) in turns {
            let retail = RetailShop::open(&setting.place).await?;
            if let Some(minio) = bucket {
                start_copying(&retail, minio).await?;
            }
            // The second span has one increment with the purchases of a whole interval.
            retail.measure_rate(setting.sizes.copy_interval).await?;
            rates.push(retail.measure_rate(setting.sizes.copy_interval).await?);
        }
    }
    let what = format!("purchases, {CLIENTS} clients");
    Ok(vec![Figure::beside(what, Unit::PerSecond, with_copy, "without the copy", without_copy)])
}

async fn start_copying(retail: &RetailShop, minio: &Minio) -> Result<(), BenchError> {
    let path = retail.shop.folder().join("env.cfg");
    let mut lines = vec![std::fs::read_to_string(&path).during("reading env.cfg")?];
    lines.extend(minio.settings().lines().chain([format!("backup_recipient={}\n", minio.keys.public)]));
    std::fs::write(&path, lines.join("\n")).during("writing env.cfg")?;
    let began = Instant::now();
    while !retail.shop.data().join("offsite/chain.json").exists() {
        if began.elapsed() > BASE_TIMEOUT {
            return Err(BenchError::new("the shop sends no base"));
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    Ok(())
}

pub(super) async fn measure_increment(setting: &Setting, shops: &ShopPair) -> Result<Vec<Figure>, BenchError> {
    let minio = Minio::start().await.during("starting the S3 server")?;
    let bases = PairValues {
        old: vec![send(setting, &minio, &shops.old, Job::Base).await?.as_secs_f64()],
        new: vec![send(setting, &minio, &shops.new, Job::Base).await?.as_secs_f64()],
    };
    let one_more_order = async |retail: &RetailShop| {
        retail.place_order_for("Ann Lee").await?;
        retail.wait_until_idle().await?;
        send(setting, &minio, retail, Job::Increment).await
    };
    let times = shops.measure(setting, async |retail| Ok(one_more_order(retail).await?.as_secs_f64() * 1000.0)).await?;
    let sizes = shops.measure(setting, async |retail| {
        let before = stored_bytes(&minio).await?;
        one_more_order(retail).await?;
        Ok(float(stored_bytes(&minio).await? - before))
    });
    Ok(vec![
        sizes.await?.figure("the increment of one order, bytes", Unit::Count),
        times.figure("the increment of one order, time", Unit::Milliseconds),
        bases.figure("a base, time", Unit::Seconds),
    ])
}

/// Does a job, and returns its time.
async fn send(setting: &Setting, minio: &Minio, retail: &RetailShop, job: Job) -> Result<Duration, BenchError> {
    let mut command = setting.place.program.command();
    command.current_dir(retail.shop.folder()).env_remove("ENV_CFG").env_remove("DATA_DIR");
    let began = Instant::now();
    match minio.send(command, job).await.during("sending the off-site copy")? {
        Message::Done(Outcome { stored_ms: Some(_), .. }) => Ok(began.elapsed()),
        other => Err(BenchError::new(format!("the off-site copy was not sent: {other:?}"))),
    }
}

async fn stored_bytes(minio: &Minio) -> Result<u64, BenchError> {
    let listing = minio.client().list("", Depth::All).await.during("listing the bucket")?;
    Ok(listing.files.iter().map(|(_, size)| size).sum())
}
