//! The model checks and simulations. `./runme.sh test --slow` builds them with optimisations.

mod explore;
mod merges;
mod payments;
mod simulate;
mod traces;
