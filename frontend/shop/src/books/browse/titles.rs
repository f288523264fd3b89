//! Finds books by title, for the classic APIs and for new lines of lists. Other callers use the id, because two books may
//! share a title.

use super::{Answer, Browse};
use domain::ItemId;
use session::Seen;
use std::sync::Arc;
use tier_clients::cache::Book;

const BOOKS_PER_REQUEST: usize = 200;
/// Maximum books to look through. Few titles have words that occur in more books.
const MAX: usize = 4_000;

impl Browse {
    /// Returns the book with this title, with or without its subtitle, ignoring case. Of several, returns the one with the lowest id.
    pub async fn titled(&self, title: &str, seen: &Seen) -> Answer<Option<Arc<Book>>> {
        let normalized = title.trim().to_lowercase();
        if normalized.is_empty() {
            return Ok(None);
        }
        let mut after: Option<ItemId> = None;
        for _ in 0..MAX / BOOKS_PER_REQUEST {
            // A search for the words of the title finds every book that has the title.
            let part = self.find(title, after, BOOKS_PER_REQUEST, seen).await?.value;
            let has_title = |book: &Arc<Book>| {
                [book.state().full_title(), book.state().title.value.clone()]
                    .iter()
                    .any(|its| its.trim().to_lowercase() == normalized)
            };
            let found = part.books.into_iter().find(has_title);
            after = part.next;
            if found.is_some() || after.is_none() {
                return Ok(found);
            }
        }
        Ok(None)
    }
}
