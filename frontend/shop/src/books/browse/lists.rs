//! Reads many books: topics, pages of a list, the newest titles, and search by words.
//!
//! The rule for one book applies to each of them: a list shows the current state of its books.

use super::{Answer, Browse, BrowseError, Found, Topics, landed};
use crate::books::topics::has_topics;
use bytes::Bytes;
use domain::{ItemId, ItemState, topic};
use session::Seen;
use std::collections::HashMap;
use std::future::Future;
use std::sync::Arc;
use std::time::Instant;
use tier_clients::cache::{Book, BookList, ListKey};
use wire::calls::{FindBooks, ListBooks, ListNewest, ListRelated, ListTopics, ReadOffers};

/// Books per request to a catalog.
const BOOKS_PER_REQUEST: usize = 1_000;
/// Maximum books of a list that is read without a limit.
const MAX_LIST_BOOKS: usize = 200_000;

/// A page of a list.
#[derive(Clone, Debug)]
pub struct Part {
    pub books: Vec<Arc<Book>>,
    /// The last book of this page, if more follow.
    pub next: Option<ItemId>,
}

impl Part {
    /// Creates a page of the first `limit` books. `books` has one more if another page follows.
    fn from_books(mut books: Vec<Arc<Book>>, limit: usize) -> Self {
        let more = books.len() > limit;
        books.truncate(limit);
        let next = if more { books.last().map(|book| book.id()) } else { None };
        Self { books, next }
    }
}

impl Browse {
    /// Returns the body of a topic's list for the classic API. The list of an unknown topic is empty.
    pub async fn topic_body(&self, topic: &str, seen: &Seen) -> Answer<Found<Bytes>> {
        let cached = self.0.cache.topic(topic).map(|list| (Arc::clone(&list), list.asked_at()));
        let found = match self.fresh_cached(cached.as_ref(), || self.fetch_topic(topic)) {
            Some(found) => found,
            None => Box::pin(self.fetched(cached, self.fetch_topic(topic))).await?,
        };
        if let Some(books) = Box::pin(self.newer_books(&found.value, seen)).await {
            let body = tier_clients::cache::list_body(books.iter().map(Arc::as_ref));
            let stale = found.stale || any_is_older(&books, seen);
            return Ok(Found { value: body, hit: found.hit, stale });
        }
        let body = found.value.body(&self.0.cache, |books| any_is_older(books, seen));
        Ok(found.map(|_| body))
    }

    fn fetch_topic(&self, topic: &str) -> impl Future<Output = Answer<Arc<BookList>>> + use<> {
        let (inner, topic) = (Arc::clone(&self.0), Box::<str>::from(topic));
        landed(self.0.topic_flights.ask(topic.clone(), move || async move {
            let asked_at = Instant::now();
            let mut states: Vec<ItemState> = Vec::new();
            loop {
                let after = states.last().map(|state| state.id);
                let query = ListBooks { topic: Some(topic.to_string()), below: false, after, limit: BOOKS_PER_REQUEST };
                let chunk = inner.catalogs.read(&query).await?;
                let last = chunk.len() < BOOKS_PER_REQUEST;
                states.extend(chunk);
                if last || states.len() >= MAX_LIST_BOOKS {
                    break;
                }
            }
            let books = inner.cache.absorb_all(states, asked_at);
            let list = Arc::new(BookList::new(books, asked_at));
            inner.cache.keep_topic(&topic, Arc::clone(&list));
            Ok(list)
        }))
    }

    /// Returns at most `limit` books of a topic, or of all topics, by id, after the id `after`.
    pub async fn books(
        &self,
        topic: Option<&str>,
        after: Option<ItemId>,
        limit: usize,
        seen: &Seen,
    ) -> Answer<Found<Part>> {
        self.part(topic, false, after, limit, seen).await
    }

    /// Like [`books`](Self::books), with the books of all topics below this one.
    pub async fn books_below(
        &self,
        topic: Option<&str>,
        after: Option<ItemId>,
        limit: usize,
        seen: &Seen,
    ) -> Answer<Found<Part>> {
        self.part(topic, topic.is_some(), after, limit, seen).await
    }

    async fn part(
        &self,
        topic: Option<&str>,
        below: bool,
        after: Option<ItemId>,
        limit: usize,
        seen: &Seen,
    ) -> Answer<Found<Part>> {
        // Request one book more, to know whether there is a next page.
        let key = ListKey::Books { topic: topic.map(Into::into), below, after, limit: limit + 1 };
        let found = self.list(key, seen).await?;
        Ok(found.map(|books| Part::from_books(books, limit)))
    }

    /// Returns the newest titles, the latest first.
    pub async fn newest(&self, limit: usize, seen: &Seen) -> Answer<Found<Vec<Arc<Book>>>> {
        self.list(ListKey::Newest { limit }, seen).await
    }

    pub(super) async fn list(&self, key: ListKey, seen: &Seen) -> Answer<Found<Vec<Arc<Book>>>> {
        let found = self.cached_list(&key).await?;
        Ok(self.current_books(&found, seen).await)
    }

    pub(super) async fn cached_list(&self, key: &ListKey) -> Answer<Found<Arc<BookList>>> {
        let cached = self.0.cache.list(key).map(|list| (Arc::clone(&list), list.asked_at()));
        self.fresh(cached, || self.fetch_list(key)).await
    }

    pub(super) async fn current_books(&self, found: &Found<Arc<BookList>>, seen: &Seen) -> Found<Vec<Arc<Book>>> {
        let books = match self.newer_books(&found.value, seen).await {
            Some(books) => books,
            None => self.0.cache.current(&found.value),
        };
        let stale = found.stale || any_is_older(&books, seen);
        Found { value: books, hit: found.hit, stale }
    }

    fn fetch_list(&self, key: &ListKey) -> impl Future<Output = Answer<Arc<BookList>>> + use<> {
        let (inner, key) = (Arc::clone(&self.0), key.clone());
        landed(self.0.list_flights.ask(key.clone(), move || async move {
            let asked_at = Instant::now();
            let mut search = None;
            let states = match &key {
                ListKey::Books { topic, below, after, limit } => {
                    let query = ListBooks {
                        topic: topic.as_deref().map(String::from),
                        below: *below,
                        after: *after,
                        limit: *limit,
                    };
                    inner.catalogs.read(&query).await?
                }
                ListKey::Related { item, limit } => {
                    inner.catalogs.read(&ListRelated { item: *item, limit: *limit }).await?
                }
                ListKey::Items(items) => inner.catalogs.items(items).await?,
                ListKey::Offers(isbns) => inner.catalogs.read(&ReadOffers(isbns.clone())).await?,
                ListKey::Search(request) => {
                    let found = inner.catalogs.search(request).await?;
                    let mut found = found.map_err(|problem| BrowseError::Search(problem.into()))?;
                    let states = std::mem::take(&mut found.books);
                    search = Some(found.with_books(Vec::new()));
                    states
                }
                ListKey::Newest { limit } => inner.catalogs.read(&ListNewest { limit: *limit }).await?,
            };
            let books = inner.cache.absorb_all(states, asked_at);
            let list = Arc::new(BookList::new(books, asked_at).with_search(search));
            inner.cache.keep_list(key, Arc::clone(&list));
            Ok(list)
        }))
    }

    /// Returns the current books of a list if the session has seen a change that the cache does not have yet, else `None`.
    pub(super) async fn newer_books(&self, list: &BookList, seen: &Seen) -> Option<Vec<Arc<Book>>> {
        let mut replaced = HashMap::new();
        for item in seen.items() {
            let Some(listed) = list.books().iter().find(|book| book.id() == item) else { continue };
            let current = self.0.cache.book(item).map_or_else(|| Arc::clone(listed), |cached| cached.book);
            if !seen.allows(current.state()) {
                replaced.insert(item, self.fetch_seen_state(&current, seen).await);
            }
        }
        if replaced.is_empty() {
            return None;
        }
        let mut books = self.0.cache.current(list);
        for book in &mut books {
            if let Some(newer) = replaced.remove(&book.id()) {
                *book = newer;
            }
        }
        Some(books)
    }

    /// Returns at most `limit` books whose title or authors contain every word, by id.
    pub async fn find(&self, words: &str, after: Option<ItemId>, limit: usize, seen: &Seen) -> Answer<Found<Part>> {
        let asked_at = Instant::now();
        self.0.cache.count_miss();
        let states = self.0.catalogs.read(&FindBooks { q: words.to_owned(), after, limit: limit + 1 }).await?;
        let list = BookList::new(self.0.cache.absorb_all(states, asked_at), asked_at);
        let books = match self.newer_books(&list, seen).await {
            Some(books) => books,
            None => list.books().to_vec(),
        };
        let stale = any_is_older(&books, seen);
        Ok(Found { value: Part::from_books(books, limit), hit: false, stale })
    }

    /// Whether the last known topics say that no book has one. It asks no catalog.
    pub fn has_no_topics(&self) -> bool {
        let cached = self.0.topics.lock();
        cached.as_ref().is_some_and(|(topics, _)| !has_topics(topics))
    }

    /// Returns the topics that customers see, by name.
    pub async fn topics(&self) -> Answer<Found<Topics>> {
        let cached = self.0.topics.lock().clone();
        let inner = Arc::clone(&self.0);
        let fetch = || {
            let inner = Arc::clone(&inner);
            landed(self.0.topics_flights.ask((), move || async move {
                let asked_at = Instant::now();
                let mut topics = inner.catalogs.read(&ListTopics).await?;
                topics.retain(|count| count.topic != topic::SPECIAL_ORDER);
                let topics = Arc::new(topics);
                *inner.topics.lock() = Some((Arc::clone(&topics), asked_at));
                Ok(topics)
            }))
        };
        self.fresh(cached, fetch).await
    }
}

/// Returns whether the session has seen a newer state of any of these books.
pub(super) fn any_is_older(books: &[Arc<Book>], seen: &Seen) -> bool {
    // Most sessions remember no book, and then a long list costs nothing.
    seen.items().next().is_some() && books.iter().any(|book| !seen.allows(book.state()))
}
