//! Changes of orders after their purchase, and reports.
//!
//! All frontends ask the replicas in the same sequence. So one replica issues the documents as long as it answers, and
//! void invoices stay rare.

use super::{OrderLookupError, Orders};
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, OrderNumber, Problem, ProblemKind};
use order_rules::calls::RecordEvent;
use order_rules::events::EventRequest;
use peers::{Attempts, CallError};
use std::time::Duration;
use wire::call::{Call, Effect};

/// Maximum time that an event waits for others.
const EVENT_DELAY: Duration = Duration::from_millis(50);

/// Every call can be repeated. It fails with the refusal of the order tier, or because no replica answered.
impl Orders {
    /// Adds an event to an order, and returns the order. Only staff have a name.
    pub async fn add_event(&self, order: &Order, event: EventKind, by: OperatorName) -> Result<Order, Problem> {
        self.record_event(order.number, EventRequest::Record(event, by)).await
    }

    /// Adds an event to an order.
    pub async fn record_event(&self, number: OrderNumber, request: EventRequest) -> Result<Order, Problem> {
        self.call(&RecordEvent { order: number.to_string(), event: request }).await
    }

    /// Adds an event to an order, together with others of the next moment. For events that no visitor waits for.
    pub async fn record_event_in_batch(&self, order: &Order, request: EventRequest) -> Result<(), Problem> {
        let mut attempts = Attempts::new(Effect::Change);
        if let Some(queue) = self.ranked().first().and_then(|member| self.event_queues.get(&member.name)) {
            match queue.ask_within((order.id, request.clone()), EVENT_DELAY).await {
                Ok(true) => return Ok(()),
                Ok(false) => drop(attempts.record(Problem::uncertain(ProblemKind::NoAnswer, "The event has failed."))),
                Err(error) => drop(attempts.record(Problem::from(error))),
            }
        }
        // By itself it reaches the other replicas too, and a refusal has its reason.
        self.record_event(order.number, request).await.map(drop).map_err(|problem| attempts.record(problem))
    }

    /// Sends a message to the first replica that can handle it.
    pub async fn call<C: Call>(&self, message: &C) -> Result<C::Response, Problem> {
        const { assert!(!matches!(C::ROUTE.effect, Effect::ChangeOnce), "this loop repeats a message") };
        let mut attempts = Attempts::new(C::ROUTE.effect);
        let mut last_error = Problem::from(OrderLookupError::Unreachable).because(self.fleet().summary());
        for member in self.ranked() {
            let problem = match self.replicas.caller().call(&member, message).await {
                Ok(answer) => return Ok(answer),
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => OrderLookupError::Unknown.into(),
                // The replica's disk may be full, or it may not reach the deciding catalog.
                Err(CallError::Refused { problem, .. }) if problem.status >= 500 => *problem,
                Err(CallError::Refused { problem, .. }) => return Err(attempts.record(*problem)),
                // Probes decide whether it is down: background work must not take a replica away from purchases.
                Err(error) if error.definite() || matches!(C::ROUTE.effect, Effect::Read) => continue,
                Err(error) => {
                    let detail = "No response was received. Check the order: the change may have been made.";
                    Problem::uncertain(ProblemKind::NoAnswer, detail).because(error.to_string())
                }
            };
            // An uncertain result says more than a later fault, or a replica that lacks the order.
            if last_error.definite {
                last_error = attempts.record(problem);
            }
        }
        Err(last_error)
    }
}
