//! The stored form of a page: named texts, each of which keeps all versions that were written at the same time.
//!
//! A version is an item of the object, named after its slot and its hash. A write removes the versions that it has seen, and adds
//! its own. So if two frontends write a slot without seeing each other, the merged object has both versions. Customers see the
//! later one, and the desk shows the other until staff have chosen.

use crdt::{CounterMap, EditError};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use tier_clients::objects::Author;

/// Maximum bytes of a field of an object.
const PART_BYTES: usize = 2_000;
/// An item has room for 32 fields, one of which is [`TIME`].
const MAX_PARTS: usize = 31;
/// Maximum bytes of a text. A part ends between two characters, so it can be three bytes shorter.
pub(crate) const MAX_BYTES: usize = MAX_PARTS * (PART_BYTES - 3);
const TIME: &str = "at";
/// More than the bytes that an object needs for a version besides its name and text.
const VERSION_OVERHEAD: usize = 160;

/// The versions of each slot, the latest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Slots(BTreeMap<String, Vec<String>>);

pub(crate) fn fingerprint(text: &str) -> String {
    blake3::hash(text.as_bytes()).to_hex()[..16].to_owned()
}

impl Slots {
    pub(crate) fn from_map(map: &CounterMap) -> Self {
        let mut versions = Vec::new();
        for (item, mut line) in map.lines() {
            let Some((name, _)) = item.rsplit_once(' ') else { continue };
            let time: Option<u64> = line.fields.get(TIME).and_then(|time| time.parse().ok());
            let text: String = (0..MAX_PARTS).map_while(|part| line.fields.remove(&part.to_string())).collect();
            versions.push((Reverse(time), name.to_owned(), text));
        }
        versions.sort();
        let mut slots = Self::default();
        for (_, name, text) in versions {
            slots.0.entry(name).or_default().push(text);
        }
        slots
    }

    /// Writes the differences to `before`, which are the slots of `map`.
    pub(crate) fn write(&self, before: &Self, map: &mut CounterMap, author: Author) -> Result<(), EditError> {
        let item = |name: &str, text: &str| format!("{name} {}", fingerprint(text));
        for (name, text) in before.missing_in(self) {
            map.remove(author.actor, &item(name, text))?;
        }
        for (name, text) in self.missing_in(before) {
            let item = item(name, text);
            map.add(author.actor, &item, 1)?;
            map.set(author.actor, &item, TIME, &author.stamp.to_string(), author.stamp)?;
            for (number, part) in parts(text).enumerate() {
                map.set(author.actor, &item, &number.to_string(), part, author.stamp)?;
            }
        }
        Ok(())
    }

    fn all(&self) -> impl Iterator<Item = (&str, &String)> {
        self.0.iter().flat_map(|(name, versions)| versions.iter().map(move |text| (name.as_str(), text)))
    }

    fn missing_in<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = (&'a str, &'a String)> {
        self.all().filter(|(name, text)| !other.versions(name).contains(text))
    }

    pub(crate) fn versions(&self, name: &str) -> &[String] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// The latest version; empty if there is none.
    pub(crate) fn get(&self, name: &str) -> &str {
        self.versions(name).first().map_or("", String::as_str)
    }

    /// Replaces all versions.
    pub(crate) fn set(&mut self, name: &str, text: impl Into<String>) {
        self.0.insert(name.to_owned(), vec![text.into()]);
    }

    pub(crate) fn remove(&mut self, name: &str) {
        self.0.remove(name);
    }

    pub(crate) fn rename(&mut self, from: &str, to: String) {
        if let Some(versions) = self.0.remove(from) {
            self.0.insert(to, versions);
        }
    }

    /// The rest of each name that begins with `prefix`.
    pub(crate) fn names_after<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.keys().filter_map(move |name| name.strip_prefix(prefix))
    }

    /// Removes slots that begin with `prefix` until at most `most` are left.
    pub(crate) fn limit(&mut self, prefix: &str, most: usize) {
        let excess: Vec<String> = self.names_after(prefix).skip(most).map(|rest| format!("{prefix}{rest}")).collect();
        for name in excess {
            self.remove(&name);
        }
    }

    /// An upper bound for the bytes of the stored object.
    pub(crate) fn bytes(&self) -> usize {
        self.all().map(|(name, text)| name.len() + text.len() + VERSION_OVERHEAD).sum()
    }
}

fn parts(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let (part, rest) = text.split_at(text.floor_char_boundary(PART_BYTES));
        text = rest;
        Some(part).filter(|part| !part.is_empty())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::{Limits, Object};
    use wire::cart::shop_actor;

    fn with_text(map: &CounterMap, writer: u8, text: &str) -> CounterMap {
        let (mut map, before) = (map.clone(), Slots::from_map(map));
        let mut after = before.clone();
        after.set("text", text);
        after
            .write(&before, &mut map, Author { actor: shop_actor(writer.into()), stamp: writer.into() })
            .expect("fits");
        map
    }

    #[test]
    fn simultaneous_writes_both_stay_until_a_later_one_has_seen_them() {
        let start = with_text(&CounterMap::new(), 1, "first");
        let mut merged = with_text(&start, 3, "Bo's");
        merged.merge(&with_text(&start, 2, "Ann's"));
        assert_eq!(Slots::from_map(&merged).versions("text"), ["Bo's", "Ann's"]);
        let mut chosen = with_text(&merged, 4, "Ann's");
        chosen.merge(&merged);
        assert_eq!(Slots::from_map(&chosen).versions("text"), ["Ann's"]);
    }

    #[test]
    fn the_longest_text_fits_into_an_object() {
        let text = format!("a{}", "📚".repeat(MAX_BYTES / 4 - 1));
        let map = with_text(&CounterMap::new(), 1, &text);
        assert_eq!(Slots::from_map(&map).get("text"), text);
        assert_eq!(Object::Counters(map).fits(&Limits::default()), Ok(()));
    }
}
