//! Writes books as CSV files that spreadsheets open right, and that an import takes back unchanged.

use super::columns::COLUMNS;
use crate::{FiledBook, values};
use domain::{ItemState, Money};
use std::io::{self, Write};

#[derive(Clone, Copy, Debug)]
pub struct ExportOptions {
    /// Whether to write the number of units.
    pub units: bool,
    /// Whether to write semicolons between columns, and decimal commas.
    pub semicolons: bool,
}

/// Writes the rows of an export.
pub struct ExportWriter<W: Write> {
    to: csv::Writer<W>,
    columns: Vec<&'static str>,
    form: ExportOptions,
}

impl<W: Write> ExportWriter<W> {
    /// Writes the header.
    pub fn begin(mut to: W, form: ExportOptions) -> io::Result<Self> {
        // Excel reads UTF-8 only with this mark.
        to.write_all("\u{feff}".as_bytes())?;
        let delimiter = if form.semicolons { b';' } else { b',' };
        let mut to = csv::WriterBuilder::new().delimiter(delimiter).terminator(csv::Terminator::CRLF).from_writer(to);
        let columns: Vec<_> = COLUMNS.into_iter().filter(|column| form.units || *column != "units").collect();
        to.write_record(&columns)?;
        Ok(Self { to, columns, form })
    }

    /// Writes the row of a book with this number of units.
    pub fn write(&mut self, state: &ItemState, units: u64) -> io::Result<()> {
        let book = FiledBook { units: Some(units), ..FiledBook::from_state(state) };
        let cells = self.columns.iter().map(|column| match *column {
            "price" if self.form.semicolons => cell(&book, column).replace('.', ","),
            // A spreadsheet would shorten a number of 13 digits to 9.78E+12, also in the file that it saves.
            "isbn" => book
                .fields
                .isbn
                .map(|isbn| isbn.to_string())
                .map(|isbn| format!("{}-{}", &isbn[..3], &isbn[3..]))
                .unwrap_or_default(),
            column => cell(&book, column),
        });
        Ok(self.to.write_record(cells)?)
    }

    /// Completes the file.
    pub fn end(mut self) -> io::Result<()> {
        self.to.flush()
    }
}

pub(crate) fn cell(book: &FiledBook, column: &str) -> String {
    fn any<T: ToString>(value: Option<T>) -> String {
        value.map(|value| value.to_string()).unwrap_or_default()
    }
    let text = |text: &Option<String>| values::guarded(text.as_deref().unwrap_or_default());
    let fields = &book.fields;
    match column {
        "id" => any(book.id),
        "title" => text(&fields.title),
        "authors" => text(&fields.authors),
        "year" => any(fields.year),
        "language" => text(&fields.language),
        "topic" => text(&fields.topic),
        "price" => fields.cost.map(price).unwrap_or_default(),
        "units" => any(book.units),
        "isbn" => any(fields.isbn),
        "publisher" => text(&fields.publisher),
        "published" => any(fields.published),
        "format" => any(fields.format),
        "description" => text(&fields.description),
        "sku" => text(&fields.sku),
        "tax_class" => any(fields.tax_class.as_ref()),
        "shelf" => text(&fields.shelf),
        _ => String::new(),
    }
}

/// Formats a price, without the cents if they are 0.
fn price(price: Money) -> String {
    let cents = price.cents();
    if cents.is_multiple_of(100) { (cents / 100).to_string() } else { price.to_string() }
}
