//! Leases the due tasks of orders to frontends. `order_rules::tasks` decides.

use crate::coordinator::Coordinator;
use crate::lapse::deadline_clock_ms;
use domain::OrderId;
use domain::customer::SealedCustomer;
use domain::order::Order;
use order_rules::tasks::Task;
use order_rules::tasks::leases::{LeaseRequest, Leases, MAX_MAILS, TaskOrder};
use replica::ReadError;
use serve::clock;
use std::sync::Arc;
use std::time::Instant;
use tokio::sync::Mutex;

/// Maximum tasks of one queue in one answer, other than mails.
const MAX_TASKS: usize = 8;

/// The tasks of this replica's orders. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Tasks {
    coordinator: Coordinator,
    /// The origin of the leases' times.
    started: Instant,
    /// Frontends lease mails apart, so that a slow mail server holds up no other task.
    mail_leases: Arc<Mutex<Leases>>,
    task_leases: Arc<Mutex<Leases>>,
}

impl Tasks {
    pub(crate) fn new(coordinator: Coordinator) -> Self {
        Self { coordinator, started: Instant::now(), mail_leases: Arc::default(), task_leases: Arc::default() }
    }

    /// Returns due tasks other than mails that no frontend is working on, each with its order.
    pub(crate) async fn lease_tasks(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        self.lease(&self.task_leases, &Task::OTHER_QUEUES, MAX_TASKS).await
    }

    /// Like [`lease_tasks`](Self::lease_tasks), for mails.
    pub(crate) async fn lease_mails(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        self.lease(&self.mail_leases, &Task::MAIL_QUEUES, MAX_MAILS).await
    }

    /// Changes the leases of mails. Returns whether each request is granted.
    pub(crate) async fn change_mail_leases(&self, requests: Vec<LeaseRequest>) -> Vec<bool> {
        let mut leases = self.mail_leases.lock().await;
        requests.into_iter().map(|request| leases.apply(request, self.started.elapsed())).collect()
    }

    /// Returns these orders with their customers. Unknown orders are omitted.
    pub(crate) async fn orders(&self, ids: Vec<OrderId>) -> Result<Vec<TaskOrder>, ReadError> {
        let orders: Vec<Order> =
            self.coordinator.confirmed_orders(ids).await?.into_values().map(|stored| stored.order).collect();
        let mut customers =
            self.coordinator.store.customers(orders.iter().filter_map(Order::customer_id).collect()).await?;
        let with_customer = |order: Order| {
            let customer =
                order.customer_id().and_then(|id| Some(SealedCustomer { id, sealed: customers.remove(&id)? }));
            TaskOrder { order, customer }
        };
        Ok(orders.into_iter().map(with_customer).collect())
    }

    /// Offers at most `limit` tasks of a queue. It reads further only while the first ones have leases.
    async fn offer(
        &self,
        leases: &Mutex<Leases>,
        queue: &'static str,
        limit: usize,
    ) -> Result<Vec<(OrderId, Task)>, ReadError> {
        let (mut offered, mut rows) = (Vec::new(), 2 * limit);
        loop {
            let now_ms = if Task::DATED_QUEUES.contains(&queue) { deadline_clock_ms() } else { clock::now_ms() };
            let due = self.coordinator.store.due_tasks(queue, now_ms, rows as u64).await?;
            let has_more = due.len() == rows;
            offered.extend(leases.lock().await.offer(due, limit - offered.len(), self.started.elapsed()));
            if offered.len() == limit || !has_more {
                return Ok(offered);
            }
            rows *= 4;
        }
    }

    async fn lease(
        &self,
        leases: &Mutex<Leases>,
        queues: &[&'static str],
        limit: usize,
    ) -> Result<Vec<(Order, Task)>, ReadError> {
        leases.lock().await.expire(self.started.elapsed());
        let mut due = Vec::new();
        for queue in queues {
            due.extend(self.offer(leases, queue, limit).await?);
        }
        if due.is_empty() {
            return Ok(Vec::new());
        }
        let orders = self.coordinator.confirmed_orders(due.iter().map(|(id, _)| *id).collect()).await?;
        Ok(due.into_iter().filter_map(|(id, task)| Some((orders.get(&id)?.order.clone(), task))).collect())
    }
}
