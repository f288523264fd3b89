//! Runs the load client against a server, and reads figures from the outcome.

use crate::error::BenchError;
use crate::shop::TITLES;
use crate::stats::float;
use derive_more::Display;
use load_client::outcome::{Outcome, Series};
use load_client::{Faults, Plan, Progress, Scenario};
use std::time::Duration;

pub(crate) use load_client::outcome::Load;

/// Length of the warm-up of each run.
const WARM_UP: Duration = Duration::from_secs(1);
/// The same seed in every run, so that customers behave the same.
const SEED: u64 = 1;
/// The title of all requests that use a single one.
const TITLE: u32 = 1;
/// The lookup of that title.
pub(crate) const LOOKUP_PATH: &str = "/lookup?id=1";

/// The requests of the customers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display)]
pub(crate) enum Ask {
    /// Buy one book.
    #[display("buys of one title")]
    OneTitle,
    /// Buy any of the shop's books.
    #[display("buys of 10,000 titles")]
    AnyTitle,
    /// Put any book into a new cart, and check out with an address.
    #[display("purchases through the cart")]
    Delivery,
    /// Search, look up and buy any of the shop's books, as the classic client does.
    #[display("searches, lookups and buys")]
    Mixed,
}

impl Ask {
    fn scenario(self) -> Scenario {
        match self {
            Self::OneTitle => Scenario::FlashSale,
            Self::AnyTitle => Scenario::LongTail,
            Self::Delivery => Scenario::Delivery,
            Self::Mixed => Scenario::Mixed,
        }
    }

    /// Returns how many titles the client must know.
    pub(crate) fn titles(self) -> u32 {
        match self {
            Self::OneTitle => 1,
            Self::AnyTitle | Self::Delivery | Self::Mixed => TITLES,
        }
    }
}

/// Runs the load against the server at `origin`: first for a warm-up, then for the measured time `span`.
pub(crate) async fn run(origin: &str, ask: Ask, load: Load, span: Duration) -> Result<Outcome, BenchError> {
    run_audited(&plan(origin, ask, load, span)).await
}

/// Runs the mixed load while replicas are killed.
pub(crate) async fn run_with(faults: Faults, origin: &str, load: Load, span: Duration) -> Result<Outcome, BenchError> {
    let plan = plan(origin, Ask::Mixed, load, span);
    run_audited(&Plan { scenario: Scenario::Failover, faults: Some(faults), ..plan }).await
}

fn plan(origin: &str, ask: Ask, load: Load, span: Duration) -> Plan {
    Plan {
        scenario: ask.scenario(),
        target: origin.to_owned(),
        load,
        warm_up: WARM_UP,
        span,
        seed: SEED,
        titles: ask.titles() as usize,
        title: Some(TITLE),
        topic: None,
        faults: None,
    }
}

/// Runs a plan. Fails if the audit fails, because figures of a shop that sold too much are worthless.
async fn run_audited(plan: &Plan) -> Result<Outcome, BenchError> {
    let outcome = load_client::run(plan, Progress::Silent, std::future::pending()).await;
    let outcome = outcome.map_err(|error| BenchError::new(error.to_string()))?;
    match outcome.audit.checks.iter().find(|check| !check.held) {
        Some(broken) => Err(BenchError::new(format!("failed check: {}: {}", broken.says, broken.detail))),
        None => Ok(outcome),
    }
}

/// Returns the first series of an outcome. Fails if there were no answers or if any request failed.
pub(crate) fn all_answered(outcome: &Outcome) -> Result<&Series, BenchError> {
    let Some(series) = outcome.series.first().filter(|series| series.answered > 0) else {
        return Err(BenchError::new(format!("no request was answered at {}", outcome.target)));
    };
    if failed(outcome) == 0 {
        return Ok(series);
    }
    let reason = series.failures.first().map_or("unknown reason", |(reason, _)| reason.as_str());
    Err(BenchError::new(format!("{} of {} requests failed: {reason}", series.failed, series.answered + series.failed)))
}

/// Returns the share of confirmed orders that two replicas had on disk when the buyer got the answer.
pub(crate) fn two_copies(outcome: &Outcome) -> f64 {
    float(outcome.audit.replicated) / float(outcome.audit.orders.max(1))
}

/// Returns the number of failed requests.
pub(crate) fn failed(outcome: &Outcome) -> u64 {
    outcome.series.iter().map(|series| series.failed).sum()
}

/// Returns the answers per second for all kinds of requests.
pub(crate) fn total_rate(outcome: &Outcome) -> f64 {
    outcome.series.iter().map(|series| series.per_second).sum()
}

/// Converts microseconds to milliseconds.
pub(crate) fn ms(microseconds: u64) -> f64 {
    float(microseconds) / 1000.0
}

/// Returns the nearest whole number of arrivals per second, at least 1.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the value is put between the bounds")]
pub(crate) fn rate(per_second: f64) -> u32 {
    per_second.round().clamp(1.0, 1e9) as u32
}
