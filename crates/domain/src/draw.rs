//! What an order takes from gift cards and limited codes, and the events that record the catalogs' answers.
//!
//! [`crate::balance`] explains the protocol.

use crate::balance::{BalanceId, BalanceRefusal, DrawId, DrawTotals};
use crate::booking::Direction;
use crate::event::EventKind;
use crate::gift_card::{CardKey, CodeEnding};
use crate::online_payment::PaymentEvent;
use crate::order::Order;
use crate::{OrderId, range};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use uuid::Uuid;

/// Maximum gift cards at one checkout.
pub const MAX_CARDS: usize = 5;

/// Tells the draws of one order apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct DrawKey {
    pub balance: BalanceId,
    /// A random number of the form on which the card was entered after the order; 0 for the checkout.
    #[serde(default, skip_serializing_if = "range::is_zero")]
    pub form: u32,
}

impl DrawKey {
    /// The draw's id at the catalogs. It gives no access to the order.
    pub fn id(self, order: OrderId) -> DrawId {
        DrawId(Uuid::new_v5(&order.without_secret().0, &self.form.to_be_bytes()))
    }
}

/// What an order wants from one balance. Two sales of an order may want different amounts, of which the larger one applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Draw {
    /// First, so that cards sort before a code: an order whose card is refused uses no code.
    pub kind: DrawKind,
    pub key: DrawKey,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DrawKind {
    Card {
        ending: CodeEnding,
        #[serde(deserialize_with = "range::count")]
        cents: u64,
    },
    /// One of the uses of a discount code.
    Use { max_uses: u32 },
}

impl Draw {
    /// The cents that it pays; 0 for a code.
    pub const fn cents(&self) -> u64 {
        match self.kind {
            DrawKind::Card { cents, .. } => cents,
            DrawKind::Use { .. } => 0,
        }
    }

    /// Its cents, or its one use.
    pub const fn amount(&self) -> u64 {
        match self.kind {
            DrawKind::Card { cents, .. } => cents,
            DrawKind::Use { .. } => 1,
        }
    }

    /// `None` for a code.
    pub const fn ending(&self) -> Option<CodeEnding> {
        match self.kind {
            DrawKind::Card { ending, .. } => Some(ending),
            DrawKind::Use { .. } => None,
        }
    }
}

/// An event about an order's draws, or about the cards that it issues.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BalanceEvent {
    /// Staff or the customer enter a card as a payment for an existing order.
    Requested(Draw),
    /// Staff took that card by mistake, so it gets everything back.
    Undone(DrawKey),
    /// Every catalog has stored the draw.
    Drawn(Draw),
    /// The catalogs refused the draw. Another attempt may have succeeded, and then that counts.
    Refused(Draw, BalanceRefusal),
    /// The draw has returned this running total.
    Returned(DrawKey, #[serde(deserialize_with = "range::count")] u64),
    /// The card was blocked when it got a refund, so the customer needs a new one.
    ReturnedToBlocked(DrawKey),
    /// The customer's card is valid.
    Issued(CardKey),
    /// The order was paid with a test card, so its customer gets a specimen without value.
    Simulated,
    /// The card was taken back unspent.
    Revoked(CardKey),
    /// The order's cards were blocked, because its payment has gone back. They were blocked so many times before.
    Blocked(usize),
    /// That block has ended, because the order is paid for again.
    Unblocked(usize),
    /// A card that has paid for this order has got the block with this number, because its own payment has gone back.
    CardUnpaid(BalanceId, usize),
    /// That block has ended.
    CardPaid(BalanceId, usize),
    /// The order that the checkout or staff have split off is cancelled, with all its own parts.
    PartCancelled { is_from_checkout: bool },
    /// The order from which this one was split off has that event.
    CancellationReported,
}

impl From<BalanceEvent> for EventKind {
    fn from(event: BalanceEvent) -> Self {
        Self::Balance(Box::new(event))
    }
}

/// Money that has moved between an order and a gift card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CardMovement {
    pub key: DrawKey,
    pub direction: Direction,
    pub cents: u64,
}

/// Turns the running totals of events into single payments and refunds.
#[derive(Default)]
pub(crate) struct CardTally(BTreeMap<DrawKey, DrawTotals>);

impl CardTally {
    /// Returns what this event moves. A return may be recorded before its draw, and then moves together with it.
    pub(crate) fn add(&mut self, event: BalanceEvent) -> Vec<CardMovement> {
        let (key, taken, returned) = match event {
            BalanceEvent::Drawn(draw) => (draw.key, draw.cents(), 0),
            BalanceEvent::Returned(key, total) => (key, 0, total),
            _ => return Vec::new(),
        };
        let totals = self.0.entry(key).or_default();
        let before = *totals;
        totals.taken = before.taken.max(taken);
        totals.returned = before.returned.max(returned);
        let paid = totals.taken - before.taken;
        let refunded = before.kept() + paid - totals.kept();
        let movements = [(Direction::Payment, paid), (Direction::Refund, refunded)].into_iter();
        movements
            .filter(|(_, cents)| *cents > 0)
            .map(|(direction, cents)| CardMovement { key, direction, cents })
            .collect()
    }
}

impl Order {
    pub fn balance_events(&self) -> impl Iterator<Item = BalanceEvent> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Balance(event) => Some(**event),
            _ => None,
        })
    }

    pub fn has_balance_event(&self, event: BalanceEvent) -> bool {
        self.balance_events().any(|other| other == event)
    }

    /// The draws on which the prices and the payment of its shown sale rely.
    pub fn checkout_draws(&self) -> &[Draw] {
        self.terms.as_ref().map_or(&[], |terms| &terms.draws)
    }

    /// Whether the catalogs have confirmed everything on which the checkout has relied.
    pub fn has_checkout_draws(&self) -> bool {
        self.checkout_draws().iter().all(|draw| self.is_drawn(*draw))
    }

    /// The cents that the checkout has left to gift cards.
    pub fn checkout_card_cents(&self) -> u64 {
        self.checkout_draws().iter().map(Draw::cents).sum()
    }

    /// The cents that cards have paid after the checkout, before any online payment.
    pub fn later_card_cents(&self) -> u64 {
        let is_charge =
            |kind: &EventKind| matches!(kind, EventKind::Online(event) if matches!(**event, PaymentEvent::Charged(_)));
        let events = self.events.iter().map(|event| &event.kind).take_while(|kind| !is_charge(kind));
        let draws = events.filter_map(|kind| match kind {
            EventKind::Balance(event) => match **event {
                BalanceEvent::Drawn(draw) if draw.key.form != 0 => Some((draw.key, draw.cents())),
                _ => None,
            },
            _ => None,
        });
        let valid = draws.filter(|(key, _)| !self.has_balance_event(BalanceEvent::Undone(*key)));
        valid.collect::<BTreeMap<_, _>>().values().sum()
    }

    /// The draws of all its sales, and then the later ones.
    pub fn all_draws(&self) -> Vec<Draw> {
        let mut draws = self.draws.clone();
        for event in self.balance_events() {
            if let BalanceEvent::Requested(draw) = event
                && !draws.contains(&draw)
            {
                draws.push(draw);
            }
        }
        draws
    }

    pub fn is_drawn(&self, draw: Draw) -> bool {
        self.has_balance_event(BalanceEvent::Drawn(draw))
    }

    /// Why a draw was refused; `None` if it succeeded, or is still open.
    pub fn refusal_of(&self, draw: Draw) -> Option<BalanceRefusal> {
        let refusal = self.balance_events().find_map(|event| match event {
            BalanceEvent::Refused(refused, refusal) if refused == draw => Some(refusal),
            _ => None,
        });
        refusal.filter(|_| !self.is_drawn(draw))
    }

    /// The totals of a draw, as far as its events show them.
    pub fn draw_totals(&self, key: DrawKey) -> DrawTotals {
        let mut totals = DrawTotals::default();
        for event in self.balance_events() {
            match event {
                BalanceEvent::Drawn(draw) if draw.key == key => totals.taken = totals.taken.max(draw.amount()),
                BalanceEvent::Returned(other, total) if other == key => totals.returned = totals.returned.max(total),
                _ => (),
            }
        }
        totals
    }

    /// The end of the code of a draw's card.
    pub fn card_ending(&self, key: DrawKey) -> Option<CodeEnding> {
        self.all_draws().iter().find(|draw| draw.key == key)?.ending()
    }
}
