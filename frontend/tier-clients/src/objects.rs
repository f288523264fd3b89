//! The client of the cart tier: reads and writes objects on the replicas that hold them.
//!
//! `quorum` decides; `requests` sends the requests and waits. There is no other coordinator: each frontend knows which
//! replicas hold a key, asks them itself, and writes as an actor of its own. Carts, lists and the crate `store` interpret
//! the objects.

mod actor;
mod layout;
mod listing;
mod replicas;
mod requests;

use actor::Actors;
use config::Member;
use crdt::{Actor, CounterMap, Object};
use domain::{Problem, ProblemKind};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use membership::View;
use peers::Fleet;
use peers::{AttemptError, Attempts};
use quorum::{Found, Join, Written};
use replicas::Fanout;
use requests::{read_and_repair, write_and_hint};
use serve::request_id::carried;
use serve::{KeyedLock, clock};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{oneshot, watch};
use wire::call::Effect;
use wire::cart::{Key, Merge};

pub use listing::{Listing, Page};
pub use replicas::{CartWork, QuorumSize, Replicas};

/// Maximum age of a state that is read, changed and written back. A process that was paused for longer might bring back edits
/// that all replicas have removed and forgotten.
const MAX_AGE: Duration = Duration::from_mins(1);
/// How long after its first failure an unconfirmed write is still repeated.
const RETRY_WINDOW: Duration = Duration::from_secs(2);
/// Delay before an unconfirmed write is repeated.
const RETRY_DELAY: Duration = Duration::from_millis(100);

/// The reason why an object can't be read or written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ObjectsError {
    /// The shop has no cart replicas.
    #[error("this shop has no carts")]
    None,
    /// No replica answers. Nothing was changed.
    #[error("no cart replica is responding")]
    Unreachable,
    /// Replicas were asked to write and did not confirm it. The change may have been made.
    #[error("no cart replica confirmed the write")]
    Uncertain,
    /// The replicas have no room. Nothing was changed.
    #[error("the disks of the cart replicas are full")]
    Full,
}

impl From<ObjectsError> for Problem {
    fn from(error: ObjectsError) -> Self {
        match error {
            ObjectsError::None => Self::definite(ProblemKind::NoCarts, "This shop has no carts and no lists."),
            ObjectsError::Unreachable => Self::definite(
                ProblemKind::CartReplicasUnavailable,
                "Carts and lists are temporarily unavailable. Nothing was changed. Try again in a moment.",
            ),
            ObjectsError::Full => {
                Self::definite(ProblemKind::DiskFull, "The disk is full: nothing was changed. Try again later.")
            }
            ObjectsError::Uncertain => Self::uncertain(
                ProblemKind::NoAnswer,
                "No response was received, but the change may have been made. Check before you try again.",
            ),
        }
    }
}

impl AttemptError for ObjectsError {
    fn is_definite(&self) -> bool {
        Problem::from(*self).definite
    }
}

/// The result of a read.
#[derive(Clone, Debug)]
pub struct Seen {
    /// The merged copies of the replicas that answered; `None` if none has one.
    pub object: Option<Object>,
    /// Whether enough replicas answered to have seen every write that met its quorum.
    pub quorum: bool,
}

/// The result of a change.
#[derive(Clone, Debug)]
pub struct Changed {
    /// The changed object, as far as this frontend knows it.
    pub object: Object,
    /// Number of replicas that have stored the change so far.
    pub acks: usize,
    /// Whether these are enough for every read that meets its quorum to see the change.
    pub quorum: bool,
    /// When the state was read that the change is based on.
    read_at: Instant,
}

/// The actor and the time of an edit.
#[derive(Clone, Copy, Debug)]
pub struct Author {
    /// The actor of the edit.
    pub actor: Actor,
    /// The stamp for fields, in Unix milliseconds. An edit that must win over another one takes a later stamp.
    pub stamp: u64,
}

/// The copy of an object on a replica.
#[derive(Clone, Debug, PartialEq)]
struct Copy(Object);

impl Join for Copy {
    fn join(&mut self, other: &Self) {
        if let Err(error) = self.0.merge(&other.0) {
            // Each kind of key has one type, and replicas refuse other types.
            tracing::error!(%error, "two replicas have objects of different types under one key");
        }
    }
}

/// Returns an empty map of counters, the initial state of carts and lists.
pub fn empty_map() -> Object {
    Object::Counters(CounterMap::new())
}

/// Returns the map of a cart, list or account. Replicas refuse other types under these keys.
///
/// # Errors
/// [`ObjectsError`] if a replica has stored another type all the same.
pub fn counters(object: &mut Object) -> Result<&mut CounterMap, ObjectsError> {
    match object {
        Object::Counters(map) => Ok(map),
        Object::Elements(_) => {
            tracing::error!("a cart replica has an object of another type under this key");
            Err(ObjectsError::Unreachable)
        }
    }
}

/// The objects in the cart tier. Clones share all state.
#[derive(Clone)]
pub struct Objects {
    replicas: Arc<Replicas>,
    /// Edits of the same key run one after the other, because each one needs a new dot.
    turns: KeyedLock<Key>,
    actors: Arc<Actors>,
    fanout: Fanout,
}

impl Objects {
    /// Creates the client for these replicas.
    pub fn new(replicas: Replicas) -> Self {
        Self { replicas: Arc::new(replicas), turns: KeyedLock::default(), actors: Arc::default(), fanout: Fanout::All }
    }

    /// Returns a client that makes fewer calls, for objects that are used often. It reads from a quorum only, unless one of those
    /// replicas is slow, and the other holders get a write with their next call.
    #[must_use]
    pub fn with_fewer_calls(&self) -> Self {
        Self { fanout: Fanout::Quorum, ..self.clone() }
    }

    /// Adds the replicas that ZooKeeper lists to `members`, now and whenever the list changes.
    pub async fn follow(self, mut members: Vec<Member>, mut views: watch::Receiver<View>) {
        while let Ok(view) = views.wait_for(|view| view.extend(&members).is_some()).await {
            members = view.extend(&members).unwrap_or(members);
            drop(view);
            tracing::info!("ZooKeeper lists another cart replica");
            self.replicas.replace(members.clone());
        }
    }

    /// Whether the shop has no cart tier.
    pub fn is_none(&self) -> bool {
        self.replicas.is_empty()
    }

    /// Returns the cart replicas and their states; empty if the shop has none.
    pub fn fleet(&self) -> Fleet {
        self.replicas.fleet()
    }

    /// Returns what each replica has done for this frontend, by name.
    pub fn work(&self) -> BTreeMap<String, CartWork> {
        self.replicas.work()
    }

    pub fn quorum_size(&self) -> QuorumSize {
        self.replicas.quorum_size()
    }

    /// Whether the latest known layout names this cart replica.
    pub fn is_in_layout(&self, name: &str) -> bool {
        self.replicas.is_in_layout(name)
    }

    /// Returns the object of this key, or `None` if no available replica has it. Repairs replicas whose copies differ.
    pub async fn read(&self, key: &Key) -> Result<Option<Object>, ObjectsError> {
        Ok(self.see(key).await?.object)
    }

    /// Like [`read`](Self::read), and reports whether a quorum answered. For decisions that an outdated copy must not
    /// influence.
    pub async fn see(&self, key: &Key) -> Result<Seen, ObjectsError> {
        let Found { value, quorum, .. } = self.found(key).await?;
        Ok(Seen { object: value.map(|Copy(object)| object), quorum })
    }

    /// Returns the object as a quorum knows it, with every write that met its quorum.
    ///
    /// # Errors
    /// [`ObjectsError`], also if too few replicas answer.
    pub async fn certain(&self, key: &Key) -> Result<Option<Object>, ObjectsError> {
        let seen = self.see(key).await?;
        if seen.quorum { Ok(seen.object) } else { Err(ObjectsError::Unreachable) }
    }

    /// Changes the object of this key. `empty` creates it if it does not exist.
    pub async fn change<E: From<ObjectsError>>(
        &self,
        key: &Key,
        empty: impl FnOnce() -> Object,
        edit: impl FnOnce(&mut Object, Author) -> Result<(), E>,
    ) -> Result<Changed, E> {
        let change = async {
            let read_at = Instant::now();
            let object = self.read(key).await?.unwrap_or_else(empty);
            self.edit_and_write(key, object, read_at, edit).await
        };
        self.turns.run_locked(key.clone(), change).await
    }

    /// Like [`Self::change`], without a read: for a state that the caller has read, or for a key that no other request knows yet.
    pub async fn edit<E: From<ObjectsError>>(
        &self,
        key: &Key,
        state: Object,
        read_at: Instant,
        edit: impl FnOnce(&mut Object, Author) -> Result<(), E>,
    ) -> Result<Changed, E> {
        if self.is_none() {
            return Err(ObjectsError::None.into());
        }
        self.turns.run_locked(key.clone(), self.edit_and_write(key, state, read_at, edit)).await
    }

    /// Changes an object again after the change `earlier`, in the background and usually without a read. For edits that may get
    /// lost, and that don't depend on the edits of other frontends since then. Later edits at this frontend follow it.
    pub fn change_later<E: From<ObjectsError> + Display + Send + 'static>(
        &self,
        key: Key,
        earlier: Changed,
        edit: impl FnOnce(&mut Object, Author) -> Result<(), E> + Send + 'static,
    ) {
        let objects = Self { fanout: Fanout::Later, ..self.clone() };
        let mut change = Box::pin(carried(async move {
            if let Err(error) = objects.change_again(&key, earlier.object, earlier.read_at, edit).await {
                tracing::warn!(kind = key.kind(), %error, "a background change was not stored");
            }
        }));
        // The first poll takes the key's turn before the caller goes on.
        if change.as_mut().now_or_never().is_none() {
            tokio::spawn(change);
        }
    }

    /// Like [`Self::edit`], but reads the object if this frontend has changed it since the caller's read.
    pub async fn change_again<E: From<ObjectsError>>(
        &self,
        key: &Key,
        mut object: Object,
        read_at: Instant,
        edit: impl FnOnce(&mut Object, Author) -> Result<(), E>,
    ) -> Result<Changed, E> {
        let change = async {
            // A state without the last edit of this frontend would need another actor, and an object has room for few.
            if !self.actors.has_last_edit(key, &object) {
                object = self.read(key).await?.unwrap_or(object);
            }
            self.edit_and_write(key, object, read_at, edit).await
        };
        self.turns.run_locked(key.clone(), change).await
    }

    /// Edits a state and writes it. The caller holds the key's turn.
    async fn edit_and_write<E: From<ObjectsError>>(
        &self,
        key: &Key,
        mut object: Object,
        read_at: Instant,
        edit: impl FnOnce(&mut Object, Author) -> Result<(), E>,
    ) -> Result<Changed, E> {
        let author = Author { actor: self.actors.actor_for_write(key, &object), stamp: clock::now_ms() };
        edit(&mut object, author)?;
        Ok(self.write_edit(key, object, author.actor, read_at).await?)
    }

    /// Writes an edited state. It is boxed, so that it is not compiled again for each edit.
    fn write_edit<'a>(
        &'a self,
        key: &'a Key,
        object: Object,
        actor: Actor,
        read_at: Instant,
    ) -> BoxFuture<'a, Result<Changed, ObjectsError>> {
        Box::pin(async move {
            if read_at.elapsed() > MAX_AGE {
                tracing::warn!("an object was not written: it was read too long ago");
                return Err(ObjectsError::Unreachable);
            }
            self.actors.wrote(key, actor, &object);
            let Written { acks, quorum } = self.write(key, &object).await?;
            Ok(Changed { object, acks, quorum, read_at })
        })
    }

    /// Removes all items of a map, if it exists.
    ///
    /// # Errors
    /// [`ObjectsError`], also if too few replicas answer.
    pub async fn clear(&self, key: &Key) -> Result<(), ObjectsError> {
        let edit = |object: &mut Object, Author { actor, stamp }: Author| {
            let all = object.context();
            counters(object)?
                .put(actor, &all, &crdt::Lines::new(), stamp)
                .map(drop)
                .map_err(|_| ObjectsError::Unreachable)
        };
        if self.certain(key).await?.is_some() {
            self.change(key, empty_map, edit).await?;
        }
        Ok(())
    }

    async fn found(&self, key: &Key) -> Result<Found<Copy>, ObjectsError> {
        if self.replicas.is_empty() {
            return Err(ObjectsError::None);
        }
        match self.spawn_read(key).await {
            Ok(found) if found.answers > 0 => Ok(found),
            _ => Err(ObjectsError::Unreachable),
        }
    }

    /// Reads in a separate task, which continues with repairs after the reader has the result.
    fn spawn_read(&self, key: &Key) -> oneshot::Receiver<Found<Copy>> {
        let (sender, receiver) = oneshot::channel();
        tokio::spawn(carried(read_and_repair(Arc::clone(&self.replicas), key.clone(), self.fanout, sender)));
        receiver
    }

    /// Writes a state. A write that no replica has confirmed in time is repeated: replicas on one disk all stall at once, and
    /// merging a state twice has no further effect.
    async fn write(&self, key: &Key, object: &Object) -> Result<Written, ObjectsError> {
        let mut first_failure = None;
        let mut attempts = Attempts::new(Effect::Change);
        loop {
            let error = match self.try_write(key, object).await {
                Ok(written) => return Ok(written),
                Err(error) => attempts.record(error),
            };
            if error != ObjectsError::Uncertain
                || first_failure.get_or_insert_with(Instant::now).elapsed() > RETRY_WINDOW
            {
                return Err(error);
            }
            tokio::time::sleep(RETRY_DELAY).await;
        }
    }

    async fn try_write(&self, key: &Key, object: &Object) -> Result<Written, ObjectsError> {
        let (sender, receiver) = oneshot::channel();
        let merge = Merge::new(key.clone(), object.clone());
        // A separate task: it continues until the slower replicas have their copies, and leaves hints for those that fail.
        tokio::spawn(carried(write_and_hint(Arc::clone(&self.replicas), merge, self.fanout, sender)));
        receiver.await.unwrap_or(Err(ObjectsError::Uncertain))
    }
}
