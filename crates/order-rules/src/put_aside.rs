//! Decides which copies of an order are still on the shelf, where a visitor could pick them up while the order waits.
//!
//! Copies from a scanned box never reach the shelf. All others stay there until staff say that they have put them aside.

use crate::listing::Tab;
use domain::event::EventKind;
use domain::order::Order;
use domain::{Fulfilment, ItemId};

/// The copies of a book that the order has got from the shelf, at its sale or later. This number never falls.
fn taken_units(order: &Order, item: ItemId) -> u32 {
    let line = order.lines.iter().find(|line| line.item == item && !order.awaits(item));
    line.map_or(0, |line| line.quantity.units()).saturating_add(order.added_units(item, None))
}

/// What staff have last said about the order.
pub fn recorded(order: &Order) -> &[(ItemId, u32)] {
    let last = order.events.iter().rev().find_map(|event| match &event.kind {
        EventKind::PutAside(lines) => Some(lines.as_slice()),
        _ => None,
    });
    last.unwrap_or_default()
}

/// What staff say when they have put all copies aside.
pub fn completion(order: &Order) -> Vec<(ItemId, u32)> {
    let lines = order.lines.iter().filter(|line| !is_still_to_come(order, line.item));
    lines.map(|line| (line.item, taken_units(order, line.item))).filter(|(_, units)| *units > 0).collect()
}

/// Whether the order's copies of a book may exist only on paper. Staff enter a limited edition when the publisher promises it.
pub fn is_still_to_come(order: &Order, item: ItemId) -> bool {
    order.is_waiting() && order.is_limited(item)
}

/// The wanted copies of a book that are on the shelf. The order's other copies are put aside.
pub fn units_on_shelf(order: &Order, item: ItemId) -> u32 {
    let aside = recorded(order).iter().find(|(book, _)| *book == item).map_or(0, |(_, units)| *units);
    let not_from_box = order.held_units(item).saturating_sub(scanned_units(order, item));
    taken_units(order, item).saturating_sub(aside).min(not_from_box).min(order.wanted_units(item))
}

/// The copies of a book that scanned boxes have brought since the last count that missed one.
fn scanned_units(order: &Order, item: ItemId) -> u32 {
    let since_ms = order.last_loss_ms(item).unwrap_or(0);
    let additions =
        order.advances.iter().filter(|step| since_ms <= step.at_ms).filter_map(|step| step.added_units(item));
    additions.filter(|(_, delivery)| delivery.is_some()).map(|(units, _)| units).fold(0, u32::saturating_add)
}

/// The copies of a book that an unpacked order has, and that are not on the shelf.
pub fn units_aside(order: &Order, item: ItemId) -> u32 {
    if order.fulfilment() != Fulfilment::Placed {
        return 0;
    }
    order.held_units(item).min(order.wanted_units(item)) - units_on_shelf(order, item)
}

/// Whether the order was cancelled while copies were put aside for it, and not written off.
pub fn has_left_copies_aside(order: &Order) -> bool {
    order.fulfilment() == Fulfilment::Cancelled
        && order.advances.iter().all(|step| step.to != Fulfilment::Packed)
        && !order.reductions().any(|line| line.is_written_off)
        && (!recorded(order).is_empty() || order.open_lines().any(|line| scanned_units(order, line.item) > 0))
}

/// Whether staff should take copies off the shelf. Those of an order that can be packed are on the picking list instead.
pub fn is_due(order: &Order) -> bool {
    (!order.awaited_lines().is_empty() || order.has_lost_copies())
        && order.fulfilment() == Fulfilment::Placed
        && !order.is_undeliverable()
        && !Tab::ToPack.contains(order)
        && order.lines.iter().any(|line| units_on_shelf(order, line.item) > 0 && !is_still_to_come(order, line.item))
}
