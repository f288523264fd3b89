//! What an import would do to the shop, and what its undo has done.

use super::{ArchivedBooks, Deletions, Question};
use domain::change::FieldChange;
use domain::message::Message;
use domain::tax::TaxClass;
use domain::{Condition, Format, ItemId, Money};
use serde::{Deserialize, Serialize};

/// Maximum entries of a list in a report.
pub const MAX_LISTED: usize = 100;

/// The length of a list, and its beginning.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Excerpt<T> {
    pub number: u64,
    pub first: Vec<T>,
}

impl<T> Default for Excerpt<T> {
    fn default() -> Self {
        Self { number: 0, first: Vec::new() }
    }
}

impl<T> Excerpt<T> {
    pub fn add(&mut self, entry: impl FnOnce() -> T) {
        self.number += 1;
        if self.first.len() < MAX_LISTED {
            self.first.push(entry());
        }
    }

    /// The number of entries that are only counted.
    pub fn omitted(&self) -> u64 {
        self.number.saturating_sub(self.first.len() as u64)
    }
}

/// The effect that an import of the file would have on the shop.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Preview {
    pub new: u64,
    /// Known books with another value in any field.
    pub changed: u64,
    /// Known books with another number of units.
    pub recounted: u64,
    /// Rows that can't be imported: unknown books without a title or a price, and rows whose numbers belong to two books.
    pub unusable: u64,
    /// The first of those, with the reason.
    pub conflicts: Vec<Message>,
    /// Known books with another title.
    pub retitled: u64,
    /// The first retitled books: the position, the old and the new title.
    pub titles: Vec<Message>,
    /// Known books whose records the file deletes.
    pub deletions: Deletions,
    pub archived: ArchivedBooks,
    /// The first new books.
    pub new_books: Vec<NewTitle>,
    /// The copies of all new books.
    pub new_copies: u64,
    /// The first changed books: those whose price changes by the largest factor.
    pub changes: Vec<BookChange>,
    /// Books whose price changes by a factor of ten or more.
    pub tenfold: u64,
    /// The books whose copies change if the file is a stock count.
    pub copies: Excerpt<CopyChange>,
    /// Rows that another shop had hidden, and books that stay archived.
    pub off_sale: Excerpt<Message>,
    /// Books that get a picture of the archive as their cover.
    pub covers: u64,
    pub warnings: Vec<Message>,
    /// The open questions, which stop the import.
    pub questions: Vec<Question>,
    /// Identifies the new books and all changes of fields, and after a space the differences of copies.
    pub digest: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewTitle {
    pub title: String,
    #[serde(default)]
    pub authors: Option<String>,
    #[serde(default)]
    pub format: Option<Format>,
    pub price: Money,
    pub copies: u64,
    pub condition: Condition,
    pub tax_class: TaxClass,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookChange {
    pub item: ItemId,
    pub title: String,
    pub fields: Vec<FieldChange>,
    pub is_tenfold: bool,
}

/// The copies for sale before and after a stock count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CopyChange {
    pub item: ItemId,
    pub title: String,
    #[serde(default)]
    pub format: Option<Format>,
    #[serde(default)]
    pub condition: Condition,
    pub before: u64,
    pub after: u64,
}

/// The progress of taking an import's changes back.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Undo {
    pub phase: UndoPhase,
    /// Books that have got former values back.
    pub restored: u64,
    /// Books with fields that stay, each with the import's value and the present one.
    pub kept: Excerpt<BookChange>,
    #[serde(default)]
    pub list: ListUndo,
}

/// What an undo has done with a supplier's list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ListUndo {
    #[default]
    Nothing,
    Restored,
    /// Nothing, because a later import has replaced the list.
    Replaced,
}

impl Undo {
    /// Whether it can be started. What a later import has changed is undone by another try, after the undo of that import.
    pub fn is_possible(&self) -> bool {
        match self.phase {
            UndoPhase::Possible | UndoPhase::Stopped => true,
            UndoPhase::Running => false,
            UndoPhase::Done => self.kept.number > 0 || self.list == ListUndo::Replaced,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UndoPhase {
    #[default]
    Possible,
    Running,
    Done,
    /// It can be started again.
    Stopped,
}

impl Preview {
    /// Whether an earlier check showed the same effect. Sales since then matter only to a stock count.
    pub fn matches(&self, digest: &str, is_count: bool) -> bool {
        if is_count { self.digest == digest } else { self.digest.split(' ').next() == digest.split(' ').next() }
    }
}
