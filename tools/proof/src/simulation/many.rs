//! Runs many simulations on all processors.

use super::life::{Life, live};
use crate::catalog::Fault;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};

/// The results of many simulations.
#[derive(Clone, Debug, Default)]
pub struct Lives {
    /// Number of simulations.
    pub lives: u64,
    /// Total number of steps.
    pub steps: u64,
    /// Total number of confirmed orders.
    pub orders: usize,
    /// The simulations with a failed check.
    pub broken: Vec<Life>,
    /// Number of simulations in which each situation occurred.
    pub reached: BTreeMap<&'static str, u64>,
}

/// Runs a simulation for each seed. Calls `heard` after each one with the number so far and whether the last one passed.
///
/// Stops early after ten failures.
pub fn live_many(seeds: Range<u64>, fault: Fault, heard: impl Fn(u64, bool) + Sync) -> Lives {
    let (next, lives) = (AtomicU64::new(seeds.start), Mutex::new(Lives::default()));
    let threads = std::thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= seeds.end || lives.lock().broken.len() >= 10 {
                        return;
                    }
                    let life = live(seed, fault, false);
                    let whole = life.breaches.is_empty();
                    let mut lives = lives.lock();
                    lives.add(life);
                    heard(lives.lives, whole);
                }
            });
        }
    });
    let mut lives = lives.into_inner();
    lives.broken.sort_by_key(|life| life.seed);
    lives
}

impl Lives {
    fn add(&mut self, life: Life) {
        self.lives += 1;
        self.steps += life.steps;
        self.orders += life.orders;
        for what in &life.reached {
            *self.reached.entry(what).or_default() += 1;
        }
        if !life.breaches.is_empty() {
            self.broken.push(life);
        }
    }

    /// Returns the situations that no simulation reached.
    pub fn unreached(&self) -> Vec<&'static str> {
        super::WORTH_REACHING.into_iter().filter(|what| !self.reached.contains_key(what)).collect()
    }
}
