//! The order tier: sells, stores and shows orders.
//!
//! The sale in a catalog's journal is the commit of an order. The pure crate `order-rules` decides. This crate has:
//!
//! - [`coordinator`], which executes a purchase, and [`catalogs`], the client of the catalog tier;
//! - [`packing`], [`events`], [`lapse`] and [`tasks`], which serve an order afterwards;
//! - [`roll_forward`], which finds orders whose customer got no answer;
//! - [`relist`], which fills the desk's lists again after a migration;
//! - [`closed_actors`], whose sales are refused, and [`full_disk`], which refuses purchases without room;
//! - [`http`], the endpoints; [`store`], the data; and [`transfer`], which copies them to another database.

mod catalogs;
mod cli;
mod closed_actors;
mod coordinator;
mod customer_copies;
mod events;
mod full_disk;
mod http;
mod lapse;
mod loader;
mod missing_customers;
mod packing;
mod relist;
mod roll_forward;
mod serve;
mod store;
mod tasks;
mod transfer;

pub use cli::{execute, run};
pub use loader::{LoadedOrders, OrderLoader};
pub use store::KIND;
pub use transfer::{CopiedOrders, copy_store};

/// Lists all operations of a replica of this tier.
pub fn endpoints() -> Vec<::serve::endpoint::Listed> {
    ::serve::endpoint::list("", &http::endpoints())
}
