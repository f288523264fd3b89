//! Two experiments: the benefit of the frontend's cache, and the effect of a purchase on it.
//!
//! Each client uses its own titles, so that no client warms the cache for another. Whether an answer came from the cache is
//! read from the frontend's `X-Served-By` header.

use crate::drive::{RunContext, Visitor};
use crate::outcome::{Finding, Series};
use crate::plan::Scenario;
use crate::question::Question;
use crate::title_picker::Title;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;

/// Time after which the frontend no longer answers from its cache: a little more than `TTL` in
/// `frontend/tier-clients/src/cache/freshness.rs`.
const CACHE_LIFETIME: Duration = Duration::from_secs(2);
/// Maximum titles of one client in a round.
const MAX_TITLES_PER_ROUND: usize = 100;

/// The names of the measured series.
mod phase {
    pub(super) const LOOKUP_COLD: &str = "lookup, cold";
    pub(super) const LOOKUP_WARM: &str = "lookup, warm";
    pub(super) const SEARCH_COLD: &str = "search, cold";
    pub(super) const SEARCH_WARM: &str = "search, warm";
    pub(super) const BUY: &str = "buy";
    pub(super) const LOOKUP_AFTER: &str = "lookup, after a buy";
    pub(super) const LOOKUP_AFTER_COLD: &str = "lookup, after a buy, passed on";
    pub(super) const SEARCH_AFTER: &str = "search, after a buy";
    pub(super) const SEARCH_AFTER_COLD: &str = "search, after a buy, passed on";
}

/// Runs the experiment with a number of clients until the run is over.
pub(crate) async fn goes(run_context: &Arc<RunContext>, scenario: Scenario, clients: u32) {
    let mut customers = JoinSet::new();
    for number in 0..clients {
        let (run_context, mut visitor) = (Arc::clone(run_context), run_context.visitor());
        customers.spawn(async move {
            let titles = run_context.title_picker.titles();
            let mine = titles.iter().skip(number as usize).step_by(clients as usize);
            let mut mine = mine.cycle();
            while !run_context.is_over() {
                let round: Vec<&Title> = mine.by_ref().take(MAX_TITLES_PER_ROUND.min(titles.len())).collect();
                if round.is_empty() {
                    // There are fewer titles than clients.
                    return;
                }
                match scenario {
                    Scenario::Invalidation => measure_invalidation(&run_context, &mut visitor, &round).await,
                    _ => measure_cache(&run_context, &mut visitor, &round).await,
                }
            }
        });
    }
    customers.join_all().await;
}

/// Waits until the cache has expired, then requests each title twice.
async fn measure_cache(run_context: &RunContext, visitor: &mut Visitor, titles: &[&Title]) {
    let wait = CACHE_LIFETIME.min(run_context.ends.saturating_duration_since(Instant::now()));
    tokio::time::sleep(wait).await;
    for title in titles {
        for _ in 0..2 {
            let [cold, warm] = [phase::LOOKUP_COLD, phase::LOOKUP_WARM];
            measure_request(run_context, visitor, &Question::Lookup(title.id), cold, warm).await;
        }
    }
    let mut topics: Vec<_> = titles.iter().filter_map(|title| title.topic.clone()).collect();
    topics.sort_unstable();
    topics.dedup();
    for topic in topics {
        for _ in 0..2 {
            let [cold, warm] = [phase::SEARCH_COLD, phase::SEARCH_WARM];
            measure_request(run_context, visitor, &Question::Search(topic.clone()), cold, warm).await;
        }
    }
}

/// Warms the cache with each title and its topic, buys it, and requests both again.
async fn measure_invalidation(run_context: &RunContext, visitor: &mut Visitor, titles: &[&Title]) {
    for title in titles {
        let lookup = Question::Lookup(title.id);
        let search = title.topic.clone().map(Question::Search);
        for _ in 0..2 {
            measure_request(run_context, visitor, &lookup, phase::LOOKUP_COLD, phase::LOOKUP_WARM).await;
            if let Some(search) = &search {
                measure_request(run_context, visitor, search, phase::SEARCH_COLD, phase::SEARCH_WARM).await;
            }
        }
        let buy = visitor.customer.buy(title.id);
        measure_request(run_context, visitor, &buy, phase::BUY, phase::BUY).await;
        measure_request(run_context, visitor, &lookup, phase::LOOKUP_AFTER_COLD, phase::LOOKUP_AFTER).await;
        if let Some(search) = &search {
            measure_request(run_context, visitor, search, phase::SEARCH_AFTER_COLD, phase::SEARCH_AFTER).await;
        }
    }
}

/// Sends a request, and counts the answer as a cache hit or miss.
async fn measure_request(
    run_context: &RunContext,
    visitor: &mut Visitor,
    question: &Question,
    passed_on: &'static str,
    hit: &'static str,
) {
    if run_context.is_over() {
        return;
    }
    let due = Instant::now();
    let answer = run_context.ask(&mut visitor.connection, question).await;
    if due >= run_context.starts {
        run_context.count(if answer.cached { hit } else { passed_on }, due, &answer);
    }
}

/// Returns the results of the experiment, as far as both sides of a comparison have answers.
pub(crate) fn findings(series: &[Series]) -> Vec<Finding> {
    let compared = [
        ("latency of a cache miss, relative to a hit (lookup, p50)", phase::LOOKUP_COLD, phase::LOOKUP_WARM),
        ("latency of a cache miss, relative to a hit (search, p50)", phase::SEARCH_COLD, phase::SEARCH_WARM),
        ("latency just after a purchase, relative to before (lookup, p50)", phase::LOOKUP_AFTER, phase::LOOKUP_WARM),
        ("latency just after a purchase, relative to before (search, p50)", phase::SEARCH_AFTER, phase::SEARCH_WARM),
    ];
    let p50 = |name: &str| {
        let found = series.iter().find(|series| series.name == name && series.answered > 0);
        found.map(|series| crate::report::words::float(series.latency.p50.max(1)))
    };
    let ratio = |(says, one, other): (&str, &str, &str)| {
        Some(Finding { says: says.to_owned(), ratio: p50(one)? / p50(other)? })
    };
    compared.into_iter().filter_map(ratio).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outcome::Latency;

    fn series(name: &str, answered: u64, p50: u64) -> Series {
        Series {
            name: name.to_owned(),
            answered,
            failed: 0,
            per_second: 0.0,
            latency: Latency { p50, ..Latency::default() },
            histogram: Vec::new(),
            failures: Vec::new(),
        }
    }

    #[test]
    fn a_finding_sets_two_phases_against_each_other_where_both_were_seen() {
        let seen = [
            series(phase::LOOKUP_COLD, 5, 900),
            series(phase::LOOKUP_WARM, 5, 300),
            series(phase::SEARCH_COLD, 5, 900),
            series(phase::SEARCH_WARM, 0, 0),
        ];
        let found = findings(&seen);
        assert_eq!(found.len(), 1);
        assert!(
            found[0].says.contains("cache miss, relative to a hit (lookup") && (found[0].ratio - 3.0).abs() < 1e-9,
            "{found:?}"
        );
    }
}
