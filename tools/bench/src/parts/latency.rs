//! The latency of a purchase at half of the maximum rate, compared with its minimum: disk writes and calls alone.

use super::Setting;
use crate::bare::{Bare, Captured};
use crate::error::BenchError;
use crate::figures::{Figure, Unit};
use crate::floor::{self, client};
use crate::load::{self, Ask, LOOKUP_PATH, Load};
use crate::shop::Shop;

/// Clients that reach the maximum rate.
const PEAK_CLIENTS: u32 = 256;

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let shop = Shop::open(&setting.place).await?;
    let captured = Captured::fetch(&client()?, &shop.origin(), LOOKUP_PATH).await?;
    let bare = Bare::start(&[captured]).await?;
    let (mut peaks, mut medians, mut tails) = (Vec::new(), Vec::new(), Vec::new());
    let (mut floors, mut floor_tails, mut writes, mut calls) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let mut single = Vec::new();
    for _ in setting.rounds() {
        let outcome = load::run(&shop.origin(), Ask::OneTitle, Load::Clients(1), setting.span).await?;
        single.push(load::ms(load::all_answered(&outcome)?.latency.p50));
        let outcome = load::run(&shop.origin(), Ask::OneTitle, Load::Clients(PEAK_CLIENTS), setting.span).await?;
        let peak = load::all_answered(&outcome)?.per_second;
        let floor = floor::measure(&setting.place.scratch, &bare, LOOKUP_PATH, setting.span / 2).await?;
        let half = Load::Rate(load::rate(peak / 2.0));
        let outcome = load::run(&shop.origin(), Ask::OneTitle, half, setting.span).await?;
        let latency = load::all_answered(&outcome)?.latency;
        peaks.push(peak);
        medians.push(load::ms(latency.p50));
        tails.push(load::ms(latency.p99));
        floors.push(floor.p50);
        floor_tails.push(floor.p99);
        writes.push(floor.write);
        calls.push(floor.call);
    }
    bare.stop().await?;
    shop.close();
    let wait = Unit::Milliseconds;
    let floor = "two synced writes and four calls";
    Ok(vec![
        Figure::beside("a buy of a single client, p50", wait, single, floor, floors.clone()),
        Figure::alone("peak of buys, 256 clients", Unit::PerSecond, peaks),
        Figure::beside("a buy at half of the peak, p50", wait, medians, floor, floors),
        Figure::beside("a buy at half of the peak, p99", wait, tails, floor, floor_tails),
        Figure::alone("one write of 4 KiB with its sync, p50", wait, writes),
        Figure::alone("one call to the bare handler, p50", wait, calls),
    ])
}
