//! Random simulations of a whole shop: catalogs, order replicas, frontends and customers, with a virtual clock.
//!
//! All decisions are made by the product's crates: `journal`, `stock`, `order-rules` and `placement`. The rest is simulated:
//! messages that are lost, duplicated, late or cut off in one direction; processes that die at any point of a commit; disks
//! that are full, lost or restored from an older copy; wrong clocks; a third catalog that joins; and actors that are
//! retired.
//!
//! The same seed always gives the same steps.

mod auditor;
mod catalog;
mod customer;
mod executor;
mod fate;
mod frontend;
mod life;
mod many;
mod network;
mod order;
mod replica;
mod waiting;
mod world;

pub use life::{Life, WORTH_REACHING, live};
pub use many::{Lives, live_many};
