//! Tables with books, for the tests of queries.

use super::KIND;
use super::books::write_books;
use domain::{ItemId, ItemState};
use journal::ActorId;
use replica::Database;
use rusqlite::Connection;
use stock::{Fields, Numbers, Op, Shelf};
use tempfile::TempDir;

const ME: ActorId = ActorId::from_bits(1);

/// The tables of a catalog in a temporary directory, and the changes so far.
pub(super) struct Shelved {
    _directory: TempDir,
    database: Database,
    shelf: Shelf,
    seq: u64,
}

impl Shelved {
    pub(super) fn new() -> Self {
        let directory = tempfile::tempdir().expect("a directory");
        let database = Database::open(directory.path(), KIND.file, KIND.tables).expect("opens");
        Self { _directory: directory, database, shelf: Shelf::new(ME, Numbers::new('A', 0, false)), seq: 0 }
    }

    pub(super) fn tables(&self) -> &Connection {
        &self.database.writer
    }

    pub(super) fn state(&self, item: u32) -> &ItemState {
        &self.shelf.book(ItemId(item)).expect("known").state
    }

    /// Adds or changes a book.
    pub(super) fn shelve(&mut self, item: u32, fields: Fields) {
        let hlc = self.seq + 1;
        self.apply(Op::Set { item: ItemId(item), hlc, fields, provenance: None });
    }

    pub(super) fn apply(&mut self, op: Op) {
        self.seq += 1;
        self.shelf.apply(ME, self.seq, op);
        write_books(&self.database.writer, &self.shelf.changed_books().collect::<Vec<_>>()).expect("is written");
    }
}

pub(super) fn fields(title: &str, authors: &str, topic: &str) -> Fields {
    let text = |text: &str| Some(text.to_owned());
    Fields { title: text(title), authors: text(authors), topic: text(topic), ..Fields::default() }
}
