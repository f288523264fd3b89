//! Random histories of carts and lists. Simulated replicas are compared with a model that stores every edit and computes the
//! visible content by definition. Wrong merges must be detected.
//!
//! `CRDT_SEED` and `CRDT_ROUNDS` replace the default seed and number of rounds.

mod chance;
mod model;
mod mutants;
mod world;

use mutants::MUTANTS;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{env, thread};
use world::{PRODUCT, round};

/// Every mutant fails within fewer rounds.
const MUTANT_ROUNDS: u64 = 2_000;
/// An almost correct merge passed 3,000 rounds and failed in one of the next 3,000.
const ROUNDS: u64 = 6_000;
const FULL_ROUNDS: u64 = 30_000;

fn number(name: &str, usual: u64) -> u64 {
    env::var(name).map_or(usual, |text| text.parse().unwrap_or_else(|_| panic!("{name}={text} is no number")))
}

#[test]
fn all_replicas_show_what_the_model_shows_after_every_step_and_converge() {
    assert_replicas_follow_the_model(ROUNDS);
}

#[test]
fn all_replicas_follow_the_model_at_full_bounds() {
    assert_replicas_follow_the_model(FULL_ROUNDS);
}

fn assert_replicas_follow_the_model(rounds: u64) {
    let (seed, rounds) = (number("CRDT_SEED", 1), number("CRDT_ROUNDS", rounds));
    println!("CRDT_SEED={seed} CRDT_ROUNDS={rounds}");
    let threads = thread::available_parallelism().map_or(1, |n| n.get() as u64);
    let broken = AtomicBool::new(false);
    thread::scope(|scope| {
        for first in 0..threads {
            let broken = &broken;
            scope.spawn(move || {
                for number in (first..rounds).step_by(usize::try_from(threads).expect("few")) {
                    let seed = seed.wrapping_add(number);
                    if broken.load(Ordering::Relaxed) {
                        return;
                    }
                    if let Err(error) = round(seed, &PRODUCT) {
                        broken.store(true, Ordering::Relaxed);
                        println!("CRDT_SEED={seed} CRDT_ROUNDS=1: {error}");
                    }
                }
            });
        }
    });
    assert!(!broken.load(Ordering::Relaxed), "a round broke; its seed is above");
}

#[test]
fn every_mutant_is_detected() {
    for (name, rules) in &MUTANTS {
        let noticed = (0..MUTANT_ROUNDS).find_map(|seed| round(seed, rules).err().map(|failure| (seed, failure)));
        let (seed, failure) = noticed.unwrap_or_else(|| panic!("{name}: not noticed in {MUTANT_ROUNDS} rounds"));
        println!("{name}: noticed in round {seed}: {failure}");
    }
}
