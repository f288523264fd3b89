//! The text of an invoice or a credit note, for its page and its PDF file. This module does no I/O.

use crate::payment;
use domain::Fulfilment;
use domain::billing::{Document, Letterhead};
use domain::order::Order;
use domain::sale::SoldLine;
use text::{FONT_FILE, Language, Texts};

/// Font sizes and the space between blocks in the PDF file, in points.
const TEXT_SIZE: f32 = 10.0;
const TITLE_SIZE: f32 = 16.0;
const GAP: f32 = 24.0;

/// Returns `Invoice A3F9C1-2026-000123`.
pub fn title(texts: Texts, document: &Document) -> String {
    if document.is_invoice() {
        texts.documents().invoice(document.number())
    } else {
        texts.documents().credit_note(document.number())
    }
}

/// The text of a document, in the language of its order. Its blocks contain line breaks.
pub struct DocumentText {
    /// The language of the order.
    pub language: Language,
    /// The kind and the number.
    pub title: String,
    /// The shop's name, address and tax number.
    pub seller: String,
    /// The customer's name and address.
    pub buyer: String,
    /// The date, and references to the order and to other documents.
    pub facts: String,
    /// The headings of the table.
    pub columns: [&'static str; 4],
    /// The book, copies, price and amount of each line.
    pub rows: Vec<[String; 4]>,
    /// The name and the amount of each sum.
    pub sums: Vec<(String, String)>,
    /// Remarks about the supply and the payment.
    pub remarks: String,
}

impl DocumentText {
    /// Returns the text of a document that was issued at `at_ms` to the address `buyer`.
    pub(super) fn new(order: &Order, document: &Document, at_ms: u64, buyer: String) -> Self {
        let (texts, Document { charges, letterhead, .. }) = (Texts::for_order(order), document);
        let sign = if document.is_invoice() { "" } else { "-" };
        let amount = |cents| format!("{sign}{}", texts.money(cents, &letterhead.currency));
        let amounts = order.document_amounts(document);
        let row = |line: &SoldLine| {
            let isbn = order.sold_book(line.item).and_then(|book| book.isbn).map(|isbn| format!(", ISBN {isbn}"));
            let (book, units) = (texts.sold_title(order, line.item) + &isbn.unwrap_or_default(), line.quantity.units());
            [book, units.to_string(), amount(line.cost.cents().into()), amount(line.cost.times(units))]
        };
        let delivery = (amounts.delivery() != 0).then(|| {
            [texts.orders().delivery().into(), String::new(), String::new(), amount(amounts.delivery().unsigned_abs())]
        });
        let total = amounts.total_cents();
        let taxes = amounts.rates.iter().filter_map(|rate| Some((rate.tax?.rate, rate))).flat_map(|(rate, amounts)| {
            [
                (texts.documents().net().into(), amount(amounts.net.unsigned_abs())),
                (texts.documents().vat(texts.percent(rate)), amount(amounts.tax_cents.unsigned_abs())),
            ]
        });
        let mut facts =
            vec![texts.documents().issued_on(texts.day(document.day_of_issue(at_ms))), texts.order_name(order)];
        facts.extend(
            order
                .valid_document(0)
                .filter(|_| !document.is_invoice())
                .map(|invoice| texts.documents().corrects(invoice.number())),
        );
        facts.extend(order.replacement_of(document).map(|valid| texts.documents().void(valid.number())));
        Self {
            language: texts.language,
            title: title(texts, document),
            seller: letterhead.seller.clone(),
            buyer,
            facts: facts.join("\n"),
            columns: [
                texts.orders().book(),
                texts.layout().copies(),
                texts.documents().price(),
                texts.orders().amount(),
            ],
            rows: charges.lines.iter().map(row).chain(delivery).collect(),
            sums: taxes.chain([(texts.orders().total().into(), amount(total))]).collect(),
            remarks: if document.is_invoice() {
                invoice_remarks(texts, order, letterhead, at_ms)
            } else {
                String::new()
            },
        }
    }

    /// Returns the PDF file.
    pub fn to_pdf(&self) -> Vec<u8> {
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
fn invoice_remarks(texts: Texts, order: &Order, letterhead: &Letterhead, issued_ms: u64) -> String {
    let was_packed = order.advances.iter().any(|step| step.to == Fulfilment::Packed && step.at_ms <= issued_ms);
    let payment = match order
        .bookings()
        .first()
        .map(|one| (one.at_ms, one.booking.cents))
        .filter(|(paid_ms, _)| *paid_ms <= issued_ms)
    {
        Some(_) if !was_packed => return texts.documents().paid_in_advance().into(),
        Some((_, cents)) => texts.orders().paid(texts.money(cents, &letterhead.currency)),
        None => {
            let remark = order.terms.as_ref().map(|terms| payment::invoice_remark(terms.payment, texts, letterhead));
            remark.unwrap_or_default()
        }
    };
    format!("{}\n{payment}", texts.documents().supply_date())
}
