//! Counts the units that no catalog can sell, for `/readyz`, `/metrics` and the desk.
//!
//! Counted are the units of actors that have certainly been replaced: see [`Peers::stranded_journals`]. Making them sellable is
//! the retirement's job.

use super::replaced::ReplacedData;
use crate::peers::Peers;
use journal::ActorId;
use parking_lot::Mutex;
use replica::ReadError;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};
use wire::retirement::StrandedAlarm;

/// Number of books per query, so that a reader is free again soon.
const PAGE: usize = 5_000;
/// Minimum time between two counts.
const PAUSE: Duration = Duration::from_secs(1);
/// The pause after a count, as a multiple of its duration. It leaves the CPU to requests in a shop with a million titles.
const PAUSE_FACTOR: u32 = 50;

/// The latest count of stranded units. Clones share it.
#[derive(Clone)]
pub(crate) struct StrandedUnits {
    peers: Peers,
    replaced: ReplacedData,
    latest: Arc<Mutex<StrandedAlarm>>,
}

impl StrandedUnits {
    /// Nothing is counted before the first [`Self::count`]. `replaced` is the record of this replica's data that a
    /// restore replaced.
    pub(crate) fn new(peers: Peers, replaced: ReplacedData) -> Self {
        Self { peers, replaced, latest: Arc::default() }
    }

    /// The result of the latest count.
    pub(crate) fn latest(&self) -> StrandedAlarm {
        self.latest.lock().clone()
    }

    /// Counts once. If the data can't be read, the previous result stays.
    pub(crate) async fn count(&self) {
        // Read before the count: units that are counted after the end of a retirement are really stranded.
        let settling = !self.replaced.actors().is_empty();
        match self.units_by_replica().await {
            Ok(units_of) => {
                let alarm = StrandedAlarm::new(&units_of, settling);
                metrics::gauge!("catalog_stranded_units")
                    .set(f64::from(u32::try_from(alarm.units).unwrap_or(u32::MAX)));
                *self.latest.lock() = alarm;
            }
            Err(error) => tracing::warn!(%error, "the stranded units can't be counted"),
        }
    }

    /// Counts as long as the process runs.
    pub(crate) async fn keep_counting(self) {
        loop {
            let began = Instant::now();
            self.count().await;
            serve::idle::pause(PAUSE.max(began.elapsed() * PAUSE_FACTOR)).await;
        }
    }

    /// Units left by former actors, by replica. A replica with a former actor that is not retired is listed without units too.
    async fn units_by_replica(&self) -> Result<BTreeMap<String, u64>, ReadError> {
        let former = self.peers.stranded_journals().await?;
        if former.is_empty() {
            return Ok(BTreeMap::new());
        }
        let units = self.units_by_actor(former.keys().copied().collect()).await?;
        let held = &self.peers.replica.published().held;
        let mut units_of = BTreeMap::new();
        for (actor, replica) in former {
            let left = units.get(&actor).copied().unwrap_or(0);
            if left > 0 || !held.retired.contains_key(&actor) {
                *units_of.entry(replica).or_default() += left;
            }
        }
        Ok(units_of)
    }

    async fn units_by_actor(&self, actors: BTreeSet<ActorId>) -> Result<BTreeMap<ActorId, u64>, ReadError> {
        let actors = Arc::new(actors);
        let (mut after, mut units) = (None, BTreeMap::new());
        loop {
            let page = self.peers.store.units_left_after(after, PAGE, actors.clone()).await?;
            let Some((last, left)) = page else { return Ok(units) };
            after = Some(last);
            for (actor, left) in left {
                *units.entry(actor).or_default() += left;
            }
        }
    }
}
