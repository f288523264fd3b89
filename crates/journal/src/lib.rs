//! The journal: an append-only, hash-chained log with a single writer.
//!
//! An *actor* is one incarnation of a replica's data, and the only writer of its journal, unless it has passed the journal on
//! with a [`Handover`]. Entries are numbered from 1 without gaps and chained by hash.
//!
//! A receiver accepts an entry only if it is the next one, so a lost, repeated, late or blocked message has one effect: the entry
//! is not there yet. Two different entries with one number are a *fork*: two processes wrote as this actor, and its journal is
//! frozen.
//!
//! This crate does no I/O. `replica` drives it, and so do a simulator and a model checker. The tiers define what entries mean,
//! by implementing [`Machine`].

mod absorb;
mod actor;
mod boot;
mod chain;
mod draft;
mod handover;
mod held;
mod machine;
mod reach;
mod tail;

pub use absorb::{Absorbed, absorb};
pub use actor::{ActorId, Hash, InvalidHex};
pub use boot::{Rejoin, Sighting, Verdict, Witness, judge, rejoin};
pub use chain::{Body, Entry, Head, Heads, Run};
pub use draft::{Draft, RunError};
pub use handover::{Handover, Prerequisites};
pub use held::{Frozen, Held, Operation, Retired};
pub use machine::{Arrived, Decided, EntryWriter, HandedOver, Machine, decide};
pub use reach::Reach;
pub use tail::Tail;
