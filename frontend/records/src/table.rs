//! Reads and writes the objects of a table.

use crate::contents::shard_position;
use crate::shard::{self, Shard, Writes};
use crate::{Contents, Edit, Kind, Store, StoreError};
use crdt::{CounterMap, Object};
use futures::future::try_join_all;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use tier_clients::objects::{Objects, ObjectsError, counters};
use wire::cart::Key;

/// A table in the cart tier. It remembers all that it has read and written, and so do its clones. An outdated replica therefore can't
/// show a frontend an older state than the one that it has seen.
#[derive(Clone)]
pub struct Table {
    store: Store,
    name: Key,
    shards: Vec<Arc<StoredShard>>,
    needs_quorum: bool,
}

impl Table {
    pub(crate) fn new(store: Store, name: Key, shards: impl IntoIterator<Item = Key>) -> Self {
        let shard = |key| {
            Arc::new(StoredShard {
                objects: store.objects.clone(),
                key,
                known: Mutex::default(),
                is_confirmed: AtomicBool::new(false),
                polled_at: Mutex::default(),
            })
        };
        Self { shards: shards.into_iter().map(shard).collect(), store, name, needs_quorum: false }
    }

    /// Returns a table whose changes fail unless a quorum stores them, so that [`Self::certain`] sees each one that has succeeded.
    #[must_use]
    pub fn with_quorum(self) -> Self {
        Self { needs_quorum: true, ..self }
    }

    /// Returns one shard as a table of its own, for a caller that needs only the keys near this one.
    #[must_use]
    pub fn shard(&self, key: &str) -> Self {
        Self { shards: vec![Arc::clone(&self.shards[shard_position(key, self.shards.len())])], ..self.clone() }
    }

    /// Returns what was read or written so far. It asks no replica.
    pub fn last(&self) -> Contents {
        Contents::new(self.shards.iter().map(|shard| Arc::clone(&shard.known.lock())).collect(), false)
    }

    /// Whether a quorum has responded since this process started. Until then, the contents may be as old as one replica's last outage.
    pub fn is_confirmed(&self) -> bool {
        self.store.is_none() || self.shards.iter().all(|shard| shard.is_confirmed.load(Ordering::Acquire))
    }

    /// Returns the table as the replicas that respond know it.
    pub async fn read(&self) -> Result<Contents, ObjectsError> {
        if self.store.is_none() {
            return Ok(Contents::new(self.last().shards, true));
        }
        let quorums = try_join_all(self.shards.iter().map(|shard| shard.read())).await?;
        Ok(Contents::new(self.last().shards, quorums.into_iter().all(|has_quorum| has_quorum)))
    }

    /// Like [`Self::read`], but fails unless a quorum responds.
    pub async fn certain(&self) -> Result<Contents, ObjectsError> {
        if self.store.is_none() {
            return Err(ObjectsError::None);
        }
        Some(self.read().await?).filter(Contents::is_certain).ok_or(ObjectsError::Unreachable)
    }

    /// Returns the last known contents, for pages. Reads them first if the last try is older than `max_age`, but waits for at most
    /// `timeout`.
    pub async fn recent(&self, max_age: Duration, timeout: Duration) -> Contents {
        for shard in &self.shards {
            let polled_at = || shard.polled_at.lock();
            if polled_at().is_none_or(|at| at.elapsed() >= max_age) {
                drop(tokio::time::timeout(timeout, shard.read()).await);
                *polled_at() = Some(Instant::now());
            }
        }
        self.last()
    }

    /// Adds a record, or replaces the one with this key.
    pub async fn put<T: Sync>(&self, kind: &Kind<T>, key: &str, record: &T) -> Result<(), StoreError> {
        self.change(|edit| edit.put(kind, key, record)).await
    }

    /// Removes everything that a quorum knows.
    pub async fn clear(&self) -> Result<(), StoreError> {
        if self.certain().await?.exists() { self.change(Edit::clear).await } else { Ok(()) }
    }

    /// Reads the table, and writes what `change` does to it. After an error, some shards may be written.
    pub async fn change<T>(&self, change: impl FnOnce(&mut Edit) -> T) -> Result<T, StoreError> {
        self.try_change(|edit| Ok(change(edit))).await
    }

    /// Like [`Self::change`]. Nothing is written if `change` returns an error.
    pub async fn try_change<T, E: From<StoreError>>(
        &self,
        change: impl FnOnce(&mut Edit) -> Result<T, E>,
    ) -> Result<T, E> {
        let change = async {
            let read_at = Instant::now();
            let before = self.read().await.map_err(StoreError::from)?;
            let mut edit = Edit::new(before.clone());
            let result = change(&mut edit)?;
            // Boxed, so that it is not compiled again for each change.
            Box::pin(self.write(&before, &edit.writes, read_at)).await?;
            Ok(result)
        };
        self.store.turns.run_locked(self.name.clone(), change).await
    }

    async fn write(&self, before: &Contents, writes: &[Writes], read_at: Instant) -> Result<(), StoreError> {
        // Only a quorum can tell that a full object has no successor yet.
        if !before.is_certain() && before.shards.iter().any(|shard| shard.needs_successor()) {
            return Err(ObjectsError::Unreachable.into());
        }
        // Also an unchanged state is written if it needs a quorum, because an earlier try may have reached too few replicas.
        let due = (0..writes.len()).filter(|shard| self.needs_quorum || !writes[*shard].is_empty());
        let write = |shard: usize| self.shards[shard].write(&before.shards[shard], &writes[shard], read_at);
        let quorums = try_join_all(due.map(write)).await?;
        if self.needs_quorum && quorums.contains(&false) { Err(StoreError::NoQuorum) } else { Ok(()) }
    }
}

struct StoredShard {
    objects: Objects,
    /// The key of its first object.
    key: Key,
    known: Mutex<Arc<Shard>>,
    is_confirmed: AtomicBool,
    /// When [`Table::recent`] last tried to read it.
    polled_at: Mutex<Option<Instant>>,
}

impl StoredShard {
    fn key(&self, position: usize) -> Result<Key, ObjectsError> {
        // A key has room for the successors of more than 100,000 writers.
        format!("{}{}", self.key, shard::SUCCESSOR.repeat(position)).parse().map_err(|_| ObjectsError::Full)
    }

    fn remember(&self, states: &BTreeMap<usize, CounterMap>) {
        let mut known = self.known.lock();
        if let Some(merged) = known.with_states(states.iter().map(|(position, state)| (*position, state))) {
            *known = Arc::new(merged);
        }
    }

    /// Reads the object and its successors. Returns whether a quorum has responded.
    async fn read(&self) -> Result<bool, ObjectsError> {
        let known = Arc::clone(&self.known.lock());
        let mut states = BTreeMap::new();
        let mut has_quorum = true;
        for position in 0.. {
            let seen = self.objects.see(&self.key(position)?).await?;
            has_quorum &= seen.quorum;
            if let Some(mut state) = seen.object {
                states.insert(position, std::mem::take(counters(&mut state)?));
            }
            if !known.objects.get(position).into_iter().chain(states.get(&position)).any(shard::is_full) {
                break;
            }
        }
        // A record that has moved is missing from its old object, and only a quorum is sure to have its new entry.
        states.retain(|position, _| has_quorum || !known.objects.get(*position).is_some_and(shard::is_full));
        self.remember(&states);
        self.is_confirmed.fetch_or(has_quorum, Ordering::Release);
        Ok(has_quorum)
    }

    /// Applies writes to the state that they were decided on, so that they remove nothing that has arrived since. Returns whether a
    /// quorum has stored them.
    async fn write(&self, before: &Shard, writes: &Writes, read_at: Instant) -> Result<bool, StoreError> {
        let open = before.open_position();
        let mut states = BTreeMap::new();
        let edit = |object: &mut Object, author| {
            states = before.edited(open, writes, author)?;
            counters(object)?.clone_from(&states[&open]);
            Ok::<_, StoreError>(())
        };
        let state = Object::Counters(before.objects.get(open).cloned().unwrap_or_default());
        let mut has_quorum = self.objects.edit(&self.key(open)?, state, read_at, edit).await?.quorum;
        // Only now, so that a record that moves is always in one of the objects.
        for (position, state) in states.range(..open) {
            let (key, state) = (self.key(*position)?, Object::Counters(state.clone()));
            let changed = self.objects.edit(&key, state, read_at, |_, _| Ok::<_, ObjectsError>(())).await;
            has_quorum &= changed.map_err(|_| ObjectsError::Uncertain)?.quorum;
        }
        self.remember(&states);
        Ok(has_quorum)
    }
}
