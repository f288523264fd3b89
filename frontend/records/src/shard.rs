//! One shard of a table as the cart tier stores it: an object, and its successors. Pure.
//!
//! Every process that writes to an object adds an actor to it for good, so the object of a shop that is switched on daily is full
//! after three years. Later writes then go to a *successor*, whose key is that of the full object with a `+`.
//!
//! Nothing is copied to a successor, because a copy of an outdated state would bring back what has been changed or deleted since.
//! The shard is the merge of all its objects instead. A record moves when it is written: its new entry goes to the last object, and its
//! old entry is dropped from the full one, which needs no actor.

use crate::old_formats::first_valid;
use crate::{Fields, StoreError};
use crdt::{Actor, Context, CounterMap, EditError, Limits, Line, Lines, MAX_ACTORS, Object};
use std::collections::BTreeMap;
use tier_clients::objects::Author;

/// What a successor's key has more than its predecessor's.
pub(crate) const SUCCESSOR: &str = "+";
/// The actors at which an object gets a successor.
const FULL: usize = MAX_ACTORS - 24;

/// What an edit does to one item.
#[derive(Clone, Debug)]
pub(crate) enum Write {
    Replace(Fields),
    /// Sets these fields, and leaves the others alone.
    Update(Fields),
    Increment,
    Remove,
}

/// The writes of an edit, by item. Each item has its writes in the order in which they were made.
pub(crate) type Writes = BTreeMap<String, Vec<Write>>;

#[derive(Clone, Debug, Default)]
pub(crate) struct Shard {
    /// The object and its successors.
    pub(crate) objects: Vec<CounterMap>,
    /// Their visible items.
    pub(crate) lines: Lines,
}

pub(crate) fn is_full(object: &CounterMap) -> bool {
    object.version().len() >= FULL
}

/// Returns the actor that marks the object at this position as a successor.
pub(crate) const fn mark(position: usize) -> Actor {
    Actor::from_bits(u128::MAX - position as u128)
}

impl Shard {
    pub(crate) fn new(objects: Vec<CounterMap>) -> Self {
        let mut shard = Self { objects, lines: Lines::new() };
        shard.lines = shard.merged().lines();
        shard
    }

    /// Returns the shard with these states of its objects merged in; `None` if they have nothing new.
    pub(crate) fn with_states<'a>(&self, states: impl IntoIterator<Item = (usize, &'a CounterMap)>) -> Option<Self> {
        let mut merged = None;
        for (position, state) in states {
            if self.objects.get(position) != Some(state) {
                let objects = merged.get_or_insert_with(|| self.objects.clone());
                objects.resize(objects.len().max(position + 1), CounterMap::new());
                objects[position].merge(state);
            }
        }
        merged.filter(|objects| *objects != self.objects).map(Self::new)
    }

    fn merged(&self) -> CounterMap {
        let mut merged = CounterMap::new();
        for object in &self.objects[first_valid(&self.objects)..] {
            merged.merge(object);
        }
        merged
    }

    /// Whether the next write begins a successor.
    pub(crate) fn needs_successor(&self) -> bool {
        self.objects.last().is_some_and(is_full)
    }

    /// Returns the position of the object that takes new writes.
    pub(crate) fn open_position(&self) -> usize {
        if self.needs_successor() { self.objects.len() } else { self.objects.len().saturating_sub(1) }
    }

    /// Applies the writes, as an actor of the object at `open`. Returns the new states by position: that of this object, and those of
    /// the earlier objects that have lost entries.
    pub(crate) fn edited(
        &self,
        open: usize,
        writes: &Writes,
        author: Author,
    ) -> Result<BTreeMap<usize, CounterMap>, StoreError> {
        let too_large = |error: &dyn std::error::Error| StoreError::TooLarge(error.to_string());
        let mut merged = self.merged();
        if open > 0 && open == self.objects.len() {
            merged.merge(&CounterMap::taken(mark(open), &BTreeMap::new()).map_err(|error| too_large(&error))?);
        }
        apply(&mut merged, writes, author).map_err(|error| too_large(&error))?;

        let earlier = first_valid(&self.objects)..open;
        let has_written = |position: usize, actor| self.objects[position].version().get(actor) > 0;
        let newest = merged.part(|actor| !earlier.clone().any(|position| has_written(position, actor)));
        // The replicas would refuse it, and look as if they were down.
        let limits = Limits { actors: usize::MAX, ..Limits::default() };
        Object::Counters(newest.clone()).fits(&limits).map_err(|error| too_large(&error))?;

        let earlier = earlier.map(|position| (position, merged.part(|actor| has_written(position, actor))));
        Ok(earlier.filter(|(position, state)| *state != self.objects[*position]).chain([(open, newest)]).collect())
    }
}

fn apply(map: &mut CounterMap, writes: &Writes, Author { actor, stamp }: Author) -> Result<(), EditError> {
    // A put copies the whole map, so all new items share one.
    let mut new = Lines::new();
    for (item, write) in writes.iter().flat_map(|(item, writes)| writes.iter().map(move |write| (item, write))) {
        match (write, new.get_mut(item)) {
            (Write::Replace(fields), _) => {
                // Otherwise the item would keep the last entry of every process that has written it.
                map.remove(actor, item)?;
                new.insert(item.clone(), Line { count: 1, fields: fields.clone() });
            }
            (Write::Remove, _) => {
                map.remove(actor, item)?;
                new.remove(item);
            }
            (Write::Update(fields), Some(line)) => line.fields.extend(fields.clone()),
            (Write::Update(fields), None) => {
                for (name, value) in fields {
                    map.set(actor, item, name, value, stamp)?;
                }
            }
            (Write::Increment, _) => drop(map.add(actor, item, 1)?),
        }
    }
    if !new.is_empty() {
        // The empty context replaces nothing. All fields get one stamp, so of two concurrent records one wins as a whole.
        map.put(actor, &Context::default(), &new, stamp)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Contents, Kind};
    use std::sync::Arc;

    const NUMBER: Kind<u64> = Kind::text("", "number");

    /// Returns a table with these keys, whose object is full.
    fn full_table(keys: &[&str]) -> Contents {
        let mut table = Contents::default();
        table.edit_as(1, |edit| keys.iter().for_each(|key| edit.put(&NUMBER, key, &0))).expect("room");
        let mut object = table.shards[0].objects[0].clone();
        for writer in 0..FULL as u128 {
            object.add(Actor::from_bits(writer << 64), "old", 1).expect("an edit");
        }
        object.remove(Actor::from_bits(0), "old").expect("an edit");
        Contents::new(vec![Arc::new(Shard::new(vec![object]))], true)
    }

    fn numbers(table: &Contents) -> Vec<String> {
        table.all(&NUMBER).iter().map(|(key, number)| format!("{key}={number}")).collect()
    }

    #[test]
    fn two_frontends_begin_a_successor_without_undoing_each_other() {
        let mut one = full_table(&["deleted", "lowered", "other", "untouched"]);
        let mut other = one.clone();
        one.edit_as(2, |edit| assert_eq!(edit.remove(&NUMBER, "deleted"), Some(0))).expect("room");
        one.edit_as(2, |edit| edit.put(&NUMBER, "lowered", &10)).expect("room");
        other.edit_as(3, |edit| edit.put(&NUMBER, "other", &5)).expect("room");
        one.merge(&other);
        assert_eq!(numbers(&one), ["lowered=10", "other=5", "untouched=0"]);
        let first = &one.shards[0].objects[0];
        assert_eq!(first.lines().into_keys().collect::<Vec<_>>(), ["untouched"]);
        assert_eq!(first.version(), other.shards[0].objects[0].version());
    }

    #[test]
    fn a_successor_without_the_mark_replaces_its_predecessor() {
        let mut copy = Contents::default();
        copy.edit_as(2, |edit| edit.put(&NUMBER, "kept", &1)).expect("room");
        let objects = [full_table(&["deleted", "kept"]), copy].map(|table| table.shards[0].objects[0].clone());
        let mut table = Contents::new(vec![Arc::new(Shard::new(objects.into()))], true);
        table.edit_as(3, |edit| edit.put(&NUMBER, "new", &2)).expect("room");
        assert_eq!(numbers(&table), ["kept=1", "new=2"]);
    }
}
