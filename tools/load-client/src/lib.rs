//! The load client: runs customers against the shop, measures throughput and latency, and audits every order.
//!
//! [`run`] runs one [`Plan`] and returns an [`Outcome`](outcome::Outcome). `script` decides what customers do and `ledger`
//! records the purchases; both are pure. `drive` and `experiment` generate the load, `shop` sends the requests. The command
//! line is in `cli`.

mod audit;
mod cli;
mod drive;
mod error;
mod expect;
mod experiment;
mod faults;
pub mod guest;
mod ledger;
pub mod outcome;
mod plan;
mod progress;
mod question;
mod recorder;
pub mod report;
mod run;
mod script;
mod shop;
mod title_picker;

pub use cli::main;
pub use error::ClientError;
pub use plan::{Faults, Plan, Scenario};
pub use progress::Progress;
pub use run::{now_ms, run};
