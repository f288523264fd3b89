//! The writer of a cart replica: one transaction for all requests that arrived during the last commit.
//!
//! The digests, the hints and the layout status in memory change with the commit, before callers get their answers. So a
//! comparison with another replica always includes every confirmed write.

use crate::digests::Digests;
use crate::layout_status::{Identity, LayoutError, LayoutEvent, LayoutStatus};
use crate::machine::{Batch, Change};
use crate::store::engine::Engine;
use crate::store::tables;
use config::StoreAddress;
use crdt::{Actor, Content, Context};
use parking_lot::{Mutex, MutexGuard};
use quorum::Hints;
use replica::{Checkpoints, ReadError, Readers, Shared, SizeLimit, WriteError};
use serve::clock;
use serve::command_line::Fatal;
use sql::Data;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::thread::JoinHandle;
use tokio::sync::{mpsc, oneshot, watch};
use wire::cart::{DeleteRequest, Digest, Epoch, Key, Merge, Merged, Places};

/// Maximum requests in one transaction. Bounds how long the first of them waits.
const MAX_BATCH: usize = 256;
/// Maximum waiting requests; further ones are refused.
const QUEUE_LENGTH: usize = 4096;

type Answer<T> = oneshot::Sender<Result<T, WriteError>>;

pub(crate) type WriterThread = JoinHandle<()>;

enum Work {
    Merge(Vec<Merge>, Answer<Vec<Merged>>),
    Put(Box<Put>, Answer<Result<Context, String>>),
    Forget(Vec<DeleteRequest>, Option<Epoch>, Answer<()>),
    Learn(Box<LayoutEvent>, Answer<Learnt>),
    Stop,
}

struct Put {
    key: Key,
    context: Context,
    object: Content,
    stamp: u64,
}

/// The layout status after a layout event.
type Learnt = Result<Option<Arc<LayoutStatus>>, LayoutError>;

/// The hints: which keys other replicas still have to get, by replica name.
pub(crate) type Owed = Hints<String, Key>;

/// The objects of one replica, on disk. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Store {
    queue: mpsc::Sender<Work>,
    readers: Readers,
    digests: Arc<Mutex<Digests>>,
    owed: Arc<Mutex<Owed>>,
    layout_status: watch::Receiver<Option<Arc<LayoutStatus>>>,
    is_shared: bool,
}

impl Store {
    /// Opens the data in `directory`, and starts the writer thread, which runs until [`Store::stop`].
    ///
    /// `actor` is the CRDT actor for [`Store::put`]. It must be random and new at each start, so that no dot is used twice.
    ///
    /// # Errors
    /// [`Fatal`] if the data can't be read, or another process uses it.
    pub(crate) fn open(
        directory: &Path,
        room: Option<SizeLimit>,
        me: Identity,
        actor: Actor,
    ) -> Result<(Self, WriterThread), Fatal> {
        let database = tables::KIND.open(directory)?;
        room.map_or(Ok(()), |room| room.limit(&database.writer)).map_err(ReadError::from)?;
        let mut digests = Digests::default();
        let read = tables::each_digest(&database.writer, |bucket, key, state| digests.add(bucket, key, state));
        read.map_err(ReadError::from)?;
        let layout_status = tables::layout_status(&database.writer).map_err(ReadError::from)?;
        let database = Engine::Own(Box::new(database), Checkpoints::default());
        Ok(Self::start(database, me, actor, digests, layout_status))
    }

    /// As [`Store::open`], with tables that all cart replicas share.
    ///
    /// # Errors
    /// [`Fatal`] if PostgreSQL can't be used.
    pub(crate) fn open_shared(
        address: &StoreAddress,
        me: Identity,
        actor: Actor,
    ) -> Result<(Self, WriterThread), Fatal> {
        let database = Engine::Shared(Box::new(Shared::open(address, tables::SHARED)?));
        Ok(Self::start(database, me, actor, Digests::default(), None))
    }

    fn start(
        database: Engine,
        me: Identity,
        actor: Actor,
        digests: Digests,
        layout_status: Option<LayoutStatus>,
    ) -> (Self, WriterThread) {
        let (stands, layout_status) = watch::channel(layout_status.map(Arc::new));
        let (queue, work) = mpsc::channel(QUEUE_LENGTH);
        let (readers, is_shared) = (database.readers(), database.is_shared());
        let digests = Arc::new(Mutex::new(digests));
        let store = Self { queue, readers, digests, owed: Arc::default(), layout_status, is_shared };
        let (digests, owed) = (store.digests.clone(), store.owed.clone());
        let writer = Writer { database, me, actor, digests, owed, stands };
        (store, serve::task::spawn_thread("writer", move || writer.run(work)).expect("the system starts a thread"))
    }

    /// Whether the other replicas write to the same tables. Then there are no digests and no hints.
    pub(crate) fn is_shared(&self) -> bool {
        self.is_shared
    }

    /// Merges states from frontends or other replicas, in one transaction.
    pub(crate) async fn merge(&self, merges: Vec<Merge>) -> Result<Vec<Merged>, WriteError> {
        self.ask(|answer| Work::Merge(merges, answer)).await
    }

    /// Replaces the state that the writer has read. The inner `Err` is a refusal that names the invalid field.
    pub(crate) async fn put(
        &self,
        key: Key,
        context: Context,
        object: Content,
        stamp: u64,
    ) -> Result<Result<Context, String>, WriteError> {
        let put = Box::new(Put { key, context, object, stamp });
        self.ask(|answer| Work::Put(put, answer)).await
    }

    /// Deletes objects that are still in these states, if the epoch is still `epoch` or `epoch` is `None`.
    pub(crate) async fn forget(&self, states: Vec<DeleteRequest>, epoch: Option<Epoch>) -> Result<(), WriteError> {
        self.ask(|answer| Work::Forget(states, epoch, answer)).await
    }

    /// Applies a layout event, and returns the resulting status.
    pub(crate) async fn learn(&self, news: LayoutEvent) -> Result<Learnt, WriteError> {
        self.ask(|answer| Work::Learn(Box::new(news), answer)).await
    }

    /// The layout status; `None` while the replica knows no layout.
    pub(crate) fn layout_status(&self) -> Option<Arc<LayoutStatus>> {
        self.layout_status.borrow().clone()
    }

    /// Rejects new requests. The thread ends when all accepted ones are on disk.
    pub(crate) async fn stop(&self) {
        // If the writer has ended already, there is nothing to wait for.
        let _ = self.queue.send(Work::Stop).await;
    }

    pub(super) fn readers(&self) -> &Readers {
        &self.readers
    }

    /// The digests for comparisons with other replicas.
    pub(crate) fn digests(&self) -> MutexGuard<'_, Digests> {
        self.digests.lock()
    }

    /// The hints for other replicas.
    pub(crate) fn owed(&self) -> MutexGuard<'_, Owed> {
        self.owed.lock()
    }

    async fn ask<T>(&self, work: impl FnOnce(Answer<T>) -> Work) -> Result<T, WriteError> {
        let (answer, answered) = oneshot::channel();
        self.queue.try_send(work(answer)).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => WriteError::Busy,
            mpsc::error::TrySendError::Closed(_) => WriteError::Stopping,
        })?;
        answered.await.unwrap_or(Err(WriteError::Stopping))
    }
}

/// The answer to a request. It is sent after the commit.
enum Outcome {
    Merged(Vec<Merged>, Answer<Vec<Merged>>),
    Put(Result<Context, String>, Answer<Result<Context, String>>),
    Forgotten(Answer<()>),
    Learnt(Learnt, Answer<Learnt>),
}

struct Writer {
    database: Engine,
    me: Identity,
    actor: Actor,
    digests: Arc<Mutex<Digests>>,
    owed: Arc<Mutex<Owed>>,
    stands: watch::Sender<Option<Arc<LayoutStatus>>>,
}

impl Writer {
    fn run(mut self, mut queue: mpsc::Receiver<Work>) {
        let mut work = Vec::with_capacity(MAX_BATCH);
        while queue.blocking_recv_many(&mut work, MAX_BATCH) > 0 {
            if work.iter().any(|work| matches!(work, Work::Stop)) {
                queue.close();
            }
            metrics::histogram!("cart_batch_size").record(u32::try_from(work.len()).unwrap_or(u32::MAX));
            self.commit(std::mem::take(&mut work));
            self.database.after_commit(|| !queue.is_empty() || queue.is_closed());
        }
        self.database.close();
    }

    /// Runs one transaction: load, decide, store. If the commit fails, nothing has changed, and every caller gets the error.
    fn commit(&mut self, work: Vec<Work>) {
        let (mut work, mut outcomes, mut owed) = (work, Vec::<Outcome>::new(), Vec::new());
        let (status, me, actor) = (self.stands.borrow().clone(), &self.me, self.actor);
        let committed = self.database.transact(|data| {
            let mut batch = load_batch(data, &work, status)?;
            outcomes = work.drain(..).filter_map(|work| decide(&mut batch, work, (me, actor), &mut owed)).collect();
            let layout_status = batch.changed_layout_status();
            let changes = batch.changes();
            let after = tables::save(data, &changes, clock::now_ms())?;
            // The replicas of shared tables know their layout from env.cfg.
            if let Some(layout_status) = layout_status.as_ref().filter(|_| !data.is_shared()) {
                tables::stand(data, layout_status)?;
            }
            Ok((layout_status, changes, after))
        });
        match committed {
            Ok((layout_status, changes, after)) => {
                if !self.database.is_shared() {
                    self.update_digests(&changes, &after);
                    self.add_hints(owed);
                }
                if layout_status.is_some() || !changes.is_empty() {
                    serve::idle::wake();
                }
                if layout_status.is_some() {
                    self.stands.send_replace(layout_status);
                }
                for outcome in outcomes {
                    outcome.reply();
                }
                if changes.iter().any(Change::needs_scrub) {
                    self.database.scrub();
                }
            }
            Err(error) => {
                // After a failed read, some requests were not executed yet.
                for work in work {
                    work.refuse(&error);
                }
                for outcome in outcomes {
                    outcome.refuse(&error);
                }
            }
        }
    }

    fn update_digests(&self, changes: &[Change], after: &[Option<Digest>]) {
        let mut digests = self.digests.lock();
        for (change, after) in changes.iter().zip(after) {
            let bucket = Places::bucket_of(&change.key);
            if let Some(before) = &change.before {
                digests.take_away(bucket, &change.key, before);
            }
            if let Some(after) = after {
                digests.add(bucket, &change.key, after);
            }
        }
    }

    fn add_hints(&self, owed: Vec<(String, Key)>) {
        let mut hints = self.owed.lock();
        for (missing, key) in owed {
            // If the hints are full, the next comparison finds the difference.
            hints.note(missing, key);
        }
    }
}

/// Executes a request, and returns its answer. Adds the hints for other replicas to `owed`.
fn decide(
    batch: &mut Batch,
    work: Work,
    (me, actor): (&Identity, Actor),
    owed: &mut Vec<(String, Key)>,
) -> Option<Outcome> {
    match work {
        Work::Merge(merges, answer) => {
            let mut outcomes = Vec::with_capacity(merges.len());
            for Merge { key, object, owed: missing, epoch } in merges {
                let outcome = batch.merge(&key, &object, epoch);
                if outcome == Merged::Stored {
                    owed.extend(missing.into_iter().map(|missing| (missing, key.clone())));
                }
                outcomes.push(outcome);
            }
            Some(Outcome::Merged(outcomes, answer))
        }
        Work::Put(put, answer) => {
            let seen = batch.put(&put.key, actor, &put.context, &put.object, put.stamp);
            if seen.is_ok() {
                let others = batch.others(&put.key, me.name.as_str());
                owed.extend(others.into_iter().map(|missing| (missing, put.key.clone())));
            }
            Some(Outcome::Put(seen, answer))
        }
        Work::Forget(states, epoch, answer) => {
            for forget in &states {
                batch.forget(forget, epoch);
            }
            Some(Outcome::Forgotten(answer))
        }
        Work::Learn(news, answer) => Some(Outcome::Learnt(batch.learn(*news, me), answer)),
        Work::Stop => None,
    }
}

impl Work {
    /// The keys of the objects in this request.
    fn keys(&self) -> Vec<&Key> {
        match self {
            Self::Merge(merges, _) => merges.iter().map(|merge| &merge.key).collect(),
            Self::Put(put, _) => vec![&put.key],
            Self::Forget(states, ..) => states.iter().map(|forget| &forget.key).collect(),
            Self::Learn(..) | Self::Stop => Vec::new(),
        }
    }

    // Ignores callers that no longer wait.
    fn refuse(self, error: &WriteError) {
        match self {
            Self::Merge(_, answer) => drop(answer.send(Err(error.clone()))),
            Self::Put(_, answer) => drop(answer.send(Err(error.clone()))),
            Self::Forget(_, _, answer) => drop(answer.send(Err(error.clone()))),
            Self::Learn(_, answer) => drop(answer.send(Err(error.clone()))),
            Self::Stop => (),
        }
    }
}

fn load_batch(objects: &dyn Data, work: &[Work], layout_status: Option<Arc<LayoutStatus>>) -> sql::Result<Batch> {
    let mut batch = Batch::begin(layout_status);
    let keys: BTreeSet<&Key> = work.iter().flat_map(Work::keys).collect();
    let mut found = tables::load_each(objects, keys.iter().copied())?;
    for key in keys {
        batch.load(key.clone(), found.remove(key));
    }
    Ok(batch)
}

impl Outcome {
    // Ignore callers that no longer wait.
    fn reply(self) {
        match self {
            Self::Merged(merged, answer) => drop(answer.send(Ok(merged))),
            Self::Put(seen, answer) => drop(answer.send(Ok(seen))),
            Self::Forgotten(answer) => drop(answer.send(Ok(()))),
            Self::Learnt(learnt, answer) => drop(answer.send(Ok(learnt))),
        }
    }

    fn refuse(self, error: &WriteError) {
        match self {
            Self::Merged(_, answer) => drop(answer.send(Err(error.clone()))),
            Self::Put(_, answer) => drop(answer.send(Err(error.clone()))),
            Self::Forgotten(answer) => drop(answer.send(Err(error.clone()))),
            Self::Learnt(_, answer) => drop(answer.send(Err(error.clone()))),
        }
    }
}
