//! The decisions of the cache: how two states of a book are merged, and how long a book may be shown.
//!
//! This module does no I/O, and time is an argument, so tests can play any order of answers, pushes and receipts. States are
//! merged and never replaced, so a book never returns to an older state. `cache.rs` stores the books.

use crate::cache::Book;
use domain::ItemState;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Age up to which an answer is shown without a new request.
pub const FRESH: Duration = Duration::from_secs(1);
/// Age up to which an answer is shown while a new one is fetched in the background. Then readers wait for the new answer.
pub const TTL: Duration = Duration::from_millis(1_500);
/// Age up to which an answer may be shown while no catalog answers.
pub const STALE: Duration = Duration::from_mins(10);

/// The age of an answer, as a rule for its use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Age {
    /// Show the answer.
    Fresh,
    /// Show the answer, and fetch a new one in the background.
    Ageing,
    /// Fetch a new answer first. Show this one only if no catalog answers.
    Expired,
    /// Never show the answer.
    TooOld,
}

impl Age {
    /// Returns the age at `now` of the answer to a request that was sent at `asked_at`.
    ///
    /// The age counts from the request, because changes after it may be missing in the answer.
    pub fn since(asked_at: Instant, now: Instant) -> Self {
        match now.saturating_duration_since(asked_at) {
            age if age < FRESH => Self::Fresh,
            age if age < TTL => Self::Ageing,
            age if age < STALE => Self::Expired,
            _ => Self::TooOld,
        }
    }
}

#[derive(Clone, Debug)]
pub struct CachedBook {
    pub book: Arc<Book>,
    /// Time of the latest request whose answer is merged into the book.
    pub asked_at: Instant,
}

/// A state of a book that arrived from a catalog.
#[derive(Clone, Debug)]
pub struct BookUpdate {
    pub state: ItemState,
    /// Time of the request; `None` if a catalog pushed the state. The delay of a push is unknown, so it adds to the book but
    /// does not make it fresher.
    pub asked_at: Option<Instant>,
}

/// The result of merging a state into a cached book.
#[derive(Debug)]
pub enum Joined {
    /// The book is not cached and was not requested. Pushes must not fill the cache with books that customers do not open.
    NotWanted,
    /// The state is the same; the book may be fresher.
    Same(CachedBook),
    Changed(CachedBook),
}

/// Merges a new state into the cached book. All states enter the cache through this function.
pub fn join(old: Option<CachedBook>, news: BookUpdate) -> Joined {
    let Some(old) = old else {
        return match news.asked_at {
            Some(asked_at) => Joined::Changed(CachedBook { book: Arc::new(Book::new(news.state)), asked_at }),
            None => Joined::NotWanted,
        };
    };
    let asked_at = news.asked_at.map_or(old.asked_at, |asked_at| asked_at.max(old.asked_at));
    if news.state == *old.book.state() {
        // Most incoming states are already known, above all in search results. This path copies nothing.
        return Joined::Same(CachedBook { book: old.book, asked_at });
    }
    let mut state = old.book.state().clone();
    state.join(news.state);
    if state == *old.book.state() {
        Joined::Same(CachedBook { book: old.book, asked_at })
    } else {
        Joined::Changed(CachedBook { book: Arc::new(Book::new(state)), asked_at })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::state;
    use proptest::prelude::*;
    use std::assert_matches;

    /// The state of one book after `a` entries of one catalog and `b` of another. Equal numbers mean equal contents.
    fn at(a: u64, b: u64) -> ItemState {
        let net = |seq: u64| 10 - i64::try_from(seq).expect("small");
        state(1, &[(1, a, net(a)), (2, b, net(b))])
    }

    fn merged(old: Option<CachedBook>, news: BookUpdate) -> Option<CachedBook> {
        match join(old.clone(), news) {
            Joined::NotWanted => old,
            Joined::Same(cached) | Joined::Changed(cached) => Some(cached),
        }
    }

    prop_compose! {
        fn news(base: Instant)(a in 1_u64..6, b in 1_u64..6, sent_ms in prop::option::of(0_u64..2000)) -> BookUpdate {
            BookUpdate { state: at(a, b), asked_at: sent_ms.map(|ms| base + Duration::from_millis(ms)) }
        }
    }

    proptest! {
        #[test]
        fn a_book_never_returns_to_an_older_state(all in prop::collection::vec(news(Instant::now()), 1..12)) {
            let mut cached = None;
            for news in all {
                let before = cached.clone();
                cached = merged(cached, news);
                if let (Some(before), Some(after)) = (before, &cached) {
                    prop_assert!(after.book.state().contains(&before.book.state().versions()));
                    prop_assert!(after.asked_at >= before.asked_at);
                }
            }
        }

        #[test]
        fn the_order_of_answers_makes_no_difference(first in news(Instant::now()), second in news(Instant::now()), filled in news(Instant::now())) {
            let start = merged(None, BookUpdate { asked_at: Some(Instant::now()), ..filled });
            let one = merged(merged(start.clone(), first.clone()), second.clone()).expect("filled");
            let other = merged(merged(start, second), first).expect("filled");
            prop_assert_eq!(one.book.state(), other.book.state());
            prop_assert_eq!(one.asked_at, other.asked_at);
        }
    }

    #[test]
    fn a_late_outdated_answer_is_harmless() {
        let start = Instant::now();
        let filled = merged(None, BookUpdate { state: at(1, 1), asked_at: Some(start) });
        let pushed = merged(filled, BookUpdate { state: at(3, 1), asked_at: None });
        let late = merged(pushed, BookUpdate { state: at(2, 2), asked_at: Some(start) }).expect("known");
        assert_eq!(*late.book.state(), at(3, 2));
    }

    #[test]
    fn a_push_updates_a_book_but_does_not_make_it_fresher() {
        let start = Instant::now();
        let filled = merged(None, BookUpdate { state: at(1, 1), asked_at: Some(start) });
        let pushed = merged(filled, BookUpdate { state: at(2, 1), asked_at: None }).expect("known");
        assert_eq!(pushed.asked_at, start);
        assert_eq!(*pushed.book.state(), at(2, 1));
    }

    #[test]
    fn a_push_of_an_uncached_book_is_dropped() {
        assert_matches!(join(None, BookUpdate { state: at(1, 1), asked_at: None }), Joined::NotWanted);
    }

    #[test]
    fn the_same_state_again_keeps_the_rendered_body() {
        let start = Instant::now();
        let filled = merged(None, BookUpdate { state: at(1, 1), asked_at: Some(start) }).expect("filled");
        let again = join(Some(filled.clone()), BookUpdate { state: at(1, 1), asked_at: Some(start + TTL) });
        let Joined::Same(cached) = again else { panic!("nothing has changed: {again:?}") };
        assert!(Arc::ptr_eq(&cached.book, &filled.book));
        assert_eq!(cached.asked_at, start + TTL);
    }

    #[test]
    fn an_answer_ages_from_fresh_to_too_old() {
        let start = Instant::now();
        let ages = [Duration::ZERO, FRESH, TTL, STALE].map(|age| Age::since(start, start + age));
        assert_eq!(ages, [Age::Fresh, Age::Ageing, Age::Expired, Age::TooOld]);
        assert_eq!(Age::since(start + TTL, start), Age::Fresh, "asked in the future: clocks of two threads may differ");
    }
}
