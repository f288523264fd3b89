//! CSV files (RFC 4180) with the tables of the desk. Rows are sent as they are loaded.

use actix_web::HttpResponse;
use actix_web::http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use actix_web::web::Bytes;
use futures::{Stream, StreamExt as _, stream};
use std::future::ready;
use std::io;
use web::headers::NOT_KEPT;

/// Returns a row. A text that a spreadsheet would run as a formula gets an apostrophe before it. A negative amount
/// stays a number.
pub(super) fn row<'a>(cells: impl IntoIterator<Item = &'a str>) -> String {
    let cells: Vec<String> = cells.into_iter().map(cell).collect();
    format!("{}\r\n", cells.join(","))
}

fn cell(text: &str) -> String {
    let is_amount =
        text.strip_prefix('-').is_some_and(|rest| rest.contains('.') && rest.parse::<domain::Money>().is_ok());
    let guard = if text.starts_with(['=', '+', '-', '@', '\t', '\r']) && !is_amount { "'" } else { "" };
    if guard.is_empty() && !text.contains(['"', ',', '\n', '\r']) {
        return text.to_owned();
    }
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}

/// The mark by which Excel recognises UTF-8.
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Returns a file with this name that streams its rows. If the stream fails, the browser reports an incomplete download.
pub(super) fn file(name: &str, rows: impl Stream<Item = io::Result<Bytes>> + 'static) -> HttpResponse {
    HttpResponse::Ok()
        .insert_header(NOT_KEPT)
        .insert_header((CONTENT_TYPE, "text/csv; charset=utf-8"))
        .insert_header((CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")))
        .streaming(stream::once(ready(Ok(Bytes::from_static(BYTE_ORDER_MARK)))).chain(rows))
}

#[cfg(test)]
mod tests {
    use super::row;

    #[test]
    fn cells_are_quoted_and_none_is_a_formula() {
        assert_eq!(row(["1", "Emma", ""]), "1,Emma,\r\n");
        assert_eq!(row(["a,b", "say \"hi\"", "two\nlines"]), "\"a,b\",\"say \"\"hi\"\"\",\"two\nlines\"\r\n");
        assert_eq!(row(["=1+1", "-2", "a=b"]), "\"'=1+1\",\"'-2\",a=b\r\n");
    }
}
