//! A scanned title of which a packed copy waits for its customer: names the order, and marks it as collected in place of a new sale.

use super::ListEditor;
use super::line::ScanLine;
use super::list::ListError;
use super::page::{Button, ButtonLink, Report};
use super::row::{Advice, MAX_NAMED_ORDERS};
use crate::orders::badges::state_badge;
use crate::orders::next_action::NextAction;
use crate::orders::outcome::refusal;
use actix_web::http::StatusCode;
use domain::order::Order;
use domain::{Fulfilment, ItemId, OrderNumber};
use order_rules::step_obstacle::step_obstacle;
use shop::order_reader::listing::{ListedOrder, Tab};
use shop::orders::packing::{StaffStep, copies_to_pack};

impl ListEditor<'_> {
    /// Names packed orders with a book; `None` if there are none. `hint` says what follows for the scanned copy.
    pub(super) fn advice_on_packed(&self, item: ItemId, orders: &[ListedOrder], hint: &str) -> Option<Advice> {
        let texts = self.desk.texts.desk_scan();
        let mut advice = Advice::default();
        let (collected, packed): (Vec<_>, Vec<_>) =
            orders.iter().partition(|listed| listed.order.fulfilment() == Fulfilment::Shipped);
        let mut numbers = Vec::new();
        for listed in packed.iter().take(MAX_NAMED_ORDERS as usize) {
            let order = &listed.order;
            let link = ButtonLink { new_tab: true, ..ButtonLink::to_order(self.desk.texts, order.number) };
            numbers.push(order.number.short());
            if !self.list.mode.is_sale() || !Tab::ToCollect.contains(order) {
                advice.links.push(link);
            } else if is_ready(order) {
                advice.buttons.push(collect_button(order, self.handover_label(listed)));
            } else {
                advice.links.push(ButtonLink { label: self.handover_label(listed), ..link });
            }
        }
        let waiting = (!packed.is_empty()).then(|| texts.waits_for(numbers.len() as u64, numbers.join(", ")));
        let mut sentences = Vec::from_iter(waiting);
        if packed.len() > numbers.len() {
            let href = format!("/desk/orders?state=packed&book={item}");
            advice.links.push(ButtonLink { href, label: texts.all_waiting().into(), new_tab: true });
        }
        let last = collected.iter().map(|listed| &listed.order).max_by_key(|order| order.reached_ms());
        if let Some(order) = last.filter(|_| self.list.mode.is_sale()) {
            sentences.push(texts.just_collected(order.number.short()));
            advice.buttons.push(collect_button(order, texts.remove_order(order.number.short())));
        }
        (!sentences.is_empty()).then(|| Advice { text: format!("{} {hint}", sentences.join(" ")), ..advice })
    }

    /// Names the customer, the copies and the open amount, because a handover can't be undone.
    fn handover_label(&self, ListedOrder { order, customer }: &ListedOrder) -> String {
        let texts = self.desk.texts.desk_scan();
        let due_cents = order.payment_due_cents();
        let details = [
            customer.as_ref().map(|customer| customer.name.as_str().to_owned()),
            Some(self.desk.texts.checkout().items().format(copies_to_pack(order).into())),
            (due_cents > 0).then(|| texts.to_pay(self.desk.money(due_cents))),
        ];
        texts.hand_over_order(order.number.short(), details.into_iter().flatten().collect::<Vec<_>>().join(", "))
    }

    /// Returns the refused copies of a sale for which a packed collection waits. They stay on the list.
    pub(super) async fn lines_to_collect(&self) -> Vec<ScanLine> {
        let mut lines = Vec::new();
        for line in self.list.lines.iter().filter(|line| line.sellable() < line.copies) {
            let Some(item) = line.item() else { continue };
            let orders = self.desk.shop.buying.counter.orders_at_counter(item).await.unwrap_or_default();
            if orders.iter().any(|listed| Tab::ToCollect.contains(&listed.order)) {
                lines.push(ScanLine { copies: line.copies - line.sellable(), stock: Some(0), ..line.clone() });
            }
        }
        lines
    }

    /// Marks an order as collected, and takes its books off the list.
    pub(super) async fn collect(&mut self, number: OrderNumber, copies: u32) {
        if self.list.is_sent {
            return self.refuse_change(ListError::Sent);
        }
        let texts = self.desk.texts.desk_scan();
        let Ok(order) = self.desk.shop.order_reader.by_number(number).await else {
            self.report = Report::problem(StatusCode::SERVICE_UNAVAILABLE, texts.not_collected(), texts.try_again());
            return;
        };

        let step = StaffStep::from_copies(&order, Some(copies), self.desk.who());
        let report = if is_ready(&order) {
            match self.desk.shop.orders.advance_order(step, Fulfilment::Shipped).await {
                Ok(_) => {
                    self.list.subtract(&order);
                    Report::success(texts.collection_saved(), texts.collected(number.short()))
                }
                Err(problem) => {
                    Report::problem(StatusCode::CONFLICT, texts.not_collected(), refusal(self.desk.texts, &problem))
                }
            }
        } else {
            Report::problem(
                StatusCode::CONFLICT,
                texts.not_collected(),
                texts.order_changed(number.short(), state_badge(self.desk.texts, &order).label),
            )
        };
        self.report = Report { link: Some(ButtonLink::to_order(self.desk.texts, number)), ..report };
    }
}

/// Whether handing over is all that is left to do, or has just been done.
fn is_ready(order: &Order) -> bool {
    let is_next = NextAction::from_order(order) == NextAction::HandOver;
    (is_next || order.fulfilment() == Fulfilment::Shipped) && step_obstacle(order, Fulfilment::Shipped).is_none()
}

fn collect_button(order: &Order, label: String) -> Button {
    Button { value: format!("collect {} {}", order.number, copies_to_pack(order)), label }
}
