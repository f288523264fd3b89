//! Reads the books of a table, row by row: CSV in its many forms, or a workbook. Each error names its line and column.

mod attributes;
mod authors;
mod columns;
mod converter;
pub(crate) mod delimited;
mod dropped;
pub(crate) mod header;
mod inventory;
mod list_columns;
mod list_dates;
mod names;
mod prices;
mod products;
mod promotions;
mod row;
mod systems;
mod tax;
mod write;

pub(super) use columns::COLUMNS;
pub use columns::Mapping;
pub use products::is_system_number;
pub(super) use write::cell;
pub use write::{ExportOptions, ExportWriter};

use super::bounded::Bounded;
use super::source::{self, Row, Sheet, Workbook};
use super::values::{self, DateOrder};
use super::{BadRow, FiledBook, Found, Position, ReadOptions};
use crate::availability::without_offer;
use crate::bad_row::io_message;
use authors::AuthorColumns;
use converter::{Converted, Converter, PendingRow};
use delimited::{Broken, Delimited};
use domain::Format;
use domain::csv::unguarded;
use domain::message::{FieldName, FileError, Message, ReadingNote, RowRemark, WorkbookError};
use dropped::DroppedColumns;
use header::Header;
use list_columns::ListColumns;
use prices::PriceColumns;
use products::Products;
use promotions::PromotionColumns;
use row::{Layout, LazyOrder};
use std::collections::VecDeque;
use std::io::{BufRead, Chain, Cursor, Read};
use std::sync::Arc;
use systems::Kind;
use tax::TaxColumns;
use wire::import::{FileColumn, Question};

/// Maximum characters of a sample.
const MAX_SAMPLE: usize = 60;

/// The text of a file. Its beginning was read to find the header.
type Text = Bounded<Chain<Cursor<Vec<u8>>, source::Text>>;

enum Rows {
    Text(Box<Delimited<Text>>),
    Workbook { first: VecDeque<Row>, others: Sheet },
}

impl Rows {
    fn next(&mut self) -> Result<Option<Row>, Broken> {
        match self {
            Self::Text(rows) => {
                rows.input().next_book();
                rows.next()
            }
            Self::Workbook { first, others } => match first.pop_front() {
                Some(row) => Ok(Some(row)),
                None => others.next().map_err(|error| Broken { line: 0, reason: error }),
            },
        }
    }

    /// Returns a note on the encoding of a text, or on the sheets of a workbook.
    fn note(&mut self) -> Option<ReadingNote> {
        match self {
            Self::Text(rows) => rows.input().inner().get_ref().1.note(),
            Self::Workbook { others, .. } => others.note(),
        }
    }
}

/// Reads the books of a table.
pub(super) struct Table {
    rows: Rows,
    layout: Arc<Layout>,
    converter: Converter,
    /// The names of the columns, as in the file.
    names: Vec<String>,
    /// The first row of a workbook with a cell to the right of the named columns.
    stray_line: Option<u64>,
    products: Products,
    authors: AuthorColumns,
    promotions: PromotionColumns,
    dropped: DroppedColumns,
    taxes: TaxColumns,
    prices: PriceColumns,
    /// `None` unless the file is a supplier's list.
    list: Option<ListColumns>,
    is_changes: bool,
    /// Whether the file can't be read any further.
    is_over: bool,
}

/// The rows of a file below its header.
pub(super) struct Opened {
    header: Header,
    rows: Rows,
    /// Whether it lists a till's sales, whose quantities would be taken for the copies in stock.
    is_from_till: bool,
}

impl Opened {
    /// Finds the header of a text.
    ///
    /// # Errors
    /// If the file is no table, or can't be read.
    pub(super) fn text(mut text: source::Text, mapping: &Mapping) -> Result<Self, BadRow> {
        let mut head = Vec::new();
        while head.len() < header::MAX_HEAD {
            let more = text.fill_buf().map_err(|error| BadRow::of_file(io_message(error)))?;
            let length = more.len();
            if length == 0 {
                break;
            }
            head.extend_from_slice(more);
            text.consume(length);
        }
        if head.contains(&0) {
            return Err(BadRow::of_file(FileError::NoText.into()));
        }
        let (delimiter, header) =
            header::in_text(&head, mapping).ok_or_else(|| BadRow::of_file(FileError::Empty.into()))?;
        let mut samples = Delimited::new(head.as_slice(), delimiter);
        let samples =
            std::iter::from_fn(|| samples.next().ok().flatten()).skip(header.above + 1).take(header::MAX_ROWS);
        // The last row of a long file's beginning may be cut off.
        let is_from_till = header.is_from_till(samples.filter(|row| row.whole || head.len() < header::MAX_HEAD));
        let mut rows = Delimited::new(Bounded::new(Read::chain(Cursor::new(head), text)), delimiter);
        for _ in 0..=header.above {
            rows.next().map_err(BadRow::from)?;
        }
        Ok(Self { header, rows: Rows::Text(Box::new(rows)), is_from_till })
    }

    /// Finds the sheet with the books, and its header.
    pub(super) fn workbook(workbook: Workbook, mapping: &Mapping) -> Result<Self, BadRow> {
        let own_mapping = mapping.clone();
        let mut rows = workbook.sheet(header::MAX_ROWS, move |rows| header::rate(rows, &own_mapping));
        let mut first = VecDeque::new();
        while first.len() < header::MAX_ROWS
            && let Some(row) = rows.next().map_err(BadRow::of_file)?
        {
            first.push_back(row);
        }
        let header = header::in_rows(first.make_contiguous(), mapping);
        let header = header.ok_or_else(|| BadRow::of_file(WorkbookError::Empty.into()))?;
        first.drain(..=header.above);
        let is_from_till = header.is_from_till(first.iter().cloned());
        Ok(Self { header, rows: Rows::Workbook { first, others: rows }, is_from_till })
    }

    /// The names of the columns, with a sample of each, and ours where the name is known. Those by which an export groups and
    /// hides its products are left out, because they can't be changed.
    pub(super) fn columns(mut self, reading: &ReadOptions) -> Vec<FileColumn> {
        let names = self.header.names();
        if self.is_from_till {
            return Vec::new();
        }
        let availability = names::availability_place(&names).filter(|_| reading.is_supplier_list);
        let export = reading.mapping.columns(&names, false).ok().filter(|columns| columns.system.is_some());
        let ours = |place, name| match (&export, names::usual(name)) {
            (Some(export), _) => {
                let is_free = export.uses_of(place).all(|used| used == "variant");
                export.uses_of(place).filter_map(names::own).min().or(is_free.then_some(""))
            }
            (None, Some((ours, _))) if ours != "id" => Some(ours),
            (None, _) => Some(if availability == Some(place) { columns::AVAILABILITY } else { "" }),
        };
        let next = self.rows.next().ok().flatten().unwrap_or_default();
        let with_name = names.iter().enumerate().filter(|(_, name)| !name.is_empty());
        let columns = with_name.filter_map(|(place, name)| {
            let sample = next.cells.get(place).map_or_default(|cell| cell.chars().take(MAX_SAMPLE).collect());
            Some(FileColumn { name: name.clone(), sample, ours: ours(place, name.as_str())?.to_owned() })
        });
        columns.collect()
    }

    /// Reads all dates, and returns their order of day and month if they agree on one.
    pub(super) fn date_order(mut self, reading: &ReadOptions) -> Option<DateOrder> {
        let columns = reading.mapping.columns(&self.header.names(), reading.is_supplier_list).ok()?;
        let places =
            ["published", "expected", "on_sale", "sale_from", "sale_until"].map(|ours| columns.places(ours)).concat();
        let rows = std::iter::from_fn(|| self.rows.next().ok().flatten());
        values::common_order(rows.flat_map(|row| places.iter().filter_map(move |place| row.cells.get(*place).cloned())))
    }
}

impl Table {
    /// Finds the columns.
    ///
    /// # Errors
    /// If a column is missing, unknown or duplicate.
    pub(super) fn new(opened: Opened, reading: &ReadOptions, date_order: LazyOrder) -> Result<Self, BadRow> {
        let Opened { header, mut rows, is_from_till } = opened;
        let names = header.names();
        if is_from_till {
            return Err(BadRow::of_file(FileError::TillSales.into()));
        }
        let find_columns = || {
            let mut columns = reading.mapping.columns(&names, reading.is_supplier_list)?;
            let prices = PriceColumns::new(&mut columns, &names, reading)?;
            let list = reading.is_supplier_list.then(|| ListColumns::new(&mut columns, &names, reading)).transpose()?;
            Ok((columns, prices, list))
        };
        let (columns, prices, list) = find_columns().map_err(|reason| {
            let reason = match rows.note() {
                Some(note) => Message::WithNote(Box::new(reason), note),
                None => reason,
            };
            BadRow::at(Position::Line(header.row.line), reason)
        })?;
        let dropped = DroppedColumns::new(&columns, &names, reading);
        let authors = AuthorColumns::new(&columns, &names, reading);
        let taxes = TaxColumns::new(&columns, &names, reading);
        let layout = Arc::new(Layout { columns, date_order, is_supplier_list: reading.is_supplier_list });
        Ok(Self {
            rows,
            converter: Converter::start(layout.clone()),
            layout,
            names,
            stray_line: None,
            products: Products::default(),
            authors,
            promotions: PromotionColumns::new(reading),
            dropped,
            taxes,
            prices,
            list,
            is_changes: reading.answers.is_changes,
            is_over: false,
        })
    }

    /// Returns notes on how the file was read, and on what was ignored; empty if there are none.
    pub(super) fn notes(&mut self) -> Vec<ReadingNote> {
        let system = self.layout.columns.system.map(|system| ReadingNote::Export(system.name.to_string()));
        let ignored: Vec<_> =
            self.layout.columns.ignored.iter().filter(|name| !self.taxes.has_read(name)).cloned().collect();
        let ignored = (!ignored.is_empty()).then(|| ReadingNote::IgnoredColumns(ignored.join(", ")));
        let stray = self.stray_line.map(ReadingNote::StrayCells);
        [system, self.rows.note(), ignored, stray].into_iter().flatten().collect()
    }

    /// Whether columns are ignored that an operator could map.
    pub(super) fn has_unknown_columns(&self) -> bool {
        self.layout.columns.system.is_none() && !self.layout.columns.ignored.is_empty()
    }

    pub(super) fn questions(&self) -> Vec<Question> {
        let vocabularies = self.list.iter().flat_map(ListColumns::questions);
        let columns = self.dropped.questions().chain(self.taxes.question());
        let export = self.authors.question().into_iter().chain(self.promotions.question());
        self.prices.question().into_iter().chain(vocabularies).chain(columns).chain(export).collect()
    }

    /// The system whose export it is, by its name in a mapping.
    pub(super) fn export(&self) -> Option<&'static str> {
        self.layout.columns.system.map(|system| system.id)
    }

    /// Whether it is a supplier's list without a column about availability.
    pub(super) fn is_silent_list(&self) -> bool {
        self.list.as_ref().is_some_and(ListColumns::is_silent)
    }

    /// Completes a converted row, and adds what a supplier's list says about its title.
    fn title(&mut self, row: &Row, converted: Found) -> Found {
        let found = self.book(row, converted);
        let columns = &self.layout.columns;
        let format = products::cell(row, columns, "format");
        // The shop's own files can say `e-book`, because staff can enter that format.
        let is_own_name = self.list.is_none() && format.parse::<Format>().is_ok();
        let is_download = matches!(found, Found::Book(..)) && !is_own_name && values::format::is_download(format);
        let found = if is_download { Found::LeftOut((None, RowRemark::Download.into())) } else { found };
        let Some(list) = &mut self.list else { return found };
        let refusal = match found {
            Found::Book(book, _) if book.fields.cost.is_some_and(|price| price.is_zero()) && !book.fields.is_used() => {
                Found::LeftOut((columns.field_name("price"), RowRemark::ZeroPrice.into()))
            }
            Found::Book(mut book, mut omitted) => {
                book.availability = list.read(row, columns, &book, &mut omitted);
                // A change that only has a new price does not lift an embargo.
                book.fields.on_sale.take_if(|day| day.is_none() && self.is_changes && book.availability.is_none());
                return Found::Book(book, omitted);
            }
            other => other,
        };
        let Ok(isbn) = values::isbn(values::barcode(products::cell(row, columns, "isbn"))) else { return refusal };
        let availability = list.read(row, columns, &FiledBook::default(), &mut Vec::new());
        Found::Unlisted(isbn, without_offer(availability), Box::new(refusal))
    }

    fn book(&mut self, row: &Row, mut found: Found) -> Found {
        if let Some(cell) = self.dropped.watch(row) {
            let title = products::cell(row, &self.layout.columns, "title");
            return Found::LeftOut((None, RowRemark::OffSale(format!("{title:.100}"), cell).into()));
        }
        let other_currency = self.prices.watch(row, &self.layout.columns);
        if let Found::Book(book, lost) = &mut found {
            if let Some(wrong) = other_currency {
                return Found::Bad(wrong);
            }
            lost.extend(self.prices.take_later_price(row, &self.layout.columns, book));
            self.taxes.classify(book, row);
            let sale_remark = self.promotions.read(row, &self.layout, book);
            lost.extend(sale_remark.map(|remark| (self.column("price"), remark.into())));
            self.authors.watch(row, book);
            lost.retain(|(field, _)| book.fields.tax_class.is_none() || *field != self.column("tax_class"));
        }
        found
    }

    /// The name of a column in error messages.
    pub(super) fn column(&self, ours: &str) -> Option<FieldName> {
        self.layout.columns.field_name(ours)
    }

    /// Fills missing cells at the end of a row, removes empty ones after the last column, and the guards against formulas.
    fn fitted(&mut self, mut row: Row) -> Result<Row, Found> {
        let (cells, width) = (row.cells.len(), self.names.len());
        if cells < width && !row.whole {
            return Err(Found::Broken(FileError::CutInRow.into()));
        }
        if row.cells.iter().skip(width).any(|cell| !cell.trim().is_empty()) {
            match self.rows {
                // A delimiter too many has moved the other cells.
                Rows::Text(_) => {
                    return Err(Found::Bad((None, RowRemark::Width(cells, width).into())));
                }
                Rows::Workbook { .. } => self.stray_line = self.stray_line.or(Some(row.line)),
            }
        }
        row.cells.resize(width, String::new());
        for cell in row.cells.iter_mut().filter(|cell| cell.contains('\'')) {
            *cell = unguarded(if self.layout.columns.is_export { cell } else { cell.trim_start() });
        }
        Ok(row)
    }

    /// Whether the row says nothing about a book. Further pictures of a product have rows of their own.
    fn is_empty(&self, row: &Row) -> bool {
        let places = ["id", "isbn", "sku", "title", "price"].iter().flat_map(|ours| self.layout.columns.places(ours));
        let is_blank = |place: &usize| row.cells.get(*place).is_none_or(|cell| cell.trim().is_empty());
        let is_picture = self.layout.columns.has("product") && self.layout.columns.kind() != Some(Kind::Inventory);
        row.cells.iter().all(|cell| cell.trim().is_empty()) || (is_picture && places.into_iter().all(is_blank))
    }

    /// Reads the next row that says something.
    fn next_row(&mut self) -> Option<PendingRow> {
        while !self.is_over {
            let row = match self.rows.next() {
                Ok(row) => {
                    self.is_over = row.is_none();
                    row?
                }
                Err(Broken { line, reason }) => {
                    self.is_over = true;
                    return Some(PendingRow::Refused(line, Found::Broken(reason)));
                }
            };
            if self.is_empty(&row) {
                continue;
            }
            let line = row.line;
            return Some(match self.fitted(row) {
                Ok(row) if self.is_empty(&row) => continue,
                Ok(row) => match self.products.complete(row, &self.layout.columns, &self.names) {
                    Ok((row, attributes)) => PendingRow::Cells(row, attributes),
                    Err(reason) => PendingRow::Refused(line, Found::LeftOut((None, reason.into()))),
                },
                Err(found) => {
                    self.is_over = matches!(found, Found::Broken(_));
                    PendingRow::Refused(line, found)
                }
            });
        }
        None
    }
}

impl Iterator for Table {
    type Item = (Position, Found);

    fn next(&mut self) -> Option<Self::Item> {
        while self.converter.has_room() && !self.is_over {
            let batch = converter::batch(|| self.next_row());
            self.converter.send(batch);
        }
        let Converted { line, row, found } = self.converter.next()?;
        Some((Position::Line(line), if let Some(row) = row { self.title(&row, found) } else { found }))
    }
}

impl From<Broken> for BadRow {
    fn from(Broken { line, reason }: Broken) -> Self {
        Self { ends_file: true, ..Self::at(Position::Line(line), reason) }
    }
}

#[cfg(test)]
mod tests;
