//! Collects the cells of a workbook into rows, limits them, and chooses the sheet that has the books.

use super::super::worker::{Closed, Outlet, Worker};
use super::super::{MAX_COLUMNS, Row};
use super::too_large;
use domain::message::{FileError, Message, Position, ReadingNote, WorkbookError};
use std::borrow::Cow;

/// Maximum bytes of the texts of a row. About a hundred rows are in memory at a time.
const MAX_ROW_BYTES: usize = 512 << 10;
/// Maximum cells of a workbook, with the empty ones before the last of a row, and maximum bytes of their texts.
const MAX_CELLS: u64 = 50_000_000;
const MAX_TEXT_BYTES: u64 = 2 << 30;
const MAX_SHEETS: usize = 1000;
/// Maximum characters of the name of a sheet, and maximum names in a message.
const MAX_NAME: usize = 100;
const MAX_NAMED: usize = 10;

/// Why a workbook is not read to its end.
pub(super) enum Stop {
    /// No more rows are wanted.
    Closed,
    Error(Message),
}

impl From<Closed> for Stop {
    fn from(Closed: Closed) -> Self {
        Self::Closed
    }
}

/// How likely a sheet has the books.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rating {
    /// Its header has this many known names, and this many columns.
    Unclear(usize, usize),
    /// It is the table that is looked for.
    Clear,
}

/// The content of a cell.
pub(super) struct Value<'a> {
    text: Cow<'a, str>,
    is_number: bool,
    /// The currency that its format shows.
    pub(super) currency: Option<String>,
}

impl<'a> Value<'a> {
    pub(super) fn text(text: impl Into<Cow<'a, str>>) -> Self {
        Self { text: text.into(), is_number: false, currency: None }
    }

    /// Returns a number with the 15 digits that spreadsheets show, without the error of binary fractions.
    pub(super) fn number(number: f64) -> Self {
        let rounded = if number.fract() == 0.0 { number } else { format!("{number:.14e}").parse().unwrap_or(number) };
        Self { text: rounded.to_string().into(), is_number: true, currency: None }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.text.is_empty()
    }
}

enum Output {
    /// The name of the sheet whose rows follow.
    Choice(String),
    Row(Row),
    /// The name of another sheet.
    Other(String),
}

/// The rows of the chosen sheet.
pub(crate) struct Sheet {
    worker: Worker<Output>,
    name: String,
    others: Vec<String>,
}

impl Sheet {
    /// Starts a thread in which `read` passes on the cells of all visible sheets.
    pub(super) fn start(
        head: usize,
        rate: impl Fn(&[Row]) -> Rating + Send + 'static,
        read: impl FnOnce(&mut Sheets<'_>) -> Result<(), Stop> + Send + 'static,
    ) -> Self {
        let worker = Worker::start(move |to| {
            let mut sheets = Sheets {
                to,
                head,
                rate: &rate,
                state: State::Skipping,
                best: None,
                totals: Totals::default(),
                row: Row::default(),
                row_bytes: 0,
            };
            match read(&mut sheets).and_then(|()| sheets.finish()) {
                Ok(()) | Err(Stop::Closed) => Ok(()),
                Err(Stop::Error(reason)) => Err(reason),
            }
        });
        Self { worker, name: String::new(), others: Vec::new() }
    }

    /// Returns the next row that is not blank; `None` at the end.
    pub(crate) fn next(&mut self) -> Result<Option<Row>, Message> {
        loop {
            match self.worker.next()? {
                Some(Output::Choice(name)) => self.name = name,
                Some(Output::Other(name)) => self.others.push(format!("{name:?}")),
                Some(Output::Row(row)) if row.cells.iter().all(|cell| cell.trim().is_empty()) => (),
                Some(Output::Row(row)) => return Ok(Some(row)),
                None => return Ok(None),
            }
        }
    }

    /// Returns a note on the choice, if there were other sheets so far.
    pub(crate) fn note(&self) -> Option<ReadingNote> {
        let (first, more) = self.others.split_at(self.others.len().min(MAX_NAMED));
        (!first.is_empty()).then(|| match more.len() {
            0 => ReadingNote::Sheet(self.name.clone(), first.join(", ")),
            more => ReadingNote::SheetAmongMany(self.name.clone(), first.join(", "), more),
        })
    }
}

/// A sheet with its first rows.
struct Candidate {
    name: String,
    rows: Vec<Row>,
}

/// What happens with the cells of the current sheet.
enum State {
    /// Its first rows are collected.
    Rating(Candidate),
    /// It has the books.
    Reading,
    /// It has no books, and the next one may have them.
    Skipping,
    /// An earlier one had the books.
    Done,
}

/// What was read of a workbook.
#[derive(Default)]
struct Totals {
    sheets: usize,
    cells: u64,
    bytes: u64,
}

/// Receives the cells of all sheets, row by row.
pub(super) struct Sheets<'a> {
    to: &'a Outlet<Output>,
    /// The number of rows by which a sheet is rated.
    head: usize,
    rate: &'a dyn Fn(&[Row]) -> Rating,
    state: State,
    /// The most likely one of the unclear sheets.
    best: Option<(Rating, Candidate)>,
    totals: Totals,
    row: Row,
    row_bytes: usize,
}

impl Sheets<'_> {
    /// Begins the next sheet.
    pub(super) fn begin(&mut self, name: &str) -> Result<(), Stop> {
        self.end_sheet()?;
        self.totals.sheets += 1;
        if self.totals.sheets > MAX_SHEETS {
            return Err(too_large(WorkbookError::Sheets(MAX_SHEETS)));
        }
        let name = name.chars().take(MAX_NAME).collect();
        match self.state {
            State::Reading | State::Done => {
                self.state = State::Done;
                self.to.send(Output::Other(name))?;
            }
            State::Rating(_) | State::Skipping => self.state = State::Rating(Candidate { name, rows: Vec::new() }),
        }
        Ok(())
    }

    /// Whether the further cells of the current sheet are needed.
    pub(super) fn wants_cells(&self) -> bool {
        matches!(self.state, State::Rating(_) | State::Reading)
    }

    /// Adds the cell at this row and column, both from 0.
    pub(super) fn add(&mut self, (row, column): (u32, u32), value: &Value<'_>) -> Result<(), Stop> {
        let line = u64::from(row) + 1;
        if line != self.row.line {
            self.end_row()?;
            self.row.line = line;
        }
        if value.is_empty() || !self.wants_cells() {
            return Ok(());
        }
        let column = column as usize;
        if column >= MAX_COLUMNS {
            let reason = FileError::TooManyColumns(MAX_COLUMNS);
            return Err(Stop::Error(Message::at(&Position::Line(line), reason)));
        }
        self.row_bytes += value.text.len();
        if self.row_bytes > MAX_ROW_BYTES {
            return Err(too_large(WorkbookError::LongRow(line, MAX_ROW_BYTES >> 10)));
        }
        if self.row.cells.len() <= column {
            self.row.cells.resize(column + 1, String::new());
        }
        value.text.as_ref().clone_into(&mut self.row.cells[column]);
        self.row.currencies.extend(value.currency.clone().filter(|_| value.is_number).map(|name| (column, name)));
        self.row.numbers.extend(value.is_number.then_some(column));
        Ok(())
    }

    /// Ends the current row, which the sheet has this many times.
    pub(super) fn repeat_row(&mut self, times: u32) -> Result<(), Stop> {
        let mut row = Row { whole: true, ..std::mem::take(&mut self.row) };
        let bytes = std::mem::take(&mut self.row_bytes);
        if row.cells.is_empty() {
            return Ok(());
        }
        self.totals.cells += row.cells.len() as u64 * u64::from(times);
        self.totals.bytes += bytes as u64 * u64::from(times);
        if self.totals.cells > MAX_CELLS {
            return Err(too_large(WorkbookError::Cells(MAX_CELLS / 1_000_000)));
        }
        if self.totals.bytes > MAX_TEXT_BYTES {
            return Err(too_large(WorkbookError::TextSize(MAX_TEXT_BYTES >> 30)));
        }
        for _ in 1..times {
            self.pass_on(row.clone())?;
            row.line += 1;
        }
        self.pass_on(row)
    }

    fn end_row(&mut self) -> Result<(), Stop> {
        self.repeat_row(1)
    }

    fn pass_on(&mut self, row: Row) -> Result<(), Stop> {
        match &mut self.state {
            State::Reading => self.to.send(Output::Row(row))?,
            State::Rating(candidate) => {
                candidate.rows.push(row);
                if candidate.rows.len() >= self.head {
                    self.decide()?;
                }
            }
            State::Skipping | State::Done => (),
        }
        Ok(())
    }

    fn end_sheet(&mut self) -> Result<(), Stop> {
        self.end_row()?;
        self.decide()
    }

    /// Decides whether the sheet that is being rated has the books.
    fn decide(&mut self) -> Result<(), Stop> {
        let State::Rating(candidate) = &mut self.state else { return Ok(()) };
        let candidate =
            Candidate { name: std::mem::take(&mut candidate.name), rows: std::mem::take(&mut candidate.rows) };
        self.state = State::Skipping;
        if candidate.rows.is_empty() {
            return Ok(());
        }
        let rating = (self.rate)(&candidate.rows);
        let is_best = self.best.as_ref().is_none_or(|(best, _)| rating > *best);
        let other =
            if is_best { self.best.replace((rating, candidate)).map(|(_, other)| other) } else { Some(candidate) };
        if let Some(other) = other {
            self.to.send(Output::Other(other.name))?;
        }
        match rating {
            Rating::Clear => self.choose_best(),
            Rating::Unclear(..) => Ok(()),
        }
    }

    fn choose_best(&mut self) -> Result<(), Stop> {
        let Some((_, Candidate { name, rows })) = self.best.take() else { return Ok(()) };
        self.state = State::Reading;
        self.to.send(Output::Choice(name))?;
        Ok(rows.into_iter().try_for_each(|row| self.to.send(Output::Row(row)))?)
    }

    /// Ends the workbook. Without a table of books, the first rows of the best sheet show which columns have to be mapped.
    fn finish(&mut self) -> Result<(), Stop> {
        self.end_sheet()?;
        self.choose_best()
    }
}
