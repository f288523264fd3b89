//! One batch of a replica with a journal: folds entries that arrived, executes commands, and writes entries.
//!
//! Pure. A tier implements [`Machine`]; a driver loads the rows that the batch touches, calls [`decide`], and stores the result
//! in one transaction. The driver must not show or send anything of the batch before the transaction and the witness are on
//! disk.

use crate::{ActorId, Body, Draft, Entry, Held, Operation, Witness};
use std::marker::PhantomData;

/// A journal entry with its parsed operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrived<O> {
    pub actor: ActorId,
    pub seq: u64,
    pub op: O,
}

/// The state that one batch of a tier works on.
pub trait Machine {
    /// The operations in this tier's journal.
    type Op: Operation + Send + Sync;
    type Command: Send + 'static;
    /// The replies to commands. A reply is sent only after the batch is on disk.
    type Reply: Send + 'static;

    /// Applies entries in their order.
    fn absorb(&mut self, arrived: Vec<Arrived<Self::Op>>, entry_writer: &mut EntryWriter<Self::Op>);

    /// Executes a command. The entries that it writes belong to the batch.
    fn decide(&mut self, command: Self::Command, entry_writer: &mut EntryWriter<Self::Op>) -> Self::Reply;

    /// Whether a command only passes a journal on. No other command is executed while the replica's own journal is handed over.
    fn is_handover(_command: &Self::Command) -> bool {
        false
    }
}

/// The refusal of a command by a replica that has handed its journal over, and does not have it back yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HandedOver;

/// Appends entries to the replica's own journal, or to one for which it stands in.
#[derive(Debug)]
pub struct EntryWriter<O> {
    me: ActorId,
    /// The journal that gets the next entry.
    journal: ActorId,
    held: Held,
    written: Vec<Entry>,
    op: PhantomData<fn(O)>,
}

impl<O: Operation> EntryWriter<O> {
    /// Appends an entry and returns its number.
    pub fn write(&mut self, op: &O) -> u64 {
        let actor = self.journal;
        assert_eq!(self.held.writer_of(actor), self.me, "only the writer of a journal may append to it");
        let body = Body::write(op).expect("an operation has string keys only, so it has a JSON form");
        let head = self.held.head(actor).next(&body);
        self.written.push(Entry { actor, head, body });
        self.held.append(actor, head, op);
        head.seq
    }

    /// The actor whose journal gets the next entry.
    pub fn actor(&self) -> ActorId {
        self.journal
    }

    /// The journals in which this replica may decide now, its own first.
    pub fn journals(&self) -> Vec<ActorId> {
        self.held.journals_written_by(self.me)
    }

    /// Writes the next entries in this journal.
    pub fn switch_to(&mut self, journal: ActorId) {
        self.journal = journal;
    }

    /// How far each journal is held, with all entries of this batch.
    pub fn held(&self) -> &Held {
        &self.held
    }
}

/// The result of a batch. It has to be stored before any reply is sent.
#[derive(Debug)]
pub struct Decided<R> {
    /// The replies, in the order of the commands.
    pub replies: Vec<Result<R, HandedOver>>,
    /// The entries to append: first those that arrived, then those that were written here.
    pub entries: Vec<Entry>,
    /// How far the replica holds each journal afterwards.
    pub held: Held,
    /// The witness to write before any new entry is visible; `None` if no entry was written here.
    pub witness: Option<Witness>,
}

/// Executes one batch: first the entries that arrived, then the commands in their order. The replica's own actor must not have
/// ended.
///
/// An empty journal starts with the entry `opening`, which names the replica.
pub fn decide<M: Machine>(
    machine: &mut M,
    draft: Draft<M::Op>,
    opening: impl FnOnce() -> M::Op,
    commands: Vec<M::Command>,
) -> Decided<M::Reply> {
    let me = draft.me();
    let Draft { held, mut entries, arrived, .. } = draft;
    let is_empty = held.head(me).seq == 0;
    let mut entry_writer = EntryWriter { me, journal: me, held, written: Vec::new(), op: PhantomData };
    machine.absorb(arrived, &mut entry_writer);
    if is_empty {
        let op = opening();
        let seq = entry_writer.write(&op);
        machine.absorb(vec![Arrived { actor: me, seq, op }], &mut entry_writer);
    }
    let execute = |command| {
        let is_allowed = entry_writer.held.may_write(me, me) || M::is_handover(&command);
        is_allowed.then(|| machine.decide(command, &mut entry_writer)).ok_or(HandedOver)
    };
    let replies = commands.into_iter().map(execute).collect();
    let EntryWriter { held, written, .. } = entry_writer;
    let witness = (!written.is_empty()).then(|| held.witness(me));
    entries.extend(written);
    Decided { replies, entries, held, witness }
}
