//! The frontend's moka cache of books and lists. A purchase refreshes the cached book instead of evicting it.
//!
//! A book's state arrives in three ways: in a catalog's response, in a catalog's push, and in the receipt of a
//! purchase. These can overtake each other. Suppose a lookup reads a stock of 5, a purchase then leaves 4, and the
//! receipt arrives first. If the last arrival won, the cache would go back to 5. Evicting the book after the purchase
//! would not help, because the late response would put the 5 back.
//!
//! So the cache merges states, and never replaces them. Merging gives the same result in any order, and an outdated
//! state changes nothing. [`Cache::absorb`] does this for every state that arrives. The cache only needs to be cleared
//! when an actor is retired, that is, when a lost catalog's stock passes to another catalog.
//!
//! A list holds its books as they were fetched, and a rendered body, which is rendered again after one of the books has
//! changed.
//!
//! The cache never decides a sale, so an outdated figure can't oversell a book. [`freshness`] says how long a book may
//! be shown, and the crate `shop` asks the catalogs after a miss.

mod book;
pub mod freshness;
mod list;
mod single_flight;

pub use book::{Book, list_body};
pub use freshness::{Age, BookUpdate, CachedBook};
pub use list::{BookList, ListKey};
pub use single_flight::{Flight, SingleFlight};

use crate::counter::Counter;
use domain::{ItemId, ItemState};
use freshness::{Joined, join};
use moka::ops::compute::{CompResult, Op};
use moka::sync::Cache as Moka;
use std::str::FromStr;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Maximum memory for books, in bytes: about 15,000 books.
const BOOKS_BYTES: u64 = 16 * 1024 * 1024;
/// Maximum memory for lists and their rendered bodies, in bytes.
const LISTS_BYTES: u64 = 16 * 1024 * 1024;
/// Maximum number of unknown ids to remember. Without them, each lookup of a missing book would reach a catalog.
const MAX_UNKNOWN: u64 = 10_000;
/// How long an unknown id is remembered. This is short, because the book may be added at any time.
const UNKNOWN_TTL: Duration = Duration::from_secs(1);
/// How long an unused book or list is kept.
const IDLE: Duration = Duration::from_mins(15);

/// How the cache is kept up to date. `Off` and `ClearOnBuy` exist for comparison in measurements.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CacheMode {
    /// Merge old and new states.
    #[default]
    Join,
    Off,
    /// Clear everything after each purchase.
    ClearOnBuy,
}

impl FromStr for CacheMode {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "join" => Ok(Self::Join),
            "off" => Ok(Self::Off),
            "clear-on-buy" => Ok(Self::ClearOnBuy),
            _ => Err("expected join, off or clear-on-buy"),
        }
    }
}

/// Books and lists of books, as this frontend knows them.
pub struct Cache {
    mode: CacheMode,
    books: Moka<ItemId, CachedBook>,
    unknown: Moka<ItemId, ()>,
    topics: Moka<String, Arc<BookList>>,
    lists: Moka<ListKey, Arc<BookList>>,
    hits: Counter,
    misses: Counter,
}

/// Statistics of the cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Tally {
    /// Number of cached books.
    pub items: u64,
    /// Lookups that the cache answered.
    pub hits: u64,
    /// Lookups that needed a catalog.
    pub misses: u64,
}

impl Cache {
    /// Creates an empty cache.
    pub fn new(mode: CacheMode) -> Self {
        let weight = |bytes: usize| u32::try_from(bytes).unwrap_or(u32::MAX);
        Self {
            mode,
            books: Moka::builder()
                .max_capacity(BOOKS_BYTES)
                .weigher(move |_, cached: &CachedBook| weight(cached.book.weight()))
                .time_to_idle(IDLE)
                .build(),
            unknown: Moka::builder().max_capacity(MAX_UNKNOWN).time_to_live(UNKNOWN_TTL).build(),
            topics: Moka::builder()
                .max_capacity(LISTS_BYTES / 2)
                .weigher(move |topic: &String, list: &Arc<BookList>| weight(topic.len() + list.weight()))
                .time_to_idle(IDLE)
                .build(),
            lists: Moka::builder()
                .max_capacity(LISTS_BYTES / 2)
                .weigher(move |key: &ListKey, list: &Arc<BookList>| weight(key.weight() + list.weight()))
                .time_to_idle(IDLE)
                .build(),
            hits: Counter::new(metrics::counter!("frontend_cache_hits_total")),
            misses: Counter::new(metrics::counter!("frontend_cache_misses_total")),
        }
    }

    /// Returns the cached book. The caller checks its age.
    pub fn book(&self, item: ItemId) -> Option<CachedBook> {
        self.books.get(&item)
    }

    /// Merges a state into the cache and returns the merged book.
    ///
    /// Returns `None` for a push of a book that is not cached. All states enter the cache through this function.
    pub fn absorb(&self, news: BookUpdate) -> Option<CachedBook> {
        if self.mode == CacheMode::Off {
            return match join(None, news) {
                Joined::NotWanted => None,
                Joined::Same(cached) | Joined::Changed(cached) => Some(cached),
            };
        }
        let item = news.state.id;
        let mut changed = None;
        // Merge under moka's lock for this key. With a separate read and write, one of two concurrent updates could be
        // lost.
        let done = self.books.entry(item).and_compute_with(|old| {
            let old = old.map(moka::Entry::into_value);
            match join(old.clone(), news) {
                Joined::NotWanted => Op::Nop,
                Joined::Same(cached) => Op::Put(cached),
                Joined::Changed(cached) => {
                    changed = Some((old, cached.clone()));
                    Op::Put(cached)
                }
            }
        });
        if let Some((old, new)) = changed {
            self.unknown.invalidate(&item);
            self.mark_outdated(old.as_ref(), &new);
        }
        match done {
            CompResult::Inserted(entry) | CompResult::ReplacedWith(entry) | CompResult::Unchanged(entry) => {
                Some(entry.into_value())
            }
            CompResult::StillNone(_) | CompResult::Removed(_) => None,
        }
    }

    /// Merges the answers to a request that was sent at `asked_at`, and returns the books in the same order.
    pub fn absorb_all(&self, states: Vec<ItemState>, asked_at: Instant) -> Vec<Arc<Book>> {
        let mut books = Vec::with_capacity(states.len());
        for state in states {
            // No book is left out here, because `absorb` only discards pushes.
            books.extend(self.absorb(BookUpdate { state, asked_at: Some(asked_at) }).map(|cached| cached.book));
        }
        books
    }

    /// Returns the books of search results that were requested at `asked_at`, in the same order. Cached books are merged with
    /// them. Other books are not cached, because customers open few of the results.
    pub fn found(&self, states: Vec<ItemState>, asked_at: Instant) -> Vec<Arc<Book>> {
        let mut books = Vec::with_capacity(states.len());
        for state in states {
            if self.books.contains_key(&state.id) {
                books.extend(self.absorb(BookUpdate { state, asked_at: Some(asked_at) }).map(|cached| cached.book));
            } else {
                books.push(Arc::new(Book::new(state)));
            }
        }
        books
    }

    /// Marks the rendered body of the book's topic as outdated, and that of its former topic.
    fn mark_outdated(&self, old: Option<&CachedBook>, new: &CachedBook) {
        let topic = &new.book.state().topic.value;
        if let Some(list) = self.topic(topic) {
            list.mark_outdated();
        }
        if let Some(before) = old.map(|old| &old.book.state().topic.value).filter(|before| *before != topic)
            && let Some(list) = self.topic(before)
        {
            list.mark_outdated();
        }
    }

    /// Whether the catalogs have recently reported that there is no book with this id.
    pub fn is_unknown(&self, item: ItemId) -> bool {
        self.unknown.get(&item).is_some()
    }

    /// Remembers for a moment that no catalog knows this id.
    pub fn note_unknown(&self, item: ItemId) {
        if self.mode != CacheMode::Off {
            self.unknown.insert(item, ());
        }
    }

    /// Returns the list of all books of a topic.
    pub fn topic(&self, topic: &str) -> Option<Arc<BookList>> {
        self.topics.get(&*domain::topic::key(topic))
    }

    /// Caches the list of all books of a topic.
    pub fn keep_topic(&self, topic: &str, list: Arc<BookList>) {
        if self.mode != CacheMode::Off {
            self.topics.insert(domain::topic::key(topic).into(), list);
        }
    }

    /// Returns a part of a list.
    pub fn list(&self, key: &ListKey) -> Option<Arc<BookList>> {
        self.lists.get(key)
    }

    /// Caches a part of a list.
    pub fn keep_list(&self, key: ListKey, list: Arc<BookList>) {
        if self.mode != CacheMode::Off {
            self.lists.insert(key, list);
        }
    }

    /// Returns the books of a list in their cached states, which may be newer than the list.
    pub fn current(&self, list: &BookList) -> Vec<Arc<Book>> {
        let mut books = Vec::with_capacity(list.books().len());
        for book in list.books() {
            books.push(self.book(book.id()).map_or_else(|| Arc::clone(book), |cached| cached.book));
        }
        books
    }

    /// Clears the cache after a purchase, in the mode that does so. Call it before the states in the receipt are merged.
    pub fn clear_after_purchase(&self) {
        if self.mode == CacheMode::ClearOnBuy {
            self.clear();
        }
    }

    pub(crate) fn clear(&self) {
        self.books.invalidate_all();
        self.topics.invalidate_all();
        self.lists.invalidate_all();
    }

    /// Counts a lookup that the cache answered.
    pub fn count_hit(&self) {
        self.hits.increment();
    }

    /// Counts a lookup that needed a catalog.
    pub fn count_miss(&self) {
        self.misses.increment();
    }

    /// Returns the statistics of the cache.
    pub fn tally(&self) -> Tally {
        Tally { items: self.books.entry_count(), hits: self.hits.read().total, misses: self.misses.read().total }
    }

    /// Returns the hits and the misses of the last ten seconds.
    pub fn recent_hits_and_misses(&self) -> (u64, u64) {
        (self.hits.read().recent, self.misses.read().recent)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::state;

    fn fetched_update(state: ItemState) -> BookUpdate {
        BookUpdate { state, asked_at: Some(Instant::now()) }
    }

    #[test]
    fn concurrent_answers_in_any_order_are_all_merged() {
        let cache = Arc::new(Cache::new(CacheMode::Join));
        let coming: Vec<_> = (1..=50_u64)
            .rev()
            .flat_map(|seq| [(1, seq), (2, seq)])
            .map(|(actor, seq)| {
                let cache = Arc::clone(&cache);
                let net = 100 - i64::try_from(seq).expect("small");
                std::thread::spawn(move || cache.absorb(fetched_update(state(1, &[(actor, seq, net)]))))
            })
            .collect();
        for answer in coming {
            answer.join().expect("no panic");
        }
        let cached = cache.book(ItemId(1)).expect("it was asked for");
        assert_eq!(*cached.book.state(), state(1, &[(1, 50, 50), (2, 50, 50)]));
    }

    #[test]
    fn a_change_of_a_book_renders_its_topic_again() {
        let cache = Cache::new(CacheMode::Join);
        let books = cache.absorb_all(vec![state(1, &[(1, 1, 5)]), state(2, &[(1, 1, 5)])], Instant::now());
        let list = Arc::new(BookList::new(books, Instant::now()));
        cache.keep_topic("novels", Arc::clone(&list));
        let first = list.body(&cache, |_| false);
        assert_eq!(list.body(&cache, |_| false).as_ptr(), first.as_ptr(), "rendered once");

        cache.absorb(BookUpdate { state: state(2, &[(1, 2, 4)]), asked_at: None });
        let second = list.body(&cache, |_| false);
        assert_ne!(second, first);
        assert!(String::from_utf8_lossy(&second).contains("\"count\":4"));
    }

    #[test]
    fn a_buyer_sees_the_purchase_in_a_list_that_has_not_counted_the_change() {
        let cache = Cache::new(CacheMode::Join);
        // The cache does not hold this list, as after a refresh has replaced it.
        let list = BookList::new(cache.absorb_all(vec![state(1, &[(1, 1, 5)])], Instant::now()), Instant::now());
        list.body(&cache, |_| false);

        let sold = state(1, &[(1, 2, 4)]);
        cache.absorb(fetched_update(sold.clone()));
        let body = list.body(&cache, |books| !books[0].state().contains(&sold.versions()));
        assert!(String::from_utf8_lossy(&body).contains("\"count\":4"));
    }

    #[test]
    fn an_id_is_no_longer_unknown_when_its_book_arrives() {
        let cache = Cache::new(CacheMode::Join);
        cache.note_unknown(ItemId(9));
        assert!(cache.is_unknown(ItemId(9)));
        cache.absorb(fetched_update(state(9, &[])));
        assert!(!cache.is_unknown(ItemId(9)));
    }

    #[test]
    fn a_disabled_cache_keeps_nothing() {
        let cache = Cache::new(CacheMode::Off);
        assert!(cache.absorb(fetched_update(state(1, &[]))).is_some());
        assert!(cache.book(ItemId(1)).is_none());
    }

    #[test]
    fn clear_on_buy_forgets_everything_and_join_nothing() {
        for (mode, stays) in [(CacheMode::ClearOnBuy, false), (CacheMode::Join, true)] {
            let cache = Cache::new(mode);
            cache.absorb(fetched_update(state(1, &[])));
            cache.clear_after_purchase();
            assert_eq!(cache.book(ItemId(1)).is_some(), stays, "{mode:?}");
        }
    }

    #[test]
    fn memory_is_bounded_by_weight() {
        let cache = Cache::new(CacheMode::Join);
        for id in 0..40_000 {
            cache.absorb(fetched_update(state(id, &[(1, 1, 1)])));
        }
        cache.books.run_pending_tasks();
        assert!(cache.books.weighted_size() <= BOOKS_BYTES);
        assert!(cache.books.entry_count() > 1_000);
    }
}
