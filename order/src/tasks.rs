//! Leases the due tasks of orders to frontends. `order_rules::tasks` decides.

use crate::checkout::Checkout;
use domain::order::Order;
use order_rules::tasks::Task;
use order_rules::tasks::leases::{LeaseRequest, Leases};
use replica::ReadError;
use serve::clock;
use std::sync::Arc;
use std::time::Instant;
use tokio::sync::Mutex;

/// Maximum tasks of one queue in one answer.
const MAX_TASKS: usize = 8;

/// The tasks of this replica's orders. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Tasks {
    checkout: Checkout,
    /// The origin of the leases' times.
    started: Instant,
    /// Frontends lease mails apart, so that a slow mail server holds up no other task.
    mail_leases: Arc<Mutex<Leases>>,
    task_leases: Arc<Mutex<Leases>>,
}

impl Tasks {
    pub(crate) fn new(checkout: Checkout) -> Self {
        Self { checkout, started: Instant::now(), mail_leases: Arc::default(), task_leases: Arc::default() }
    }

    /// Returns due tasks other than mails that no frontend is working on, each with its order.
    pub(crate) async fn lease_tasks(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        self.lease(&self.task_leases, |task| !task.is_mail()).await
    }

    /// Like [`lease_tasks`](Self::lease_tasks), for mails.
    pub(crate) async fn lease_mails(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        self.lease(&self.mail_leases, Task::is_mail).await
    }

    /// Changes the leases of mails. Returns whether the request is granted.
    pub(crate) async fn change_mail_leases(&self, request: LeaseRequest) -> bool {
        self.mail_leases.lock().await.apply(request, self.started.elapsed())
    }

    async fn lease(&self, leases: &Mutex<Leases>, includes: fn(Task) -> bool) -> Result<Vec<(Order, Task)>, ReadError> {
        let limit = leases.lock().await.count(self.started.elapsed()) + MAX_TASKS;
        let queues = self.checkout.store.due_tasks(clock::now_ms(), limit as u64).await?;
        let mut due = Vec::new();
        for mut queue in queues {
            queue.retain(|(_, task)| includes(*task));
            due.extend(leases.lock().await.offer(queue, MAX_TASKS, self.started.elapsed()));
        }
        if due.is_empty() {
            return Ok(Vec::new());
        }
        let orders = self.checkout.confirmed_orders(due.iter().map(|(id, _)| *id).collect()).await?;
        Ok(due.into_iter().filter_map(|(id, task)| Some((orders.get(&id)?.order.clone(), task))).collect())
    }
}
