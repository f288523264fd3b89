//! Records events of orders, and leases their tasks to frontends. `order_rules::events` and `order_rules::tasks` decide.

use crate::checkout::Checkout;
use cluster::ReplicaName;
use domain::order::Order;
use domain::{OrderId, Problem, ProblemKind};
use order_rules::Command;
use order_rules::events::EventRequest;
use order_rules::tasks::Task;
use order_rules::tasks::leases::{LeaseRequest, Leases};
use replica::ReadError;
use serve::clock;
use std::sync::Arc;
use std::time::{Duration, Instant, UNIX_EPOCH};
use tokio::sync::Mutex;

/// Maximum tasks of one queue in one answer.
const MAX_TASKS: usize = 8;

/// The events and tasks of this replica's orders. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Events {
    checkout: Checkout,
    letter: char,
    /// The origin of the leases' times.
    started: Instant,
    /// Frontends lease mails apart, so that a slow mail server holds up no other task.
    mail_leases: Arc<Mutex<Leases>>,
    task_leases: Arc<Mutex<Leases>>,
}

impl Events {
    pub(crate) fn new(checkout: Checkout, replica: &ReplicaName) -> Self {
        Self {
            checkout,
            letter: replica.letter(),
            started: Instant::now(),
            mail_leases: Arc::default(),
            task_leases: Arc::default(),
        }
    }

    /// Adds an event to an order, copies it to the peers, and returns the order.
    ///
    /// # Errors
    /// 409 if the order does not accept the event; 503 or 507 if it can't be written.
    pub(crate) async fn record(&self, order: OrderId, request: EventRequest) -> Result<Order, Problem> {
        let now_ms = clock::now_ms();
        let command = Command::Event { order, request: request.clone(), series: self.series(now_ms)?, now_ms };
        let stored = self.checkout.replica.execute(command).await.map_err(|error| error.problem())?;
        let refused = || {
            Problem::definite(409, ProblemKind::OrderChanged, "The order does not allow this now: nothing was changed.")
        };
        let stored = stored.filter(|stored| request.is_fulfilled(&stored.order)).ok_or_else(refused)?;
        self.checkout.wait_for_last_change(&stored).await;
        Ok(stored.order)
    }

    /// The series of document numbers, such as `A3F9C1-2026`. It names the actor: after the loss of a disk, no replica knows
    /// which numbers the former actor has used.
    fn series(&self, now_ms: u64) -> Result<String, Problem> {
        let starting = || Problem::definite(503, ProblemKind::NotNow, "this order replica is starting; try again");
        let actor = self.checkout.replica.published().me.ok_or_else(starting)?.to_string().to_uppercase();
        let time = humantime::format_rfc3339(UNIX_EPOCH + Duration::from_millis(now_ms)).to_string();
        Ok(format!("{}{actor:.5}-{time:.4}", self.letter))
    }

    /// Returns due tasks other than mails that no frontend is working on, each with its order.
    pub(crate) async fn lease_tasks(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        self.lease(&self.task_leases, |task| !matches!(task, Task::Mail(_))).await
    }

    /// Like [`lease_tasks`](Self::lease_tasks), for mails.
    pub(crate) async fn lease_mails(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        self.lease(&self.mail_leases, |task| matches!(task, Task::Mail(_))).await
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
