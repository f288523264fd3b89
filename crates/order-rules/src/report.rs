//! Sales, takings and documents of a period, summed over orders. Days are those of UTC, counted from 1970.

use crate::tasks::DAY_MS;
use domain::order::Order;
use domain::{ItemId, OrderNumber, VatRate};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A period of whole days, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Period {
    /// The first day.
    pub first: u32,
    /// The last day.
    pub last: u32,
}

/// The day of a time in Unix milliseconds.
pub fn day_of(ms: u64) -> u32 {
    u32::try_from(ms / DAY_MS).unwrap_or(u32::MAX)
}

impl Period {
    /// Its times in Unix milliseconds.
    pub fn times(self) -> std::ops::Range<u64> {
        u64::from(self.first) * DAY_MS..(u64::from(self.last) + 1) * DAY_MS
    }
}

/// An amount with tax, and the tax in it, in cents. Refunds and credit notes are negative.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Taxed {
    /// The VAT rate.
    pub rate: Option<VatRate>,
    /// The amount with tax.
    pub gross: i64,
    /// The tax.
    pub tax: i64,
}

impl Taxed {
    fn from_order(order: &Order, (cents, tax): (u64, u64), sign: i64) -> Self {
        let signed = |cents: u64| sign * i64::try_from(cents).unwrap_or(i64::MAX);
        Self { rate: order.vat(), gross: signed(cents), tax: signed(tax) }
    }
}

/// The figures of one day.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Day {
    /// The orders that were placed, without those that were cancelled or returned since.
    pub orders: u64,
    /// Their value in cents.
    pub sales_cents: u64,
    /// Payments less refunds, for each VAT rate.
    pub takings: Vec<Taxed>,
}

/// An invoice or credit note in a report.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedDocument {
    /// The day of its issue.
    pub day: u32,
    /// Its order.
    pub order: OrderNumber,
    /// Whether it is an invoice.
    pub is_invoice: bool,
    /// Its amount; zero if it is void.
    pub amount: Taxed,
    /// Its currency sign; empty from replicas of earlier versions.
    #[serde(default)]
    pub currency: String,
    /// The number of the valid document, if this one is void.
    pub replaced_by: Option<String>,
}

/// The figures of a period.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The days on which something happened.
    pub days: BTreeMap<u32, Day>,
    /// The sold copies of each book.
    pub sold: BTreeMap<ItemId, u64>,
    /// The documents by number.
    pub documents: BTreeMap<String, ListedDocument>,
}

impl Report {
    /// Adds what an order contributes to the period. Call it once for each order.
    pub fn add(&mut self, order: &Order, period: Period) {
        let (times, payable) = (period.times(), order.payable());
        if times.contains(&order.created_ms) && !payable.lines.is_empty() {
            let day = self.days.entry(day_of(order.created_ms)).or_default();
            day.orders += 1;
            day.sales_cents += payable.total_cents();
            for line in payable.lines {
                *self.sold.entry(line.item).or_default() += u64::from(line.quantity.units());
            }
        }
        let refunds = order.refunds().into_iter().map(|refund| (refund, -1));
        let mut kept = 0;
        for ((at_ms, cents), sign) in order.payment().map(|payment| (payment, 1)).into_iter().chain(refunds) {
            if times.contains(&at_ms) {
                self.add_taking(day_of(at_ms), Taxed::from_order(order, (cents, order.tax_in_part(cents, kept)), sign));
            }
            kept = if sign > 0 { cents } else { kept.saturating_sub(cents) };
        }
        for (at_ms, document) in order.documents().filter(|(at_ms, _)| times.contains(at_ms)) {
            let (is_invoice, replaced_by) = (document.is_invoice(), order.replacement_of(document));
            let cents =
                if replaced_by.is_some() { (0, 0) } else { (document.charges.total_cents(), order.tax_of(document)) };
            let amount = Taxed::from_order(order, cents, if is_invoice { 1 } else { -1 });
            let replaced_by = replaced_by.map(domain::billing::Document::number);
            let currency = document.letterhead.currency.clone();
            let listed =
                ListedDocument { day: day_of(at_ms), order: order.number, is_invoice, amount, currency, replaced_by };
            self.documents.insert(document.number(), listed);
        }
    }

    fn add_taking(&mut self, day: u32, amount: Taxed) {
        let takings = &mut self.days.entry(day).or_default().takings;
        match takings.iter_mut().find(|sum| sum.rate == amount.rate) {
            Some(sum) => (sum.gross, sum.tax) = (sum.gross + amount.gross, sum.tax + amount.tax),
            None => takings.push(amount),
        }
    }
}
