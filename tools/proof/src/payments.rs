//! Model checking of one order that is paid online: stateright calls `order_rules` on real orders in every possible order.
//!
//! The model has frontends with outdated orders, order replicas that hear of each other at any time or never, the catalog's
//! steps, the provider, the customer and staff. Frontends crash, and requests and answers get lost, any number of times.
//! [`Faults`] limits the rest. The properties are judged by the provider's records.
//!
//! It assumes:
//!
//! - The provider carries out one request for each idempotency key, and keeps the keys of refunds. Its lists are complete, its
//!   clock never goes back, and it opens no session with less than 30 minutes to live. A refund that fails does so
//!   while the shop still reviews it.
//! - The shop keeps one account at the provider, and payments are immediate.
//! - One catalog decides the steps of the order, and loses none.
//! - A replica reads all that another one has at once. Its events are a set; a property checks that their order and
//!   repetitions decide nothing.
//! - The customer pays only on a page that a replica has offered.
//! - Staff record a credited return again if it was lost with a disk. They clear an obstacle only after the provider has
//!   finished the request that failed.
//! - Staff refund by hand only while no request is under way and the replicas agree, and after the order's page has listed
//!   the provider's refunds. No disk is lost afterwards. [`Story::UncheckedRefund`] shows why.

mod action;
mod frontend;
mod model;
pub mod properties;
mod provider;
mod rest;
mod scenario;
mod view;
mod world;

pub use action::{Action, Deed, Fate};
pub use model::Model;
pub use provider::Error;
pub use scenario::{Faults, Rule, Sale, Scenario, Start, Story};
pub use world::World;

/// Maximum states of a run, repetitions included. About one in ten is new and needs memory.
pub const MAX_STATES: usize = 400_000_000;
