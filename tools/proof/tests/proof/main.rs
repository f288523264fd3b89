//! The model checks and simulations. `./runme.sh test --slow` runs them, because they need an optimised build.

mod balances;
mod explore;
mod handover;
mod losses;
mod merges;
mod payments;
mod simulate;
mod traces;

fn broken_properties<Action>(explored: &proof::checker::Explored<Action>) -> Vec<&'static str> {
    let mut names: Vec<_> = explored.breaches.iter().map(|(name, _)| *name).collect();
    names.sort_unstable();
    names
}
