//! Real purchases with SQLite: their calls and commits, their latency and their rate.
//!
//! A new guest adds a book to a cart and checks out with an address, and the shop sends a mail. Each round has a new shop, so
//! that none inherits a full outbox.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, Channel, RetailShop};
use crate::shop::ShopPaths;
use crate::stats::median;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// Purchases before a measurement, which open the connections.
const WARM_UP_PURCHASES: u32 = 10;
/// Time in which the activity of an idle shop is counted.
const IDLE_TIME: Duration = Duration::from_secs(4);
/// Time after the last mail in which the shop records it.
const RECORDING_TIME: Duration = Duration::from_secs(1);

/// The cost of one purchase.
struct Cost {
    calls: f64,
    commits: f64,
}

/// The speed of one shop.
struct Speed {
    p50_ms: f64,
    per_second: f64,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let costs = Comparison::measure(setting, [1], async |place| count_cost(setting, place).await).await?;
    let speeds =
        Comparison::measure(setting, setting.rounds(), async |place| measure_speed(setting, place).await).await?;
    Ok(vec![
        costs.figure("calls between processes for a purchase, 1 client", Unit::Mean, |cost| cost.calls),
        costs.figure("commits for a purchase, 1 client", Unit::Mean, |cost| cost.commits),
        speeds.figure("a purchase, 1 client, p50", Unit::Milliseconds, |speed| speed.p50_ms),
        speeds.figure(format!("purchases, {CLIENTS} clients"), Unit::PerSecond, |speed| speed.per_second),
    ])
}

/// Counts what the replicas do until the mails of one client's purchases are sent, less what they do when they are idle.
async fn count_cost(setting: &Setting, place: &ShopPaths) -> Result<Cost, BenchError> {
    let retail = RetailShop::open(place).await?;
    retail.place_orders(Channel::Cart, WARM_UP_PURCHASES, 1).await?;
    retail.wait_for_mails().await?;
    tokio::time::sleep(RECORDING_TIME).await;
    let start = retail.shop.activity().await?;
    // Without a visitor, the shop would poll less often than during the purchases.
    for _ in 0..IDLE_TIME.as_secs() {
        retail.shop.text("frontend", "/api/openapi.json").await?;
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    let before = retail.shop.activity().await?;
    let idle = before.subtract(&start, 1.0);

    let purchases = setting.sizes.counted_purchases;
    let began = Instant::now();
    retail.place_orders(Channel::Cart, purchases, 1).await?;
    retail.wait_for_mails().await?;
    tokio::time::sleep(RECORDING_TIME).await;
    let busy = retail.shop.activity().await?.subtract(&before, 1.0);
    let activity = busy.subtract(&idle, began.elapsed().div_duration_f64(IDLE_TIME));
    Ok(Cost {
        calls: print_per_purchase("calls", &activity.calls, purchases),
        commits: print_per_purchase("commits", &activity.commits, purchases),
    })
}

/// Prints the counts for one purchase to stderr, and returns their sum.
fn print_per_purchase(what: &str, counts: &BTreeMap<String, f64>, purchases: u32) -> f64 {
    let sum = counts.values().sum::<f64>() / f64::from(purchases);
    eprintln!("    {sum:5.2} {what}");
    for (name, count) in counts {
        let count = count / f64::from(purchases);
        if count.abs() >= 0.01 {
            eprintln!("      {count:5.2} {name}");
        }
    }
    sum
}

async fn measure_speed(setting: &Setting, place: &ShopPaths) -> Result<Speed, BenchError> {
    let retail = RetailShop::open(place).await?;
    retail.place_orders(Channel::Cart, WARM_UP_PURCHASES, 1).await?;
    let orders = retail.place_orders(Channel::Cart, setting.sizes.timed_purchases, 1).await?;
    let latencies: Vec<f64> = orders.iter().map(|order| order.latency.as_secs_f64() * 1000.0).collect();
    let p50_ms = median(&latencies).ok_or_else(|| BenchError::new("no purchase was timed"))?;
    eprintln!("    {p50_ms:.1} ms for a purchase");
    retail.wait_for_mails().await?;
    Ok(Speed { p50_ms, per_second: retail.measure_rate(setting.purchase_span()).await? })
}
