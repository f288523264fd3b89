//! Decides what a waiting order needs, and which order gets a copy. [`domain::waiting`] defines its steps.
//!
//! How an order waits for a book:
//!
//! 1. `crates/domain/src/supply.rs` decides whether a book can be ordered, and when it is expected. The sale takes no units for
//!    such a line.
//! 2. Anything that frees a copy or reduces an order passes through `frontend/shop/src/stock/queues.rs`, which then allots the free
//!    copies to the book's queue. `assign` in this file decides which order gets a copy, also when staff scan a delivery.
//! 3. The catalog that sold the order fills and releases it (`crates/stock/src/waiting_actions.rs`, `docs/design/decisions/0024`).
//!
//! With each purchase, the order replica tells the catalog how many copies earlier orders still lack, and the sale leaves that
//! many. So a copy that is added directly at a catalog is safe until the next sweep allots it. If a stock count does not find
//! copies that orders hold, it writes a step into those orders (`crates/stock/src/shortage.rs`).
//! `tests/tests/desk/waiting_orders/model.rs` compares all of this with a model of the physical shop.
//!
//! A supplier's list of available titles is in no journal. Each catalog keeps it in a file, and each frontend in memory
//! (`crates/wire/src/supplier_list.rs`). `catalog/src/imports/list.rs` decides what an import changes in that list, and in books
//! that staff have edited. The copies that the shop has ordered from its suppliers are stored in the cart tier
//! (`frontend/shop/src/stock/on_order.rs`).

use crate::delays::open_reductions;
use crate::ledger::StoredOrder;
use crate::step_obstacle::awaits_cancellation;
use domain::order::Order;
use domain::waiting::{WaitingAction, WaitingRequest};
use domain::{ItemId, OperatorName, OrderNumber};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// What all waiting orders need.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Demand {
    /// The missing copies of each book.
    pub missing: BTreeMap<ItemId, u64>,
    /// The [`release_keys`] of all orders.
    pub complete: BTreeSet<ItemId>,
}

/// The books of which copies are missing, with their number.
pub fn missing_lines(order: &Order) -> impl Iterator<Item = (ItemId, u32)> {
    order.lines.iter().map(|line| (line.item, order.missing_units(line.item))).filter(|(_, copies)| *copies > 0)
}

/// The books under which the sweep finds an order that lacks only its release: its awaited ones, or else the ones that remain.
pub fn release_keys(order: &Order) -> Vec<ItemId> {
    if !is_releasable(order) {
        return Vec::new();
    }
    let (awaited, others): (Vec<_>, Vec<_>) =
        order.open_lines().map(|line| line.item).partition(|item| order.awaits(*item));
    if awaited.is_empty() { others } else { awaited }
}

/// Whether the order shows all its copies as put aside. Only the catalog knows whether they are.
pub fn is_releasable(order: &Order) -> bool {
    order.is_waiting()
        && !order.is_undeliverable()
        && !awaits_cancellation(order)
        && open_reductions(order).is_empty()
        && !crate::balances::has_open_request(order)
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

/// Decides who gets copies of a book: the orders of its `queue` that lack some, the oldest first. `promised` are the copies that
/// are already on their way to an order.
pub fn assign<'a>(
    item: ItemId,
    copies: u64,
    queue: impl IntoIterator<Item = &'a Order>,
    promised: impl Fn(&Order) -> u32,
) -> BTreeMap<OrderNumber, u32> {
    let need = |order: &Order| (order.number, order.missing_units(item).saturating_sub(promised(order)));
    share_out(copies, queue.into_iter().map(need)).collect()
}

/// Returns the request to the catalogs; `None` if the order needs nothing. Delivered copies are booked in any case.
pub fn request(stored: &StoredOrder, action: WaitingAction, by: OperatorName) -> Option<WaitingRequest> {
    let order = &stored.order;
    let is_needed = match action {
        WaitingAction::Fill { item, .. } => order.missing_units(item) > 0,
        WaitingAction::Receive { .. } | WaitingAction::Recount { .. } | WaitingAction::Refresh => true,
        WaitingAction::WriteOff { item, remaining } => order.open_units(item) > remaining,
        WaitingAction::Release { .. } => is_releasable(order),
    };
    is_needed.then(|| WaitingRequest {
        order: order.id,
        action,
        by,
        steps: order.advances.clone(),
        only_sale: (stored.sales.len() == 1).then_some(order.sale),
        cents: match action {
            WaitingAction::Release { smallest_cents, .. } => payable_cents(order, smallest_cents.into()),
            _ => order.total_cents(),
        },
    })
}

/// The order's total, unless its gift cards leave less than the provider takes. That happens when copies are cancelled. The customer
/// then pays the smallest amount, and the cards get the difference back.
fn payable_cents(order: &Order, smallest_cents: u64) -> u64 {
    let (total_cents, card_cents) = (order.total_cents(), order.checkout_card_cents() + order.later_card_cents());
    let has_rest = order.is_paid_online() && card_cents < total_cents;
    if has_rest { total_cents.max(card_cents + smallest_cents) } else { total_cents }
}
