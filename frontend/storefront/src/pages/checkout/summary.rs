//! The sums above the checkout's button, and the button's text. This module does no I/O.

use domain::address::has_regions;
use pricing::{Destination, QuoteLine};
use shop::settings::ShopSettings;
use shop::settings::duties::Duty;
use shop::totals::{Totals, TotalsRow};
use text::{Texts, countries};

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
    /// Why the total is not known; empty if it is.
    pub(super) caveat: &'static str,
    /// Whether the button has only the words that the law names, and the total stands right above it.
    pub(super) has_plain_button: bool,
}

impl Summary {
    /// Computes the sums. `lines` is `None` if a price is unknown, and `destination` for a collection.
    pub(super) fn new(
        settings: &ShopSettings,
        texts: Texts,
        currency: &str,
        lines: Option<&[QuoteLine]>,
        destination: Option<&Destination>,
    ) -> Self {
        let amounts =
            lines.and_then(|lines| settings.pricing.quote(destination, lines, settings.today(), currency).ok());
        let Some((lines, amounts)) = lines.zip(amounts) else { return Self::unknown(texts) };
        let handover = match destination {
            Some(destination) => texts.checkout().delivery_to(countries::name(destination.country, texts.language)),
            None => texts.checkout().collection_at_shop().into(),
        };
        let units = lines.iter().map(|one| u64::from(one.line.quantity.units())).sum();
        let mut parts = vec![
            TotalsRow {
                label: texts.checkout().items().format(units),
                amount: texts.signed_money(amounts.goods(), currency),
            },
            TotalsRow { label: handover, amount: price_or_free(texts, amounts.delivery().unsigned_abs(), currency) },
        ];
        if destination.is_some_and(|destination| lacks_region(settings, destination)) {
            let label = texts.checkout().total_before_tax().into();
            let total = TotalsRow { label, amount: texts.signed_money(amounts.net(), currency) };
            let caveat = texts.checkout().tax_needs_region();
            return Self { parts, total, tax_notes: Vec::new(), total_cents: None, caveat, has_plain_button: false };
        }
        let totals = Totals::new(texts, currency, &amounts, None);
        // The first part is the price of the goods.
        parts.extend(totals.parts.into_iter().skip(1));
        Self {
            parts,
            total: totals.total,
            tax_notes: totals.tax_notes,
            total_cents: Some(amounts.total_cents()),
            caveat: "",
            has_plain_button: settings.has_duty(Duty::OrderButton),
        }
    }

    fn unknown(texts: Texts) -> Self {
        Self {
            parts: Vec::new(),
            total: TotalsRow { label: texts.orders().total().into(), amount: "–".into() },
            tax_notes: Vec::new(),
            total_cents: None,
            caveat: texts.checkout().total_unknown(),
            has_plain_button: false,
        }
    }

    /// Returns the text of the button. Without a total, the button orders nothing and does not claim to.
    pub(super) fn button(&self, texts: Texts, is_short: bool, waits: bool) -> String {
        match self.total_cents {
            None => texts.checkout().show_total().into(),
            Some(_) if self.has_plain_button => texts.duties().order_button().into(),
            Some(_) if is_short => texts.checkout().order_anyway(&self.total.amount),
            Some(_) if waits => texts.waiting().order_and_pay_later(&self.total.amount),
            Some(_) => texts.checkout().place_order(&self.total.amount),
        }
    }

    /// Returns what a screen reader says when the total changes.
    pub(super) fn announcement(&self) -> String {
        format!("{}: {}. {}", self.total.label, self.total.amount, self.caveat).trim_end().into()
    }
}

/// Whether the tax that is added depends on a region that the customer has yet to choose.
fn lacks_region(settings: &ShopSettings, destination: &Destination) -> bool {
    let country = destination.country;
    settings.adds_tax() && settings.taxes_by_region(country) && has_regions(country) && destination.region.is_none()
}

/// Returns the price of a handover in words.
pub(in crate::pages) fn price_or_free(texts: Texts, cents: u64, currency: &str) -> String {
    if cents == 0 { texts.checkout().free().into() } else { texts.money(cents, currency) }
}
