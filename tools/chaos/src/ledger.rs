//! The ledger: every request of a run and its answer, in the order of the answers, as input of the checks. The entries
//! about lists are defined in `lists.rs`.
//!
//! Entries are kept in memory, and also written to a file line by line, so that they survive when a run is aborted.

use crate::fault::Replica;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use std::fs::File;
use std::io::{self, BufWriter, Write as _};
use std::path::Path;
use uuid::Uuid;

/// The sender of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Who {
    /// A customer, by number.
    Customer(u32),
    /// The operator, who delivers units.
    Operator,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "ask", rename_all = "kebab-case")]
pub enum Ask {
    Buy {
        item: u32,
        /// The number of units.
        quantity: u32,
        /// The Idempotency-Key.
        key: Uuid,
    },
    /// A lookup of a title.
    Lookup { item: u32 },
    /// A delivery of units.
    Deliver {
        item: u32,
        units: u64,
        /// The Idempotency-Key.
        key: Uuid,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "answer", rename_all = "kebab-case")]
pub enum Answer {
    /// The purchase is confirmed.
    Bought {
        /// The order's id.
        uuid: Uuid,
        number: u64,
        /// Number of order replicas that have the order.
        copies: u64,
    },
    /// The remaining units of a title.
    Left {
        count: u64,
        /// Whether the shop marked it as possibly old.
        stale: bool,
    },
    /// The delivery is confirmed.
    Delivered,
    /// A definite refusal: nothing has happened.
    No {
        /// The HTTP status.
        status: u16,
        says: String,
    },
    /// A temporary error; the request may have succeeded all the same.
    NotNow {
        /// The HTTP status.
        status: u16,
        says: String,
    },
    /// No answer; the request may have succeeded.
    Silence { says: String },
    /// An answer that is not valid.
    Nonsense {
        /// The status and message.
        says: String,
    },
}

/// A request and its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub who: Who,
    /// The replica that was asked.
    pub of: Replica,
    /// When it was sent, in milliseconds since the run began.
    pub at_ms: u64,
    /// How long the answer took, in milliseconds.
    pub took_ms: u64,
    #[serde(flatten)]
    pub ask: Ask,
    #[serde(flatten)]
    pub answer: Answer,
}

impl Entry {
    /// Returns when the answer arrived, in milliseconds since the run began.
    pub fn answered_ms(&self) -> u64 {
        self.at_ms + self.took_ms
    }
}

/// A ledger with entries of one type.
#[derive(Debug)]
pub(crate) struct Ledger<E>(Mutex<Contents<E>>);

#[derive(Debug)]
struct Contents<E> {
    entries: Vec<E>,
    file: BufWriter<File>,
}

impl<E: Serialize> Ledger<E> {
    /// Creates an empty ledger with this file.
    pub(crate) fn open(path: &Path) -> io::Result<Self> {
        let file = BufWriter::new(File::create(path)?);
        Ok(Self(Mutex::new(Contents { entries: Vec::new(), file })))
    }

    pub(crate) fn write(&self, entry: E) {
        let mut contents = self.0.lock();
        let line = serde_json::to_string(&entry).expect("an entry has a JSON form");
        // A failed write is ignored: the checks use the entries in memory, the file is only for people.
        drop(writeln!(contents.file, "{line}"));
        contents.entries.push(entry);
    }

    /// Calls `look` with the entries from number `from` on.
    pub(crate) fn since<T>(&self, from: usize, look: impl FnOnce(&[E]) -> T) -> T {
        let contents = self.0.lock();
        look(contents.entries.get(from..).unwrap_or_default())
    }

    /// Completes the file and returns all entries.
    pub(crate) fn close(&self) -> Vec<E> {
        let mut contents = self.0.lock();
        drop(contents.file.flush());
        std::mem::take(&mut contents.entries)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_is_a_line_that_reads_back() {
        let entry = Entry {
            who: Who::Customer(3),
            of: Replica::FrontendB,
            at_ms: 12,
            took_ms: 5,
            ask: Ask::Buy { item: 7, quantity: 2, key: Uuid::from_u128(9) },
            answer: Answer::Bought { uuid: Uuid::from_u128(8), number: 196, copies: 2 },
        };
        let line = serde_json::to_string(&entry).expect("JSON");
        assert!(line.starts_with(r#"{"who":{"customer":3},"of":"frontendB","at_ms":12"#), "{line}");
        assert_eq!(serde_json::from_str::<Entry>(&line).expect("reads back"), entry);
    }
}
