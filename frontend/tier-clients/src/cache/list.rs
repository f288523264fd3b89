//! Cached lists of books, each with its rendered body.
//!
//! The states of the books are in the cache of books. A list only counts their changes, and renders its body again at the next
//! request after one.

use crate::cache::{Book, Cache, list_body};
use bytes::Bytes;
use domain::ItemId;
use parking_lot::Mutex;
use serve::clock;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;
use wire::search::{SearchRequest, SearchResult};

/// Identifies a part of a list.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ListKey {
    /// Books of a topic, after an id.
    Books {
        /// The topic; `None` for all topics.
        topic: Option<Box<str>>,
        /// Whether books of subtopics are included.
        below: bool,
        /// The id after which the part begins.
        after: Option<ItemId>,
        /// Maximum number of books.
        limit: usize,
    },
    /// Other formats and volumes of a book, and other books of its author or topic.
    Related {
        /// The book to which the others are related.
        item: ItemId,
        /// Maximum number of books.
        limit: usize,
    },
    /// The offers of each ISBN that has more than one.
    Offers(Vec<domain::Isbn>),
    /// These books, as far as a catalog knows them.
    Items(Vec<ItemId>),
    /// The newest titles.
    Newest {
        /// Maximum number of books.
        limit: usize,
    },
    /// A search without typed words, such as that for the page of a topic.
    Search(Box<SearchRequest>),
}

impl ListKey {
    /// Approximate memory use, in bytes.
    pub fn weight(&self) -> usize {
        match self {
            Self::Books { topic, .. } => 64 + topic.as_ref().map_or(0, |topic| topic.len()),
            Self::Items(items) => 64 + size_of_val(items.as_slice()),
            Self::Offers(isbns) => 64 + size_of_val(isbns.as_slice()),
            Self::Search(request) => {
                let texts = [&request.topic, &request.language, &request.author, &request.series, &request.cursor];
                256 + texts.into_iter().flatten().map(String::len).sum::<usize>()
            }
            Self::Newest { .. } | Self::Related { .. } => 64,
        }
    }
}

/// A cached list of books.
#[derive(Debug)]
pub struct BookList {
    books: Vec<Arc<Book>>,
    /// What a search has found beside the books.
    search: Option<SearchResult<()>>,
    asked_at: Instant,
    /// Number of changes of the list's books.
    changes: AtomicU64,
    body: Mutex<Option<Arc<Body>>>,
}

#[derive(Debug)]
struct Body {
    bytes: Bytes,
    /// The books in the states that it shows.
    books: Vec<Arc<Book>>,
    /// The number of changes when it was rendered.
    changes: u64,
    /// When the next sale begins or ends, in Unix milliseconds.
    until_ms: Option<u64>,
}

impl BookList {
    /// Creates the list of `books`, which was requested at `asked_at`.
    pub fn new(books: Vec<Arc<Book>>, asked_at: Instant) -> Self {
        Self { books, search: None, asked_at, changes: AtomicU64::new(0), body: Mutex::new(None) }
    }

    #[must_use]
    pub fn with_search(self, search: Option<SearchResult<()>>) -> Self {
        Self { search, ..self }
    }

    /// Returns the totals and facets, if the list is the result of a search.
    pub fn search(&self) -> Option<&SearchResult<()>> {
        self.search.as_ref()
    }

    /// Returns the books as they were when the list was fetched.
    pub fn books(&self) -> &[Arc<Book>] {
        &self.books
    }

    /// Returns the time of the request for the list.
    pub fn asked_at(&self) -> Instant {
        self.asked_at
    }

    /// Records a change of one of the list's books.
    pub(super) fn mark_outdated(&self) {
        self.changes.fetch_add(1, Ordering::AcqRel);
    }

    /// Returns the body of the classic `GET /search` with these books. Renders it only if a book or its price has changed.
    ///
    /// A change is counted a moment after its book has entered the cache, and not at all in a list that was replaced. So
    /// `is_too_old` is asked about the books of the last body, for a reader who must not see an older state even then.
    pub fn body(&self, cache: &Cache, is_too_old: impl FnOnce(&[Arc<Book>]) -> bool) -> Bytes {
        // Read before the books: a change in between only makes the next request render again.
        let changes = self.changes.load(Ordering::Acquire);
        let last = self.body.lock().clone();
        if let Some(body) = last
            && body.changes == changes
            && body.until_ms.is_none_or(|until_ms| clock::now_ms() < until_ms)
            && !is_too_old(&body.books)
        {
            return body.bytes.clone();
        }
        let books = cache.current(self);
        let now_ms = clock::now_ms();
        let until_ms = books.iter().filter_map(|book| book.state().next_price_change_ms(now_ms)).min();
        let bytes = list_body(books.iter().map(Arc::as_ref));
        *self.body.lock() = Some(Arc::new(Body { bytes: bytes.clone(), books, changes, until_ms }));
        bytes
    }

    /// Approximate memory use with the rendered body, in bytes. Most of the books are shared with the cache of books.
    pub fn weight(&self) -> usize {
        let choices = self.search.iter().flat_map(|found| found.facets.topics.iter().chain(&found.facets.languages));
        let facets: usize = choices.map(|choice| 32 + choice.value.len()).sum();
        200 + facets + self.books.iter().map(|book| 16 + book.lookup().len()).sum::<usize>()
    }
}
