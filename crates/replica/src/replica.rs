//! The handle of a replica's writer: accepts commands and entries, and shows what is committed.

use crate::Fact;
use crate::readers::{ReadError, Readers};
use crate::room::is_full;
use crate::stored::{Command, Reply, Stored};
use crate::writer::Work;
use domain::{Problem, ProblemKind};
use journal::{ActorId, Frozen, Held, Reach, Run, Tail};
use parking_lot::{Mutex, MutexGuard};
use rusqlite::Connection;
use serve::purchase_log;
use serve::{ClassicRefusal, Refusal};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{Notify, mpsc, oneshot, watch};

/// Maximum time that a read waits for the synchronous standbys.
const STANDBY_WAIT: Duration = Duration::from_secs(3);

/// The state after the last commit, for peers, operators and waiting customers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Published {
    /// This replica's actor; `None` while it is being decided.
    pub me: Option<ActorId>,
    /// How far it holds each journal.
    pub held: Held,
    /// The number of synchronous standbys of a shared database that are sure to have everything that is committed.
    pub standbys: usize,
    /// Whether the shared database has failed since.
    pub is_failing: bool,
    /// Whether the shared database had no room for a write, and has stored no entry since.
    pub is_full: bool,
}

impl Published {
    /// The last held entry of `actor`.
    pub fn seq(&self, actor: ActorId) -> u64 {
        self.held.head(actor).seq
    }
}

/// Why a write failed. Nothing was written, except possibly with [`Self::Unsure`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WriteError {
    /// The disk is full.
    #[error("the disk is full; nothing was written")]
    Full,
    /// The shared database did not take the batch.
    #[error("the database rejected the write, so nothing was written: {0}")]
    NoDatabase(String),
    /// The shared database gave no answer to the commit. The batch may be written.
    #[error("the database did not respond, but the change may have been saved: {0}")]
    Unsure(String),
    /// The queue is full, or the command's deadline has passed in it.
    #[error("the write queue is full; try again in a moment")]
    Busy,
    #[error("this replica is stopping")]
    Stopping,
    /// Another replica writes this replica's journal.
    #[error("another replica stands in for this one; try again in a moment")]
    HandedOver,
    /// This replica's actor is frozen or retired.
    #[error("this replica no longer accepts writes: {0}. Restart it: it rejoins with a new identity and no stock")]
    Ended(String),
    /// Entries of another replica that can't be accepted.
    #[error("the entries were rejected: {0}")]
    Rejected(String),
}

/// Ends the process because the database can't be read or written. The supervisor restarts it.
fn exit_on_database_error(error: &sql::Error) -> ! {
    tracing::error!(%error, "the database can no longer be used; exiting");
    std::process::exit(1);
}

impl WriteError {
    /// Handles a write error of the database.
    ///
    /// With a full disk, reading still works. Every other error ends the process, because it can't know what a failed fsync has
    /// left on disk: the next process writes the log again before it reads it.
    pub fn of_disk(error: &sql::Error, database: &Connection) -> Self {
        if is_full(error, database) {
            tracing::error!(%error, "the disk is full: nothing was written, nothing was lost; free some space");
            serve::disk::report_refused_write();
            return Self::Full;
        }
        exit_on_database_error(error)
    }

    /// The refusal for callers.
    pub fn problem(&self) -> Problem {
        let kind = match self {
            Self::Unsure(_) => return Problem::uncertain(ProblemKind::NoAnswer, self.to_string()),
            Self::Full => ProblemKind::DiskFull,
            Self::NoDatabase(_) => ProblemKind::DatabaseUnavailable,
            Self::Busy => ProblemKind::Busy,
            Self::Stopping => ProblemKind::Stopping,
            Self::HandedOver => ProblemKind::HandedOver,
            Self::Ended(_) => ProblemKind::ActorEnded,
            Self::Rejected(_) => ProblemKind::EntriesRejected,
        };
        Problem::definite(kind, self.to_string())
    }
}

impl From<WriteError> for Problem {
    fn from(error: WriteError) -> Self {
        error.problem()
    }
}

impl From<WriteError> for Refusal {
    fn from(error: WriteError) -> Self {
        Self(error.problem())
    }
}

impl From<WriteError> for ClassicRefusal {
    fn from(error: WriteError) -> Self {
        Self(error.problem())
    }
}

/// A handle on one replica; cheap to clone.
pub struct Replica<M: Stored> {
    pub(crate) queue: mpsc::Sender<Work<M>>,
    pub(crate) published: watch::Receiver<Arc<Published>>,
    pub(crate) readers: Readers,
    /// The last own entries that are published; `None` until the actor is decided.
    pub(crate) tail: Arc<Mutex<Option<Tail>>>,
    pub(crate) peers: Arc<Mutex<Peers>>,
    pub(crate) reached: watch::Sender<()>,
    /// The pushes that it has received.
    pub(crate) pushes: Arc<serve::recent::PerSecond>,
    /// Notified when another replica asks for the heads.
    pub(crate) heads_requests: Arc<Notify>,
}

/// The last reports of the peers.
#[derive(Debug, Default)]
pub(crate) struct Peers {
    reach: Reach,
    actors: BTreeMap<String, ActorId>,
    /// Also those that have been replaced since.
    all_actors: BTreeSet<ActorId>,
}

impl<M: Stored> Clone for Replica<M> {
    fn clone(&self) -> Self {
        Self {
            queue: self.queue.clone(),
            published: self.published.clone(),
            readers: self.readers.clone(),
            tail: self.tail.clone(),
            peers: self.peers.clone(),
            reached: self.reached.clone(),
            pushes: self.pushes.clone(),
            heads_requests: self.heads_requests.clone(),
        }
    }
}

impl<M: Stored> Replica<M> {
    /// Executes a command; returns when its batch is on disk.
    pub async fn execute(&self, command: Command<M>) -> Result<Reply<M>, WriteError> {
        self.execute_before(command, None).await
    }

    /// Like [`Self::execute`], but refuses the command if it is still in the queue at the `deadline`.
    pub async fn execute_before(&self, command: Command<M>, deadline: Option<Instant>) -> Result<Reply<M>, WriteError> {
        let (answer, answered) = oneshot::channel();
        self.enqueue(Work::Command(command, deadline, answer))?;
        answered.await.unwrap_or(Err(WriteError::Stopping))
    }

    /// Accepts the new ones of these entries.
    ///
    /// # Errors
    /// See [`WriteError`]. A gap is no error: [`Published::held`] shows what was accepted.
    pub async fn absorb(&self, runs: Vec<Run>) -> Result<(), WriteError> {
        if runs.is_empty() {
            return Ok(());
        }
        let (answer, answered) = oneshot::channel();
        self.enqueue(Work::Absorb(runs, answer))?;
        answered.await.unwrap_or(Err(WriteError::Stopping))
    }

    /// Like [`Self::absorb`], and logs the new entries for those who follow a purchase. `route` is how they have come.
    pub(crate) async fn receive(&self, runs: Vec<Run>, route: &str) -> Result<(), WriteError> {
        if !purchase_log::is_enabled() {
            return self.absorb(runs).await;
        }
        let before: BTreeMap<_, _> = runs.iter().map(|run| (run.actor, self.published().seq(run.actor))).collect();
        self.absorb(runs).await?;
        for (journal, held) in before {
            let (first, last) = (held + 1, self.published().seq(journal));
            if first <= last {
                tracing::debug!(target: purchase_log::TARGET, %journal, first, last, route, "stored a peer's entries");
            }
        }
        Ok(())
    }

    /// Stores a fact about this replica's data; returns when it is on disk.
    pub async fn record(&self, fact: Fact, value: &impl serde::Serialize) -> Result<(), WriteError> {
        let (answer, answered) = oneshot::channel();
        let value = serde_json::to_value(value).expect("a fact has a JSON form");
        self.enqueue(Work::Record(fact, value, answer))?;
        answered.await.unwrap_or(Err(WriteError::Stopping))
    }

    /// Continues as a new actor without units. That is for a replica whose journal has been retired, or is about to be.
    pub async fn become_new_actor(&self) -> Result<(), WriteError> {
        let (answer, answered) = oneshot::channel();
        self.enqueue(Work::NewActor(answer))?;
        answered.await.unwrap_or(Err(WriteError::Stopping))
    }

    /// Waits until all earlier work is on disk or refused.
    pub async fn settled(&self) -> Result<(), WriteError> {
        let (answer, answered) = oneshot::channel();
        self.enqueue(Work::Absorb(Vec::new(), answer))?;
        answered.await.unwrap_or(Err(WriteError::Stopping))
    }

    /// Waits until the synchronous standbys have these entries, from which a reader has got its rows. PostgreSQL shows a commit
    /// whose wait for them was interrupted, and a failover would lose it. Returns at once with a file.
    ///
    /// # Errors
    /// If the standbys don't have them after a few seconds.
    pub async fn wait_for_standbys(&self, entries: impl IntoIterator<Item = (ActorId, u64)>) -> Result<(), ReadError> {
        let published = self.published();
        let newer: Vec<_> = entries.into_iter().filter(|(actor, seq)| published.seq(*actor) < *seq).collect();
        if newer.is_empty() || !self.is_shared() {
            return Ok(());
        }
        // The writer publishes only what a commit of its own has confirmed.
        drop(tokio::time::timeout(STANDBY_WAIT, self.settled()).await);
        let published = self.published();
        if newer.iter().all(|(actor, seq)| published.seq(*actor) >= *seq) {
            return Ok(());
        }
        Err(sql::Error::NoServer("no synchronous standby of PostgreSQL has confirmed the last change".into()).into())
    }

    /// Freezes actors that a peer has found to be forked.
    pub(crate) fn freeze(&self, frozen: Frozen) {
        let published = self.published();
        for (actor, reason) in frozen.into_iter().filter(|(actor, _)| !published.held.frozen.contains_key(actor)) {
            // If the queue is full, the peer reports it again in a second.
            drop(self.enqueue(Work::Freeze(actor, reason)));
        }
    }

    /// Stops the writer after all accepted work. All followers are told.
    pub async fn stop(&self) {
        // The queue may be closed already.
        drop(self.queue.send(Work::Stop).await);
    }

    fn enqueue(&self, work: Work<M>) -> Result<(), WriteError> {
        self.queue.try_send(work).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => WriteError::Busy,
            mpsc::error::TrySendError::Closed(_) => WriteError::Stopping,
        })
    }

    /// The state after the last commit, for peers, operators and waiting customers.
    pub fn published(&self) -> Arc<Published> {
        self.published.borrow().clone()
    }

    pub fn follow(&self) -> watch::Receiver<Arc<Published>> {
        self.published.clone()
    }

    /// Whether the other replicas of the tier write to the same tables.
    pub fn is_shared(&self) -> bool {
        self.readers.is_shared()
    }

    /// The read-only connections.
    pub fn readers(&self) -> &Readers {
        &self.readers
    }

    pub(crate) fn tail(&self) -> MutexGuard<'_, Option<Tail>> {
        self.tail.lock()
    }

    /// The last entry of `actor` that `peer` is known to hold.
    pub fn held_by(&self, peer: &str, actor: ActorId) -> u64 {
        self.peers.lock().reach.held_by(peer, actor)
    }

    /// The number of `peers` that are known to hold entry `seq` of `actor`.
    pub fn copies<'a>(&self, peers: impl Iterator<Item = &'a str>, actor: ActorId, seq: u64) -> usize {
        self.peers.lock().reach.copies(peers, actor, seq)
    }

    /// The actor of `peer`, if it has reported since this process started.
    pub fn actor_of(&self, peer: &str) -> Option<ActorId> {
        self.peers.lock().actors.get(peer).copied()
    }

    /// Whether a peer has reported as this actor since this process started.
    pub fn has_heard_from(&self, actor: ActorId) -> bool {
        self.peers.lock().all_actors.contains(&actor)
    }

    /// Waits until all of `peers` hold entry `seq` of `actor`, for `patience` at most.
    pub async fn wait_for_copies(&self, peers: &[String], actor: ActorId, seq: u64, patience: Duration) {
        let mut reached = self.reached.subscribe();
        let all_hold_it = || self.copies(peers.iter().map(String::as_str), actor, seq) == peers.len();
        let wait = async { while !all_hold_it() && reached.changed().await.is_ok() {} };
        // The answer contains what is known by then.
        drop(tokio::time::timeout(patience, wait).await);
    }

    pub(crate) fn report_count(&self, peer: &str) -> u64 {
        self.peers.lock().reach.report_count(peer)
    }

    /// Lets `record` note the heads of `peer`, and records its actor if it is in the report.
    pub(crate) fn report(&self, peer: &str, me: Option<ActorId>, record: impl FnOnce(&mut Reach)) {
        let mut peers = self.peers.lock();
        record(&mut peers.reach);
        if let Some(me) = me {
            peers.actors.insert(peer.to_owned(), me);
            peers.all_actors.insert(me);
        }
        drop(peers);
        self.reached.send_replace(());
    }
}
