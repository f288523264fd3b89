//! The chain: `hash = BLAKE3(previous hash ‖ body)`, from a first hash that depends on the actor.

use crate::{ActorId, Hash};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The end of a journal: the number of its last entry, and the hash of the chain up to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Head {
    /// Number of the last entry; 0 where there is none.
    pub seq: u64,
    /// Hash of the chain up to that entry.
    pub hash: Hash,
}

/// How far a replica holds the journal of each actor.
pub type Heads = BTreeMap<ActorId, Head>;

impl Head {
    /// The head of an empty journal.
    ///
    /// It depends on the actor, so an entry of one journal can't be inserted into another.
    pub fn genesis(actor: ActorId) -> Self {
        Self { seq: 0, hash: Hash::from_bytes(*blake3::hash(actor.bytes()).as_bytes()) }
    }

    /// The head after one more entry.
    ///
    /// Numbers saturate at [`u64::MAX`], which no writer reaches.
    #[must_use]
    pub fn next(&self, body: &Body) -> Self {
        let mut hasher = blake3::Hasher::new();
        hasher.update(self.hash.bytes()).update(body.text().as_bytes());
        Self { seq: self.seq.saturating_add(1), hash: Hash::from_bytes(*hasher.finalize().as_bytes()) }
    }
}

/// The body of an entry: JSON, byte for byte as its writer wrote it, because the hash covers these bytes. Cheap to clone.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Body(Arc<RawValue>);

impl PartialEq for Body {
    fn eq(&self, other: &Self) -> bool {
        self.text() == other.text()
    }
}

impl Eq for Body {}

impl Body {
    /// Serialises a value.
    ///
    /// # Errors
    /// When `value` has no JSON form, such as a map whose keys are not strings.
    pub fn write(value: &impl Serialize) -> Result<Self, serde_json::Error> {
        serde_json::value::to_raw_value(value).map(|raw| Self(raw.into()))
    }

    /// Wraps a text that was stored or received.
    ///
    /// # Errors
    /// When it is not one JSON value.
    pub fn from_text(text: String) -> Result<Self, serde_json::Error> {
        RawValue::from_string(text).map(|raw| Self(raw.into()))
    }

    /// The text as its writer wrote it.
    pub fn text(&self) -> &str {
        self.0.get()
    }

    /// Parses the body.
    ///
    /// # Errors
    /// When it is not a `T`: a newer version wrote it, or another tier.
    pub fn read<T: DeserializeOwned>(&self) -> Result<T, serde_json::Error> {
        serde_json::from_str(self.text())
    }
}

/// One entry of a journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub actor: ActorId,
    /// Its number and the hash of the chain up to it.
    pub head: Head,
    pub body: Body,
}

/// Consecutive entries of one actor, as they travel between replicas.
///
/// Only the two ends have a hash. The receiver computes the hashes between them, and refuses a run whose bodies do not lead
/// from one end to the other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    pub actor: ActorId,
    /// The head just before the first of them.
    pub after: Head,
    /// The bodies, in order.
    pub bodies: Vec<Body>,
    /// The head after the last of them.
    pub head: Head,
}

impl Run {
    /// The run of `bodies` that follow `after`.
    pub fn following(actor: ActorId, after: Head, bodies: Vec<Body>) -> Self {
        let head = bodies.iter().fold(after, |head, body| head.next(body));
        Self { actor, after, bodies, head }
    }
}
