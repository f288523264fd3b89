//! The actors of the dots with which this frontend writes.
//!
//! A dot identifies one edit and must never be used twice. So an actor continues only from a state that contains its last dot.
//! If the state that was read lacks it, because its replicas were down or lost it, a new actor writes. Nothing is stored: all
//! actors of a process are derived from a random seed that ends with the process.
//!
//! Each actor writes to one object only, because it is derived from the object's key too. When a guest's cart is merged into a
//! member's, the states of *two* objects become one. If one actor had written to both, its dots 1, 2, … would exist twice with
//! different meanings, and the merge would treat half of them as seen and removed. With one actor per object, such a merge
//! loses nothing and can be repeated.

use crdt::{Actor, Object};
use moka::sync::Cache;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use uuid::Uuid;
use wire::cart::{Key, shop_actor};

/// Maximum keys whose last dot is remembered. When one is evicted, all unknown keys get new actors.
const MAX_KEYS: u64 = 100_000;

/// Chooses the actor for each write.
pub(super) struct Actors {
    /// The seed of the default actor of every key.
    seed: Mutex<Seed>,
    /// The last actor of each key, and the number of its last edit.
    last: Cache<Key, (Actor, u64)>,
    /// Whether a key was evicted. Its default actor may have written to it, so a new seed is needed.
    evicted: Arc<AtomicBool>,
}

impl Default for Actors {
    fn default() -> Self {
        let evicted = Arc::new(AtomicBool::new(false));
        let on_eviction = Arc::clone(&evicted);
        let last = Cache::builder()
            .max_capacity(MAX_KEYS)
            .eviction_listener(move |_, _, cause| {
                if cause.was_evicted() {
                    on_eviction.store(true, Ordering::Release);
                }
            })
            .build();
        Self { seed: Mutex::new(Seed::random()), last, evicted }
    }
}

/// A random seed, unique to this process.
#[derive(Clone, Copy)]
struct Seed([u8; 32]);

impl Seed {
    fn random() -> Self {
        let mut bits = [0; 32];
        bits[..16].copy_from_slice(Uuid::new_v4().as_bytes());
        bits[16..].copy_from_slice(Uuid::new_v4().as_bytes());
        Self(bits)
    }

    /// Returns the actor for this key: the first 128 bits of a hash that is keyed with the seed.
    fn actor_of(self, key: &Key) -> Actor {
        let hash = blake3::keyed_hash(&self.0, key.as_str().as_bytes());
        let bits = hash.as_bytes().first_chunk().expect("a hash has 256 bits");
        shop_actor(u128::from_be_bytes(*bits))
    }
}

/// Returns the number of the actor's last edit that the state contains.
fn seen(object: &Object, actor: Actor) -> u64 {
    match object {
        Object::Counters(map) => map.version().get(actor),
        // The edits of a set are identified by their rising stamps.
        Object::Elements(_) => 0,
    }
}

impl Actors {
    /// Returns the actor for the next write to this key, whose current state is `object`.
    pub(super) fn actor_for_write(&self, key: &Key, object: &Object) -> Actor {
        match self.last.get(key) {
            Some((actor, last)) if seen(object, actor) >= last => actor,
            Some(_) => Seed::random().actor_of(key),
            None => self.seed().actor_of(key),
        }
    }

    /// Whether the state contains the last edit of this key by this process.
    pub(super) fn has_last_edit(&self, key: &Key, object: &Object) -> bool {
        self.last.get(key).is_some_and(|(actor, last)| seen(object, actor) >= last)
    }

    /// Remembers the actor's last edit. Call it before the object is written.
    pub(super) fn wrote(&self, key: &Key, actor: Actor, object: &Object) {
        self.last.insert(key.clone(), (actor, seen(object, actor)));
    }

    fn seed(&self) -> Seed {
        let mut seed = self.seed.lock();
        if self.evicted.swap(false, Ordering::AcqRel) {
            *seed = Seed::random();
        }
        *seed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::CounterMap;

    #[test]
    fn an_actor_continues_only_if_its_last_edit_was_read() {
        let (actors, key) = (Actors::default(), Key::from_parts("cart", "c").expect("a key"));
        let empty = Object::Counters(CounterMap::new());
        let first = actors.actor_for_write(&key, &empty);
        let mut cart = CounterMap::new();
        cart.add(first, "1", 1).expect("an edit");
        let written = Object::Counters(cart);
        actors.wrote(&key, first, &written);
        assert_eq!(actors.actor_for_write(&key, &written), first);
        assert!(actors.has_last_edit(&key, &written) && !actors.has_last_edit(&key, &empty));
        assert_ne!(actors.actor_for_write(&key, &empty), first, "what was read has missed the first edit");
        let other = Key::from_parts("cart", "d").expect("a key");
        assert_ne!(actors.actor_for_write(&other, &empty), first, "an actor writes to one object only");
    }

    #[test]
    fn each_key_of_each_process_has_its_own_actor() {
        let key = |name: &str| Key::from_parts("cart", name).expect("a key");
        let (one, other, empty) = (Actors::default(), Actors::default(), Object::Counters(CounterMap::new()));
        let writer = one.actor_for_write(&key("c"), &empty);
        assert_eq!(one.actor_for_write(&key("c"), &empty), writer);
        assert_ne!(one.actor_for_write(&key("d"), &empty), writer);
        assert_ne!(other.actor_for_write(&key("c"), &empty), writer);
    }

    #[test]
    fn two_objects_of_one_process_merge_without_loss_and_repeatedly() {
        let (actors, empty) = (Actors::default(), Object::Counters(CounterMap::new()));
        let cart = |name: &str, items: &[(&str, i64)]| {
            let actor = actors.actor_for_write(&Key::from_parts("cart", name).expect("a key"), &empty);
            let mut cart = CounterMap::new();
            for (item, count) in items {
                cart.add(actor, item, *count).expect("an edit");
            }
            cart
        };
        let (guest, mut member) = (cart("guest", &[("1", 2), ("2", 1)]), cart("member", &[("2", 4), ("3", 1)]));
        assert!(member.merge(&guest));
        assert!(!member.merge(&guest), "a join that is made again adds nothing");
        assert_eq!([member.count("1"), member.count("2"), member.count("3")], [2, 5, 1]);
    }
}
