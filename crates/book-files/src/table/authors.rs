//! Looks for the authors in the export of a shop system, which has no column for them. Booksellers use the vendor, or a field of
//! their own.

use super::columns::Columns;
use super::names::mentions;
use super::systems::Kind;
use crate::source::Row;
use crate::{FiledBook, ReadOptions, markup, values};
use wire::import::Question;

/// Values that are shown of each column.
const MAX_SAMPLES: usize = 3;

/// The columns that may have the authors: the place, the name and the first values of each.
pub(super) struct AuthorColumns(Vec<(usize, String, Vec<String>)>);

impl AuthorColumns {
    pub(super) fn new(columns: &Columns, names: &[String], reading: &ReadOptions) -> Self {
        let is_open = columns.kind().is_some_and(|kind| kind != Kind::Inventory)
            && !columns.has("authors")
            && reading.mapping.name_of("authors").is_none();
        let may_have_authors = |(place, name): &(usize, &String)| {
            columns.places("publisher").contains(place)
                || mentions(name, &["by"], &["author", "autor", "auteur", "verfasser", "writer"])
        };
        let candidates = names.iter().enumerate().filter(|_| is_open).filter(may_have_authors);
        Self(candidates.map(|(place, name)| (place, name.clone(), Vec::new())).collect())
    }

    pub(super) fn watch(&mut self, row: &Row, book: &FiledBook) {
        // An attribute of the product has named them.
        if book.fields.authors.is_some() {
            self.0.clear();
        }
        for (place, _, samples) in self.0.iter_mut().filter(|(.., samples)| samples.len() < MAX_SAMPLES) {
            let sample = format!("{:.60}", markup::line_of(values::bare(&row.cells[*place])));
            if !sample.is_empty() && !samples.contains(&sample) {
                samples.push(sample);
            }
        }
    }

    pub(super) fn question(&self) -> Option<Question> {
        let filled = self.0.iter().filter(|(.., samples)| !samples.is_empty());
        let columns: Vec<_> = filled.map(|(_, name, samples)| (name.clone(), samples.clone())).collect();
        (!columns.is_empty()).then_some(Question::AuthorColumn(columns))
    }
}
