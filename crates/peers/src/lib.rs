//! The client with which a replica or a command calls the shop's replicas.
//!
//! [`Caller`] makes one call, and [`BatchQueue`] sends many small requests in one. [`Fleet`] knows which replicas are ready, and
//! [`stand_in`] follows the work of a stopped catalog. [`RetryBudget`] limits retries, and [`Attempts`] decides what their
//! failure proves. The other end of a call is in `serve`.

mod attempts;
mod batch_queue;
mod budget;
mod caller;
pub mod fleet;
pub mod stand_in;

pub use attempts::{AttemptError, Attempts};
pub use batch_queue::{BatchLimits, BatchQueue};
pub use budget::RetryBudget;
pub use caller::{CallError, Caller};
pub use fleet::{Fleet, Seen, State};
