//! Runs operations with the same key one after the other, so that a later one finds the result of the first.

use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;

type KeyLocks<K> = BTreeMap<K, Arc<tokio::sync::Mutex<()>>>;

/// The keys with operations in progress. Clones share them.
#[derive(Clone, Debug)]
pub struct KeyedLock<K>(Arc<Mutex<KeyLocks<K>>>);

impl<K> Default for KeyedLock<K> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<K: Ord + Clone> KeyedLock<K> {
    /// Runs `work` when no other operation with `key` is running.
    pub async fn run_locked<T>(&self, key: K, work: impl Future<Output = T>) -> T {
        let key_lock = self.0.lock().entry(key.clone()).or_default().clone();
        let _place = QueuePlace { locks: self, key };
        let _guard = key_lock.lock_owned().await;
        work.await
    }

    /// Whether an operation with `key` is running or waiting.
    pub fn is_under_way(&self, key: &K) -> bool {
        self.0.lock().contains_key(key)
    }

    /// Waits for all operations that are in progress now, but not for those that start meanwhile.
    pub async fn settled(&self) {
        let under_way: Vec<K> = self.0.lock().keys().cloned().collect();
        for key in under_way {
            // The lock is fair: all earlier operations with this key finish first.
            self.run_locked(key, std::future::ready(())).await;
        }
    }
}

/// A place in the queue of a key. Removes the unused key when dropped, also if the caller was cancelled.
struct QueuePlace<'a, K: Ord + Clone> {
    locks: &'a KeyedLock<K>,
    key: K,
}

impl<K: Ord + Clone> Drop for QueuePlace<'_, K> {
    fn drop(&mut self) {
        // The lock guard is dropped first, so if no other operation waits, only the map has a reference.
        let mut key_locks = self.locks.0.lock();
        if key_locks.get(&self.key).is_some_and(|key_lock| Arc::strong_count(key_lock) == 1) {
            key_locks.remove(&self.key);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicUsize, Ordering};

    #[tokio::test]
    async fn operations_with_equal_keys_run_one_after_the_other_and_the_key_is_removed() {
        let locks = KeyedLock::default();
        let at_once = AtomicUsize::new(0);
        let work = |key: u32| {
            locks.run_locked(key, async {
                assert_eq!(at_once.fetch_add(1, Ordering::SeqCst), 0, "two at once");
                tokio::task::yield_now().await;
                at_once.fetch_sub(1, Ordering::SeqCst);
            })
        };
        futures::future::join_all((0..20).map(|_| work(7))).await;
        assert!(!locks.is_under_way(&7));
    }

    #[tokio::test]
    async fn settled_waits_for_running_operations_but_not_for_later_ones() {
        let locks = KeyedLock::default();
        let (end, ended) = tokio::sync::oneshot::channel::<()>();
        let first = tokio::spawn({
            let locks = locks.clone();
            async move { locks.run_locked(1, ended).await }
        });
        while !locks.is_under_way(&1) {
            tokio::task::yield_now().await;
        }
        let settled = tokio::spawn({
            let locks = locks.clone();
            async move { locks.settled().await }
        });
        tokio::task::yield_now().await;
        let later = tokio::spawn({
            let locks = locks.clone();
            async move { locks.run_locked(2, std::future::pending::<()>()).await }
        });
        tokio::task::yield_now().await;
        assert!(!settled.is_finished());
        end.send(()).expect("the first operation waits");
        settled.await.expect("no panic");
        assert!(!locks.is_under_way(&1), "nothing is left behind");
        first.await.expect("no panic").expect("sent");
        later.abort();
    }

    #[tokio::test]
    async fn a_cancelled_operation_does_not_block_the_next_one() {
        let locks = KeyedLock::default();
        let gone =
            tokio::time::timeout(std::time::Duration::ZERO, locks.run_locked(1, std::future::pending::<()>())).await;
        assert!(gone.is_err());
        assert!(!locks.is_under_way(&1));
        assert_eq!(locks.run_locked(1, async { 5 }).await, 5);
    }
}
