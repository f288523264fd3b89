//! Symmetry between replicas or frontends, which saves the model checker many states.

use derive_more::{Deref, DerefMut};
use std::hash::{DefaultHasher, Hash, Hasher};

/// Things that can swap places. Their hash ignores the order, so the checker visits only one of the symmetric states.
#[derive(Clone, Debug, PartialEq, Deref, DerefMut)]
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
