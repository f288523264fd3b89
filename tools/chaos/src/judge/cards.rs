//! Gift cards and limited codes: nothing is spent twice, and no cent is lost, even with a catalog's data.

use super::{Case, Verdict};
use crate::cards::{CARD_CENTS, CODE_USES, CardView, has_open_work};
use domain::Fulfilment;
use domain::balance::BalanceId;
use domain::billing::signed;
use domain::order::Order;

const ONCE: &str = "no gift card pays more than its value, and no code is used more often than it may be";
const ADDS_UP: &str = "the report of gift cards agrees to the cent with the orders and the till";
const SETTLED: &str = "every order has its money from its cards, and has given back what it does not need";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let view = &case.closing.service.cards;
    let (mut overspent, mut uneven) = (Vec::new(), Vec::new());
    for id in view.till_cents.keys() {
        let left = signed(CARD_CENTS) - signed(spent_cents(view, *id));
        overspent.extend((left < 0).then(|| format!("card {id} has paid {} cents too much", -left)));
        let [opening, issued, imported, refunded, spent, written_off, outstanding] =
            view.report.get(id).copied().unwrap_or_default();
        if outstanding != left || opening + issued + imported + refunded - spent - written_off != left {
            uneven.push(format!("card {id} should have {left} cents, but the report has {:?}", view.report.get(id)));
        }
    }
    let is_open = |order: &&Order| order.fulfilment() != Fulfilment::Cancelled;
    let has_code = |order: &&Order| order.checkout_draws().iter().any(|draw| draw.ending().is_none());
    let uses = view.orders.iter().filter(is_open).filter(has_code).count();
    overspent.extend((uses > CODE_USES).then(|| format!("{uses} orders have the code")));
    let paid: u64 = view.till_cents.keys().map(|id| spent_cents(view, *id)).sum();
    verdict.check(ONCE, &overspent, format!("{} cards have paid {paid} cents", view.till_cents.len()));
    verdict.check(ADDS_UP, &uneven, format!("{} rows", view.report.len()));

    let is_unsettled = |order: &&Order| {
        let keeps_too_much = order.card_held_cents() > 0 && order.refund_due_cents() > 0;
        has_open_work(order) || keeps_too_much || is_open(order) && !order.has_checkout_draws()
    };
    let unsettled: Vec<_> =
        view.orders.iter().filter(is_unsettled).map(|order| format!("order {}", order.id)).collect();
    let refunds = view.orders.iter().filter(|order| order.refunded_cents() > 0).count();
    verdict.check(SETTLED, &unsettled, format!("{} orders, {refunds} with a refund", view.orders.len()));
}

/// What the orders and the till believe that they have got from a card.
fn spent_cents(view: &CardView, id: BalanceId) -> u64 {
    let key = domain::draw::DrawKey { balance: id, form: 0 };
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
        breaks(&case(5700, 5700), ONCE, "700 cents too much");
    }
}
