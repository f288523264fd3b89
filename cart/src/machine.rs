//! The state machine of a batch: the objects and the layout status before and after it. No clock, no disk.

use crate::layout_status::{Identity, LayoutError, LayoutEvent, LayoutStatus};
use crdt::{Actor, Content, Context, CounterMap, ElementSet, Limits, Object};
use domain::{DAY_MS, ItemId};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use wire::cart::{CATEGORY, DeleteRequest, Digest, Epoch, GUEST_DAYS, Key, Merged, Places};

/// Maximum writers of a stored object. Each frontend process that changes an object is one, and so is each guest's cart that is
/// merged into a member's. They add up over the years, and a refusal would be final.
const MAX_WRITERS: usize = 16_384;

/// The limits of a stored object.
pub(crate) fn stored_limits() -> Limits {
    Limits { actors: MAX_WRITERS, ..Limits::default() }
}

/// An object in the batch.
#[derive(Clone, Debug)]
struct Slot {
    /// The digest of the object on disk; `None` if there is none.
    before: Option<Digest>,
    /// The categories of the object on disk.
    listed_in: BTreeSet<String>,
    /// The current state; `None` if the object does not exist or was deleted.
    now: Option<Object>,
    changed: bool,
}

/// An object that the batch has changed.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    /// The object's key.
    pub(crate) key: Key,
    /// The digest of the state on disk.
    pub(crate) before: Option<Digest>,
    /// The categories of the state on disk.
    pub(crate) listed_in: BTreeSet<String>,
    /// The new state; `None` if the object was deleted.
    pub(crate) after: Option<Object>,
}

impl Change {
    /// The categories of the new state; `None` if they have not changed.
    pub(crate) fn new_categories(&self) -> Option<BTreeSet<String>> {
        let after = self.after.as_ref().map_or_default(|object| categories(&self.key, object));
        (after != self.listed_in).then_some(after)
    }

    /// Whether the state on disk has to be erased from the database files: that of a deleted account for its e-mail address, and
    /// that of the shop's settings for the passwords that the change may have removed.
    pub(crate) fn needs_scrub(&self) -> bool {
        let is_emptied = || matches!(&self.after, Some(Object::Counters(map)) if map.lines().is_empty());
        self.before.is_some()
            && (self.key.as_str().starts_with("shop/settings") || self.key.kind() == "account" && is_emptied())
    }
}

/// The objects of a batch, and the replica's layout status.
#[derive(Clone, Debug)]
pub(crate) struct Batch {
    slots: BTreeMap<Key, Slot>,
    layout_status: Option<Arc<LayoutStatus>>,
    layout_status_changed: bool,
}

impl Batch {
    /// Creates an empty batch.
    pub(crate) fn begin(layout_status: Option<Arc<LayoutStatus>>) -> Self {
        Self { slots: BTreeMap::new(), layout_status, layout_status_changed: false }
    }

    /// Adds an object as it is on disk.
    pub(crate) fn load(&mut self, key: Key, found: Option<(Object, Digest)>) {
        let (now, before) = found.unzip();
        let listed_in = now.as_ref().map_or_default(|object| categories(&key, object));
        self.slots.insert(key, Slot { before, listed_in, now, changed: false });
    }

    /// Panics for an object that was not loaded. Treating it as absent would overwrite the state on disk.
    fn slot(&mut self, key: &Key) -> &mut Slot {
        self.slots.get_mut(key).unwrap_or_else(|| unreachable!("the writer looks up every key of a batch first"))
    }

    /// Merges a received state. Rejects a writer with older layouts: after a comparison under the current ones, this replica
    /// must not accept a write that the other holders do not get.
    pub(crate) fn merge(&mut self, key: &Key, object: &Object, epoch: Option<Epoch>) -> Merged {
        let behind = |layout_status: &&Arc<LayoutStatus>| epoch.is_some_and(|epoch| epoch < layout_status.epoch());
        if let Some(layout_status) = self.layout_status.as_ref().filter(behind) {
            return Merged::Behind(Box::new(layout_status.layouts().clone()));
        }
        let slot = self.slot(key);
        let joined = match &slot.now {
            None => object.clone(),
            Some(held) => {
                let mut joined = held.clone();
                match joined.merge(object) {
                    Ok(true) => joined,
                    Ok(false) => return Merged::Stored,
                    Err(error) => return Merged::Refused(error.to_string()),
                }
            }
        };
        // Two valid states may merge into one that exceeds the limits. Frontends stay far below them, so only a frontend bug
        // causes this. In normal operation, the refusal never keeps replicas from converging.
        if let Err(error) = joined.fits(&stored_limits()) {
            return Merged::Refused(error.to_string());
        }
        slot.now = Some(joined);
        slot.changed = true;
        Merged::Stored
    }

    /// Replaces the state that the writer has read, and returns the writer's new context.
    ///
    /// # Errors
    /// A sentence that names the invalid field.
    pub(crate) fn put(
        &mut self,
        key: &Key,
        actor: Actor,
        context: &Context,
        put: &Content,
        stamp: u64,
    ) -> Result<Context, String> {
        let slot = self.slot(key);
        let mut object = slot.now.clone().unwrap_or_else(|| match put {
            Content::Counters { .. } => Object::Counters(CounterMap::new()),
            Content::Elements { .. } => Object::Elements(ElementSet::new()),
        });
        object.put(actor, context, put, stamp).map_err(|error| error.to_string())?;
        object.fits(&Limits::default()).map_err(|error| error.to_string())?;
        let after = object.context();
        slot.now = Some(object);
        slot.changed = true;
        Ok(after)
    }

    /// The other holders of the key under the active layouts.
    pub(crate) fn others(&self, key: &Key, me: &str) -> Vec<String> {
        let places = self.layout_status.iter().map(|layout_status| layout_status.places());
        let holders = places.flat_map(|places| places.holders(Places::bucket_of(key)));
        holders.filter(|holder| *holder != me).map(str::to_owned).collect()
    }

    /// Deletes an object if its digest still matches and the epoch is still `epoch`. Under other layouts this replica may have
    /// to hold the object.
    pub(crate) fn forget(&mut self, DeleteRequest { key, digest }: &DeleteRequest, epoch: Option<Epoch>) {
        if epoch
            .is_some_and(|epoch| self.layout_status.as_ref().is_none_or(|layout_status| layout_status.epoch() != epoch))
        {
            return;
        }
        let slot = self.slot(key);
        if slot.now.as_ref().is_some_and(|object| Digest(object.digest()) == *digest) {
            slot.now = None;
            slot.changed = true;
        }
    }

    /// Applies a layout event, and returns the resulting status.
    pub(crate) fn learn(&mut self, news: LayoutEvent, me: &Identity) -> Result<Option<Arc<LayoutStatus>>, LayoutError> {
        if let Some(after) = LayoutStatus::after(self.layout_status.as_deref(), news, me)? {
            self.layout_status = Some(Arc::new(after));
            self.layout_status_changed = true;
        }
        Ok(self.layout_status.clone())
    }

    /// The layout status, if the batch has changed it.
    pub(crate) fn changed_layout_status(&self) -> Option<Arc<LayoutStatus>> {
        self.layout_status.clone().filter(|_| self.layout_status_changed)
    }

    /// The objects that the batch has changed.
    pub(crate) fn changes(self) -> Vec<Change> {
        let changed = self.slots.into_iter().filter(|(_, slot)| slot.changed);
        changed
            .map(|(key, slot)| Change { key, before: slot.before, listed_in: slot.listed_in, after: slot.now })
            .collect()
    }
}

/// Whether the category index contains objects of this kind.
fn may_be_listed(key: &Key) -> bool {
    key.kind() == "cart"
}

/// The categories of the books in a cart. Other objects have none.
pub(crate) fn categories(key: &Key, object: &Object) -> BTreeSet<String> {
    if !may_be_listed(key) {
        return BTreeSet::new();
    }
    match object.content() {
        Content::Counters { items } => {
            items.into_values().filter_map(|mut line| line.fields.remove(CATEGORY)).collect()
        }
        Content::Elements { .. } => BTreeSet::new(),
    }
}

/// Returns the time from which a cart that is saved at `now_ms` is of no more use: at once if it is empty, and after the end of its
/// cookie if it is a guest's. Lists and accounts are never deleted, because customers keep links to them.
pub(crate) fn unused_since(key: &Key, object: &Object, now_ms: u64) -> Option<u64> {
    // Its other items count the orders of a cart. Without them, a session that has lasted would find its old orders again.
    let has_only_books =
        || matches!(object, Object::Counters(map) if map.lines().keys().all(|name| name.parse::<ItemId>().is_ok()));
    if key.kind() == "cart" && object.has_no_visible_content() {
        Some(now_ms)
    } else {
        (key.is_cart_of_guest() && has_only_books()).then(|| now_ms + u64::from(GUEST_DAYS) * DAY_MS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_object_with_the_writers_of_many_years_is_stored() {
        let key = Key::from_parts("cart", "c").expect("a key");
        let mut cart = CounterMap::new();
        for bits in 0..MAX_WRITERS as u128 / 2 {
            cart.add(Actor::from_bits(bits * 2), "1", 1).expect("an edit");
            cart.remove(Actor::from_bits(bits * 2 + 1), "1").expect("an edit");
        }
        let mut batch = Batch::begin(None);
        batch.load(key.clone(), None);
        assert_eq!(batch.merge(&key, &Object::Counters(cart), None), Merged::Stored);
    }
}
