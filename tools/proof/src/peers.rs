//! Symmetry between replicas or frontends, which saves the model checker many states.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::{Deref, DerefMut};

/// Things that can swap places. Their hash ignores the order, so the checker visits only one of the symmetric states.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Peers<T>(pub(crate) Vec<T>);

impl<T: Hash> Hash for Peers<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let fingerprint = |peer: &T| {
            let mut hasher = DefaultHasher::new();
            peer.hash(&mut hasher);
            hasher.finish()
        };
        self.0.iter().map(fingerprint).fold(0, u64::wrapping_add).hash(hasher);
    }
}

impl<T> Deref for Peers<T> {
    type Target = Vec<T>;

    fn deref(&self) -> &Vec<T> {
        &self.0
    }
}

impl<T> DerefMut for Peers<T> {
    fn deref_mut(&mut self) -> &mut Vec<T> {
        &mut self.0
    }
}
