//! Reads and writes files of books, CSV, Excel and ONIX, book by book. Each error names its position.
//!
//! `source` opens a file, `table` and `onix` read its books, and `values` their fields. This module knows nothing of a running
//! shop; `cli` and `imports` use the books.

mod bounded;
mod entities;
mod gaps;
pub(crate) mod generated;
mod known;
mod markup;
mod onix;
mod source;
mod table;
mod values;
mod written;

pub(crate) use gaps::Gaps;
pub(crate) use known::Repeated;
pub(crate) use source::encoding;
pub(crate) use table::{Exported, Mapping, Spreadsheet};
use values::optional;
pub(crate) use written::{Target, Writer};

use domain::money::currency_code;
use domain::{ItemId, ItemState, Money, Published};
use encoding_rs::Encoding;
use known::{Known, Occurrence};
use source::{Content, Source};
use std::fmt;
use std::io::BufRead;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, LazyLock};
use stock::Fields;
use table::{Opened, Table};
use wire::import::FileColumn;

/// A book in a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FiledBook {
    /// Its position in the file.
    pub(crate) at: At,
    /// The id, if the file names one. A book without an id has an ISBN or a number of the shop's own.
    pub(crate) id: Option<ItemId>,
    pub(crate) fields: Fields,
    /// The number of units, if the file names it.
    pub(crate) units: Option<u64>,
    /// The source of its cover: an address, or the name of another file.
    pub(crate) cover: Option<String>,
    /// Whether the supplier has deleted its record of the book.
    pub(crate) withdrawn: bool,
}

impl FiledBook {
    /// A book of the shop, as an export has it.
    pub(crate) fn of(state: &ItemState) -> Self {
        let text = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        let fields = Fields {
            title: text(&state.title.value),
            authors: text(&state.authors.value),
            year: state.year.value,
            language: text(&state.language.value),
            topic: text(&state.topic.value),
            cost: Some(state.cost.value),
            isbn: state.isbn.value,
            publisher: text(&state.publisher.value),
            published: state.published.value,
            format: state.format.value,
            description: text(&state.description.value),
            sku: text(&state.sku.value),
            cover: None,
        };
        Self { id: Some(state.id), fields, units: Some(state.count()), ..Self::default() }
    }

    /// Whether the shop can add this book if it does not have it.
    pub(crate) fn is_complete(&self) -> bool {
        self.fields.title.is_some() && self.fields.cost.is_some()
    }
}

/// Maximum length of a cover's source.
const MAX_PLACE: usize = 2000;

/// A position in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum At {
    /// A line, from 1; 0 for the file as a whole.
    Line(u64),
    /// A record, from 1, with its reference in the file; empty if it has none.
    Record(u64, String),
}

impl Default for At {
    fn default() -> Self {
        Self::Line(0)
    }
}

/// An error in a file, a book or a field, or a message about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct BadRow {
    pub(crate) at: At,
    /// The field with the error: `column 7 (price)`, `ISBN`.
    pub(crate) field: Option<String>,
    pub(crate) why: String,
    /// Whether the rest of the file can't be read.
    pub(crate) ends_file: bool,
}

impl BadRow {
    fn at(at: At, why: impl Into<String>) -> Self {
        Self { at, why: why.into(), ..Self::default() }
    }

    /// An error of the whole file.
    fn of_file(why: impl Into<String>) -> Self {
        Self { ends_file: true, ..Self::at(At::default(), why) }
    }
}

impl fmt::Display for At {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line(line) => write!(to, "line {line}"),
            Self::Record(number, name) if name.is_empty() => write!(to, "record {number}"),
            Self::Record(number, name) => write!(to, "record {number} ({name})"),
        }
    }
}

impl fmt::Display for BadRow {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.at == At::default() {
            return to.write_str(&self.why);
        }
        self.at.fmt(to)?;
        if let Some(field) = &self.field {
            write!(to, ", {field}")?;
        }
        write!(to, ": {}", self.why)
    }
}

/// The options for reading a file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reading {
    /// The file's own names of columns.
    pub(crate) mapping: Mapping,
    /// The encoding of a text; by default it is detected.
    pub(crate) encoding: Option<&'static Encoding>,
    /// Whether the table has the fields of a form. Its texts stay as they were typed.
    pub(crate) is_typed: bool,
    /// The price of new books in a table without prices.
    pub(crate) price: Option<Money>,
    /// The currency of the prices to import, as an ISO 4217 code; by default the shop's. Only ONIX files can have several.
    pub(crate) currency: Option<String>,
    /// The sign or code of the shop's currency, if it is not the default.
    pub(crate) shop_currency: Option<String>,
    /// The country of the shop, as an ISO 3166 code, by which an ONIX file has different prices; by default `SHOP_COUNTRY`.
    pub(crate) country: Option<String>,
    /// The day on which prices of an ONIX file must be valid.
    pub(crate) today: Option<Published>,
    /// Whether to use the stock on hand in an ONIX file as the shop's own units. This is not the default, because it is the
    /// suppliers' stock. The units of a table are always the shop's.
    pub(crate) with_stock: bool,
}

enum Format {
    Table(Box<Table>),
    Onix(Box<onix::Records>),
}

/// Iterates over the books of a file. Only their numbers stay in memory.
pub(crate) struct Books {
    format: Format,
    known: Known,
    gaps: Gaps,
    /// The fields of the last book that were omitted or changed.
    lost: Vec<BadRow>,
    left_out: LeftOut,
    read: Arc<AtomicU64>,
}

/// Rows and records that are valid, but bring no book.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LeftOut {
    pub(crate) number: u64,
    /// The first ones.
    pub(crate) first: Vec<BadRow>,
}

impl LeftOut {
    /// Maximum rows that are kept.
    const MAX: usize = 50;

    fn add(&mut self, row: BadRow) {
        self.number += 1;
        if self.first.len() < Self::MAX {
            self.first.push(row);
        }
    }
}

/// Opens a file of books: CSV, Excel or ONIX, also packed.
///
/// # Errors
/// The path and the reason if the file can't be read or has another format.
pub(crate) fn open(path: &Path, reading: &Reading) -> Result<Books, String> {
    let books = Source::from_path(path).and_then(|source| Books::new(source, reading).map_err(|bad| bad.to_string()));
    books.map_err(|reason| format!("{}: {reason}", path.display()))
}

/// The columns of a table; `None` if the file is not a table.
pub(crate) fn columns(path: &Path, reading: &Reading) -> Option<Vec<FileColumn>> {
    Some(open_table(&Source::from_path(path).ok()?, reading)?.columns())
}

/// Opens a table for a pass of its own.
fn open_table(source: &Source, reading: &Reading) -> Option<Opened> {
    match source.open(reading.encoding, &Arc::default()).ok()? {
        Content::Text(mut text) => (!is_xml(&mut text).ok()?).then(|| Opened::text(text, &reading.mapping).ok())?,
        Content::Workbook(workbook) => Opened::workbook(workbook, &reading.mapping).ok(),
    }
}

fn is_xml(text: &mut impl BufRead) -> Result<bool, BadRow> {
    let start = text.fill_buf().map_err(|error| BadRow::of_file(error.to_string()))?;
    Ok(start.trim_ascii_start().starts_with(b"<"))
}

impl Books {
    /// Opens a file that is in memory.
    ///
    /// # Errors
    /// [`BadRow`] if it can't be read, or if the columns of a table are unclear.
    pub(crate) fn read(bytes: &[u8], reading: &Reading) -> Result<Self, BadRow> {
        Self::new(Source::Memory(bytes.into()), reading)
    }

    /// Detects the format of a file, and reads its header.
    fn new(source: Source, reading: &Reading) -> Result<Self, BadRow> {
        let read = Arc::default();
        let opened = match source.open(reading.encoding, &read).map_err(BadRow::of_file)? {
            Content::Text(mut text) => {
                if is_xml(&mut text)? {
                    let records = Box::new(onix::Records::new(text, reading));
                    return Ok(Self::from_format(Format::Onix(records), Gaps::default(), read));
                }
                Opened::text(text, &reading.mapping)?
            }
            Content::Workbook(workbook) => Opened::workbook(workbook, &reading.mapping)?,
        };
        let options = reading.clone();
        let date_order = move || open_table(&source, &options)?.date_order(&options.mapping);
        let table = Table::new(opened, reading, LazyLock::new(Box::new(date_order)))?;
        let gaps = Gaps::new(table.column("title"), table.column("price"), reading.price);
        Ok(Self::from_format(Format::Table(Box::new(table)), gaps, read))
    }

    fn from_format(format: Format, gaps: Gaps, read: Arc<AtomicU64>) -> Self {
        Self { format, known: Known::default(), gaps, lost: Vec::new(), left_out: LeftOut::default(), read }
    }

    /// The fields of the last book that were omitted or changed. The book is valid without them.
    pub(crate) fn lost(&self) -> &[BadRow] {
        &self.lost
    }

    /// The rows so far that brought no book.
    pub(crate) fn left_out(&self) -> &LeftOut {
        &self.left_out
    }

    /// What further rows say about the books of earlier ones.
    pub(crate) fn repeated(&self) -> &Repeated {
        self.known.repeated()
    }

    /// Returns the rows so far with an empty title or price.
    pub(crate) fn take_gaps(&mut self) -> Gaps {
        std::mem::take(&mut self.gaps)
    }

    /// Returns notes about the file as a whole, for the summary.
    pub(crate) fn notes(&mut self) -> Vec<String> {
        match &mut self.format {
            Format::Table(table) => table.notes(),
            Format::Onix(records) => records.note().into_iter().collect(),
        }
    }

    /// Whether columns are ignored that an operator could map.
    pub(crate) fn has_unknown_columns(&self) -> bool {
        matches!(&self.format, Format::Table(table) if table.has_unknown_columns())
    }

    /// The number of bytes of the file that were read.
    pub(crate) fn bytes(&self) -> u64 {
        self.read.load(Ordering::Relaxed)
    }

    /// The highest id so far.
    pub(crate) fn highest(&self) -> Option<ItemId> {
        self.known.highest()
    }

    /// Checks that the book is not in an earlier row, and adds its position.
    fn checked(&mut self, book: FiledBook, at: At, lost: Vec<Wrong>) -> Option<Result<FiledBook, BadRow>> {
        let is_table = matches!(self.format, Format::Table(_));
        match self.known.add(&book, &at, is_table) {
            Occurrence::New => {
                self.lost.extend(lost.into_iter().map(|(field, why)| BadRow { field, ..BadRow::at(at.clone(), why) }));
                let book = FiledBook { at, ..book };
                self.gaps.add(&book);
                Some(Ok(book))
            }
            Occurrence::Merged(why) => {
                self.left_out.add(BadRow::at(at, why));
                None
            }
            Occurrence::Bad(name, why) => {
                let field = match &self.format {
                    Format::Table(table) => table.column(name),
                    Format::Onix(_) => Some(name.to_owned()),
                };
                Some(Err(BadRow { field, ..BadRow::at(at, why) }))
            }
        }
    }
}

/// The ISO 4217 code of the shop's currency, if it has one. Selects the prices of a file with several currencies.
fn currency_of_shop(reading: &Reading) -> Option<String> {
    currency_code(reading.shop_currency.as_deref().unwrap_or(wire::currency::DEFAULT_SIGN)).map(str::to_owned)
}

/// The country of the shop, if it is set.
fn country_of_shop() -> Option<String> {
    std::env::var("SHOP_COUNTRY").ok().filter(|country| !country.is_empty())
}

/// Returns the UTC day of a time in Unix milliseconds.
pub(crate) fn day_of(now_ms: u64) -> Option<Published> {
    let day = time::OffsetDateTime::from_unix_timestamp(i64::try_from(now_ms / 1000).ok()?).ok()?.date();
    Published::new(u16::try_from(day.year()).ok()?, day.month().into(), day.day()).ok()
}

/// Checks that a country is an ISO 3166 code, such as DE.
///
/// # Errors
/// The reason.
pub(crate) fn country(text: &str) -> Result<String, String> {
    let is_code = text.len() == 2 && text.bytes().all(|letter| letter.is_ascii_alphabetic());
    if is_code { Ok(text.to_uppercase()) } else { Err("a country has two letters, such as DE or GB".into()) }
}

/// Checks that the shop's country code is valid.
///
/// # Errors
/// The reason.
pub(crate) fn check_settings() -> Result<(), String> {
    country_of_shop().map_or(Ok(()), |code| country(&code).map(drop).map_err(|why| format!("SHOP_COUNTRY: {why}")))
}

impl Iterator for Books {
    type Item = Result<FiledBook, BadRow>;

    fn next(&mut self) -> Option<Self::Item> {
        self.lost.clear();
        loop {
            let (at, found) = match &mut self.format {
                Format::Table(rows) => rows.next()?,
                Format::Onix(records) => records.next()?,
            };
            let bad = |(field, why): Wrong| BadRow { field, ..BadRow::at(at.clone(), why) };
            match found {
                Found::Book(book, lost) => {
                    if let Some(book) = self.checked(*book, at, lost) {
                        return Some(book);
                    }
                }
                Found::LeftOut(wrong) => self.left_out.add(bad(wrong)),
                Found::Bad(wrong) => return Some(Err(bad(wrong))),
                Found::Broken(why) => return Some(Err(BadRow { ends_file: true, ..bad((None, why)) })),
            }
        }
    }
}

/// The field with the error, if it is in one, and the reason.
type Wrong = (Option<String>, String);

/// The content of a row or record.
enum Found {
    /// A book, with its omitted fields.
    Book(Box<FiledBook>, Vec<Wrong>),
    /// A valid record that brings no book, such as one without a price yet.
    LeftOut(Wrong),
    Bad(Wrong),
    /// The rest of the file can't be read.
    Broken(String),
}

#[cfg(test)]
mod tests;
