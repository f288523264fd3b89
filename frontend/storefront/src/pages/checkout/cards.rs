//! What the checkout says about its gift cards. This module does no I/O.

use crate::pages::gift_cards::explain;
use domain::Total;
use domain::balance::BalanceId;
use domain::gift_card::CardCode;
use shop::buying::checkout::Offer;
use text::Texts;

/// The content of `parts/checkout_codes.html`.
pub(super) struct CardField {
    /// The text that stays in the field, because it was refused.
    pub(super) typed: String,
    /// The codes of the usable cards.
    pub(super) applied: String,
    /// The codes of those that may be usable later.
    pub(super) held: String,
    pub(super) cards: Vec<AppliedCard>,
    pub(super) notes: Vec<String>,
    pub(super) refusals: Vec<String>,
}

pub(super) struct AppliedCard {
    pub(super) id: BalanceId,
    pub(super) name: String,
    pub(super) text: String,
}

impl CardField {
    /// `typed` is the card that the customer has just entered. `has_total` says whether the page names a total.
    pub(super) fn new(offer: &Offer, texts: Texts, typed: &str, has_total: bool) -> Self {
        let (words, payment) = (texts.gift_cards(), &offer.cards);
        let money = |amount: Total| texts.money(amount.cents(), &offer.currency);
        let total = offer.first.total();
        let cards = payment.usable().zip(payment.shares(total)).map(|((card, available), (_, share))| {
            let mut text = words.applied(card.ending, money(available));
            if has_total && share < available {
                text = format!("{text} {}", words.keeps(money(available.less(share))));
            }
            AppliedCard { id: card.id, name: words.card_ending(card.ending), text }
        });
        let refused = || payment.entered.iter().filter_map(|card| Some((card.typed.as_str(), card.result.err()?)));
        let refusals = refused().map(|(text, error)| match text.parse::<CardCode>() {
            Ok(code) if text != typed => format!("{}: {}", words.card_ending(code.ending()), explain(texts, error)),
            Ok(_) | Err(_) => explain(texts, error),
        });
        let leaves_rest = has_total && offer.card_share() < payment.available().min(total);
        let notes = [
            leaves_rest.then(|| words.smallest_rest(money(payment.smallest_rest))),
            (offer.later.is_some() && payment.usable().next().is_some()).then(|| words.first_order_only().into()),
        ];
        Self {
            typed: if refused().any(|(text, _)| text == typed) { typed.into() } else { String::new() },
            applied: payment.usable_codes().join(" "),
            held: payment.held_codes().join(" "),
            cards: cards.collect(),
            notes: notes.into_iter().flatten().collect(),
            refusals: refusals.collect(),
        }
    }
}
