//! Combines concurrent requests with the same key into one. All callers wait for the same answer.
//!
//! The request runs as its own task, so it continues if the first caller goes away.

use crate::serving_replica;
use config::ReplicaName;
use futures::FutureExt as _;
use futures::future::{BoxFuture, Shared};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::future::Future;
use std::hash::Hash;
use std::pin::pin;
use std::sync::Arc;
use tokio::sync::oneshot;

/// A shared answer; `None` only if the request panicked or the process is stopping.
pub type Flight<T> = BoxFuture<'static, Option<T>>;

/// The answer, with the replica that served it.
type SharedAnswer<T> = Shared<BoxFuture<'static, Option<(T, Option<ReplicaName>)>>>;

type InProgress<K, T> = Mutex<HashMap<K, SharedAnswer<T>>>;

/// The requests in progress, by key.
pub struct SingleFlight<K, T> {
    in_progress: Arc<InProgress<K, T>>,
}

impl<K, T> Default for SingleFlight<K, T> {
    fn default() -> Self {
        Self { in_progress: Arc::default() }
    }
}

/// Removes the request from the map, however its task ends.
struct RemoveOnDrop<K: Hash + Eq, T> {
    in_progress: Arc<InProgress<K, T>>,
    key: K,
}

impl<K: Hash + Eq, T> Drop for RemoveOnDrop<K, T> {
    fn drop(&mut self) {
        self.in_progress.lock().remove(&self.key);
    }
}

impl<K, T> SingleFlight<K, T>
where
    K: Clone + Eq + Hash + Send + 'static,
    T: Clone + Send + Sync + 'static,
{
    /// Returns the answer for `key`: from the request in progress, or else from `ask`.
    ///
    /// The request runs even if the returned future is not awaited.
    pub fn ask<F>(&self, key: K, ask: impl FnOnce() -> F) -> Flight<T>
    where
        F: Future<Output = T> + Send + 'static,
    {
        let shared = self.join_or_start(key, ask);
        Box::pin(async move {
            let (answer, replica) = shared.await?;
            if let Some(replica) = &replica {
                serving_replica::record(replica);
            }
            Some(answer)
        })
    }

    fn join_or_start<F>(&self, key: K, ask: impl FnOnce() -> F) -> SharedAnswer<T>
    where
        F: Future<Output = T> + Send + 'static,
    {
        let (answer, flight) = {
            let mut in_progress = self.in_progress.lock();
            if let Some(flight) = in_progress.get(&key) {
                return flight.clone();
            }
            let (answer, awaited) = oneshot::channel();
            let flight = awaited.map(Result::ok).boxed().shared();
            in_progress.insert(key.clone(), flight.clone());
            (answer, flight)
        };
        // Not under the lock: a stopping runtime drops the task at once, and dropping `removal` takes the lock.
        let removal = RemoveOnDrop { in_progress: Arc::clone(&self.in_progress), key };
        let question = ask();
        tokio::spawn(async move {
            let result = serving_replica::track(pin!(question)).await;
            // Remove the key first: a caller that has this answer and asks again needs a new request.
            drop(removal);
            // Fails if no caller waits any more.
            let _ = answer.send(result);
        });
        flight
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicUsize, Ordering};
    use tokio::sync::Notify;

    #[tokio::test]
    async fn a_hundred_callers_share_one_request_and_the_next_starts_another() {
        let flights: SingleFlight<u32, usize> = SingleFlight::default();
        let (calls, go) = (Arc::new(AtomicUsize::new(0)), Arc::new(Notify::new()));
        let question = || {
            let (calls, go) = (Arc::clone(&calls), Arc::clone(&go));
            async move {
                go.notified().await;
                calls.fetch_add(1, Ordering::SeqCst) + 1
            }
        };
        let waiting: Vec<_> = (0..100).map(|_| flights.ask(1, question)).collect();
        go.notify_one();
        for answer in waiting {
            assert_eq!(answer.await, Some(1));
        }
        go.notify_one();
        assert_eq!(flights.ask(1, question).await, Some(2));
    }

    #[tokio::test]
    async fn a_caller_that_goes_away_does_not_cancel_the_request() {
        let flights: SingleFlight<u32, u32> = SingleFlight::default();
        let go = Arc::new(Notify::new());
        let waits = Arc::clone(&go);
        let gone = flights.ask(1, || async move {
            waits.notified().await;
            7
        });
        let stays = flights.ask(1, || async { unreachable!("it is being asked already") });
        drop(gone);
        go.notify_one();
        assert_eq!(stays.await, Some(7));
    }
}
