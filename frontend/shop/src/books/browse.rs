//! Reads books, lists and topics, for the pages and the JSON API.
//!
//! Every read follows one rule: return fresh data from the cache, fetch the rest from a catalog, and if no catalog answers,
//! return older data marked as stale. A session that has seen a change of a book gets no older state while any replica has a
//! newer one.
//!
//! Lists are in `lists`. [`tier_clients::cache`] merges the answers, and [`tier_clients::catalogs`] selects the replicas.

mod lists;
mod offers;
mod relatives;
mod search;
mod titles;
mod topic_covers;

use domain::item::TopicCount;
use domain::{ItemId, ItemState, Problem, ProblemKind};
use futures::{StreamExt, TryStreamExt};
use session::Seen;
use wire::calls::{ListIdRanges, ListIds};

use journal::Hash;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::future::Future;
use std::pin::pin;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tier_clients::cache::{Age, BookList, BookUpdate, Cache, Flight, ListKey, SingleFlight};
use tier_clients::catalogs::{Catalogs, CatalogsError};
use wire::book::CodeMatch;

/// Maximum time to look for a state that the session has seen, before an older one is returned.
const CATCH_UP_TIMEOUT: Duration = Duration::from_millis(300);
/// The pause between two rounds of that search.
const CATCH_UP_PAUSE: Duration = Duration::from_millis(20);

/// A result, with its origin.
#[derive(Clone, Debug)]
pub struct Found<T> {
    pub value: T,
    /// Whether it came from the cache.
    pub hit: bool,
    /// Whether it may be outdated: no catalog answers, or none has what the session has seen.
    pub stale: bool,
}

impl<T> Found<T> {
    /// Converts the result and keeps its origin.
    pub fn map<U>(self, make: impl FnOnce(T) -> U) -> Found<U> {
        Found { value: make(self.value), hit: self.hit, stale: self.stale }
    }
}

/// Why a read failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BrowseError {
    /// No catalog has this book.
    #[error("no such item: {0}")]
    NoSuchItem(ItemId),
    /// No catalog answers, and the cache has no usable copy.
    #[error(transparent)]
    Catalogs(#[from] CatalogsError),
    /// A search is invalid, or no catalog has its index ready.
    #[error(transparent)]
    Search(Box<Problem>),
}

impl From<BrowseError> for Problem {
    fn from(error: BrowseError) -> Self {
        match error {
            BrowseError::NoSuchItem(item) => domain::shortfall::no_such_item(item),
            BrowseError::Catalogs(error) => error.into(),
            BrowseError::Search(problem) => *problem,
        }
    }
}

pub use lists::Part;
pub use offers::Title;
pub use relatives::Relatives;
pub use search::Results;
pub use tier_clients::cache::{Book, list_body};

type Topics = Arc<Vec<TopicCount>>;
type Answer<T> = Result<T, BrowseError>;

/// Reads from the cache and the catalogs. Clones share them.
#[derive(Clone)]
pub struct Browse(Arc<Inner>);

struct Inner {
    cache: Arc<Cache>,
    catalogs: Arc<Catalogs>,
    topics: Mutex<Option<(Topics, Instant)>>,
    topic_covers: topic_covers::TopicCovers,
    book_flights: SingleFlight<ItemId, Answer<Arc<Book>>>,
    topic_flights: SingleFlight<Box<str>, Answer<Arc<BookList>>>,
    list_flights: SingleFlight<ListKey, Answer<Arc<BookList>>>,
    topics_flights: SingleFlight<(), Answer<Topics>>,
}

impl Browse {
    /// Creates a reader of these catalogs.
    pub(crate) fn new(cache: Arc<Cache>, catalogs: Arc<Catalogs>) -> Self {
        Self(Arc::new(Inner {
            cache,
            catalogs,
            topics: Mutex::default(),
            topic_covers: topic_covers::new_cache(),
            book_flights: SingleFlight::default(),
            topic_flights: SingleFlight::default(),
            list_flights: SingleFlight::default(),
            topics_flights: SingleFlight::default(),
        }))
    }

    /// Whether any book has a reduced price. It asks no catalog.
    pub fn has_promotion(&self) -> bool {
        self.0.catalogs.has_promotion()
    }

    /// Whether all units of a book are at replicas that do not answer.
    pub async fn is_held_elsewhere(&self, item: ItemId) -> bool {
        self.0.catalogs.held_elsewhere(item).await
    }

    /// Returns the uploaded cover with this hash, without its metadata; `None` if no catalog that answers has it.
    pub async fn uploaded_cover(&self, hash: Hash) -> Option<Vec<u8>> {
        brand::without_metadata(&self.0.catalogs.cover(hash).await.ok().flatten()?)
    }

    /// Returns the numbers of the ranges of `size` ids that contain a book.
    pub async fn id_ranges(&self, size: u32) -> Result<Vec<u32>, Problem> {
        Ok(self.0.catalogs.read(&ListIdRanges { size }).await?)
    }

    /// Returns the ids in a range whose books stand for their title.
    pub async fn ids(&self, from: u64, below: u64) -> Result<Vec<ItemId>, Problem> {
        Ok(self.0.catalogs.read(&ListIds { from, below }).await?)
    }

    /// Returns a book that customers may see and buy.
    ///
    /// # Errors
    /// As [`Self::book`], or 404 if it is archived.
    pub async fn offered_book(&self, item: ItemId, seen: &Seen) -> Result<Found<Arc<Book>>, Problem> {
        let found = self.book(item, seen).await?;
        if found.value.state().is_archived() {
            let detail = format!("Item with id {item} is no longer sold.");
            return Err(Problem::definite(ProblemKind::NoLongerSold, detail));
        }
        Ok(found)
    }

    /// Returns a book, also an archived one.
    pub async fn book(&self, item: ItemId, seen: &Seen) -> Answer<Found<Arc<Book>>> {
        let cached = self.0.cache.book(item).map(|cached| (cached.book, cached.asked_at));
        // The slow paths are boxed, to keep the future of a cache hit small.
        let found = match self.fresh_cached(cached.as_ref(), || self.fetch_book(item)) {
            Some(found) => found,
            None => Box::pin(self.book_fetched(item, cached, seen)).await?,
        };
        if seen.allows(found.value.state()) {
            return Ok(found);
        }
        let value = Box::pin(self.fetch_seen_state(&found.value, seen)).await;
        // No replica has the state that this session has seen, so this one is marked as stale.
        let stale = found.stale || !seen.allows(value.state());
        Ok(Found { value, hit: false, stale })
    }

    async fn book_fetched(
        &self,
        item: ItemId,
        cached: Option<(Arc<Book>, Instant)>,
        seen: &Seen,
    ) -> Answer<Found<Arc<Book>>> {
        if cached.is_none() && !seen.knows(item) && self.0.cache.is_unknown(item) {
            self.0.cache.count_hit();
            return Err(BrowseError::NoSuchItem(item));
        }
        self.fetched(cached, self.fetch_book(item)).await
    }

    /// Returns the cached value if it is fresh enough. Otherwise calls `fetch`, and falls back to the cached value.
    async fn fresh<T: Clone, F>(&self, cached: Option<(T, Instant)>, fetch: impl Fn() -> F) -> Answer<Found<T>>
    where
        F: Future<Output = Answer<T>>,
    {
        match self.fresh_cached(cached.as_ref(), &fetch) {
            Some(found) => Ok(found),
            None => self.fetched(cached, fetch()).await,
        }
    }

    /// Returns the cached value if it is fresh enough. If it expires soon, `fetch` is called to refresh it in the background.
    fn fresh_cached<T: Clone, F>(&self, cached: Option<&(T, Instant)>, fetch: impl Fn() -> F) -> Option<Found<T>> {
        let (value, asked_at) = cached?;
        match Age::since(*asked_at, Instant::now()) {
            Age::Fresh => (),
            Age::Ageing => drop(fetch()),
            Age::Expired | Age::TooOld => return None,
        }
        self.0.cache.count_hit();
        Some(Found { value: value.clone(), hit: true, stale: false })
    }

    /// Returns the result of `fetch`. If no catalog answers, returns the cached value, unless it is too old.
    async fn fetched<T>(
        &self,
        cached: Option<(T, Instant)>,
        fetch: impl Future<Output = Answer<T>>,
    ) -> Answer<Found<T>> {
        self.0.cache.count_miss();
        let shown = |asked_at: Instant| Age::since(asked_at, Instant::now()) < Age::TooOld;
        let fetched = match &cached {
            Some((_, asked_at)) if shown(*asked_at) => tokio::select! {
                biased;
                fetched = fetch => Some(fetched),
                () = self.0.catalogs.until_all_silent() => None,
            },
            Some(_) | None => Some(fetch.await),
        };
        let fetched = fetched.unwrap_or_else(|| Err(CatalogsError::silent().into()));
        match (fetched, cached) {
            (Ok(value), _) => Ok(Found { value, hit: false, stale: false }),
            (Err(BrowseError::Catalogs(_) | BrowseError::Search(_)), Some((value, asked_at))) if shown(asked_at) => {
                Ok(Found { value, hit: true, stale: true })
            }
            (Err(error), _) => Err(error),
        }
    }

    fn fetch_book(&self, item: ItemId) -> impl Future<Output = Answer<Arc<Book>>> + use<> {
        let inner = Arc::clone(&self.0);
        landed(self.0.book_flights.ask(item, move || async move {
            let asked_at = Instant::now();
            let Some(state) = inner.catalogs.item(item).await? else {
                inner.cache.note_unknown(item);
                return Err(BrowseError::NoSuchItem(item));
            };
            let cached = inner.cache.absorb(BookUpdate { state, asked_at: Some(asked_at) });
            cached.map(|cached| cached.book).ok_or(BrowseError::NoSuchItem(item))
        }))
    }

    /// Asks every catalog for a state of `book` that includes what the session has seen. Returns the newest one that it finds.
    async fn fetch_seen_state(&self, book: &Arc<Book>, seen: &Seen) -> Arc<Book> {
        let mut best = Arc::clone(book);
        let search = async {
            loop {
                let asked_at = Instant::now();
                let mut states = pin!(self.0.catalogs.item_everywhere(book.id()));
                while let Some(mut state) = states.next().await {
                    // Merge here too: the cache may be disabled or full.
                    state.join(best.state().clone());
                    if let Some(cached) = self.0.cache.absorb(BookUpdate { state, asked_at: Some(asked_at) }) {
                        best = cached.book;
                    }
                    if seen.allows(best.state()) {
                        return;
                    }
                }
                tokio::time::sleep(CATCH_UP_PAUSE).await;
            }
        };
        if tokio::time::timeout(CATCH_UP_TIMEOUT, search).await.is_err() {
            tracing::info!(item = %book.id(), "all replicas are behind this session's last read");
        }
        best
    }

    /// Returns the books that a scanned or typed code names; see [`domain::code`].
    pub async fn by_code(&self, code: &str) -> Result<CodeMatch, Problem> {
        Ok(self.0.catalogs.by_code(code).await?)
    }

    /// Returns the books that had this address in the shop from which they were imported.
    pub async fn by_handle(&self, handle: &str) -> Result<Vec<ItemId>, Problem> {
        Ok(self.0.catalogs.by_handle(handle).await?)
    }

    /// Returns these books, also archived ones.
    pub async fn books_by_id(&self, items: impl IntoIterator<Item = ItemId>) -> Result<Vec<Arc<Book>>, Problem> {
        let load = async |item| Ok(self.book(item, &Seen::default()).await?.value);
        futures::future::try_join_all(items.into_iter().map(load)).await
    }

    /// Like [`Self::books_by_id`], for any number of books. Omits those that no catalog knows.
    pub async fn known_books(&self, items: BTreeSet<ItemId>) -> Result<BTreeMap<ItemId, Arc<Book>>, Problem> {
        const CONCURRENT_LOOKUPS: usize = 256;
        let load = |item| async move {
            match self.book(item, &Seen::default()).await.map_err(Problem::from) {
                Ok(found) => Ok(Some((item, found.value))),
                Err(problem) if problem.status == 404 => Ok(None),
                Err(problem) => Err(problem),
            }
        };
        let books: Vec<_> =
            futures::stream::iter(items).map(load).buffer_unordered(CONCURRENT_LOOKUPS).try_collect().await?;
        Ok(books.into_iter().flatten().collect())
    }

    /// Fetches a book even if its cached state is fresh, because the caller knows that it has changed.
    ///
    /// The fetch runs even if the returned future is dropped.
    pub fn refill(&self, item: ItemId) -> impl Future<Output = ()> + use<> {
        let fetched = self.fetch_book(item);
        async move {
            // The result is in the cache.
            let _ = fetched.await;
        }
    }

    /// Adds the states of sold books to the cache. The purchase was sent at `asked_at`.
    pub(crate) fn absorb_sale(&self, states: &[ItemState], asked_at: Instant) {
        self.0.cache.clear_after_purchase();
        for state in states {
            self.0.cache.absorb(BookUpdate { state: state.clone(), asked_at: Some(asked_at) });
        }
    }

    /// Adds the states that a catalog pushed to the cache.
    pub fn pushed(&self, states: Vec<ItemState>) {
        for state in states {
            self.0.cache.absorb(BookUpdate { state, asked_at: None });
        }
    }
}

/// Returns the result of a shared request. Its task ends without one only if it panics or the process stops.
async fn landed<T: Clone + Send + Sync + 'static>(flight: Flight<Answer<T>>) -> Answer<T> {
    flight.await.unwrap_or_else(|| Err(CatalogsError::stopping().into()))
}
