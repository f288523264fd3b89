//! The parts of the benchmark.

mod backup;
mod cache;
mod checkout;
mod desk;
mod failover;
mod growth;
mod idle;
mod latency;
mod million;
mod sale;
mod searches;
mod storage;

use crate::error::BenchError;
use crate::figures::Figure;
use crate::postgres::Install;
use crate::shop::ShopPaths;
use crate::shop_pair::LazyShopPair;
use crate::sizes::Sizes;
use clap::ValueEnum;
use std::fmt;
use std::time::Duration;

/// A part of the benchmark. The parts run in this order: those that share two shops come last, so that these run beside no
/// other part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Name {
    /// Purchases of one title and of any of 10,000, compared with PostgreSQL with a synchronous standby
    Sale,
    /// Latency of a purchase at half load, compared with its disk writes and calls alone
    Latency,
    /// Cost of a cache miss, and of the first lookup after a purchase
    Cache,
    /// Failed requests while replicas are killed under load, and the time in which a replica catches up
    Failover,
    /// Purchases through the cart, with an address and a mail: calls, commits, latency and rate, compared with the baseline
    Checkout,
    /// The bytes of a shipped order at an order replica, compared with the baseline
    Storage,
    /// Calls, processor time and memory of a shop without visitors, compared with the baseline
    Idle,
    /// A million titles: import, start and memory of a catalog, and searches compared with the index alone
    Million,
    /// Searches and pages in a million titles, compared with the baseline, and an author with 5,000 books beside one with 50
    Searches,
    /// Today, lists and searches at the desk after 200,000 orders, compared with a new shop. Needs libfaketime
    Desk,
    /// Time and memory of backup and restore of the same two shops
    Backup,
    /// A month's reports, a restart and purchases in the same two shops
    Growth,
}

impl fmt::Display for Name {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.to_possible_value();
        to.write_str(name.as_ref().map_or("", |name| name.get_name()))
    }
}

/// The settings of all parts.
#[derive(Clone, Debug)]
pub(crate) struct Setting {
    /// The shop's program and the directory for data.
    pub(crate) place: ShopPaths,
    /// The same with the program of another build, if there is one to compare with.
    pub(crate) baseline: Option<ShopPaths>,
    pub(crate) rounds: u32,
    /// Length of each measurement.
    pub(crate) span: Duration,
    /// The amounts of data.
    pub(crate) sizes: Sizes,
    /// The installed PostgreSQL, if there is one.
    pub(crate) postgres: Option<Install>,
}

impl Setting {
    /// Returns the length of a measurement of purchases. It has to span several turns of the outbox.
    pub(crate) fn purchase_span(&self) -> Duration {
        self.span * 2
    }

    /// Returns the numbers of the rounds, and prints each to stderr when it begins.
    pub(crate) fn rounds(&self) -> impl Iterator<Item = u32> + use<> {
        let rounds = self.rounds;
        (1..=rounds).inspect(move |round| eprintln!("  round {round} of {rounds}"))
    }
}

/// Measures one part.
pub(crate) async fn measure(
    name: Name,
    setting: &Setting,
    shop_pair: &LazyShopPair,
) -> Result<Vec<Figure>, BenchError> {
    match name {
        Name::Sale => sale::measure(setting).await,
        Name::Latency => latency::measure(setting).await,
        Name::Cache => cache::measure(setting).await,
        Name::Failover => failover::measure(setting).await,
        Name::Checkout => checkout::measure(setting).await,
        Name::Storage => storage::measure(setting).await,
        Name::Idle => idle::measure(setting).await,
        Name::Searches => searches::measure(setting).await,
        Name::Million => million::measure(setting).await,
        Name::Desk => desk::measure(setting, shop_pair.get(setting).await?).await,
        Name::Backup => backup::measure(setting, shop_pair.get(setting).await?).await,
        Name::Growth => growth::measure(setting, shop_pair.get(setting).await?).await,
    }
}
