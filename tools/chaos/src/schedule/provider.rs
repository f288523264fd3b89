//! The faults of the payment provider. They have a deck and random numbers of their own, so that they don't change the other
//! faults. They follow one another, and leave the provider well for more than half of the time.

use super::Planner;
use crate::fault::{Fault, ProviderFault, TimedFault};
use rand::RngExt as _;
use std::ops::Range;
use strum::VariantArray as _;

/// Time from the beginning of one fault to that of the next, in milliseconds.
const FAULT_INTERVAL_MS: Range<u64> = 4_500..7_000;
/// Length of a fault, in milliseconds.
const FAULT_LENGTH_MS: Range<u64> = 1_500..3_500;
/// Minimum time between two orders that can never get a session. The shop searches all sessions for each of them until its
/// deadline, and a run has far more sessions than a shop has in a day.
const SESSION_ERROR_INTERVAL_MS: u64 = 5 * domain::MINUTE_MS;
/// Changes the seed, so that the provider gets random numbers of its own.
const SEED_MASK: u64 = 0x57A1;

/// Returns the faults of the provider.
pub(super) fn plan(seed: u64, length_ms: u64) -> Vec<TimedFault> {
    let spell = |planner: &mut Planner, fault, from_ms| TimedFault {
        fault: Fault::Provider(fault),
        from_ms,
        to_ms: from_ms + planner.random.random_range(FAULT_LENGTH_MS),
    };
    let is_session_error = |spell: &TimedFault| spell.fault == Fault::Provider(ProviderFault::SessionError);
    let is_allowed = |planner: &Planner, spell: &TimedFault| {
        let is_recent = |other: &&TimedFault| spell.from_ms < other.from_ms + SESSION_ERROR_INTERVAL_MS;
        !is_session_error(spell) || !planner.spells.iter().rev().take_while(is_recent).any(is_session_error)
    };
    Planner::begin(seed ^ SEED_MASK, length_ms).deal(ProviderFault::VARIANTS, FAULT_INTERVAL_MS, spell, is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_of_every_kind_follow_one_another() {
        for seed in 0..6 {
            let spells = plan(seed, 90_000);
            for &fault in ProviderFault::VARIANTS {
                assert!(spells.iter().any(|spell| spell.fault == Fault::Provider(fault)), "seed {seed}: {fault}");
            }
            assert!(spells.array_windows().all(|[a, b]| a.to_ms < b.from_ms), "seed {seed}");
        }
    }

    #[test]
    fn few_orders_never_get_a_session() {
        let spells = plan(1, 30 * 60_000);
        let count = spells.iter().filter(|spell| spell.fault == Fault::Provider(ProviderFault::SessionError)).count();
        assert!((4..=6).contains(&count), "{count}");
    }
}
