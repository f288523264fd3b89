//! Lists the books whose records a supplier has deleted. That says nothing about the shop's own copies, so they stay for sale,
//! and the bookseller decides.

use book_files::Position;
use domain::ItemState;
use domain::message::{Message, RowRemark};
use wire::import::Deletions;

/// Maximum books that are listed.
const MAX_LISTED: usize = 1000;

/// Adds a book of the shop to the list.
pub(super) fn add(deletions: &mut Deletions, at: &Position, book: &ItemState) {
    deletions.number += 1;
    if deletions.first.len() < MAX_LISTED {
        deletions.first.push(Message::at(at, RowRemark::Deleted(book.title.value.clone(), book.id, book.count())));
    }
}
