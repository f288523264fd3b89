//! The units of online orders, which lapse and whose customers cancel copies. A catalog must count exactly the copies that such
//! an order still has as sold.
//!
//! Two exceptions are counted. Both keep copies out of the stock, so none is sold twice: the cancellation was lost with a
//! catalog's data; or two catalogs sold the order, and one had packed the copies that were cancelled at the other.

use super::{Folded, StockAudit, signed};
use crate::closing::CatalogView;
use crate::judge::Case;
use crate::judge::payments::remaining_copies;
use domain::order::Order;
use domain::sale::SaleRef;
use domain::{Fulfilment, FulfilmentStep};
use journal::ActorId;
use std::collections::{BTreeMap, BTreeSet};
use stock::Op;
use uuid::Uuid;

/// What the journals of a catalog say about an order.
#[derive(Default)]
struct OrderHistory {
    sellers: BTreeSet<ActorId>,
    steps: BTreeSet<FulfilmentStep>,
    /// The units that are sold and not taken back.
    units: i64,
}

impl StockAudit {
    /// Checks the online orders at one catalog, and takes their units off `expected`. Returns the units whose sale was lost.
    pub(super) fn check_online_orders(
        &mut self,
        case: &Case,
        view: &CatalogView,
        folded: &Folded<'_>,
        lost: &BTreeSet<ActorId>,
        expected: &mut BTreeMap<u32, i64>,
    ) -> u64 {
        let orders = &case.closing.payments.at_rest.orders;
        let mut unseen = 0;
        let mut unreturned = 0;
        for (id, history) in histories(orders, view, folded) {
            let order = &orders[&id];
            *expected.entry(order.lines[0].item.0).or_default() -= history.units;
            let copies = remaining_copies(order, &order.advances);
            if (signed(copies)..=signed(history.max_units(order, lost))).contains(&history.units) {
                unreturned += history.units.unsigned_abs() - copies;
            } else if history.sellers.is_empty() && lost.contains(&order.sale.actor) {
                unseen += copies;
            } else {
                let (at, units) = (view.replica, history.units);
                self.breaches.push(format!("{at}: order {id} has {copies} copies, but {units} units are sold for it"));
            }
        }
        self.cancelled_unseen = self.cancelled_unseen.max(unreturned);
        unseen
    }
}

impl OrderHistory {
    /// Returns the units that may be sold for the order, with the exceptions.
    fn max_units(&self, order: &Order, lost: &BTreeSet<ActorId>) -> u64 {
        let is_packed = self.steps.iter().any(|step| step.to == Fulfilment::Packed);
        if self.sellers.len() > 1 && is_packed && order.fulfilment() != Fulfilment::Cancelled {
            return remaining_copies(order, []);
        }
        let has_survived = |step: &&FulfilmentStep| self.steps.contains(step) || !lost.contains(&step.at.actor);
        remaining_copies(order, order.advances.iter().filter(has_survived))
    }
}

fn histories(orders: &BTreeMap<Uuid, Order>, view: &CatalogView, folded: &Folded<'_>) -> BTreeMap<Uuid, OrderHistory> {
    let mut histories: BTreeMap<Uuid, OrderHistory> = orders.keys().map(|id| (*id, OrderHistory::default())).collect();
    for entry in &view.journal {
        let order = match &entry.body {
            Op::Mint { reference, .. } => returning_order(reference),
            op => op.order().map(|order| order.0),
        };
        let Some(history) = order.and_then(|order| histories.get_mut(&order)) else { continue };
        match &entry.body {
            Op::Mint { n, .. } => history.units -= signed(*n),
            Op::Sell(_) => _ = history.sellers.insert(entry.actor),
            op => history.steps.extend(op.step(SaleRef { actor: entry.actor, seq: entry.seq }).map(|(_, step)| step)),
        }
    }
    for ((_, order), lines) in &folded.live {
        if let Some(history) = histories.get_mut(order) {
            history.units += lines.iter().map(|(_, units)| signed(*units)).sum::<i64>();
        }
    }
    histories
}

/// Returns the order whose units an entry with this reference adds, in place of a retired seller.
fn returning_order(reference: &str) -> Option<Uuid> {
    let rest = reference.strip_prefix("cancelled-").or_else(|| reference.strip_prefix("sold-twice-"))?;
    rest.get(..36)?.parse().ok()
}
