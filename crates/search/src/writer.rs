//! Updates the index. A commit makes the changes visible, and stores a position with them.

use crate::columns::format_number;
use crate::document::{Document, WordPosition, beginnings, title_hash};
use crate::index::{Fields, Index, Payload};
use crate::{IndexError, special_terms};
use domain::{ItemId, work};
use std::collections::{BTreeSet, HashSet};
use std::fmt::Write as _;
use tantivy::indexer::NoMergePolicy;
use tantivy::{IndexWriter, TantivyDocument, Term};

/// Memory for changes that are not on disk yet, in bytes.
const MEMORY_BYTES: usize = 32_000_000;

/// The writer of an index.
pub struct Writer {
    engine: IndexWriter,
    fields: Fields,
    index: Index,
    /// The books that were changed since the last commit.
    uncommitted: HashSet<ItemId>,
}

impl Writer {
    pub(crate) fn new(index: &tantivy::Index, fields: Fields, shown: Index) -> Result<Self, IndexError> {
        let engine = index.writer_with_num_threads(1, MEMORY_BYTES)?;
        // The engine would merge after each commit, even during an import. `gather` merges instead.
        engine.set_merge_policy(Box::new(NoMergePolicy));
        Ok(Self { engine, fields, index: shown, uncommitted: HashSet::new() })
    }

    /// Adds a book, or replaces it.
    pub fn put(&mut self, document: &Document) -> Result<(), IndexError> {
        self.remove(document.id)?;
        self.add(document)
    }

    /// Removes a book, if the index has it.
    pub fn remove(&mut self, id: ItemId) -> Result<(), IndexError> {
        // Deletes use memory until the next commit, so new books don't need one.
        if !self.uncommitted.insert(id) || self.index.available(id)?.is_some() {
            self.engine.delete_term(Term::from_field_u64(self.fields.id, id.0.into()));
        }
        Ok(())
    }

    /// Adds a book that is not in the index yet, or a further document of one.
    pub fn add(&mut self, document: &Document) -> Result<(), IndexError> {
        let fields = self.fields;
        let (mut words, mut prefixes) = (String::new(), BTreeSet::new());
        let book_words = document.words();
        for (word, place) in &book_words {
            prefixes.extend(beginnings(word));
            // The term frequency encodes the place of the word.
            for _ in 0..if *place == WordPosition::Named { 2 } else { 1 } {
                // Writing to a `String` never fails.
                let _ = write!(words, "{word} ");
            }
        }
        for term in document.sounds().iter().map(|key| special_terms::sound(key)).chain(document.special_terms()) {
            words.push_str(&term);
            words.push(' ');
        }
        let mut book = TantivyDocument::new();
        book.add_u64(fields.id, document.id.0.into());
        book.add_text(fields.words, words);
        book.add_text(fields.beginnings, prefixes.into_iter().collect::<Vec<_>>().join(" "));
        book.add_text(fields.title, document.sort_key());
        book.add_text(fields.topic, &document.topic);
        book.add_text(fields.language, &document.language);
        book.add_u64(fields.price, document.price.cents().into());
        book.add_u64(fields.title_words, document.title_words().into());
        book.add_u64(fields.available, document.available.into());
        book.add_u64(fields.scope, document.scope as u64);
        book.add_u64(fields.used, document.used.into());
        book.add_u64(fields.has_subtitle, (!document.subtitle.is_empty()).into());
        book.add_u64(fields.format, format_number(document.format).into());
        book.add_u64(fields.title_hash, title_hash(&document.title).into());
        book.add_u64(fields.work, document.work.into());
        if !document.volume.is_empty() {
            book.add_u64(fields.volume, work::volume_order(&document.volume).into());
        }
        if let Some(year) = document.year {
            book.add_i64(fields.year, year.into());
        }
        self.engine.add_document(book)?;
        Ok(())
    }

    /// Writes all changes to disk and makes them visible. [`Index::open`] will return `position`.
    pub fn commit(&mut self, position: &str) -> Result<(), IndexError> {
        let mut commit = self.engine.prepare_commit()?;
        commit.set_payload(&Payload::encode(position)?);
        commit.commit()?;
        self.uncommitted = HashSet::new();
        self.index.refresh()
    }

    /// Starts to merge small segments, because each search reads all segments. Returns `None` if there are few. The merge
    /// continues during searches and commits, even if the future is dropped; the future makes the result visible.
    pub fn gather(&mut self) -> Option<impl Future<Output = Result<(), IndexError>> + Send + use<>> {
        let merged = self.engine.merge(&self.index.to_be_gathered()?);
        let index = self.index.clone();
        Some(async move {
            merged.await?;
            index.refresh()
        })
    }
}
