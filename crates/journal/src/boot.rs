//! Decides at startup whether a replica may continue as the actor in its database.
//!
//! A database that was rolled back (an old backup, a snapshot, a disk that lost writes) would write other entries under numbers
//! that peers already hold, and sell units again. The *witness* detects this: a small file outside the data directory, synced
//! before any entry leaves the process. Without a witness, all members are asked. If a doubt remains, the replica continues as
//! a new actor that owns no units.

use crate::{ActorId, Hash, Head};
use serde::{Deserialize, Serialize};

/// The last own entry that may have been visible outside this process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Witness {
    pub actor: ActorId,
    /// The end of its journal.
    pub head: Head,
}

/// How a replica returns after a restart, as its own files decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejoin {
    /// The data contains everything that was seen outside: continue as the same actor.
    Same,
    /// There is no witness: ask all members.
    Ask,
    /// There is no data, or it is older than what was seen outside: continue as a new actor.
    New,
}

/// Decides from the files as which actor a replica returns. `data` is the actor in the database with its head, `at_witness` is the
/// hash that the database has for the witness's entry, and `ended` is whether the actor is known to be frozen or retired.
pub fn rejoin(
    data: Option<(ActorId, Head)>,
    witness: Option<Witness>,
    at_witness: Option<Hash>,
    ended: bool,
) -> Rejoin {
    match (data, witness) {
        (None, _) => Rejoin::New,
        (Some(_), _) if ended => Rejoin::New,
        // A witness decides alone, whatever the members remember: its entry was seen outside. If it names another actor, this
        // one was replaced.
        (Some((actor, head)), Some(witness)) => {
            let holds = head.seq >= witness.head.seq && at_witness == Some(witness.head.hash);
            if witness.actor == actor && holds { Rejoin::Same } else { Rejoin::New }
        }
        (Some(_), None) => Rejoin::Ask,
    }
}

/// What one member reports about the asking actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sighting {
    /// The last entry that it knows of; 0 if it does not know the actor.
    pub seq: u64,
    /// Whether its hash of that entry is the same as here. `true` for evidence without a hash, such as an order.
    pub agrees: bool,
}

impl Sighting {
    /// Compares a peer's report with this replica's data: `theirs` is how far the peer holds the journal, `mine` is the hash
    /// here at that number, and `ended` is whether the peer knows the actor as frozen or retired.
    pub fn from_heads(theirs: Option<Head>, mine: Option<Hash>, ended: bool) -> Self {
        match theirs {
            None => Self { seq: 0, agrees: !ended },
            Some(theirs) => Self { seq: theirs.seq, agrees: mine == Some(theirs.hash) && !ended },
        }
    }
}

/// The decision after all members were asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// No member has seen an entry that is missing here: continue as the same actor.
    Same,
    /// A member did not answer, or has seen more or different entries: continue as a new actor.
    New,
}

/// Decides from the reports. `None` is a member that did not answer; `mine` is how far this replica holds its own journal.
pub fn judge(mine: Head, answers: &[Option<Sighting>]) -> Verdict {
    let believed =
        answers.iter().all(|answer| answer.is_some_and(|sighting| sighting.seq <= mine.seq && sighting.agrees));
    if believed { Verdict::Same } else { Verdict::New }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Body;

    const ACTOR: ActorId = ActorId::from_bits(1);

    fn head(seq: u64) -> Head {
        (0..seq).fold(Head::genesis(ACTOR), |head, n| head.next(&Body::write(&n).expect("a number is JSON")))
    }

    fn witness(seq: u64) -> Witness {
        Witness { actor: ACTOR, head: head(seq) }
    }

    #[test]
    fn data_as_new_as_the_witness_or_newer_is_believed_without_asking() {
        assert_eq!(rejoin(Some((ACTOR, head(5))), Some(witness(5)), Some(head(5).hash), false), Rejoin::Same);
        assert_eq!(rejoin(Some((ACTOR, head(6))), Some(witness(5)), Some(head(5).hash), false), Rejoin::Same);
    }

    #[test]
    fn data_older_than_its_witness_or_of_another_history_or_actor_is_never_believed() {
        assert_eq!(rejoin(Some((ACTOR, head(4))), Some(witness(5)), None, false), Rejoin::New);
        assert_eq!(rejoin(Some((ACTOR, head(5))), Some(witness(5)), Some(head(3).hash), false), Rejoin::New);
        let other = Some(Witness { actor: ActorId::from_bits(2), head: head(5) });
        assert_eq!(rejoin(Some((ACTOR, head(5))), other, Some(head(5).hash), false), Rejoin::New);
    }

    #[test]
    fn data_without_a_witness_has_to_be_confirmed_by_all_members() {
        assert_eq!(rejoin(Some((ACTOR, head(5))), None, None, false), Rejoin::Ask);
    }

    #[test]
    fn no_data_or_a_frozen_actor_is_a_new_actor_whatever_the_witness_says() {
        assert_eq!(rejoin(None, Some(witness(5)), None, false), Rejoin::New);
        assert_eq!(rejoin(Some((ACTOR, head(5))), Some(witness(5)), Some(head(5).hash), true), Rejoin::New);
    }

    #[test]
    fn one_member_that_is_silent_or_knows_more_is_enough_to_be_new() {
        let sighting = |seq| Some(Sighting { seq, agrees: true });
        assert_eq!(judge(head(5), &[sighting(5), sighting(0)]), Verdict::Same);
        assert_eq!(judge(head(5), &[sighting(5), None]), Verdict::New);
        assert_eq!(judge(head(5), &[sighting(6), sighting(5)]), Verdict::New);
        assert_eq!(judge(head(5), &[Some(Sighting { seq: 4, agrees: false })]), Verdict::New);
    }
}
