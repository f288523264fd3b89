//! Cached lookups and anonymous purchases, compared with the baseline.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::load::{self, Ask, Load};
use crate::shop::Shop;

const CLIENTS: u32 = 64;

/// Answers a second.
struct Rates {
    lookups: f64,
    buys: f64,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    if setting.baseline.is_none() {
        return Err(BenchError::new("this part needs --baseline"));
    }
    let rates = Comparison::measure(setting, setting.rounds(), async |place| {
        let shop = Shop::open(place).await?;
        shop.wait_for_search().await?;
        let rate = async |ask, span| {
            let outcome = load::run(&shop.origin(), ask, Load::Clients(CLIENTS), span).await?;
            load::all_answered(&outcome).map(|series| series.per_second)
        };
        let lookups = rate(Ask::Lookup, setting.span).await?;
        let buys = rate(Ask::AnyTitle, setting.purchase_span()).await?;
        Ok(Rates { lookups, buys })
    })
    .await?;
    Ok(vec![
        rates.figure(format!("cached lookups, {CLIENTS} clients"), Unit::PerSecond, |rates| rates.lookups),
        rates.figure(format!("{}, {CLIENTS} clients", Ask::AnyTitle), Unit::PerSecond, |rates| rates.buys),
    ])
}
