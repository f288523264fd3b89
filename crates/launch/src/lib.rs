//! Starts the processes of a shop: the command of each replica, its ports and `env.cfg`, process ids, and restarts.
//!
//! The program `bookend`, the tests, `chaos` and `bench` start shops through this crate. It contains no HTTP and no async
//! runtime: callers decide how they wait.

mod attached;
mod env_cfg;
mod log;
mod ports;
mod process;
mod program;
mod restart;
mod run_dir;
mod temporary;

pub use attached::{AttachedGroup, attach, end_with_parent};
pub use env_cfg::env_cfg;
pub use log::rotate_log;
pub use ports::Ports;
pub use process::{Signal, send_signal};
pub use program::Program;
pub use restart::RestartDelay;
pub use run_dir::{ALONE, RunDir, RunLock, SUPERVISE, running_shops};
pub use temporary::TemporaryShop;
