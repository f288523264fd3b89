//! Remembers which books of a file were read, to detect duplicates.

use super::{FiledBook, Position};
use domain::message::{Message, RowRemark};
use domain::supply::Availability;
use domain::{Isbn, ItemId};
use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};

/// Maximum books that a later record of the same message changes. These records stay in memory.
const MAX_REVISED: usize = 10_000;

/// The identifiers of the books that were read.
#[derive(Debug, Default)]
pub(super) struct SeenIdentifiers {
    ids: HashSet<ItemId>,
    skus: HashSet<String>,
    /// The line or record of each ISBN, and whether its book has an id.
    isbns: HashMap<u64, (u32, bool)>,
    /// The hash of the last record with each ISBN.
    records: HashMap<u64, u64>,
    repeated: Repeated,
}

/// What further rows and records say about an ISBN. It belongs to the book of the first one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Repeated {
    /// The units of further rows of a table.
    units: BTreeMap<Isbn, u64>,
    /// The further records of a message, merged.
    revisions: BTreeMap<Isbn, FiledBook>,
    /// The units of each variant of an inventory file, at all locations together.
    variants: BTreeMap<String, Option<u64>>,
}

impl Repeated {
    pub fn availability(&self, isbn: Isbn) -> Option<Availability> {
        self.revisions.get(&isbn)?.availability
    }

    /// Adds the further rows or records to a book.
    pub fn add_to(&self, book: FiledBook) -> FiledBook {
        if let Some(units) = book.variant.as_ref().and_then(|variant| self.variants.get(&variant.key)) {
            return FiledBook { units: *units, ..book };
        }
        let Some(isbn) = book.fields.isbn.filter(|_| book.id.is_none() && book.fields.sku.is_none()) else {
            return book;
        };
        match (self.units.get(&isbn), self.revisions.get(&isbn)) {
            (Some(more), _) => FiledBook { units: Some(book.units.unwrap_or(0) + more), ..book },
            (None, Some(revision)) => book.revise(revision.clone()),
            (None, None) => book,
        }
    }
}

/// Returns a hash of what a record says.
fn content_hash(book: &FiledBook) -> u64 {
    let mut hasher = DefaultHasher::new();
    (&book.fields, book.units, &book.cover, book.withdrawn, book.availability).hash(&mut hasher);
    hasher.finish()
}

/// Whether a book was read before.
pub(super) enum Occurrence {
    New,
    /// The row has the copies of an earlier one's book at another location.
    Location,
    /// The row was merged into an earlier one; contains the message.
    Merged(Message),
    /// The book duplicates another one; contains the matching field and the message.
    Bad(&'static str, Message),
}

impl SeenIdentifiers {
    pub(super) fn repeated(&self) -> &Repeated {
        &self.repeated
    }

    pub(super) fn highest(&self) -> Option<ItemId> {
        self.ids.iter().max().copied()
    }

    /// Adds a book. In a table, several rows with one ISBN are copies of one book. In a message, a later record updates it.
    pub(super) fn add(&mut self, book: &FiledBook, at: &Position, is_table: bool) -> Occurrence {
        if let Some(variant) = &book.variant {
            return self.add_location(&variant.key, book.units);
        }
        let (Position::Line(place) | Position::Record(place, _)) = at;
        let place = u32::try_from(*place).unwrap_or(u32::MAX);
        let twice = |what: &dyn std::fmt::Display| RowRemark::Duplicate(what.to_string()).into();
        match (book.id, &book.fields.sku, book.fields.isbn) {
            (Some(id), _, _) if !self.ids.insert(id) => Occurrence::Bad("id", twice(&id)),
            (Some(_), None, Some(isbn)) if !book.fields.is_used() => {
                match self.isbns.insert(isbn.number(), (place, true)) {
                    Some((other, true)) => {
                        let reason = RowRemark::SharedIsbn(isbn, other).into();
                        Occurrence::Bad("isbn", reason)
                    }
                    _ => Occurrence::New,
                }
            }
            (None, Some(sku), _) if !self.skus.insert(sku.clone()) => Occurrence::Bad("sku", twice(sku)),
            (None, None, _) if book.fields.is_used() => {
                Occurrence::Bad("condition", RowRemark::UsedWithoutNumber.into())
            }
            (None, None, Some(isbn)) => match self.isbns.get(&isbn.number()) {
                None => {
                    self.isbns.insert(isbn.number(), (place, false));
                    self.records.extend((!is_table).then(|| (isbn.number(), content_hash(book))));
                    Occurrence::New
                }
                Some((_, true)) => Occurrence::New,
                Some((other, false)) if is_table => self.merge(isbn, book.units, *other),
                Some((other, false)) => self.add_revision(isbn, book, *other),
            },
            (None, None, None) => Occurrence::Bad("isbn", RowRemark::NoKey.into()),
            (Some(_), ..) | (_, Some(_), _) => Occurrence::New,
        }
    }

    fn add_location(&mut self, key: &str, units: Option<u64>) -> Occurrence {
        if let Some(sum) = self.repeated.variants.get_mut(key) {
            *sum = sum.iter().copied().chain(units).reduce(|sum, more| sum + more);
            return Occurrence::Location;
        }
        self.repeated.variants.insert(key.to_owned(), units);
        Occurrence::New
    }

    fn add_revision(&mut self, isbn: Isbn, book: &FiledBook, first: u32) -> Occurrence {
        let hash = content_hash(book);
        if self.records.insert(isbn.number(), hash) == Some(hash) {
            return Occurrence::Merged(RowRemark::SameRecord(isbn, first).into());
        }
        let revisions = &mut self.repeated.revisions;
        let earlier = revisions.remove(&isbn).unwrap_or_default();
        if revisions.len() >= MAX_REVISED {
            let reason = RowRemark::TooManyRevisions(isbn, first, MAX_REVISED).into();
            return Occurrence::Bad("isbn", reason);
        }
        revisions.insert(isbn, earlier.revise(book.clone()));
        Occurrence::Merged(RowRemark::Revision(isbn, first).into())
    }

    fn merge(&mut self, isbn: Isbn, units: Option<u64>, first: u32) -> Occurrence {
        // Rows without a quantity must not add up to a count of zero.
        if let Some(units) = units {
            *self.repeated.units.entry(isbn).or_default() += units;
        }
        let remark = match units {
            Some(1) => RowRemark::FurtherCopy(isbn, first),
            Some(units) => RowRemark::FurtherCopies(isbn, first, units),
            None => RowRemark::Unused(isbn, first),
        };
        Occurrence::Merged(remark.into())
    }
}
