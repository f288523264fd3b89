//! Leases the tasks of orders.
//!
//! All replicas have the same tasks, so frontends take new ones from the first replica only. But that replica may have a full
//! disk or no link to its peers. So they also take older tasks from the others, and skip a task that any replica knows to be
//! done. A mail is also claimed at every replica, so that two frontends don't send it at the same time.

use super::{Orders, QUICK_TIMEOUT};
use cluster::Member;
use domain::order::{Order, Receipt};
use futures::future::join_all;
use order_rules::ledger::join;
use order_rules::tasks::leases::{Claim, LeaseRequest};
use order_rules::tasks::{Task, is_open, last_activity_ms};
use serve::clock;
use std::collections::BTreeMap;
use wire::paths;

/// Age of a task from which other replicas than the first may lease it, in milliseconds.
const HEAD_START_MS: u64 = 10_000;

impl Orders {
    /// Leases due tasks other than mails to this frontend.
    pub async fn lease_tasks(&self) -> Vec<(Order, Task)> {
        self.lease(paths::LEASE_TASKS).await
    }

    /// Leases due mails to this frontend. Each has to be claimed before it is sent.
    pub async fn lease_mails(&self) -> Vec<(Order, Task)> {
        self.lease(paths::LEASE_MAILS).await
    }

    /// Claims a mail. Returns the order's latest state; `None` if the mail is done, deferred, or claimed by another attempt.
    pub async fn claim_mail(&self, order: Order, claim: Claim) -> Option<Order> {
        let members = self.ranked(b"");
        // In turn, so that the first replica decides between two attempts.
        for member in &members {
            if self.is_refused_by(member, LeaseRequest::Claim(claim)).await {
                return None;
            }
        }
        self.if_open(&members, order, claim.task).await.map(|(order, _)| order)
    }

    /// Sends a request about the leases of mails to all replicas.
    pub async fn change_mail_leases(&self, request: LeaseRequest) {
        let members = self.ranked(b"");
        let calls: Vec<_> = members.iter().map(|member| self.is_refused_by(member, request)).collect();
        join_all(calls).await;
    }

    /// A replica that does not answer refuses nothing.
    async fn is_refused_by(&self, member: &Member, request: LeaseRequest) -> bool {
        let granted = self.replicas.caller().post(member, paths::CHANGE_MAIL_LEASES, &request, QUICK_TIMEOUT).await;
        matches!(granted, Ok(false))
    }

    /// Replicas that do not answer are left out.
    async fn lease(&self, path: &str) -> Vec<(Order, Task)> {
        let (members, mut leased) = (self.ranked(b""), BTreeMap::new());
        for (rank, member) in members.iter().enumerate() {
            let due: Vec<(Order, Task)> =
                self.replicas.caller().post(member, path, &(), QUICK_TIMEOUT).await.unwrap_or_default();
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
        let path = paths::receipt(order.id);
        for member in members {
            if let Ok(Receipt { order: stored, .. }) = self.replicas.caller().get(member, &path, QUICK_TIMEOUT).await {
                order = join(order, stored);
            }
        }
        is_open(&order, task).then_some((order, task))
    }
}
