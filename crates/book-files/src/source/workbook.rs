//! Reads the sheet of a workbook that has the books: Excel or OpenDocument.
//!
//! A small file can describe more cells and texts than fit into any memory. So cells are streamed through `sheets`, which limits
//! them, and what the reader of Excel files keeps in memory is measured before it starts: by `parts`, and by `xls` for the old format.

mod budget;
mod ods;
mod parts;
mod sheets;
mod xls;

pub(super) use sheets::{Rating, Sheet};

use super::{Input, Row, Workbook};
use crate::values::currency::in_number_format;
use budget::Budget;
use calamine::{Cell, Data, DataRef, Reader, SheetType, SheetVisible, Style, Xls, XlsError, XlsOptions, Xlsb, Xlsx};
use domain::message::{Message, WorkbookError};
use sheets::{Sheets, Stop, Value};
use std::fmt::Display;
use std::io::{Seek, SeekFrom};
use std::sync::atomic::Ordering;

/// The formats of workbooks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Excel since 2007.
    Xlsx,
    /// The binary form of it.
    Xlsb,
    /// Excel until 2003.
    Xls,
    /// OpenDocument, as LibreOffice writes it.
    Ods,
}

impl Workbook {
    /// Starts to read the first visible sheet that `rate` takes for a table of books by its first `head` rows, or else the most
    /// likely one.
    pub(super) fn sheet(self, head: usize, rate: impl Fn(&[Row]) -> Rating + Send + 'static) -> Sheet {
        Sheet::start(head, rate, move |sheets| self.read(sheets))
    }

    fn read(self, sheets: &mut Sheets<'_>) -> Result<(), Stop> {
        let Self { mut file, kind, max_rows } = self;
        let mut budget = Budget::new(file.seek(SeekFrom::End(0)).map_err(unreadable)?, max_rows);
        match kind {
            Kind::Xlsx | Kind::Xlsb => parts::measure(&mut file, &mut budget)?,
            Kind::Xls => xls::measure(&mut file, &mut budget)?,
            Kind::Ods => (),
        }
        file.rewind().map_err(unreadable)?;
        // The progress is that of reading the cells.
        file.get_ref().read.store(0, Ordering::Relaxed);
        match kind {
            Kind::Xlsx => read_xlsx(file, sheets),
            Kind::Xlsb => read_xlsb(file, sheets),
            Kind::Xls => read_xls(file, &budget, sheets),
            Kind::Ods => ods::read(file, sheets),
        }
    }
}

fn unreadable(error: impl Display) -> Stop {
    damaged(Message::text(error))
}

fn damaged(reason: Message) -> Stop {
    Stop::Error(Message::WorkbookUnreadable(Box::new(reason)))
}

/// The error of a workbook beyond a limit.
fn too_large(reason: WorkbookError) -> Stop {
    Stop::Error(Message::WorkbookTooLarge(reason))
}

/// The names of the visible sheets with cells.
fn names(workbook: &impl Reader<Input>) -> Vec<String> {
    let sheets = workbook.sheets_metadata().iter();
    let visible = sheets.filter(|sheet| sheet.visible == SheetVisible::Visible && sheet.typ == SheetType::WorkSheet);
    visible.map(|sheet| sheet.name.clone()).collect()
}

fn read_xlsx(file: Input, sheets: &mut Sheets<'_>) -> Result<(), Stop> {
    let mut workbook = Xlsx::new(file).map_err(unreadable)?;
    for name in names(&workbook) {
        sheets.begin(&name)?;
        if sheets.wants_cells() {
            let mut cells = workbook.worksheet_cells_reader(&name).map_err(unreadable)?;
            let currency = |style: &Style| in_number_format(&style.number_format.as_ref()?.format_code);
            let currencies: Vec<Option<String>> = cells.styles().iter().map(currency).collect();
            let with_currency = |(cell, style): (_, usize)| (cell, currencies.get(style).cloned().flatten());
            stream(sheets, || Ok(cells.next_cell_with_style_id().map_err(unreadable)?.map(with_currency)))?;
        }
    }
    Ok(())
}

fn read_xlsb(file: Input, sheets: &mut Sheets<'_>) -> Result<(), Stop> {
    let mut workbook = Xlsb::new(file).map_err(unreadable)?;
    for name in names(&workbook) {
        sheets.begin(&name)?;
        if sheets.wants_cells() {
            let mut cells = workbook.worksheet_cells_reader(&name).map_err(unreadable)?;
            stream(sheets, || Ok(cells.next_cell().map_err(unreadable)?.map(|cell| (cell, None))))?;
        }
    }
    Ok(())
}

/// Passes on the cells of a sheet as long as they are wanted, each with the currency of its format.
fn stream<'a>(
    sheets: &mut Sheets<'_>,
    mut next: impl FnMut() -> Result<Option<(Cell<DataRef<'a>>, Option<String>)>, Stop>,
) -> Result<(), Stop> {
    while sheets.wants_cells()
        && let Some((cell, currency)) = next()?
    {
        let mut value = match cell.get_value() {
            DataRef::SharedString(text) => Value::text(*text),
            other => value(other.clone().into()),
        };
        value.currency = currency;
        sheets.add(cell.get_position(), &value)?;
    }
    Ok(())
}

/// Reads the old format, whose reader keeps each sheet in memory as a rectangle.
fn read_xls(file: Input, budget: &Budget, sheets: &mut Sheets<'_>) -> Result<(), Stop> {
    let mut options = XlsOptions::default();
    // The reader hands out a copy of the rectangle.
    options.max_cells = budget.left() / (2 * size_of::<Data>());
    let mut workbook = Xls::new_with_options(file, options).map_err(|error| match error {
        XlsError::CellLimitExceeded { requested, .. } => too_large(WorkbookError::Span(requested)),
        error => unreadable(error),
    })?;
    for name in names(&workbook) {
        sheets.begin(&name)?;
        if !sheets.wants_cells() {
            continue;
        }
        let range = workbook.worksheet_range(&name).map_err(unreadable)?;
        let (top, left) = range.start().unwrap_or_default();
        let place = |start: u32, offset: usize| start.saturating_add(u32::try_from(offset).unwrap_or(u32::MAX));
        for (row, column, data) in range.used_cells() {
            sheets.add((place(top, row), place(left, column)), &value(data.clone()))?;
        }
    }
    Ok(())
}

/// Returns the value as a person would type it.
fn value(data: Data) -> Value<'static> {
    match data {
        Data::Empty => Value::text(""),
        Data::String(text) | Data::DateTimeIso(text) | Data::DurationIso(text) => Value::text(text),
        Data::Int(number) => Value::text(number.to_string()),
        Data::Float(number) => Value::number(number),
        Data::Bool(value) => Value::text(value.to_string()),
        Data::DateTime(time) => {
            let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
            let text = format!("{year:04}-{month:02}-{day:02}");
            let is_midnight = (hour, minute, second) == (0, 0, 0);
            Value::text(if is_midnight { text } else { format!("{text}T{hour:02}:{minute:02}:{second:02}") })
        }
        Data::Error(error) => Value::text(error.to_string()),
    }
}

#[cfg(test)]
mod tests;
