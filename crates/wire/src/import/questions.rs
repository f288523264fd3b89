//! What an import asks before it changes the shop, and the answers.

use super::Excerpt;
use domain::message::Message;
use domain::tax::TaxClass;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Question {
    /// A column is not read, although it seems to decide about something. `value` is a cell that shows it.
    DroppedColumn { name: String, value: String, subject: ColumnSubject },
    /// These cells of the tax columns name no tax class. Each has the title of its first row.
    TaxValues { columns: String, values: BTreeMap<String, String> },
    /// The price of this many books changes by a factor of ten or more.
    TenfoldPrices(u64),
    /// Rows that may be a stocked book with a new number and price, or a used copy of it.
    UnclearCopies(Excerpt<Message>),
    /// No row adds a book or is about one of the shop.
    NoBooks,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ColumnSubject {
    Price,
    Tax,
    Copies,
    Condition,
    Visibility,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "each answers another question")]
pub struct Answers {
    pub drop_columns: bool,
    /// The same for these columns only.
    pub dropped: BTreeSet<String>,
    /// Leave out the rows that a column of visibility hides.
    pub skip_hidden: bool,
    /// The classes for the values of [`Question::TaxValues`].
    pub tax_classes: BTreeMap<String, TaxClass>,
    pub allow_tenfold: bool,
    pub same_isbn: Option<SameIsbn>,
    pub allow_empty: bool,
}

impl Answers {
    pub fn drops(&self, column: &str) -> bool {
        self.drop_columns || self.dropped.contains(column)
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The answer to [`Question::UnclearCopies`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SameIsbn {
    UsedCopy,
    SameBook,
}
