//! Cached lookups and anonymous purchases, compared with the baseline.

use super::Setting;
use crate::comparison::Comparison;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::load::{self, Ask, Load};
use crate::shop::{Shop, ShopPaths};
use crate::stats::float;

const CLIENTS: u32 = 64;

/// The rate of buys, and the cost of one.
struct Buys {
    per_second: f64,
    bytes: f64,
    commits: f64,
    calls: f64,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    if setting.baseline.is_none() {
        return Err(BenchError::new("this part needs --baseline"));
    }
    let lookups = Comparison::measure(setting, setting.rounds(), async |place| {
        let shop = Shop::open_settled(place, Ask::FewTitles.titles()).await?;
        let outcome = load::run(&shop.origin(), Ask::Lookup, Load::Clients(CLIENTS), setting.span).await?;
        Ok(load::all_answered(&outcome)?.per_second)
    })
    .await?;
    let mut figures = vec![lookups.figure(format!("cached lookups, {CLIENTS} clients"), Unit::PerSecond, |rate| *rate)];
    for ask in [Ask::FewTitles, Ask::AnyTitle] {
        let buys =
            Comparison::measure(setting, setting.rounds(), async |place| measure_buys(setting, place, ask).await)
                .await?;
        figures.extend([
            buys.figure(format!("{ask}, {CLIENTS} clients"), Unit::PerSecond, |buys| buys.per_second),
            buys.figure("bytes written for one of them", Unit::Count, |buys| buys.bytes),
            buys.figure("commits for 100 of them", Unit::Mean, |buys| buys.commits * 100.0),
            buys.figure("calls for 100 of them", Unit::Mean, |buys| buys.calls * 100.0),
        ]);
    }
    Ok(figures)
}

async fn measure_buys(setting: &Setting, place: &ShopPaths, ask: Ask) -> Result<Buys, BenchError> {
    let shop = Shop::open_settled(place, ask.titles()).await?;
    let activity = shop.activity().await?;
    let usage = shop.usage()?;
    let outcome = load::run(&shop.origin(), ask, Load::Clients(CLIENTS), setting.purchase_span()).await?;
    let activity = shop.activity().await?.subtract(&activity, 1.0);
    let orders = float(outcome.audit.orders);
    Ok(Buys {
        per_second: load::all_answered(&outcome)?.per_second,
        bytes: (shop.usage()?.written_bytes - usage.written_bytes) / orders,
        commits: activity.commits.values().sum::<f64>() / orders,
        calls: activity.calls.values().sum::<f64>() / orders,
    })
}
