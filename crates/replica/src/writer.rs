//! The writer: the one thread that changes a replica's database.
//!
//! Every change waits in one queue, whether it is a local command or a peer's journal entries. Commands run one after
//! another, and each sees the effects of those before it. If two customers want the last copy, the second finds it
//! gone, without any lock on the book.
//!
//! Syncing to disk is the slow part, so the writer uses group commit: the work that arrives during one commit forms the
//! next batch. There is no timer. A lone request is committed at once, and batches grow with the load.
//!
//! Each batch goes through these steps:
//!
//! 1. Accept the peers' entries, load the affected rows, and decide the commands in memory.
//! 2. Store the new entries and the changed rows in one transaction, so that journals and tables always agree.
//! 3. Record our latest entry in the *witness*, a file outside the database.
//! 4. Publish the new state, which lets `link.rs` push the entries, and reply to the callers.
//!
//! The witness is written before anyone hears of an entry. If the database is later replaced by an older copy, the
//! replica notices at its next start, and doesn't sell the same units again. If the transaction fails, every caller in
//! the batch gets the error.
//!
//! With PostgreSQL, the writers of several replicas take turns at one database, and step 3 is skipped.

use crate::Fact;
use crate::engine::Engine;
use crate::replica::{Published, WriteError};
use crate::shared_state::SharedState;
use crate::start::{TAIL_LENGTH, random_actor};
use crate::store;
use crate::stored::{Command, Reply, Stored};
use journal::{ActorId, Draft, HandedOver, Head, Held, Operation, Run, Tail};
use parking_lot::Mutex;
use sql::Data;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, oneshot, watch};

/// Maximum number of work items in one transaction. It limits how long the first caller waits.
const MAX_BATCH: usize = 1024;

/// Time between two trial writes to a PostgreSQL whose disk was full.
const TRIAL_INTERVAL: Duration = Duration::from_secs(5);

pub(crate) type Answer<T> = oneshot::Sender<Result<T, WriteError>>;

/// One item of the writer's queue.
pub(crate) enum Work<M: Stored> {
    /// Execute a command, unless its deadline has passed.
    Command(Command<M>, Option<Instant>, Answer<Reply<M>>),
    /// Store journal entries that were received from a peer.
    Absorb(Vec<Run>, Answer<()>),
    /// Stop accepting an actor's entries, because its journal has forked. Contains the reason.
    Freeze(ActorId, String),
    /// Store a fact about the database, outside the journals.
    Record(Fact, serde_json::Value, Answer<()>),
    /// Continue as a new actor.
    NewActor(Answer<()>),
    /// Stop after all accepted work.
    Stop,
}

/// The work of one transaction. `callers` wait for the `commands`, and `senders` for the `runs`, at the same positions.
struct Batch<M: Stored> {
    commands: Vec<Command<M>>,
    callers: Vec<Answer<Reply<M>>>,
    runs: Vec<Vec<Run>>,
    senders: Vec<Answer<()>>,
    freezes: BTreeMap<ActorId, String>,
    facts: Vec<(Fact, serde_json::Value)>,
    needs_new_actor: bool,
    stop: bool,
}

/// The replies of a committed batch.
struct Answers<M: Stored> {
    replies: Vec<Result<Reply<M>, WriteError>>,
    accepted: Vec<Result<(), WriteError>>,
}

pub(crate) struct Writer<M: Stored> {
    pub(crate) tables: M,
    pub(crate) database: Engine,
    /// Our latest entries, kept in memory so that most pushes need no database read.
    pub(crate) tail: Arc<Mutex<Option<Tail>>>,
    pub(crate) me: ActorId,
    pub(crate) published: watch::Sender<Arc<Published>>,
    /// Whether it is being filled with whole journals, one after the other.
    pub(crate) is_loading: bool,
}

impl<M: Stored> Writer<M> {
    /// Runs until it is told to stop and the queue is empty.
    pub(crate) fn run(mut self, mut queue: mpsc::Receiver<Work<M>>) {
        let mut work = Vec::with_capacity(MAX_BATCH);
        // An empty batch writes the first entry of a new actor before any command arrives.
        if let Err(error) = self.commit(&mut Batch::from_work(std::iter::empty())) {
            self.database.handle_batch_error(&error);
        }
        let mut last_trial = Instant::now();
        while queue.blocking_recv_many(&mut work, MAX_BATCH) > 0 {
            let started = Instant::now();
            metrics::histogram!("journal_batch_size").record(u32::try_from(work.len()).unwrap_or(u32::MAX));
            let mut batch = Batch::from_work(work.drain(..));
            if batch.stop {
                queue.close();
            }
            match self.commit(&mut batch) {
                Ok(answers) => batch.answer(answers),
                Err(error) => {
                    self.publish_failure(&error);
                    batch.refuse(&self.database.handle_batch_error(&error));
                }
            }
            metrics::histogram!("journal_commit_seconds").record(started.elapsed());
            self.database.after_commit(|| !queue.is_empty() || queue.is_closed());
            if self.published.borrow().is_full && last_trial.elapsed() > TRIAL_INTERVAL {
                let is_full = !self.database.has_room();
                self.published.send_modify(|published| Arc::make_mut(published).is_full = is_full);
                last_trial = Instant::now();
            }
        }
        self.database.close();
    }

    /// Executes one batch in one transaction, writes the witness, and publishes the new state.
    fn commit(&mut self, batch: &mut Batch<M>) -> sql::Result<Answers<M>> {
        if batch.needs_new_actor {
            self.replace_actor()?;
        }
        let mut before = self.published.borrow().clone();
        // Replicas that share a PostgreSQL database poll for each other's writes with empty batches. If nothing has
        // changed, a read is enough. Otherwise we need a transaction, whose commit proves that the standbys have those
        // writes too. We also need one to begin a new journal, or to show that a failure is over.
        let is_poll = batch.is_empty() && before.seq(self.me) > 0 && !before.is_failing;
        if is_poll
            && let Some(SharedState { held, standbys, .. }) = self.database.read_shared_state()?
            && held == before.held
            && standbys <= before.standbys
        {
            self.publish(held, standbys);
            return Ok(Answers { replies: Vec::new(), accepted: vec![Ok(()); batch.runs.len()] });
        }
        // After an error, SQLite rolls back on drop. With shared tables, `handle_batch_error` closes the connection.
        let (transaction, held) = self.database.begin()?;
        let data = transaction.data();
        if let Some(held) = held.filter(|held| *held != before.held) {
            // Another replica has written to the shared tables, so the rows that we hold in memory may be outdated.
            self.tables.forget();
            before = Arc::new(Published { me: Some(self.me), held, ..*before });
        }
        // Take the peers' entries first, so that the commands can use any units that those entries hand over.
        let mut draft = Draft::new(self.me, before.held.clone());
        if self.is_loading {
            draft.ignore_prerequisites();
        }
        for (actor, reason) in std::mem::take(&mut batch.freezes) {
            draft.freeze(actor, reason);
        }
        let mut accepted = Vec::with_capacity(batch.runs.len());
        for runs in batch.runs.drain(..) {
            accepted.push(accept_runs(&mut draft, data, &runs)?);
        }
        let commands = std::mem::take(&mut batch.commands);
        // If our own actor has been frozen or retired, it must not write again. Record that, and refuse the batch.
        if let Some((reason, held)) = draft.state_if_actor_ended(&before.held) {
            store::save_ends(data, &before.held, &held)?;
            let standbys = transaction.commit()?;
            self.publish(held, standbys);
            return Ok(Answers::ended(&reason, commands.len(), accepted.len()));
        }
        // The rules do no I/O: load the rows that they need, let them decide, and store the result.
        let mut machine = self.tables.load(data, self.me, &commands, draft.arrived())?;
        let decided = journal::decide(&mut machine, draft, || self.tables.opening(), commands);
        self.tables.save(data, &machine)?;
        store::append(data, &decided.entries)?;
        batch.facts.iter().try_for_each(|(fact, value)| fact.write(data, value))?;
        store::save_ends(data, &before.held, &decided.held)?;
        transaction.send_changes()?;
        let standbys = transaction.commit().or_else(|error| {
            // PostgreSQL may have committed although its answer was lost. The batch's last own entry shows whether it did.
            decided.witness.and_then(|last| self.database.recover_commit(self.me, last.head)).ok_or(error)
        })?;
        // The batch is durable. Write the witness before a peer or a caller can learn of the new entries.
        if let Some(witness) = &decided.witness {
            self.database.witness(witness);
        }
        self.database.remember(decided.held.witness(self.me));
        if let Some(tail) = self.tail.lock().as_mut() {
            tail.extend(decided.entries.into_iter().filter(|entry| entry.actor == self.me));
        }
        self.publish(decided.held, standbys);
        if self.tables.needs_scrub(&machine) {
            self.database.scrub();
        }
        self.tables.committed(machine);
        let replies = decided.replies.into_iter().map(|reply| reply.map_err(|HandedOver| WriteError::HandedOver));
        Ok(Answers { replies: replies.collect(), accepted })
    }

    /// Stores a new identity. The next commit begins its journal.
    fn replace_actor(&mut self) -> sql::Result<()> {
        let me = random_actor();
        let (transaction, _) = self.database.begin()?;
        store::become_actor(transaction.data(), me)?;
        transaction.commit()?;
        tracing::warn!(before = %self.me, actor = %me, "continuing as a new actor without units");
        self.me = me;
        self.tables.forget();
        *self.tail.lock() = Some(Tail::new(me, Head::genesis(me), TAIL_LENGTH));
        Ok(())
    }

    fn publish_failure(&self, error: &sql::Error) {
        let shown = self.published.borrow().clone();
        if matches!(self.database, Engine::Shared(..)) && (!shown.is_failing || error.is_disk_full()) {
            let is_full = shown.is_full || error.is_disk_full();
            self.published.send_replace(Arc::new(Published {
                is_failing: true,
                is_full,
                ..Arc::unwrap_or_clone(shown)
            }));
        }
    }

    fn publish(&self, held: Held, standbys: usize) {
        let shown = self.published.borrow().clone();
        if shown.me != Some(self.me) || (&shown.held.frozen, &shown.held.retired) != (&held.frozen, &held.retired) {
            export_ended_journals(self.me, &held);
        }
        if shown.held != held {
            serve::idle::wake();
        }
        let is_full = shown.is_full && shown.held == held;
        self.published.send_replace(Arc::new(Published {
            me: Some(self.me),
            held,
            standbys,
            is_failing: false,
            is_full,
        }));
    }
}

/// Sets the Prometheus gauges of ended journals. Any value above zero needs an operator.
fn export_ended_journals(me: ActorId, held: &Held) {
    let count = |actors: usize| f64::from(u32::try_from(actors).unwrap_or(u32::MAX));
    metrics::gauge!("journal_frozen_actors").set(count(held.frozen.len()));
    metrics::gauge!("journal_retired_actors").set(count(held.retired.len()));
    metrics::gauge!("journal_own_actor_ended").set(f64::from(u8::from(held.has_ended(me))));
}

/// Accepts the new entries of `runs`. A run that can't be accepted does not affect the others.
fn accept_runs<O: Operation>(
    draft: &mut Draft<O>,
    database: &dyn Data,
    runs: &[Run],
) -> sql::Result<Result<(), WriteError>> {
    let mut verdict = Ok(());
    for run in runs {
        let held = match draft.entry_to_compare(run) {
            Some((actor, seq)) => store::hash_at(database, actor, seq)?,
            None => None,
        };
        if let Err(error) = draft.accept_run(run, held) {
            verdict = Err(WriteError::Rejected(error.to_string()));
        }
    }
    Ok(verdict)
}

impl<M: Stored> Answers<M> {
    fn ended(reason: &str, replies: usize, accepted: usize) -> Self {
        let ended = WriteError::Ended(reason.to_owned());
        let replies = (0..replies).map(|_| Err(ended.clone())).collect();
        Self { replies, accepted: vec![Err(ended); accepted] }
    }
}

impl<M: Stored> Batch<M> {
    fn from_work(work: impl Iterator<Item = Work<M>>) -> Self {
        let mut batch = Self {
            commands: Vec::new(),
            callers: Vec::new(),
            runs: Vec::new(),
            senders: Vec::new(),
            freezes: BTreeMap::new(),
            facts: Vec::new(),
            needs_new_actor: false,
            stop: false,
        };
        for work in work {
            match work {
                Work::Command(_, Some(deadline), caller) if deadline <= Instant::now() => {
                    drop(caller.send(Err(WriteError::Busy)));
                }
                Work::Command(command, _, caller) => {
                    batch.commands.push(command);
                    batch.callers.push(caller);
                }
                Work::Absorb(runs, sender) => {
                    batch.runs.push(runs);
                    batch.senders.push(sender);
                }
                Work::Record(fact, value, sender) => {
                    batch.facts.push((fact, value));
                    batch.notify(sender);
                }
                Work::NewActor(sender) => {
                    batch.needs_new_actor = true;
                    batch.notify(sender);
                }
                Work::Stop => batch.stop = true,
                Work::Freeze(actor, reason) => {
                    batch.freezes.entry(actor).or_insert(reason);
                }
            }
        }
        batch
    }

    /// Tells `sender` when the batch is on disk. An empty run keeps `runs` and `senders` aligned.
    fn notify(&mut self, sender: Answer<()>) {
        self.runs.push(Vec::new());
        self.senders.push(sender);
    }

    /// Whether it has nothing to decide or store.
    fn is_empty(&self) -> bool {
        self.commands.is_empty()
            && self.facts.is_empty()
            && self.freezes.is_empty()
            && self.runs.iter().all(Vec::is_empty)
    }

    /// Sends the replies. A caller that has gone away misses its reply, but its command stays committed.
    fn answer(self, answers: Answers<M>) {
        for (caller, reply) in self.callers.into_iter().zip(answers.replies) {
            drop(caller.send(reply));
        }
        for (sender, accepted) in self.senders.into_iter().zip(answers.accepted) {
            drop(sender.send(accepted));
        }
    }

    fn refuse(self, error: &WriteError) {
        for caller in self.callers {
            drop(caller.send(Err(error.clone())));
        }
        for sender in self.senders {
            drop(sender.send(Err(error.clone())));
        }
    }
}
