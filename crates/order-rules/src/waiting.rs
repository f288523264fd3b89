//! Decides what a waiting order needs, and which order gets a copy. [`domain::waiting`] defines its steps.

use crate::delays::open_reductions;
use crate::ledger::StoredOrder;
use crate::step_obstacle::awaits_cancellation;
use domain::order::Order;
use domain::waiting::{WaitingAction, WaitingRequest};
use domain::{ItemId, OperatorName};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// What all waiting orders need.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demand {
    /// The missing copies of each book.
    pub missing: BTreeMap<ItemId, u64>,
    /// The awaited books of orders that lack only their release.
    pub complete: BTreeSet<ItemId>,
}

/// The books of which copies are missing, with their number.
pub fn missing_lines(order: &Order) -> impl Iterator<Item = (ItemId, u32)> {
    order
        .awaited_lines()
        .iter()
        .map(|line| (line.item, order.missing_units(line.item)))
        .filter(|(_, copies)| *copies > 0)
}

/// Whether the order shows all its copies as put aside. Only the catalog knows whether they are.
pub fn is_releasable(order: &Order) -> bool {
    order.is_waiting()
        && !order.is_undeliverable()
        && !awaits_cancellation(order)
        && open_reductions(order).is_empty()
        && order.open_lines().all(|line| order.held_units(line.item) == line.quantity.units())
}

/// Shares copies out among the needs of a queue. The first one is met in full before the next one gets any.
pub fn share_out<T>(mut copies: u64, queue: impl IntoIterator<Item = (T, u32)>) -> impl Iterator<Item = (T, u32)> {
    queue.into_iter().filter_map(move |(order, missing)| {
        let share = missing.min(copies.try_into().unwrap_or(u32::MAX));
        copies -= u64::from(share);
        (share > 0).then_some((order, share))
    })
}

/// Returns the request to the catalogs; `None` if the order needs nothing. Delivered copies are booked in any case.
pub fn request(stored: &StoredOrder, action: WaitingAction, by: OperatorName) -> Option<WaitingRequest> {
    let order = &stored.order;
    let is_needed = match action {
        WaitingAction::Fill { item, .. } => order.missing_units(item) > 0,
        WaitingAction::Receive { .. } => true,
        WaitingAction::WriteOff { item, remaining } => order.open_units(item) > remaining,
        WaitingAction::Release { .. } => is_releasable(order),
    };
    is_needed.then(|| WaitingRequest {
        order: order.id,
        action,
        by,
        steps: order.advances.clone(),
        only_sale: (stored.sales.len() == 1).then_some(order.sale),
        cents: order.total_cents(),
    })
}
