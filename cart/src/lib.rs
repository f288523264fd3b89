//! The cart tier: carts, lists and accounts, on replicas without a leader.
//!
//! The pure crates decide: `crdt` merges two states of an object, and `quorum` counts answers. Frontends ask the replicas of a
//! key themselves. This crate has [`machine`], the batches; [`store`], the data; [`layout_status`], which layouts the replica
//! knows and whether it has all data for them; [`digests`], which replicas compare; [`heal`], which makes replicas equal again;
//! [`http`], the endpoints; [`transfer`], which copies the data to another database; and [`cli`], the commands.

mod cli;
mod digests;
mod heal;
mod http;
mod layout_status;
mod loader;
mod machine;
mod serve;
mod store;
mod transfer;

pub use cli::{execute, run};
pub use loader::CartLoader;
pub use store::KIND;
pub use transfer::copy_store;

/// Lists all operations of a replica of this tier.
pub fn endpoints() -> Vec<::serve::endpoint::Listed> {
    ::serve::endpoint::list("", &http::endpoints())
}
