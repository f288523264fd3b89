//! The bytes that a checkout writes and its processor time, in a shop with 10,000 earlier orders.
//!
//! The sums are those of all replicas, until the last mail is recorded and the last customer is indexed.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::retail::{self, Channel, RetailShop};
use crate::shop::ShopPaths;

const CLIENTS: u32 = 8;

/// The cost of one checkout.
struct Cost {
    written_bytes: f64,
    processor_ms: f64,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let costs =
        Comparison::measure(setting, setting.rounds(), async |place| measure_cost(setting, place).await).await?;
    Ok(vec![
        costs
            .figure(format!("bytes written for a checkout, {CLIENTS} clients"), Unit::Count, |cost| cost.written_bytes),
        costs.figure("processor time for it", Unit::Milliseconds, |cost| cost.processor_ms),
    ])
}

async fn measure_cost(setting: &Setting, place: &ShopPaths) -> Result<Cost, BenchError> {
    let retail = RetailShop::open(place).await?;
    retail.place_orders(Channel::Cart, setting.sizes.earlier_checkouts, retail::CLIENTS).await?;
    retail.wait_until_idle().await?;

    let checkouts = setting.sizes.weighed_checkouts;
    let before = retail.shop.usage()?;
    retail.place_orders(Channel::Cart, checkouts, CLIENTS).await?;
    retail.wait_until_idle().await?;
    let after = retail.shop.usage()?;
    Ok(Cost {
        written_bytes: (after.written_bytes - before.written_bytes) / f64::from(checkouts),
        processor_ms: (after.processor_ms - before.processor_ms) / f64::from(checkouts),
    })
}
