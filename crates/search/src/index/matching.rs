//! Finds the documents of a segment that have the words, with their points.
//!
//! Each word is looked up in the segment's term dictionary: itself, and if it may be unfinished or misspelt, all words that it
//! may stand for. The documents of the rarest word are read, and each is checked for the other words. If some of the words are
//! enough, the documents of several words are read, so that each matching document has at least one of them.

use super::terms::{MANY, Members, Standing, Terms, sorted_documents};
use crate::bits::Bits;
use crate::columns::Columns;
use crate::names::Naming;
use crate::query::{Query, Strictness, Weight, Word};
use crate::rank::{Fit, Match};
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
    /// The rarest word first, and stop words last.
    words: Vec<(Weight, ExpandedWord<'a>)>,
    /// The number of counted words that a document may lack.
    may_lack: u8,
    without: Terms<'a>,
    /// What the whole query names.
    names: Vec<(Naming, Terms<'a>)>,
}

/// A word of the query, and the terms of the segment that it may stand for.
struct ExpandedWord<'a> {
    whole: Option<TermInfo>,
    variants: Terms<'a>,
    longer: Terms<'a>,
    misspelt: Terms<'a>,
    described: Terms<'a>,
}

impl ExpandedWord<'_> {
    /// Maximum number of documents that match it.
    fn documents(&self) -> u64 {
        let whole = self.whole.as_ref().map_or(0, |term| term.doc_freq);
        let others = [&self.variants, &self.longer, &self.misspelt, &self.described];
        u64::from(whole) + others.into_iter().map(Terms::documents).sum::<u64>()
    }

    /// Returns the terms that it may stand for, each with its index.
    fn terms<'b>(
        &'b self,
        place: &'b SegmentTerms<'_>,
    ) -> impl Iterator<Item = (&'b TermInfo, &'b InvertedIndexReader)> {
        let whole =
            self.whole.iter().chain(&self.variants.list).chain(&self.described.list).map(|term| (term, place.words));
        let longer = self.longer.list.iter().map(|term| (term, self.longer.index));
        let misspelt = self.misspelt.list.iter().map(|term| (term, self.misspelt.index));
        whole.chain(longer).chain(misspelt)
    }
}

impl<'a> Expansion<'a> {
    pub(super) fn from_query(query: &Query, place: &SegmentTerms<'a>, how: Strictness) -> Result<Self, IndexError> {
        let mut words = Vec::with_capacity(query.words.len());
        for (word, weight) in query.words.iter().zip(query.weights()) {
            words.push((weight, expand(word, place, how)?));
        }
        words.sort_by_key(|(weight, word)| (*weight == Weight::Common, word.documents()));
        let without = Terms::find(&query.without, place)?;
        let mut expansion = Self { words, may_lack: query.may_lack(how), without, names: Vec::new() };
        // Most segments have no match for a rare word.
        if expansion.selective_words().iter().any(|word| word.documents() > 0) {
            for (term, naming) in query.names_for(how) {
                let terms = Terms::find(std::slice::from_ref(term), place)?;
                expansion.names.extend((terms.documents() > 0).then_some((*naming, terms)));
            }
        }
        Ok(expansion)
    }

    /// Returns words of which each matching document has at least one: the rarest word that it must have, or otherwise the
    /// rarest counted words, one more than it may lack.
    fn selective_words(&self) -> Vec<&ExpandedWord<'a>> {
        let is_needed = |weight: Weight| weight == Weight::Required || weight == Weight::Counted && self.may_lack == 0;
        if let Some((_, word)) = self.words.iter().find(|(weight, _)| is_needed(*weight)) {
            return vec![word];
        }
        self.words.iter().take(usize::from(self.may_lack) + 1).map(|(_, word)| word).collect()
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
    let described = Terms::find(word.in_description.as_slice(), place)?;
    Ok(ExpandedWord { whole, variants: Terms::find(&word.variants, place)?, longer, misspelt, described })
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
    described: Members,
}

impl WordChecker {
    fn open(word: &ExpandedWord<'_>, place: &SegmentTerms<'_>, candidate_count: u64) -> Result<Self, IndexError> {
        Ok(Self {
            whole: Standing::from_term(word.whole.as_ref(), place, candidate_count)?,
            variants: word.variants.members(place, candidate_count)?,
            longer: word.longer.members(place, candidate_count)?,
            misspelt: word.misspelt.members(place, candidate_count)?,
            described: word.described.members(place, candidate_count)?,
        })
    }

    /// Returns all documents that have the word, if they are in sets.
    fn all(&self, documents: u32) -> Option<Bits> {
        let mut all = Bits::empty(documents);
        let sets = self.whole.add_to(&mut all)
            && [&self.variants, &self.longer, &self.misspelt, &self.described]
                .iter()
                .all(|members| members.add_to(&mut all));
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
            self.described.has(doc).then_some(Fit::Described)
        }
    }
}

/// Calls `show` for each document that has enough of the words, in ascending order. Skips deleted documents.
pub(super) fn each(
    expansion: &Expansion<'_>,
    place: &SegmentTerms<'_>,
    mut show: impl FnMut(u32, Match),
) -> Result<(), IndexError> {
    let (segment, selective_words) = (place.segment, expansion.selective_words());
    let candidate_count: u64 = selective_words.iter().map(|word| word.documents()).sum();
    if candidate_count == 0 {
        return Ok(());
    }
    let mut excluded = expansion.without.members(place, candidate_count)?;
    let mut named = Vec::with_capacity(expansion.names.len());
    for (naming, terms) in &expansion.names {
        named.push((*naming, terms.members(place, candidate_count)?));
    }
    let mut checkers = Vec::with_capacity(expansion.words.len());
    for (weight, word) in &expansion.words {
        checkers.push((*weight, WordChecker::open(word, place, candidate_count)?));
    }
    let terms = || selective_words.iter().flat_map(|word| word.terms(place));
    let all = match expansion.may_lack {
        _ if candidate_count < MANY => None,
        0 => {
            // Intersecting the sets is much faster than checking each document of the rarest word.
            let needed = checkers.iter().filter(|(weight, _)| *weight != Weight::Common);
            let mut sets = needed.map(|(_, word)| word.all(segment.max_doc()));
            let mut all = sets.next().flatten();
            if let Some(all) = &mut all {
                sets.flatten().for_each(|set| all.keep_all(&set));
            }
            all
        }
        _ => {
            let mut all = Bits::empty(segment.max_doc());
            terms().try_for_each(|(term, index)| all.add(term, index))?;
            Some(all)
        }
    };
    let check = |doc: u32| {
        if segment.is_deleted(doc) || excluded.has(doc) {
            return;
        }
        let fits = checkers.iter_mut().map(|(weight, word)| (*weight, word.fit(doc)));
        let naming = || named.iter_mut().filter_map(|(naming, members)| members.has(doc).then_some(*naming)).max();
        if let Some(found) = Match::from_fits(fits, expansion.may_lack, naming) {
            show(doc, found);
        }
    };
    match all {
        Some(all) => all.each().for_each(check),
        None => sorted_documents(terms())?.into_iter().for_each(check),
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
