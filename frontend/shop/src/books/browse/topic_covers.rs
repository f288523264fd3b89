//! A few books that stand for a topic, for the tiles of the home page.

use super::{Book, Browse};
use moka::sync::Cache;
use session::Seen;
use std::sync::Arc;
use std::time::Duration;
use wire::search::SearchRequest;

/// Covers on a tile.
const COVERS: usize = 3;
/// Books among which those with a real cover are preferred.
const CANDIDATES: usize = 12;
/// The tiles show neither price nor stock, so they may be this old.
const TTL: Duration = Duration::from_mins(1);
/// Time for which a page waits for a search. Its tile has no covers then.
const TIMEOUT: Duration = Duration::from_millis(500);
const MAX_TOPICS: u64 = 100;

pub(super) type TopicCovers = Cache<String, Vec<Arc<Book>>>;

pub(super) fn new_cache() -> TopicCovers {
    Cache::builder().max_capacity(MAX_TOPICS).time_to_live(TTL).build()
}

impl Browse {
    /// Returns the newest books of a topic, those in stock first; none if the search fails.
    pub async fn topic_covers(&self, topic: &str) -> Vec<Arc<Book>> {
        if let Some(books) = self.0.topic_covers.get(topic) {
            return books;
        }
        let request =
            SearchRequest { topic: Some(topic.into()), limit: CANDIDATES, by_title: true, ..SearchRequest::default() };
        let found = tokio::time::timeout(TIMEOUT, self.cached_search(request, &Seen::default())).await;
        let mut books = found.ok().and_then(Result::ok).map_or_default(|found| found.value.books);
        books.sort_by_key(|book| book.state().cover.value.is_none());
        books.truncate(COVERS);
        // The index may not have a new topic yet.
        if !books.is_empty() {
            self.0.topic_covers.insert(topic.into(), books.clone());
        }
        books
    }
}
