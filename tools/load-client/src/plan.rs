//! The parameters of a run, parsed and validated.

use crate::outcome::Load;
use clap::ValueEnum;
use std::ffi::OsString;
use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

/// What the customers do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Scenario {
    /// All customers look up one title
    Lookup,
    /// All customers search one topic
    Search,
    /// 90 % lookups, 10 % searches; titles follow Zipf's law
    Browse,
    /// Search a topic, look up one of its titles, buy it; titles follow Zipf's law
    Mixed,
    /// Experiment: compare lookups and searches that the frontend's cache answers with those that it passes on
    HitMiss,
    /// Experiment: compare lookups and searches before and just after a purchase changed the cached data
    Invalidation,
    /// All customers buy one title
    FlashSale,
    /// All customers buy, each title with the same probability
    LongTail,
    /// New guests put any title into a cart and check out; both requests count as one purchase
    Checkout,
    /// Like `checkout`, with a name, an address in Germany and payment by invoice; emails go to example.org
    Delivery,
    /// The mixed load while replicas are killed
    Failover,
    /// Each customer writes a list of ten books, reads it, and repeats this
    Lists,
}

impl Scenario {
    /// Whether it is an experiment, which generates its own load.
    pub(crate) fn is_experiment(self) -> bool {
        matches!(self, Self::HitMiss | Self::Invalidation)
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.to_possible_value();
        to.write_str(name.as_ref().map_or("", |name| name.get_name()))
    }
}

/// The plan of one run.
#[derive(Clone, Debug)]
pub struct Plan {
    /// What the customers do.
    pub scenario: Scenario,
    /// The URL of the shop without a slash at the end: `http://127.0.0.1:8010`.
    pub target: String,
    /// The load. An experiment accepts only a number of clients.
    pub load: Load,
    /// Length of the warm-up, which is not measured.
    pub warm_up: Duration,
    /// Length of the measurement.
    pub span: Duration,
    /// The seed of all random choices.
    pub seed: u64,
    /// Maximum number of titles in use, the first of the shop.
    pub titles: usize,
    /// The title of [`Scenario::Lookup`] and [`Scenario::FlashSale`]; by default the one with the most units.
    pub title: Option<u32>,
    /// The topic of [`Scenario::Search`]; by default that of the title.
    pub topic: Option<String>,
    /// The faults of [`Scenario::Failover`].
    pub faults: Option<Faults>,
}

/// The replicas that are killed during a run.
#[derive(Clone, Debug)]
pub struct Faults {
    /// The script that runs the shop.
    pub runme: PathBuf,
    /// Variables that are added to the script's environment: `ENV_CFG` and `DATA_DIR` for a shop other than the default
    /// one.
    pub environment: Vec<(String, OsString)>,
    /// The replicas to kill one after the other, spread evenly over the run.
    pub victims: Vec<String>,
}
