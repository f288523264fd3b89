//! Finds the documents of a segment that have the words, with their points.
//!
//! Each word is looked up in the segment's term dictionary: itself, and if it may be unfinished or misspelt, all words that it
//! may stand for. The documents of the rarest word are read, and each is checked for the other words. If some of the words are
//! enough, the documents of several words are read, so that each matching document has at least one of them.

use super::terms::{MANY, Members, Standing, Terms, sorted_documents};
use crate::bits::Bits;
use crate::columns::Columns;
use crate::query::{Query, Strictness, Weight, Word};
use crate::rank::{Fit, POINTS_FOR_NAME, points_of_some};
use crate::sounds::{self, SoundKey as AskedKey};
use crate::{IndexError, document, special_terms};
use tantivy::index::InvertedIndexReader;
use tantivy::postings::{SegmentPostings, TermInfo};
use tantivy::query::FuzzyTermQuery;
use tantivy::schema::{Field, IndexRecordOption};
use tantivy::{DocSet as _, SegmentReader, TERMINATED, Term};

/// A segment with its term dictionaries of words and of prefixes.
pub(super) struct SegmentTerms<'a> {
    pub(super) segment: &'a SegmentReader,
    pub(super) columns: &'a Columns,
    pub(super) words: &'a InvertedIndexReader,
    pub(super) beginnings: &'a InvertedIndexReader,
}

/// The words of a query, expanded to the terms of one segment.
pub(super) struct Expansion<'a> {
    words: Vec<ExpandedWord<'a>>,
    /// The weights of the words, if some of them are enough.
    weights: Vec<Weight>,
    without: Terms<'a>,
    /// The author or series that the whole query names.
    names: Terms<'a>,
}

/// A word of the query, and the terms of the segment that it may stand for.
struct ExpandedWord<'a> {
    whole: Option<TermInfo>,
    variants: Terms<'a>,
    longer: Terms<'a>,
    misspelt: Terms<'a>,
}

impl ExpandedWord<'_> {
    fn is_empty(&self) -> bool {
        self.documents() == 0
    }

    /// Maximum number of documents that match it.
    fn documents(&self) -> u64 {
        let whole = self.whole.as_ref().map_or(0, |term| term.doc_freq);
        u64::from(whole) + self.variants.documents() + self.longer.documents() + self.misspelt.documents()
    }

    /// Returns the terms that it may stand for, each with its index.
    fn terms<'b>(
        &'b self,
        place: &'b SegmentTerms<'_>,
    ) -> impl Iterator<Item = (&'b TermInfo, &'b InvertedIndexReader)> {
        let whole = self.whole.iter().chain(&self.variants.list).map(|term| (term, place.words));
        let longer = self.longer.list.iter().map(|term| (term, self.longer.index));
        let misspelt = self.misspelt.list.iter().map(|term| (term, self.misspelt.index));
        whole.chain(longer).chain(misspelt)
    }
}

impl<'a> Expansion<'a> {
    pub(super) fn from_query(query: &Query, place: &SegmentTerms<'a>, how: Strictness) -> Result<Self, IndexError> {
        let mut words = Vec::with_capacity(query.words.len());
        for word in &query.words {
            words.push(expand(word, place, how)?);
        }
        let (without, names) = (Terms::find(&query.without, place)?, Terms::find(&query.names, place)?);
        let weights = if matches!(how, Strictness::Some(_)) { query.weights() } else { Vec::new() };
        Ok(Self { words, weights, without, names })
    }

    /// Returns words of which each matching document has at least one: the rarest word in quotes, or otherwise the rarest
    /// counted words, one more than a document may lack.
    fn selective_words(&self, enough: u8) -> Vec<&ExpandedWord<'a>> {
        let of = |weight: Weight| {
            let words = self.words.iter().zip(&self.weights).filter(move |(_, its)| **its == weight);
            let mut words: Vec<&ExpandedWord<'a>> = words.map(|(word, _)| word).collect();
            words.sort_by_key(|word| word.documents());
            words
        };
        let (mut required, mut counted) = (of(Weight::Required), of(Weight::Counted));
        if required.is_empty() {
            counted.truncate((counted.len() + 1).saturating_sub(enough.into()));
            return counted;
        }
        required.truncate(1);
        required
    }
}

fn expand<'a>(word: &Word, place: &SegmentTerms<'a>, how: Strictness) -> Result<ExpandedWord<'a>, IndexError> {
    let whole = place.words.terms().get(&word.text)?;
    let longer = if word.open { longer(&word.text, place)? } else { Terms::none(place.words) };
    let mut misspelt = Terms::none(place.words);
    if how != Strictness::AsTyped {
        if word.may_be_misspelt() {
            add_misspelt(word, place, &mut misspelt.list)?;
        }
        add_other_spellings(word, place, &mut misspelt.list)?;
    }
    Ok(ExpandedWord { whole, variants: Terms::find(&word.variants, place)?, longer, misspelt })
}

/// Returns the longer words that start with `beginning`. Short prefixes, which many words have, are indexed as terms.
fn longer<'a>(beginning: &str, place: &SegmentTerms<'a>) -> Result<Terms<'a>, IndexError> {
    if document::is_beginning(beginning) {
        let list = place.beginnings.terms().get(beginning)?.into_iter().collect();
        return Ok(Terms { index: place.beginnings, list });
    }
    // No word contains the byte 255.
    let end = [beginning.as_bytes(), &[0xff]].concat();
    let mut stream = place.words.terms().range().gt(beginning).lt(end).into_stream()?;
    let mut list = Vec::new();
    while stream.advance() {
        list.push(stream.value().clone());
    }
    Ok(Terms { index: place.words, list })
}

/// Adds the words with one typing mistake, or those that start with such a word if it may be unfinished.
fn add_misspelt(word: &Word, place: &SegmentTerms<'_>, list: &mut Vec<TermInfo>) -> Result<(), IndexError> {
    // The automaton uses only the text of the term, so any field will do.
    let term = Term::from_field_text(Field::from_field_id(0), &word.text);
    let close = if word.may_begin_misspelt() {
        FuzzyTermQuery::new_prefix(term, 1, true)
    } else {
        FuzzyTermQuery::new(term, 1, true)
    };
    let mut stream = place.words.terms().search(close.automaton()?).into_stream()?;
    while let Some((other, info)) = stream.next() {
        if other != word.text.as_bytes() {
            list.push(info.clone());
        }
    }
    Ok(())
}

/// Adds other spellings of a Slavic name.
fn add_other_spellings(word: &Word, place: &SegmentTerms<'_>, list: &mut Vec<TermInfo>) -> Result<(), IndexError> {
    for AskedKey { key, open } in sounds::query_keys(word) {
        let term = special_terms::sound(&key);
        if !open {
            list.extend(place.words.terms().get(&term)?);
            continue;
        }
        let end = [term.as_bytes(), &[0xff]].concat();
        let mut stream = place.words.terms().range().ge(&term).lt(end).into_stream()?;
        while stream.advance() {
            list.push(stream.value().clone());
        }
    }
    Ok(())
}

/// Checks documents for a word, in ascending order.
struct WordChecker {
    whole: Standing,
    variants: Members,
    longer: Members,
    misspelt: Members,
}

impl WordChecker {
    fn open(word: &ExpandedWord<'_>, place: &SegmentTerms<'_>, candidate_count: u64) -> Result<Self, IndexError> {
        Ok(Self {
            whole: Standing::from_term(word.whole.as_ref(), place, candidate_count)?,
            variants: word.variants.members(place, candidate_count)?,
            longer: word.longer.members(place, candidate_count)?,
            misspelt: word.misspelt.members(place, candidate_count)?,
        })
    }

    /// Returns all documents that have the word, if they are in sets.
    fn all(&self, documents: u32) -> Option<Bits> {
        let mut all = Bits::empty(documents);
        let sets = self.whole.add_to(&mut all)
            && [&self.variants, &self.longer, &self.misspelt].iter().all(|members| members.add_to(&mut all));
        sets.then_some(all)
    }

    /// Returns how `doc` matches the word. Each call needs a higher `doc` than the one before.
    #[expect(clippy::inline_always, reason = "it runs for each candidate, and a call costs more than its usual case")]
    #[inline(always)]
    fn fit(&mut self, doc: u32) -> Option<Fit> {
        if let Some(place) = self.whole.at(doc) {
            Some(Fit::Whole(place))
        } else if self.variants.has(doc) {
            Some(Fit::Variant)
        } else if self.longer.has(doc) {
            Some(Fit::Begun)
        } else if self.misspelt.has(doc) {
            Some(Fit::Misspelt)
        } else {
            None
        }
    }
}

/// Calls `show` for each document that has all words, in ascending order, with its points. Skips deleted documents.
pub(super) fn each(
    expansion: &Expansion<'_>,
    place: &SegmentTerms<'_>,
    mut show: impl FnMut(u32, u32),
) -> Result<(), IndexError> {
    if expansion.words.is_empty() || expansion.words.iter().any(ExpandedWord::is_empty) {
        return Ok(());
    }
    let segment = place.segment;
    let mut words: Vec<&ExpandedWord<'_>> = expansion.words.iter().collect();
    words.sort_by_key(|word| word.documents());
    let rarest = words[0];
    let candidate_count = rarest.documents();
    let mut excluded = expansion.without.members(place, candidate_count)?;
    let mut named = expansion.names.members(place, candidate_count)?;
    let mut checkers = Vec::with_capacity(words.len());
    for word in &words {
        checkers.push(WordChecker::open(word, place, candidate_count)?);
    }
    let all = if candidate_count >= MANY { checkers[0].all(segment.max_doc()) } else { None };
    let check = |doc: u32| {
        if segment.is_deleted(doc) || excluded.has(doc) {
            return;
        }
        let mut points = 0;
        for word in &mut checkers {
            let Some(fit) = word.fit(doc) else { return };
            points += fit.points();
        }
        show(doc, points + u32::from(named.has(doc)) * POINTS_FOR_NAME);
    };
    match all {
        Some(all) => all.each().for_each(check),
        None => sorted_documents(rarest.terms(place))?.into_iter().for_each(check),
    }
    Ok(())
}

/// Calls `show` for each document that has all words in quotes and `enough` of the counted ones, in ascending order, with its
/// points. Skips deleted documents.
pub(super) fn each_with_some(
    expansion: &Expansion<'_>,
    enough: u8,
    place: &SegmentTerms<'_>,
    mut show: impl FnMut(u32, u32),
) -> Result<(), IndexError> {
    let selective_words = expansion.selective_words(enough);
    let candidate_count: u64 = selective_words.iter().map(|word| word.documents()).sum();
    let mut candidates = Bits::empty(place.segment.max_doc());
    for (term, index) in selective_words.iter().flat_map(|word| word.terms(place)) {
        candidates.add(term, index)?;
    }
    let mut excluded = expansion.without.members(place, candidate_count)?;
    let mut named = expansion.names.members(place, candidate_count)?;
    let mut checkers = Vec::with_capacity(expansion.words.len());
    for (word, weight) in expansion.words.iter().zip(&expansion.weights) {
        checkers.push((*weight, WordChecker::open(word, place, candidate_count)?));
    }
    for doc in candidates.each().filter(|doc| !place.segment.is_deleted(*doc)) {
        let fits = checkers.iter_mut().map(|(weight, word)| (*weight, word.fit(doc)));
        if let Some(points) = points_of_some(fits, enough).filter(|_| !excluded.has(doc)) {
            show(doc, points + u32::from(named.has(doc)) * POINTS_FOR_NAME);
        }
    }
    Ok(())
}

/// Whether a document that is not deleted has the word. A segment also has the terms of deleted documents.
pub(super) fn any_document_has(word: &Word, place: &SegmentTerms<'_>, how: Strictness) -> Result<bool, IndexError> {
    for (term, index) in expand(word, place, how)?.terms(place) {
        let mut postings = index.read_postings_from_terminfo(term, IndexRecordOption::Basic)?;
        if first_alive(&mut postings, place.segment).is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the first of these documents that is not deleted.
pub(super) fn first_alive(postings: &mut SegmentPostings, segment: &SegmentReader) -> Option<u32> {
    let mut doc = postings.doc();
    while doc != TERMINATED {
        if !segment.is_deleted(doc) {
            return Some(doc);
        }
        doc = postings.advance();
    }
    None
}
