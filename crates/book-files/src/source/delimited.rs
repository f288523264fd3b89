//! Reads the rows of a CSV file with their line numbers.
//!
//! The `csv` crate accepts a quote that is never closed, which would hide the rows behind it. So a row of several lines is
//! compared with its text in the file.

use super::{Broken, MAX_COLUMNS, Row};
use crate::bad_row::io_message;
use crate::bounded::Bounded;
use csv::{ErrorKind, ReaderBuilder, StringRecord};
use domain::message::{FileError, Message};
use std::io::{self, BufRead, Read};

pub(super) struct Delimited<R> {
    reader: csv::Reader<Lines<R>>,
    record: StringRecord,
    delimiter: u8,
}

impl<R: BufRead> Delimited<R> {
    pub(super) fn new(input: R, delimiter: u8) -> Self {
        let lines = Lines { input: Bounded::new(input), text: Vec::new(), lacks_last_end: false, is_over: false };
        let reader = ReaderBuilder::new().delimiter(delimiter).has_headers(false).flexible(true).from_reader(lines);
        Self { reader, record: StringRecord::new(), delimiter }
    }

    /// Reads the next row that is not blank; `None` at the end of the file.
    pub(super) fn next(&mut self) -> Result<Option<Row>, Broken> {
        while let Some(line) = self.read_record()? {
            if self.record.as_slice().trim().is_empty() {
                continue;
            }
            if self.record.len() > MAX_COLUMNS && self.record.iter().skip(MAX_COLUMNS).any(|cell| !cell.is_empty()) {
                return Err(Broken { line, reason: FileError::TooManyColumns(MAX_COLUMNS).into() });
            }
            let cells = self.cells().ok_or_else(|| Broken { line, reason: FileError::MissingQuote(line).into() })?;
            return Ok(Some(Row { line, cells, whole: !self.reader.get_ref().lacks_last_end, ..Row::default() }));
        }
        Ok(None)
    }

    /// Returns the texts of the record's cells; `None` if a quote after a blank is not closed in this record.
    ///
    /// The parser takes such a quote for text, as in `1, "Austen, Jane"`, and splits the cell at each separator.
    fn cells(&self) -> Option<Vec<String>> {
        let mut parts = self.record.iter().take(MAX_COLUMNS);
        let mut cells = Vec::with_capacity(self.record.len().min(MAX_COLUMNS));
        while let Some(part) = parts.next() {
            let mut cell = part.to_owned();
            if part.starts_with(' ') && part.trim_start().starts_with('"') && self.is_verbatim(part) {
                while cell.matches('"').count() % 2 == 1 {
                    cell.push(self.delimiter.into());
                    cell.push_str(parts.next()?);
                }
                if let Some(inner) = cell.trim().strip_circumfix('"', '"') {
                    cell = inner.replace("\"\"", "\"");
                }
            }
            cells.push(cell);
        }
        Some(cells)
    }

    /// Whether the file has this text as it is. The quotes of a cell that the parser has unquoted were doubled there.
    fn is_verbatim(&self, text: &str) -> bool {
        memchr::memmem::find(&self.reader.get_ref().text, text.as_bytes()).is_some()
    }

    /// Reads the next record, and returns the line in which it begins.
    fn read_record(&mut self) -> Result<Option<u64>, Broken> {
        let start = self.reader.position().line();
        self.reader.get_mut().begin_row();
        let result = self.reader.read_record(&mut self.record);
        let empty_lines = self.reader.get_ref().text.iter().take_while(|byte| **byte == b'\n').count();
        let line = start + empty_lines as u64;
        let has_record = result.map_err(|error| match error.kind() {
            ErrorKind::Io(error) => Broken { line, reason: io_message(error) },
            _ => Broken { line, reason: Message::text(error) },
        })?;
        if !has_record {
            return Ok(None);
        }
        // Each line has an end, so only an open quote lets a record reach the end of the file.
        if self.reader.get_ref().is_over {
            return Err(Broken { line, reason: FileError::OpenQuote.into() });
        }
        if self.reader.position().line() > line + 1 && !self.has_closed_quotes() {
            return Err(Broken { line, reason: FileError::MissingQuote(line).into() });
        }
        Ok(Some(line))
    }

    /// Whether each cell with a line break stands in the file as CSV would write it. Otherwise its closing quote was probably meant
    /// to open a cell of a later row.
    fn has_closed_quotes(&self) -> bool {
        let text = String::from_utf8_lossy(&self.reader.get_ref().text);
        let cells = self.record.iter().filter(|cell| cell.contains('\n'));
        let mut quoted = cells.map(|cell| format!("\"{}\"", cell.replace('"', "\"\"")));
        quoted.try_fold(&*text, |rest, cell| Some(rest.split_once(&cell)?.1)).is_some()
    }
}

/// Passes on one line at a time, so that the parser never reads ahead. Each ends with `\n`, by which the parser counts lines.
struct Lines<R> {
    input: Bounded<R>,
    /// What was passed on since the row began.
    text: Vec<u8>,
    /// Whether the file has ended in the middle of a line.
    lacks_last_end: bool,
    is_over: bool,
}

impl<R> Lines<R> {
    fn begin_row(&mut self) {
        self.text.clear();
        self.input.next_book();
    }
}

impl<R: BufRead> Read for Lines<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let start = self.text.len();
        let buffer = self.input.fill_buf()?;
        let buffer = &buffer[..buffer.len().min(into.len())];
        if let Some(end) = memchr::memchr2(b'\n', b'\r', buffer) {
            let is_return = buffer[end] == b'\r';
            self.text.extend_from_slice(&buffer[..end]);
            self.text.push(b'\n');
            self.input.consume(end + 1);
            // An error is reported by the next call, for the line that has it.
            if is_return && self.input.fill_buf().is_ok_and(|next| next.starts_with(b"\n")) {
                self.input.consume(1);
            }
        } else if !buffer.is_empty() {
            self.text.extend_from_slice(buffer);
            self.input.consume(self.text.len() - start);
        } else if self.text.last().is_some_and(|last| *last != b'\n') {
            self.text.push(b'\n');
            self.lacks_last_end = true;
        } else {
            self.is_over = true;
        }
        (&self.text[start..]).read(into)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Vec<(u64, String)>, Broken> {
        let read_with_buffer = |size| {
            let mut rows = Delimited::new(io::BufReader::with_capacity(size, text.as_bytes()), b',');
            let rows = std::iter::from_fn(|| rows.next().transpose());
            rows.map(|row| row.map(|row| (row.line, row.cells.join("/")))).collect()
        };
        let rows = read_with_buffer(100);
        assert_eq!(read_with_buffer(1), rows);
        rows
    }

    #[test]
    fn line_numbers_are_those_of_editors() {
        for end in ["\n", "\r\n", "\r"] {
            let text = "a,\"b, \"\"c\"\"\"|\"two|lines\", \"d\"|| ,||e 7\" x,".replace('|', end);
            let rows = [(1, "a/b, \"c\"".into()), (2, "two\nlines/d".into()), (7, "e 7\" x/".into())];
            assert_eq!(read(&text), Ok(rows.to_vec()), "{end:?}");
        }
    }

    #[test]
    fn a_quoted_cell_may_follow_a_blank() {
        assert_eq!(
            read(r#"1, "Austen, ""Jane"", Miss",  "9,90""#),
            Ok(vec![(1, r#"1/Austen, "Jane", Miss/9,90"#.into())])
        );
        assert_eq!(read(r#"1," ""a",2"#), Ok(vec![(1, r#"1/ "a/2"#.into())]));
        assert_eq!(read("a\n1, \"Emma\n2,Kim\n").expect_err("open").line, 2);
    }

    #[test]
    fn a_missing_quote_that_would_hide_rows_is_an_error() {
        for text in ["a,b\nc,\"d\ne,f\n", "a,b\nc,\"d\ne,\"f\"\n", "a,b\nc,\"d\ne,\"f\n", "a,b\nc,\"d"] {
            assert_eq!(read(text).expect_err(text).line, 2, "{text}");
        }
        assert_eq!(read("\"Big\" Tales,b\n"), Ok(vec![(1, "Big Tales/b".into())]));
    }

    #[test]
    fn only_filled_cells_count_against_the_limit_of_columns() {
        let row = format!("a{}", ",".repeat(MAX_COLUMNS));
        assert_eq!(read(&row).map(|rows| rows.len()), Ok(1));
        assert_eq!(read(&format!("{row}b")).expect_err("wide").reason, FileError::TooManyColumns(1000).into());
    }
}
