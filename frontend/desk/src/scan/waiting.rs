//! A scanned title of which a packed copy waits for its customer: names the order, and hands it over in place of a new sale.

use super::Visit;
use super::list::ListError;
use super::page::{Button, Link, Report};
use super::row::{Advice, MAX_NAMED_ORDERS};
use crate::orders::next_action::NextAction;
use crate::orders::outcome::refusal;
use actix_web::http::StatusCode;
use domain::order::Order;
use domain::{Fulfilment, ItemId, OrderNumber};
use order_rules::step_obstacle::{has_test_money, step_obstacle};
use shop::orders::listing::{ListedOrder, Tab};
use shop::orders::packing::{StaffStep, copies_to_pack};

impl Visit<'_> {
    /// Names packed orders with a book; `None` if there are none. `hint` says what follows for the scanned copy.
    pub(super) fn advice_on_packed(&self, item: ItemId, orders: &[ListedOrder], hint: &str) -> Option<Advice> {
        let texts = self.texts.desk_scan();
        let mut advice = Advice::default();
        let mut sentences = Vec::new();
        for ListedOrder { order, customer } in orders.iter().take(MAX_NAMED_ORDERS as usize) {
            let number = order.number.short();
            let name = customer.as_ref().map(|customer| format!(" ({})", customer.name.as_str())).unwrap_or_default();
            sentences.push(texts.waits_for(format!("{number}{name}")));
            if self.list.mode.is_sale() && Tab::ToCollect.contains(order) {
                let copies = copies_to_pack(order);
                let label = texts.hand_over_order(number, self.texts.checkout().items().format(copies.into()));
                advice.buttons.push(Button { value: format!("collect {} {copies}", order.number), label });
            } else {
                advice.links.push(Link { new_tab: true, ..Link::to_order(self.texts, order.number) });
            }
        }
        if orders.len() > sentences.len() {
            let href = format!("/desk/orders?state=packed&book={item}");
            advice.links.push(Link { href, label: texts.all_waiting().into(), new_tab: true });
        }
        (!orders.is_empty()).then(|| Advice { text: format!("{} {hint}", sentences.join(" ")), ..advice })
    }

    /// Takes the books of an order off the list, and hands it over. One that needs money or a look is left to its own page.
    pub(super) async fn collect(&mut self, number: OrderNumber, copies: u32) {
        if self.list.is_sent {
            return self.refuse_change(ListError::Sent);
        }
        let texts = self.texts.desk_scan();
        let Ok(order) = self.shop.order_reader.by_number(number).await else {
            self.report = Report::problem(StatusCode::SERVICE_UNAVAILABLE, texts.not_handed_over(), texts.try_again());
            return;
        };
        self.list.subtract(&order);
        let step = StaffStep { shown_copies: Some(copies), ..StaffStep::new(&order, self.session.who()) };
        let report = if is_ready(&order) {
            match self.shop.orders.advance_order(step, Fulfilment::Shipped).await {
                Ok(_) => Report::success(texts.handed_over(), texts.collected(number.short())),
                Err(problem) => {
                    Report::problem(StatusCode::CONFLICT, texts.not_handed_over(), refusal(self.texts, &problem))
                }
            }
        } else {
            let text = match order.payment_due_cents() {
                0 => texts.look_first(number.short()),
                cents => texts.pay_first(number.short(), self.texts.money(cents, &self.shop.currency)),
            };
            Report::problem(StatusCode::OK, texts.one_more_step(), text)
        };
        self.report = Report { link: Some(Link::to_order(self.texts, number)), ..report };
    }
}

/// Whether handing over is all that is left to do, or has just been done.
fn is_ready(order: &Order) -> bool {
    let is_next = NextAction::from_order(order) == NextAction::HandOver && !has_test_money(order);
    (is_next || order.fulfilment() == Fulfilment::Shipped) && step_obstacle(order, Fulfilment::Shipped).is_none()
}
