//! The definition of the map of counters: every edit ever made, with what it had seen. No dots, no version vectors, no merge.
//!
//! An edit *writes* units and fields to items, and *kills* writes that it had seen. The state of a replica is the set of edits
//! that it knows. It shows the writes of these edits that none of them kills. Merging two states means uniting two sets. This
//! is simple but slow: its cost grows with the square of the history.

use crdt::{Actor, Line, Lines};
use std::collections::{BTreeMap, BTreeSet};

/// A set of edits, by index in the history.
pub(crate) type EditSet = u128;
/// A set of writes, by index among all writes.
type Writes = u128;
/// The stamp and value of each field.
type Fields = BTreeMap<String, (u64, String)>;

/// Maximum edits, and maximum writes, of a history.
pub(crate) const ROOM: usize = 128;

struct Write {
    actor: Actor,
    item: String,
    net: i64,
    fields: Fields,
}

struct Edit {
    writes: Writes,
    kills: Writes,
}

#[derive(Default)]
pub(crate) struct Model {
    edits: Vec<Edit>,
    writes: Vec<Write>,
}

fn members(set: u128) -> impl Iterator<Item = usize> {
    (0..ROOM).filter(move |place| set >> place & 1 == 1)
}

impl Model {
    /// The number of edits or writes, whichever is larger.
    pub(crate) fn size(&self) -> usize {
        self.writes.len().max(self.edits.len())
    }

    fn written(&self, edits: EditSet) -> Writes {
        members(edits).fold(0, |all, edit| all | self.edits[edit].writes)
    }

    fn alive(&self, edits: EditSet) -> Writes {
        let killed = members(edits).fold(0, |all, edit| all | self.edits[edit].kills);
        self.written(edits) & !killed
    }

    /// Returns those of the writes that belong to the item.
    fn writes_to_item(&self, writes: Writes, item: &str) -> Writes {
        members(writes).filter(|at| self.writes[*at].item == item).fold(0, |all, at| all | 1 << at)
    }

    fn sum(&self, writes: Writes) -> i64 {
        members(writes).map(|at| self.writes[at].net).sum()
    }

    /// Returns the visible field: the latest one, or that of the larger actor if the stamps are equal.
    fn winner(&self, writes: Writes, name: &str) -> Option<(u64, Actor, &str)> {
        let all = members(writes).map(|at| &self.writes[at]);
        let named =
            all.filter_map(|write| write.fields.get(name).map(|(stamp, value)| (*stamp, write.actor, &**value)));
        named.max_by_key(|(stamp, actor, _)| (*stamp, *actor))
    }

    /// Returns what a replica that knows these edits shows.
    pub(crate) fn shown(&self, edits: EditSet) -> Lines {
        let alive = self.alive(edits);
        let mut items: BTreeMap<&str, Writes> = BTreeMap::new();
        for at in members(alive) {
            *items.entry(&self.writes[at].item).or_default() |= 1 << at;
        }
        let mut lines = Lines::new();
        for (item, writes) in items.into_iter().filter(|(_, writes)| self.sum(*writes) > 0) {
            let mut line = Line::from_count(self.sum(writes));
            for name in members(writes).flat_map(|at| self.writes[at].fields.keys()) {
                let (_, _, value) = self.winner(writes, name).expect("an edit wrote it");
                line.fields.insert(name.clone(), value.to_owned());
            }
            lines.insert(item.to_owned(), line);
        }
        lines
    }

    /// Returns the visible count of an item.
    pub(crate) fn count(&self, edits: EditSet, item: &str) -> i64 {
        self.sum(self.writes_to_item(self.alive(edits), item)).max(0)
    }

    fn edit(&mut self, writes: Vec<Write>, kills: Writes) -> EditSet {
        let first = self.writes.len();
        let written = (first..first + writes.len()).fold(0, |all, at| all | 1 << at);
        self.writes.extend(writes);
        self.edits.push(Edit { writes: written, kills });
        1 << (self.edits.len() - 1)
    }

    /// Returns the actor's own write among these, its count, and those of its fields that are visible.
    fn own(&self, writes: Writes, actor: Actor) -> (Writes, i64, Fields) {
        let mine = members(writes).filter(|at| self.writes[*at].actor == actor);
        let own: Writes = mine.fold(0, |all, at| all | 1 << at);
        assert!(own.count_ones() <= 1, "an actor replaces its own write");
        let fields = members(own).flat_map(|at| &self.writes[at].fields);
        let shown = fields.filter(|(name, _)| self.winner(writes, name).is_some_and(|(_, by, _)| by == actor));
        (own, self.sum(own), shown.map(|(name, written)| (name.clone(), written.clone())).collect())
    }

    /// Adds `by` units. Returns the edit; 0 if there was nothing to do.
    pub(crate) fn add(&mut self, edits: EditSet, actor: Actor, item: &str, by: i64) -> EditSet {
        let seen = self.writes_to_item(self.alive(edits), item);
        let left = self.sum(seen);
        if left.max(0) + by <= 0 {
            return self.remove(edits, item);
        }
        let write = |net, fields| Write { actor, item: item.to_owned(), net, fields };
        if left < 0 {
            return self.edit(vec![write(by, Fields::new())], seen);
        }
        let (own, net, fields) = self.own(seen, actor);
        self.edit(vec![write(net + by, fields)], own)
    }

    /// Removes all seen writes of the item. Returns the edit; 0 if there was nothing to do.
    pub(crate) fn remove(&mut self, edits: EditSet, item: &str) -> EditSet {
        let seen = self.writes_to_item(self.alive(edits), item);
        if seen == 0 { 0 } else { self.edit(Vec::new(), seen) }
    }

    /// Removes all seen writes of the hidden items. Returns the edit; 0 if there was nothing to do.
    pub(crate) fn sweep(&mut self, edits: EditSet) -> EditSet {
        let alive = self.alive(edits);
        let items: BTreeSet<String> = members(alive).map(|at| self.writes[at].item.clone()).collect();
        let hidden = items.iter().map(|item| self.writes_to_item(alive, item)).filter(|writes| self.sum(*writes) <= 0);
        let kills = hidden.fold(0, |all, writes| all | writes);
        if kills == 0 { 0 } else { self.edit(Vec::new(), kills) }
    }

    /// Subtracts units, regardless of the current count. Returns the edit, which every replica may learn.
    pub(crate) fn take(&mut self, actor: Actor, units: &BTreeMap<String, i64>) -> EditSet {
        let write =
            |(item, units): (&String, &i64)| Write { actor, item: item.clone(), net: -units, fields: Fields::new() };
        self.edit(units.iter().map(write).collect(), 0)
    }

    /// Sets a field of a visible item.
    pub(crate) fn set(&mut self, edits: EditSet, actor: Actor, item: &str, field: (&str, &str), stamp: u64) -> EditSet {
        let (name, value) = field;
        let seen = self.writes_to_item(self.alive(edits), item);
        let stamp = self.winner(seen, name).map_or(stamp, |(before, _, _)| stamp.max(before + 1));
        let (own, net, mut fields) = self.own(seen, actor);
        fields.insert(name.to_owned(), (stamp, value.to_owned()));
        self.edit(vec![Write { actor, item: item.to_owned(), net, fields }], own)
    }

    /// Replaces everything that `overwritten` had seen with these lines.
    pub(crate) fn put(
        &mut self,
        edits: EditSet,
        actor: Actor,
        overwritten: EditSet,
        lines: &Lines,
        stamp: u64,
    ) -> EditSet {
        let mut kills = self.written(overwritten);
        let unseen = self.alive(edits) & !kills;
        let mut writes = Vec::new();
        for (item, line) in lines {
            let (own, net, mut fields) = self.own(self.writes_to_item(unseen, item), actor);
            kills |= own;
            for (name, value) in &line.fields {
                if fields.get(name).is_none_or(|(before, _)| *before <= stamp) {
                    fields.insert(name.clone(), (stamp, value.clone()));
                }
            }
            writes.push(Write { actor, item: item.clone(), net: net + line.count, fields });
        }
        self.edit(writes, kills)
    }
}
