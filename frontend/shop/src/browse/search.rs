//! Search: the catalogs' index finds the books, and each is returned in its current state.

use super::lists::any_is_older;
use super::{Browse, BrowseError, Found};
use crate::session::Seen;
use domain::Problem;
use public_api::v1;
use std::sync::Arc;
use std::time::Instant;
use tier_clients::cache::{Book, BookList};
use wire::search::{SearchRequest, Suggestion};

/// Maximum books in one answer of a catalog.
const MAX_BOOKS_PER_REQUEST: usize = 100;
/// Maximum suggested titles.
const MAX_SUGGESTIONS: usize = 8;

/// A page of search results.
pub type Results = wire::search::SearchResult<Arc<Book>>;

impl Browse {
    /// Searches for books. Sends several requests if the limit exceeds the size of one answer.
    ///
    /// # Errors
    /// A problem with status 422 if the query is invalid, 503 if no catalog answers.
    pub async fn search(&self, mut request: SearchRequest, seen: &Seen) -> Result<Found<Results>, Problem> {
        let most = request.limit;
        request.limit = most.min(MAX_BOOKS_PER_REQUEST);
        let mut found = self.search_part(&request, seen).await?;
        while found.value.books.len() < most
            && let Some(next) = found.value.next.take()
        {
            request.limit = (most - found.value.books.len()).min(MAX_BOOKS_PER_REQUEST);
            request.cursor = Some(next);
            let part = self.search_part(&request, seen).await?;
            found.stale |= part.stale;
            found.value.next = part.value.next;
            found.value.has_single_offers &= part.value.has_single_offers;
            found.value.books.extend(part.value.books);
        }
        Ok(found)
    }

    async fn search_part(&self, request: &SearchRequest, seen: &Seen) -> Result<Found<Results>, Problem> {
        let asked_at = Instant::now();
        self.0.cache.count_miss();
        let mut found = self.0.catalogs.search(request).await.map_err(BrowseError::from)??;
        let states = std::mem::take(&mut found.books);
        let list = BookList::new(self.0.cache.found(states, asked_at), asked_at);
        let books = match self.newer_books(&list, seen).await {
            Some(books) => books,
            None => list.books().to_vec(),
        };
        let stale = any_is_older(&books, seen);
        let wire::search::SearchResult {
            has_single_offers,
            total,
            unfiltered,
            facets,
            next,
            meant,
            partial,
            unknown,
            ..
        } = found;
        let value = Results { books, has_single_offers, total, unfiltered, facets, next, meant, partial, unknown };
        Ok(Found { value, hit: false, stale })
    }

    /// Returns titles that complete what the customer types; none for empty text.
    pub async fn suggestions(&self, typed: &str) -> Result<Vec<Suggestion>, Problem> {
        if typed.trim().is_empty() {
            return Ok(Vec::new());
        }
        let request =
            SearchRequest { q: typed.to_owned(), limit: MAX_SUGGESTIONS, by_title: true, ..SearchRequest::default() };
        let found = self.search_part(&request, &Seen::default()).await?;
        let suggestion = |book: &Arc<Book>| {
            let v1::Book { id, title, authors, .. } = v1::Book::from(book.state());
            Suggestion { id, title, authors }
        };
        Ok(found.value.books.iter().map(suggestion).collect())
    }
}
