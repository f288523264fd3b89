//! Test support: runs a whole shop as real processes.
//!
//! A test in `tests/` starts a [`Cluster`], lets customers and an operator use it, kills and pauses replicas, and then
//! checks that all copies agree. This crate uses only what a user has: the programs, their addresses and their files. The
//! logic inside one process is tested in its own crate.

mod answer;
mod audit;
mod binaries;
pub mod browser;
mod builder;
pub mod busy_desk;
mod certificate;
mod crowd;
mod customer;
pub mod desk;
pub mod endpoints;
mod holding_proxy;
mod lists;
pub mod noise;
pub mod online;
mod operator;
mod process;
pub mod raw;
pub mod seed;
pub mod service;
mod shop;
pub mod trade;
mod waiting;
mod zookeeper;

pub use answer::Answer;
pub use audit::OrderRow;
pub use binaries::{bookend, programs, repository};
pub use browser::{Browser, Driver, Engine, Key};
pub use builder::Builder;
pub use certificate::ShopCertificate;
pub use crowd::{Crowd, Ledger};
pub use customer::{Bought, Customer, hidden};
pub use holding_proxy::HoldingProxy;
pub use launch::Ports;
pub use lists::{new_list, shown};
#[cfg(target_os = "linux")]
pub use namespaces::Machines;
pub use operator::Operator;
pub use process::Process;
pub use shop::Cluster;
pub use waiting::wait_until;
pub use zookeeper::ZooKeeper;
