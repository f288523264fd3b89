//! The cost of three copies of a list, compared with one: the same load for two shops.
//!
//! Each customer writes and reads its own list of ten books. With three replicas, the slower of the two fastest determines
//! the latency, all three write to the same disk, and a write reads first. A single replica is its own quorum.

use super::Setting;
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::load::{self, Ask, Load};
use crate::shop::Shop;
use load_client::outcome::Latency;

/// Arrivals per second, which leave the machine idle for half of the time.
const RATE: u32 = 200;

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

const KINDS: [&str; 2] = ["read", "write"];

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let three = Shop::open_with(&setting.place, &["cartA", "cartB", "cartC"]).await?;
    let one = Shop::open_with(&setting.place, &["cartA"]).await?;
    let mut times_of_three: [Times; 2] = Default::default();
    let mut times_of_one: [Times; 2] = Default::default();
    for round in setting.rounds() {
        // The order alternates, so that neither shop is always measured after the other.
        let mut turns = [(&three, &mut times_of_three), (&one, &mut times_of_one)];
        turns.rotate_left(usize::from(round % 2 == 0));
        for (shop, times) in turns {
            let outcome = load::run(&shop.origin(), Ask::Lists, Load::Rate(RATE), setting.span).await?;
            for (kind, times) in KINDS.into_iter().zip(times) {
                times.note(load::latency(&outcome, kind)?);
            }
        }
    }
    three.close();
    one.close();
    let mut figures = Vec::new();
    for (kind, (three, one)) in KINDS.into_iter().zip(times_of_three.into_iter().zip(times_of_one)) {
        for (percentile, three, one) in [("p50", three.p50, one.p50), ("p99", three.p99, one.p99)] {
            figures.push(Figure::beside(
                format!("a list, {kind}, {percentile}"),
                Unit::Milliseconds,
                three,
                "one replica",
                one,
            ));
        }
    }
    Ok(figures)
}
