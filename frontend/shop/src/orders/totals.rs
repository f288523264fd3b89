//! The rows under the lines of an order, as the checkout, pages and mails show them. This module does no I/O.

use domain::billing::{Amounts, RateAmounts};
use domain::discount::DiscountName;
use domain::order::Order;
use domain::tax::{TaxRate, Taxes};
use pricing::QuoteLine;
use text::Texts;

/// A label with its amount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TotalsRow {
    /// `Delivery`.
    pub label: String,
    /// `€3.90`.
    pub amount: String,
}

/// The total of an order, and what it consists of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Totals {
    /// The goods, the delivery and added tax; empty if the total is the price of the goods.
    pub parts: Vec<TotalsRow>,
    /// The total with tax.
    pub total: TotalsRow,
    /// The tax that the total includes at each rate, or why it has none. A discount adds what it has saved, and credits the
    /// total that remains.
    pub tax_notes: Vec<TotalsRow>,
}

impl Totals {
    /// The rows of these amounts. `delivery` is the label of the delivery; `None` for a collection.
    pub fn new(texts: Texts, currency: &str, amounts: &Amounts, delivery: Option<String>) -> Self {
        let row = |label: String, cents| TotalsRow { label, amount: texts.signed_money(cents, currency) };
        let mut parts: Vec<TotalsRow> = delivery.map(|label| row(label, amounts.delivery())).into_iter().collect();
        let mut tax_notes = Vec::new();
        for rate in &amounts.rates {
            let Some(label) = tax_label(texts, currency, amounts, rate) else { continue };
            let is_part = amounts.is_tax_added && rate.tax.is_some_and(|tax| tax.exemption.is_none());
            if is_part { &mut parts } else { &mut tax_notes }.push(row(label, rate.tax_cents));
        }
        if !parts.is_empty() {
            parts.insert(0, row(texts.tax().subtotal().into(), amounts.goods()));
        }
        Self { parts, total: row(texts.orders().total().into(), amounts.gross()), tax_notes }
    }

    /// The rows of an order's open lines.
    pub fn from_order(texts: Texts, currency: &str, order: &Order) -> Self {
        let delivery = order.is_delivery().then(|| texts.delivery_name(order.rate_name()));
        let mut totals = Self::new(texts, currency, &order.ordered_amounts(), delivery);
        if order.lines.iter().any(|line| order.is_tax_guessed(line.item)) {
            totals.tax_notes.clear();
        }
        if let Some(discount) = order.discount() {
            totals.note_discount(texts, currency, &discount.name, order.saved_cents(&order.ordered().lines));
        }
        if order.credits().into_iter().any(|credit| !order.is_credit_undone(credit)) {
            totals.tax_notes.push(TotalsRow {
                label: texts.corrections().after_credits().into(),
                amount: texts.money(order.payable_amounts().total_cents(), currency),
            });
        }
        totals
    }

    /// Leaves out the included tax if that of any line is only a guess.
    #[must_use]
    pub fn without_guessed_tax(mut self, taxes: &Taxes, lines: &[QuoteLine]) -> Self {
        if lines.iter().any(|line| taxes.is_guess(&line.class)) {
            self.tax_notes.clear();
        }
        self
    }

    /// Says what a discount has taken off the prices above.
    pub fn note_discount(&mut self, texts: Texts, currency: &str, name: &DiscountName, cents: u64) {
        let label = match name {
            DiscountName::Code(code) => texts.discounts().saved_with_code(code),
            DiscountName::Staff(reason) => texts.discounts().saved_with_discount(texts.discount_reason(*reason)),
        };
        self.tax_notes.extend((cents > 0).then(|| TotalsRow { label, amount: texts.money(cents, currency) }));
    }

    /// All rows as lines of a table in a mail.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        let rows = self.parts.iter().chain([&self.total]).chain(&self.tax_notes);
        rows.map(|row| format!("{}\t{}", row.label, row.amount))
    }
}

/// Names the amount that a rate applies to only if there are several rates.
fn tax_label(texts: Texts, currency: &str, amounts: &Amounts, rate: &RateAmounts) -> Option<String> {
    let tax = rate.tax.filter(|tax| tax.rate != TaxRate::ZERO || tax.exemption.is_some() || amounts.is_tax_added)?;
    let price = if amounts.is_tax_added { rate.net } else { rate.gross() };
    let price = (amounts.rates.len() > 1).then(|| texts.signed_money(price, currency));
    let percent = texts.percent(tax.rate);
    Some(match (tax.exemption.map(|exemption| texts.exemption(exemption)), price) {
        (Some(reason), None) if amounts.is_tax_added => texts.tax().no_tax(reason),
        (Some(reason), Some(price)) if amounts.is_tax_added => texts.tax().no_tax_on(price, reason),
        (Some(reason), None) => texts.tax().no_vat(reason),
        (Some(reason), Some(price)) => texts.tax().no_vat_on(price, reason),
        (None, None) if amounts.is_tax_added => texts.tax().added(percent),
        (None, Some(price)) if amounts.is_tax_added => texts.tax().added_on(percent, price),
        (None, None) => texts.tax().included(percent),
        (None, Some(price)) => texts.tax().included_in(percent, price),
    })
}
