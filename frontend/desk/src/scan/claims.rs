//! The copies of a delivery that customers wait for.
//!
//! A copy gets its order when it joins the list, and the list's text keeps that. Deciding it again later could book a repeated
//! list twice: once for the order, and once for the shelf.

use super::Visit;
use super::line::{Article, ScanLine};
use super::list::Mode;
use super::row::Row;
use crate::icons::Icon;
use crate::orders::badges::{Badge, handover};
use crate::orders::order_numbers;
use domain::ItemId;
use domain::order::Order;
use order_rules::waiting::{missing_lines, share_out};
use shop::counter::{Claim, ClaimOutcome};
use shop::orders::listing::ListedOrder;

pub(super) struct ClaimRow {
    pub(super) claim: Claim,
    pub(super) customer: String,
    pub(super) handover: Option<(Icon, &'static str)>,
    /// What the delivery means for the order; `None` if the orders can't be read.
    pub(super) badge: Option<Badge>,
}

impl Visit<'_> {
    /// Gives the copies that this request has added to the oldest orders that lack them. Returns whether an order got any.
    ///
    /// Without an answer of the order tier they go to the shelf, from which the orders are served later.
    pub(super) async fn assign_new_copies(&mut self) -> bool {
        if self.list.mode != Mode::Receive || self.list.is_sent {
            return false;
        }
        let earlier = std::mem::replace(&mut self.assigned, self.list.copies_by_book());
        for line in self.list.lines.iter_mut().rev() {
            let Some(item) = line.item() else { continue };
            let new = line.copies.saturating_sub(earlier.get(&item).copied().unwrap_or(0)).min(line.for_shelf());
            if new == 0 {
                continue;
            }
            let Ok(queue) = self.shop.order_reader.queue(Some(item)).await else { break };
            let need = |order: &Order| order.missing_units(item).saturating_sub(line.claimed_by(order.number));
            let shares: Vec<_> =
                share_out(new.into(), queue.iter().map(|listed| (listed, need(&listed.order)))).collect();
            for (listed, copies) in shares {
                line.add_claim(Claim { order: listed.order.number, copies });
                let name: Vec<String> = [listed.order.number.short(), listed.name().into()]
                    .into_iter()
                    .filter(|part| !part.is_empty())
                    .collect();
                let title = format!("{copies} × {}", self.texts.sold_title(&listed.order, item));
                self.report.asides.push((self.texts.desk_waiting().put_aside_for(name.join(", ")), title));
            }
        }
        !self.report.asides.is_empty()
    }

    pub(super) async fn claimed_row(&self, item: ItemId, line: &ScanLine, row: Row) -> Row {
        let words = self.texts.desk_waiting();
        let queue = self.shop.order_reader.queue(Some(item)).await.ok();
        let claim_row = |claim: &Claim| {
            let listed = queue.iter().flatten().find(|listed| listed.order.number == claim.order);
            let order = listed.map(|listed| &listed.order);
            ClaimRow {
                claim: *claim,
                customer: listed.map_or("", ListedOrder::name).into(),
                handover: order.map(|order| handover(self.texts, order)),
                badge: queue.is_some().then(|| self.claim_badge(order.filter(|order| order.missing_units(item) > 0))),
            }
        };
        let to_come = self.ordered.on_order(item).saturating_sub(line.copies.into());
        let remark = match line.for_shelf() {
            0 if to_come > 0 => words.more_on_order(to_come),
            0 => words.none_for_shelf().into(),
            copies => words.for_shelf(copies),
        };
        Row {
            stock: words.to_put_aside(line.claimed()),
            remark,
            claims: line.claims.iter().map(claim_row).collect(),
            ..row
        }
    }

    fn claim_badge(&self, order: Option<&Order>) -> Badge {
        let words = self.texts.desk_waiting();
        let Some(order) = order else { return Badge::new(words.waits_no_more(), "badge state bad") };
        let on_list = |item| self.list.line(&Article::Book(item)).map_or(0, |line| line.claimed_by(order.number));
        match missing_lines(order).map(|(item, copies)| copies.saturating_sub(on_list(item))).sum::<u32>() {
            0 => Badge::new(words.completes(), "badge state good full"),
            copies => Badge::new(words.still_waits(copies.into()), "badge state wait half"),
        }
    }

    /// Returns the sentences about the claims of a booked delivery.
    pub(super) fn describe_claims(&self, outcomes: &[(ItemId, ClaimOutcome)]) -> Vec<String> {
        let words = self.texts.desk_waiting();
        let sends_mails = self.shop.settings.current().sender().is_some();
        let served = || outcomes.iter().filter(|(_, outcome)| outcome.put_aside > 0).map(|(_, outcome)| &outcome.order);
        let untold = served().filter(|order| order.release().is_some() && !(sends_mails && order.has_email_address()));
        let mut sentences = Vec::from_iter(order_numbers(served()).map(|numbers| words.were_put_aside(numbers)));
        sentences.extend(order_numbers(untold).map(|numbers| words.tell_yourself(numbers)));
        for (item, ClaimOutcome { order, surplus, .. }) in outcomes.iter().filter(|(_, outcome)| outcome.surplus > 0) {
            sentences.push(words.went_on_sale(order.number.short(), surplus, self.texts.sold_title(order, *item)));
        }
        sentences
    }
}
