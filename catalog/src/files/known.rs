//! Remembers which books of a file were read, to detect duplicates.

use super::{At, FiledBook};
use domain::{Isbn, ItemId};
use std::collections::{BTreeMap, HashMap, HashSet};

/// The identifiers of the books that were read.
#[derive(Debug, Default)]
pub(super) struct Known {
    ids: HashSet<ItemId>,
    skus: HashSet<String>,
    /// The line or record of each ISBN, and whether its book has an id.
    isbns: HashMap<u64, (u32, bool)>,
    repeated: Repeated,
}

/// The units of further rows with the same ISBN. They belong to the book of the first row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Repeated(BTreeMap<Isbn, u64>);

impl Repeated {
    /// Adds the units of further rows to a book.
    pub(crate) fn add_to(&self, book: FiledBook) -> FiledBook {
        let more = book.fields.isbn.filter(|_| book.id.is_none() && book.fields.sku.is_none());
        match more.and_then(|isbn| self.0.get(&isbn)) {
            Some(more) => FiledBook { units: Some(book.units.unwrap_or(0) + more), ..book },
            None => book,
        }
    }
}

/// Whether a book was read before.
pub(super) enum Occurrence {
    New,
    /// The row was merged into an earlier one; contains the message.
    Merged(String),
    /// The book duplicates another one; contains the matching field and the message.
    Bad(&'static str, String),
}

impl Known {
    pub(super) fn repeated(&self) -> &Repeated {
        &self.repeated
    }

    pub(super) fn highest(&self) -> Option<ItemId> {
        self.ids.iter().max().copied()
    }

    /// Adds a book. In a table, several rows with one ISBN are copies of one book.
    pub(super) fn add(&mut self, book: &FiledBook, at: &At, is_table: bool) -> Occurrence {
        let (At::Line(place) | At::Record(place, _)) = at;
        let place = u32::try_from(*place).unwrap_or(u32::MAX);
        let twice = |what: &dyn std::fmt::Display| format!("{what} is also in an earlier row");
        match (book.id, &book.fields.sku, book.fields.isbn) {
            (Some(id), _, _) if !self.ids.insert(id) => Occurrence::Bad("id", twice(&id)),
            (Some(_), _, Some(isbn)) => match self.isbns.insert(isbn.number(), (place, true)) {
                Some((other, true)) => {
                    let why = format!("{isbn} is the ISBN of the book in line {other} too: two books can't share one");
                    Occurrence::Bad("isbn", why)
                }
                _ => Occurrence::New,
            },
            (None, Some(sku), _) if !self.skus.insert(sku.clone()) => Occurrence::Bad("sku", twice(sku)),
            (None, None, Some(isbn)) => match self.isbns.get(&isbn.number()) {
                None => {
                    self.isbns.insert(isbn.number(), (place, false));
                    Occurrence::New
                }
                Some((_, true)) => Occurrence::New,
                Some((other, false)) if is_table => self.merge(isbn, book.units, *other),
                Some(_) => Occurrence::Bad("isbn", twice(&isbn)),
            },
            (None, None, None) => Occurrence::Bad(
                "isbn",
                "a book needs an ISBN, a number of the shop's own (sku) or an id, by which it is found again".into(),
            ),
            (Some(_), ..) | (_, Some(_), _) => Occurrence::New,
        }
    }

    fn merge(&mut self, isbn: Isbn, units: Option<u64>, first: u32) -> Occurrence {
        *self.repeated.0.entry(isbn).or_default() += units.unwrap_or(0);
        let counted = match units {
            Some(1) => "its unit is added there".to_owned(),
            Some(units) => format!("its {units} units are added there"),
            None => "it is not used".to_owned(),
        };
        Occurrence::Merged(format!(
            "{isbn} is in line {first} too: {counted}. To sell copies apart, give each a number in a column sku"
        ))
    }
}
