//! The sums above the checkout's button, and the button's text. This module does no I/O.

use crate::pages::line::CartWords;
use crate::pages::price_note::price_or_free;
use domain::Total;
use domain::billing::signed;
use pricing::{Destination, QuoteLine};
use settings::ShopSettings;
use settings::duties::Duty;
use shop::buying::checkout::{Offer, OfferedOrder};
use shop::orders::totals::{Totals, TotalsRow};
use text::{Texts, countries};
use web::rate_choice::RateChoice;

/// The sums of an order that is about to be placed.
pub(super) struct Summary {
    /// The goods, the handover and added tax.
    pub(super) parts: Vec<TotalsRow>,
    pub(super) total: TotalsRow,
    /// The tax that the total includes.
    pub(super) tax_notes: Vec<TotalsRow>,
    /// What the order costs; `None` while that is not known.
    pub(super) total_to_agree: Option<Total>,
    /// Why the total is not known, or may be wrong; empty if there is no doubt.
    pub(super) caveat: &'static str,
    /// Whether the button has only the words that the law names, and the total stands right above it.
    pub(super) has_plain_button: bool,
    /// What each gift card pays, and what is left to pay after them.
    pub(super) cards: Vec<TotalsRow>,
    pub(super) rest: Option<TotalsRow>,
}

impl Summary {
    /// `rates` are those of the page's address, and `discount` is the row of a code.
    pub(super) fn new(
        offer: &Offer,
        texts: Texts,
        rates: Option<&RateChoice<'_>>,
        discount: Option<TotalsRow>,
    ) -> Self {
        let Offer { settings, currency, quote, .. } = offer;
        if !offer.is_priced() || quote.is_empty() {
            return Self::unknown(texts, texts.checkout().total_unknown());
        }
        let Some(total) = offer.total() else {
            let needs_code = rates.is_some_and(RateChoice::needs_postal_code);
            return Self::unknown(
                texts,
                if needs_code { texts.rates().needs_code() } else { texts.rates().none_applies() },
            );
        };
        let goods = TotalsRow {
            label: texts.checkout().items().format(quote.iter().map(|one| u64::from(one.line.quantity.units())).sum()),
            amount: texts.money((offer.goods() + offer.saving()).cents(), currency),
        };
        let mut parts: Vec<_> = std::iter::once(goods).chain(discount).chain(handover_rows(offer, texts)).collect();
        let amounts = offer.later.iter().fold(offer.first.amounts.clone(), |sum, later| sum.plus(&later.amounts));
        let destination = offer.delivery().map(|shipment| &shipment.destination);
        if let Some(caveat) = destination.and_then(|destination| open_tax_question(settings, texts, destination)) {
            let label = texts.checkout().total_before_tax().into();
            let total = TotalsRow { label, amount: texts.signed_money(amounts.net(), currency) };
            return Self { parts, total, ..Self::unknown(texts, caveat) };
        }
        let totals = Totals::new(texts, currency, &amounts, None).without_guessed_tax(&offer.taxes, quote);
        // Only a warning, because a few codes cross a border.
        let has_doubtful_state = destination.is_some_and(|place| settings.pricing.zip_rates.is_in_other_state(place));
        // The first part is the price of the goods.
        parts.extend(totals.parts.into_iter().skip(1));
        let shares = offer.cards.shares(offer.first.total()).filter(|(_, share)| *share > Total::ZERO);
        let cards = shares.map(|(card, share)| TotalsRow {
            label: texts.gift_cards().card_ending(card.ending),
            amount: texts.signed_money(-signed(share.cents()), currency),
        });
        let rest = (offer.card_share() > Total::ZERO).then(|| TotalsRow {
            label: texts.gift_cards().left_to_pay().into(),
            amount: texts.money(total.less(offer.card_share()).cents(), currency),
        });
        Self {
            parts,
            total: totals.total,
            tax_notes: totals.tax_notes,
            total_to_agree: Some(total),
            caveat: if has_doubtful_state { texts.checkout().code_in_other_state() } else { "" },
            has_plain_button: settings.has_duty(Duty::OrderButton),
            cards: cards.collect(),
            rest,
        }
    }

    /// Whether gift cards pay for everything.
    pub(super) fn is_covered(&self, offer: &Offer) -> bool {
        self.total_to_agree.is_some() && offer.is_covered()
    }

    pub(super) fn amount_to_pay(&self) -> &str {
        &self.rest.as_ref().unwrap_or(&self.total).amount
    }

    fn unknown(texts: Texts, caveat: &'static str) -> Self {
        Self {
            parts: Vec::new(),
            total: TotalsRow { label: texts.orders().total().into(), amount: "–".into() },
            tax_notes: Vec::new(),
            total_to_agree: None,
            caveat,
            has_plain_button: false,
            cards: Vec::new(),
            rest: None,
        }
    }

    /// Returns a sentence for each of two orders, with its books and what it costs.
    pub(super) fn describe_orders(
        offer: &Offer,
        texts: Texts,
        cart: &CartWords,
        is_prepaid: bool,
    ) -> Option<[String; 2]> {
        let words = texts.waiting();
        let books = |order: &OfferedOrder| {
            let counted = order.lines.iter().filter_map(|QuoteLine { line, .. }| {
                let title = &cart.lines.iter().find(|shown| shown.item == line.item.to_string())?.title;
                Some(format!("{} × {title}", line.quantity.units()))
            });
            counted.collect::<Vec<_>>().join(", ")
        };
        let price = |order: &OfferedOrder| {
            let total = texts.money(order.total().cents(), &offer.currency);
            match offer.delivery().map(|_| order.amounts.delivery().unsigned_abs()) {
                None => total,
                Some(0) => words.with_free_delivery(total),
                Some(cents) => words.with_delivery(total, texts.money(cents, &offer.currency)),
            }
        };
        let (first, later) = (&offer.first, offer.later.as_ref().filter(|_| offer.total().is_some())?);
        let later = if is_prepaid {
            words.prepaid_later_order(books(later), price(later))
        } else {
            words.later_order(books(later), price(later))
        };
        Some([words.first_order(books(first), price(first)), later])
    }

    /// Returns the text of the button. Without a total, the button orders nothing and does not claim to.
    pub(super) fn button(&self, offer: &Offer, texts: Texts, is_short: bool, is_prepaid: bool) -> String {
        let money = |order: &OfferedOrder| texts.money(order.total().cents(), &offer.currency);
        let later = offer.later.as_ref().filter(|_| self.rest.is_none());
        match later {
            _ if self.total_to_agree.is_none() => texts.checkout().show_total().into(),
            _ if self.has_plain_button => texts.duties().order_button().into(),
            _ if is_short => texts.checkout().order_anyway(self.amount_to_pay()),
            _ if offer.is_covered() => texts.gift_cards().order_with_card().into(),
            Some(later) if is_prepaid => texts.waiting().place_two_prepaid_orders(money(&offer.first), money(later)),
            Some(later) => texts.waiting().place_two_orders(money(&offer.first), money(later)),
            None if !is_prepaid && !offer.first_awaited().is_empty() => {
                texts.waiting().order_and_pay_later(self.amount_to_pay())
            }
            None => texts.checkout().place_order(self.amount_to_pay()),
        }
    }

    /// Returns what a screen reader says when the total changes.
    pub(super) fn announcement(&self) -> String {
        let TotalsRow { label, amount } = self.rest.as_ref().unwrap_or(&self.total);
        format!("{label}: {amount}. {}", self.caveat).trim_end().into()
    }
}

/// Says which part of the address the customer has yet to enter before the tax is known.
fn open_tax_question(settings: &ShopSettings, texts: Texts, destination: &Destination) -> Option<&'static str> {
    if settings.pricing.needs_region(destination) {
        return Some(texts.checkout().tax_needs_region());
    }
    let needs_code =
        destination.postal_code.is_none() && settings.pricing.taxes_by_zip_code(destination, settings.today());
    needs_code.then(|| texts.checkout().tax_needs_code())
}

/// Returns the row of the collection or the delivery. Two orders that are delivered get one each.
fn handover_rows(offer: &Offer, texts: Texts) -> Vec<TotalsRow> {
    let row = |label: String, order: &OfferedOrder| TotalsRow {
        label,
        amount: price_or_free(texts, order.amounts.delivery().unsigned_abs(), &offer.currency),
    };
    let label = match offer.delivery() {
        None => return vec![row(texts.checkout().collection_at_shop().into(), &offer.first)],
        Some(shipment) if !shipment.rate.name.is_empty() => texts.checkout().delivery_to(&shipment.rate.name),
        Some(shipment) => texts.checkout().delivery_to(countries::name(shipment.destination.country, texts.language)),
    };
    match &offer.later {
        None => vec![row(label, &offer.first)],
        Some(later) => {
            vec![
                row(texts.waiting().of_first_order(&label), &offer.first),
                row(texts.waiting().of_later_order(&label), later),
            ]
        }
    }
}
