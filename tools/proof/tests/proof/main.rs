//! The model checks and simulations. `./runme.sh test --slow` runs them, because they need an optimised build.

mod balances;
mod explore;
mod handover;
mod merges;
mod payments;
mod simulate;
mod traces;
