//! The cost of three copies of a list, compared with one: the same load for two shops.
//!
//! Each customer writes and reads its own list of ten books. With three replicas, the slower of the two fastest determines
//! the latency, all three write to the same disk, and a write reads first. A single replica is its own quorum. The goal
//! applies to arrivals at a constant rate. A few clients without pauses show the latency when requests don't wait for each
//! other.

use super::Setting;
use crate::error::BenchError;
use crate::figures::{Figure, Goal, Unit};
use crate::load::{self, Ask, Load};
use crate::shop::Shop;
use client::outcome::Latency;

/// Arrivals per second, which leave the machine idle for half of the time.
const RATE: u32 = 200;
/// Clients without pauses.
const CLIENTS: u32 = 4;
/// Maximum latency with a quorum, relative to a single replica.
const MAX_RATIO: f64 = 3.0;

/// Percentiles of one kind of request, with one value for each round.
#[derive(Default)]
struct Times {
    p50: Vec<f64>,
    p99: Vec<f64>,
}

impl Times {
    fn note(&mut self, latency: &Latency) {
        self.p50.push(load::ms(latency.p50));
        self.p99.push(load::ms(latency.p99));
    }
}

/// The results of one kind of load, for both shops.
#[derive(Default)]
struct LoadResults {
    three: [Times; 2],
    one: [Times; 2],
}

/// The kinds of requests.
const KINDS: [&str; 2] = ["read", "write"];

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let three = Shop::open_with(&setting.place, &["cartA", "cartB", "cartC"]).await?;
    let one = Shop::open_with(&setting.place, &["cartA"]).await?;
    let (mut arriving, mut without_pauses) = (LoadResults::default(), LoadResults::default());
    for round in setting.rounds() {
        for (load, results) in [(Load::Rate(RATE), &mut arriving), (Load::Clients(CLIENTS), &mut without_pauses)] {
            // The order alternates, so that neither shop is always measured after the other.
            let mut turns = [(&three, &mut results.three), (&one, &mut results.one)];
            turns.rotate_left(usize::from(round % 2 == 0));
            for (shop, times) in turns {
                measure_shop(shop, load, setting, times).await?;
            }
        }
    }
    three.close();
    one.close();
    let mut figures = arriving.figures(&format!("{RATE} arrivals a second"), Some(Goal::AtMost(MAX_RATIO)));
    figures.extend(without_pauses.figures(&format!("{CLIENTS} clients"), None));
    Ok(figures)
}

async fn measure_shop(shop: &Shop, load: Load, setting: &Setting, times: &mut [Times; 2]) -> Result<(), BenchError> {
    let outcome = load::run(&shop.origin(), Ask::Lists, load, setting.span).await?;
    for (kind, times) in KINDS.into_iter().zip(times) {
        times.note(load::latency(&outcome, kind)?);
    }
    Ok(())
}

impl LoadResults {
    /// Returns the figures. `goal` applies to the 99th percentiles.
    fn figures(self, load: &str, goal: Option<Goal>) -> Vec<Figure> {
        let sides = KINDS.into_iter().zip(self.three.into_iter().zip(self.one));
        let figures = sides.flat_map(|(kind, (three, one))| {
            let beside = |percentile: &str, three, one| {
                let what = format!("a list, {kind}, {load}, {percentile}");
                Figure::beside(what, Unit::Milliseconds, three, "one replica", one)
            };
            let tail = beside("p99", three.p99, one.p99);
            [beside("p50", three.p50, one.p50), Figure { goal, ..tail }]
        });
        figures.collect()
    }
}
