//! Tells whether the state that is being restored has everything of another state. Pure.

use backup::{Header, Part};
use journal::{ActorId, Head, Heads, Run};
use std::collections::BTreeMap;

/// The start of an entry's hash. It tells two histories apart, and a million entries take only four megabytes.
type Fingerprint = [u8; 4];

/// The entries of each journal.
#[derive(Default)]
pub(super) struct History(BTreeMap<(Part, ActorId), Vec<Fingerprint>>);

impl History {
    /// Adds the next entries of a journal.
    pub(super) fn push(&mut self, part: Part, run: &Run) {
        let journal = self.0.entry((part, run.actor)).or_default();
        let mut head = run.after;
        for body in &run.bodies {
            head = head.next(body);
            journal.push(fingerprint(&head));
        }
    }

    /// Whether it lacks an entry of one tier's journals. A journal that is long enough may have other entries in their places.
    pub(super) fn lacks(&self, part: Part, journals: &BTreeMap<Part, Heads>) -> bool {
        let own =
            |actor: ActorId, seq: u64| self.0.get(&(part, actor))?.get(usize::try_from(seq.checked_sub(1)?).ok()?);
        journals.get(&part).into_iter().flatten().any(|(actor, head)| own(*actor, head.seq) != Some(&fingerprint(head)))
    }
}

fn fingerprint(head: &Head) -> Fingerprint {
    *head.hash.bytes().first_chunk().expect("a hash has 32 bytes")
}

/// Whether a moment is after the state with this header, or in a period that one of its earlier restores has undone.
pub(super) fn is_left_out(header: &Header, at_ms: u64) -> bool {
    at_ms > header.at_ms || header.restores().any(|restore| restore.backup_ms < at_ms && at_ms < restore.at_ms)
}

#[cfg(test)]
mod tests {
    use super::*;
    use journal::Body;

    fn run(entries: &[&str]) -> Run {
        let actor = ActorId::from_bits(1);
        Run::following(
            actor,
            Head::genesis(actor),
            entries.iter().map(|text| Body::write(text).expect("JSON")).collect(),
        )
    }

    #[test]
    fn a_shorter_branch_is_not_contained() {
        let mut history = History::default();
        history.push(Part::Order, &run(&["a", "b", "c"]));
        let lacks =
            |other: Run| history.lacks(Part::Order, &[(Part::Order, [(other.actor, other.head)].into())].into());
        assert_eq!([run(&["a", "b"]), run(&["a", "x"]), run(&["a", "b", "c", "d"])].map(lacks), [false, true, true]);
    }
}
