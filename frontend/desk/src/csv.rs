//! CSV files (RFC 4180) with the tables of the desk. Rows are sent as they are loaded.

use actix_web::HttpResponse;
use actix_web::http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use actix_web::web::Bytes;
use futures::{Stream, StreamExt as _, stream};
use serde::Deserialize;
use std::future::ready;
use std::io;
use web::headers::NOT_KEPT;

/// How a file separates cells and writes numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Dialect {
    /// Commas between cells, and decimal points.
    #[default]
    Comma,
    /// Semicolons and decimal commas, which Excel expects in most of Europe.
    Semicolon,
}

impl Dialect {
    /// Returns a row. A text that a spreadsheet would run as a formula gets an apostrophe before it. A negative amount
    /// stays a number.
    pub(crate) fn row<'a>(self, cells: impl IntoIterator<Item = &'a str>) -> String {
        let separator = match self {
            Self::Comma => ",",
            Self::Semicolon => ";",
        };
        let cells: Vec<String> = cells.into_iter().map(|text| cell(text, separator)).collect();
        format!("{}\r\n", cells.join(separator))
    }

    /// Converts a number with a decimal point.
    pub(super) fn number(self, number: &str) -> String {
        match self {
            Self::Comma => number.to_owned(),
            Self::Semicolon => number.replace('.', ","),
        }
    }
}

/// Returns a row with commas; see [`Dialect::row`].
pub fn row<'a>(cells: impl IntoIterator<Item = &'a str>) -> String {
    Dialect::Comma.row(cells)
}

/// Returns the cell of a property that few rows have.
pub(super) const fn flag(is_set: bool) -> &'static str {
    if is_set { "yes" } else { "" }
}

fn cell(text: &str, separator: &str) -> String {
    let digits = text.strip_prefix('-').map(|rest| rest.replace(',', "."));
    let is_amount = digits.is_some_and(|digits| digits.parse::<domain::Money>().is_ok());
    let guard = if text.starts_with(['=', '+', '-', '@', '\t', '\r']) && !is_amount { "'" } else { "" };
    if guard.is_empty() && !text.contains(['"', '\n', '\r']) && !text.contains(separator) {
        return text.to_owned();
    }
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}

/// The mark by which Excel recognises UTF-8.
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Returns a file with this name that streams its rows. If the stream fails, the browser reports an incomplete download.
pub fn file(name: &str, rows: impl Stream<Item = io::Result<Bytes>> + 'static) -> HttpResponse {
    HttpResponse::Ok()
        .insert_header(NOT_KEPT)
        .insert_header((CONTENT_TYPE, "text/csv; charset=utf-8"))
        .insert_header((CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")))
        .streaming(stream::once(ready(Ok(Bytes::from_static(BYTE_ORDER_MARK)))).chain(rows))
}

#[cfg(test)]
mod tests {
    use super::{Dialect, row};

    #[test]
    fn cells_are_quoted_and_none_is_a_formula() {
        assert_eq!(row(["1", "Emma", ""]), "1,Emma,\r\n");
        assert_eq!(row(["a,b", "say \"hi\"", "two\nlines"]), "\"a,b\",\"say \"\"hi\"\"\",\"two\nlines\"\r\n");
        assert_eq!(row(["=1+1", "-2+1", "-2", "a=b"]), "\"'=1+1\",\"'-2+1\",-2,a=b\r\n");
    }

    #[test]
    fn the_semicolon_dialect_has_decimal_commas() {
        let dialect = Dialect::Semicolon;
        assert_eq!(dialect.row([dialect.number("-12.50").as_str(), "a;b", "a,b"]), "-12,50;\"a;b\";a,b\r\n");
    }
}
