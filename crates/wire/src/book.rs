//! Staff enter a book, or correct its details.

use domain::tax::TaxClass;
use domain::{Isbn, ItemId, Money, OperatorName};
use serde::{Deserialize, Serialize};

/// The new value of one field, as staff have typed it. An empty text or `None` clears the field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Detail {
    Isbn(Option<Isbn>),
    Sku(String),
    Title(String),
    Authors(String),
    Shelf(String),
    TaxClass(TaxClass),
    Topic(String),
    Publisher(String),
    Year(Option<i16>),
    /// A code or a name, such as `de` or `German`.
    Language(String),
    Description(String),
}

/// Changes the named fields of a book. The others stay.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BookEdit {
    pub item: ItemId,
    pub details: Vec<Detail>,
    pub by: OperatorName,
}

/// Adds a book. It needs a title, and an ISBN or a number of the shop's own.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BookEntry {
    pub details: Vec<Detail>,
    pub price: Money,
    pub units: u32,
    pub by: OperatorName,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EntryOutcome {
    Added(ItemId),
    /// This book has the entry's own number or, if the entry has none, its ISBN. Nothing was changed.
    Exists(ItemId),
}
