//! Reads a few named columns of any table that a spreadsheet or another service has saved, such as tracking numbers or tax rates.

use crate::bad_row::io_message;
use crate::source::{Content, Rating, Row, Source, Text, Workbook};
use crate::table::delimited::Delimited;
use crate::table::header::{DELIMITERS, MAX_ROWS as HEAD_ROWS};
use domain::csv::unguarded;
use domain::message::{Message, Position};
use std::io::Read as _;
use std::sync::Arc;

/// Maximum bytes of a text after unpacking.
const MAX_TEXT_BYTES: u64 = 32 << 20;
/// The columns that a table must have, counted from the first.
const REQUIRED_COLUMNS: usize = 2;

/// The names that each column may have, in lower case and without spaces or signs. An earlier name wins over a later one.
pub type ColumnNames<const N: usize> = [&'static [&'static str]; N];

/// A row that is not blank.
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
    /// None of the first rows names the first two columns.
    NoHeader,
    TooLong,
}

/// Returns the rows below the header.
pub fn read_table<const N: usize>(
    file: &[u8],
    names: ColumnNames<N>,
    max_rows: usize,
) -> Result<Vec<TableRow<N>>, TableError> {
    match Source::Memory(file.into()).open(None, &Arc::default()).map_err(TableError::Unreadable)? {
        Content::Text(text) => read_text(text, names, max_rows),
        Content::Workbook(workbook) => read_workbook(workbook, names, max_rows),
    }
}

fn read_text<const N: usize>(
    text: Text,
    names: ColumnNames<N>,
    max_rows: usize,
) -> Result<Vec<TableRow<N>>, TableError> {
    let bytes = whole_text(text)?;
    let read_with = |delimiter| {
        let mut rows = Delimited::new(bytes.as_slice(), delimiter);
        let next_row = || rows.next().map_err(|broken| Message::at(&Position::Line(broken.line), broken.reason));
        read_rows(next_row, names, max_rows)
    };
    let mut results = DELIMITERS.into_iter().map(read_with);
    results.find(|result| *result != Err(TableError::NoHeader)).unwrap_or(Err(TableError::NoHeader))
}

pub(crate) fn whole_text(text: Text) -> Result<Vec<u8>, TableError> {
    let mut bytes = Vec::new();
    let length =
        text.take(MAX_TEXT_BYTES).read_to_end(&mut bytes).map_err(|error| TableError::Unreadable(io_message(error)))?;
    if length as u64 == MAX_TEXT_BYTES { Err(TableError::TooLong) } else { Ok(bytes) }
}

fn read_workbook<const N: usize>(
    workbook: Workbook,
    names: ColumnNames<N>,
    max_rows: usize,
) -> Result<Vec<TableRow<N>>, TableError> {
    let rate = move |rows: &[Row]| {
        if rows.iter().any(|row| find_columns(row, names).is_some()) { Rating::Clear } else { Rating::Unclear(0, 0) }
    };
    let mut sheet = workbook.sheet(HEAD_ROWS, rate);
    read_rows(|| sheet.next(), names, max_rows)
}

fn read_rows<const N: usize>(
    mut next_row: impl FnMut() -> Result<Option<Row>, Message>,
    names: ColumnNames<N>,
    max_rows: usize,
) -> Result<Vec<TableRow<N>>, TableError> {
    let mut head = std::iter::from_fn(|| next_row().ok().flatten()).take(HEAD_ROWS);
    let columns = head.find_map(|row| find_columns(&row, names)).ok_or(TableError::NoHeader)?;
    let mut rows = Vec::new();
    while let Some(row) = next_row().map_err(TableError::Unreadable)? {
        // Files that were pasted together repeat the header.
        if row.cells.iter().all(|cell| cell.trim().is_empty()) || find_columns(&row, names) == Some(columns) {
            continue;
        }
        if rows.len() == max_rows {
            return Err(TableError::TooLong);
        }
        rows.push(TableRow {
            line: row.line,
            cells: columns
                .map(|column| column.and_then(|at| row.cells.get(at)).map(|cell| plain(cell)).unwrap_or_default()),
            are_numbers: columns.map(|column| column.is_some_and(|at| row.numbers.contains(&at))),
        });
    }
    Ok(rows)
}

/// Returns the position of each column, if this row is the header.
fn find_columns<const N: usize>(row: &Row, names: ColumnNames<N>) -> Option<[Option<usize>; N]> {
    let position = |names: &[&str]| position(&row.cells, names);
    names.iter().take(REQUIRED_COLUMNS).all(|names| position(names).is_some()).then(|| names.map(position))
}

/// Returns the place of the first of these names that a header has.
pub(crate) fn position(header: &[String], names: &[&str]) -> Option<usize> {
    let has_name = |cell: &String, name: &str| {
        cell.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase()).eq(name.bytes())
    };
    names.iter().find_map(|name| header.iter().position(|cell| has_name(cell, name)))
}

/// Removes what keeps a spreadsheet from reading a text as a number: `'0123` and `="0123"`.
pub(crate) fn plain(cell: &str) -> String {
    let cell = unguarded(cell.trim());
    let quoted = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    quoted.unwrap_or(cell.trim_start_matches('\'')).trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(file: &[u8]) -> Result<Vec<(u64, String)>, TableError> {
        let rows = read_table(file, [&["zipcode", "zip"], &["rate"], &["state"]], 2)?;
        Ok(rows.into_iter().map(|row| (row.line, row.cells.join("|"))).collect())
    }

    #[test]
    fn columns_are_found_by_name_below_a_title() {
        let file =
            "\u{feff}Rates for 2027\r\nRate;ZIP;Zip Code\r\n5,5;x;'02134\r\n;;\r\nRate;ZIP;Zip Code\r\n6;x;=\"00501\"";
        assert_eq!(read(file.as_bytes()), Ok(vec![(3, "02134|5,5|".into()), (6, "00501|6|".into())]));
    }

    #[test]
    fn a_table_needs_its_header_and_has_a_limit() {
        assert_eq!(read(b"53703,5.5\n"), Err(TableError::NoHeader));
        assert_eq!(read(b"zip,rate\n1,1\n2,2\n3,3\n"), Err(TableError::TooLong));
    }
}
