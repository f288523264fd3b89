//! The cost of a lookup that misses the frontend's cache, and of the first one after a purchase.

use super::Setting;
use crate::bare::{Bare, Captured};
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::floor::{self, client};
use crate::load::LOOKUP_PATH;
use crate::shop::{Shop, TITLES};
use crate::stats::percentile;
use std::time::Instant;

/// Titles that are looked up in a round. The first lookup of each is a miss.
const TITLES_PER_ROUND: u32 = 500;

/// Measures the lookup of a book that is not cached, then a hit, then a lookup after a purchase.
pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let http = client()?;
    let shop = Shop::open(&setting.place).await?;
    let captured = Captured::fetch(&http, &shop.origin(), LOOKUP_PATH).await?;
    let bare = Bare::start(&[captured]).await?;
    let (mut cold, mut bought, mut hits, mut calls) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    // Each round uses its own titles. The captured one is in none of them.
    for round in setting.rounds() {
        let (mut miss, mut hit, mut after) = (Vec::new(), Vec::new(), Vec::new());
        for id in (0..TITLES_PER_ROUND).map(|step| round * TITLES_PER_ROUND + step).filter(|id| *id <= TITLES) {
            let url = format!("{}/lookup?id={id}", shop.origin());
            miss.push(get(&http, &url).await?);
            hit.push(get(&http, &url).await?);
            let buy = http.post(format!("{}/buy?id={id}", shop.origin())).send().await.during("buying a book")?;
            buy.error_for_status().during("buying a book")?;
            after.push(get(&http, &url).await?);
        }
        let call = floor::measure(&setting.place.scratch, &bare, LOOKUP_PATH, setting.span / 4).await?.call;
        let p50 = |values: &[f64]| {
            let missing = || BenchError::new("the shop has too few titles for this many rounds: use fewer rounds");
            percentile(values, 50).ok_or_else(missing)
        };
        let hit = p50(&hit)?;
        cold.push(p50(&miss)? - hit);
        bought.push(p50(&after)? - hit);
        hits.push(hit);
        calls.push(call);
    }
    bare.stop().await?;
    shop.close();
    let name = "one call to the bare handler";
    Ok(vec![
        Figure::beside("a lookup after a buy less a hit, p50", Unit::Milliseconds, bought, name, calls.clone()),
        Figure::beside("a cache miss less a hit, p50", Unit::Milliseconds, cold, name, calls.clone()),
        Figure::beside("a hit, p50", Unit::Milliseconds, hits, name, calls),
    ])
}

/// Sends a request, and returns its latency in milliseconds.
async fn get(http: &reqwest::Client, url: &str) -> Result<f64, BenchError> {
    let began = Instant::now();
    let answer = http.get(url).send().await.during("looking up a book")?.error_for_status();
    answer.during("looking up a book")?.bytes().await.during("looking up a book")?;
    Ok(began.elapsed().as_secs_f64() * 1000.0)
}
