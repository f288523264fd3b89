//! Whether the shop takes and sells gift cards, and how the cards of a checkout share its total.

use crate::{Setting, ShopSettings, payment_method};
use domain::balance::BalanceId;
use domain::customer::{Handover, Payment};
use domain::draw::{Draw, DrawKey, DrawKind};
use domain::gift_card::CodeEnding;

impl ShopSettings {
    /// Whether the checkout asks for a gift card.
    pub fn has_gift_cards(&self) -> bool {
        !self.text(Setting::HasGiftCards).is_empty()
    }

    /// The amounts that the owner suggests, in cents and ascending. Customers can also type one between the first and the last.
    pub fn gift_card_amounts(&self) -> Vec<u64> {
        self.text(Setting::GiftCardAmounts).split(' ').filter_map(|cents| cents.parse().ok()).collect()
    }

    /// The ways to pay for a card. It is as good as money, so it is never given on credit.
    pub fn gift_card_methods(&self) -> Vec<Payment> {
        let mut methods = self.payment_methods(Handover::Collection);
        methods.retain(|method| payment_method::is_in_advance(*method));
        methods
    }

    pub fn sells_gift_cards(&self) -> bool {
        !self.text(Setting::GiftCardAmounts).is_empty() && !self.gift_card_methods().is_empty()
    }
}

/// A card that a customer wants to pay with, and what is on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CardOffer {
    pub balance: BalanceId,
    pub ending: CodeEnding,
    pub cents: u64,
}

/// The cards of a checkout.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChosenCards {
    /// In the sequence in which they were entered, each once.
    pub cards: Vec<CardOffer>,
    /// If the cards don't pay everything, they leave at least so many cents.
    pub smallest_rest: u64,
}

impl ChosenCards {
    /// Returns what the cards pay together of this total.
    pub fn cents(&self, total_cents: u64) -> u64 {
        let available: u64 = self.cards.iter().map(|card| card.cents).sum();
        if available >= total_cents {
            total_cents
        } else {
            available.min(total_cents.saturating_sub(self.smallest_rest))
        }
    }

    /// Returns what each card pays. One is emptied before the next one is used.
    pub fn shares(&self, total_cents: u64) -> impl Iterator<Item = (CardOffer, u64)> {
        self.cards.iter().scan(self.cents(total_cents), |rest, card| {
            let share = card.cents.min(*rest);
            *rest -= share;
            Some((*card, share))
        })
    }

    pub(crate) fn draws(&self, total_cents: u64) -> impl Iterator<Item = Draw> {
        self.shares(total_cents).filter(|(_, cents)| *cents > 0).map(|(CardOffer { balance, ending, .. }, cents)| {
            Draw { kind: DrawKind::Card { ending, cents }, key: DrawKey { balance, form: 0 } }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::{CardOffer, ChosenCards};

    fn shares(balances: &[u64], total_cents: u64) -> Vec<u64> {
        let balance = "00000000-0000-4000-8000-000000000001".parse().expect("an id");
        let offer = |cents: &u64| CardOffer { balance, ending: "7K2M".parse().expect("an ending"), cents: *cents };
        let payment = ChosenCards { cards: balances.iter().map(offer).collect(), smallest_rest: 50 };
        payment.shares(total_cents).map(|(_, cents)| cents).collect()
    }

    #[test]
    fn later_cards_keep_what_is_not_needed() {
        assert_eq!(shares(&[1000, 2500, 500], 1800), [1000, 800, 0]);
    }

    #[test]
    fn the_rest_is_nothing_or_enough_for_an_online_payment() {
        assert_eq!(shares(&[2500], 2500), [2500]);
        assert_eq!(shares(&[2500], 2520), [2470]);
        assert_eq!(shares(&[2500], 2550), [2500]);
        assert_eq!(shares(&[10], 40), [0]);
    }
}
