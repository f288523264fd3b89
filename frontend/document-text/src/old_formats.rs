//! The wording of documents that were issued in format 2, which stores none.
//!
//! Do not change what this module writes: these documents have been sent. That is why it has its own words and formats, and uses
//! nothing of the crate `text`. Days are in UTC.

use domain::Fulfilment;
use domain::billing::Document;
use domain::calendar::Zone;
use domain::event::EventKind;
use domain::order::Order;
use domain::sale::SoldLine;
use pdf::{Align, Color, Drawing, Fonts, Metadata, MissingCharacters, Style, Typeface, Typesetter};
use settings::payment_method;

const WITHOUT_DECIMALS: [&str; 19] = [
    "¥", "₩", "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI", "VND", "VUV", "XAF",
    "XOF", "XPF",
];
const ENGLISH_MONTHS: &str = "January February March April May June July August September October November December";
const GERMAN_MONTHS: &str = "Januar Februar März April Mai Juni Juli August September Oktober November Dezember";

/// The measures of the PDF file, in millimetres.
const PAGE_SIZE: (f32, f32) = (210.0, 297.0);
const MARGIN: f32 = 22.0;
const WIDTH: f32 = PAGE_SIZE.0 - 2.0 * MARGIN;
const COLUMN_WIDTH: f32 = 28.0;
const GAP: f32 = 8.5;
const TEXT: Style = Style { typeface: Typeface::Serif, size: 10.0, color: Color(0, 0, 0) };

#[derive(Clone, Copy)]
enum Language {
    English,
    German,
}

impl Language {
    const fn pick(self, english: &'static str, german: &'static str) -> &'static str {
        match self {
            Self::English => english,
            Self::German => german,
        }
    }

    fn money(self, cents: u64, currency: &str) -> String {
        let mut whole = (cents / 100).to_string();
        for position in (1..whole.len()).rev().skip(2).step_by(3) {
            whole.insert_str(position, self.pick(",", "."));
        }
        let hundredths = cents % 100;
        if hundredths == 0 && WITHOUT_DECIMALS.contains(&currency) {
            return format!("{whole}\u{a0}{currency}");
        }
        format!("{whole}{}{hundredths:02}\u{a0}{currency}", self.pick(".", ","))
    }

    fn day(self, ms: u64) -> String {
        let day = Zone::UTC.day(ms);
        let mut months = self.pick(ENGLISH_MONTHS, GERMAN_MONTHS).split(' ');
        let month = months.nth(usize::from(day.month().unsigned_abs()) - 1).unwrap_or_default();
        format!("{}{} {month} {}", day.day(), self.pick("", "."), day.year())
    }
}

/// The text of a document of format 2. Its blocks contain line breaks.
#[derive(Clone, Debug)]
pub struct PlainDocument {
    /// The language of the order, as a tag.
    pub language: &'static str,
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

impl PlainDocument {
    /// Returns the text of a document that was issued at `at_ms` to the address `buyer`.
    pub(super) fn new(order: &Order, document: &Document, at_ms: u64, buyer: String) -> Self {
        let is_german = order.terms.as_ref().is_some_and(|terms| terms.language == "de");
        let language = if is_german { Language::German } else { Language::English };
        let Document { charges, letterhead, .. } = document;
        let sign = if document.is_invoice() { "" } else { "-" };
        let amount = |cents| format!("{sign}{}", language.money(cents, &letterhead.currency));
        let row = |line: &SoldLine| {
            let units = line.quantity.units();
            let price = amount(line.cost.cents().into());
            [book(language, order, line), units.to_string(), price, amount(line.cost.times(units))]
        };
        let delivery = (!charges.delivery.is_zero()).then(|| {
            let label = language.pick("Delivery", "Lieferung");
            [label.into(), String::new(), String::new(), amount(charges.delivery.cents().into())]
        });

        let amounts = order.document_amounts(document);
        let mut sums = Vec::new();
        if let Some(tax) = amounts.rates.first().and_then(|rate| rate.tax) {
            let rate = tax.rate.to_string().replace('.', language.pick(".", ","));
            let label = format!("{} {rate} %", language.pick("VAT", "USt."));
            sums.push((language.pick("Net", "Netto").into(), amount(amounts.net().unsigned_abs())));
            sums.push((label, amount(amounts.tax_cents().unsigned_abs())));
        }
        sums.push((language.pick("Total", "Summe").into(), amount(amounts.total_cents())));

        let (kind, remarks) = if document.is_invoice() {
            (language.pick("Invoice", "Rechnung"), invoice_remarks(language, order, document, at_ms))
        } else {
            (language.pick("Credit note", "Rechnungskorrektur"), String::new())
        };
        Self {
            language: language.pick("en", "de"),
            title: format!("{kind} {}", document.number()),
            seller: letterhead.seller.clone(),
            buyer,
            facts: facts(language, order, document, at_ms),
            columns: [("Book", "Buch"), ("Copies", "Exemplare"), ("Price", "Preis"), ("Amount", "Betrag")]
                .map(|(english, german)| language.pick(english, german)),
            rows: charges.lines.iter().map(row).chain(delivery).collect(),
            sums,
            remarks,
        }
    }

    pub(super) fn write_pdf(&self, fonts: &Fonts) -> Result<Vec<u8>, MissingCharacters> {
        let mut flow = Flow { typesetter: Typesetter::new(fonts), pages: Vec::new() };
        for block in [&self.seller, &self.buyer] {
            flow.block(block, GAP);
        }
        flow.row(Style { size: 16.0, ..TEXT }, &self.title, &[]);
        flow.block(&self.facts, GAP);
        flow.row(TEXT, self.columns[0], &self.columns[1..]);
        flow.rule();
        for [book, copies, price, amount] in &self.rows {
            flow.row(TEXT, book, &[copies, price, amount]);
        }
        flow.rule();
        for (name, amount) in &self.sums {
            flow.row(TEXT, name, &[amount]);
        }
        flow.page(0.0).pad(GAP);
        flow.block(&self.remarks, 0.0);
        flow.typesetter
            .write(&flow.pages, Metadata { title: &self.title, language: self.language, page_size: PAGE_SIZE })
    }
}

fn book(language: Language, order: &Order, line: &SoldLine) -> String {
    match order.sold_book(line.item).map(|book| (&book.title, book.isbn)) {
        Some((title, Some(isbn))) => format!("{title}, ISBN {isbn}"),
        Some((title, None)) => title.clone(),
        None => format!("{} {}", language.pick("Book no.", "Buch Nr."), line.item),
    }
}

fn facts(language: Language, order: &Order, document: &Document, at_ms: u64) -> String {
    let mut facts = vec![
        format!("{}: {}", language.pick("Date", "Datum"), language.day(at_ms)),
        format!("{} {}", language.pick("Order", "Bestellung"), order.number.short()),
    ];
    if let Some(invoice) = order.valid_document(0).filter(|_| !document.is_invoice()) {
        facts.push(format!("{} {}", language.pick("Corrects invoice", "Korrigiert Rechnung"), invoice.number()));
    }
    if let Some(valid) = order.replacement_of(document) {
        facts.push(format!("{} {}", language.pick("Void: replaced by", "Ungültig: ersetzt durch"), valid.number()));
    }
    facts.join("\n")
}

/// Uses only what happened before `issued_ms`, so that the invoice stays the same.
fn invoice_remarks(language: Language, order: &Order, invoice: &Document, issued_ms: u64) -> String {
    let was_packed = order.advances.iter().any(|step| step.to == Fulfilment::Packed && step.at_ms <= issued_ms);
    let paid_cents = order.events.iter().find_map(|event| match event.kind {
        EventKind::Paid(cents) if event.at_ms <= issued_ms => Some(cents),
        _ => None,
    });
    let is_transferred = order.terms.as_ref().is_some_and(|terms| payment_method::asks_for_transfer(terms.payment));
    let payment = match paid_cents {
        Some(_) if !was_packed => {
            return language.pick("Paid in advance of the supply.", "Vor der Lieferung bezahlt.").into();
        }
        Some(cents) => {
            format!("{}: {}.", language.pick("Paid", "Bezahlt"), language.money(cents, &invoice.letterhead.currency))
        }
        None if is_transferred => invoice.letterhead.bank.clone(),
        None => language.pick("You pay when you get them.", "Sie zahlen, wenn Sie sie bekommen.").into(),
    };
    let supply = language
        .pick("The date of supply is the date of this invoice.", "Das Lieferdatum entspricht dem Rechnungsdatum.");
    format!("{supply}\n{payment}")
}

/// Pages that are filled from top to bottom.
struct Flow<'f> {
    typesetter: Typesetter<'f>,
    pages: Vec<Drawing>,
}

impl Flow<'_> {
    /// Returns the page that has room for this height.
    fn page(&mut self, height: f32) -> &mut Drawing {
        if self.pages.last().is_none_or(|page| page.height() + height > PAGE_SIZE.1 - MARGIN) {
            let mut page = Drawing::default();
            page.pad(MARGIN);
            self.pages.push(page);
        }
        self.pages.last_mut().expect("there is one")
    }

    /// Adds a text, with right-aligned `numbers` beside its first line.
    fn row(&mut self, style: Style, text: &str, numbers: &[&str]) {
        let mut x = numbers.iter().fold(WIDTH, |x, _| x - COLUMN_WIDTH);
        let mut row = Drawing::default();
        row.pad(style.line_height());
        row.text(self.typesetter.set(text, style, x), Align::Left, 0.0, 0.0);
        for number in numbers {
            x += COLUMN_WIDTH;
            row.text(self.typesetter.set(number, style, WIDTH), Align::Right, x, 0.0);
        }
        let page = self.page(row.height());
        page.place(row, MARGIN, page.height());
    }

    fn block(&mut self, text: &str, gap: f32) {
        for line in text.lines() {
            self.row(TEXT, line, &[]);
        }
        self.page(0.0).pad(gap);
    }

    fn rule(&mut self) {
        let page = self.page(2.0);
        page.rectangle(MARGIN, page.height() + 1.0, WIDTH, 0.2, TEXT.color);
        page.pad(1.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn money_and_days_keep_their_format() {
        let both = |format: &dyn Fn(Language) -> String| [Language::English, Language::German].map(format);
        assert_eq!(both(&|language| language.money(1250, "€")), ["12.50\u{a0}€", "12,50\u{a0}€"]);
        assert_eq!(both(&|language| language.money(99_905, "USD")), ["999.05\u{a0}USD", "999,05\u{a0}USD"]);
        assert_eq!(both(&|language| language.money(123_456_700, "JPY")), ["1,234,567\u{a0}JPY", "1.234.567\u{a0}JPY"]);
        assert_eq!(both(&|language| language.money(112_182, "¥")), ["1,121.82\u{a0}¥", "1.121,82\u{a0}¥"]);
        assert_eq!(both(&|language| language.day(1_798_761_540_000)), ["31 December 2026", "31. Dezember 2026"]);
    }
}
