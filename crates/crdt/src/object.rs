//! An object of either type: the value of a key, which replicas merge, compare and send.

use crate::{Actor, Content, Context, CounterMap, EditError, ElementSet, Limits, TooLarge, canonical};
use serde::{Deserialize, Serialize};

/// The error for two objects of different types, which can't be merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("type: the object is {here}, not {given}")]
pub struct OtherType {
    /// The type of the local object.
    pub here: &'static str,
    /// The type of the other one.
    pub given: &'static str,
}

/// Why a [`put`](Object::put) was refused. Nothing was changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PutError {
    /// The new content has another type than the object.
    #[error(transparent)]
    OtherType(#[from] OtherType),
    /// The new content is out of range.
    #[error(transparent)]
    Edit(#[from] EditError),
}

/// The value of a key. The JSON is that of its type, with a field `type`: `counters` or `elements`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Object {
    Counters(CounterMap),
    /// A last-writer-wins element set.
    Elements(ElementSet),
}

impl Content {
    /// The name of the type, as in JSON.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Counters { .. } => "counters",
            Self::Elements { .. } => "elements",
        }
    }
}

impl Object {
    /// The name of the type, as in JSON.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Counters(_) => "counters",
            Self::Elements(_) => "elements",
        }
    }

    /// Merges `other` into this object. Returns whether that changed it.
    ///
    /// # Errors
    /// [`OtherType`] if the types differ; nothing is changed then.
    pub fn merge(&mut self, other: &Self) -> Result<bool, OtherType> {
        match (self, other) {
            (Self::Counters(mine), Self::Counters(theirs)) => Ok(mine.merge(theirs)),
            (Self::Elements(mine), Self::Elements(theirs)) => Ok(mine.merge(theirs)),
            (here, given) => Err(OtherType { here: here.kind(), given: given.kind() }),
        }
    }

    /// Replaces everything that `context` had seen with `target`; see [`CounterMap::put`] and [`ElementSet::put`].
    ///
    /// # Errors
    /// [`PutError`] if `target` has another type, or is out of range.
    pub fn put(&mut self, actor: Actor, context: &Context, target: &Content, stamp: u64) -> Result<(), PutError> {
        match (self, target) {
            (Self::Counters(map), Content::Counters { items }) => {
                map.put(actor, context, items, stamp)?;
            }
            (Self::Elements(set), Content::Elements { elements }) => set.put(actor, context, elements, stamp)?,
            (here, given) => return Err(OtherType { here: here.kind(), given: given.kind() }.into()),
        }
        Ok(())
    }

    /// The visible content.
    pub fn content(&self) -> Content {
        match self {
            Self::Counters(map) => Content::Counters { items: map.lines() },
            Self::Elements(set) => Content::Elements { elements: set.elements() },
        }
    }

    /// The version that a reader of this state has seen, to be sent with a later [`put`](Self::put).
    pub fn context(&self) -> Context {
        match self {
            Self::Counters(map) => map.context(),
            Self::Elements(set) => set.context(),
        }
    }

    /// Whether there is no visible content.
    pub fn has_no_visible_content(&self) -> bool {
        match self {
            Self::Counters(map) => map.has_no_visible_content(),
            Self::Elements(set) => set.has_no_visible_content(),
        }
    }

    /// The canonical bytes of the state: equal states have equal bytes, and different ones differ. The format is described in
    /// `canonical`; it can't be read back.
    pub fn canonical_bytes(&self) -> Vec<u8> {
        canonical::bytes(self)
    }

    /// The BLAKE3 hash of the [canonical bytes](Self::canonical_bytes).
    pub fn digest(&self) -> [u8; 32] {
        blake3::hash(&self.canonical_bytes()).into()
    }

    /// Checks that the state is within these limits.
    ///
    /// # Errors
    /// [`TooLarge`] with the first limit that it exceeds.
    pub fn fits(&self, limits: &Limits) -> Result<(), TooLarge> {
        match self {
            Self::Counters(map) => limits.check_counters(&map.items, map.vv.len())?,
            Self::Elements(set) => limits.check_elements(set)?,
        }
        limits.check_bytes(self.canonical_bytes().len())
    }
}
