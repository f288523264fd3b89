//! The edits of a map of counters. Each is applied completely or not at all, and takes one new dot of its actor if it changes
//! anything.

use crate::counters::{Entry, Field, sum, winner};
use crate::{Actor, Context, CounterMap, Dot, Lines, MAX, MAX_COUNT};
use std::collections::BTreeMap;

/// Why an edit was refused. Nothing was changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EditError {
    /// The count of an item is out of range.
    #[error("count: a whole number from 1 to {MAX_COUNT}")]
    Count,
    /// A field can only be set on a visible item.
    #[error("item: does not exist, so it has no fields")]
    NotThere,
    /// The stamp is out of range, or there is no later one.
    #[error("stamp: a whole number from 0 to {MAX}, and one later than those before")]
    Stamp,
    /// The actor has used all its edit numbers. A new actor can continue.
    #[error("actor: it has no more numbers for edits of this object")]
    Exhausted,
}

impl CounterMap {
    /// Adds `by` units of an item, or subtracts them if `by` is negative. Returns the dot of the edit; `None` if there was
    /// nothing to do.
    ///
    /// - If the result is zero or less, the item is [removed](CounterMap::remove).
    /// - A hidden item counts as zero. If concurrent edits have left a negative count, this edit first drops all entries that
    ///   it has seen, so the new units are always visible. If they have left zero, nothing is dropped, so concurrent additions
    ///   are summed.
    ///
    /// # Errors
    /// [`EditError::Count`] if the count of the item or of the actor would exceed [`MAX_COUNT`].
    pub fn add(&mut self, actor: Actor, item: &str, by: i64) -> Result<Option<Dot>, EditError> {
        let shown = self.count(item);
        let after = shown.saturating_add(by);
        if by == 0 {
            return Ok(None);
        }
        if after <= 0 {
            return self.remove(actor, item);
        }
        let below_zero = self.items.get(item).is_some_and(|item| sum(item) < 0);
        let own_entry = if below_zero { None } else { self.own_entry(actor, item) };
        let (net, fields) = own_entry.map_or((by, BTreeMap::new()), |(net, fields)| (net.saturating_add(by), fields));
        if after > MAX_COUNT || net.abs() > MAX_COUNT {
            return Err(EditError::Count);
        }
        let dot = self.vv.next(actor).ok_or(EditError::Exhausted)?;
        if below_zero {
            self.items.remove(item);
        }
        self.write(dot, item, net, fields);
        Ok(Some(dot))
    }

    /// Removes an item: drops all its entries that were seen. Returns the dot of the edit; `None` if there were no entries.
    pub fn remove(&mut self, actor: Actor, item: &str) -> Result<Option<Dot>, EditError> {
        if !self.items.contains_key(item) {
            return Ok(None);
        }
        let dot = self.vv.next(actor).ok_or(EditError::Exhausted)?;
        self.items.remove(item);
        self.vv.observe(dot);
        Ok(Some(dot))
    }

    /// Creates a state with one edit, the only one that `actor` ever makes. It subtracts these units.
    ///
    /// Stored carts contain such edits for their orders. The actor is computed from the order's id, so every process that
    /// knows the order creates the same edit. However often and in whatever order it is merged into the cart, it subtracts the
    /// units once. Earlier, later and concurrent additions are summed as usual. An item with a negative count is hidden.
    ///
    /// # Errors
    /// [`EditError::Count`] if a number is not between 1 and [`MAX_COUNT`].
    pub fn taken(actor: Actor, units: &BTreeMap<String, i64>) -> Result<Self, EditError> {
        let mut state = Self::new();
        let dot = state.vv.next(actor).ok_or(EditError::Exhausted)?;
        state.vv.observe(dot);
        for (item, units) in units {
            if !(1..=MAX_COUNT).contains(units) {
                return Err(EditError::Count);
            }
            state.write(dot, item, -units, BTreeMap::new());
        }
        Ok(state)
    }

    /// Subtracts these units in the edit `dot`, unless that edit was seen. Returns whether it was new.
    ///
    /// Like [`taken`](Self::taken), but one actor makes all such edits of an object, so they add no writers. Several processes
    /// may make the same edit, each after the actor's earlier ones. An entry has the sum of the actor's edits since the item was
    /// last removed. Processes can differ in whether they have seen that removal; the merge keeps the larger entry, which has.
    ///
    /// # Errors
    /// [`EditError::Count`] if a number, or the actor's sum for an item, is not between 1 and [`MAX_COUNT`];
    /// [`EditError::Exhausted`] if the dot's number is larger than [`MAX`].
    pub fn take(&mut self, dot: Dot, units: &BTreeMap<String, i64>) -> Result<bool, EditError> {
        if self.vv.contains(dot) {
            return Ok(false);
        }
        if dot.n > MAX {
            return Err(EditError::Exhausted);
        }
        let mut edited = self.clone();
        for (item, &units) in units {
            let net = self.own_entry(dot.actor, item).map_or(0, |(net, _)| net).saturating_sub(units);
            if units < 1 || net < -MAX_COUNT {
                return Err(EditError::Count);
            }
            edited.write(dot, item, net, BTreeMap::new());
            // The sums of an item that is added and taken again and again must start anew before they reach their limit.
            if net < -MAX_COUNT / 2 && edited.count(item) == 0 {
                edited.items.remove(item);
            }
        }
        edited.vv.observe(dot);
        *self = edited;
        Ok(true)
    }

    /// Removes all hidden items, as [`remove`](CounterMap::remove) does. Visible items do not change. Returns the dot of the
    /// edit; `None` if there was nothing to do.
    pub fn sweep(&mut self, actor: Actor) -> Result<Option<Dot>, EditError> {
        if self.hidden() == 0 {
            return Ok(None);
        }
        let dot = self.vv.next(actor).ok_or(EditError::Exhausted)?;
        self.items.retain(|_, item| sum(item) > 0);
        self.vv.observe(dot);
        Ok(Some(dot))
    }

    /// Sets a field of a visible item. Its stamp is `stamp`, or one more than that of the replaced value if that is later.
    ///
    /// The stamp comes from a hybrid clock: any increasing unit, the same for all actors. The actor's units of the item get the
    /// new dot, so they survive a concurrent removal. If the actor has no units of the item, the removal wins.
    ///
    /// # Errors
    /// [`EditError::NotThere`] if the item is not visible; [`EditError::Stamp`] if the stamp is, or would become, larger than
    /// [`MAX`].
    pub fn set(&mut self, actor: Actor, item: &str, name: &str, value: &str, stamp: u64) -> Result<Dot, EditError> {
        if self.count(item) == 0 {
            return Err(EditError::NotThere);
        }
        let before = self.items.get(item).and_then(|item| winner(item, name)).map_or(0, |(_, field)| field.stamp + 1);
        let stamp = stamp.max(before);
        if stamp > MAX {
            return Err(EditError::Stamp);
        }
        let dot = self.vv.next(actor).ok_or(EditError::Exhausted)?;
        let (net, mut fields) = self.own_entry(actor, item).unwrap_or_default();
        fields.insert(name.to_owned(), Field { stamp, value: value.to_owned() });
        self.write(dot, item, net, fields);
        Ok(dot)
    }

    /// Replaces everything that `context` had seen with these items. All get one dot, and fields get `stamp`.
    ///
    /// Only what the context had seen is overwritten, even if this state has not seen it yet. Concurrent edits survive: units
    /// are summed, and of two values of a field the later one wins.
    ///
    /// # Errors
    /// [`EditError::Count`] if a count is not between 1 and [`MAX_COUNT`], alone or together with the actor's units of that
    /// item that the context had not seen; [`EditError::Stamp`] if the stamp is larger than [`MAX`].
    pub fn put(&mut self, actor: Actor, context: &Context, lines: &Lines, stamp: u64) -> Result<Dot, EditError> {
        if stamp > MAX {
            return Err(EditError::Stamp);
        }
        let mut edited = self.clone();
        edited.retain(|_, dot| !context.seen().contains(dot));
        // This also removes entries that this state has not received yet: a later merge finds their dots seen, but no entries.
        edited.vv.join(context.seen());
        let dot = edited.vv.next(actor).ok_or(EditError::Exhausted)?;
        for (item, line) in lines {
            // A remaining entry of this actor was not seen by the context. The new entry includes it, because an actor has only
            // one entry per item.
            let (unseen, mut fields) = edited.own_entry(actor, item).unwrap_or_default();
            let net = unseen.saturating_add(line.count);
            if !(1..=MAX_COUNT).contains(&line.count) || net.abs() > MAX_COUNT {
                return Err(EditError::Count);
            }
            for (name, value) in &line.fields {
                if fields.get(name).is_none_or(|field| field.stamp <= stamp) {
                    fields.insert(name.clone(), Field { stamp, value: value.clone() });
                }
            }
            edited.write(dot, item, net, fields);
        }
        edited.vv.observe(dot);
        *self = edited;
        Ok(dot)
    }

    /// Returns the actor's count of an item and its visible fields, which a new entry takes over.
    ///
    /// A field that is hidden by a later one of another actor is dropped. Otherwise it would reappear if the later one were
    /// removed.
    fn own_entry(&self, actor: Actor, item: &str) -> Option<(i64, BTreeMap<String, Field>)> {
        let item = self.items.get(item)?;
        let entry = item.get(&actor)?;
        let shown = entry.fields.iter().filter(|(name, _)| winner(item, name).is_some_and(|(by, _)| by == actor));
        Some((entry.net, shown.map(|(name, field)| (name.clone(), field.clone())).collect()))
    }

    fn write(&mut self, dot: Dot, item: &str, net: i64, fields: BTreeMap<String, Field>) {
        let entry = Entry { n: dot.n, net, fields };
        self.items.entry(item.to_owned()).or_default().insert(dot.actor, entry);
        self.vv.observe(dot);
    }
}
