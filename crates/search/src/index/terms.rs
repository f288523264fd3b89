//! Checks whether documents have a term, in ascending order: by a search in the term's posting list, or in a set that was read
//! from it.

use super::matching::SegmentTerms;
use crate::IndexError;
use crate::bits::{Bits, Block, between};
use crate::document::WordPosition;
use std::hint::select_unpredictable;
use std::sync::Arc;
use tantivy::DocSet as _;
use tantivy::index::InvertedIndexReader;
use tantivy::postings::{Postings as _, SegmentPostings, TermInfo};
use tantivy::schema::IndexRecordOption;

/// Terms of which a matching document has at least one.
pub(super) struct Terms<'a> {
    pub(super) index: &'a InvertedIndexReader,
    pub(super) list: Vec<TermInfo>,
}

impl<'a> Terms<'a> {
    pub(super) fn none(index: &'a InvertedIndexReader) -> Self {
        Self { index, list: Vec::new() }
    }

    /// Returns those of these terms that the segment has among its words.
    pub(super) fn find(terms: &[String], place: &SegmentTerms<'a>) -> Result<Self, IndexError> {
        let mut found = Self::none(place.words);
        for term in terms {
            found.list.extend(place.words.terms().get(term)?);
        }
        Ok(found)
    }

    fn read(&self, place: &SegmentTerms<'_>) -> Result<Bits, IndexError> {
        let mut bits = Bits::empty(place.segment.max_doc());
        self.list.iter().try_for_each(|term| bits.add(term, self.index))?;
        Ok(bits)
    }

    /// Returns the maximum number of matching documents.
    pub(super) fn documents(&self) -> u64 {
        self.list.iter().map(|term| u64::from(term.doc_freq)).sum()
    }

    /// Prepares to check `asking` documents for these terms.
    pub(super) fn members(&self, place: &SegmentTerms<'_>, asking: u64) -> Result<Members, IndexError> {
        let is_beginning = std::ptr::eq(self.index, place.beginnings);
        let frequent = if is_beginning { &place.columns.frequent_beginnings } else { &place.columns.frequent_terms };
        if let [term] = self.list.as_slice()
            && let Some(set) = frequent.get_or_read(term, place.segment.max_doc(), asking, || self.read(place))?
        {
            return Ok(Members::Set(set));
        }
        Ok(match self.list.as_slice() {
            [] => Members::None,
            [term] if asking < MANY => {
                Members::Listed(Box::new(self.index.read_postings_from_terminfo(term, IndexRecordOption::Basic)?))
            }
            list if self.documents() <= FEW => {
                Members::Few(sorted_documents(list.iter().map(|term| (term, self.index)))?)
            }
            _ => Members::Set(Arc::new(self.read(place)?)),
        })
    }
}

/// Returns the documents that have one of these terms, in ascending order.
pub(super) fn sorted_documents<'a>(
    terms: impl Iterator<Item = (&'a TermInfo, &'a InvertedIndexReader)>,
) -> Result<Vec<u32>, IndexError> {
    let mut documents = Vec::new();
    for (term, index) in terms {
        let mut block = index.read_block_postings_from_terminfo(term, IndexRecordOption::Basic)?;
        while !block.docs().is_empty() {
            documents.extend_from_slice(block.docs());
            block.advance();
        }
    }
    #[expect(clippy::stable_sort_primitive, reason = "it merges the lists, which are in order already")]
    documents.sort();
    documents.dedup();
    Ok(documents)
}

/// Maximum number of documents that are kept as a list of their numbers. A set has a bit for every document of the segment.
const FEW: u64 = 512;
/// Minimum number of documents to check for which terms are read as a whole. For fewer, a search in the posting list is faster.
pub(super) const MANY: u64 = 1_000;

/// A collection of documents.
pub(super) enum Members {
    None,
    /// Each check needs higher documents than the one before.
    Listed(Box<SegmentPostings>),
    /// In ascending order.
    Few(Vec<u32>),
    Set(Arc<Bits>),
}

impl Members {
    pub(super) fn add_to(&self, block: &mut Block) {
        match self {
            Self::None => {}
            Self::Listed(_) => unreachable!("for many candidates, terms are read as a whole"),
            Self::Few(documents) => block.add_sorted(documents),
            Self::Set(bits) => block.add_all(bits),
        }
    }

    /// Sets the mark of each of `docs` that is a member. They must be in ascending order.
    pub(super) fn mark<T: Copy>(&mut self, docs: &[u32], marks: &mut [T], mark: T) {
        match self {
            Self::None => {}
            Self::Listed(postings) => mark_where(docs, marks, mark, |doc| contains(postings, doc)),
            Self::Few(documents) => {
                let Some((first, last)) = docs.first().zip(docs.last()) else { return };
                for place in between(documents, *first, *last).iter().filter_map(|doc| docs.binary_search(doc).ok()) {
                    marks[place] = mark;
                }
            }
            Self::Set(bits) => mark_where(docs, marks, mark, |doc| bits.has(doc)),
        }
    }
}

fn mark_where<T: Copy>(docs: &[u32], marks: &mut [T], mark: T, mut is_member: impl FnMut(u32) -> bool) {
    for (doc, old) in docs.iter().zip(marks) {
        *old = select_unpredictable(is_member(*doc), mark, *old);
    }
}

/// The documents of a word, with its place in each.
pub(super) enum Standing {
    None,
    Listed(Box<SegmentPostings>),
    Sets(Arc<Standings>),
}

/// The documents of a word as one set for each place.
pub(crate) struct Standings {
    named: Bits,
    beside: Bits,
}

impl Standing {
    /// Adds the documents that have the word in this place.
    pub(super) fn add_to(&self, block: &mut Block, place: WordPosition) {
        match (self, place) {
            (Self::None, _) => {}
            (Self::Listed(_), _) => unreachable!("for many candidates, terms are read as a whole"),
            (Self::Sets(sets), WordPosition::Named) => block.add_all(&sets.named),
            (Self::Sets(sets), WordPosition::Beside) => block.add_all(&sets.beside),
        }
    }

    pub(super) fn from_term(
        term: Option<&TermInfo>,
        place: &SegmentTerms<'_>,
        asking: u64,
    ) -> Result<Self, IndexError> {
        let Some(term) = term else { return Ok(Self::None) };
        let documents = place.segment.max_doc();
        if let Some(sets) =
            place.columns.frequent_words.get_or_read(term, documents, asking, || Standings::read(term, place))?
        {
            return Ok(Self::Sets(sets));
        }
        if asking < MANY {
            let postings = place.words.read_postings_from_terminfo(term, IndexRecordOption::WithFreqs)?;
            return Ok(Self::Listed(Box::new(postings)));
        }
        Ok(Self::Sets(Arc::new(Standings::read(term, place)?)))
    }

    /// Like [`Members::mark`], with a mark for each place of the word.
    pub(super) fn mark<T: Copy>(&mut self, docs: &[u32], marks: &mut [T], mark: impl Fn(WordPosition) -> T) {
        match self {
            Self::None => {}
            Self::Listed(postings) => {
                for (doc, old) in docs.iter().zip(marks) {
                    if contains(postings, *doc) {
                        *old = mark(place_of(postings.term_freq()));
                    }
                }
            }
            Self::Sets(sets) => {
                mark_where(docs, marks, mark(WordPosition::Beside), |doc| sets.beside.has(doc));
                mark_where(docs, marks, mark(WordPosition::Named), |doc| sets.named.has(doc));
            }
        }
    }
}

impl Standings {
    fn read(term: &TermInfo, place: &SegmentTerms<'_>) -> Result<Self, IndexError> {
        let documents = place.segment.max_doc();
        let (mut named, mut beside) = (Bits::empty(documents), Bits::empty(documents));
        let mut block = place.words.read_block_postings_from_terminfo(term, IndexRecordOption::WithFreqs)?;
        while !block.docs().is_empty() {
            for (doc, frequency) in block.docs().iter().zip(block.freqs()) {
                let set = match place_of(*frequency) {
                    WordPosition::Named => &mut named,
                    WordPosition::Beside => &mut beside,
                };
                set.put(*doc);
            }
            block.advance();
        }
        Ok(Self { named, beside })
    }
}

/// Returns the place of a word from its term frequency: the index has a word twice if it is in the title or the authors.
fn place_of(frequency: u32) -> WordPosition {
    if frequency > 1 { WordPosition::Named } else { WordPosition::Beside }
}

/// Whether a posting list has `doc`, which must not be lower than the last one checked.
#[inline(never)]
fn contains(postings: &mut SegmentPostings, doc: u32) -> bool {
    if postings.doc() < doc {
        postings.seek(doc);
    }
    postings.doc() == doc
}
