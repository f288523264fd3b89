//! Finds out which catalog or order replica served a request, for the header `X-Replica`.
//!
//! The name is a task-local value, like the request id. So the services between a handler and these clients need not pass it on,
//! and a refusal has it too.

use config::ReplicaName;
use std::cell::Cell;
use std::pin::Pin;

tokio::task_local! {
    static REPLICA: Cell<Option<ReplicaName>>;
}

/// Returns the result of `work`, and the last replica that served a read or a purchase for it.
pub async fn track<T>(work: Pin<&mut impl Future<Output = T>>) -> (T, Option<ReplicaName>) {
    REPLICA.scope(Cell::new(None), async { (work.await, REPLICA.with(Cell::take)) }).await
}

/// Records that this replica served the current request. Does nothing outside of [`track`].
pub(crate) fn record(replica: &ReplicaName) {
    let _ = REPLICA.try_with(|last| last.set(Some(replica.clone())));
}
