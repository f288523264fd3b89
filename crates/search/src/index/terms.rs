//! Checks whether documents have a term, in ascending order: by a search in the term's posting list, or in a set that was read
//! from it.

use super::matching::SegmentTerms;
use crate::IndexError;
use crate::bits::Bits;
use crate::document;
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
            [term] if !is_worth_a_set(asking, term) => {
                Members::Listed(Box::new(self.index.read_postings_from_terminfo(term, IndexRecordOption::Basic)?))
            }
            list if self.documents() <= FEW => {
                Members::Few(sorted_documents(list.iter().map(|term| (term, self.index)))?.into_iter())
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
    documents.sort_unstable();
    documents.dedup();
    Ok(documents)
}

/// Maximum number of documents that are kept as a list of their numbers. A set has a bit for every document of the segment.
const FEW: u64 = 512;
/// Minimum number of documents to check for which a set can be faster than a search in the posting list.
pub(super) const MANY: u64 = 1_000;
/// Number of documents that can be read in the time of one search in a posting list.
const DOCS_PER_SEEK: u64 = 16;

fn is_worth_a_set(asking: u64, term: &TermInfo) -> bool {
    asking >= MANY && asking * DOCS_PER_SEEK >= u64::from(term.doc_freq)
}

/// A collection of documents that is checked in ascending order.
pub(super) enum Members {
    None,
    Listed(Box<SegmentPostings>),
    /// The documents that have not been passed yet.
    Few(std::vec::IntoIter<u32>),
    Set(Arc<Bits>),
}

impl Members {
    /// Adds the documents to `all`. Returns `false` if there is a posting list instead.
    pub(super) fn add_to(&self, all: &mut Bits) -> bool {
        match self {
            Self::None => {}
            Self::Listed(_) => return false,
            Self::Few(documents) => documents.as_slice().iter().for_each(|doc| all.put(*doc)),
            Self::Set(bits) => all.add_all(bits),
        }
        true
    }

    #[expect(clippy::inline_always, reason = "it runs for each candidate, and a call costs more than its usual case")]
    #[inline(always)]
    pub(super) fn has(&mut self, doc: u32) -> bool {
        match self {
            Self::None => false,
            Self::Listed(postings) => contains(postings, doc),
            Self::Few(documents) => {
                while documents.as_slice().first().is_some_and(|next| *next < doc) {
                    documents.next();
                }
                documents.as_slice().first() == Some(&doc)
            }
            Self::Set(bits) => bits.has(doc),
        }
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
    /// Adds the sets to `all`. Returns `false` if there is a posting list instead.
    pub(super) fn add_to(&self, all: &mut Bits) -> bool {
        match self {
            Self::None => {}
            Self::Listed(_) => return false,
            Self::Sets(sets) => {
                all.add_all(&sets.named);
                all.add_all(&sets.beside);
            }
        }
        true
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
        if !is_worth_a_set(asking, term) {
            let postings = place.words.read_postings_from_terminfo(term, IndexRecordOption::WithFreqs)?;
            return Ok(Self::Listed(Box::new(postings)));
        }
        Ok(Self::Sets(Arc::new(Standings::read(term, place)?)))
    }

    #[expect(clippy::inline_always, reason = "it runs for each candidate, and a call costs more than its usual case")]
    #[inline(always)]
    pub(super) fn at(&mut self, doc: u32) -> Option<document::WordPosition> {
        match self {
            Self::None => None,
            Self::Listed(postings) => contains(postings, doc).then(|| place_of(postings.term_freq())),
            Self::Sets(sets) if sets.named.has(doc) => Some(document::WordPosition::Named),
            Self::Sets(sets) => sets.beside.has(doc).then_some(document::WordPosition::Beside),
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
                    document::WordPosition::Named => &mut named,
                    document::WordPosition::Beside => &mut beside,
                };
                set.put(*doc);
            }
            block.advance();
        }
        Ok(Self { named, beside })
    }
}

/// Returns the place of a word from its term frequency: the index has a word twice if it is in the title or the authors.
fn place_of(frequency: u32) -> document::WordPosition {
    if frequency > 1 { document::WordPosition::Named } else { document::WordPosition::Beside }
}

/// Whether a posting list has `doc`, which must not be lower than the last one checked.
#[inline(never)]
fn contains(postings: &mut SegmentPostings, doc: u32) -> bool {
    if postings.doc() < doc {
        postings.seek(doc);
    }
    postings.doc() == doc
}
