//! The amounts of an order, its invoice and its credit notes.

use crate::customer::CustomerId;
use crate::event::EventKind;
use crate::order::Order;
use crate::sale::SoldLine;
use crate::{Fulfilment, ItemId, Money, VatRate, range};
use serde::{Deserialize, Serialize};

/// Books and a delivery with their prices.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Charges {
    /// The books.
    pub lines: Vec<SoldLine>,
    /// The price of the delivery.
    pub delivery: Money,
}

impl Charges {
    /// The total in cents, with tax.
    pub fn total_cents(&self) -> u64 {
        let books: u64 = self.lines.iter().map(|line| line.cost.times(line.quantity.units())).sum();
        books + u64::from(self.delivery.cents())
    }

    fn units(&self, item: ItemId) -> u32 {
        self.lines.iter().find(|line| line.item == item).map_or(0, |line| line.quantity.units())
    }

    /// The lines with fewer copies. Lines without a copy are omitted.
    fn reduced(&self, by: impl Fn(ItemId) -> u32) -> Vec<SoldLine> {
        let rest = |line: &SoldLine| {
            let units = u64::from(line.quantity.units().saturating_sub(by(line.item)));
            Some(SoldLine { quantity: units.try_into().ok()?, ..*line })
        };
        self.lines.iter().filter_map(rest).collect()
    }

    fn without(&self, other: &Self) -> Self {
        let delivery = if other.delivery.is_zero() { self.delivery } else { Money::default() };
        Self { lines: self.reduced(|item| other.units(item)), delivery }
    }
}

/// The parties of a document at the time of its issue.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Letterhead {
    /// The shop's name, address and tax number, with line breaks.
    pub seller: String,
    /// The instructions for the payment.
    pub bank: String,
    /// The currency sign.
    pub currency: String,
    /// The encrypted address of the customer. It outlives the customer's other data. `None` if those were erased before.
    pub address: Option<CustomerId>,
}

/// An invoice or a credit note. It never changes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Document {
    /// The series of its number. One actor writes it, for one year.
    pub series: String,
    /// Its position in the series, from 1, without gaps.
    #[serde(deserialize_with = "range::count")]
    pub serial: u64,
    /// Its position among the documents of the order: 0 for the invoice, then the credit notes.
    pub index: usize,
    /// The books and the delivery that it charges or credits.
    pub charges: Charges,
    /// The parties.
    pub letterhead: Letterhead,
}

impl Document {
    /// The number, such as `A3F9C1-2026-000123`.
    pub fn number(&self) -> String {
        format!("{}-{:06}", self.series, self.serial)
    }

    /// Whether it is the invoice; otherwise it is a credit note.
    pub const fn is_invoice(&self) -> bool {
        self.index == 0
    }
}

impl Order {
    /// The VAT rate of all amounts.
    pub fn vat(&self) -> Option<VatRate> {
        self.terms.as_ref()?.vat
    }

    /// The open lines and the delivery.
    pub fn ordered(&self) -> Charges {
        let delivery = self.terms.as_ref().map(|terms| terms.delivery).unwrap_or_default();
        Charges { lines: self.open_lines().copied().collect(), delivery }
    }

    /// The charges after cancellations and credited returns. The delivery is charged as long as one book is.
    pub fn payable(&self) -> Charges {
        let ordered = self.ordered();
        let lines = ordered
            .reduced(|item| self.returns(item).filter(|one| one.is_credited).map(|one| one.quantity.units()).sum());
        if lines.is_empty() || self.fulfilment() == Fulfilment::Cancelled {
            return Charges::default();
        }
        Charges { lines, ..ordered }
    }

    /// The cents that the customer still has to pay.
    pub fn payment_due_cents(&self) -> u64 {
        if self.payment().is_some() { 0 } else { self.payable().total_cents() }
    }

    /// The cents that the shop has to pay back.
    pub fn refund_due_cents(&self) -> u64 {
        let paid = self.payment().map_or(0, |(_, cents)| cents);
        paid.saturating_sub(self.refunded_cents()).saturating_sub(self.payable().total_cents())
    }

    /// All documents, also void ones, each with its time in Unix milliseconds.
    pub fn documents(&self) -> impl Iterator<Item = (u64, &Document)> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Issued(document) => Some((event.at_ms, &**document)),
            _ => None,
        })
    }

    /// The valid document at this position. If disconnected replicas issued one each, the later one is void.
    pub fn valid_document(&self, index: usize) -> Option<&Document> {
        self.documents().map(|(_, document)| document).find(|document| document.index == index)
    }

    /// The VAT in a `part` that is taken off `whole`, in cents. The taxes of all parts add up to that of the whole.
    pub fn tax_in_part(&self, part: u64, whole: u64) -> u64 {
        self.vat().map_or(0, |rate| rate.within(whole.max(part)) - rate.within(whole.saturating_sub(part)))
    }

    /// The VAT of a document, in cents.
    pub fn tax_of(&self, document: &Document) -> u64 {
        let earlier = (0..document.index).map_while(|index| Some(self.valid_document(index)?.charges.total_cents()));
        self.tax_in_part(document.charges.total_cents(), earlier.reduce(u64::saturating_sub).unwrap_or(0))
    }

    /// The document that replaces this one, if it is void.
    pub fn replacement_of(&self, document: &Document) -> Option<&Document> {
        self.valid_document(document.index).filter(|valid| *valid != document)
    }

    fn needs_invoice(&self) -> bool {
        matches!(self.fulfilment(), Fulfilment::Packed | Fulfilment::Shipped) || self.payment().is_some()
    }

    /// The position and the charges of the next document, if one is due.
    ///
    /// An order with a customer gets its invoice when it is packed or paid. A credit note follows when it costs less afterwards.
    /// An outage can delay the invoice, so it ignores returns and a cancellation: those get their credit note.
    pub fn document_due(&self) -> Option<(usize, Charges)> {
        self.terms.as_ref()?;
        let valid: Vec<&Document> = (0..self.events.len()).map_while(|index| self.valid_document(index)).collect();
        let charges = match valid.split_first() {
            Some((invoice, credits)) => {
                let billed = credits.iter().fold(invoice.charges.clone(), |rest, credit| rest.without(&credit.charges));
                billed.without(&self.payable())
            }
            None if self.needs_invoice() => self.ordered(),
            None => return None,
        };
        (!charges.lines.is_empty()).then_some((valid.len(), charges))
    }
}
