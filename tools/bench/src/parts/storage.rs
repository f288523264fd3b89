//! The disk space that an order takes at an order replica, once it is paid, packed and shipped and its mails are sent.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, Channel, RetailShop};
use crate::shop::{Shop, ShopPaths};
use crate::stats::float;
use std::fs;

const REPLICA: &str = "orderA";

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let orders = setting.sizes.shipped_orders;
    let sizes = Comparison::measure(setting, [1], async |place| measure_order(place, orders).await).await?;
    Ok(vec![sizes.figure("bytes of a shipped order at an order replica", Unit::Count, |bytes| *bytes)])
}

/// Returns the growth of the database for each of `count` orders.
async fn measure_order(place: &ShopPaths, count: u32) -> Result<f64, BenchError> {
    let retail = RetailShop::open(place).await?;
    let before = stop_and_weigh(&retail.shop)?;
    retail.shop.up().await?;
    let orders = retail.place_orders(Channel::Cart, count, CLIENTS).await?;
    retail.wait_for_mails().await?;
    retail.ship(&orders).await?;
    retail.wait_until_idle().await?;
    let after = stop_and_weigh(&retail.shop)?;
    eprintln!("    {before} bytes before, {after} after {count} orders with {} mails", retail.sent_mails());
    Ok(float(after.saturating_sub(before)) / f64::from(count))
}

/// Stops the shop, and returns the bytes of the replica's database.
fn stop_and_weigh(shop: &Shop) -> Result<u64, BenchError> {
    shop.down()?;
    let database = shop.data().join(REPLICA).join("order.db");
    if fs::metadata(database.with_extension("db-wal")).is_ok_and(|log| log.len() > 0) {
        return Err(BenchError::new(format!("{REPLICA} has left a write-ahead log")));
    }
    Ok(fs::metadata(database).during("reading the size of the orders")?.len())
}
