//! Leases the tasks of orders.
//!
//! All replicas have the same tasks, so frontends take new ones from the first replica only. But that replica may have a full
//! disk or no link to its peers. So they also take older tasks from the others, and skip a task that any replica knows to be
//! done. A mail is also claimed at every replica, so that two frontends don't send it at the same time.
//!
//! Each call is about many tasks, so that the outbox keeps up with a burst of orders.

use super::Orders;
use config::Member;
use domain::OrderId;
use domain::order::Order;
use futures::future::join_all;
use order_rules::calls::{ChangeMailLeases, LeaseMails, LeaseTasks, ReadTaskOrders};
use order_rules::ledger::join;
use order_rules::tasks::leases::{Claim, LeaseRequest, TaskOrder};
use order_rules::tasks::{Task, is_open, last_activity_ms};
use serve::clock;
use std::collections::BTreeMap;
use wire::call::Call;

/// Age of a task from which other replicas than the first may lease it, in milliseconds.
const HEAD_START_MS: u64 = 10_000;

impl Orders {
    /// Leases due tasks other than mails to this frontend.
    pub async fn lease_tasks(&self) -> Vec<(Order, Task)> {
        let leased = self.lease(&LeaseTasks).await;
        let orders = self.latest_states(leased.iter().map(|(order, _)| order).collect()).await;
        let with_latest = |(order, task): (Order, Task)| Some((orders.get(&order.id)?.order.clone(), task));
        leased.into_iter().filter_map(with_latest).filter(|(order, task)| is_open(order, *task)).collect()
    }

    /// Leases due mails to this frontend. Each has to be claimed before it is sent.
    pub async fn lease_mails(&self) -> Vec<(Order, Task)> {
        self.lease(&LeaseMails).await
    }

    /// Claims mails, and returns each with the latest state of its order. Leaves out those that are done, deferred, or claimed by
    /// another attempt.
    pub async fn claim_mails(&self, mut claims: Vec<(Claim, Order)>) -> Vec<(Claim, TaskOrder)> {
        // In turn, so that the first replica decides between two attempts.
        for member in self.ranked() {
            let requests: Vec<_> = claims.iter().map(|(claim, _)| LeaseRequest::Claim(*claim)).collect();
            let mut grants = self.grants(&member, &requests).await.into_iter();
            // A replica that does not answer refuses nothing.
            claims.retain(|_| grants.next().unwrap_or(true));
        }
        let orders = self.latest_states(claims.iter().map(|(_, order)| order).collect()).await;
        let with_order = |(claim, _): (Claim, Order)| Some((claim, orders.get(&claim.order)?.clone()));
        claims.into_iter().filter_map(with_order).filter(|(claim, latest)| is_open(&latest.order, claim.task)).collect()
    }

    /// Sends requests about the leases of mails to all replicas.
    pub async fn change_mail_leases(&self, requests: &[LeaseRequest]) {
        let members = self.ranked();
        let calls: Vec<_> = members.iter().map(|member| self.grants(member, requests)).collect();
        join_all(calls).await;
    }

    /// Returns whether a replica grants each request; nothing if it does not answer.
    async fn grants(&self, member: &Member, requests: &[LeaseRequest]) -> Vec<bool> {
        self.ask_or_skip(member, &ChangeMailLeases(requests.to_vec())).await
    }

    /// Returns a replica's list; an empty one if it does not answer.
    async fn ask_or_skip<T>(&self, member: &Member, message: &impl Call<Response = Vec<T>>) -> Vec<T> {
        let call = self.replicas.caller().call(member, message);
        self.fleet().while_needed(member, self.fleet().members(), call).await.unwrap_or_default()
    }

    /// Returns the tasks of older orders first. Replicas that do not answer are left out.
    async fn lease(&self, request: &impl Call<Response = Vec<(Order, Task)>>) -> Vec<(Order, Task)> {
        let mut leased = BTreeMap::new();
        for (rank, member) in self.ranked().iter().enumerate() {
            let due = self.ask_or_skip(member, request).await;
            let taken = due
                .into_iter()
                .filter(|(order, _)| rank == 0 || clock::now_ms().abs_diff(last_activity_ms(order)) > HEAD_START_MS);
            leased.extend(taken.map(|(order, task)| ((order.id, task), order)));
        }
        let mut leased: Vec<_> = leased.into_iter().map(|((_, task), order)| (order, task)).collect();
        leased.sort_by_key(|(order, _)| order.created_ms);
        leased
    }

    /// Merges what the replicas that answer know of these orders into them.
    async fn latest_states(&self, orders: Vec<&Order>) -> BTreeMap<OrderId, TaskOrder> {
        let mut merged: BTreeMap<_, _> =
            orders.into_iter().map(|order| (order.id, TaskOrder { order: order.clone(), customer: None })).collect();
        let query = ReadTaskOrders(merged.keys().copied().collect());
        if merged.is_empty() {
            return merged;
        }
        for member in self.ranked() {
            for mut state in self.ask_or_skip(&member, &query).await {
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
