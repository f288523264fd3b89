//! Money that the shop has received for an order or paid back, and what remains open.

use crate::billing::signed;
use crate::draw::{BalanceEvent, CardMovement, CardTally, DrawKey};
use crate::event::EventKind;
use crate::online_payment::{Dispute, DisputeState, Obstacle, PaymentEvent, ProviderId};
use crate::order::Order;
use crate::range;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// A payment or a refund. Two equal ones are one, so a form that is sent twice counts once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Booking {
    /// The number of earlier bookings of the order, reversed ones included.
    pub before: usize,
    /// The direction of the money.
    pub direction: Direction,
    #[serde(deserialize_with = "range::count")]
    pub cents: u64,
    /// How it was paid; `None` if that was not recorded.
    pub method: Option<Method>,
    /// A random number of the form or request. It tells apart two equal payments that disconnected replicas have recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub form: Option<u32>,
}

/// The direction of the money.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Direction {
    /// The customer paid.
    Payment,
    /// The shop paid back.
    Refund,
}

/// How money was paid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Method {
    /// In cash.
    Cash,
    /// By card, in the shop.
    Card,
    /// By bank transfer.
    Transfer,
    Cheque,
    /// Through the payment provider. Staff can neither record nor reverse such a booking.
    Online,
    /// With a gift card, or back to it. Such a booking follows from the events of a [draw](crate::draw).
    GiftCard,
    /// A refund in the form of a new gift card.
    StoreCredit,
}

impl Method {
    /// The methods that staff can record in both directions.
    pub const BY_HAND: [Self; 4] = [Self::Cash, Self::Card, Self::Transfer, Self::Cheque];

    /// The name as in JSON, forms and reports.
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether staff can record and reverse money that has moved in this way.
    pub const fn is_by_hand(self, direction: Direction) -> bool {
        match self {
            Self::Cash | Self::Card | Self::Transfer | Self::Cheque => true,
            Self::StoreCredit => matches!(direction, Direction::Refund),
            Self::Online | Self::GiftCard => false,
        }
    }
}

impl Booking {
    /// Whether staff have recorded it, and can reverse it.
    pub fn is_by_hand(self) -> bool {
        self.method.is_none_or(|method| method.is_by_hand(self.direction))
    }

    /// What it adds to the shop's money, in cents.
    pub fn takings(self) -> i64 {
        match self.direction {
            Direction::Payment => signed(self.cents),
            Direction::Refund => -signed(self.cents),
        }
    }
}

/// A booking of an order with its times, in Unix milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedBooking {
    pub booking: Booking,
    /// When it was recorded.
    pub at_ms: u64,
    /// When staff took it back as a slip, or the provider reported its failure.
    pub reversed_ms: Option<u64>,
    /// The draw, if the money came from a gift card or went back to it.
    pub draw: Option<DrawKey>,
}

impl Order {
    /// All payments and refunds by time, reversed ones included. The events `Paid` and `Refunded` read as bookings without a method.
    pub fn bookings(&self) -> Vec<RecordedBooking> {
        let mut bookings: Vec<RecordedBooking> = Vec::new();
        let mut is_marked_paid = false;
        let mut marked_refunded = 0;
        let mut references = Vec::new();
        let mut cards = CardTally::default();
        for event in &self.events {
            let marked =
                |direction, cents| Booking { before: bookings.len(), direction, cents, method: None, form: None };
            let booking = match event.kind {
                EventKind::Booked(booking) => booking,
                EventKind::Paid(cents) if !is_marked_paid => {
                    is_marked_paid = true;
                    marked(Direction::Payment, cents)
                }
                EventKind::Refunded(total) if total > marked_refunded => {
                    marked(Direction::Refund, total - std::mem::replace(&mut marked_refunded, total))
                }
                EventKind::Online(ref online) => {
                    if let Some((reference, direction, cents)) = movement(online)
                        && !references.contains(&reference)
                    {
                        references.push(reference);
                        bookings.push(RecordedBooking {
                            booking: Booking { method: Some(Method::Online), ..marked(direction, cents) },
                            at_ms: event.at_ms,
                            reversed_ms: self.return_ms(reference),
                            draw: None,
                        });
                    }
                    continue;
                }
                EventKind::Balance(ref balance) => {
                    for CardMovement { key, direction, cents } in cards.add(**balance) {
                        let undoing = self.events.iter().find(|event| event.kind == BalanceEvent::Undone(key).into());
                        let reversed_ms = undoing.map(|event| event.at_ms);
                        // A slip is a reversal of the payment, not a refund.
                        if direction == Direction::Refund && reversed_ms.is_some_and(|at_ms| at_ms <= event.at_ms) {
                            continue;
                        }
                        let method = Some(Method::GiftCard);
                        let booking = Booking { before: bookings.len(), direction, cents, method, form: None };
                        bookings.push(RecordedBooking { booking, at_ms: event.at_ms, reversed_ms, draw: Some(key) });
                    }
                    continue;
                }
                _ => continue,
            };
            if bookings.iter().all(|other| other.booking != booking) {
                let reversal = self.events.iter().find(|event| event.kind == EventKind::Reversed(booking));
                bookings.push(RecordedBooking {
                    booking,
                    at_ms: event.at_ms,
                    reversed_ms: reversal.map(|event| event.at_ms),
                    draw: None,
                });
            }
        }
        bookings
    }

    /// The provider's id of a payment or refund that was made online.
    pub fn booking_reference(&self, booking: Booking) -> Option<&ProviderId> {
        let mut online = self.bookings().into_iter().filter(|one| one.booking.method == Some(Method::Online));
        let position = online.position(|one| one.booking == booking)?;
        let mut references = Vec::new();
        for (reference, ..) in self.payment_events().filter_map(movement) {
            if !references.contains(&reference) {
                references.push(reference);
            }
        }
        references.get(position).copied()
    }

    /// Whether the customer's bank took this money in a dispute.
    pub fn is_chargeback(&self, booking: Booking) -> bool {
        self.disputes().iter().any(|dispute| self.booking_reference(booking) == Some(&dispute.id))
    }

    /// The time at which the money of a refund or a dispute came back to the shop.
    fn return_ms(&self, reference: &ProviderId) -> Option<u64> {
        let is_return = |event: &PaymentEvent| match event {
            PaymentEvent::RefundStopped(Obstacle::Failure(id))
            | PaymentEvent::Disputed(Dispute { id, state: DisputeState::Won, .. }) => id == reference,
            _ => false,
        };
        let mut events = self.events.iter();
        events
            .find(|event| matches!(&event.kind, EventKind::Online(online) if is_return(online)))
            .map(|event| event.at_ms)
    }

    /// The bookings in one direction that are not reversed.
    pub fn valid_bookings(&self, direction: Direction) -> impl Iterator<Item = RecordedBooking> {
        self.bookings().into_iter().filter(move |one| one.reversed_ms.is_none() && one.booking.direction == direction)
    }

    /// Whether staff have recorded a payment.
    pub fn has_payment_by_hand(&self) -> bool {
        self.valid_bookings(Direction::Payment).any(|one| one.booking.is_by_hand())
    }

    /// The cents that gift cards have paid and not got back.
    pub fn card_held_cents(&self) -> u64 {
        let of_cards = self.bookings().into_iter().filter(|one| one.draw.is_some() && one.reversed_ms.is_none());
        of_cards.map(|one| one.booking.takings()).sum::<i64>().unsigned_abs()
    }

    /// Whether the shop holds money for the order that has not come from a gift card. A card gets its money back by itself, so it
    /// does not keep an unpaid order from lapsing.
    pub fn holds_other_money(&self) -> bool {
        self.paid_cents() > self.refunded_cents() + self.card_held_cents()
    }

    /// The total of all payments, in cents.
    pub fn paid_cents(&self) -> u64 {
        self.valid_bookings(Direction::Payment).map(|one| one.booking.cents).sum()
    }

    /// The total of all refunds, in cents.
    pub fn refunded_cents(&self) -> u64 {
        self.valid_bookings(Direction::Refund).map(|one| one.booking.cents).sum()
    }

    /// The time of the payment that reached the order's total, in Unix milliseconds.
    pub fn paid_in_full_ms(&self) -> Option<u64> {
        let mut paid = 0;
        let last = self.valid_bookings(Direction::Payment).find(|one| {
            paid += one.booking.cents;
            paid >= self.total_cents()
        });
        last.map(|one| one.at_ms)
    }

    /// The cents that the customer still has to pay. A sale at the counter is paid at the till.
    pub fn payment_due_cents(&self) -> u64 {
        if self.is_counter_sale() {
            return 0;
        }
        (self.payable_amounts().total_cents() + self.refunded_cents())
            .saturating_sub(self.paid_cents() + self.lost_cents(0))
    }

    /// The cents that have gone back through the payment provider, by refunds and disputes.
    pub fn online_refunded_cents(&self) -> u64 {
        self.online_refunds().map(|one| one.booking.cents).sum()
    }

    fn online_refunds(&self) -> impl Iterator<Item = RecordedBooking> {
        self.valid_bookings(Direction::Refund).filter(|one| one.booking.method == Some(Method::Online))
    }

    /// The part of a refund that the shop did not owe when it was booked.
    fn unowed_cents(&self, refund: RecordedBooking) -> u64 {
        let mut then = self.clone();
        then.events.retain(|event| event.at_ms <= refund.at_ms);
        then.advances.retain(|step| step.at_ms <= refund.at_ms);
        let needed_cents = then.payable_amounts().total_cents() + then.refunded_cents();
        needed_cents.saturating_sub(then.paid_cents()).min(refund.booking.cents)
    }

    /// The cents that the order lacks because of disputes and of refunds made at the provider, once `pending_cents` have gone
    /// back too. The shop does not ask for them again.
    pub fn lost_cents(&self, pending_cents: u64) -> u64 {
        let gone_cents = self.online_refunds().map(|refund| self.unowed_cents(refund)).sum::<u64>() + pending_cents;
        let Some(terms) = self.terms.as_ref().filter(|_| gone_cents > 0) else { return 0 };
        let held_cents = self.paid_cents().saturating_sub(self.refunded_cents() + pending_cents);
        let missing_cents = self.payable_amounts().total_cents().saturating_sub(held_cents);
        // A cancellation can end the free delivery after an earlier one was refunded. The customer owes that rest.
        let paid_delivery = self.inherited_delivery().unwrap_or(terms.delivery);
        let dearer_cents = self.payable().delivery.cents().saturating_sub(paid_delivery.cents());
        if held_cents > 0 && missing_cents <= dearer_cents.into() { 0 } else { missing_cents.min(gone_cents) }
    }

    /// The cents that the shop has to pay back.
    pub fn refund_due_cents(&self) -> u64 {
        self.paid_cents().saturating_sub(self.refunded_cents() + self.payable_amounts().total_cents())
    }
}

/// The reference, direction and cents of the money that an event has moved.
const fn movement(event: &PaymentEvent) -> Option<(&ProviderId, Direction, u64)> {
    match event {
        PaymentEvent::Charged(charge) => Some((&charge.payment, Direction::Payment, charge.cents)),
        PaymentEvent::Refunded(refund) => Some((&refund.id, Direction::Refund, refund.cents)),
        PaymentEvent::Disputed(dispute) => match dispute.state {
            DisputeState::Open | DisputeState::Lost | DisputeState::Refunded => {
                Some((&dispute.id, Direction::Refund, dispute.cents))
            }
            DisputeState::Inquiry | DisputeState::Dropped | DisputeState::Won => None,
        },
        PaymentEvent::Opened(_)
        | PaymentEvent::Ended(..)
        | PaymentEvent::RoundEnded(_)
        | PaymentEvent::RefundPending(_)
        | PaymentEvent::Reviewed(_)
        | PaymentEvent::NotReviewed(_)
        | PaymentEvent::RefundStopped(_)
        | PaymentEvent::RefundResumed(_)
        | PaymentEvent::Waived
        | PaymentEvent::LookedUp(_) => None,
    }
}
