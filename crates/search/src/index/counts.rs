//! Counts matching books, in total and for the facets.
//!
//! A book that fails only one filter still counts in the facet of that filter: customers see how many books each other choice
//! would give.

use crate::ask::Filters;
use crate::columns::{Counted, Dictionary};
use crate::facets::{BOUNDS, Facets, Fails, bands, sorted};
use domain::{Format, topic};
use moka::sync::Cache;
use std::sync::Arc;
use strum::VariantArray as _;
use tantivy::index::SegmentId;

/// Approximate maximum size of the [`CachedCounts`], in bytes.
const MAX_CACHE_BYTES: u64 = 4 << 20;

/// The numbers of matching books.
#[derive(Clone)]
pub(super) struct Counts {
    topics: Vec<u64>,
    languages: Vec<u64>,
    prices: [u64; BOUNDS.len() + 1],
    available: [u64; 2],
    formats: [u64; Format::VARIANTS.len() + 1],
    used: [u64; 2],
    pub(super) total: u64,
    pub(super) unfiltered: u64,
    pub(super) direct: u64,
    pub(super) most_direct_words: u8,
}

/// All that decides which documents of a segment match. Stop words and the sort order are not part of it.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct CountsKey {
    pub(super) segment: SegmentId,
    /// The terms of each needed word.
    pub(super) needed: Vec<Vec<TermId>>,
    pub(super) without: Vec<TermId>,
    pub(super) filters: Filters,
    pub(super) by_title: bool,
}

/// A term of a segment, by the start of its posting list.
#[derive(PartialEq, Eq, Hash)]
pub(super) enum TermId {
    Word(usize),
    Beginning(usize),
}

/// The counts of searches with many matches, until the next commit. "The garden" and "a garden in" share them.
pub(super) type CachedCounts = Cache<CountsKey, Arc<Counts>>;

pub(super) fn cached_counts() -> CachedCounts {
    let bytes = |key: &CountsKey, counts: &Arc<Counts>| {
        let terms = key.needed.iter().map(Vec::len).sum::<usize>() + key.without.len();
        let bytes = 1_000 + terms * size_of::<TermId>() + (counts.topics.len() + counts.languages.len()) * 8;
        u32::try_from(bytes).unwrap_or(u32::MAX)
    };
    Cache::builder().max_capacity(MAX_CACHE_BYTES).weigher(bytes).build()
}

impl Counts {
    pub(super) fn new(dictionary: &Dictionary) -> Self {
        Self {
            topics: vec![0; dictionary.topics.all().len()],
            languages: vec![0; dictionary.languages.all().len()],
            prices: [0; _],
            available: [0; _],
            formats: [0; _],
            used: [0; _],
            total: 0,
            unfiltered: 0,
            direct: 0,
            most_direct_words: 0,
        }
    }

    /// Counts a book. Returns whether it passes all filters.
    #[expect(clippy::inline_always, reason = "it runs for each matching book, mostly with constant `fails`")]
    #[inline(always)]
    pub(super) fn add(&mut self, book: Counted, fails: Fails) -> bool {
        self.unfiltered += 1;
        let failed = fails.count();
        // Adding 0 or 1 avoids branches, which the processor would often mispredict.
        let passes_others = |fails_own: bool| u64::from(failed == u8::from(fails_own));
        self.topics[book.topic()] += passes_others(fails.topic);
        self.languages[usize::from(book.language)] += passes_others(fails.language);
        self.prices[book.band()] += passes_others(fails.price);
        self.available[usize::from(book.available())] += passes_others(fails.available);
        self.formats[usize::from(book.format())] += passes_others(fails.format);
        self.used[usize::from(book.used())] += passes_others(fails.used);
        self.total += u64::from(failed == 0);
        failed == 0
    }

    /// Adds the books of another segment.
    pub(super) fn add_all(&mut self, other: &Self) {
        let add = |own: &mut [u64], more: &[u64]| own.iter_mut().zip(more).for_each(|(own, more)| *own += more);
        add(&mut self.topics, &other.topics);
        add(&mut self.languages, &other.languages);
        add(&mut self.prices, &other.prices);
        add(&mut self.available, &other.available);
        add(&mut self.formats, &other.formats);
        add(&mut self.used, &other.used);
        self.total += other.total;
        self.unfiltered += other.unfiltered;
        self.direct += other.direct;
        self.most_direct_words = self.most_direct_words.max(other.most_direct_words);
    }

    pub(super) fn facets(&self, dictionary: &Dictionary) -> Facets {
        let languages = dictionary.languages.all().iter().zip(self.languages.iter().copied());
        let formats = Format::VARIANTS.iter().copied().zip(self.formats.into_iter().skip(1));
        Facets {
            topics: sorted(with_parent_topics(dictionary.topics.all(), &self.topics)),
            languages: sorted(languages.map(|(name, books)| (name.to_string(), books)).collect()),
            prices: bands(&self.prices),
            available: self.available[1],
            sold_out: self.available[0],
            formats: formats.filter(|(_, books)| *books > 0).collect(),
            used: self.used[1],
            not_used: self.used[0],
        }
    }
}

/// Returns the topics with their numbers of books, including those of topics below them.
fn with_parent_topics(names: &[Arc<str>], books: &[u64]) -> Vec<(String, u64)> {
    let counts = names.iter().zip(books).filter(|(_, books)| **books > 0).map(|(name, books)| (&**name, *books));
    topic::with_parents(counts).into_iter().map(|(topic, books)| (topic.to_owned(), books)).collect()
}
