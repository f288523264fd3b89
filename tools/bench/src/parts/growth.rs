//! What the orders of earlier months cost today: this month's reports, a restart, and purchases, compared with a new shop.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::retail::{CLIENTS, RetailShop};
use crate::shop_pair::{DeskPage, ShopPair};
use serde::Deserialize;
use std::time::Instant;

const REORDER_LIST: &str = "/desk/reports/reorder.csv";
/// The reports. Without dates, their period is the last 30 days.
const REPORTS: [DeskPage; 4] = [
    DeskPage { name: "a month's reports: the page", path: "/desk/reports", expected: "Bookseller" },
    DeskPage { name: "a month's reports: takings.csv", path: "/desk/reports/takings.csv", expected: ",DE," },
    DeskPage { name: "a month's reports: invoices.csv", path: "/desk/reports/invoices.csv", expected: ",DE," },
    DeskPage { name: "a month's reports: reorder.csv", path: REORDER_LIST, expected: "Bookseller" },
];

/// A row of the reorder list.
#[derive(Deserialize)]
struct SoldTitle {
    sold: u32,
}

pub(super) async fn measure(setting: &Setting, shops: &ShopPair) -> Result<Vec<Figure>, BenchError> {
    check_month(&shops.old, setting.sizes.orders_of_this_month).await?;
    let mut figures = shops.time_pages(setting, &REPORTS).await?;
    let restarts = shops.measure(setting, time_restart).await?;
    figures.push(restarts.figure("a restart, until all replicas are ready", Unit::Milliseconds));
    // The purchases come last, because they add orders to this month.
    shops.old.wait_until_idle().await?;
    let rates = shops.measure(setting, async |retail| {
        let rate = retail.measure_rate(setting.purchase_span()).await?;
        retail.wait_until_idle().await?;
        Ok(rate)
    });
    figures.push(rates.await?.figure(format!("purchases, {CLIENTS} clients"), Unit::PerSecond));
    Ok(figures)
}

/// Fails unless the reports have exactly this month's orders. They have more if the shop's clock was not set back.
async fn check_month(retail: &RetailShop, orders: u32) -> Result<(), BenchError> {
    let list = retail.sign_in().await?.page(REORDER_LIST).await?;
    let mut sold = 0;
    for title in csv::Reader::from_reader(list.as_bytes()).deserialize::<SoldTitle>() {
        sold += title.during("reading the reorder list")?.sold;
    }
    if sold == orders { Ok(()) } else { Err(BenchError::new(format!("this month has {sold} orders, not {orders}"))) }
}

/// Closes the shop, and returns the milliseconds of `bookend up`.
async fn time_restart(retail: &RetailShop) -> Result<f64, BenchError> {
    retail.shop.down()?;
    let began = Instant::now();
    retail.shop.up().await?;
    let elapsed = began.elapsed();
    retail.shop.wait_for_search().await?;
    Ok(elapsed.as_secs_f64() * 1000.0)
}
