//! Runs tantivy's own queries and scores over the same files, to compare with [`Index`](crate::Index) in benchmarks. It has no
//! facets. It searches for typing mistakes by a second query, as `Index` does.

use crate::ask::{IndexRequest, Sort};
use crate::{IndexError, Word};
use std::ops::Bound;
use std::path::Path;
use tantivy::collector::{Count, TopDocs};
use tantivy::query::{BooleanQuery, FuzzyTermQuery, Query, RangeQuery, TermQuery};
use tantivy::schema::{Field, IndexRecordOption};
use tantivy::{Index, Order, Searcher, Term};

/// An index on disk that is searched by tantivy's own queries.
pub struct Engine {
    searcher: Searcher,
    words: Field,
    language: Field,
    available: Field,
}

impl Engine {
    /// Opens the last commit of [`Writer`](crate::Writer) in `directory`.
    ///
    /// # Errors
    /// [`IndexError`] if there is no such index.
    pub fn open(directory: &Path) -> Result<Self, IndexError> {
        let index = Index::open_in_dir(directory)?;
        let (schema, searcher) = (index.schema(), index.reader()?.searcher());
        let field = |name| schema.get_field(name);
        Ok(Self { searcher, words: field("words")?, language: field("language")?, available: field("available")? })
    }

    /// Returns the number of matching books. It also finds the best ones, as a real search does.
    pub fn search(&self, ask: &IndexRequest) -> Result<u64, IndexError> {
        let found = self.answer(ask, false)?;
        let misspelt = found == 0 && ask.query.words.iter().any(Word::may_be_misspelt);
        if misspelt { self.answer(ask, true) } else { Ok(found) }
    }

    fn answer(&self, ask: &IndexRequest, lenient: bool) -> Result<u64, IndexError> {
        let mut parts: Vec<Box<dyn Query>> = Vec::new();
        for word in &ask.query.words {
            let term = Term::from_field_text(self.words, &word.text);
            let distance = u8::from(lenient && word.may_be_misspelt());
            parts.push(match (word.open, distance) {
                (false, 0) => Box::new(TermQuery::new(term, IndexRecordOption::WithFreqs)),
                (false, _) => Box::new(FuzzyTermQuery::new(term, distance, true)),
                (true, _) => Box::new(FuzzyTermQuery::new_prefix(term, distance, true)),
            });
        }
        let mut add_filter = |term: Term| {
            parts.push(Box::new(RangeQuery::new(Bound::Included(term.clone()), Bound::Included(term))));
        };
        if let Some(language) = &ask.filters.language {
            add_filter(Term::from_field_text(self.language, language));
        }
        if let Some(available) = ask.filters.available {
            add_filter(Term::from_field_u64(self.available, available.into()));
        }
        let (query, best) = (BooleanQuery::intersection(parts), TopDocs::with_limit(ask.limit.max(1)));
        let found = if ask.sort == Sort::PriceUp {
            self.searcher.search(&query, &(best.order_by_fast_field::<u64>("price", Order::Asc), Count))?.1
        } else {
            self.searcher.search(&query, &(best.order_by_score(), Count))?.1
        };
        Ok(found as u64)
    }
}
