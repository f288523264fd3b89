//! What a document says about the invoice that it corrects, and about credited amounts.

use super::Wording;
use domain::ItemId;
use domain::billing::DocumentKind;
use domain::billing::content::Row;
use domain::tax::Taxes;

impl Wording<'_> {
    /// The sentence that names the earlier invoice; `None` in the first one.
    pub(super) fn reference(&self) -> Option<String> {
        let texts = self.texts();
        let invoice = self.order.invoice()?;
        let (at_ms, _) = self.order.documents().find(|(_, document)| *document == invoice)?;
        let day = texts.day(invoice.day_of_issue(at_ms));
        Some(match self.due.kind {
            DocumentKind::CreditNote => texts.documents().corrects(invoice.number(), day),
            DocumentKind::Reversal if self.due.index > invoice.index + 1 => {
                texts.corrections().reverses_all(invoice.number(), day)
            }
            DocumentKind::Reversal => texts.corrections().reverses(invoice.number(), day),
            DocumentKind::Invoice => texts.corrections().replaces(invoice.number(), day),
        })
    }

    pub(super) fn price_rows(&self, taxes: &Taxes) -> Vec<Row> {
        let texts = self.texts();
        let row = |&(item, cents): &(ItemId, i64)| {
            let title = texts.sold_title(self.order, item);
            let (label, detail) = if cents < 0 {
                (texts.corrections().discount(title), self.credit_reason(Some(item)))
            } else {
                (texts.corrections().discount_ends(title), "")
            };
            Row {
                item: label,
                detail: detail.into(),
                figures: [String::new(), String::new(), self.rate(taxes.tax(item)), self.money(cents)],
            }
        };
        self.due.price_changes.iter().map(row).collect()
    }

    /// Why a credit note changes the price of the delivery.
    pub(super) fn delivery_detail(&self) -> &'static str {
        match (self.due.kind, self.due.lines.is_empty(), self.due.amounts.delivery() > 0) {
            (DocumentKind::CreditNote, false, true) => self.texts().documents().dearer_delivery(),
            (DocumentKind::CreditNote, true, true) => self.texts().corrections().credit_undone(),
            (DocumentKind::CreditNote, true, false) => self.credit_reason(None),
            _ => "",
        }
    }

    fn credit_reason(&self, item: Option<ItemId>) -> &'static str {
        let last = self
            .order
            .credits()
            .into_iter()
            .rfind(|credit| credit.item == item && !self.order.is_credit_undone(*credit));
        last.map_or("", |credit| self.texts().credit_reason(credit.reason))
    }
}
