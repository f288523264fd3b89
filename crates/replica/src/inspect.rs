//! Reads the journals of a replica for operators: prints all entries, and checks their hash chains.

use crate::store;
use journal::{Entry, Head, Heads, Operation, Retired};
use sql::Data;
use std::collections::BTreeSet;
use std::io::{self, Write};

/// Why a dump stopped.
#[derive(Debug, thiserror::Error)]
pub(crate) enum DumpError {
    /// The journal can't be read.
    #[error("can't read the journal: {0}")]
    Read(#[from] sql::Error),
    /// The output can't be written.
    #[error("can't write: {0}")]
    Write(#[from] io::Error),
}

/// Writes every entry as a line of JSON, by actor and number.
///
/// # Errors
/// See [`DumpError`]. It is no error if the reader closes the pipe (`| head`).
pub(crate) fn dump(from: &dyn Data, out: &mut impl Write) -> Result<(), DumpError> {
    let dumped = store::entries(from, |Entry { actor, head: Head { seq, hash }, body }| {
        let body = body.text();
        Ok(writeln!(out, r#"{{"actor":"{actor}","seq":{seq},"hash":"{hash}","body":{body}}}"#)?)
    });
    match dumped {
        Err(DumpError::Write(error)) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        dumped => dumped,
    }
}

/// Checks the hash chains of journals that are read from their beginning, and collects the retired actors.
#[derive(Debug, Default)]
pub struct ChainCheck {
    heads: Heads,
    retired: Retired,
    entries: u64,
}

impl ChainCheck {
    /// Checks the next entry. Returns a message if it does not follow the previous one.
    pub fn broken(&mut self, entry: &Entry) -> Option<String> {
        self.entries += 1;
        let actor = entry.actor;
        let before = self.heads.insert(actor, entry.head).unwrap_or_else(|| Head::genesis(actor));
        let follows = before.next(&entry.body) == entry.head;
        (!follows).then(|| format!("journal of {actor}: entry {} does not follow the one before it", entry.head.seq))
    }

    /// Records the retired actor if this entry retires one.
    pub fn retires(&mut self, op: &impl Operation) {
        if let Some((actor, end)) = op.retires() {
            let recorded_end = self.retired.entry(actor).or_insert(end);
            if end.seq < recorded_end.seq {
                *recorded_end = end;
            }
        }
    }

    /// Returns the differences between the tables of the journal and the entries that were checked.
    pub fn differences(&self, from: &dyn Data) -> sql::Result<Vec<String>> {
        let held = store::held(from)?;
        let me = store::identity(from)?;
        let mut found = Vec::new();
        for actor in held.heads.keys().chain(self.heads.keys()).collect::<BTreeSet<_>>() {
            let (table, journal) = (held.head(*actor), self.heads.get(actor).copied());
            if journal != Some(table) {
                let last = journal.map_or(0, |head| head.seq);
                found.push(format!(
                    "journal of {actor}: the table of heads says {}, but the last entry is {last}",
                    table.seq
                ));
            }
        }
        // A replica whose own actor has ended stores the other ended actors but accepts no more entries.
        let ended = me.is_some_and(|me| held.has_ended(me));
        for actor in held.retired.keys().chain(self.retired.keys()).collect::<BTreeSet<_>>() {
            let (table, journal) = (held.retired.get(actor), self.retired.get(actor));
            if table != journal && !(ended && journal.is_none()) {
                let describe = |end: Option<&Head>| end.map_or("nothing".into(), |end| format!("entry {}", end.seq));
                let (table, journal) = (describe(table), describe(journal));
                found.push(format!(
                    "end of {actor}: the table of retired actors says {table}, but the journals say {journal}"
                ));
            }
        }
        Ok(found)
    }

    /// The number of checked entries.
    pub fn entries(&self) -> u64 {
        self.entries
    }
}
