//! One batch of a replica with a journal: folds entries that arrived, executes commands, and writes entries.
//!
//! Pure. A tier implements [`Machine`]; a driver loads the rows that the batch touches, calls [`decide`], and stores the result
//! in one transaction. The driver must not show or send anything of the batch before the transaction and the witness are on
//! disk.

use crate::{ActorId, Body, Draft, Entry, Head, Held, Operation, Witness};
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
}

/// Appends entries to the replica's own journal.
#[derive(Debug)]
pub struct EntryWriter<O> {
    actor: ActorId,
    head: Head,
    written: Vec<Entry>,
    retired: Vec<(ActorId, Head)>,
    op: PhantomData<fn(O)>,
}

impl<O: Operation> EntryWriter<O> {
    /// A writer that continues after `head`.
    fn new(actor: ActorId, head: Head) -> Self {
        Self { actor, head, written: Vec::new(), retired: Vec::new(), op: PhantomData }
    }

    /// Appends an entry and returns its number.
    pub fn write(&mut self, op: &O) -> u64 {
        let body = Body::write(op).expect("an operation has string keys only, so it has a JSON form");
        self.head = self.head.next(&body);
        self.written.push(Entry { actor: self.actor, head: self.head, body });
        self.retired.extend(op.retires());
        self.head.seq
    }

    /// The actor that writes.
    pub fn actor(&self) -> ActorId {
        self.actor
    }
}

/// The result of a batch. It has to be stored before any reply is sent.
#[derive(Debug)]
pub struct Decided<R> {
    /// The replies, in the order of the commands.
    pub replies: Vec<R>,
    /// The entries to append: first those of other actors, then the own ones.
    pub entries: Vec<Entry>,
    /// The number of own entries, at the end of `entries`.
    pub own: usize,
    /// How far the replica holds each journal afterwards.
    pub held: Held,
    /// The witness to write before any own entry is visible; `None` if there is no own entry.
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
    let Draft { mut held, mut entries, arrived, .. } = draft;
    let head = held.head(me);
    let mut entry_writer = EntryWriter::new(me, head);
    machine.absorb(arrived, &mut entry_writer);
    if head.seq == 0 {
        let op = opening();
        let seq = entry_writer.write(&op);
        machine.absorb(vec![Arrived { actor: me, seq, op }], &mut entry_writer);
    }
    let replies = commands.into_iter().map(|command| machine.decide(command, &mut entry_writer)).collect();
    let own = entry_writer.written.len();
    let witness = entry_writer.written.last().map(|entry| Witness { actor: me, head: entry.head });
    if own > 0 {
        held.heads.insert(me, entry_writer.head);
    }
    for (actor, end) in entry_writer.retired {
        held.retire(actor, end);
    }
    entries.extend(entry_writer.written);
    Decided { replies, entries, own, held, witness }
}
