//! What orders know of the entries that a catalog has lost. A retirement and a restore adopt them.

use crate::balances::blocked_round;
use crate::ledger::{StoredOrder, sale_of};
use domain::balance::{BalanceChange, BalanceEntry, BalanceId, BlockReason, Card, Purpose};
use domain::draw::BalanceEvent;
use domain::event::{Event, EventKind};
use domain::gift_card::CardKey;
use domain::order::Order;
use domain::sale::{RecordedSale, SaleRef};
use domain::{Fulfilment, FulfilmentStep};
use journal::ActorId;

/// Returns the sale of an order of which `actor` wrote the sale or a step after its entry `after`. Its `at` is that entry.
pub fn lost_sale(stored: &StoredOrder, actor: ActorId, after: u64) -> Option<RecordedSale> {
    let order = &stored.order;
    let is_lost = |at: &SaleRef| at.actor == actor && at.seq > after;
    let at = stored.sales.keys().chain(order.advances.iter().map(|step| &step.at)).copied().find(is_lost)?;
    let is_needed = |step: &&FulfilmentStep| match step.release() {
        Some(_) => is_lost(&step.at) && order.fulfilment() != Fulfilment::Cancelled,
        None => step.waiting.is_none() || step.fill().is_some() || is_lost(&step.at),
    };
    Some(RecordedSale { at, advances: order.advances.iter().filter(is_needed).copied().collect(), ..sale_of(order) })
}

/// The number of times that the order has blocked or unblocked its cards, up to this event.
fn block_revision(event: BalanceEvent) -> u32 {
    let changes = match event {
        BalanceEvent::Blocked(round) => 2 * round + 1,
        BalanceEvent::Unblocked(round) => 2 * round + 2,
        _ => 0,
    };
    u32::try_from(changes).unwrap_or(u32::MAX)
}

/// Returns the changes of gift cards and limited codes that the catalogs have confirmed to an order. `issued_card` gives a card
/// that the order has issued, whose id follows from a secret.
pub fn balance_entries(order: &Order, issued_card: impl Fn(CardKey) -> Option<(BalanceId, Card)>) -> Vec<BalanceEntry> {
    let purpose = Purpose::Order(order.number);
    let for_all_cards = |change: BalanceChange| -> Vec<(BalanceId, BalanceChange)> {
        crate::balances::cards_in_circulation(order).filter_map(&issued_card).map(|(id, _)| (id, change)).collect()
    };
    let changes = |event: BalanceEvent| -> Vec<(BalanceId, BalanceChange)> {
        match event {
            BalanceEvent::Drawn(draw) => crate::balances::take_request(order, draw).changes,
            BalanceEvent::Returned(key, total) => {
                vec![(key.balance, BalanceChange::Return { draw: key.id(order.id), total, purpose })]
            }
            BalanceEvent::Issued(key) => {
                issued_card(key).map(|(id, card)| (id, BalanceChange::Open(card))).into_iter().collect()
            }
            BalanceEvent::Revoked(key) => {
                issued_card(key).map(|(id, card)| (id, id.revocation(card.cents))).into_iter().collect()
            }
            BalanceEvent::Blocked(round) if blocked_round(order) == Some(round) => {
                for_all_cards(BalanceChange::BlockFor(BlockReason::Unpaid))
            }
            BalanceEvent::Unblocked(_) if blocked_round(order).is_none() => for_all_cards(BalanceChange::Unblock),
            _ => Vec::new(),
        }
    };
    let entries = |Event { at_ms, kind, by, .. }: &Event| {
        let EventKind::Balance(event) = kind else { return Vec::new() };
        let revision = block_revision(**event);
        let entry = |(balance, change)| BalanceEntry { balance, change, revision, at_ms: *at_ms, by: by.clone() };
        changes(**event).into_iter().map(entry).collect::<Vec<_>>()
    };
    order.events.iter().flat_map(entries).collect()
}
