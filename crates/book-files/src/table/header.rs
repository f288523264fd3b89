//! Finds the delimiter of a file, and the row that names the columns: below a title or `sep=;`, if there is one.

use super::columns::Mapping;
use super::delimited::Delimited;
use crate::source::{Rating, Row};

/// Maximum bytes at the beginning of a file in which the header is searched.
pub(super) const MAX_HEAD: usize = 64 * 1024;
/// Maximum rows in which the header is searched.
pub(crate) const MAX_ROWS: usize = 30;
/// The delimiters, the usual one first.
pub(crate) const DELIMITERS: [u8; 4] = *b",;\t|";

/// The header among the first rows of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Header {
    /// The number of rows above it.
    pub(super) above: usize,
    pub(super) row: Row,
}

impl Header {
    /// The names of the columns.
    pub(super) fn names(&self) -> Vec<String> {
        self.row.cells.iter().map(|name| name.trim().to_owned()).collect()
    }

    /// Whether the table lists a till's sales. `rows` are its first ones, of which a total has too few cells to count.
    pub(super) fn is_from_till(&self, rows: impl Iterator<Item = Row>) -> bool {
        let filled = |row: &Row| row.cells.iter().filter(|cell| !cell.trim().is_empty()).count();
        let rows: Vec<Row> = rows.collect();
        let most = rows.iter().map(filled).max().unwrap_or(0);
        let rows: Vec<Row> = rows.into_iter().filter(|row| 2 * filled(row) > most).collect();
        crate::till_file::is_from_till(&self.names(), &rows)
    }
}

/// Finds the delimiter and the header in the beginning of a text.
pub(super) fn in_text(head: &[u8], mapping: &Mapping) -> Option<(u8, Header)> {
    let found = DELIMITERS.into_iter().filter_map(|delimiter| {
        let mut rows = Delimited::new(head, delimiter);
        let rows: Vec<Row> = std::iter::from_fn(|| rows.next().ok().flatten()).take(MAX_ROWS).collect();
        let (recognised, header) = best(&rows, mapping)?;
        Some(((recognised, header.row.cells.len()), (delimiter, header)))
    });
    // On a tie, the first delimiter wins.
    found.reduce(|best, other| if other.0 > best.0 { other } else { best }).map(|(_, found)| found)
}

/// Finds the header among the first rows of a workbook.
pub(super) fn in_rows(rows: &[Row], mapping: &Mapping) -> Option<Header> {
    best(rows, mapping).map(|(_, header)| header)
}

/// Rates a sheet by its first rows. One with three known names has the books even if its other columns have to be mapped.
pub(super) fn rate(rows: &[Row], mapping: &Mapping) -> Rating {
    let Some((recognised, header)) = best(rows, mapping) else { return Rating::Unclear(0, 0) };
    if recognised >= 3 || mapping.columns(&header.names(), false).is_ok() {
        Rating::Clear
    } else {
        Rating::Unclear(recognised, header.row.cells.len())
    }
}

/// The row with the most known names, or else the first one with a text.
fn best(rows: &[Row], mapping: &Mapping) -> Option<(usize, Header)> {
    let filled = rows.iter().enumerate().filter(|(_, row)| row.cells.iter().any(|cell| !cell.trim().is_empty()));
    let rated = filled.map(|(above, row)| (mapping.recognised(&row.cells), above, row));
    // A single known name is not enough: it may also occur in a title row.
    let rated = rated.map(|(recognised, above, row)| (if recognised < 2 { 0 } else { recognised }, above, row));
    let best = rated.reduce(|best, other| if other.0 > best.0 { other } else { best });
    best.map(|(recognised, above, row)| (recognised, Header { above, row: row.clone() }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_header_is_found_below_titles_with_any_delimiter() {
        for (head, delimiter, line) in [
            ("isbn,title\n1,2\n", b',', 1),
            ("isbn;title;price\n1;a, b, c;2\n", b';', 1),
            ("Stock, of 1 May;;\n;;\nisbn;title;price\n", b';', 3),
            ("sep=|\nisbn|title|price\n", b'|', 2),
            ("\n\nISBN13\tTitel\tPreis\n", b'\t', 3),
            ("a;b;c\n1;2;3\n", b';', 1),
        ] {
            let (found, header) = in_text(head.as_bytes(), &Mapping::default()).expect("a header");
            assert_eq!((found, header.row.line), (delimiter, line), "{head}");
        }
        assert_eq!(in_text(b"\n \n", &Mapping::default()), None);
    }
}
