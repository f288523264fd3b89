//! Model checking of a gift card or a single-use code: stateright calls `stock` and `order_rules` in every possible order.
//!
//! The model has two catalogs and the order replicas, which hear of each other at any time or never, frontends with outdated
//! orders, the customer and staff. Frontends and requests fail after any step, any number of times. One disk may be lost.
//! In some stories, either catalog may stop and hand over to the other, any number of times.
//!
//! It assumes:
//!
//! - The shop has one card or one code, which is neither blocked nor expired. Customers pay the rest on receipt.
//! - A replica reads all that another one has at once. Entries and events are sets, because the totals ignore their sequence.
//! - An order replica checks a step, has a catalog decide it, and stores the answer without an interruption.
//! - A lapse is a cancellation like any other, which can come at any time.
//! - A replica that loses its disk finds its sales again. A catalog's former actor is retired at once, and the new one stands in.
//! - A handover is one step, in which the next writer reads all that the last one has. `explore` checks the steps in between.
//! - Staff record a returned copy again if that was lost with a disk.

mod attempt;
mod facts;
mod model;
pub mod properties;
mod sales;
mod scenario;
mod views;
mod world;

pub use model::Model;
pub use scenario::{Deed, Rule, Scenario, Story, Tier};
pub use world::{Action, World};

/// Maximum states of a run, repetitions included.
pub const MAX_STATES: usize = 400_000_000;
