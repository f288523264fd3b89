//! Verification of the protocol: runs the product's pure decision code in every order ([`explore`] for the stock,
//! [`payments`] for online payment, [`balances`] for gift cards and codes, [`losses`] for a lost stand-in) and in many random
//! simulations ([`simulation`]).
//!
//! It uses no process, socket, clock or disk. The crate `chaos` tests real ones.

pub mod balances;
pub mod catalog;
pub mod checker;
pub mod disk;
pub mod explore;
pub mod losses;
pub mod payments;
mod peers;
pub mod simulation;

/// The explorer copies a whole shop for each state. With the C library's allocator, allocations take half of its time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
