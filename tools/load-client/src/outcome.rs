//! The outcome of a run: all data of the table, the JSON file and the page.
//!
//! Durations are in microseconds, times in seconds since the run began. This module only defines types, and the names of the checks.

use serde::{Deserialize, Serialize};

/// The check that no two purchases got the same order.
pub const UNIQUE_ORDERS: &str = "every purchase has its own order";
/// The check that sales did not exceed the stock.
pub const NOT_OVERSOLD: &str = "no title sold more units than it had in stock";
/// The check that sold units are no longer in stock.
pub const STOCK_DECREASED: &str = "the stock decreased by every unit sold";
/// The check that a repeated idempotency key leads to the same order.
pub const SAME_ORDER_AGAIN: &str = "a repeated purchase returns the same order";

/// The outcome of one run of a scenario.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// The scenario's name, as on the command line.
    pub scenario: String,
    /// The URL of the shop.
    pub target: String,
    pub load: Load,
    /// The seed of all random choices.
    pub seed: u64,
    /// When the run began, in Unix milliseconds.
    pub began_ms: u64,
    /// Length of the measurement in seconds, without the warm-up before it and the audit after it.
    pub seconds: f64,
    /// Results by kind of request, in the order of the first requests.
    pub series: Vec<Series>,
    /// Results of each second, for all kinds together.
    pub timeline: Vec<Second>,
    /// The faults during the run.
    pub faults: Vec<Fault>,
    /// The results of an experiment: ratios of figures of this run.
    pub findings: Vec<Finding>,
    /// The audit of the purchases.
    pub audit: Audit,
}

/// The way in which requests are generated.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Load {
    /// Closed loop: number of clients, each of which sends its next request after the answer.
    Clients(u32),
    /// Open loop: arrivals a second, independent of the answers. Latency counts from the planned start.
    Rate(u32),
}

/// The results of one kind of request.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Series {
    /// The kind: `lookup`, `search`, `buy`, or a phase of an experiment such as `lookup, cold`.
    pub name: String,
    /// Requests with a valid answer, including "sold out".
    pub answered: u64,
    /// Failed requests: no answer, an invalid answer, or an unexpected refusal.
    pub failed: u64,
    /// Answers a second.
    pub per_second: f64,
    /// The latency of the answers.
    pub latency: Latency,
    /// The non-empty buckets of the latency histogram, ascending.
    pub histogram: Vec<Bucket>,
    /// The most frequent reasons for failures, with their counts, in descending order.
    pub failures: Vec<(String, u64)>,
}

/// Percentiles, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Latency {
    pub mean: f64,
    pub p50: u64,
    /// The 90th percentile.
    pub p90: u64,
    /// The 99th percentile.
    pub p99: u64,
    /// The 99.9th percentile.
    pub p999: u64,
    pub max: u64,
}

/// A bucket of a histogram: the answers that took longer than the bucket before, and at most `upto` microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bucket {
    /// The upper bound, in microseconds.
    pub upto: u64,
    /// Number of answers.
    pub count: u64,
}

/// The results of one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Second {
    /// The number of the second; the first is 0.
    pub at: u32,
    pub answered: u64,
    /// Requests that failed in this second.
    pub failed: u64,
    /// Median latency, in microseconds.
    pub p50: u64,
    /// 99th percentile.
    pub p99: u64,
    pub max: u64,
}

/// A fault, or the recovery from it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Fault {
    /// Seconds since the run began.
    pub at: f64,
    /// The event: `catalogA killed`, `catalogA back`.
    pub what: String,
}

/// A ratio of two figures.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    /// What the ratio compares: `latency of a cache miss, relative to a hit (lookup, p50)`.
    pub says: String,
    pub ratio: f64,
}

/// The audit of the purchases of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Audit {
    /// Orders that the shop confirmed.
    pub orders: u64,
    pub units: u64,
    /// Number of these orders that more than one replica had on disk when they were confirmed.
    pub replicated: u64,
    /// Purchases without a definite answer, even after a repeated request with the same key.
    pub unsure: u64,
    /// The promises that were checked.
    pub checks: Vec<Check>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    /// The promise as a sentence, such as [`NOT_OVERSOLD`].
    pub says: String,
    /// Whether the promise held.
    pub held: bool,
    /// Examples that break it, or how much data was checked.
    pub detail: String,
}

impl Audit {
    /// Whether every promise held.
    pub fn holds(&self) -> bool {
        self.checks.iter().all(|check| check.held)
    }
}
