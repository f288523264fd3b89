//! The gift cards of a checkout.
//!
//! The form carries their codes, and they are checked again with each request.

use super::form::CheckoutForm;
use crate::pages::gift_cards::explain;
use domain::balance::BalanceId;
use domain::draw::MAX_CARDS;
use domain::gift_card::CardCode;
use domain::waiting::AwaitedLine;
use futures::future::join_all;
use session::rate_limiter::Address;
use settings::ChosenCards;
use shop::Shop;
use text::Texts;

/// The cards that a customer has entered.
#[derive(Default)]
pub(super) struct EnteredCards {
    /// The usable cards, and their codes.
    pub(super) payment: ChosenCards,
    codes: Vec<String>,
    /// Why the others are not used.
    pub(super) refusals: Vec<String>,
    /// The text in the field, unless that is one of the usable cards now.
    typed: String,
}

/// The content of `parts/checkout_codes.html`.
pub(super) struct CardField {
    pub(super) typed: String,
    /// The codes of the usable cards.
    pub(super) applied: String,
    pub(super) cards: Vec<AppliedCard>,
    pub(super) notes: Vec<String>,
    pub(super) refusals: Vec<String>,
}

pub(super) struct AppliedCard {
    pub(super) id: BalanceId,
    pub(super) name: String,
    pub(super) text: String,
}

impl EnteredCards {
    /// Checks the cards that the page has shown as applied, and with `has_typed` also the one in the field.
    pub(super) async fn check(
        shop: &Shop,
        texts: Texts,
        form: &CheckoutForm,
        awaited: &[AwaitedLine],
        from: Address,
        has_typed: bool,
    ) -> Self {
        let id = |text: &str| text.parse().ok().map(|code| shop.gift_cards.keys.card_id(&code));
        let is_removed = |text: &str| id(text).is_some_and(|id| id.to_string() == form.remove_card);
        let typed = Some(form.gift_card.trim()).filter(|typed| has_typed && !typed.is_empty() && !is_removed(typed));
        let mut entered: Vec<&str> = Vec::new();
        for text in form.gift_cards.split_whitespace().take(MAX_CARDS).chain(typed) {
            if !is_removed(text) && entered.iter().all(|other| id(other) != id(text)) {
                entered.push(text);
            }
        }
        let mut cards = Self::default();
        let mut offers = Vec::new();
        let find = async |text: &&str| shop.gift_cards.find(text, Some(from)).await?.offer(awaited);
        for (text, result) in entered.iter().zip(join_all(entered.iter().map(find)).await) {
            let refusal = match (result, text.parse::<CardCode>()) {
                (Ok(offer), Ok(code)) if offers.len() < MAX_CARDS => {
                    offers.push(offer);
                    cards.codes.push(code.reveal());
                    continue;
                }
                (Ok(_), _) => texts.gift_cards().too_many_cards(MAX_CARDS),
                (Err(error), Ok(code)) if Some(*text) != typed => {
                    format!("{}: {}", texts.gift_cards().card_ending(code.ending()), explain(texts, error))
                }
                (Err(error), _) => explain(texts, error),
            };
            cards.refusals.push(refusal);
            if Some(*text) == typed {
                cards.typed = (*text).to_owned();
            }
        }
        Self { payment: shop.buying.checkout.card_payment(offers), ..cards }
    }

    /// `total_cents` is that of the order which the cards pay for, if it is known.
    pub(super) fn into_field(
        self,
        texts: Texts,
        currency: &str,
        total_cents: Option<u64>,
        has_two_orders: bool,
    ) -> CardField {
        let words = texts.gift_cards();
        let cards = self.payment.shares(total_cents.unwrap_or(0)).map(|(card, share)| {
            let mut text = words.applied(card.ending, texts.money(card.cents, currency));
            if total_cents.is_some() && share < card.cents {
                text = format!("{text} {}", words.keeps(texts.money(card.cents - share, currency)));
            }
            AppliedCard { id: card.balance, name: words.card_ending(card.ending), text }
        });
        let available: u64 = self.payment.cards.iter().map(|card| card.cents).sum();
        let leaves_rest = total_cents.is_some_and(|total| self.payment.cents(total) < available.min(total));
        let notes = [
            leaves_rest.then(|| words.smallest_rest(texts.money(self.payment.smallest_rest, currency))),
            (has_two_orders && !self.codes.is_empty()).then(|| words.first_order_only().into()),
        ];
        CardField {
            cards: cards.collect(),
            notes: notes.into_iter().flatten().collect(),
            applied: self.codes.join(" "),
            typed: self.typed,
            refusals: self.refusals,
        }
    }
}
