//! Changes of orders after their purchase, and reports.
//!
//! All frontends ask the replicas in the same sequence. So one replica issues the documents as long as it answers, and
//! void invoices stay rare.

use super::{OrderLookupError, Orders};
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::{Order, Receipt};
use domain::timeouts::RELAYED_REQUEST;
use domain::waiting::WaitingAction;
use domain::{Fulfilment, OperatorName, OrderNumber, Problem, ProblemKind};
use order_rules::events::EventRequest;
use order_rules::report::{Period, Report};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::CallError;
use std::time::Duration;
use wire::currency::TradeSoFar;
use wire::order::StepRequest;
use wire::paths;

/// Timeout of a report, which reads all orders of its period.
const REPORT_TIMEOUT: Duration = Duration::from_secs(30);

/// Maximum time that an event waits for others.
const EVENT_DELAY: Duration = Duration::from_millis(50);

/// Every call can be repeated. It fails with the refusal of the order tier, or because no replica answered.
impl Orders {
    /// Adds an event to an order, and returns the order. Only staff have a name.
    pub async fn add_event(&self, order: &Order, event: EventKind, by: OperatorName) -> Result<Order, Problem> {
        self.record_event(order.number, EventRequest::Record(event, by)).await
    }

    pub async fn advance_order(
        &self,
        number: OrderNumber,
        to: Fulfilment,
        by: &OperatorName,
    ) -> Result<Receipt, Problem> {
        let step = StepRequest { to, by: by.clone(), lines: Vec::new() };
        self.at_first(&paths::order_step(number), &step, RELAYED_REQUEST).await
    }

    /// Reduces at least one line of an order that is not packed.
    pub async fn cancel_lines(
        &self,
        number: OrderNumber,
        lines: &[Remainder],
        by: OperatorName,
    ) -> Result<Receipt, Problem> {
        let step = StepRequest { to: Fulfilment::Cancelled, by, lines: lines.to_vec() };
        self.at_first(&paths::order_step(number), &step, RELAYED_REQUEST).await
    }

    /// Cancels an order if its payment in advance is overdue, and returns it.
    pub async fn lapse_order(&self, number: OrderNumber) -> Result<Order, Problem> {
        self.at_first(&paths::order_lapse(number), &(), RELAYED_REQUEST).await
    }

    /// Fills or releases a waiting order. The returned order shows how far that got.
    pub async fn update_waiting_order(
        &self,
        number: OrderNumber,
        action: WaitingAction,
        by: &OperatorName,
    ) -> Result<Order, Problem> {
        self.at_first(&paths::order_waiting(number), &(action, by), RELAYED_REQUEST).await
    }

    /// Adds an event to an order.
    pub async fn record_event(&self, number: OrderNumber, request: EventRequest) -> Result<Order, Problem> {
        self.at_first(&paths::order_event(number), &request, RELAYED_REQUEST).await
    }

    /// Adds an event to an order, together with others of the next moment. For events that no visitor waits for.
    pub async fn record_event_in_batch(&self, order: &Order, request: EventRequest) -> Result<(), Problem> {
        let queue = self.ranked().first().and_then(|member| self.event_queues.get(&member.name));
        if let Some(queue) = queue
            && matches!(queue.ask_within((order.id, request.clone()), EVENT_DELAY).await, Ok(true))
        {
            return Ok(());
        }
        // By itself it reaches the other replicas too, and a refusal has its reason.
        self.record_event(order.number, request).await.map(drop)
    }

    /// Returns the figures of a period.
    pub async fn report(&self, period: &Period) -> Result<Report, Problem> {
        self.at_first(paths::REPORT, period, REPORT_TIMEOUT).await
    }

    /// Returns whether the shop has any orders, and any documents.
    pub async fn trade_so_far(&self) -> Result<TradeSoFar, Problem> {
        self.at_first(paths::TRADE_SO_FAR, &(), RELAYED_REQUEST).await
    }

    async fn at_first<T: DeserializeOwned>(
        &self,
        path: &str,
        body: &impl Serialize,
        timeout: Duration,
    ) -> Result<T, Problem> {
        let mut last_error = Problem::from(OrderLookupError::Unreachable).because(self.fleet().summary());
        for member in self.ranked() {
            let problem = match self.replicas.caller().post(&member, path, body, timeout).await {
                Ok(answer) => return Ok(answer),
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => OrderLookupError::Unknown.into(),
                // The replica's disk may be full, or it may not reach the deciding catalog.
                Err(CallError::Refused { problem, .. }) if problem.status >= 500 => *problem,
                Err(CallError::Refused { problem, .. }) => return Err(*problem),
                // Probes decide whether it is down: background work must not take a replica away from purchases.
                Err(error) if error.definite() => continue,
                Err(error) => {
                    let detail = "No response was received. Check the order: the change may have been made.";
                    Problem::uncertain(ProblemKind::NoAnswer, detail).because(error.to_string())
                }
            };
            // An uncertain result takes precedence over later refusals.
            if last_error.definite {
                last_error = problem;
            }
        }
        Err(last_error)
    }
}
