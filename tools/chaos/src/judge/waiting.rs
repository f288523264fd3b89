//! Special orders: they hold only copies that have come, go on only after their release, and get every free copy.
//!
//! Copies may be missing after a catalog has lost its data, because their box may be lost with it.

use super::{Case, Verdict};
use crate::fault::Replica;
use crate::waiting::WaitingView;
use crate::wares::{AWAITED, PREORDERED};
use domain::order::Order;
use domain::{Fulfilment, ItemId};
use order_rules::waiting::is_releasable;
use std::collections::BTreeSet;

const ADDS_UP: &str = "copies of special orders and free copies add up to those of the boxes";
const RELEASED: &str = "no special order is packed before its release, or released before its day";
const FILLED: &str = "every special order exists, and none waits beside a free copy";
const SPLIT: &str = "after a split, each copy is in one order";

pub(super) fn judge(case: &Case, verdict: &mut Verdict) {
    let view = &case.closing.service.waiting;
    let has_losses = case.losses(|replica| Replica::CATALOGS.contains(&replica)).next().is_some();
    let wrong: Vec<_> = AWAITED.filter_map(|item| imbalance(view, item, has_losses)).collect();
    verdict.check(ADDS_UP, &wrong, format!("{} copies in boxes", view.sent.values().sum::<u64>()));

    let is_early = |order: &&Order| {
        if order.lacks_release() {
            order.advances.iter().any(|step| step.to == Fulfilment::Packed)
        } else {
            title(order) == PREORDERED
        }
    };
    let early: Vec<_> = view.orders.iter().filter(is_early).map(|order| format!("order {}", order.id)).collect();
    verdict.check(RELEASED, &early, format!("{} releases", view.orders.iter().filter_map(Order::release).count()));
    verdict.check(FILLED, &unfinished_work(view), format!("{} orders", view.orders.len()));

    let first_part = |second: &Order| {
        let origin = second.terms.as_ref()?.origin.as_ref()?;
        view.orders.iter().find(|first| first.number == origin.number)
    };
    let splits: Vec<_> = view.orders.iter().filter_map(|second| Some((first_part(second)?, second))).collect();
    let copies = |order: &Order| {
        if order.fulfilment() == Fulfilment::Cancelled { 0 } else { order.open_units(order.lines[0].item) }
    };
    let doubled =
        splits.iter().filter(|(first, second)| copies(first) + copies(second) > first.lines[0].quantity.units());
    verdict.check(
        SPLIT,
        &doubled.map(|(first, _)| format!("order {}", first.id)).collect::<Vec<_>>(),
        format!("{} splits", splits.len()),
    );
}

fn title(order: &Order) -> u32 {
    order.lines[0].item.0
}

fn imbalance(view: &WaitingView, item: u32, has_losses: bool) -> Option<String> {
    let open = view.orders.iter().filter(|order| order.fulfilment() != Fulfilment::Cancelled);
    let held: u64 = open.map(|order| u64::from(order.held_units(ItemId(item)))).sum();
    let [free, sent, booked] =
        [&view.free, &view.sent, &view.booked].map(|copies| copies.get(&item).copied().unwrap_or(0));
    (held + free > sent || held + free < booked && !has_losses)
        .then(|| format!("title {item}: {held} held and {free} free, of {sent} sent and {booked} booked"))
}

pub(crate) fn unfinished_work(view: &WaitingView) -> Vec<String> {
    let ids: BTreeSet<_> = view.orders.iter().map(|order| order.id.0).collect();
    let work = |order: &Order| {
        let item = title(order);
        Some(match () {
            () if order.missing_units(ItemId(item)) > 0 && view.free.get(&item) > Some(&0) => {
                "waits beside a free copy"
            }
            () if is_releasable(order) && item != PREORDERED => "is complete, but not released",
            () if !order_rules::delays::open_reductions(order).is_empty() => "is split in part",
            () => return None,
        })
    };
    let missing = view.confirmed.difference(&ids).map(|id| format!("order {id} is missing"));
    missing.chain(view.orders.iter().filter_map(|order| Some(format!("order {} {}", order.id, work(order)?)))).collect()
}

#[cfg(test)]
mod tests {
    use super::super::testing::{Story, breaks, holds};
    use super::*;

    #[test]
    fn a_box_that_is_booked_twice_or_not_at_all_is_found() {
        let case = |free| {
            let mut case = Story::new(9, |story| story.sells(1, 1)).case();
            let view = &mut case.closing.service.waiting;
            (view.sent, view.booked, view.free) = ([(21, 2)].into(), [(21, 2)].into(), [(21, free)].into());
            case
        };
        holds(&case(2));
        breaks(&case(4), ADDS_UP, "4 free, of 2 sent");
        breaks(&case(0), ADDS_UP, "0 free");
    }
}
