//! The digests of buckets. Two replicas compare them: equal digests mean equal objects.
//!
//! A bucket's digest is the XOR of the digests of its objects, so adding or changing an object costs two operations and no
//! read. Only a holder of the cluster's token could construct keys and states that cancel out.

use std::collections::BTreeMap;
use wire::cart::{BucketCounts, BucketDigests, Digest, Key};

/// The digests of all buckets that have objects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Digests {
    buckets: BTreeMap<u16, Sum>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Sum {
    sum: [u8; 32],
    objects: u64,
}

/// The part of a bucket's digest that comes from one object.
fn object_part(key: &Key, state: &Digest) -> [u8; 32] {
    let mut hasher = blake3::Hasher::new();
    hasher.update(&state.0).update(key.as_str().as_bytes());
    hasher.finalize().into()
}

impl Digests {
    /// Adds an object in this state.
    pub(crate) fn add(&mut self, bucket: u16, key: &Key, state: &Digest) {
        let sum = self.buckets.entry(bucket).or_default();
        sum.toggle(key, state);
        sum.objects += 1;
    }

    /// Removes an object in this state.
    pub(crate) fn take_away(&mut self, bucket: u16, key: &Key, state: &Digest) {
        let Some(sum) = self.buckets.get_mut(&bucket) else { return };
        sum.toggle(key, state);
        sum.objects -= 1;
        if sum.objects == 0 {
            self.buckets.remove(&bucket);
        }
    }

    pub(crate) fn objects(&self) -> u64 {
        self.buckets.values().map(|sum| sum.objects).sum()
    }

    /// The number of objects in each bucket.
    pub(crate) fn counts(&self) -> BucketCounts {
        self.buckets.iter().map(|(bucket, sum)| (*bucket, sum.objects)).collect()
    }

    /// The digests of the buckets that satisfy `includes`.
    pub(crate) fn select(&self, includes: impl Fn(u16) -> bool) -> BucketDigests {
        let selected = self.buckets.iter().filter(|(bucket, _)| includes(**bucket));
        selected.map(|(bucket, sum)| (*bucket, Digest(sum.sum))).collect()
    }
}

impl Sum {
    fn toggle(&mut self, key: &Key, state: &Digest) {
        for (sum, byte) in self.sum.iter_mut().zip(object_part(key, state)) {
            *sum ^= byte;
        }
    }
}

/// A digest over many buckets: equal if and only if all their digests are equal.
pub(crate) fn root(buckets: &BucketDigests) -> Digest {
    let mut hasher = blake3::Hasher::new();
    for (bucket, digest) in buckets {
        hasher.update(&bucket.to_be_bytes()).update(&digest.0);
    }
    Digest(hasher.finalize().into())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(name: &str) -> Key {
        Key::from_parts("cart", name).expect("a key")
    }

    #[test]
    fn the_digest_of_a_bucket_does_not_depend_on_the_order_of_changes() {
        let (mut one, mut other) = (Digests::default(), Digests::default());
        one.add(7, &key("a"), &Digest([1; 32]));
        one.add(7, &key("b"), &Digest([2; 32]));
        other.add(7, &key("b"), &Digest([3; 32]));
        other.add(7, &key("a"), &Digest([1; 32]));
        assert_ne!(one, other);
        other.take_away(7, &key("b"), &Digest([3; 32]));
        other.add(7, &key("b"), &Digest([2; 32]));
        assert_eq!(one, other);
        assert_eq!(root(&one.select(|_| true)), root(&other.select(|_| true)));
        assert_eq!(one.objects(), 2);
    }

    #[test]
    fn swapping_the_states_of_two_objects_changes_the_digest() {
        let (mut one, mut other) = (Digests::default(), Digests::default());
        one.add(1, &key("a"), &Digest([1; 32]));
        one.add(1, &key("b"), &Digest([2; 32]));
        other.add(1, &key("a"), &Digest([2; 32]));
        other.add(1, &key("b"), &Digest([1; 32]));
        assert_ne!(one, other);
    }

    #[test]
    fn an_empty_bucket_has_no_digest() {
        let mut digests = Digests::default();
        digests.add(1, &key("a"), &Digest([1; 32]));
        digests.take_away(1, &key("a"), &Digest([1; 32]));
        assert_eq!(digests, Digests::default());
    }
}
