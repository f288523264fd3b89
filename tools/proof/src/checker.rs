//! Runs the model checker stateright on a model, within limits.

use crate::{balances, explore, losses, payments};
use stateright::{Checker, HasDiscoveries, Model};
use std::hash::Hash;
use std::time::{Duration, Instant};

/// The result of a run of the checker.
#[derive(Clone, Debug)]
pub struct Explored<Action> {
    /// Number of distinct states.
    pub states: usize,
    /// Whether the checker visited all states.
    pub exhausted: bool,
    /// The broken properties, each with the steps that lead to the failure.
    pub breaches: Vec<(&'static str, Vec<Action>)>,
    /// The situations that must occur in some state but did not.
    pub unreached: Vec<&'static str>,
}

/// The limits of a run.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    pub within: Duration,
    /// Maximum states to visit, repetitions included.
    pub states: usize,
}

impl Limits {
    /// At most this duration, and as many states as fit into the memory of a small machine.
    pub fn within(within: Duration) -> Self {
        Self { within, states: 8_000_000 }
    }
}

/// Visits the states of a shop until a limit is reached or the property `until` is broken.
pub fn explore_shop(model: explore::Model, limits: Limits, until: Option<&'static str>) -> Explored<explore::Action> {
    run(model, limits, until)
}

/// Like [`explore_shop`], for an online payment.
pub fn explore_payment(
    model: payments::Model,
    limits: Limits,
    until: Option<&'static str>,
) -> Explored<payments::Action> {
    run(model, limits, until)
}

/// Like [`explore_shop`], for a gift card or a code.
pub fn explore_balance(
    model: balances::Model,
    limits: Limits,
    until: Option<&'static str>,
) -> Explored<balances::Action> {
    run(model, limits, until)
}

/// Like [`explore_shop`], for the trade around a lost stand-in.
pub fn explore_losses(model: losses::Model, limits: Limits, until: Option<&'static str>) -> Explored<losses::Action> {
    run(model, limits, until)
}

/// Private, because a generic function is compiled with its caller, and test programs are not optimised.
fn run<M>(model: M, Limits { within, states }: Limits, until: Option<&'static str>) -> Explored<M::Action>
where
    M: Model + Send + Sync + 'static,
    M::State: Clone + Hash + PartialEq + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let sometimes: Vec<&'static str> = model
        .properties()
        .iter()
        .filter(|property| matches!(property.expectation, stateright::Expectation::Sometimes))
        .map(|property| property.name)
        .collect();
    let threads = std::thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get);
    let began = Instant::now();
    let until = until.map_or(HasDiscoveries::All, |property| HasDiscoveries::AllOf([property].into()));
    let checker = model.checker().threads(threads).timeout(within).target_state_count(states);
    let checker = checker.finish_when(until).spawn_bfs().join();
    let found = checker.discoveries();
    let breaches = found.iter().filter(|(name, _)| !sometimes.contains(name));
    let breaches = breaches.map(|(name, path)| (*name, path.clone().into_actions())).collect();
    let unreached = sometimes.into_iter().filter(|name| !found.contains_key(name)).collect();
    Explored {
        states: checker.unique_state_count(),
        exhausted: began.elapsed() < within && checker.state_count() < states,
        breaches,
        unreached,
    }
}
