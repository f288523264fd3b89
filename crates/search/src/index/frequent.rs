//! Caches the document sets of frequent words for the lifetime of their segment.
//!
//! Half of all queries have a word like `the`. Its posting list has half of all books, and without the cache each such search
//! would read it. Segments never change, so the sets stay valid.

use crate::IndexError;
use moka::sync::Cache;
use std::sync::Arc;
use tantivy::postings::TermInfo;

/// A term is frequent if at least one document in this many has it. Then a set is smaller than twice its posting list.
const FREQUENCY_RATIO: u64 = 64;
/// Minimum number of documents of a term. Shorter lists are read as fast as a set is found here.
const MIN_DOCUMENTS: u32 = 4_096;
/// Maximum number of cached sets for each segment and kind. With a million books they take at most 64 MB.
const MAX_SETS: u64 = 128;
/// Minimum number of documents to check for which a new set is read.
const MIN_CHECKS: u64 = 256;

/// The document sets of frequent terms, by the start of their posting lists.
pub(crate) struct Frequent<T>(Cache<usize, Arc<T>>);

impl<T: Send + Sync + 'static> Frequent<T> {
    pub(crate) fn new() -> Self {
        Self(Cache::new(MAX_SETS))
    }

    /// Returns the documents of `term` if it is frequent in a segment with this many `documents`: from the cache, or read now
    /// if `asking` documents to check make it worthwhile.
    pub(crate) fn get_or_read(
        &self,
        term: &TermInfo,
        documents: u32,
        asking: u64,
        read: impl FnOnce() -> Result<T, IndexError>,
    ) -> Result<Option<Arc<T>>, IndexError> {
        if term.doc_freq < MIN_DOCUMENTS || u64::from(term.doc_freq) * FREQUENCY_RATIO < u64::from(documents) {
            return Ok(None);
        }
        let begins = term.postings_range.start;
        if let Some(cached) = self.0.get(&begins) {
            return Ok(Some(cached));
        }
        if asking < MIN_CHECKS {
            return Ok(None);
        }
        let read = Arc::new(read()?);
        self.0.insert(begins, Arc::clone(&read));
        Ok(Some(read))
    }
}
