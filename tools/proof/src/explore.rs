//! Model checking of a small shop: stateright calls the product's own functions in every possible order.
//!
//! The shop has one book, a few units, a few orders and two or three catalogs. Lost, repeated or late messages and
//! partitions need no actions of their own: the checker reads each journal entry at any time, or never. Budgets limit
//! planned stops, crashes, restored and lost data, and retirements, so that the number of states is finite.
//!
//! The checked invariants are methods of [`World`]. They are computed from the union of all journals.

mod action;
mod handover;
mod model;
mod steps;
mod waiting;
mod world;

pub use action::Action;
pub use model::Model;
pub use world::{Budget, World};
