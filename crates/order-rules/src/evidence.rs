//! What orders know of the entries that a catalog has lost. A retirement and a restore adopt them.

use crate::ledger::{StoredOrder, sale_of};
use domain::sale::{RecordedSale, SaleRef};
use domain::{Fulfilment, FulfilmentStep};
use journal::ActorId;

/// Returns the sale of an order of which `actor` wrote the sale, a fill or the release after its entry `after`. Its `at` is
/// that entry.
pub fn lost_sale(stored: &StoredOrder, actor: ActorId, after: u64) -> Option<RecordedSale> {
    let order = &stored.order;
    let is_lost = |at: &SaleRef| at.actor == actor && at.seq > after;
    let is_lost_step = |step: &&FulfilmentStep| {
        step.waiting.is_some() && is_lost(&step.at) && order.fulfilment() != Fulfilment::Cancelled
    };
    let at =
        stored.sales.keys().copied().find(is_lost).or_else(|| Some(order.advances.iter().find(is_lost_step)?.at))?;
    let advances = order
        .advances
        .iter()
        .filter(|step| step.cancelled_line.is_some() || step.fill().is_some() || is_lost_step(step));
    Some(RecordedSale { at, advances: advances.copied().collect(), ..sale_of(order) })
}
