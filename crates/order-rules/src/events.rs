//! Decides which events an order accepts. `domain::event` defines them.

use crate::corrections;
use crate::tasks::DAY_MS;
use domain::billing::{Document, DocumentDraft};
use domain::booking::{Booking, Direction};
use domain::event::{EventKind, Return};
use domain::order::Order;
use domain::tax::Taxes;
use domain::{Fulfilment, ItemId, OperatorName};
use serde::{Deserialize, Serialize};

/// Days for a withdrawal after the customer has the books: 14 whole days, and the rest of the first one.
const WITHDRAWAL_DAYS: u64 = 15;
/// Days added for a parcel, because the shop knows only when it left.
const TRANSIT_DAYS: u64 = 7;

/// A request to add an event to an order. A repetition changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EventRequest {
    /// Record this event, by this member of staff.
    Record(EventKind, OperatorName),
    /// Issue this invoice or credit note, if it is the one that is due.
    Issue(Box<DocumentDraft>),
}

impl EventRequest {
    /// Whether the order is as this request wants it.
    pub fn is_fulfilled(&self, order: &Order) -> bool {
        match self {
            Self::Record(EventKind::Withdrawn(items), _) => items.iter().all(|item| order.is_withdrawn(*item)),
            Self::Record(EventKind::Assessed(taxes), _) => **taxes == Taxes { exemption: None, ..order.taxes() },
            Self::Record(EventKind::Exempted(reason), _) => *reason == order.taxes().exemption,
            Self::Record(kind, _) => order.has_event(kind),
            Self::Issue(draft) => order.valid_document(draft.due.index).is_some(),
        }
    }

    /// Returns the event to write; `None` if the order has it already, or does not accept it. A document gets the number
    /// `serial` of `series`.
    pub fn decide(
        self,
        order: &Order,
        (series, serial): (&str, u64),
        now_ms: u64,
    ) -> Option<(EventKind, OperatorName)> {
        if self.is_fulfilled(order) {
            return None;
        }
        match self {
            Self::Record(kind, by) => accepts(order, &kind, now_ms).then_some((kind, by)),
            Self::Issue(draft) => {
                order.document_due().filter(|due| *due == draft.due)?;
                let document = Document::new(order, *draft, series, serial);
                Some((EventKind::Issued(Box::new(document)), OperatorName::default()))
            }
        }
    }
}

/// Amounts have to be the current ones, so that staff never confirm what an outdated page showed.
fn accepts(order: &Order, kind: &EventKind, now_ms: u64) -> bool {
    match kind {
        EventKind::Booked(Booking { before, direction, cents, .. }) => {
            let is_possible = match direction {
                Direction::Payment => true,
                Direction::Refund => order.refunded_cents() + cents <= order.paid_cents(),
            };
            is_possible && *cents > 0 && *before == order.bookings().len()
        }
        EventKind::Reversed(booking) => {
            // The shop can't have paid back more than it got, so such a refund is reversed first.
            let is_possible = match booking.direction {
                Direction::Payment => order.refunded_cents() + booking.cents <= order.paid_cents(),
                Direction::Refund => true,
            };
            is_possible && order.bookings().iter().any(|one| one.booking == *booking)
        }
        EventKind::Assessed(_) | EventKind::Exempted(_) => order.valid_document(0).is_none(),
        EventKind::Paid(cents) => payment_amounts(order).contains(cents),
        EventKind::Refunded(total) => {
            let has_only_marks =
                order.bookings().iter().all(|one| one.booking.method.is_none() && one.reversed_ms.is_none());
            has_only_marks
                && order.refund_due_cents() > 0
                && *total == order.refunded_cents() + order.refund_due_cents()
        }
        EventKind::Withdrawn(items) => {
            let possible = withdrawable(order, now_ms);
            items.iter().all(|item| possible.contains(item))
        }
        EventKind::Returned(Return { item, before, quantity, .. }) => {
            *before == order.returned_units(*item) && quantity.units() <= returnable(order, *item)
        }
        EventKind::Restocked(one) => order.has_event(&EventKind::Returned(*one)),
        EventKind::Mailed(..) | EventKind::Erased | EventKind::InvoiceAddressErased => order.terms.is_some(),
        EventKind::Corrected(correction) => corrections::accepts(order, correction),
        EventKind::Issued(_) => false,
    }
}

/// The amounts that staff can record as the payment, in cents: the one that is due, and that of the invoice, which the customer may
/// have transferred before a credit note.
pub fn payment_amounts(order: &Order) -> Vec<u64> {
    let due = order.payment_due_cents();
    let invoiced = order
        .valid_document(0)
        .map(|invoice| order.document_amounts(invoice).total_cents())
        .filter(|cents| *cents > due);
    std::iter::once(due).chain(invoiced).filter(|cents| *cents > 0 && order.bookings().is_empty()).collect()
}

/// The books from whose purchase the customer can withdraw now.
pub fn withdrawable(order: &Order, now_ms: u64) -> Vec<ItemId> {
    let days = WITHDRAWAL_DAYS + if order.is_delivery() { TRANSIT_DAYS } else { 0 };
    let is_in_time = match order.fulfilment() {
        Fulfilment::Placed | Fulfilment::Packed => true,
        Fulfilment::Shipped => now_ms <= order.reached_ms() + days * DAY_MS,
        Fulfilment::Cancelled => false,
    };
    let kept = order.open_lines().filter(|line| order.returned_units(line.item) < line.quantity.units());
    kept.map(|line| line.item).filter(|item| is_in_time && !order.is_withdrawn(*item)).collect()
}

/// The copies of a book that the customer has got and not returned.
pub fn returnable(order: &Order, item: ItemId) -> u32 {
    let line = order.open_lines().find(|line| line.item == item && order.fulfilment() == Fulfilment::Shipped);
    line.map_or(0, |line| line.quantity.units().saturating_sub(order.returned_units(item)))
}
