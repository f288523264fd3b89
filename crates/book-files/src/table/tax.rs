//! Finds the tax class of a row from the rate or the code that another system has for it.

use super::columns::Columns;
use super::names::mentions;
use crate::source::Row;
use crate::{FiledBook, ReadOptions, values};
use domain::tax::{TaxClass, TaxRate};
use std::collections::{BTreeMap, BTreeSet};
use wire::import::{ColumnSubject, Question};

/// Maximum values that an operator is asked about. A column with more has amounts.
const MAX_VALUES: usize = 12;

pub(super) struct TaxColumns {
    /// Their places and names.
    columns: Vec<(usize, String)>,
    /// Whether the file has a column with the names of our classes.
    has_classes: bool,
    rates: Option<BTreeMap<TaxClass, TaxRate>>,
    answers: BTreeMap<String, TaxClass>,
    /// The value of the last row.
    last: Option<String>,
    unclear: BTreeSet<String>,
    /// Whether some rows may be taxed otherwise than books.
    has_other_goods: bool,
}

fn is_tax_column(name: &str) -> bool {
    let parts = ["mwst", "steuer", "taxrate", "taxcode", "vatrate", "vatcode", "ustsatz"];
    mentions(name, &["tax", "taxes", "taxable", "vat", "gst", "ust", "tva", "iva", "btw"], &parts)
        && !mentions(
            name,
            &["inc", "incl", "inkl", "ex", "excl", "exkl", "ohne"],
            &["price", "preis", "amount", "betrag"],
        )
}

/// Parses `19`, `5,5 %`, and `0.19`, as which workbooks store 19 %. Returns thousandths of a percent.
fn rate(text: &str) -> Option<u32> {
    let number = text.trim_end_matches('%').trim().replace(',', ".");
    let thousandths = number.parse::<TaxRate>().ok()?.thousandths();
    Some(if thousandths < 1000 && !text.ends_with('%') { thousandths * 100 } else { thousandths })
}

impl TaxColumns {
    pub(super) fn new(columns: &Columns, names: &[String], reading: &ReadOptions) -> Self {
        let has_classes = columns.has("tax_class");
        let is_wanted = |(place, name): &(usize, String)| {
            if has_classes {
                columns.places("tax_class").contains(place)
            } else {
                columns.ignored.contains(name) && is_tax_column(name)
            }
        };
        Self {
            columns: names.iter().cloned().enumerate().filter(is_wanted).collect(),
            has_classes,
            rates: reading.tax_rates.clone(),
            answers: reading.answers.tax_classes.clone(),
            last: None,
            unclear: BTreeSet::new(),
            has_other_goods: false,
        }
    }

    /// Whether a column has given all rows so far their class.
    pub(super) fn has_read(&self, name: &str) -> bool {
        self.unclear.is_empty() && self.columns.iter().any(|(_, own)| own == name)
    }

    /// The cells that say something. Square has a column for each tax, `Tax - VAT (19%)`, with `Y` or `N`.
    fn cells<'a>(&'a self, row: &'a Row) -> impl Iterator<Item = &'a str> {
        self.columns.iter().filter_map(|(place, name)| {
            let cell = values::bare(&row.cells[*place]);
            match name.strip_suffix(')').and_then(|name| name.rsplit_once('(')).filter(|(_, text)| rate(text).is_some())
            {
                Some((_, text)) => cell.eq_ignore_ascii_case("y").then_some(text),
                None => (!cell.is_empty()).then_some(cell),
            }
        })
    }

    fn class_with(&self, rate: u32) -> Option<TaxClass> {
        let classes = self.rates.iter().flatten().filter(|(_, own)| own.thousandths() == rate).map(|(class, _)| class);
        classes.min_by_key(|class| (!class.is_books(), **class != TaxClass::STANDARD)).cloned()
    }

    /// Gives a book the class of its row, or remembers that it is unclear.
    pub(super) fn classify(&mut self, book: &mut FiledBook, row: &Row) {
        if self.columns.is_empty() || book.fields.tax_class.is_some() {
            return;
        }
        let value = format!("{:.60}", crate::markup::line(&self.cells(row).collect::<Vec<_>>().join(" / ")));
        if value.is_empty() && (self.has_classes || book.fields.isbn.is_some()) {
            return;
        }
        let rate = rate(&value);
        let by_rate = rate.and_then(|rate| self.class_with(rate));
        book.has_tax_rate = by_rate.is_some();
        book.fields.tax_class = self.answers.get(&value).cloned().or(by_rate);
        self.has_other_goods |= self.last.as_ref().is_some_and(|last| *last != value);
        if book.fields.tax_class.is_none() && self.unclear.len() <= MAX_VALUES {
            let has_rates = self.rates.as_ref().is_none_or(|rates| !rates.is_empty());
            self.has_other_goods |=
                rate.is_some() && has_rates || book.fields.isbn.is_none() && (rate.is_some() || self.has_classes);
            self.unclear.insert(value.clone());
        }
        self.last = Some(value);
    }

    pub(super) fn question(&self) -> Option<Question> {
        let value = self.unclear.last().filter(|_| self.has_other_goods)?.clone();
        let columns = self.columns.iter().map(|(_, name)| name.as_str()).collect::<Vec<_>>().join(" / ");
        Some(if self.unclear.len() > MAX_VALUES {
            Question::DroppedColumn { name: columns, value, subject: ColumnSubject::Tax }
        } else {
            Question::TaxValues { columns, values: self.unclear.iter().cloned().collect() }
        })
    }
}
