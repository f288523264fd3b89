//! Asks the shop which rows with an empty title or price are about new books.

use super::matching::{Fleet, Match};
use super::{BATCH, part};
use book_files::{FiledBook, Gaps};
use serve::CallError;

impl Fleet {
    /// Marks the rows whose books the shop does not have.
    pub(super) async fn mark_new(&self, gaps: &mut Gaps) -> Result<(), CallError> {
        let mut new = Vec::new();
        let mut books = gaps.books();
        loop {
            let batch = part(&mut books, BATCH);
            if batch.is_empty() {
                break;
            }
            let matches = self.matches(&batch).await?;
            let id = |book: &FiledBook| match matches.match_book(book) {
                Match::Known(id) => Some(id),
                Match::None | Match::Conflict(_) => None,
            };
            // A row may name an id that no book has.
            let states = self.states(&batch.iter().filter_map(id).collect()).await?;
            let is_new = |book: &&FiledBook| id(book).is_none_or(|id| !states.contains_key(&id));
            new.extend(batch.iter().filter(is_new).map(|book| book.at.clone()));
        }
        drop(books);
        for at in &new {
            gaps.mark_new(at);
        }
        Ok(())
    }
}
