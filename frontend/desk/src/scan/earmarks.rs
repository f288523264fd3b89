//! The copies of a delivery that customers wait for.
//!
//! A copy gets its order when it joins the list, and the list's text keeps that. Deciding it again later could book a repeated
//! list twice: once for the order, and once for the shelf.

use super::ListEditor;
use super::line::{Article, ScanLine};
use super::list::Mode;
use super::page::AsideInstruction;
use super::row::Row;
use crate::orders::badges::{Badge, handover};
use crate::orders::order_numbers;
use crate::orders::untold::{self, Silence};
use desk_frame::icons::Icon;
use domain::ItemId;
use domain::order::Order;
use order_rules::advance_payment::is_deadline_lifted;
use order_rules::waiting::{assign, missing_lines};
use session::Seen;
use shop::buying::counter::{Earmark, EarmarkOutcome};
use shop::order_reader::listing::ListedOrder;
use text::Texts;

pub(super) struct EarmarkRow {
    pub(super) earmark: Earmark,
    pub(super) customer: String,
    pub(super) handover: Option<(Icon, &'static str)>,
    /// What the delivery means for the order; `None` if the orders can't be read.
    pub(super) badge: Option<Badge>,
}

impl ListEditor<'_> {
    /// Gives the copies that this request has added to the oldest orders that lack them. Returns whether an order got any.
    ///
    /// Without an answer of the order tier they go to the shelf, from which the orders get them later.
    pub(super) async fn assign_new_copies(&mut self) -> bool {
        if self.list.mode != Mode::Receive || self.list.is_sent {
            return false;
        }
        let earlier = std::mem::replace(&mut self.assigned, self.list.copies_by_book());
        for line in self.list.lines.iter_mut().rev() {
            let Some(item) = line.item() else { continue };
            let new = line.copies.saturating_sub(earlier.get(&item).copied().unwrap_or(0)).min(line.for_shelf());
            // Promised copies have their orders already.
            let is_promised = async || {
                let book = self.desk.shop.books.browse.book(item, &Seen::default()).await;
                book.is_ok_and(|book| book.value.state().is_promised(self.desk.settings().today()))
            };
            if new == 0 || is_promised().await {
                continue;
            }
            let Ok(queue) = self.desk.shop.order_reader.queue(Some(item)).await else { break };
            let orders = queue.iter().map(|listed| &listed.order);
            let shares = assign(item, new.into(), orders, |order| line.earmarked_for(order.number));
            for listed in &queue {
                let Some(&copies) = shares.get(&listed.order.number) else { continue };
                line.add_earmark(Earmark { order: listed.order.number, copies });
                self.report.asides.push(aside(self.desk.texts, listed, item, copies));
            }
        }
        !self.report.asides.is_empty()
    }

    pub(super) async fn earmarked_row(&self, item: ItemId, line: &ScanLine, row: Row) -> Row {
        let words = self.desk.texts.desk_waiting();
        let reader = &self.desk.shop.order_reader;
        let earmark_row = async |earmark: &Earmark| {
            let Ok(order) = reader.by_number(earmark.order).await else {
                return EarmarkRow { earmark: *earmark, customer: String::new(), handover: None, badge: None };
            };
            EarmarkRow {
                earmark: *earmark,
                customer: reader.customer(&order).await.map_or_default(|customer| customer.name.as_str().into()),
                handover: Some(handover(self.desk.texts, &order)),
                badge: Some(self.earmark_badge(&order, item)),
            }
        };
        let to_come = self.ordered.on_order(item).saturating_sub(line.copies.into());
        let remark = match line.for_shelf() {
            0 if to_come > 0 => words.more_on_order(to_come),
            0 => words.none_for_shelf().into(),
            copies => words.for_shelf(copies),
        };
        Row {
            stock: words.to_put_aside(line.earmarked()),
            remark,
            earmarks: futures::future::join_all(line.earmarks.iter().map(earmark_row)).await,
            ..row
        }
    }

    fn earmark_badge(&self, order: &Order, item: ItemId) -> Badge {
        let words = self.desk.texts.desk_waiting();
        if order.missing_units(item) == 0 {
            return Badge::new(words.waits_no_more(), "badge state bad");
        }
        let on_list = |item| self.list.line(&Article::Book(item)).map_or(0, |line| line.earmarked_for(order.number));
        match missing_lines(order).map(|(item, copies)| copies.saturating_sub(on_list(item))).sum::<u32>() {
            0 => Badge::new(words.completes(), "badge state good full"),
            copies => Badge::new(words.still_waits(copies.into()), "badge state wait half"),
        }
    }

    /// Says once more whom each booked copy is for.
    pub(super) async fn asides(&self, outcomes: &[(ItemId, EarmarkOutcome)]) -> Vec<AsideInstruction> {
        let describe = async |(item, EarmarkOutcome { order, put_aside, .. }): &(ItemId, EarmarkOutcome)| {
            aside(
                self.desk.texts,
                &ListedOrder { order: order.clone(), customer: self.desk.shop.order_reader.customer(order).await },
                *item,
                *put_aside,
            )
        };
        futures::future::join_all(outcomes.iter().filter(|(_, outcome)| outcome.put_aside > 0).map(describe)).await
    }

    /// Returns the sentences about the earmarks of a booked delivery.
    pub(super) async fn describe_earmarks(&self, outcomes: &[(ItemId, EarmarkOutcome)]) -> Vec<String> {
        let words = self.desk.texts.desk_waiting();
        let filled = || outcomes.iter().filter(|(_, outcome)| outcome.put_aside > 0).map(|(_, outcome)| &outcome.order);
        // No mail says that a missing copy has been replaced.
        let is_replaced = |order: &Order| is_deadline_lifted(order) && !order.has_lost_copies();
        let complete = filled().filter(|order| is_replaced(order) || order.release().is_some());
        let complete: Vec<_> =
            complete.map(|order| (order, is_replaced(order).then_some(Silence::NoSuchMail))).collect();
        let mut sentences = Vec::from_iter(order_numbers(filled()).map(|numbers| words.were_put_aside(numbers)));
        let advice = untold::advice(self.desk, &complete).await;
        let numbers = order_numbers(complete.iter().map(|(order, _)| *order)).filter(|_| !advice.is_empty());
        sentences.extend(numbers.map(|numbers| words.all_books_here(numbers)).into_iter().chain(advice));
        for (item, EarmarkOutcome { order, surplus, next_orders, .. }) in
            outcomes.iter().filter(|(_, outcome)| outcome.surplus > 0)
        {
            let (number, title) = (order.number.short(), self.desk.texts.sold_title(order, *item));
            sentences.extend(
                next_orders.iter().map(|next| words.passed_on(&number, next.copies, &title, next.order.short())),
            );
            let rest = surplus - next_orders.iter().map(|next| next.copies).sum::<u32>();
            sentences.extend((rest > 0).then(|| words.went_on_sale(number, rest, title)));
        }
        sentences
    }
}

fn aside(texts: Texts, listed: &ListedOrder, item: ItemId, copies: u32) -> AsideInstruction {
    let name: Vec<String> =
        [listed.order.number.short(), listed.name().into()].into_iter().filter(|part| !part.is_empty()).collect();
    AsideInstruction {
        text: texts.desk_waiting().put_aside_for(name.join(", ")),
        copies: format!("{copies} × {}", texts.sold_title(&listed.order, item)),
    }
}
