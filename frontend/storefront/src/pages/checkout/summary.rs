//! The sums above the checkout's button, and the button's text. This module does no I/O.

use crate::pages::line::CartWords;
use domain::billing::{Amounts, signed};
use domain::discount::discount_cents;
use domain::sale::Line;
use order_rules::long_waits::divide;
use pricing::{Destination, QuoteLine};
use settings::duties::Duty;
use settings::{CardOffer, ChosenCards, ShopSettings};
use shop::orders::totals::{Totals, TotalsRow};
use text::{Texts, countries};
use web::rate_choice::RateChoice;

/// The sums of an order that is about to be placed.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Summary {
    /// The goods, the handover and added tax.
    pub(super) parts: Vec<TotalsRow>,
    pub(super) total: TotalsRow,
    /// The tax that the total includes.
    pub(super) tax_notes: Vec<TotalsRow>,
    /// What the order costs in cents; `None` while that is not known.
    pub(super) total_cents: Option<u64>,
    /// Why the total is not known, or may be wrong; empty if there is no doubt.
    pub(super) caveat: &'static str,
    /// Whether the button has only the words that the law names, and the total stands right above it.
    pub(super) has_plain_button: bool,
    /// The first and the later order, if the checkout makes two.
    pub(super) two_orders: Option<[OrderSummary; 2]>,
    /// What each gift card pays, and what is left to pay after them.
    pub(super) cards: Vec<TotalsRow>,
    pub(super) rest: Option<TotalsRow>,
    pub(super) card_cents: u64,
    /// The price of the goods after the discount, in cents.
    goods_cents: Option<u64>,
}

/// One of the two orders of a checkout.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct OrderSummary {
    pub(super) lines: Vec<QuoteLine>,
    pub(super) total_cents: u64,
    /// The same in words.
    total: String,
    /// The price of its delivery; `None` for a collection.
    pub(super) delivery_cents: Option<u64>,
}

impl Summary {
    /// Computes the sums. `lines` is `None` if a price is unknown, and `parcel` for a collection. The `later` copies get an
    /// order of their own.
    pub(super) fn new(
        settings: &ShopSettings,
        texts: Texts,
        currency: &str,
        lines: Option<&[QuoteLine]>,
        later: &[Line],
        parcel: Option<&RateChoice<'_>>,
    ) -> Self {
        let Some(lines) = lines else { return Self::unknown(texts, texts.checkout().total_unknown()) };
        let destination = parcel.map(|parcel| &parcel.destination);
        let Ok(shipment) = parcel.map(RateChoice::shipment).transpose() else {
            let needs_code = parcel.is_some_and(RateChoice::needs_postal_code);
            let caveat = if needs_code { texts.rates().needs_code() } else { texts.rates().none_applies() };
            let goods_cents = lines.iter().map(|one| one.line.cost.times(one.line.quantity.units())).sum();
            return Self { goods_cents: Some(goods_cents), ..Self::unknown(texts, caveat) };
        };
        let quote = |lines: &[QuoteLine]| settings.pricing.quote(shipment.as_ref(), lines, settings.today(), currency);
        let (first_lines, later_lines) = divide(lines, later);
        let first = quote(&first_lines);
        let (amounts, two_orders) = if later_lines.is_empty() {
            (first, None)
        } else {
            let later = quote(&later_lines);
            let order = |lines, amounts: &Amounts| OrderSummary {
                lines,
                total_cents: amounts.total_cents(),
                total: texts.money(amounts.total_cents(), currency),
                delivery_cents: destination.map(|_| amounts.delivery().unsigned_abs()),
            };
            let orders = [order(first_lines, &first), order(later_lines, &later)];
            (first.plus(&later), Some(orders))
        };
        let handover = match &shipment {
            Some(shipment) if !shipment.rate.name.is_empty() => texts.checkout().delivery_to(&shipment.rate.name),
            Some(shipment) => {
                texts.checkout().delivery_to(countries::name(shipment.destination.country, texts.language))
            }
            None => texts.checkout().collection_at_shop().into(),
        };
        let units = lines.iter().map(|one| u64::from(one.line.quantity.units())).sum();
        let goods_cents = amounts.goods().unsigned_abs();
        let mut parts = vec![TotalsRow {
            label: texts.checkout().items().format(units),
            amount: texts.money(goods_cents + discount_cents(lines.iter().map(|one| &one.line)), currency),
        }];
        let handover_row = |label, cents| TotalsRow { label, amount: price_or_free(texts, cents, currency) };
        match two_orders.as_ref().and_then(|[first, later]| first.delivery_cents.zip(later.delivery_cents)) {
            Some((first_cents, later_cents)) => parts.extend([
                handover_row(texts.waiting().of_first_order(&handover), first_cents),
                handover_row(texts.waiting().of_later_order(&handover), later_cents),
            ]),
            None => parts.push(handover_row(handover, amounts.delivery().unsigned_abs())),
        }
        if let Some(caveat) = destination.and_then(|destination| open_tax_question(settings, texts, destination)) {
            let label = texts.checkout().total_before_tax().into();
            let total = TotalsRow { label, amount: texts.signed_money(amounts.net(), currency) };
            return Self { parts, total, two_orders, goods_cents: Some(goods_cents), ..Self::unknown(texts, caveat) };
        }
        let taxes = settings.pricing.taxes(destination, settings.today(), currency);
        let totals = Totals::new(texts, currency, &amounts, None).without_guessed_tax(&taxes, lines);
        // Only a warning, because a few codes cross a border.
        let has_doubtful_state = destination.is_some_and(|place| settings.pricing.zip_rates.is_in_other_state(place));
        // The first part is the price of the goods.
        parts.extend(totals.parts.into_iter().skip(1));
        Self {
            parts,
            total: totals.total,
            tax_notes: totals.tax_notes,
            total_cents: Some(amounts.total_cents()),
            caveat: if has_doubtful_state { texts.checkout().code_in_other_state() } else { "" },
            has_plain_button: settings.has_duty(Duty::OrderButton),
            two_orders,
            goods_cents: Some(goods_cents),
            ..Self::unknown(texts, "")
        }
    }

    /// Adds the row of a discount below that of the goods.
    pub(super) fn with_discount(mut self, row: Option<TotalsRow>) -> Self {
        if let Some(row) = row.filter(|_| !self.parts.is_empty()) {
            self.parts.insert(1, row);
        }
        self
    }

    /// Adds the rows of the gift cards below the total.
    pub(super) fn with_cards(mut self, texts: Texts, currency: &str, payment: &ChosenCards) -> Self {
        let Some((total_cents, first_cents)) = self.total_cents.zip(self.first_order_cents()) else { return self };
        let row = |(card, cents): (CardOffer, u64)| TotalsRow {
            label: texts.gift_cards().card_ending(card.ending),
            amount: texts.signed_money(-signed(cents), currency),
        };
        self.cards = payment.shares(first_cents).filter(|(_, cents)| *cents > 0).map(row).collect();
        self.card_cents = payment.cents(first_cents);
        if self.card_cents > 0 {
            let amount = texts.money(total_cents - self.card_cents, currency);
            self.rest = Some(TotalsRow { label: texts.gift_cards().left_to_pay().into(), amount });
        }
        self
    }

    /// The total of the first or only order, which gift cards pay for.
    pub(super) fn first_order_cents(&self) -> Option<u64> {
        self.total_cents.map(|cents| self.two_orders.as_ref().map_or(cents, |[first, _]| first.total_cents))
    }

    /// Whether gift cards pay for everything.
    pub(super) fn is_covered(&self) -> bool {
        self.card_cents > 0 && self.total_cents == Some(self.card_cents)
    }

    pub(super) fn amount_to_pay(&self) -> &str {
        &self.rest.as_ref().unwrap_or(&self.total).amount
    }

    fn unknown(texts: Texts, caveat: &'static str) -> Self {
        Self {
            parts: Vec::new(),
            total: TotalsRow { label: texts.orders().total().into(), amount: "–".into() },
            tax_notes: Vec::new(),
            total_cents: None,
            caveat,
            has_plain_button: false,
            two_orders: None,
            cards: Vec::new(),
            rest: None,
            card_cents: 0,
            goods_cents: None,
        }
    }

    /// Returns the cents of the order, or of the cheaper one of two.
    pub(super) fn smallest_payment(&self) -> Option<u64> {
        let smaller = self.two_orders.as_ref().map(|[first, later]| first.total_cents.min(later.total_cents));
        self.total_cents.map(|cents| smaller.unwrap_or(cents))
    }

    /// Returns the price of the goods of each order; none if it is unknown.
    pub(super) fn parcels_cents(&self) -> Vec<u64> {
        let goods =
            |order: &OrderSummary| order.lines.iter().map(|one| one.line.cost.times(one.line.quantity.units())).sum();
        self.two_orders
            .as_ref()
            .map_or_else(|| Vec::from_iter(self.goods_cents), |orders| orders.iter().map(goods).collect())
    }

    /// Returns a sentence for each of two orders, with its books and what it costs.
    pub(super) fn describe_orders(
        &self,
        texts: Texts,
        currency: &str,
        cart: &CartWords,
        is_prepaid: bool,
    ) -> Option<[String; 2]> {
        let words = texts.waiting();
        let books = |order: &OrderSummary| {
            let counted = order.lines.iter().filter_map(|QuoteLine { line, .. }| {
                let title = &cart.lines.iter().find(|shown| shown.item == line.item.to_string())?.title;
                Some(format!("{} × {title}", line.quantity.units()))
            });
            counted.collect::<Vec<_>>().join(", ")
        };
        let price = |order: &OrderSummary| {
            let total = order.total.clone();
            match order.delivery_cents {
                None => total,
                Some(0) => words.with_free_delivery(total),
                Some(cents) => words.with_delivery(total, texts.money(cents, currency)),
            }
        };
        let [first, later] = self.two_orders.as_ref()?;
        let later = if is_prepaid {
            words.prepaid_later_order(books(later), price(later))
        } else {
            words.later_order(books(later), price(later))
        };
        Some([words.first_order(books(first), price(first)), later])
    }

    /// Returns the text of the button. Without a total, the button orders nothing and does not claim to.
    pub(super) fn button(&self, texts: Texts, is_short: bool, waits: bool, is_prepaid: bool) -> String {
        if self.is_covered() && !self.has_plain_button && !is_short {
            return texts.gift_cards().order_with_card().into();
        }
        if let Some([first, later]) = &self.two_orders
            && self.card_cents == 0
            && self.total_cents.is_some()
            && !self.has_plain_button
            && !is_short
        {
            return if is_prepaid {
                texts.waiting().place_two_prepaid_orders(&first.total, &later.total)
            } else {
                texts.waiting().place_two_orders(&first.total, &later.total)
            };
        }
        match self.total_cents {
            None => texts.checkout().show_total().into(),
            Some(_) if self.has_plain_button => texts.duties().order_button().into(),
            Some(_) if is_short => texts.checkout().order_anyway(self.amount_to_pay()),
            Some(_) if waits && !is_prepaid => texts.waiting().order_and_pay_later(self.amount_to_pay()),
            Some(_) => texts.checkout().place_order(self.amount_to_pay()),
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

/// Returns the price of a handover in words.
pub(in crate::pages) fn price_or_free(texts: Texts, cents: u64, currency: &str) -> String {
    if cents == 0 { texts.checkout().free().into() } else { texts.money(cents, currency) }
}
