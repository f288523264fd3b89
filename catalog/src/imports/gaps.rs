//! Asks the shop which rows with an empty title or price are about new books.

use super::catalogs::Catalogs;
use super::matching::FileKeys;
use super::{BATCH, part};
use book_files::{FiledBook, Gaps};
use peers::CallError;

impl Catalogs {
    /// Marks the rows whose books the shop does not have.
    pub(super) async fn mark_new(&self, gaps: &mut Gaps) -> Result<(), CallError> {
        let mut new = Vec::new();
        let mut books = gaps.books();
        loop {
            let batch = part(&mut books, BATCH);
            if batch.is_empty() {
                break;
            }
            let matches = self.find_books(&batch).await?.with_rows(&batch, FileKeys::default());
            let is_new = |book: &&FiledBook| matches.state(&matches.match_book(book)).is_none();
            new.extend(batch.iter().filter(is_new).map(|book| book.at.clone()));
        }
        drop(books);
        for at in &new {
            gaps.mark_new(at);
        }
        Ok(())
    }
}
