//! Fault tests of a real shop, and a check of its promises.
//!
//! [`run`] starts a temporary shop in which every connection between two processes goes through a [`proxy`]. It carries out
//! the [`schedule`] that belongs to a seed, while customers buy and record every answer. At the end it [`judge`]s the
//! answers against the data of the replicas. The schedule, the paths and the checks are pure functions. The command line is
//! in `cli`. [`losses`] is a run of its own, in which shops lose their data.

mod cards;
mod clerk;
mod cli;
mod closing;
mod customer;
mod error;
pub mod fault;
mod inject;
pub mod judge;
mod ledger;
pub mod lists;
pub mod losses;
mod machine;
mod operator;
mod outcome;
mod path;
pub mod payments;
pub mod proxy;
mod report;
mod run;
mod run_context;
pub mod schedule;
mod service;
mod shop;
mod waiting;
mod wares;
mod watch;

pub use cli::main;
pub use error::ChaosError;
pub use operator::Retirement;
pub use outcome::Outcome;
pub use run::{Plan, run};
pub use watch::Progress;
