//! The client of the cart tier: reads and writes objects on the replicas that hold them.
//!
//! `quorum` decides; this module sends the requests and waits. There is no other coordinator: each frontend knows which
//! replicas hold a key, asks them itself, and writes as an actor of its own. `lists.rs` and `cart.rs` interpret the objects.

mod actor;
mod layout;
mod listing;
mod replicas;

use actor::Actors;
use cluster::{Member, ReplicaName};
use crdt::{Actor, CounterMap, Object};
use domain::Problem;
use futures::stream::{FuturesUnordered, StreamExt as _};
use membership::View;
use quorum::{Found, Join, QuorumWriteError, Read, ReadStep, Write, WriteStep, Written};
use replicas::ReplicaError;
use serve::request_id::carried;
use serve::{Fleet, SingleFlight, clock};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{oneshot, watch};
use wire::cart::{Key, Merge};

pub use listing::{Listing, Page};
pub use replicas::Replicas;

/// Maximum age of a state that is read, changed and written back. A process that was paused for longer might bring back edits
/// that all replicas have removed and forgotten.
const MAX_AGE: Duration = Duration::from_mins(1);

/// The reason why an object can't be read or written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ObjectsError {
    /// The shop has no cart replicas.
    #[error("this shop has no carts")]
    None,
    /// No replica answers. Nothing was changed.
    #[error("no cart replica answers")]
    Unreachable,
    /// Replicas were asked to write and did not confirm it. The change may have been made.
    #[error("no cart replica confirmed the write")]
    Uncertain,
}

impl From<ObjectsError> for Problem {
    fn from(why: ObjectsError) -> Self {
        match why {
            ObjectsError::None => Self::definite(404, "no-carts", "This shop has no carts and no lists."),
            ObjectsError::Unreachable => Self::definite(
                503,
                "no-cart-replica",
                "Carts and lists don't answer at the moment: nothing was changed. Try again in a moment.",
            ),
            ObjectsError::Uncertain => Self::uncertain(
                503,
                "no-answer",
                "No answer came in time, so the change may have been made. Look before you try again.",
            ),
        }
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
pub(crate) fn empty_map() -> Object {
    Object::Counters(CounterMap::new())
}

/// Returns the map of a cart, list or account. Replicas refuse other types under these keys.
///
/// # Errors
/// [`ObjectsError`] if a replica has stored another type all the same.
pub(crate) fn counters(object: &mut Object) -> Result<&mut CounterMap, ObjectsError> {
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
    turns: SingleFlight<Key>,
    actors: Arc<Actors>,
}

impl Objects {
    /// Creates the client for these replicas.
    pub fn new(replicas: Replicas) -> Self {
        Self { replicas: Arc::new(replicas), turns: SingleFlight::default(), actors: Arc::default() }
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

    /// Returns the object of this key, or `None` if no available replica has it. Repairs replicas whose copies differ.
    ///
    /// # Errors
    /// [`ObjectsError`] if no replica answers.
    pub async fn read(&self, key: &Key) -> Result<Option<Object>, ObjectsError> {
        Ok(self.see(key).await?.object)
    }

    /// Like [`read`](Self::read), and reports whether a quorum answered. For decisions that an outdated copy must not
    /// influence.
    ///
    /// # Errors
    /// [`ObjectsError`] if no replica answers.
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
    ///
    /// # Errors
    /// The error of `edit`, or [`ObjectsError`].
    pub async fn change<E: From<ObjectsError>>(
        &self,
        key: &Key,
        empty: impl FnOnce() -> Object,
        edit: impl FnOnce(&mut Object, Author) -> Result<(), E>,
    ) -> Result<Changed, E> {
        let change = async {
            let began = Instant::now();
            let found = self.found(key).await?;
            let mut object = found.value.map_or_else(empty, |Copy(object)| object);
            let author = Author { actor: self.actors.who_writes(key, &object), stamp: clock::now_ms() };
            edit(&mut object, author)?;
            if began.elapsed() > MAX_AGE {
                tracing::warn!("an object was not written: it was read too long ago");
                return Err(ObjectsError::Unreachable.into());
            }
            self.actors.wrote(key, author.actor, &object);
            let written = self.write(key, &object).await;
            match written {
                Ok(Written { acks, quorum }) => Ok(Changed { object, acks, quorum }),
                Err(QuorumWriteError { definite: true }) => Err(ObjectsError::Unreachable.into()),
                Err(QuorumWriteError { definite: false }) => Err(ObjectsError::Uncertain.into()),
            }
        };
        self.turns.once(key.clone(), change).await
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
        let (tell, told) = oneshot::channel();
        // A separate task: it continues with repairs after the reader has the result.
        tokio::spawn(carried(read_and_repair(Arc::clone(&self.replicas), key.clone(), tell)));
        match told.await {
            Ok(found) if found.answers > 0 => Ok(found),
            _ => Err(ObjectsError::Unreachable),
        }
    }

    async fn write(&self, key: &Key, object: &Object) -> Result<Written, QuorumWriteError> {
        let (tell, told) = oneshot::channel();
        let merge = Merge::of(key.clone(), object.clone());
        // A separate task: it continues until the slower replicas have their copies, and leaves hints for those that fail.
        tokio::spawn(carried(write_and_hint(Arc::clone(&self.replicas), merge, tell)));
        told.await.unwrap_or(Err(QuorumWriteError { definite: false }))
    }
}

/// Maximum attempts of a read or write, each under newer layouts. One change of layout takes three steps.
const MAX_ATTEMPTS: usize = 4;

/// The request used outdated layouts. The newer ones are known now.
struct Behind;

/// Logs why a replica did not answer. A replica that knows newer layouts works; it is asked again under those.
fn log_failure(replica: &ReplicaName, error: &ReplicaError, call: &'static str) {
    match error {
        ReplicaError::Behind => tracing::debug!(%replica, %error, call, "a cart replica did not answer"),
        ReplicaError::Call(_) => tracing::warn!(%replica, %error, call, "a cart replica did not answer"),
    }
}

async fn read_and_repair(replicas: Arc<Replicas>, key: Key, tell: oneshot::Sender<Found<Copy>>) {
    let mut tell = Some(tell);
    for _ in 0..MAX_ATTEMPTS {
        if read_once(&replicas, &key, &mut tell).await.is_ok() {
            return;
        }
    }
}

async fn read_once(
    replicas: &Replicas,
    key: &Key,
    tell: &mut Option<oneshot::Sender<Found<Copy>>>,
) -> Result<(), Behind> {
    let place = &replicas.place(key);
    let (mut read, mut steps) = Read::begin(place.copies.clone(), place.after.clone());
    let ask = |replica: ReplicaName| async move { (replicas.read(&replica, key, place).await, replica) };
    let (mut asked, mut held, mut spared) = (FuturesUnordered::new(), Vec::new(), place.spared.clone());
    loop {
        for step in steps {
            match step {
                ReadStep::Ask(replica) if spared.contains(&replica) => held.push(replica),
                ReadStep::Ask(replica) => asked.push(ask(replica)),
                ReadStep::Tell(found) => {
                    // Fails if the reader has gone away.
                    let _ = tell.take().map(|tell| tell.send(found));
                }
                // The replica is down. The background comparison repairs it when it is back.
                ReadStep::Repair(replica, _) if spared.contains(&replica) => (),
                ReadStep::Repair(replica, Copy(object)) => {
                    let repair = Merge::of(key.clone(), object);
                    if let Err(error) = replicas.merge(&replica, repair, place).await {
                        tracing::debug!(%replica, %error, "a copy could not be repaired; the background comparison repairs it");
                    }
                }
            }
        }
        steps = match asked.next().await {
            Some((Ok((copy, true)), replica)) => read.answered(&replica, copy.map(Copy)),
            Some((Ok((copy, false)), replica)) => read.answered_in_part(&replica, copy.map(Copy)),
            // After the reader has the result, newer layouts no longer matter.
            Some((Err(ReplicaError::Behind), _)) if tell.is_some() => return Err(Behind),
            Some((Err(error), replica)) => {
                log_failure(&replica, &error, "read");
                // The replicas in `spared` may be up again, and now each answer counts.
                spared.clear();
                asked.extend(held.drain(..).map(ask));
                read.failed(&replica)
            }
            // The other answers were not enough for a quorum.
            None if tell.is_some() && !held.is_empty() => {
                spared.clear();
                asked.extend(held.drain(..).map(ask));
                Vec::new()
            }
            None => match held.pop() {
                Some(replica) => read.failed(&replica),
                None => return Ok(()),
            },
        };
    }
}

async fn write_and_hint(
    replicas: Arc<Replicas>,
    merge: Merge,
    tell: oneshot::Sender<Result<Written, QuorumWriteError>>,
) {
    let mut tell = Some(tell);
    for _ in 0..MAX_ATTEMPTS {
        // Storing the same state repeatedly has no further effect.
        if write_once(&replicas, &merge, &mut tell).await.is_ok() {
            return;
        }
    }
}

async fn write_once(
    replicas: &Replicas,
    merge: &Merge,
    tell: &mut Option<oneshot::Sender<Result<Written, QuorumWriteError>>>,
) -> Result<(), Behind> {
    let place = &replicas.place(&merge.key);
    let (mut write, mut steps) = Write::begin(place.copies.clone(), place.after.clone());
    let send = |(to, keeps_for): (ReplicaName, Option<ReplicaName>)| {
        let owed = keeps_for.iter().map(ToString::to_string).collect();
        let merge = Merge { owed, ..merge.clone() };
        async move { (replicas.merge(&to, merge, place).await, to) }
    };
    let (mut under_way, mut held, mut hints) = (FuturesUnordered::new(), Vec::new(), Vec::new());
    loop {
        for step in steps {
            match step {
                WriteStep::Send { to, keeps_for } if place.spared.contains(&to) => held.push((to, keeps_for)),
                WriteStep::Send { to, keeps_for } => under_way.push(send((to, keeps_for))),
                WriteStep::Hint { at, missing } => hints.push((at, missing)),
                WriteStep::Tell(written) => {
                    let _ = tell.take().map(|tell| tell.send(written));
                }
            }
        }
        steps = match under_way.next().await {
            Some((Ok(()), replica)) => write.stored(&replica),
            Some((Err(ReplicaError::Behind), _)) if tell.is_some() => return Err(Behind),
            Some((Err(error), replica)) => {
                log_failure(&replica, &error, "write");
                under_way.extend(held.drain(..).map(send));
                write.failed(&replica, error.definite())
            }
            None if tell.is_some() && !held.is_empty() => {
                under_way.extend(held.drain(..).map(send));
                Vec::new()
            }
            None if place.is_shared && tell.is_none() => return Ok(()),
            None => match held.pop() {
                // It got no request, so the write has certainly not happened there.
                Some((replica, _)) => write.failed(&replica, true),
                None => break,
            },
        };
    }
    for (at, missing) in hints {
        let hint = Merge { owed: vec![missing.to_string()], ..merge.clone() };
        if let Err(error) = replicas.merge(&at, hint, place).await {
            tracing::debug!(%at, %error, "a hint could not be stored; the background comparison replaces it");
        }
    }
    Ok(())
}
