//! The observed-remove map of counters: its state, its visible content, and the merge. The edits are in `edit`, the JSON in
//! `json`.

use crate::{Actor, Context, Dot, Line, Lines, VersionVector};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Maximum count of an entry, positive or negative, and maximum count of an item after an edit.
pub const MAX_COUNT: i64 = 1_000_000;

/// A field as written by one actor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Field {
    pub(crate) stamp: u64,
    pub(crate) value: String,
}

/// The units and fields of an item that one actor has written. It is written once, under the dot `n` of that actor, and never
/// changed.
///
/// The fields are inside, so they are removed together with the entry. Fields beside the entries would need a separate rule for
/// their removal, and two copies could apply it in different orders.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Entry {
    pub(crate) n: u64,
    pub(crate) net: i64,
    pub(crate) fields: BTreeMap<String, Field>,
}

/// The entries of one item, at most one for each actor.
pub(crate) type Item = BTreeMap<Actor, Entry>;

/// An observed-remove map of counters with fields: a cart, a list, an account.
///
/// An item is visible if the sum of its entries is above zero. Its value of a field is the one with the largest (stamp, actor)
/// of all entries. An entry is dropped when a writer that has seen it removes the item or replaces the object.
///
/// # Concurrent removals and edits
///
/// A removal removes exactly the entries that it has seen. A concurrent edit has written a new entry of its actor, with *all*
/// units that this actor had counted and the fields it had written, and that entry stays. So only the part of that actor
/// survives: units and fields written only by others are removed. In particular, setting a field does not keep an item if the
/// actor has no units of it.
///
/// # JSON
///
/// `{"vv": [[actor, n], …], "items": {id: [[index, n, net, {field: [stamp, value]}], …]}}`; `index` refers to `vv`, which is
/// sorted by actor, and an empty object of fields is omitted. The same form is stored and sent. It is validated when it is
/// read: every `n` is at least 1 and was seen, every count is within [`MAX_COUNT`], and no actor occurs twice in an item.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "crate::json::CounterMapJson", into = "crate::json::CounterMapJson")]
pub struct CounterMap {
    pub(crate) vv: VersionVector,
    /// Every item has an entry, and the dot of every entry is in `vv`.
    pub(crate) items: BTreeMap<String, Item>,
}

/// Returns the field with this name that has the largest (stamp, actor).
pub(crate) fn winner<'a>(item: &'a Item, name: &str) -> Option<(Actor, &'a Field)> {
    let written = item.iter().filter_map(|(actor, entry)| Some((*actor, entry.fields.get(name)?)));
    written.max_by_key(|(actor, field)| (field.stamp, *actor))
}

pub(crate) fn sum(item: &Item) -> i64 {
    item.values().map(|entry| entry.net).sum()
}

fn line(item: &Item) -> Option<Line> {
    let count = sum(item);
    if count <= 0 {
        return None;
    }
    let names = item.values().flat_map(|entry| entry.fields.keys());
    let shown = names.filter_map(|name| Some((name.clone(), winner(item, name)?.1.value.clone())));
    Some(Line { count, fields: shown.collect() })
}

impl CounterMap {
    /// An empty object.
    pub const fn new() -> Self {
        Self { vv: VersionVector::new(), items: BTreeMap::new() }
    }

    /// The edits that this state has seen.
    ///
    /// Every edit takes a dot, removals too. So two states that result from edits and merges are equal if their versions are.
    pub const fn version(&self) -> &VersionVector {
        &self.vv
    }

    /// The version that a reader of this state has seen, to be sent with a later `put`.
    pub fn context(&self) -> Context {
        Context::from_seen(self.vv.clone())
    }

    /// The visible count of an item; never negative.
    pub fn count(&self, item: &str) -> i64 {
        self.items.get(item).map_or(0, sum).max(0)
    }

    /// The value of an item's field, if the item is visible and has the field.
    pub fn field(&self, item: &str, name: &str) -> Option<&str> {
        let item = self.items.get(item).filter(|item| sum(item) > 0)?;
        Some(&winner(item, name)?.1.value)
    }

    /// The visible items.
    pub fn lines(&self) -> Lines {
        self.items.iter().filter_map(|(id, item)| Some((id.clone(), line(item)?))).collect()
    }

    /// Whether no item is visible. Seen edits are still stored.
    pub fn has_no_visible_content(&self) -> bool {
        self.items.values().all(|item| sum(item) <= 0)
    }

    /// The number of hidden items: concurrent edits have left zero or fewer units of them.
    pub fn hidden(&self) -> usize {
        self.items.values().filter(|item| sum(item) <= 0).count()
    }

    /// Merges `other` into this state. Returns whether that changed it.
    ///
    /// Commutative, associative and idempotent for all valid states, even for those that no correct history leads to: of two
    /// entries with the same dot, the larger one stays.
    pub fn merge(&mut self, other: &Self) -> bool {
        let holds = |id: &str, dot: Dot| holds(&other.items, id, dot);
        self.join(&other.vv, holds, &other.items)
    }

    /// Returns the edits of some actors, as a state of its own. It is the reverse of merging two states without a common actor.
    ///
    /// The part lacks the entries that other actors have removed, and also the dots of those removals. So unlike the results of edits, two
    /// parts with the same version can differ. They merge like any other states.
    #[must_use]
    pub fn part(&self, is_included: impl Fn(Actor) -> bool) -> Self {
        let mut part = Self { vv: VersionVector::new(), items: self.items.clone() };
        part.retain(|_, dot| is_included(dot.actor));
        for dot in self.vv.iter().filter(|dot| is_included(dot.actor)) {
            part.vv.observe(dot);
        }
        part
    }

    /// Merges a state that has seen `vv`. `holds` says which of its entries still exist, and `entries` are those to add.
    pub(crate) fn join(
        &mut self,
        vv: &VersionVector,
        holds: impl Fn(&str, Dot) -> bool,
        entries: &BTreeMap<String, Item>,
    ) -> bool {
        let mut changed = self.retain(|id, dot| !vv.contains(dot) || holds(id, dot));
        for (id, item) in entries {
            for (actor, entry) in item {
                let dot = Dot { actor: *actor, n: entry.n };
                let mine = self.items.get(id).and_then(|item| item.get(actor));
                let taken = match mine {
                    Some(mine) if mine.n == dot.n => entry > mine,
                    _ => !self.vv.contains(dot),
                };
                if taken {
                    self.items.entry(id.clone()).or_default().insert(*actor, entry.clone());
                    changed = true;
                }
            }
        }
        // This must be last: the entries above are compared with the edits that were seen before.
        changed | self.vv.join(vv)
    }

    /// Drops all other entries. Returns whether there were any.
    pub(crate) fn retain(&mut self, keep: impl Fn(&str, Dot) -> bool) -> bool {
        let mut dropped = false;
        self.items.retain(|id, item| {
            item.retain(|actor, entry| {
                let kept = keep(id, Dot { actor: *actor, n: entry.n });
                dropped |= !kept;
                kept
            });
            !item.is_empty()
        });
        dropped
    }
}

/// Whether the item has an entry with exactly this dot.
pub(crate) fn holds(items: &BTreeMap<String, Item>, id: &str, dot: Dot) -> bool {
    items.get(id).and_then(|item| item.get(&dot.actor)).is_some_and(|entry| entry.n == dot.n)
}
