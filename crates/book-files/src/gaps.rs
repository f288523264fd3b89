//! Rows with an empty title or price. They change the other fields of a known book, but can't add a new one, so only the shop
//! can tell whether they are bad.

use super::{BadRow, FiledBook, Position};
use domain::message::{FieldName, RowRemark};
use domain::{Isbn, ItemId, Money};
use std::collections::BTreeMap;
use stock::Fields;

/// A field that a new book needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Required {
    Title,
    Price,
}

#[derive(Clone, Debug)]
struct Gap {
    field: Required,
    id: Option<ItemId>,
    isbn: Option<Isbn>,
    sku: Option<String>,
    /// Whether the shop does not have the book.
    is_new: bool,
}

/// The rows of a table that lack a required field.
#[derive(Clone, Debug, Default)]
pub struct Gaps {
    /// By their lines.
    rows: BTreeMap<u64, Gap>,
    /// The names of the columns in messages.
    title_column: Option<FieldName>,
    price_column: Option<FieldName>,
    /// The price of new books without one.
    price: Option<Money>,
}

impl Gaps {
    pub(super) fn new(title_column: Option<FieldName>, price_column: Option<FieldName>, price: Option<Money>) -> Self {
        Self { rows: BTreeMap::new(), title_column, price_column, price }
    }

    /// Remembers a row if it has a gap. A file without titles is about known books only.
    pub(super) fn add(&mut self, book: &FiledBook) {
        let (Position::Line(line), Some(_)) = (&book.at, &self.title_column) else { return };
        if book.variant.is_some() {
            return;
        }
        let field = match (&book.fields.title, book.fields.cost) {
            (None, _) => Required::Title,
            (Some(_), None) if self.price_column.is_some() || self.price.is_some() => Required::Price,
            (Some(_), _) => return,
        };
        let gap = Gap { field, id: book.id, isbn: book.fields.isbn, sku: book.fields.sku.clone(), is_new: false };
        self.rows.insert(*line, gap);
    }

    /// The numbers by which the books of these rows are found.
    pub fn books(&self) -> impl Iterator<Item = FiledBook> {
        self.rows.iter().map(|(line, gap)| FiledBook {
            at: Position::Line(*line),
            id: gap.id,
            fields: Fields { isbn: gap.isbn, sku: gap.sku.clone(), ..Fields::default() },
            ..FiledBook::default()
        })
    }

    /// Records that the shop does not have the book of this row.
    pub fn mark_new(&mut self, at: &Position) {
        if let Position::Line(line) = at
            && let Some(gap) = self.rows.get_mut(line)
        {
            gap.is_new = true;
        }
    }

    /// The rows of new books that can't be added.
    pub fn bad_rows(&self) -> impl Iterator<Item = BadRow> {
        self.rows.iter().filter(|(_, gap)| gap.is_new).filter_map(|(line, gap)| {
            let field = match gap.field {
                Required::Title => self.title_column.clone(),
                Required::Price if self.price.is_none() => self.price_column.clone(),
                Required::Price => return None,
            };
            Some(BadRow { field, ..BadRow::at(Position::Line(*line), RowRemark::EmptyInNewBook.into()) })
        })
    }

    /// Gives a new book without a price the default one. Returns `None` for a bad row.
    pub fn fill(&self, mut book: FiledBook) -> Option<FiledBook> {
        let Position::Line(line) = &book.at else { return Some(book) };
        match self.rows.get(line).filter(|gap| gap.is_new).map(|gap| gap.field) {
            None => (),
            Some(Required::Title) => return None,
            Some(Required::Price) => book.fields.cost = Some(self.price?),
        }
        Some(book)
    }
}
