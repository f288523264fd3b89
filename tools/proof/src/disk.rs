//! A replica's data in memory, and the commit of a batch to it. It replaces SQLite and the witness file of `crates/replica`.
//!
//! The product's crates (`journal`, `stock`, `order-rules`) make all decisions; this module only stores the result. A disk can be
//! copied, restored, lost and full.

use journal::{ActorId, Arrived, Draft, Entry, Hash, Held, Machine, Run, Witness};
use std::collections::BTreeMap;

/// The tables of a tier in memory. The counterpart in SQLite is `replica::Stored`.
pub trait Tables {
    /// The state of one batch, which decides its commands.
    type Machine: Machine;
    /// The state computed from the journals.
    type Fold: Clone + Default;

    /// Loads the rows that a batch will use.
    fn load(
        &self,
        fold: &Self::Fold,
        me: ActorId,
        now_ms: u64,
        commands: &[Command<Self>],
        arrived: &[Arrived<Op<Self>>],
    ) -> Self::Machine;

    /// Stores the changes of a batch.
    ///
    /// # Errors
    /// A message if the batch breaks an invariant. This is always a bug in the product.
    fn save(&self, fold: &mut Self::Fold, me: ActorId, batch: &Self::Machine) -> Result<(), String>;

    /// Returns the entry that opens the journal of a new incarnation.
    fn opening(&self) -> Op<Self>;
}

/// The content of a tier's journal entries.
pub type Op<T> = <<T as Tables>::Machine as Machine>::Op;
/// A command to a tier's writer.
pub type Command<T> = <<T as Tables>::Machine as Machine>::Command;
/// The writer's reply to a command.
pub type Reply<T> = <<T as Tables>::Machine as Machine>::Reply;

/// A replica's data.
pub struct Disk<M: Tables> {
    /// The actor that writes to this disk.
    pub identity: Option<ActorId>,
    /// The head of each journal, and which journals have ended.
    pub held: Held,
    /// The entries by actor, numbered from 1 without gaps.
    pub journals: BTreeMap<ActorId, Vec<Entry>>,
    /// The state computed from the journals.
    pub fold: M::Fold,
}

impl<M: Tables> Clone for Disk<M> {
    fn clone(&self) -> Self {
        let Self { identity, held, journals, fold } = self;
        Self { identity: *identity, held: held.clone(), journals: journals.clone(), fold: fold.clone() }
    }
}

impl<M: Tables> Default for Disk<M> {
    fn default() -> Self {
        let (held, journals, fold) = (Held::default(), BTreeMap::new(), M::Fold::default());
        Self { identity: None, held, journals, fold }
    }
}

/// The result of a commit.
pub enum Committed<R> {
    /// The batch is on disk. The caller must write the witness before it sends any reply.
    Done {
        /// The replies, in the order of the commands. A replica that has handed its journal over gives none.
        replies: Vec<R>,
        /// The witness to write; `None` if the batch wrote nothing.
        witness: Option<Witness>,
    },
    /// This replica's actor has ended, and no command was decided. Contains the reason.
    Ended(String),
}

impl<M: Tables> Disk<M> {
    /// Returns the hash of entry `seq` of `actor`, if it is stored here.
    pub fn hash_at(&self, actor: ActorId, seq: u64) -> Option<Hash> {
        if seq == 0 {
            return Some(journal::Head::genesis(actor).hash);
        }
        let index = usize::try_from(seq - 1).ok()?;
        self.journals.get(&actor)?.get(index).map(|entry| entry.head.hash)
    }

    /// Returns up to `most` entries of `actor` after entry `held`; `None` if there are none.
    pub fn run_after(&self, actor: ActorId, held: u64, most: usize) -> Option<Run> {
        let journal = self.journals.get(&actor)?;
        let from = usize::try_from(held).ok().filter(|from| *from < journal.len())?;
        let entries = &journal[from..journal.len().min(from.saturating_add(most))];
        let after = if from == 0 { journal::Head::genesis(actor) } else { journal[from - 1].head };
        let bodies = entries.iter().map(|entry| entry.body.clone()).collect();
        Some(Run { actor, after, bodies, head: entries.last()?.head })
    }

    /// Commits one batch: the entries that `arrived` from other replicas, then the `commands`.
    ///
    /// # Errors
    /// A message if an invariant is broken that the product itself asserts. Nothing was stored.
    pub fn commit(
        &mut self,
        tables: &M,
        now_ms: u64,
        arrived: &[Run],
        commands: Vec<Command<M>>,
    ) -> Result<Committed<Reply<M>>, String> {
        let me = self.identity.ok_or("a replica without a name was asked to write")?;
        let mut draft = Draft::new(me, self.held.clone());
        for run in arrived {
            let held = draft.entry_to_compare(run).and_then(|(actor, seq)| self.hash_at(actor, seq));
            draft.accept_run(run, held).map_err(|error| error.to_string())?;
        }
        if let Some((reason, held)) = draft.state_if_actor_ended(&self.held) {
            self.held = held;
            return Ok(Committed::Ended(reason));
        }
        let mut machine = tables.load(&self.fold, me, now_ms, &commands, draft.arrived());
        let decided = journal::decide(&mut machine, draft, || tables.opening(), commands);
        tables.save(&mut self.fold, me, &machine)?;
        for entry in decided.entries {
            self.journals.entry(entry.actor).or_default().push(entry);
        }
        self.held = decided.held;
        Ok(Committed::Done { replies: decided.replies.into_iter().flatten().collect(), witness: decided.witness })
    }

    /// Continues as a new actor, which owns no units.
    pub fn become_actor(&mut self, actor: ActorId) {
        self.identity = Some(actor);
    }
}
