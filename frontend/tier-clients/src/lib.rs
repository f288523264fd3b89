//! Clients of the catalog, order and cart tiers, and the cache of what catalogs answered.

pub mod cache;
pub mod catalogs;
mod counter;
mod failure_log;
pub mod objects;
pub mod orders;
pub mod replicas;
mod round_robin;
pub mod serving_replica;

use cache::Cache;
use cache::freshness::FRESH;
use catalogs::Catalogs;
use objects::Objects;
use orders::Orders;
use std::collections::BTreeSet;
use std::sync::Arc;
use wire::readiness::JournalDetail;

/// The clients of all tiers. Clones share them.
#[derive(Clone)]
pub struct Clients {
    pub cache: Arc<Cache>,
    pub catalogs: Arc<Catalogs>,
    pub orders: Arc<Orders>,
    /// The cart tier.
    pub objects: Objects,
}

impl Clients {
    /// Clears the cache whenever a catalog reports another retired actor. The cache may have entries that this actor has lost, and
    /// no merge takes those back: it would show too few or too many copies for as long as the book is read.
    pub async fn follow_retirements(self) {
        let mut retired = BTreeSet::new();
        loop {
            tokio::time::sleep(FRESH).await;
            let before = retired.len();
            retired.extend(
                self.catalogs.fleet().view().iter().flat_map(|seen| JournalDetail::from_json(&seen.detail).retired),
            );
            if retired.len() > before {
                self.cache.clear();
            }
        }
    }
}
