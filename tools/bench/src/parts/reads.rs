//! Cached lookups and searches: the shop's frontend, compared with a bare handler.
//!
//! The rate is measured with clients without pauses. The latency is measured in the same run, and again with a quarter of
//! the arrivals that the handler can answer. With both processors busy, the tail is the time in which the system runs
//! another thread, such as that of the client.

use super::Setting;
use crate::bare::{Bare, Captured};
use crate::error::BenchError;
use crate::figures::{Figure, Goal, Unit};
use crate::floor::client;
use crate::load::{self, Ask, Load};
use crate::shop::Shop;

const CLIENTS: u32 = 16;

#[derive(Default)]
struct Results {
    rates: Vec<f64>,
    latencies: Vec<f64>,
    quarter_load_latencies: Vec<f64>,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let shop = Shop::open(&setting.place).await?;
    let http = client()?;
    let mut answers = Vec::new();
    for path in [Ask::Lookup.path(), Ask::Search.path(), load::LISTING.to_owned()] {
        answers.push(Captured::fetch(&http, &shop.origin(), &path).await?);
    }
    let bare = Bare::start(&answers).await?;
    let mut figures = Vec::new();
    for ask in [Ask::Lookup, Ask::Search] {
        let (mut ours, mut theirs) = (Results::default(), Results::default());
        // Warms both up, and finds the rate that the handler can answer.
        ours.measure_load(&shop.origin(), ask, setting).await?;
        theirs.measure_load(bare.origin(), ask, setting).await?;
        let calm = Load::Rate(load::rate(theirs.rates.iter().sum::<f64>() / 4.0));
        (ours, theirs) = (Results::default(), Results::default());
        for _ in setting.rounds() {
            theirs.measure_load(bare.origin(), ask, setting).await?;
            ours.measure_load(&shop.origin(), ask, setting).await?;
            theirs.quarter_load_latencies.push(p99(bare.origin(), ask, calm, setting).await?);
            ours.quarter_load_latencies.push(p99(&shop.origin(), ask, calm, setting).await?);
        }
        let (rate, wait) = (format!("{ask}, answers"), format!("{ask}, p99"));
        let calmly = format!("{ask}, p99 at a quarter of that rate");
        let name = "bare handler";
        figures.push(Figure::beside(rate, Unit::PerSecond, ours.rates, name, theirs.rates).aims(Goal::AtLeast(0.95)));
        figures.push(
            Figure::beside(wait, Unit::Milliseconds, ours.latencies, name, theirs.latencies).aims(Goal::AtMost(1.2)),
        );
        let calm = Figure::beside(
            calmly,
            Unit::Milliseconds,
            ours.quarter_load_latencies,
            name,
            theirs.quarter_load_latencies,
        );
        figures.push(calm.aims(Goal::AtMost(1.2)));
    }
    bare.stop().await?;
    shop.close();
    Ok(figures)
}

async fn p99(origin: &str, ask: Ask, load: Load, setting: &Setting) -> Result<f64, BenchError> {
    let outcome = load::run(origin, ask, load, setting.span).await?;
    load::all_answered(&outcome).map(|series| load::ms(series.latency.p99))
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
