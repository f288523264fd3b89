//! Quorum reads and writes, read repair and hinted handoff, as pure state machines.
//!
//! The caller passes in each answer and gets the next steps. This crate does not wait, send, or know what a copy contains: a
//! value is anything that can be merged ([`Join`]). So a repeated write changes nothing, and no order of answers loses one. The
//! caller does the waiting; `placement` decides which replicas hold a key.
//!
//! A read and a write that both met their quorum have a replica in common, so the read sees the write. Without a quorum, one
//! copy is still a success, and the answer contains the number of copies: callers that need certainty check it.
//!
//! Sources: G. DeCandia et al.: *Dynamo: Amazon's Highly Available Key-value Store*, SOSP 2007 (hints, read repair, always
//! writable); D. K. Gifford: *Weighted Voting for Replicated Data*, SOSP 1979 (R + W > N).

mod comparison;
mod copies;
mod hints;
mod read;
mod write;

pub use comparison::lacking;
pub use copies::{Copies, majority};
pub use hints::{Due, Hints};
pub use read::{Found, Read, ReadStep};
pub use write::{QuorumWriteError, Write, WriteStep, Written};

/// A value whose copies can be merged. The merge is commutative, associative and idempotent.
pub trait Join: Clone + PartialEq {
    /// Merges `other` into this value.
    fn join(&mut self, other: &Self);
}
