//! A customer cancels copies before they are packed, or withdraws from their purchase.

use super::OrderService;
use domain::calendar::Date;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::Order;
use domain::{Fulfilment, ItemId, OperatorName, Problem};
use order_rules::events::EventRequest;
use order_rules::split_delivery::{Canceller, charge_to_move};
use order_rules::tasks::shop_mails;
use order_rules::withdrawals::{WithdrawalRequest, withdrawable};

impl OrderService {
    /// Cancels copies of an order. Fails with 409 if it is packed.
    pub async fn cancel_copies(&self, order: &Order, lines: &[Remainder]) -> Result<(), Problem> {
        self.request_shop_mail(order, shop_mails::for_cancellation(order, lines)).await?;
        let ends_order = !is_past_cancelling(order) && order.with_cancellation(lines).open_lines().next().is_none();
        if ends_order && charge_to_move(order, Canceller::Customer) != charge_to_move(order, Canceller::Shop) {
            // Any frontend may move the charge as soon as the order is cancelled, and has to know by whom.
            self.orders.add_event(order, EventKind::Stepped(Fulfilment::Cancelled), OperatorName::default()).await?;
        }
        let by = "the customer".parse().expect("it is a short line");
        let changed = self.queues.cancel_lines(order.number, lines, by).await?;
        if changed.fulfilment() == Fulfilment::Cancelled && order.fulfilment() != Fulfilment::Cancelled {
            self.record_author(changed.clone(), OperatorName::default()).await;
        }
        self.follow_money(changed).await;
        Ok(())
    }

    /// Records the withdrawal from copies of an order. Fails with 409 if they are cancelled or returned.
    pub async fn withdraw_copies(&self, order: &Order, lines: Vec<Remainder>) -> Result<Order, Problem> {
        let request = WithdrawalRequest { lines, letter_day: None };
        self.request_shop_mail(order, shop_mails::for_withdrawal(order)).await?;
        self.orders.record_event(order.number, EventRequest::Withdraw(request, OperatorName::default())).await
    }

    /// Records a withdrawal that the customer sent on `day` by letter, or in another way outside the shop's pages.
    pub async fn record_withdrawal_letter(
        &self,
        order: &Order,
        lines: Vec<Remainder>,
        day: Date,
        by: &OperatorName,
    ) -> Result<Order, Problem> {
        let request = WithdrawalRequest { lines, letter_day: Some(day) };
        self.orders.record_event(order.number, EventRequest::Withdraw(request, by.clone())).await
    }

    /// Undoes the letter that staff recorded by mistake at this time, in Unix milliseconds.
    pub async fn undo_withdrawal(&self, order: &Order, at_ms: u64, by: &OperatorName) -> Result<Order, Problem> {
        self.orders.add_event(order, EventKind::WithdrawalUndone(at_ms), by.clone()).await
    }

    /// Records the withdrawal from a whole order. Returns its time, also of an earlier one; `None` if none is possible.
    pub(super) async fn withdraw_order(&self, order: &Order) -> Result<Option<u64>, Problem> {
        let lines = order.lines.iter().map(|line| Remainder::nothing(line.item)).collect();
        match self.withdraw_copies(order, lines).await {
            Ok(order) => Ok(order.withdrawals().last().map(|(at_ms, _)| at_ms)),
            Err(problem) if problem.status == 409 => Ok(None),
            Err(problem) => Err(problem),
        }
    }
}

/// Returns the copies of a book that a customer with the order's link can cancel now.
pub fn cancellable_copies(order: &Order, item: ItemId) -> u32 {
    if is_past_cancelling(order) { 0 } else { order.open_units(item) }
}

/// Returns the copies of a book from whose purchase a customer with the order's link can withdraw now.
pub fn withdrawable_copies(order: &Order, item: ItemId) -> u32 {
    if is_past_cancelling(order) { withdrawable(order, item) } else { 0 }
}

/// Whether a customer with the order's link has to withdraw instead of cancelling.
pub fn is_past_cancelling(order: &Order) -> bool {
    order.fulfilment() != Fulfilment::Placed
}

/// Returns the order as it would be after a cancellation, if that changes the price of its delivery.
pub fn with_other_delivery_price(order: &Order, lines: &[Remainder]) -> Option<Order> {
    let changed = order.with_cancellation(lines);
    let goes_on = !is_past_cancelling(order) && changed.open_lines().next().is_some();
    (goes_on && changed.ordered().delivery != order.ordered().delivery).then_some(changed)
}
