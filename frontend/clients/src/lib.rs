//! Clients of the catalog, order and cart tiers, and the cache of what catalogs answered.

pub mod cache;
pub mod catalogs;
pub mod objects;
pub mod orders;
pub mod replicas;

use cache::Cache;
use catalogs::Catalogs;
use objects::Objects;
use orders::Orders;
use std::sync::Arc;

/// The clients of all tiers. Clones share them.
#[derive(Clone)]
pub struct Clients {
    pub cache: Arc<Cache>,
    pub catalogs: Arc<Catalogs>,
    pub orders: Arc<Orders>,
    /// The cart tier.
    pub objects: Objects,
}
