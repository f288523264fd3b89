//! Cached lookups and searches: the shop's frontend, compared with a bare handler.

use super::Setting;
use crate::bare::{Bare, Captured};
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::floor::client;
use crate::load::{self, Ask, Load};
use crate::shop::Shop;

const CLIENTS: u32 = 16;

#[derive(Default)]
struct Results {
    rates: Vec<f64>,
    latencies: Vec<f64>,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let shop = Shop::open(&setting.place).await?;
    shop.wait_for_search().await?;
    let http = client()?;
    let mut answers = Vec::new();
    for path in [Ask::Lookup.path(), Ask::Search.path(), load::LISTING.to_owned()] {
        answers.push(Captured::fetch(&http, &shop.origin(), &path).await?);
    }
    let bare = Bare::start(&answers).await?;
    let mut figures = Vec::new();
    for ask in [Ask::Lookup, Ask::Search] {
        let (mut ours, mut theirs) = (Results::default(), Results::default());
        for _ in setting.rounds() {
            theirs.measure_load(bare.origin(), ask, setting).await?;
            ours.measure_load(&shop.origin(), ask, setting).await?;
        }
        let name = "bare handler";
        figures.push(Figure::beside(format!("{ask}, answers"), Unit::PerSecond, ours.rates, name, theirs.rates));
        figures.push(Figure::beside(format!("{ask}, p99"), Unit::Milliseconds, ours.latencies, name, theirs.latencies));
    }
    bare.stop().await?;
    shop.close();
    Ok(figures)
}

impl Results {
    async fn measure_load(&mut self, origin: &str, ask: Ask, setting: &Setting) -> Result<(), BenchError> {
        let outcome = load::run(origin, ask, Load::Clients(CLIENTS), setting.span).await?;
        let series = load::all_answered(&outcome)?;
        self.rates.push(series.per_second);
        self.latencies.push(load::ms(series.latency.p99));
        Ok(())
    }
}
