//! Staff postpone an awaited line, give it up, or split its order. `order_rules::delays` decides.

use super::OrderService;
use domain::delay::Reduction;
use domain::event::{Event, EventKind};
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::waiting::{AwaitedLine, WaitingAction};
use domain::{ItemId, OperatorName, Problem};
use order_rules::calls::UpdateWaitingOrder;
use order_rules::delays;

impl OrderService {
    pub async fn postpone(&self, order: &Order, line: AwaitedLine, by: &OperatorName) -> Result<Order, Problem> {
        self.orders.add_event(order, EventKind::Postponed(line), by.clone()).await
    }

    /// Cancels the missing copies of a book that is no longer available.
    pub async fn give_up(&self, order: &Order, item: ItemId, by: &OperatorName) -> Result<Order, Problem> {
        let Some(line) = delays::reduction(order, item, order.held_units(item)) else {
            return self.cancel_missing(order, item, by).await;
        };
        self.record_reduction(order, EventKind::Unobtainable(line), by).await
    }

    /// Records that the customer keeps an order, knowing of its first so many new dates.
    pub async fn accept_delay(&self, order: &Order, dates: usize, by: &OperatorName) -> Result<Order, Problem> {
        self.orders.add_event(order, EventKind::DelayAccepted(dates), by.clone()).await
    }

    /// Cancels the missing copies of a book at the customer's wish; after a withdrawal, only the withdrawn ones.
    pub async fn cancel_missing(&self, order: &Order, item: ItemId, by: &OperatorName) -> Result<Order, Problem> {
        let kept = if order.withdrawn_units(item) > 0 { order.wanted_units(item) } else { 0 };
        let line = Remainder { item, copies: order.held_units(item).max(kept) };
        self.queues.cancel_lines(order.number, &[line], by.clone()).await
    }

    /// Returns the copies that "Split the order" would move; `None` if the order can't be split.
    pub async fn split_proposal(&self, order: &Order) -> Option<Vec<Reduction>> {
        let books = self
            .browse
            .books_by_id(order.lines.iter().filter(|_| order.is_waiting()).map(|line| line.item))
            .await
            .ok()?;
        let today = self.settings.current().today();
        delays::split_proposal(order, |item| {
            books.iter().any(|book| book.id() == item && !book.state().is_held_back(today))
        })
    }

    pub async fn split(&self, order: &Order, lines: Vec<Reduction>, by: &OperatorName) -> Result<Order, Problem> {
        self.record_reduction(order, EventKind::Split(lines), by).await
    }

    async fn record_reduction(&self, order: &Order, event: EventKind, by: &OperatorName) -> Result<Order, Problem> {
        let order = self.orders.add_event(order, event, by.clone()).await?;
        self.do_visible_tasks(&order).await;
        Ok(order)
    }

    /// Cancels the copies that the shop takes out. Those of a split are in their second order first, so a crash loses none.
    pub(super) async fn reduce(&self, order: &Order) -> Result<Order, Problem> {
        let lines = delays::open_reductions(order);
        if lines.is_empty() {
            return Ok(order.clone());
        }
        if order.split_lines().iter().any(|line| !order.is_reduced(*line)) && !order.has_event(&EventKind::Erased) {
            self.place_second_order(order, delays::second_purchase).await?;
        }
        let is_open_removal =
            |event: &&Event| matches!(event.kind, EventKind::Removed(line, _) if !order.is_reduced(line));
        let by = order
            .events
            .iter()
            .find(is_open_removal)
            .map_or_else(|| "the shop".parse().expect("it is a short line"), |event| event.by.clone());
        for Reduction { item, remaining, .. } in order.reductions().filter(|line| line.is_written_off) {
            let action = WaitingAction::WriteOff { item, remaining };
            self.orders.call(&UpdateWaitingOrder { order: order.number.to_string(), action, by: by.clone() }).await?;
        }
        self.queues.cancel_lines(order.number, &lines, by).await
    }
}
