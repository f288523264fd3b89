//! Two shops with the same orders of this month: a new one, and an old one that also has many orders of earlier months.
//!
//! Filling the old one takes minutes, so a run does it once, for all parts that need it.

use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::parts::Setting;
use crate::retail::{CLIENTS, Channel, RetailShop};
use crate::stats::percentile;
use std::time::{Duration, Instant};
use tokio::sync::OnceCell;

/// The family name of one customer of this month, which nobody else has.
pub(crate) const RARE_NAME: &str = "Quaternion";
/// Days between the orders of two months. Even the latest of the earlier months is outside of a report of 30 days.
const MONTH_DAYS: u32 = 32;
/// One in so many orders is paid, packed and shipped, so that every month has takings and invoices. The others stay open.
const SHIPPED_ONE_IN: usize = 100;
/// Minimum requests of a measurement of a page.
const MIN_REQUESTS: usize = 5;

/// Both shops. They are open and idle between two parts.
pub(crate) struct ShopPair {
    pub(crate) old: RetailShop,
    pub(crate) new: RetailShop,
}

/// The pair of a run, which is filled when a part first needs it.
#[derive(Default)]
pub(crate) struct LazyShopPair(OnceCell<Result<ShopPair, BenchError>>);

/// Values of both shops, one for each round.
#[derive(Default)]
pub(crate) struct PairValues {
    pub(crate) old: Vec<f64>,
    pub(crate) new: Vec<f64>,
}

/// A page or a file of the desk.
pub(crate) struct DeskPage {
    pub(crate) name: &'static str,
    pub(crate) path: &'static str,
    /// A text which shows that the response has its orders.
    pub(crate) expected: &'static str,
}

impl LazyShopPair {
    pub(crate) async fn get(&self, setting: &Setting) -> Result<&ShopPair, BenchError> {
        self.0.get_or_init(|| Box::pin(ShopPair::open(setting))).await.as_ref().map_err(Clone::clone)
    }
}

impl ShopPair {
    async fn open(setting: &Setting) -> Result<Self, BenchError> {
        let sizes = setting.sizes;
        let old = RetailShop::open_days_ago(&setting.place, sizes.earlier_months * MONTH_DAYS).await?;
        for month in (0..sizes.earlier_months).rev() {
            fill(&old, sizes.orders_of_earlier_month).await?;
            old.shop.down()?;
            old.shop.up_days_ago(month * MONTH_DAYS).await?;
        }
        let new = RetailShop::open(&setting.place).await?;
        for retail in [&old, &new] {
            retail.place_order_for(&format!("Ada {RARE_NAME}")).await?;
            fill(retail, sizes.orders_of_this_month - 1).await?;
        }
        Ok(Self { old, new })
    }

    /// Measures both shops in each round.
    pub(crate) async fn measure(
        &self,
        setting: &Setting,
        measure: impl AsyncFn(&RetailShop) -> Result<f64, BenchError>,
    ) -> Result<PairValues, BenchError> {
        let mut values = PairValues::default();
        for round in setting.rounds() {
            // The order alternates, so that neither shop is always measured after the other.
            let mut turns = [(&self.old, &mut values.old), (&self.new, &mut values.new)];
            turns.rotate_left(usize::from(round % 2 == 0));
            for (retail, values) in turns {
                values.push(measure(retail).await?);
            }
        }
        Ok(values)
    }

    /// Returns the median latency of each page.
    pub(crate) async fn time_pages(&self, setting: &Setting, pages: &[DeskPage]) -> Result<Vec<Figure>, BenchError> {
        let sessions = [self.old.sign_in().await?, self.new.sign_in().await?];
        let mut medians: Vec<_> = pages.iter().map(|_| PairValues::default()).collect();
        for _ in setting.rounds() {
            for (page, medians) in pages.iter().zip(&mut medians) {
                let began = Instant::now();
                let mut latencies = [Vec::new(), Vec::new()];
                // The requests alternate, so that other work on the machine slows both shops alike.
                while began.elapsed() < setting.span / 4 || latencies[0].len() < MIN_REQUESTS {
                    for (session, latencies) in sessions.iter().zip(&mut latencies) {
                        let sent = Instant::now();
                        let text = session.page(page.path).await?;
                        latencies.push(sent.elapsed().div_duration_f64(Duration::from_millis(1)));
                        if !text.contains(page.expected) {
                            return Err(BenchError::new(format!("{} lacks {:?}", page.path, page.expected)));
                        }
                    }
                }
                medians.old.extend(percentile(&latencies[0], 50));
                medians.new.extend(percentile(&latencies[1], 50));
            }
        }
        let figures = pages.iter().zip(medians);
        Ok(figures.map(|(page, medians)| medians.figure(format!("{}, p50", page.name), Unit::Milliseconds)).collect())
    }
}

impl PairValues {
    /// Returns the figure of the old shop, with the new one as its reference.
    pub(crate) fn figure(self, what: impl Into<String>, unit: Unit) -> Figure {
        Figure::beside(what, unit, self.old, "new shop", self.new)
    }
}

/// Places orders, ships some, and waits until the shop is idle.
async fn fill(retail: &RetailShop, count: u32) -> Result<(), BenchError> {
    eprintln!("  placing {count} orders");
    let orders = retail.place_orders(Channel::Direct, count, 2 * CLIENTS).await?;
    retail.wait_for_mails().await?;
    let shipped: Vec<_> = orders.into_iter().step_by(SHIPPED_ONE_IN).collect();
    retail.ship(&shipped).await?;
    retail.wait_until_idle().await
}
