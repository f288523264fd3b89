//! Records events of orders, and leases their tasks to frontends. `orders::events` and `orders::tasks` decide.

use crate::checkout::Checkout;
use cluster::ReplicaName;
use domain::order::Order;
use domain::{OrderId, Problem};
use orders::Command;
use orders::events::EventRequest;
use orders::tasks::Task;
use replica::ReadError;
use serve::clock;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant, UNIX_EPOCH};
use tokio::sync::Mutex;

/// Time for which one frontend has a task to itself. It is also the delay before a failed task is tried again.
const LEASE: Duration = Duration::from_secs(15);
/// Maximum tasks of one queue in one answer.
const MAX_TASKS: usize = 8;

/// The events and tasks of this replica's orders. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Events {
    checkout: Checkout,
    letter: char,
    /// The start of each lease. A restart forgets them, which can repeat a task but loses none.
    leases: Arc<Mutex<BTreeMap<(OrderId, Task), Instant>>>,
}

impl Events {
    pub(crate) fn new(checkout: Checkout, replica: &ReplicaName) -> Self {
        Self { checkout, letter: replica.letter(), leases: Arc::default() }
    }

    /// Adds an event to an order, copies it to the peers, and returns the order.
    ///
    /// # Errors
    /// 409 if the order does not accept the event; 503 or 507 if it can't be written.
    pub(crate) async fn record(&self, order: OrderId, request: EventRequest) -> Result<Order, Problem> {
        let now_ms = clock::now_ms();
        let command = Command::Event { order, request: request.clone(), series: self.series(now_ms)?, now_ms };
        let stored = self.checkout.replica.execute(command).await.map_err(|error| error.problem())?;
        let refused =
            || Problem::definite(409, "order-changed", "The order does not allow this now: nothing was changed.");
        let stored = stored.filter(|stored| request.is_fulfilled(&stored.order)).ok_or_else(refused)?;
        self.checkout.wait_for_last_change(&stored).await;
        Ok(stored.order)
    }

    /// The series of document numbers, such as `A3F9C1-2026`. It names the actor: after the loss of a disk, no replica knows
    /// which numbers the former actor has used.
    fn series(&self, now_ms: u64) -> Result<String, Problem> {
        let starting = || Problem::definite(503, "not-now", "this order replica is starting; try again");
        let actor = self.checkout.replica.published().me.ok_or_else(starting)?.to_string().to_uppercase();
        let time = humantime::format_rfc3339(UNIX_EPOCH + Duration::from_millis(now_ms)).to_string();
        Ok(format!("{}{actor:.5}-{time:.4}", self.letter))
    }

    /// Returns due tasks that no frontend is working on, each with its order.
    pub(crate) async fn lease_tasks(&self) -> Result<Vec<(Order, Task)>, ReadError> {
        let mut leases = self.leases.lock().await;
        leases.retain(|_, since| since.elapsed() < LEASE);
        let queues = self.checkout.store.due_tasks(clock::now_ms(), (leases.len() + MAX_TASKS) as u64).await?;
        let free = |queue: Vec<_>| queue.into_iter().filter(|due| !leases.contains_key(due)).take(MAX_TASKS);
        let due: Vec<(OrderId, Task)> = queues.into_iter().flat_map(free).collect();
        if due.is_empty() {
            return Ok(Vec::new());
        }
        let orders = self.checkout.store.orders(due.iter().map(|(id, _)| *id).collect()).await?;
        let work: Vec<(Order, Task)> =
            due.into_iter().filter_map(|(id, task)| Some((orders.get(&id)?.order.clone(), task))).collect();
        leases.extend(work.iter().map(|(order, task)| ((order.id, *task), Instant::now())));
        Ok(work)
    }
}
