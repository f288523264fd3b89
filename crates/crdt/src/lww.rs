//! The last-writer-wins element set. It has no dots: the latest (stamp, actor) of an element decides whether it is present.

use crate::{Actor, Context, Dot, EditError, MAX, VersionVector};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The last write of an element. The order is that of the merge: later stamp, then larger actor, then present over absent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Word {
    pub(crate) stamp: u64,
    pub(crate) actor: Actor,
    pub(crate) present: bool,
}

/// A last-writer-wins element set.
///
/// Of two writes of an element, the one with the larger (stamp, actor) wins. Only a faulty actor can write an element twice
/// with the same stamp; then the addition wins, as in a [`CounterMap`](crate::CounterMap). A removed element stays in the state
/// as absent, so the set grows with the elements it ever had.
///
/// In JSON it is `{"actors": [actor, …], "elements": {element: [stamp, index, present], …}}`; `index` refers to `actors`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "crate::json::ElementSetJson", into = "crate::json::ElementSetJson")]
pub struct ElementSet {
    pub(crate) elements: BTreeMap<String, Word>,
}

impl ElementSet {
    /// An empty set.
    pub const fn new() -> Self {
        Self { elements: BTreeMap::new() }
    }

    pub fn contains(&self, element: &str) -> bool {
        self.elements.get(element).is_some_and(|word| word.present)
    }

    pub fn elements(&self) -> BTreeSet<String> {
        self.elements.iter().filter(|(_, word)| word.present).map(|(element, _)| element.clone()).collect()
    }

    /// Whether no element is in the set. Removed elements are still stored.
    pub fn has_no_visible_content(&self) -> bool {
        self.elements.values().all(|word| !word.present)
    }

    /// The latest stamp of any element; 0 if there is none.
    pub fn latest_stamp(&self) -> u64 {
        self.elements.values().map(|word| word.stamp).max().unwrap_or(0)
    }

    /// The version that a reader of this set has seen: for each actor, its latest stamp.
    ///
    /// That is enough, because sets are always sent completely and the stamps of an actor increase. A reader that has seen a
    /// stamp has also seen all earlier writes of that actor, or later ones that replaced them.
    pub fn context(&self) -> Context {
        let mut seen = VersionVector::new();
        for word in self.elements.values() {
            seen.observe(word.dot());
        }
        Context::from_seen(seen)
    }

    /// Adds an element at `stamp`, or at one more than the latest stamp in the set if that is later.
    ///
    /// # Errors
    /// [`EditError::Stamp`] if the stamp is, or would become, larger than [`MAX`].
    pub fn add(&mut self, actor: Actor, element: &str, stamp: u64) -> Result<(), EditError> {
        let stamp = self.later(stamp)?;
        self.elements.insert(element.to_owned(), Word { stamp, actor, present: true });
        Ok(())
    }

    /// Removes an element, with a stamp as in [`add`](Self::add). Returns whether it was in the set.
    ///
    /// # Errors
    /// [`EditError::Stamp`] if the stamp is, or would become, larger than [`MAX`].
    pub fn remove(&mut self, actor: Actor, element: &str, stamp: u64) -> Result<bool, EditError> {
        if !self.contains(element) {
            return Ok(false);
        }
        let stamp = self.later(stamp)?;
        self.elements.insert(element.to_owned(), Word { stamp, actor, present: false });
        Ok(true)
    }

    /// Replaces everything that `context` had seen with these elements: they are added, all others that the context had seen
    /// are removed, and the rest stays. The stamp is as in [`add`](Self::add).
    ///
    /// Only elements in this copy can be removed, so callers must read the latest state first.
    ///
    /// # Errors
    /// [`EditError::Stamp`] if the stamp is, or would become, larger than [`MAX`].
    pub fn put(
        &mut self,
        actor: Actor,
        context: &Context,
        elements: &BTreeSet<String>,
        stamp: u64,
    ) -> Result<(), EditError> {
        let stamp = self.later(stamp)?;
        for word in self.elements.values_mut().filter(|word| word.present && context.seen().contains(word.dot())) {
            *word = Word { stamp, actor, present: false };
        }
        let added = elements.iter().map(|element| (element.clone(), Word { stamp, actor, present: true }));
        self.elements.extend(added);
        Ok(())
    }

    /// Merges `other` into this set. Returns whether that changed it.
    pub fn merge(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for (element, word) in &other.elements {
            if self.elements.get(element).is_none_or(|mine| word > mine) {
                self.elements.insert(element.clone(), *word);
                changed = true;
            }
        }
        changed
    }

    /// Returns a stamp later than all in the set, so that an edit wins over the writes it has seen.
    fn later(&self, stamp: u64) -> Result<u64, EditError> {
        let stamp = stamp.max(self.latest_stamp() + 1);
        if stamp > MAX { Err(EditError::Stamp) } else { Ok(stamp) }
    }
}

impl Word {
    const fn dot(&self) -> Dot {
        Dot { actor: self.actor, n: self.stamp }
    }
}
