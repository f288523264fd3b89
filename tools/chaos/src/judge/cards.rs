//! Gift cards and limited codes: nothing is spent twice, and no cent is lost, even with a catalog's data.

use super::service::MAX_ALONE_MS;
use super::{Case, Spans, Verdict};
use crate::cards::{CARD_CENTS, CODE_USES, CardView, has_open_work};
use crate::fault::Replica;
use crate::wares::WITH_CARDS;
use domain::balance::{BalanceEntry, BalanceId, DrawTotals};
use domain::billing::signed;
use domain::draw::DrawKey;
use domain::order::Order;
use domain::{Fulfilment, ItemId};
use std::collections::BTreeSet;
use stock::Op;

const ONCE: &str = "no gift card pays more than its value, and no code is used more often than it may be";
const ADDS_UP: &str = "the report of gift cards agrees to the cent with the orders and the till";
const SETTLED: &str = "every order has its money from its cards, and has given back what it does not need";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let view = &case.closing.service.cards;
    let (mut overspent, mut uneven) = (Vec::new(), Vec::new());
    let (lost_returns, mut cards_with_lost_returns) = (orders_with_lost_returns(case), 0);
    for id in view.till_cents.keys() {
        let [opening, issued, imported, refunded, spent, written_off, outstanding] =
            view.report.get(id).copied().unwrap_or_default();
        let mut left = signed(CARD_CENTS) - signed(spent_cents(view, *id));
        if possible_refunds(&lost_returns, *id).contains(&(outstanding - left)) {
            cards_with_lost_returns += 1;
            left = outstanding;
        }
        overspent.extend((left < 0).then(|| format!("card {id} has paid {} cents too much", -left)));
        if outstanding != left || opening + issued + imported + refunded - spent - written_off != left {
            let (report, draws) = (view.report.get(id), describe_draws(case, *id));
            uneven.push(format!("card {id} should have {left} cents, but the report has {report:?} ({draws})"));
        }
    }
    let is_open = |order: &&Order| order.fulfilment() != Fulfilment::Cancelled;
    let has_code = |order: &&Order| order.checkout_draws().iter().any(|draw| draw.ending().is_none());
    let uses = view.orders.iter().filter(is_open).filter(has_code).count();
    overspent.extend((uses > CODE_USES).then(|| format!("{uses} orders have the code")));
    let paid: u64 = view.till_cents.keys().map(|id| spent_cents(view, *id)).sum();
    verdict.check(ONCE, &overspent, format!("{} cards have paid {paid} cents", view.till_cents.len()));
    verdict.check(ADDS_UP, &uneven, format!("{} rows", view.report.len()));
    verdict.count("cards with a refund for a return that was lost with its only disk", cards_with_lost_returns);

    let is_unsettled = |order: &&Order| {
        let keeps_too_much = order.card_held_cents() > 0 && order.refund_due_cents() > 0;
        has_open_work(order) || keeps_too_much || is_open(order) && !order.has_checkout_draws()
    };
    let unsettled: Vec<_> =
        view.orders.iter().filter(is_unsettled).map(|order| format!("order {}", order.id)).collect();
    let refunds = view.orders.iter().filter(|order| order.refunded_cents() > 0).count();
    verdict.check(SETTLED, &unsettled, format!("{} orders, {refunds} with a refund", view.orders.len()));
}

/// Returns the orders that lack a return which was requested shortly before an order replica lost data. Its refund may have reached
/// the card, because the catalogs store that.
fn orders_with_lost_returns(case: &Case) -> Vec<&Order> {
    let view = &case.closing.service.cards;
    let losses = case.losses(|replica| Replica::ORDERS.contains(&replica));
    let losses = Spans::new(losses.map(|(_, spell)| (spell.from_ms, spell.to_ms)).collect());
    let at_risk = view.return_requests.iter().filter(|(_, at_ms)| losses.meet(*at_ms, at_ms + MAX_ALONE_MS));
    let numbers: BTreeSet<u64> = at_risk.map(|(number, _)| *number).collect();
    let has_lost_return = |order: &&Order| {
        let was_requested = order.also.iter().chain([&order.number]).any(|number| numbers.contains(&number.0));
        was_requested && order.fulfilment() == Fulfilment::Shipped && order.returned_units(ItemId(WITH_CARDS)) == 0
    };
    view.orders.iter().filter(has_lost_return).collect()
}

/// Returns each sum above zero that a card can have got back for one of the two copies of some of these orders.
fn possible_refunds(orders: &[&Order], id: BalanceId) -> BTreeSet<i64> {
    let mut sums = BTreeSet::new();
    for order in orders {
        let held_cents = order.draw_totals(DrawKey { balance: id, form: 0 }).kept();
        let refund = signed(held_cents) - signed(order.payable_amounts().total_cents() / 2);
        if refund > 0 {
            let larger: Vec<i64> = sums.iter().chain(&[0]).map(|sum| sum + refund).collect();
            sums.extend(larger);
        }
    }
    sums
}

/// Describes what the till and each order believe that they have got from a card, and the card's entries at the catalogs.
fn describe_draws(case: &Case, id: BalanceId) -> String {
    let view = &case.closing.service.cards;
    let mut parts = vec![format!("the till has {}", view.till_cents[&id])];
    for order in &view.orders {
        let totals = order.draw_totals(DrawKey { balance: id, form: 0 });
        parts
            .extend((totals != DrawTotals::default()).then(|| format!("order {} has {}", order.number, totals.kept())));
    }
    for entry in case.closing.catalogs.iter().take(1).flat_map(|catalog| &catalog.journal) {
        if let Op::Balance(BalanceEntry { balance, change, at_ms, .. }) = &entry.body
            && *balance == id
        {
            parts.push(format!("at {at_ms}: {change:?}"));
        }
    }
    parts.join(", ")
}

/// What the orders and the till believe that they have got from a card.
fn spent_cents(view: &CardView, id: BalanceId) -> u64 {
    let key = DrawKey { balance: id, form: 0 };
    view.orders.iter().map(|order| order.draw_totals(key).kept()).sum::<u64>() + view.till_cents[&id]
}

#[cfg(test)]
mod tests {
    use super::super::testing::{Story, breaks, holds};
    use super::*;

    #[test]
    fn a_payment_that_the_catalogs_have_forgotten_is_found() {
        let case = |paid: u64, reported: i64| {
            let mut case = Story::new(9, |story| story.sells(1, 1)).case();
            let (view, id) = (&mut case.closing.service.cards, BalanceId(uuid::Uuid::nil()));
            view.till_cents.insert(id, paid);
            view.report.insert(id, [0, 5000, 0, 0, reported, 0, 5000 - reported]);
            case
        };
        holds(&case(700, 700));
        breaks(&case(700, 0), ADDS_UP, "should have 4300 cents");
        // Without a lost return, nothing explains the price of a copy.
        breaks(&case(2500, 1250), ADDS_UP, "should have 2500 cents");
        breaks(&case(5700, 5700), ONCE, "700 cents too much");
    }
}
