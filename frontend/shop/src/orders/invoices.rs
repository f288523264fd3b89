//! Issues invoices and credit notes.
//!
//! An invoice is due when its order is packed or paid. `order_rules::tasks` derives that task, and `outbox.rs` does it.
//! `domain::billing` decides the amounts, and an order replica gives the number. `order_mails.rs` mails the invoice.

use super::OrderService;
use super::document_text::DocumentText;
use crate::settings::{Setting, ShopSettings};
use domain::billing::{DocumentDraft, Letterhead};
use domain::customer::CustomerId;
use domain::event::EventKind;
use domain::order::Order;
use domain::{Problem, ProblemKind};
use order_rules::events::EventRequest;
use public_api::customer::Customer;
use text::Texts;

#[expect(clippy::missing_errors_doc, reason = "the type describes them")]
impl OrderService {
    /// Returns the text of the invoice or credit note with this number.
    pub async fn document_text(&self, order: &Order, number: &str) -> Result<DocumentText, Problem> {
        let none =
            || Problem::definite(404, ProblemKind::NoSuchDocument, "This order has no document with this number.");
        let (at_ms, document) = order.documents().find(|(_, document)| document.number() == number).ok_or_else(none)?;
        let buyer = match document.letterhead.address {
            Some(id) => self.customers.load(id).await?,
            None => None,
        };
        Ok(DocumentText::new(order, document, at_ms, buyer.unwrap_or_default()))
    }

    /// Issues the document that is due, and returns the order. The first one is the invoice.
    pub(super) async fn issue_document(&self, order: &Order) -> Result<Order, Problem> {
        let order = self.assess(order).await?;
        let Some(due) = order.document_due() else { return Ok(order) };
        let settings = self.settings.loaded().await?;
        let seller = seller(&settings, &order);
        let letterhead = match order.valid_document(0) {
            Some(invoice) => Letterhead { seller, bank: String::new(), ..invoice.letterhead.clone() },
            None => Letterhead {
                seller,
                bank: settings.text(Setting::Bank).to_owned(),
                currency: self.currency.confirmed()?.to_owned(),
                address: self.store_invoice_address(&order).await?,
            },
        };
        let draft = DocumentDraft { due, day: settings.today(), letterhead };
        self.orders.record_event(order.number, EventRequest::Issue(Box::new(draft))).await
    }

    /// Stores the customer's address a second time, without the data that an invoice does not need.
    async fn store_invoice_address(&self, order: &Order) -> Result<Option<CustomerId>, Problem> {
        let Some(id) = order.customer_id().filter(|_| !order.has_event(&EventKind::Erased)) else {
            return Ok(None);
        };
        let Some(customer) = self.customers.load::<Customer>(id).await? else {
            // An invoice never changes, so it waits for the secret that decrypts its recipient.
            let is_stored = self.customers.contains(id).await?;
            let detail = "The customer's data can't be decrypted with the shop's secrets, so no invoice is issued.";
            return if is_stored { Err(Problem::definite(503, ProblemKind::Unreadable, detail)) } else { Ok(None) };
        };
        let texts = Texts::for_order(order);
        let mut lines = texts.address_label(&customer);
        lines.extend(customer.vat_number.map(|number| texts.documents().tax_number(number.as_str())));
        Ok(Some(self.customers.store(&lines.join("\n")).await?))
    }
}

/// Returns the shop's name, address and tax numbers, in the language of the order.
fn seller(settings: &ShopSettings, order: &Order) -> String {
    let texts = Texts::for_order(order);
    let mut lines: Vec<String> =
        std::iter::once(settings.name()).chain(settings.address()).map(str::to_owned).collect();
    lines.extend(settings.text(Setting::TaxNumber).lines().map(|number| texts.documents().tax_number(number)));
    lines.join("\n")
}
