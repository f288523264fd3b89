//! Orders: their state, and the protocol by which replicas that can fail sell each order exactly once.
//!
//! This crate does no I/O and reads no clock. The state of an order follows from its sales and steps ([`ledger`]). A purchase
//! is a state machine ([`buying`] in frontends, [`selling`] in order replicas): an answer goes in, the next step comes out. The
//! tiers wait and send, and a simulation can play any order of answers, timeouts and crashes.

pub mod advance_payment;
pub mod balances;
mod batch;
pub mod buying;
pub mod calls;
pub mod comparison;
pub mod conflicts;
pub mod corrections;
pub mod customer_edits;
mod customer_key;
pub mod delays;
pub mod events;
pub mod evidence;
pub mod ledger;
pub mod listing;
pub mod long_waits;
pub mod online_payment;
mod pace;
mod purchase;
pub mod put_aside;
pub mod report;
pub mod search;
pub mod selling;
pub mod split_delivery;
pub mod step_obstacle;
pub mod tasks;
#[cfg(test)]
mod tests;
pub mod till;
mod unanswered;
pub mod uncollected;
pub mod unpaid;
pub mod waiting;
pub mod withdrawals;

pub use batch::{Batch, Command, Rows};
pub use customer_key::CustomerKey;
pub use ledger::{Ledger, Op, StoredOrder};
pub use pace::Pace;
pub use purchase::{PurchaseStep, purchase_step};
pub use unanswered::{PurchaseRequests, Unanswered};
