//! Bit sets of the documents of one segment.

use crate::IndexError;
use tantivy::index::InvertedIndexReader;
use tantivy::postings::TermInfo;
use tantivy::schema::IndexRecordOption;

/// A bit set of documents.
pub(crate) struct Bits(Vec<u64>);

impl Bits {
    /// Creates an empty set for a segment with this many documents.
    pub(crate) fn empty(documents: u32) -> Self {
        Self(vec![0; documents as usize / 64 + 1])
    }

    pub(crate) fn has(&self, doc: u32) -> bool {
        self.0[doc as usize / 64] >> (doc % 64) & 1 == 1
    }

    pub(crate) fn put(&mut self, doc: u32) {
        self.0[doc as usize / 64] |= 1 << (doc % 64);
    }

    /// Adds the documents of a term.
    pub(crate) fn add(&mut self, term: &TermInfo, index: &InvertedIndexReader) -> Result<(), IndexError> {
        let mut block = index.read_block_postings_from_terminfo(term, IndexRecordOption::Basic)?;
        while !block.docs().is_empty() {
            block.docs().iter().for_each(|doc| self.put(*doc));
            block.advance();
        }
        Ok(())
    }

    /// Returns the documents in ascending order.
    pub(crate) fn documents(&self) -> Vec<u32> {
        let mut documents = Vec::new();
        append(&self.0, 0, &mut documents);
        documents
    }
}

/// Documents in a [`Block`].
const BLOCK_DOCUMENTS: u32 = 16_384;

/// A bit set of some neighbouring documents. Sets are combined block by block, which stays in the processor's fastest cache.
#[derive(Clone)]
pub(crate) struct Block {
    first: u32,
    bits: [u64; BLOCK_DOCUMENTS as usize / 64],
}

impl Block {
    /// Returns the empty blocks of a segment with this many documents.
    pub(crate) fn covering(documents: u32) -> impl Iterator<Item = Self> {
        (0..documents).step_by(BLOCK_DOCUMENTS as usize).map(|first| Self { first, bits: [0; _] })
    }

    pub(crate) fn inverted(&self) -> Self {
        Self { first: self.first, bits: std::array::from_fn(|word| !self.bits[word]) }
    }

    /// Adds those documents of a set that belong to this block.
    pub(crate) fn add_all(&mut self, set: &Bits) {
        for (bits, more) in self.bits.iter_mut().zip(&set.0[self.first as usize / 64..]) {
            *bits |= more;
        }
    }

    /// Like [`Self::add_all`], for documents in ascending order.
    pub(crate) fn add_sorted(&mut self, documents: &[u32]) {
        for doc in between(documents, self.first, self.first + (BLOCK_DOCUMENTS - 1)) {
            self.bits[(doc - self.first) as usize / 64] |= 1 << (doc % 64);
        }
    }

    pub(crate) fn keep_all(&mut self, other: &Self) {
        for (bits, kept) in self.bits.iter_mut().zip(&other.bits) {
            *bits &= kept;
        }
    }

    pub(crate) fn remove_all(&mut self, other: &Self) {
        for (bits, removed) in self.bits.iter_mut().zip(&other.bits) {
            *bits &= !removed;
        }
    }

    /// Appends the documents in ascending order.
    pub(crate) fn append_to(&self, documents: &mut Vec<u32>) {
        append(&self.bits, self.first, documents);
    }
}

fn append(set: &[u64], first: u32, documents: &mut Vec<u32>) {
    for (words, first) in set.chunks(64).zip((first..).step_by(64 * 64)) {
        // Most words are empty. Finding the others first saves a mispredicted branch for each of them.
        let filled = words.iter().rev().fold(0, |filled, word| filled << 1 | u64::from(*word != 0));
        for place in ones(filled) {
            documents.extend(ones(words[place as usize]).map(|bit| first + place * 64 + bit));
        }
    }
}

/// Returns the places of the set bits.
fn ones(mut bits: u64) -> impl Iterator<Item = u32> {
    std::iter::from_fn(move || {
        let place = (bits != 0).then(|| bits.trailing_zeros());
        bits &= bits.wrapping_sub(1);
        place
    })
}

/// Returns the part of a sorted list from `first` to `last`, including both.
pub(crate) fn between(documents: &[u32], first: u32, last: u32) -> &[u32] {
    &documents[documents.partition_point(|doc| *doc < first)..documents.partition_point(|doc| *doc <= last)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_return_the_documents_of_a_set_and_of_a_list_also_at_their_borders() {
        let documents = [0, 63, 64, 4_095, 4_096, BLOCK_DOCUMENTS - 1, BLOCK_DOCUMENTS, 2 * BLOCK_DOCUMENTS];
        let mut set = Bits::empty(2 * BLOCK_DOCUMENTS + 1);
        for doc in documents {
            set.put(doc);
        }
        let (mut of_set, mut of_list) = (Vec::new(), Vec::new());
        for mut block in Block::covering(2 * BLOCK_DOCUMENTS + 1) {
            let mut other = block.clone();
            block.add_all(&set);
            block.append_to(&mut of_set);
            other.add_sorted(&documents);
            other.append_to(&mut of_list);
        }
        assert_eq!([of_set, of_list, set.documents()], [documents; 3]);
    }
}
