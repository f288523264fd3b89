//! Conflict-free replicated data types (CRDTs) for carts, lists and accounts: every replica accepts writes, and all replicas
//! have the same state after they have merged.
//!
//! An [`Object`] has one of two types: [`CounterMap`], an observed-remove map of counters with fields, or [`ElementSet`], a
//! last-writer-wins element set. This crate has no clock, random numbers, storage or network: actors and stamps are arguments,
//! and the caller exchanges copies and calls [`Object::merge`].
//!
//! # How a merge decides
//!
//! Every edit of a [`CounterMap`] has a new [`Dot`]: an actor, and a number that the actor counts from 1 without gaps. A state
//! consists of the [`VersionVector`] of the dots it has seen and, per item and actor, at most one *entry*. An entry never
//! changes; a later edit of the same actor replaces it under a later dot. So a state depends only on the set of edits it has
//! seen. A merge keeps an entry if both states have it, or if the state without it has not seen its dot. If that state has seen
//! the dot, the entry was removed. So there are no tombstones, and a concurrent edit wins over a removal that had not seen it.
//!
//! # Sources
//!
//! - M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski: *A comprehensive study of Convergent and Commutative Replicated Data
//!   Types*, 2011: the laws, the counters, the LWW element set.
//! - A. Bieniusa, M. Zawirski, N. Preguiça, M. Shapiro, C. Baquero, V. Balegas, S. Duarte: *An optimized conflict-free
//!   replicated set*, 2012: a version vector instead of tombstones.
//! - P. S. Almeida, A. Shoker, C. Baquero: *Delta state replicated data types*, 2018: dots with a value each (`DotFun`),
//!   deltas, and why they must be contiguous.

mod actor;
mod canonical;
mod content;
mod context;
mod counters;
mod delta;
mod edit;
mod json;
mod limits;
mod lww;
mod object;
mod version;

pub use actor::{Actor, BadActor, Dot};
pub use content::{Content, Line, Lines};
pub use context::{BadContext, Context};
pub use counters::{CounterMap, MAX_COUNT};
pub use delta::{Delta, Gap};
pub use edit::EditError;
pub use json::NotValid;
pub use limits::{Limits, TooLarge};
pub use lww::ElementSet;
pub use object::{Object, OtherType, PutError};
pub use version::{BadVersion, MAX, MAX_ACTORS, VersionVector};
