//! Tests of real servers over sockets, on ports that the system chooses.

#![expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod calls;
mod errors;
mod expiry;
mod fleets;
mod framing;
mod lanes;
#[cfg(target_os = "linux")]
mod machines;
mod slow_clients;
mod stage;
mod stopping;
#[cfg(target_os = "linux")]
mod unread;
mod versions;
