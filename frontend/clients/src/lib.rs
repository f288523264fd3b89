//! Clients of the catalog, order and cart tiers, and the cache of what catalogs answered.

pub mod cache;
pub mod catalogs;
pub mod objects;
pub mod orders;
pub mod replicas;
