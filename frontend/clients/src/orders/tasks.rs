//! Leases the tasks of orders.
//!
//! All replicas have the same tasks, so frontends take new ones from the first replica only. But that replica may have a full
//! disk or no link to its peers. So they also take older tasks from the others, and skip a task that any replica knows to be
//! done. A mail is also claimed at every replica, so that two frontends don't send it at the same time.
//!
//! Each call is about many tasks, so that the outbox keeps up with a burst of orders.

use super::{Orders, QUICK_TIMEOUT};
use cluster::Member;
use domain::OrderId;
use domain::order::Order;
use futures::future::join_all;
use order_rules::ledger::join;
use order_rules::tasks::leases::{Claim, LeaseRequest, TaskOrder};
use order_rules::tasks::{Task, is_open, last_activity_ms};
use serve::clock;
use std::collections::{BTreeMap, BTreeSet};
use wire::paths;

/// Age of a task from which other replicas than the first may lease it, in milliseconds.
const HEAD_START_MS: u64 = 10_000;

impl Orders {
    /// Leases due tasks other than mails to this frontend.
    pub async fn lease_tasks(&self) -> Vec<(Order, Task)> {
        let leased = self.lease(paths::LEASE_TASKS).await;
        let orders = self.latest_states(leased.iter().map(|(id, _)| *id).collect()).await;
        let with_order = |(id, task)| Some((orders.get(&id)?.order.clone(), task));
        leased.into_iter().filter_map(with_order).filter(|(order, task)| is_open(order, *task)).collect()
    }

    /// Leases due mails to this frontend. Each has to be claimed before it is sent.
    pub async fn lease_mails(&self) -> BTreeSet<(OrderId, Task)> {
        self.lease(paths::LEASE_MAILS).await
    }

    /// Claims mails, and returns each with the latest state of its order. Leaves out those that are done, deferred, or claimed by
    /// another attempt.
    pub async fn claim_mails(&self, mut claims: Vec<Claim>) -> Vec<(Claim, TaskOrder)> {
        // In turn, so that the first replica decides between two attempts.
        for member in self.ranked(b"") {
            let requests: Vec<_> = claims.iter().copied().map(LeaseRequest::Claim).collect();
            let mut grants = self.grants(&member, &requests).await.into_iter();
            // A replica that does not answer refuses nothing.
            claims.retain(|_| grants.next().unwrap_or(true));
        }
        let orders = self.latest_states(claims.iter().map(|claim| claim.order).collect()).await;
        let with_order = |claim: Claim| Some((claim, orders.get(&claim.order)?.clone()));
        claims.into_iter().filter_map(with_order).filter(|(claim, latest)| is_open(&latest.order, claim.task)).collect()
    }

    /// Sends requests about the leases of mails to all replicas.
    pub async fn change_mail_leases(&self, requests: &[LeaseRequest]) {
        let members = self.ranked(b"");
        let calls: Vec<_> = members.iter().map(|member| self.grants(member, requests)).collect();
        join_all(calls).await;
    }

    /// Returns whether a replica grants each request; nothing if it does not answer.
    async fn grants(&self, member: &Member, requests: &[LeaseRequest]) -> Vec<bool> {
        self.replicas
            .caller()
            .post(member, paths::CHANGE_MAIL_LEASES, requests, QUICK_TIMEOUT)
            .await
            .unwrap_or_default()
    }

    /// Replicas that do not answer are left out.
    async fn lease(&self, path: &str) -> BTreeSet<(OrderId, Task)> {
        let mut leased = BTreeSet::new();
        for (rank, member) in self.ranked(b"").iter().enumerate() {
            let due: Vec<(Order, Task)> =
                self.replicas.caller().post(member, path, &(), QUICK_TIMEOUT).await.unwrap_or_default();
            let taken = due
                .into_iter()
                .filter(|(order, _)| rank == 0 || clock::now_ms().abs_diff(last_activity_ms(order)) > HEAD_START_MS);
            leased.extend(taken.map(|(order, task)| (order.id, task)));
        }
        leased
    }

    /// Merges what the replicas that answer know of these orders.
    async fn latest_states(&self, ids: BTreeSet<OrderId>) -> BTreeMap<OrderId, TaskOrder> {
        let mut merged: BTreeMap<OrderId, TaskOrder> = BTreeMap::new();
        if ids.is_empty() {
            return merged;
        }
        for member in self.ranked(b"") {
            let states: Vec<TaskOrder> =
                self.replicas.caller().post(&member, paths::TASK_ORDERS, &ids, QUICK_TIMEOUT).await.unwrap_or_default();
            for mut state in states {
                if let Some(other) = merged.remove(&state.order.id) {
                    state = TaskOrder {
                        order: join(other.order, state.order),
                        customer: other.customer.or(state.customer),
                    };
                }
                merged.insert(state.order.id, state);
            }
        }
        merged
    }
}
