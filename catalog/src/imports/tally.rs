//! The results of an import, and the words for rows that brought no book.

use super::stock_count::CountReport;
use book_files::{FiledBook, Position};
use domain::message::{BookKey, Message, RowRemark};
use wire::import::{ArchivedBooks, Deletions};

/// Maximum rows without a book that are listed.
const MAX_LEFT_OUT: usize = 50;

/// The results of an import.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) added: u64,
    pub(crate) changed: u64,
    pub(crate) count: CountReport,
    /// Known books whose units differ from those in the file, which is no stock count.
    pub(crate) not_recounted: u64,
    pub(crate) deletions: Deletions,
    pub(crate) archived: ArchivedBooks,
    /// Rows that brought no book.
    pub(crate) left_out: u64,
    /// The first ones, with the reason.
    pub(crate) left_out_first: Vec<Message>,
}

impl Tally {
    pub(super) fn leave_out(&mut self, at: &Position, reason: RowRemark) {
        self.left_out += 1;
        if self.left_out_first.len() < MAX_LEFT_OUT {
            self.left_out_first.push(Message::at(at, reason));
        }
    }
}

/// Why an unknown book can't be added.
pub(super) fn incomplete(book: &FiledBook) -> RowRemark {
    if book.fields.title.is_none() { RowRemark::NeedsTitle(named(book)) } else { RowRemark::NeedsPrice(named(book)) }
}

/// The numbers of a book in a message.
fn named(book: &FiledBook) -> BookKey {
    match (&book.fields.sku, book.fields.isbn, book.id) {
        (Some(sku), ..) => BookKey::Sku(sku.clone()),
        (None, Some(isbn), _) => BookKey::Isbn(isbn),
        (None, None, Some(id)) => BookKey::Id(id),
        (None, None, None) => BookKey::None,
    }
}
