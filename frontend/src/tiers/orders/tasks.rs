//! Leases the tasks of orders.
//!
//! All replicas have the same tasks, so frontends take new ones from the first replica only. But that replica may have a full
//! disk or no link to its peers. So they also take older tasks from the others, and skip a task that any replica knows to be
//! done.

use super::{Orders, QUICK_TIMEOUT};
use cluster::Member;
use domain::order::{Order, Receipt};
use futures::future::join_all;
use orders::ledger::join;
use orders::tasks::{Task, is_open, last_activity_ms};
use serve::clock;
use std::collections::BTreeMap;

/// Age of a task from which other replicas than the first may lease it, in milliseconds.
const HEAD_START_MS: u64 = 10_000;

impl Orders {
    /// Leases due tasks to this frontend. Replicas that do not answer are left out.
    pub(crate) async fn lease_tasks(&self) -> Vec<(Order, Task)> {
        let (members, mut leased) = (self.ranked(b""), BTreeMap::new());
        for (rank, member) in members.iter().enumerate() {
            let due: Vec<(Order, Task)> = self
                .replicas
                .caller()
                .post(member, "/internal/tasks/lease", &(), QUICK_TIMEOUT)
                .await
                .unwrap_or_default();
            let taken = due
                .into_iter()
                .filter(|(order, _)| rank == 0 || clock::now_ms().abs_diff(last_activity_ms(order)) > HEAD_START_MS);
            leased.extend(taken.map(|(order, task)| ((order.id, task), order)));
        }
        let checks: Vec<_> = leased.into_iter().map(|((_, task), order)| self.if_open(&members, order, task)).collect();
        join_all(checks).await.into_iter().flatten().collect()
    }

    /// Merges what these replicas know of an order, and returns it if it still has the task.
    async fn if_open(&self, members: &[Member], mut order: Order, task: Task) -> Option<(Order, Task)> {
        let path = format!("/internal/orders/{}", order.id);
        for member in members {
            if let Ok(Receipt { order: known, .. }) = self.replicas.caller().get(member, &path, QUICK_TIMEOUT).await {
                order = join(order, known);
            }
        }
        is_open(&order, task).then_some((order, task))
    }
}
