//! Divides text into rows and cells: CSV (RFC 4180) with any delimiter and line end.
//!
//! A quote that is never closed would hide the rows behind it, so it ends the file with an error. That is why this is not the
//! `csv` crate, which accepts it.

use crate::bad_row::io_message;
use crate::source::Row;
use domain::message::{FileError, Message};
use std::io::BufRead;

/// A line of countless delimiters must not make the next row reserve much memory.
const MAX_RESERVED_CELLS: usize = 32;

/// Why the rest of a file can't be divided into rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Broken {
    pub(crate) line: u64,
    pub(crate) reason: Message,
}

pub(crate) struct Delimited<R> {
    input: R,
    delimiter: u8,
    /// The number of the next line.
    line: u64,
    /// Whether the last character was a carriage return, which may be the first half of a line end.
    returned: bool,
    /// The buffer for the current cell. All rows use the same one.
    cell: Vec<u8>,
    /// The number of cells to reserve for the next row, which probably has as many as the previous one.
    width: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Before the first character other than a blank.
    Start,
    Plain,
    Quoted,
    /// After a quote within quotes: the end of the text, or the first half of a quote in it.
    Closed,
}

/// A row that is being read.
struct Open<'a> {
    row: Row,
    cell: &'a mut Vec<u8>,
    state: State,
    /// The line in which the current quotes were opened.
    quote: u64,
}

impl Open<'_> {
    /// Appends the leading bytes that change neither the state nor the line, and returns their number. This is faster than
    /// [`step`] for each of them.
    fn copy_text(&mut self, bytes: &[u8], delimiter: u8) -> usize {
        let end = match self.state {
            State::Plain => delimiter,
            State::Quoted => b'"',
            State::Start | State::Closed => return 0,
        };
        let length = memchr::memchr3(end, b'\n', b'\r', bytes).unwrap_or(bytes.len());
        self.cell.extend_from_slice(&bytes[..length]);
        length
    }

    fn end_cell(&mut self) {
        // The input is UTF-8, and is divided at ASCII characters only.
        let text = match self.cell.as_slice() {
            [] => String::new(),
            cell => str::from_utf8(cell).map_or_else(|_| String::from_utf8_lossy(cell).into(), str::to_owned),
        };
        self.row.cells.push(text);
        self.cell.clear();
        self.state = State::Start;
    }
}

impl<R: BufRead> Delimited<R> {
    pub(crate) fn new(input: R, delimiter: u8) -> Self {
        Self { input, delimiter, line: 1, returned: false, cell: Vec::new(), width: 0 }
    }

    pub(super) fn input(&mut self) -> &mut R {
        &mut self.input
    }

    /// Reads the next row; `None` at the end of the file. An empty line is a row with one empty cell.
    pub(crate) fn next(&mut self) -> Result<Option<Row>, Broken> {
        let line = self.line;
        let row = Row { line, whole: true, cells: Vec::with_capacity(self.width), ..Row::default() };
        self.cell.clear();
        let mut open = Open { row, cell: &mut self.cell, state: State::Start, quote: line };
        loop {
            let buffer = self.input.fill_buf().map_err(|error| Broken { line, reason: io_message(error) })?;
            if buffer.is_empty() {
                return end(open);
            }
            let (mut used, mut is_over) = (0, false);
            while let Some(byte) = buffer.get(used) {
                let copied = open.copy_text(&buffer[used..], self.delimiter);
                if copied > 0 {
                    used += copied;
                    self.returned = false;
                    continue;
                }
                used += 1;
                let behind_return = std::mem::replace(&mut self.returned, *byte == b'\r');
                if *byte == b'\n' && behind_return {
                    continue;
                }
                if matches!(byte, b'\n' | b'\r') {
                    self.line += 1;
                }
                if step(&mut open, *byte, self.delimiter, self.line)? {
                    is_over = true;
                    break;
                }
            }
            self.input.consume(used);
            if is_over {
                self.width = open.row.cells.len().min(MAX_RESERVED_CELLS);
                return Ok(Some(open.row));
            }
        }
    }
}

/// Adds a character to the row. Returns whether the row has ended.
fn step(open: &mut Open<'_>, byte: u8, delimiter: u8, line: u64) -> Result<bool, Broken> {
    match (open.state, byte) {
        (State::Quoted, b'"') => open.state = State::Closed,
        (State::Quoted, b'\r') => open.cell.push(b'\n'),
        (State::Quoted, _) => open.cell.push(byte),
        (State::Closed, b'"') => {
            open.cell.push(b'"');
            open.state = State::Quoted;
        }
        (_, b'\n' | b'\r') => {
            open.end_cell();
            return Ok(true);
        }
        (_, _) if byte == delimiter => open.end_cell(),
        (State::Closed, b' ') if open.cell.contains(&b'\n') => (),
        // On one line, a quote within the text harms only this text. Over several lines, it probably opens another cell.
        (State::Closed, _) if open.cell.contains(&b'\n') => {
            let reason = FileError::MissingQuote(open.quote).into();
            return Err(Broken { line: open.quote, reason });
        }
        (State::Start, b'"') => {
            open.cell.clear();
            (open.state, open.quote) = (State::Quoted, line);
        }
        (State::Start, b' ') => open.cell.push(byte),
        (State::Start | State::Plain | State::Closed, _) => {
            open.cell.push(byte);
            open.state = State::Plain;
        }
    }
    Ok(false)
}

/// The last row of a file, whose last line has no end.
fn end(mut open: Open<'_>) -> Result<Option<Row>, Broken> {
    if open.state == State::Quoted {
        let reason = FileError::OpenQuote.into();
        return Err(Broken { line: open.quote, reason });
    }
    if open.row.cells.is_empty() && open.cell.is_empty() && open.state == State::Start {
        return Ok(None);
    }
    open.end_cell();
    open.row.whole = false;
    Ok(Some(open.row))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn read(text: &str) -> Result<Vec<(u64, Vec<String>)>, Broken> {
        let whole = read_from(text.as_bytes());
        for size in 1..4 {
            assert_eq!(read_from(std::io::BufReader::with_capacity(size, text.as_bytes())), whole, "buffer of {size}");
        }
        whole
    }

    fn read_from(input: impl BufRead) -> Result<Vec<(u64, Vec<String>)>, Broken> {
        let mut rows = Delimited::new(input, b',');
        std::iter::from_fn(|| rows.next().transpose()).map(|row| row.map(|row| (row.line, row.cells))).collect()
    }

    #[test]
    fn quotes_line_ends_and_line_numbers_are_those_of_spreadsheets() {
        for end in ["\n", "\r\n", "\r"] {
            let text = "a,\"b, \"\"c\"\"\"|\"two|lines\", \"d\" |||e 7\" x,".replace('|', end);
            let row = |line: u64, cells: &[&str]| (line, cells.iter().map(|&cell| cell.to_owned()).collect::<Vec<_>>());
            let rows = [
                row(1, &["a", "b, \"c\""]),
                row(2, &["two\nlines", "d "]),
                row(4, &[""]),
                row(5, &[""]),
                row(6, &["e 7\" x", ""]),
            ];
            assert_eq!(read(&text), Ok(rows.to_vec()), "{end:?}");
        }
    }

    #[test]
    fn a_missing_quote_that_would_hide_rows_is_an_error() {
        for text in ["a,b\nc,\"d\ne,f\n", "a,b\nc,\"d\ne,\"f\"\n"] {
            assert_eq!(read(text).expect_err(text).line, 2, "{text}");
        }
        assert_eq!(read("\"Big\" Tales,b\n").expect("harmless")[0].1, ["Big Tales", "b"]);
    }

    proptest! {
        #[test]
        fn any_cells_are_read_as_they_were_written(rows in proptest::collection::vec(proptest::collection::vec("[a,\" \n]{0,5}x", 2), 1..5)) {
            let mut writer = csv::WriterBuilder::new().quote_style(csv::QuoteStyle::Always).from_writer(Vec::new());
            for row in &rows {
                writer.write_record(row).expect("memory takes it");
            }
            let text = String::from_utf8(writer.into_inner().expect("flushes")).expect("UTF-8");
            let read: Vec<_> = read(&text).expect("whole").into_iter().map(|(_, cells)| cells).collect();
            prop_assert_eq!(read, rows);
        }
    }
}
