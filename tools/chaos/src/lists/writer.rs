//! The writers of lists, who work until the shop closes. Several share one list, and each adds items that no other writer
//! adds.
//!
//! Each write adds one item with a unique name, by which the checks recognise the write. Most writers read the list first,
//! or continue from the answer to their last write. They send back all items that they were shown, except those that they
//! remove. Some write without reading.

use super::asker::Asker;
use super::{ListAnswer, Put, Seen};
use crate::error::ChaosError;
use crate::fault::Replica;
use crate::run_context::RunContext;
use parking_lot::Mutex;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;
use uuid::Uuid;

pub(crate) const WRITERS: u32 = 6;
/// Writers that share one list.
const WRITERS_PER_LIST: u32 = 3;
/// Pause between two visits to a list.
const VISIT_PAUSE_MS: Range<u64> = 60..160;
/// Writes to one list before a new one is created. The checks compare all writes to a list with each other.
const MAX_WRITES_PER_LIST: u32 = 40;
/// Probabilities of a writer's choices.
const OLD_LIST_PROBABILITY: f64 = 0.1;
const BLIND_WRITE_PROBABILITY: f64 = 0.2;
const CONTINUE_PROBABILITY: f64 = 0.3;
const REMOVE_PROBABILITY: f64 = 0.4;

/// The lists that a group of writers shares, and the number of writes to the latest.
#[derive(Clone, Default)]
struct SharedLists(Arc<Mutex<Lists>>);

#[derive(Default)]
struct Lists {
    made: Vec<Uuid>,
    writes: u32,
}

impl SharedLists {
    /// Returns the list to write to, or none if a new one must be created.
    fn latest(&self) -> Option<Uuid> {
        let mut lists = self.0.lock();
        lists.writes += 1;
        lists.made.last().copied().filter(|_| lists.writes <= MAX_WRITES_PER_LIST)
    }

    fn add_list(&self, list: Uuid) {
        let mut lists = self.0.lock();
        lists.made.push(list);
        lists.writes = 0;
    }

    fn is_new(&self, list: Uuid) -> bool {
        !self.0.lock().made.contains(&list)
    }

    fn any(&self, random: &mut StdRng) -> Option<Uuid> {
        self.0.lock().made.choose(random).copied()
    }
}

struct Writer {
    asker: Asker,
    shared: SharedLists,
    number: u32,
    at: Replica,
    written: u32,
    /// The answer to the last write.
    last: Option<(Uuid, Seen)>,
    random: StdRng,
}

/// Returns the tasks of all writers of the run with this seed. Each ends when the shop closes.
pub(crate) fn all(run_context: &RunContext, seed: u64) -> Vec<impl Future<Output = Result<(), ChaosError>> + use<>> {
    let boards: Vec<SharedLists> = (0..WRITERS.div_ceil(WRITERS_PER_LIST)).map(|_| SharedLists::default()).collect();
    let of = |number: u32| boards[(number / WRITERS_PER_LIST) as usize].clone();
    (0..WRITERS).map(|number| writes(run_context.clone(), of(number), number, seed)).collect()
}

async fn writes(run_context: RunContext, shared: SharedLists, number: u32, seed: u64) -> Result<(), ChaosError> {
    let asker = Asker::new(run_context.clone(), number)?;
    let random = StdRng::seed_from_u64(seed ^ (u64::from(number) << 40));
    let at = Replica::FRONTENDS[(number % 2) as usize];
    let mut writer = Writer { asker, shared, number, at, written: 0, last: None, random };
    while !run_context.is_closing() {
        writer.visit_list().await;
        // Simulates the writer's think time; it does not wait for an event.
        tokio::time::sleep(Duration::from_millis(writer.random.random_range(VISIT_PAUSE_MS))).await;
    }
    Ok(())
}

impl Writer {
    /// Makes one visit to a list. After a failure, the next one uses the other frontend.
    async fn visit_list(&mut self) {
        let old = if self.random.random_bool(OLD_LIST_PROBABILITY) { self.shared.any(&mut self.random) } else { None };
        let answer = match old.or_else(|| self.shared.latest()) {
            Some(list) => self.edit_list(list).await,
            None => self.asker.makes(self.at).await,
        };
        match answer {
            ListAnswer::Stored { list, seen, .. } => {
                if self.shared.is_new(list) {
                    self.shared.add_list(list);
                }
                self.last = Some((list, seen));
            }
            ListAnswer::Shown(_) => {}
            ListAnswer::Refused { .. } | ListAnswer::Unknown { .. } => self.at = self.at.peer(),
        }
    }

    async fn edit_list(&mut self, list: Uuid) -> ListAnswer {
        if self.random.random_bool(BLIND_WRITE_PROBABILITY) {
            let put = self.put(list, None);
            return self.asker.puts(self.at, put).await;
        }
        let answered = self.last.take().filter(|(of, _)| *of == list);
        if let Some((_, seen)) = answered.filter(|_| self.random.random_bool(CONTINUE_PROBABILITY)) {
            let put = self.put(list, Some(seen));
            return self.asker.puts(self.at, put).await;
        }
        match self.asker.reads(self.at, list).await {
            ListAnswer::Shown(seen) => {
                let put = self.put(list, Some(seen));
                self.asker.puts(self.at, put).await
            }
            other => other,
        }
    }

    /// Returns the next write to a list that was last seen as `saw`.
    fn put(&mut self, list: Uuid, saw: Option<Seen>) -> Put {
        let adds = format!("{}-{}", self.number, self.written);
        self.written += 1;
        let mut items = saw.as_ref().map_or_else(BTreeSet::new, |seen| seen.items.clone());
        if self.random.random_bool(REMOVE_PROBABILITY) {
            let shown: Vec<String> = items.iter().cloned().collect();
            if let Some(unwanted) = shown.choose(&mut self.random) {
                items.remove(unwanted);
            }
        }
        items.insert(adds.clone());
        Put { list, adds, items, saw }
    }
}
