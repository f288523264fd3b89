//! Converts rows to books on a second thread, in their order. That is over half of the work on a table, and the check of a
//! large file would otherwise leave a core idle.

use super::attributes::Attributes;
use super::row::{self, Layout};
use crate::Found;
use crate::source::Row;
use domain::message::FileError;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::{thread, vec};

/// Maximum rows of a batch, and the bytes of their cells after which it ends earlier.
const BATCH_ROWS: usize = 256;
const BATCH_BYTES: usize = 1 << 20;
/// Batches that the thread has or has finished. With two, it finds the next one waiting.
const BATCHES_AHEAD: usize = 2;

pub(super) enum PendingRow {
    Cells(Row, Attributes),
    /// The number of a line that needs no conversion, and why.
    Refused(u64, Found),
}

pub(super) struct Converted {
    pub(super) line: u64,
    /// `None` for a refused row.
    pub(super) row: Option<Row>,
    pub(super) found: Found,
}

/// The thread ends when this is dropped.
pub(super) struct Converter {
    to_thread: Sender<Vec<PendingRow>>,
    from_thread: Receiver<Vec<Converted>>,
    batches_ahead: usize,
    ready: vec::IntoIter<Converted>,
}

/// Takes the rows of one batch.
pub(super) fn batch(mut next_row: impl FnMut() -> Option<PendingRow>) -> Vec<PendingRow> {
    let (mut rows, mut bytes) = (Vec::with_capacity(BATCH_ROWS), 0);
    while rows.len() < BATCH_ROWS
        && bytes < BATCH_BYTES
        && let Some(row) = next_row()
    {
        if let PendingRow::Cells(row, _) = &row {
            bytes += row.cells.iter().map(|cell| size_of::<String>() + cell.len()).sum::<usize>();
        }
        rows.push(row);
    }
    rows
}

fn convert(row: PendingRow, layout: &Layout) -> Converted {
    match row {
        PendingRow::Cells(row, attributes) => {
            Converted { line: row.line, found: row::book(&row, &attributes, layout), row: Some(row) }
        }
        PendingRow::Refused(line, found) => Converted { line, row: None, found },
    }
}

impl Converter {
    pub(super) fn start(layout: Arc<Layout>) -> Self {
        let ((to_thread, batches), (results, from_thread)) = (channel::<Vec<PendingRow>>(), channel());
        thread::spawn(move || {
            let mut converted =
                batches.into_iter().map(|rows| rows.into_iter().map(|row| convert(row, &layout)).collect());
            // The channel is closed if the reader has stopped.
            let _ = converted.try_for_each(|batch| results.send(batch));
        });
        Self { to_thread, from_thread, batches_ahead: 0, ready: Vec::new().into_iter() }
    }

    pub(super) fn has_room(&self) -> bool {
        self.batches_ahead < BATCHES_AHEAD
    }

    pub(super) fn send(&mut self, rows: Vec<PendingRow>) {
        self.batches_ahead += 1;
        // If the thread has panicked, `next` says so.
        let _ = self.to_thread.send(rows);
    }

    /// Returns the next row; `None` after the last one that was sent.
    pub(super) fn next(&mut self) -> Option<Converted> {
        while self.ready.as_slice().is_empty() && self.batches_ahead > 0 {
            self.batches_ahead -= 1;
            let broken = |_| vec![Converted { line: 0, row: None, found: Found::Broken(FileError::Damaged.into()) }];
            self.ready = self.from_thread.recv().unwrap_or_else(broken).into_iter();
        }
        self.ready.next()
    }
}
