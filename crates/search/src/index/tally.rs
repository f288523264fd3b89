//! Counts the matching documents and keeps the best.

use super::IndexHits;
use super::counts::Counts;
use crate::ask::{Filters, IndexRequest, MAX_HITS, Sort};
use crate::columns::{Columns, Counted, Dictionary, format_number};
use crate::cursor::{Cursor, Key};
use crate::facets::Fails;
use crate::rank::{Match, best_number, number, number_on_shelf, points_for_title};
use crate::{IndexError, Scope};
use domain::{ItemId, topic};
use std::collections::{BTreeSet, BinaryHeap};
use tantivy::columnar::StrColumn;

/// Stands for a name that no book has.
const NO_NAME: u32 = u32::MAX;

/// Documents that are read as one batch. They are scattered in memory: reading them together overlaps the cache misses, while
/// one by one a core would mostly wait.
const BATCH: usize = 64;

/// The results so far.
pub(super) struct Tally<'a> {
    ask: &'a IndexRequest,
    dictionary: &'a Dictionary,
    /// For each topic by its number: whether it passes the filter, as the chosen topic or one below it.
    allowed_topics: Option<Vec<bool>>,
    /// The number of the chosen language.
    language: Option<u32>,
    /// The number of the chosen format.
    format: Option<u8>,
    counts: Counts,
    /// Whether there is no filter.
    is_unfiltered: bool,
    /// One more than requested, to know whether there is a next page.
    best: Vec<(Key, ItemId)>,
    /// The candidates that stand for the offers of their ISBN.
    leads: BTreeSet<ItemId>,
    limit: usize,
}

/// The results of one segment.
pub(super) struct Part<'a, 'b> {
    tally: &'b mut Tally<'a>,
    columns: &'b Columns,
    counts: Counts,
    batch: Vec<(u32, Match)>,
    /// Documents of the batch that may be among the best: their sort keys and numbers.
    candidates: Vec<(u64, u32)>,
    /// The best books, with the worst on top: by sort key (for titles, the ordinal in the segment), then by id.
    heap: BinaryHeap<(u64, u32)>,
    /// Only books after this position are included.
    after: Option<(u64, u32)>,
}

impl<'a> Tally<'a> {
    pub(super) fn new(ask: &'a IndexRequest, dictionary: &'a Dictionary) -> Self {
        let filters = &ask.filters;
        Self {
            ask,
            dictionary,
            allowed_topics: filters
                .topic
                .as_ref()
                .map(|topic| dictionary.topics.all().iter().map(|other| topic::holds(topic, other)).collect()),
            language: filters.language.as_ref().map(|code| dictionary.languages.find_number(code).unwrap_or(NO_NAME)),
            format: filters.format.map(|format| format_number(Some(format))),
            counts: Counts::new(dictionary),
            is_unfiltered: *filters == Filters::default(),
            best: Vec::new(),
            leads: BTreeSet::new(),
            limit: ask.limit.min(MAX_HITS) + 1,
        }
    }

    /// Starts a segment.
    pub(super) fn part<'b>(&'b mut self, columns: &'b Columns) -> Result<Part<'a, 'b>, IndexError> {
        let after = match &self.ask.after {
            None => None,
            Some(Cursor { key: Key::Number(number), id, .. }) => Some((*number, id.0)),
            Some(Cursor { key: Key::Title(title), id, .. }) => position_after(columns.titles.as_ref(), title, *id)?,
        };
        let heap = BinaryHeap::with_capacity(self.limit + 1);
        let (batch, candidates) = (Vec::with_capacity(BATCH), Vec::with_capacity(BATCH));
        Ok(Part { counts: Counts::new(self.dictionary), tally: self, columns, batch, candidates, heap, after })
    }

    /// Counts a book. Returns whether it passes all filters.
    #[expect(clippy::inline_always, reason = "it runs for each matching book")]
    #[inline(always)]
    fn count(&self, counts: &mut Counts, book: Counted, price: impl Fn() -> u32) -> bool {
        // Two calls, so that the compiler removes the comparisons from the usual one.
        if self.is_unfiltered { counts.add(book, Fails::default()) } else { counts.add(book, self.fails(book, price)) }
    }

    fn fails(&self, book: Counted, price: impl Fn() -> u32) -> Fails {
        let filters = &self.ask.filters;
        Fails {
            topic: self.allowed_topics.as_ref().is_some_and(|allowed_topics| !allowed_topics[book.topic()]),
            language: self.language.is_some_and(|language| language != u32::from(book.language)),
            price: Fails::price_of(filters, price),
            available: filters.available.is_some_and(|available| available != book.available()),
            format: self.format.is_some_and(|format| format != book.format()),
            used: filters.used.is_some_and(|used| used != book.used()),
        }
    }

    /// Returns the results.
    pub(super) fn found(mut self, limit: usize, cursor: impl Fn(Key, ItemId) -> Cursor) -> IndexHits {
        self.best.sort_unstable();
        let more = self.best.len() > limit;
        self.best.truncate(limit);
        IndexHits {
            ids: self.best.iter().map(|(_, id)| *id).collect(),
            has_offers: self.best.iter().any(|(_, id)| self.leads.contains(id)),
            total: self.counts.total,
            unfiltered: self.counts.unfiltered,
            direct: self.counts.direct,
            most_direct_words: self.counts.most_direct_words,
            facets: self.counts.facets(self.dictionary),
            next: self.best.last().filter(|_| more).map(|(key, id)| cursor(key.clone(), *id)),
            lenient: false,
            partial: false,
            unknown: Vec::new(),
        }
    }
}

impl Part<'_, '_> {
    /// Adds a matching document.
    pub(super) fn take(&mut self, doc: u32, found: Match) {
        self.batch.push((doc, found));
        if self.batch.len() == BATCH {
            self.read_batch();
        }
    }

    /// Whether the page is full of books that come before any with at most these points.
    pub(super) fn has_enough_above(&mut self, points: u32) -> bool {
        self.read_batch();
        self.tally.ask.sort == Sort::Relevance && self.worst().is_some_and(|(worst, _)| worst < best_number(points))
    }

    /// Adds matching documents after [`Self::has_enough_above`] their points. None of them has more direct words than the
    /// books on the page.
    pub(super) fn only_count(&mut self, docs: &[u32], are_direct: bool) {
        let (hidden, before) = (self.hidden_scope(), self.counts.unfiltered);
        for docs in docs.chunks(BATCH) {
            let books = self.counted(docs.iter().copied());
            for (book, doc) in books.into_iter().zip(docs).filter(|(book, _)| !book.has_scope(hidden)) {
                self.tally.count(&mut self.counts, book, || self.columns.sorted[*doc as usize].price);
            }
        }
        self.counts.direct += if are_direct { self.counts.unfiltered - before } else { 0 };
    }

    /// Returns the counts of all documents so far.
    pub(super) fn counts(&mut self) -> &mut Counts {
        self.read_batch();
        &mut self.counts
    }

    fn hidden_scope(&self) -> Scope {
        if self.tally.ask.by_title { Scope::Offer } else { Scope::Title }
    }

    /// Returns the data of at most [`BATCH`] documents.
    fn counted(&self, docs: impl Iterator<Item = u32>) -> [Counted; BATCH] {
        let mut books = [Counted::default(); BATCH];
        for (book, doc) in books.iter_mut().zip(docs) {
            *book = self.columns.counted[doc as usize];
        }
        books
    }

    /// Counts the documents of the batch, then reads the ids of those that may be among the best.
    fn read_batch(&mut self) {
        let books = self.counted(self.batch.iter().map(|(doc, _)| *doc));
        let (worst, hidden) = (self.worst(), self.hidden_scope());
        for (book, (doc, mut found)) in books.into_iter().zip(self.batch.drain(..)) {
            let sorted = || self.columns.sorted[doc as usize];
            if book.has_scope(hidden) {
                continue;
            }
            self.counts.direct += u64::from(found.is_direct);
            self.counts.most_direct_words = self.counts.most_direct_words.max(found.direct_words);
            if !self.tally.count(&mut self.counts, book, || sorted().price) {
                continue;
            }
            let ask = self.tally.ask;
            let key = match ask.sort {
                Sort::Title => u64::from(sorted().title),
                Sort::Relevance if ask.query.words.is_empty() && ask.by_title => {
                    number_on_shelf(book.available(), sorted().numbers())
                }
                Sort::Relevance if ask.query.words.is_empty() => 0,
                sort => {
                    let hash = ask.query.title_hash;
                    let is_title = book.may_have_title(hash) && sorted().title_hash == hash;
                    found.points += if is_title { points_for_title(book.has_subtitle()) } else { 0 };
                    let is_in_stock = ask.by_title && book.available();
                    let score = found.score(|| sorted().numbers().volume, is_in_stock, book.title_words());
                    number(sort, score, || sorted().numbers())
                }
            };
            // Most documents are not among the best, so their ids are not read.
            if worst.is_none_or(|worst| (key, self.columns.lowest_id_near(doc)) < worst) {
                self.candidates.push((key, doc));
                if book.has_scope(Scope::Title) {
                    self.tally.leads.insert(ItemId(sorted().id));
                }
            }
        }
        for (_, which) in &mut self.candidates {
            *which = self.columns.sorted[*which as usize].id;
        }
        while let Some(place) = self.candidates.pop() {
            self.keep(place);
        }
    }

    /// Returns the worst of the best books, if there are enough.
    fn worst(&self) -> Option<(u64, u32)> {
        self.heap.peek().copied().filter(|_| self.heap.len() >= self.tally.limit)
    }

    /// Adds a book if it is one of the best.
    fn keep(&mut self, place: (u64, u32)) {
        let worst = self.worst();
        if worst.is_some_and(|worst| place >= worst) || self.after.is_some_and(|after| place <= after) {
            return;
        }
        if worst.is_some() {
            self.heap.pop();
        }
        self.heap.push(place);
    }

    /// Completes the segment.
    pub(super) fn finish(mut self) -> Result<(), IndexError> {
        self.read_batch();
        self.tally.counts.add_all(&self.counts);
        for (key, id) in self.heap {
            let key = match self.tally.ask.sort {
                Sort::Title => Key::Title(self.columns.title(u32::try_from(key).unwrap_or(u32::MAX))?),
                _ => Key::Number(key),
            };
            self.tally.best.push((key, ItemId(id)));
        }
        Ok(())
    }
}

/// Returns the position after a title and an id in a segment, which may not have that title. `None` if all its books come
/// later.
fn position_after(titles: Option<&StrColumn>, title: &str, id: ItemId) -> Result<Option<(u64, u32)>, IndexError> {
    use tantivy::columnar::Dictionary;
    let Some(titles) = titles else { return Ok(Some((0, id.0))) };
    let dictionary: &Dictionary = titles.dictionary();
    if let Some(ord) = dictionary.term_ord(title)? {
        return Ok(Some((ord, id.0)));
    }
    // The position is after all books with the previous title.
    let bounds = dictionary.term_bounds_to_ord(std::ops::Bound::Included(title), std::ops::Bound::Unbounded::<&str>)?;
    let before = match bounds.0 {
        std::ops::Bound::Included(next) | std::ops::Bound::Excluded(next) => next,
        std::ops::Bound::Unbounded => 0,
    };
    Ok(before.checked_sub(1).map(|last| (last, u32::MAX)))
}
