//! The home of a key: the replica that is asked first. All processes that know the same names agree on it.
//!
//! Rendezvous hashing: each name gets a weight from the key, and the heaviest is the key's *home*. The others follow in the
//! order in which they take over. Adding or removing a name only moves the keys that it wins or had.

/// How the keys of a tier are spread over its replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Homes {
    /// Each key has a home of its own.
    Spread,
    /// All keys have the same home. For replicas that share one journal: two that write would wait for each other.
    Same,
}

impl Homes {
    /// The homes of replicas that share one database, or that have data of their own.
    pub fn new(share_database: bool) -> Self {
        if share_database { Self::Same } else { Self::Spread }
    }

    /// Sorts `replicas` by their weight for `key`, the home first.
    pub fn rank<T>(self, key: &[u8], replicas: &mut [T], name: impl Fn(&T) -> &str) {
        rank(if self == Self::Same { b"" } else { key }, replicas, name);
    }
}

/// Sorts `replicas` by their weight for `key`, the home first.
pub fn rank<T>(key: &[u8], replicas: &mut [T], name: impl Fn(&T) -> &str) {
    replicas.sort_by_cached_key(|replica| distance(key, name(replica)));
}

/// Returns the home of `key` among `replicas`; `None` if there are none.
pub fn home_among<T>(key: &[u8], replicas: impl IntoIterator<Item = T>, name: impl Fn(&T) -> &str) -> Option<T> {
    replicas.into_iter().min_by_key(|replica| distance(key, name(replica)))
}

/// Returns the home of `key` among names.
pub fn home<'a>(key: &[u8], names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    home_among(key, names, |name| name)
}

/// The complement of the weight, so that the heaviest comes first.
fn distance(key: &[u8], name: &str) -> [u8; 32] {
    let mut hasher = blake3::Hasher::new();
    hasher.update(name.as_bytes()).update(b"\0").update(key);
    hasher.finalize().as_bytes().map(|byte| !byte)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_replica_takes_its_share_and_moves_no_other_keys() {
        let mut moved = 0;
        for key in 0_u32..3000 {
            let before = home(&key.to_be_bytes(), ["catalogA", "catalogB"]);
            let after = home(&key.to_be_bytes(), ["catalogC", "catalogB", "catalogA"]);
            if before != after {
                assert_eq!(after, Some("catalogC"));
                moved += 1;
            }
        }
        assert!((850..1150).contains(&moved), "{moved} of 3000 keys moved to the third replica");
    }

    #[test]
    fn without_replicas_there_is_no_home() {
        assert_eq!(home(b"key", []), None);
    }
}
