//! How far the outbox is behind after a burst of purchases.

use super::Setting;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, Channel, RetailShop};
use crate::stats::float;
use std::time::Instant;

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let orders = setting.sizes.burst_orders;
    let retail = RetailShop::open(&setting.place).await?;
    eprintln!("  placing {orders} orders");
    let began = Instant::now();
    retail.place_orders(Channel::Cart, orders, CLIENTS).await?;
    let last_order = Instant::now();
    let waiting = retail.waiting_mails();
    retail.wait_for_mails().await?;
    let lag = last_order.elapsed();
    let rate = f64::from(orders) / began.elapsed().as_secs_f64();
    Ok(vec![
        Figure::alone("mails that wait after the last order", Unit::Count, vec![float(waiting)]),
        Figure::alone("from the last order to the last mail", Unit::Seconds, vec![lag.as_secs_f64()]),
        Figure::alone("purchases, from the first order to the last mail", Unit::PerSecond, vec![rate]),
    ])
}
