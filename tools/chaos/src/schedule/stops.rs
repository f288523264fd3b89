//! Planned stops in a shop that has no other fault, as an operator makes them. Customers must not notice these.
//!
//! The deck also has stops amid other faults. Those only have to keep the stock right.

use super::{QUIET_END_MS, after, before};
use crate::fault::{Fault, Replica, TimedFault};
use std::ops::Range;

/// When the first stop begins. No fault has happened yet, so it needs no calm.
const FIRST_MS: u64 = 1_500;
const INTERVAL_MS: usize = 45_000;
const LENGTH_MS: u64 = 2_500;
/// Time without faults before a stop. The operator retires lost actors in it.
const CALM_BEFORE_MS: u64 = 7_000;
/// Minimum time between a catalog's stop and a loss of data at the other. The stopped one may have to wait for a link.
const LOSS_DISTANCE_MS: u64 = 12_000;

/// Returns the stops of a run.
pub(super) fn plan(seed: u64, length_ms: u64) -> impl Iterator<Item = TimedFault> {
    let mut replicas = [Replica::CatalogA, Replica::CatalogB, Replica::OrderA, Replica::OrderB];
    if seed % 2 == 1 {
        replicas = replicas.map(Replica::peer);
    }
    let times = (FIRST_MS..length_ms.saturating_sub(LENGTH_MS + QUIET_END_MS)).step_by(INTERVAL_MS);
    let stop = |(from_ms, replica)| TimedFault { fault: Fault::Stop(replica), from_ms, to_ms: from_ms + LENGTH_MS };
    times.zip(replicas.into_iter().cycle()).map(stop)
}

/// Whether a fault within this time would disturb one of the stops. Their times are the same for all seeds.
pub(super) fn is_disturbed(time: Range<u64>, length_ms: u64) -> bool {
    plan(0, length_ms).any(|stop| overlaps(&stop, time.start..time.end + CALM_BEFORE_MS))
}

/// Whether a fault affects the shop within this time.
pub(crate) fn overlaps(spell: &TimedFault, time: Range<u64>) -> bool {
    before(spell) < time.end && time.start < after(spell)
}

/// Whether the other fault could take the data of a stand-in. The stopped catalog would then need a retirement to come back.
pub(super) fn could_lose_stand_in(stop: &TimedFault, other: &TimedFault) -> bool {
    let Fault::Stop(replica) = stop.fault else { return false };
    Replica::CATALOGS.contains(&replica)
        && other.fault.loses_data()
        && other.fault.replica() == Some(replica.peer())
        && overlaps(other, stop.from_ms..stop.to_ms + LOSS_DISTANCE_MS)
}
