//! The parts of the benchmark.

mod backup;
mod baseline;
mod cache;
mod carts;
mod checkout;
mod checkout_shared;
mod checkout_writes;
mod connections;
mod desk;
mod failover;
mod growth;
mod home;
mod idle;
mod imports;
mod latency;
mod lists;
#[cfg(target_os = "linux")]
mod machines;
mod million;
mod month;
mod offsite_copy;
mod outbox;
mod reads;
mod sale;
mod searches;
mod shared;
mod special_orders;
mod storage;
mod till;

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
    /// Cached lookups and searches, compared with a bare handler that returns the same bytes
    Reads,
    /// Lookups over 4,096 connections, compared with 16, and the memory of the frontend
    Connections,
    /// Purchases of one title and of any of 10,000, compared with PostgreSQL with a synchronous standby
    Sale,
    /// Purchases of a shop that keeps its data in PostgreSQL, compared with one transaction for each sale there
    Shared,
    /// Latency of a purchase at half load, compared with its disk writes and calls alone
    Latency,
    /// Cost of a cache miss, and of the first lookup after a purchase
    Cache,
    /// Failed requests while replicas are killed under load, and the time in which a replica catches up
    Failover,
    /// Lists on three cart replicas with a quorum, compared with a single one
    Carts,
    /// Purchases through the cart, with an address and a mail: calls, commits, latency and rate, compared with the baseline
    Checkout,
    /// The rate of these purchases with PostgreSQL, compared with the baseline
    CheckoutShared,
    /// The bytes and the processor time of such a purchase after 10,000 others, compared with the baseline
    CheckoutWrites,
    /// Purchases while the off-site copy is sent, compared with a shop without one. Needs minio
    Offsite,
    /// The time from the last of 18,000 such purchases to the last mail
    Outbox,
    /// The bytes of a shipped order at an order replica, compared with the baseline
    Storage,
    /// Cached lookups and anonymous purchases, compared with the baseline. Needs --baseline
    Baseline,
    /// The home page with five rows of books, compared with the baseline
    Home,
    /// Calls, processor time and memory of a shop without visitors, compared with the baseline
    Idle,
    /// A shop on three machines, compared with one on a single machine. Needs root, for network namespaces
    #[cfg(target_os = "linux")]
    Machines,
    /// A million titles: import, start and memory of a catalog, and searches compared with the index alone
    Million,
    /// The import of a million titles, compared with the baseline, and the check of a long price list
    Imports,
    /// Searches and pages in a million titles, compared with the baseline, and an author with 5,000 books beside one with 50
    Searches,
    /// A wholesaler's list of a million titles, compared with the baseline, and a file of 1,000 changes to it
    Lists,
    /// A wholesaler's million titles beside 5,000 on the shelf, and "Books to buy" with ten times the waiting lines
    SpecialOrders,
    /// Time and memory of the tax adviser's download, compared with a tenth of the documents
    Month,
    /// The import of 20,000 lines from a till, compared with a tenth of them
    Till,
    /// Today, lists and searches at the desk after 200,000 orders, compared with a new shop. Needs libfaketime
    Desk,
    /// Time and memory of backup and restore of the same two shops
    Backup,
    /// The off-site copy of one more order in the same two shops. Needs minio
    Increment,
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
        Name::Reads => reads::measure(setting).await,
        Name::Connections => connections::measure(setting).await,
        Name::Sale => sale::measure(setting).await,
        Name::Shared => shared::measure(setting).await,
        Name::Latency => latency::measure(setting).await,
        Name::Cache => cache::measure(setting).await,
        Name::Failover => failover::measure(setting).await,
        Name::Carts => carts::measure(setting).await,
        Name::Checkout => checkout::measure(setting).await,
        Name::CheckoutShared => checkout_shared::measure(setting).await,
        Name::Offsite => offsite_copy::measure_purchases(setting).await,
        Name::Outbox => outbox::measure(setting).await,
        Name::Storage => storage::measure(setting).await,
        Name::Home => home::measure(setting).await,
        Name::CheckoutWrites => checkout_writes::measure(setting).await,
        Name::Idle => idle::measure(setting).await,
        Name::Baseline => baseline::measure(setting).await,
        #[cfg(target_os = "linux")]
        Name::Machines => machines::measure(setting).await,
        Name::Imports => imports::measure(setting).await,
        Name::Searches => searches::measure(setting).await,
        Name::Lists => lists::measure(setting).await,
        Name::SpecialOrders => special_orders::measure(setting).await,
        Name::Till => till::measure(setting).await,
        Name::Month => month::measure(setting).await,
        Name::Million => million::measure(setting).await,
        Name::Desk => desk::measure(setting, shop_pair.get(setting).await?).await,
        Name::Backup => backup::measure(setting, shop_pair.get(setting).await?).await,
        Name::Increment => offsite_copy::measure_increment(setting, shop_pair.get(setting).await?).await,
        Name::Growth => growth::measure(setting, shop_pair.get(setting).await?).await,
    }
}
