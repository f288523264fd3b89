//! Invoices and credit notes: issues them, and prepares their text for the page and the PDF file.
//!
//! `domain::billing` decides their amounts, and an order replica gives them their numbers.

use crate::shop::Shop;
use crate::shop::settings::Setting;
use crate::text::FONT_FILE;
use crate::text::language::Language;
use crate::text::say::Say;
use domain::billing::{Document, Letterhead};
use domain::customer::{CustomerId, Payment};
use domain::event::EventKind;
use domain::order::Order;
use domain::sale::SoldLine;
use domain::{Fulfilment, Problem};
use order_rules::events::EventRequest;
use public_api::customer::Customer;

/// Font sizes and the space between blocks in the PDF file, in points.
const TEXT_SIZE: f32 = 10.0;
const TITLE_SIZE: f32 = 16.0;
const GAP: f32 = 24.0;

/// Issues the document that is due for an order, and returns the order.
pub(crate) async fn issue(shop: &Shop, order: &Order) -> Result<Order, Problem> {
    let (settings, say) = (shop.settings.loaded().await?, Say::of_order(order));
    let mut seller: Vec<String> =
        std::iter::once(settings.name()).chain(settings.address()).map(str::to_owned).collect();
    seller.extend(settings.text(Setting::TaxNumber).lines().map(|number| say.service().tax_number(number)));
    let letterhead = match order.valid_document(0) {
        Some(invoice) => Letterhead { seller: seller.join("\n"), bank: String::new(), ..invoice.letterhead.clone() },
        None => Letterhead {
            seller: seller.join("\n"),
            bank: settings.text(Setting::Bank).to_owned(),
            currency: shop.currency.confirmed()?.to_owned(),
            address: store_address(shop, say, order).await?,
        },
    };
    shop.checkout.orders().record(order.number, EventRequest::Issue(letterhead)).await
}

/// Stores the customer's address a second time, without the data that an invoice does not need.
async fn store_address(shop: &Shop, say: &Say, order: &Order) -> Result<Option<CustomerId>, Problem> {
    let Some(terms) = order.terms.as_ref().filter(|_| !order.has_event(&EventKind::Erased)) else { return Ok(None) };
    let Some(customer) = shop.checkout.load_personal::<Customer>(terms.customer).await? else {
        // An invoice never changes, so it waits for the secret that decrypts its recipient.
        let is_stored = shop.checkout.orders().customer(terms.customer).await?.is_some();
        let detail = "The customer's data can't be decrypted with the shop's secrets, so no invoice is issued.";
        return if is_stored { Err(Problem::definite(503, "unreadable", detail)) } else { Ok(None) };
    };
    let mut lines = say.label(&customer);
    lines.extend(customer.vat_number.map(|number| say.service().tax_number(number.as_str())));
    Ok(Some(shop.checkout.store_personal(&lines.join("\n")).await?))
}

/// Returns `Invoice A3F9C1-2026-000123`.
pub(crate) fn title(say: &Say, document: &Document) -> String {
    if document.is_invoice() {
        say.service().invoice(document.number())
    } else {
        say.service().credit_note(document.number())
    }
}

/// The text of a document, in the language of its order. Its blocks contain line breaks.
pub(crate) struct DocumentText {
    pub(crate) language: Language,
    pub(crate) title: String,
    pub(crate) seller: String,
    pub(crate) buyer: String,
    /// The date, and references to the order and to other documents.
    pub(crate) facts: String,
    pub(crate) columns: [&'static str; 4],
    pub(crate) rows: Vec<[String; 4]>,
    pub(crate) sums: Vec<(String, String)>,
    /// Remarks about the supply and the payment.
    pub(crate) remarks: String,
}

impl DocumentText {
    /// Loads the document with this number.
    pub(crate) async fn load(shop: &Shop, order: &Order, number: &str) -> Result<Self, Problem> {
        let none = || Problem::definite(404, "no-such-document", "This order has no document with this number.");
        let (at_ms, document) = order.documents().find(|(_, document)| document.number() == number).ok_or_else(none)?;
        let buyer = match document.letterhead.address {
            Some(id) => shop.checkout.load_personal(id).await?,
            None => None,
        };
        Ok(Self::new(order, document, at_ms, buyer.unwrap_or_default()))
    }

    fn new(order: &Order, document: &Document, at_ms: u64, buyer: String) -> Self {
        let (say, Document { charges, letterhead, .. }) = (Say::of_order(order), document);
        let (text, sign) = (say.service(), if document.is_invoice() { "" } else { "-" });
        let amount = |cents| format!("{sign}{}", say.money(cents, &letterhead.currency));
        let row = |line: &SoldLine| {
            let isbn = order.sold_book(line.item).and_then(|book| book.isbn).map(|isbn| format!(", ISBN {isbn}"));
            let (book, units) = (say.sold_title(order, line.item) + &isbn.unwrap_or_default(), line.quantity.units());
            [book, units.to_string(), amount(line.cost.cents().into()), amount(line.cost.times(units))]
        };
        let delivery = (!charges.delivery.is_zero()).then(|| {
            [say.orders.delivery.into(), String::new(), String::new(), amount(charges.delivery.cents().into())]
        });
        let (total, tax) = (charges.total_cents(), order.tax_of(document));
        let taxes = order
            .vat()
            .into_iter()
            .flat_map(|rate| [(text.net().into(), amount(total - tax)), (text.vat(say.percent(rate)), amount(tax))]);
        let mut facts = vec![text.date(say.day(at_ms)), say.order_name(order)];
        facts.extend(
            order.valid_document(0).filter(|_| !document.is_invoice()).map(|invoice| text.corrects(invoice.number())),
        );
        facts.extend(order.replacement_of(document).map(|valid| text.void(valid.number())));
        Self {
            language: say.language,
            title: title(say, document),
            seller: letterhead.seller.clone(),
            buyer,
            facts: facts.join("\n"),
            columns: [say.orders.book, say.around.copies, text.price(), say.orders.sum],
            rows: charges.lines.iter().map(row).chain(delivery).collect(),
            sums: taxes.chain([(say.orders.total.into(), amount(total))]).collect(),
            remarks: if document.is_invoice() { invoice_remarks(say, order, letterhead, at_ms) } else { String::new() },
        }
    }

    /// Returns the PDF file.
    pub(crate) fn to_pdf(&self) -> Vec<u8> {
        let mut sheets = pdf::Sheets::new(FONT_FILE).expect("the font is part of the program");
        for block in [&self.seller, &self.buyer] {
            sheets.row(TEXT_SIZE, block, &[]);
            sheets.skip(GAP);
        }
        sheets.row(TITLE_SIZE, &self.title, &[]);
        sheets.row(TEXT_SIZE, &self.facts, &[]);
        sheets.skip(GAP);
        sheets.row(TEXT_SIZE, self.columns[0], &self.columns[1..]);
        sheets.rule();
        for [book, copies, price, amount] in &self.rows {
            sheets.row(TEXT_SIZE, book, &[copies, price, amount]);
        }
        sheets.rule();
        for (name, amount) in &self.sums {
            sheets.row(TEXT_SIZE, name, &[amount]);
        }
        sheets.skip(GAP);
        sheets.row(TEXT_SIZE, &self.remarks, &[]);
        sheets.finish(&self.title, self.language.tag())
    }
}

/// Uses only what happened before `issued_ms`, so that the invoice stays the same.
fn invoice_remarks(say: &Say, order: &Order, letterhead: &Letterhead, issued_ms: u64) -> String {
    let was_packed = order.advances.iter().any(|step| step.to == Fulfilment::Packed && step.at_ms <= issued_ms);
    let payment = match order.payment().filter(|(paid_ms, _)| *paid_ms <= issued_ms) {
        Some(_) if !was_packed => return say.service().supplied_later().into(),
        Some((_, cents)) => say.service().paid(say.money(cents, &letterhead.currency)),
        None if order.terms.as_ref().is_some_and(|terms| terms.payment == Payment::Invoice) => letterhead.bank.clone(),
        None => say.orders.payment.0.into(),
    };
    format!("{}\n{payment}", say.service().supplied())
}
