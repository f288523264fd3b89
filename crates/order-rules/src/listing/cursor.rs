//! The cursor of "changed since": how far a program has read each journal of the order replicas.
//!
//! Every change of an order is an entry, and all replicas number the entries alike. So any replica can continue from a cursor
//! without a gap, whatever its clock says.

use domain::NotValid;
use journal::{ActorId, Hash, Head};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

/// A position in the changes of all orders. The default is before the first order. Its text is safe in an address.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeCursor(BTreeMap<ActorId, Mark>);

/// The last entry that was read of a journal, and the first bytes of its hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Mark {
    seq: u64,
    check: u32,
}

impl ChangeCursor {
    /// The last entry that was read of an actor's journal; 0 if there is none.
    pub fn seq(&self, actor: ActorId) -> u64 {
        self.0.get(&actor).map_or(0, |mark| mark.seq)
    }

    /// Returns the entry after which a replica continues. `hash` is the hash that it has for entry [`seq`](Self::seq).
    ///
    /// A replica that is behind shows orders without the entries that it lacks, so these have to be read again. A journal
    /// with other entries than those that were read is read from its start. So is a shared one that is too short: it was restored.
    pub fn resume_after(&self, actor: ActorId, head: Head, hash: Option<Hash>, is_shared: bool) -> u64 {
        match self.0.get(&actor) {
            Some(mark) if mark.seq > head.seq && !is_shared => head.seq,
            Some(mark) if mark.seq <= head.seq && hash.map(check) == Some(mark.check) => mark.seq,
            _ => 0,
        }
    }

    /// Records that an actor's journal was read up to this entry.
    pub fn advance(&mut self, actor: ActorId, last: Head) {
        self.0.insert(actor, Mark { seq: last.seq, check: check(last.hash) });
    }
}

fn check(hash: Hash) -> u32 {
    hash.bytes().first_chunk().copied().map_or(0, u32::from_be_bytes)
}

impl fmt::Display for ChangeCursor {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let marks: Vec<_> =
            self.0.iter().map(|(actor, Mark { seq, check })| format!("{actor}-{seq}-{check:x}")).collect();
        to.write_str(&marks.join("."))
    }
}

impl FromStr for ChangeCursor {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        let parse = |part: &str| {
            let (actor, rest) = part.split_once('-')?;
            let (seq, check) = rest.split_once('-')?;
            let mark = Mark { seq: seq.parse().ok()?, check: u32::from_str_radix(check, 16).ok()? };
            Some((actor.parse::<ActorId>().ok()?, mark))
        };
        let marks: Option<BTreeMap<_, _>> = text.split_terminator('.').map(parse).collect();
        marks.map(Self).ok_or(NotValid("send the cursor exactly as it appeared in the last response"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ACTOR: ActorId = ActorId::from_bits(1);

    fn head(seq: u64, history: u128) -> Head {
        Head { seq, ..Head::genesis(ActorId::from_bits(history)) }
    }

    #[test]
    fn a_cursor_is_read_as_it_was_written() {
        let mut cursor = ChangeCursor::default();
        assert_eq!("".parse(), Ok(cursor.clone()));
        cursor.advance(ACTOR, head(7, 1));
        cursor.advance(ActorId::from_bits(2), head(9, 2));
        assert_eq!(cursor.to_string().parse(), Ok(cursor));
        for wrong in ["7", ".", "1-2-3", "2027-01-01"] {
            assert!(wrong.parse::<ChangeCursor>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn entries_that_a_replica_lacks_are_read_again() {
        let mut cursor = ChangeCursor::default();
        cursor.advance(ACTOR, head(7, 1));
        assert_eq!(cursor.resume_after(ACTOR, head(9, 1), Some(head(7, 1).hash), false), 7);
        assert_eq!(cursor.resume_after(ACTOR, head(5, 1), None, false), 5, "it is behind");
        assert_eq!(cursor.resume_after(ACTOR, head(5, 1), None, true), 0, "it was restored");
        assert_eq!(cursor.resume_after(ACTOR, head(9, 2), Some(head(7, 2).hash), true), 0, "and has grown since");
    }
}
