//! Reads a table that another system has exported, and that is not a list of books: sales, gift cards, parcels or tax rates.
//!
//! Every such upload takes the same way. [`PlainTable`] finds the header, and the caller says which columns it reads. A [`RowFilter`]
//! then looks at all the others, because one of them may say that a row is void.

mod row_filter;
mod vocabulary;

pub(crate) use row_filter::FilterOptions;
pub use row_filter::{CellValue, ColumnValue, Meaning, RowAnswers, RowFilter, RowQuestion, RowVerdict, Subject};
pub(crate) use vocabulary::{is_negation, truth, words};

use crate::bad_row::io_message;
use crate::source::{Content, Rating, Row, Source, Text};
use crate::table::delimited::Delimited;
use crate::table::header::{DELIMITERS, MAX_ROWS as HEAD_ROWS};
use domain::calendar::Date;
use domain::csv::unguarded;
use domain::fold::folded;
use domain::message::{FileError, Message, Position, WorkbookError};
use std::io::Read as _;
use std::sync::Arc;

/// Maximum megabytes of a text after unpacking.
pub const MAX_TEXT_MEGABYTES: usize = 32;
/// The columns that a table must have, counted from the first.
const REQUIRED_COLUMNS: usize = 2;

/// The names that each column may have, in lower case and without accents, spaces or signs. An earlier name wins over a later one.
/// A name that ends with a star is a beginning.
pub type ColumnNames<const N: usize> = [&'static [&'static str]; N];

/// The cells of a file, before their meaning is known.
#[derive(Debug)]
pub struct PlainTable {
    pub(crate) header: Vec<String>,
    /// The rows below the header that are not blank.
    pub(crate) rows: Vec<Row>,
}

/// A row that counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableRow<const N: usize> {
    /// The number that an editor or a spreadsheet shows for it.
    pub line: u64,
    /// The text in each column; empty if the table lacks that column.
    pub cells: [String; N],
    /// Whether a workbook stores the cell as a number, which keeps only 15 digits.
    pub are_numbers: [bool; N],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TableError {
    Unreadable(Message),
    /// None of the first rows can be the header.
    NoHeader,
    /// It has more than this many rows.
    TooLong(usize),
    /// It has more than [`MAX_TEXT_MEGABYTES`].
    TooLarge,
}

impl PlainTable {
    /// Reads a table whose header has the first two of these columns.
    pub fn with_columns<const N: usize>(
        file: &[u8],
        names: ColumnNames<N>,
        max_rows: usize,
    ) -> Result<Self, TableError> {
        Self::read(file, max_rows, move |row| {
            names.iter().take(REQUIRED_COLUMNS).all(|names| position(row, names).is_some()).then_some((0, 0))
        })
    }

    /// `rate` says how likely a row is the header; `None` if it can't be.
    pub(crate) fn read(
        file: &[u8],
        max_rows: usize,
        rate: impl Fn(&[String]) -> Option<(usize, usize)> + Copy + Send + 'static,
    ) -> Result<Self, TableError> {
        let rows = match Source::Memory(file.into()).open(None, &Arc::default()).map_err(TableError::Unreadable)? {
            Content::Text(text) => {
                let bytes = whole_text(text)?;
                let best_rating = |delimiter: &u8| {
                    let mut rows = Delimited::new(bytes.as_slice(), *delimiter);
                    std::iter::from_fn(|| rows.next().ok().flatten()).take(HEAD_ROWS).map(|row| rate(&row.cells)).max()
                };
                // Reversed, so that the first of equal ones wins.
                let delimiter = DELIMITERS.into_iter().rev().max_by_key(best_rating).unwrap_or(b',');
                let mut rows = Delimited::new(bytes.as_slice(), delimiter);
                let next = || rows.next().map_err(|broken| Message::at(&Position::Line(broken.line), broken.reason));
                filled_rows(next, max_rows)?
            }
            Content::Workbook(mut workbook) => {
                workbook.max_rows = (max_rows + HEAD_ROWS).try_into().ok();
                let has_header = move |rows: &[Row]| rows.iter().any(|row| rate(&row.cells).is_some());
                let rate_sheet =
                    move |rows: &[Row]| if has_header(rows) { Rating::Clear } else { Rating::Unclear(0, 0) };
                let mut sheet = workbook.sheet(HEAD_ROWS, rate_sheet);
                filled_rows(|| sheet.next(), max_rows)?
            }
        };
        let ratings =
            rows.iter().take(HEAD_ROWS).enumerate().filter_map(|(place, row)| Some((place, rate(&row.cells)?)));
        let (place, _) = ratings.rev().max_by_key(|(_, rating)| *rating).ok_or(TableError::NoHeader)?;
        let table = Self { header: names(&rows[place]), rows: rows.into_iter().skip(place + 1).collect() };
        if table.data_rows().count() > max_rows { Err(TableError::TooLong(max_rows)) } else { Ok(table) }
    }

    pub fn is_empty(&self) -> bool {
        self.data_rows().next().is_none()
    }

    /// Whether a row repeats the header, as in files that were pasted together.
    pub(crate) fn is_header(&self, row: &Row) -> bool {
        row.cells.len() == self.header.len() && row.cells.iter().map(|cell| name(cell)).eq(&self.header)
    }

    /// The rows with their places.
    pub(crate) fn data_rows(&self) -> impl Iterator<Item = (usize, &Row)> {
        self.rows.iter().enumerate().filter(|(_, row)| !self.is_header(row))
    }

    pub(crate) fn column(&self, place: usize) -> impl Iterator<Item = String> {
        self.data_rows().filter_map(move |(_, row)| row.cells.get(place)).map(|cell| plain(cell))
    }

    /// The place of each of these columns.
    pub fn places<const N: usize>(&self, names: ColumnNames<N>) -> [Option<usize>; N] {
        names.map(|names| position(&self.header, names))
    }

    /// Looks at the columns that are not read.
    pub fn row_filter(&self, subject: Subject, places: &[Option<usize>], today: Date) -> RowFilter {
        RowFilter::new(self, &FilterOptions::new(subject, places.iter().flatten().copied().collect(), today))
    }

    /// Returns these columns of the rows that count.
    pub fn rows<const N: usize>(&self, places: [Option<usize>; N], filter: &RowFilter) -> Vec<TableRow<N>> {
        let read = |(_, row): (usize, &Row)| TableRow {
            line: row.line,
            cells: places.map(|place| cell(row, place)),
            are_numbers: places.map(|place| place.is_some_and(|place| row.numbers.contains(&place))),
        };
        self.data_rows().filter(|(place, _)| filter.verdict(*place) == RowVerdict::Counts).map(read).collect()
    }
}

fn whole_text(text: Text) -> Result<Vec<u8>, TableError> {
    let max_bytes = MAX_TEXT_MEGABYTES * 1_000_000;
    let mut bytes = Vec::new();
    text.take(max_bytes as u64 + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| TableError::Unreadable(io_message(error)))?;
    match bytes.len() {
        length if length > max_bytes => Err(TableError::TooLarge),
        _ if bytes.contains(&0) => Err(TableError::Unreadable(FileError::NoText.into())),
        _ => Ok(bytes),
    }
}

/// Stops as soon as the file is known to be too long.
fn filled_rows(
    mut next: impl FnMut() -> Result<Option<Row>, Message>,
    max_rows: usize,
) -> Result<Vec<Row>, TableError> {
    let mut rows = Vec::new();
    let error = |reason| match reason {
        Message::WorkbookTooLarge(WorkbookError::Rows(_)) => TableError::TooLong(max_rows),
        reason => TableError::Unreadable(reason),
    };
    while let Some(row) = next().map_err(error)? {
        if rows.len() > max_rows + HEAD_ROWS {
            return Err(TableError::TooLong(max_rows));
        }
        if row.cells.iter().any(|cell| !cell.trim().is_empty()) {
            rows.push(row);
        }
    }
    Ok(rows)
}

fn names(row: &Row) -> Vec<String> {
    row.cells.iter().map(|cell| name(cell).to_owned()).collect()
}

/// Files that were pasted together have a byte order mark before each header.
fn name(cell: &str) -> &str {
    cell.trim_start_matches('\u{feff}').trim()
}

/// Returns the place of the first of these names that a header has.
pub(crate) fn position(header: &[String], names: &[&str]) -> Option<usize> {
    let key = |cell: &String| folded(cell).replace(|letter: char| !letter.is_ascii_alphanumeric(), "");
    let keys: Vec<String> = header.iter().map(key).collect();
    let fits = |key: &String, name: &str| name.strip_suffix('*').map_or(key == name, |start| key.starts_with(start));
    names.iter().find_map(|name| keys.iter().position(|key| fits(key, name)))
}

/// The text of a row in a column; empty if there is no such column.
pub(crate) fn cell(row: &Row, place: Option<usize>) -> String {
    place.and_then(|place| row.cells.get(place)).map_or_default(|cell| plain(cell))
}

/// Removes what keeps a spreadsheet from reading a text as a number: `'0123` and `="0123"`.
fn plain(cell: &str) -> String {
    let cell = unguarded(cell.trim());
    let quoted = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    quoted.unwrap_or(cell.trim_start_matches('\'')).trim().to_owned()
}

#[cfg(test)]
mod tests;
