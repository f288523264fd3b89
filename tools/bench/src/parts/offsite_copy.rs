//! What the off-site copy costs: the rate of purchases with it and without, and the increment of one order in an old and a new shop.
//!
//! The S3 server runs on the same processors as the shop, so its work counts too.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, Channel, RetailShop};
use crate::shop_pair::{PairValues, ShopPair};
use crate::stats::float;
use minio::Minio;
use offsite::Depth;
use offsite::job::{Job, Message, Outcome};
use std::time::{Duration, Instant};

/// Turns of each shop in a round. They are short, because the speed of a shared machine changes within a minute.
const TURNS: u32 = 10;

/// In each turn, the shop with the copy sends the purchases of its previous turn. A real shop does that only every 30 seconds, so it
/// starts the sender less often.
pub(super) async fn measure_purchases(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let minio = Minio::start().await.during("starting the S3 server")?;
    let count = setting.sizes.purchases_of_turn;
    let (mut with_copy, mut without_copy) = (Vec::new(), Vec::new());
    for _ in setting.rounds() {
        let copied = RetailShop::open(&setting.place).await?;
        let plain = RetailShop::open(&setting.place).await?;
        send(setting, &minio, &copied, Job::Base).await?;
        for retail in [&copied, &plain] {
            time_turn(retail, count, async { Ok(Duration::ZERO) }).await?;
        }
        let (mut copied_time, mut plain_time) = (Duration::ZERO, Duration::ZERO);
        for _ in 0..TURNS {
            copied_time += time_turn(&copied, count, send(setting, &minio, &copied, Job::Increment)).await?;
            plain_time += time_turn(&plain, count, async { Ok(Duration::ZERO) }).await?;
        }
        with_copy.push(f64::from(TURNS * count) / copied_time.as_secs_f64());
        without_copy.push(f64::from(TURNS * count) / plain_time.as_secs_f64());
    }
    let what = format!("purchases, {CLIENTS} clients");
    Ok(vec![Figure::beside(what, Unit::PerSecond, with_copy, "without the copy", without_copy)])
}

/// Returns the time until `count` purchases and the job beside them have ended.
async fn time_turn(
    retail: &RetailShop,
    count: u32,
    job: impl Future<Output = Result<Duration, BenchError>>,
) -> Result<Duration, BenchError> {
    let began = Instant::now();
    futures::future::try_join(Box::pin(retail.place_orders(Channel::Cart, count, CLIENTS)), Box::pin(job)).await?;
    let elapsed = began.elapsed();
    // The last mails must not fall into the other shop's turn.
    retail.wait_for_mails().await?;
    Ok(elapsed)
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
