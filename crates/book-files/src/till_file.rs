//! Reads the sales that a till has exported, with a row for each article on a receipt.
//!
//! Tills give their lines no ids, so a line's key is made of what stays the same when a file is exported again or saved by a
//! spreadsheet: the day, the receipt and the article's code. Seconds, the form of the date and the order of the rows may all change.

mod columns;
mod keys;
mod row;
mod times;

pub use crate::values::dates::DateOrder;
pub use columns::TillColumns;
pub(crate) use columns::is_from_till;
pub(crate) use row::amount;
pub use row::{RowFault, RowOptions};
pub use times::parse_moment;
pub(crate) use times::{evidence as date_evidence, read_day_cell};

use crate::TableError;
use crate::plain_table::{plain, whole_text};
use crate::source::{Content, Rating, Row, Source};
use crate::table::delimited::Delimited;
use crate::table::header::{DELIMITERS, MAX_ROWS as HEAD_ROWS};
use columns::Places;
use domain::message::{FileError, Message, Position};
use domain::till::TillLine;
use std::sync::Arc;

pub const MAX_ROWS: usize = 50_000;

/// The cells of a file, before their meaning is known.
#[derive(Debug)]
pub struct TillTable {
    header: Vec<String>,
    rows: Vec<Row>,
}

/// What the dates of a file say about the order of day and month.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DateEvidence {
    /// No date can be read in two ways.
    Clear,
    /// Some could, or could in another file, but one such as `13/01/2027` decides.
    Shows(DateOrder),
    /// This date can be read in two ways.
    Ambiguous(String),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TillLines {
    /// The oldest first, each once.
    pub lines: Vec<TillLine>,
    /// The rows that can't be read, by their numbers.
    pub faults: Vec<(u64, RowFault)>,
}

impl TillTable {
    pub fn read(file: &[u8]) -> Result<Self, TableError> {
        match Source::Memory(file.into()).open(None, &Arc::default()).map_err(TableError::Unreadable)? {
            Content::Text(text) => Self::from_text(&whole_text(text)?),
            Content::Workbook(workbook) => {
                let rate = |rows: &[Row]| {
                    let (known, filled) = rows.iter().map(rate_as_header).max().unwrap_or_default();
                    Rating::Unclear(known, filled)
                };
                // Only a sheet that is rated as clear is read beyond its first rows.
                let is_table = |rows: &[Row]| rows.iter().any(|row| rate_as_header(row).1 >= columns::REQUIRED);
                let mut sheet =
                    workbook.sheet(HEAD_ROWS, move |rows| if is_table(rows) { Rating::Clear } else { rate(rows) });
                Self::from_rows(|| sheet.next())
            }
        }
    }

    fn from_text(bytes: &[u8]) -> Result<Self, TableError> {
        if bytes.contains(&0) {
            return Err(TableError::Unreadable(FileError::NoText.into()));
        }
        let rate = |delimiter: &u8| {
            let mut rows = Delimited::new(bytes, *delimiter);
            std::iter::from_fn(|| rows.next().ok().flatten()).take(HEAD_ROWS).map(|row| rate_as_header(&row)).max()
        };
        let mut rows = Delimited::new(bytes, DELIMITERS.into_iter().rev().max_by_key(rate).unwrap_or(b','));
        Self::from_rows(|| rows.next().map_err(|broken| Message::at(&Position::Line(broken.line), broken.reason)))
    }

    fn from_rows(mut next_row: impl FnMut() -> Result<Option<Row>, Message>) -> Result<Self, TableError> {
        let mut rows = Vec::new();
        while let Some(row) = next_row().map_err(TableError::Unreadable)? {
            if rows.len() > MAX_ROWS {
                return Err(TableError::TooLong);
            }
            if row.cells.iter().any(|cell| !cell.trim().is_empty()) {
                rows.push(row);
            }
        }
        // Reversed, so that the first of equal rows wins.
        let best = rows.iter().take(HEAD_ROWS).map(rate_as_header).enumerate().rev().max_by_key(|(_, rating)| *rating);
        let (place, _) = best.filter(|(_, (_, filled))| *filled >= columns::REQUIRED).ok_or(TableError::NoHeader)?;
        let header = names(&rows[place]);
        rows.drain(..=place);
        Ok(Self { header, rows })
    }

    /// The name of each column, with its first value.
    pub fn samples(&self) -> impl Iterator<Item = (&str, String)> {
        let named = self.header.iter().enumerate().filter(|(_, name)| !name.is_empty());
        named.map(|(place, name)| (name.as_str(), self.column(place).find(|cell| !cell.is_empty()).unwrap_or_default()))
    }

    fn column(&self, place: usize) -> impl Iterator<Item = String> {
        self.rows.iter().filter_map(move |row| row.cells.get(place)).map(|cell| plain(cell))
    }

    /// The columns of Square's item details, if that is what the file is.
    pub fn square_columns(&self) -> Option<TillColumns> {
        Some(TillColumns::square()).filter(|square| self.fits(square))
    }

    /// The columns whose names are usual. A person has to confirm them.
    pub fn likely_columns(&self) -> TillColumns {
        TillColumns::guess(&self.header)
    }

    /// Whether the file has these columns, and they are enough.
    pub fn fits(&self, columns: &TillColumns) -> bool {
        Places::find(columns, &self.header).is_some()
    }

    pub fn date_evidence(&self, columns: &TillColumns) -> DateEvidence {
        let places = Places::find(columns, &self.header);
        times::evidence(&places.into_iter().flat_map(|places| self.column(places.date)).collect::<Vec<_>>())
    }

    /// Reads the rows. There are none unless the columns [fit](Self::fits).
    pub fn lines(&self, columns: &TillColumns, options: &RowOptions<'_>) -> TillLines {
        let Some(places) = Places::find(columns, &self.header) else { return TillLines::default() };
        let mut lines = keys::Lines::default();
        let mut faults = Vec::new();
        for row in &self.rows {
            if names(row) == self.header {
                lines.end_receipt();
                continue;
            }
            match row::read(row, &places, options) {
                Ok(Some(row)) => lines.add(row),
                Ok(None) => (),
                Err(fault) => faults.push((row.line, fault)),
            }
        }
        TillLines { lines: lines.finish(), faults }
    }
}

/// The cells of a row as a header. Files that were pasted together have a byte order mark before each of theirs.
fn names(row: &Row) -> Vec<String> {
    row.cells.iter().map(|name| name.trim_start_matches('\u{feff}').trim().to_owned()).collect()
}

/// Returns how many cells of a row are usual names of columns, and how many are filled. One such name may be chance.
fn rate_as_header(row: &Row) -> (usize, usize) {
    let known = TillColumns::guess(&row.cells).chosen().count();
    (if known < 2 { 0 } else { known }, row.cells.iter().filter(|cell| !cell.trim().is_empty()).count())
}

#[cfg(test)]
mod tests;
