//! Fake cart replicas, which merge and keep objects in memory.

use super::{Replica, World};
use actix_web::web::Data;
use crdt::{Content, Object};
use serve::endpoint::Endpoint;
use serve::{CallResult, handle};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering::SeqCst;
use wire::calls::{ListKeysOfKind, MergeObjects, ReadObjects};
use wire::cart::{Key, KeyPage, Layout, Layouts, Merge, Merged, ReadReply, ReadRequest};

/// The objects of one replica.
pub(crate) type Held = BTreeMap<Key, Object>;

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![handle(read), handle(merge).body_up_to(16 << 20), handle(of_kind)]
}

impl Replica {
    fn held<T>(&self, use_it: impl FnOnce(&mut Held) -> T) -> T {
        use_it(self.world.objects.lock().entry(self.name.clone()).or_default())
    }
}

pub(crate) fn merged<'a>(states: impl IntoIterator<Item = &'a Held>) -> Held {
    let mut merged = Held::new();
    for (key, object) in states.into_iter().flatten() {
        merged.entry(key.clone()).or_insert_with(|| object.clone()).merge(object).expect("of one type");
    }
    merged
}

impl World {
    /// Returns the objects as all cart replicas together know them.
    pub(crate) fn all_objects(&self) -> Held {
        merged(self.objects.lock().values())
    }

    /// Replaces the objects of all cart replicas.
    pub(crate) fn set_objects(&self, held: &Held) {
        let replicas = ["cartA", "cartB", "cartC"].map(|name| (name.to_owned(), held.clone()));
        *self.objects.lock() = replicas.into();
    }

    /// Returns the number of objects that have an account or a reference to one, as all cart replicas together know them.
    pub(crate) fn account_objects(&self) -> usize {
        let has_address = |object: &&Object| match object.content() {
            Content::Counters { items } => items.values().any(|line| line.fields.contains_key("email")),
            Content::Elements { .. } => false,
        };
        self.all_objects().values().filter(has_address).count()
    }

    /// Removes the references to accounts, as in shops of the first release.
    pub(crate) fn loses_references(&self) {
        let has_password = |object: &Object| match object.content() {
            Content::Counters { items } => items.values().any(|line| line.fields.contains_key("password")),
            Content::Elements { .. } => false,
        };
        for held in self.objects.lock().values_mut() {
            held.retain(|key, object| key.kind() != "upkeep" && (key.kind() != "account" || has_password(object)));
        }
    }
}

async fn read(replica: Data<Replica>, ReadObjects(requests): ReadObjects) -> CallResult<ReadObjects> {
    replica.world.object_reads.lock().extend(requests.iter().map(|request| request.key.clone()));
    let had = |held: &Held, ask: &ReadRequest| ReadReply::Copy { object: held.get(&ask.key).cloned(), counts: true };
    replica.answer(replica.held(|held| requests.iter().map(|ask| had(held, ask)).collect())).await
}

async fn merge(replica: Data<Replica>, MergeObjects(merges): MergeObjects) -> CallResult<MergeObjects> {
    if replica.world.stalled_writes.try_update(SeqCst, SeqCst, |left| left.checked_sub(1)).is_ok() {
        return std::future::pending().await;
    }
    let is_paused = |merge: &Merge| replica.world.paused_object.lock().as_ref() == Some(&merge.key);
    while merges.iter().any(is_paused) {
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
    let join = |held: &mut Held| {
        for Merge { key, object, .. } in &merges {
            held.entry(key.clone()).or_insert_with(|| object.clone()).merge(object).expect("of one type");
        }
    };
    if replica.stores() {
        replica.held(join);
    }
    replica.answer(vec![Merged::Stored; merges.len()]).await
}

async fn of_kind(replica: Data<Replica>, ListKeysOfKind { kind, .. }: ListKeysOfKind) -> CallResult<ListKeysOfKind> {
    let keys = replica.held(|held| held.keys().filter(|key| key.kind() == kind).cloned().collect());
    let members = ["cartA", "cartB", "cartC"].map(|name| (name.to_owned(), "127.0.0.1".to_owned()));
    let layouts = Layouts::first(Layout::first(members), BTreeSet::new());
    replica.answer(KeyPage { keys, whole: true, layouts }).await
}
