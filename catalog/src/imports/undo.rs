//! Takes back the fields that an import has changed, and a supplier's list. New books, copies and covers stay.
//!
//! The changes are written to a file before the first book is sent, so a stopped import can be undone too. The journal would not
//! do: it cuts long texts. A field gets its former value only while it has the import's, so an undo can be repeated.

use super::matching::Match;
use super::run::read_error;
use super::{Importer, Stopped, job};
use crate::field_changes::field_changes;
use book_files::FiledBook;
use domain::{ItemId, ItemState};
use serde::{Deserialize, Serialize};
use std::io;
use std::path::Path;
use stock::Fields;
use tokio::fs::File;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, BufWriter};
use wire::import::{BookChange, Undo};
use wire::supplier_list::SupplierList;

/// Books in one request. It stays below a replica's limit if each has the longest texts.
const BATCH: usize = 250;

#[derive(Serialize, Deserialize)]
pub(super) struct ChangeRecord {
    pub(super) item: ItemId,
    pub(super) was: Fields,
    pub(super) now: Fields,
}

impl ChangeRecord {
    pub(super) fn to_line(&self) -> String {
        serde_json::to_string(self).expect("fields are JSON") + "\n"
    }

    /// The former values of the fields that still have the import's.
    fn restorable(&self, book: &ItemState) -> Fields {
        self.was.clone().except(&self.now.differing_from(book))
    }

    /// The fields that still lack their former values after `restored`.
    fn kept(&self, book: &ItemState, restored: &Fields) -> Option<BookChange> {
        let fields = field_changes(&self.now, &self.was.differing_from(book).except(restored).inverse(book));
        (!fields.is_empty()).then(|| BookChange {
            item: book.id,
            title: book.title.value.clone(),
            fields,
            is_tenfold: false,
        })
    }
}

/// A file with a [`ChangeRecord`] in each line.
pub(super) struct ChangeLog(BufWriter<File>);

pub(super) fn write_error(error: impl std::borrow::Borrow<io::Error>) -> Stopped {
    Stopped(job::no_room(error.borrow()).message())
}

impl ChangeLog {
    pub(super) async fn create(path: &Path) -> Result<Self, Stopped> {
        Ok(Self(BufWriter::new(File::create(path).await.map_err(write_error)?)))
    }

    pub(super) async fn append(&mut self, change: &ChangeRecord) -> Result<(), Stopped> {
        self.0.write_all(change.to_line().as_bytes()).await.map_err(write_error)
    }

    pub(super) async fn sync(&mut self) -> Result<(), Stopped> {
        self.0.flush().await.map_err(write_error)?;
        self.0.get_ref().sync_all().await.map_err(write_error)
    }
}

impl Importer {
    /// Brings back the list in the file `earlier`, if the supplier's list is still the one with this digest. Returns false if a
    /// later import has replaced that.
    pub(super) async fn undo_list(&self, names: &[String], earlier: &Path, digest: &str) -> Result<bool, Stopped> {
        let earlier = SupplierList::from_bytes(tokio::fs::read(earlier).await.map_err(read_error)?);
        let earlier = earlier.ok_or_else(|| read_error("a supplier's earlier list is damaged"))?;
        let current = self.catalogs.current_list(names).await?;
        if current.digest() != digest && current.dated_digest() != digest {
            // An import that has stopped has stored no list.
            return Ok(current.version_ms() == earlier.version_ms());
        }
        self.catalogs.store_list(&names[0], earlier.with_version(current.version_ms() + 1)).await.map(|()| true)
    }

    /// Undoes the changes in a log, and reports the results after each batch. They are added to `undo`.
    pub(super) async fn undo(&mut self, log: &Path, mut undo: Undo, report: impl Fn(&Undo)) -> Result<(), Stopped> {
        let mut lines = BufReader::new(File::open(log).await.map_err(read_error)?).lines();
        report(&undo);
        loop {
            let mut changes = Vec::new();
            while changes.len() < BATCH
                && let Some(line) = lines.next_line().await.map_err(read_error)?
            {
                changes.push(serde_json::from_str(&line).map_err(read_error)?);
            }
            if changes.is_empty() {
                return self.finish().await;
            }
            self.undo_batch(&changes, &mut undo).await?;
            report(&undo);
        }
    }

    async fn undo_batch(&mut self, changes: &[ChangeRecord], undo: &mut Undo) -> Result<(), Stopped> {
        let row = |change: &ChangeRecord| FiledBook {
            id: Some(change.item),
            fields: change.was.clone(),
            ..FiledBook::default()
        };
        let mut rows: Vec<_> = changes.iter().map(row).collect();
        let matches = self.catalogs.find_books(&rows).await?;
        for (change, row) in changes.iter().zip(&mut rows) {
            let book = matches.state(&Match::Known(change.item));
            row.fields = book.map_or_default(|book| change.restorable(book));
            if book.is_some_and(|book| matches.is_ambiguous(book, &row.fields)) {
                // Another book has taken the former number, or this one has become a used copy and needs its own.
                row.fields = Fields { isbn: None, sku: None, condition: None, ..row.fields.clone() };
            }
            if let Some(kept) = book.and_then(|book| change.kept(book, &row.fields)) {
                undo.kept.add(|| kept);
            }
        }
        rows.retain(|row| !row.fields.is_empty());
        undo.restored += rows.len() as u64;
        self.import(rows).await
    }
}
