//! Decides at startup whether a replica may continue as the actor in its database.
//!
//! A database that was rolled back (an old backup, a snapshot, a disk that lost writes) would write other entries under numbers
//! that peers already hold, and sell units again. The *witness* detects this: a small file outside the data directory, synced
//! before any entry leaves the process. Without a witness, all members are asked. If a doubt remains, the replica continues as
//! a new actor that owns no units.

use crate::{ActorId, Hash, Head, Held};
use serde::{Deserialize, Serialize};

/// The last own entry that may have been visible outside this process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Witness {
    pub actor: ActorId,
    /// The end of its journal.
    pub head: Head,
    /// The number of entries in other journals that have had a handover. A stand-in writes in those too.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub foreign_entries: u64,
}

impl Witness {
    /// Whether `held` has as many entries as the witness's actor had made visible.
    pub fn is_covered_by(&self, held: &Held) -> bool {
        held.head(self.actor).seq >= self.head.seq && held.foreign_entries(self.actor) >= self.foreign_entries
    }
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_zero(number: &u64) -> bool {
    *number == 0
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

/// Decides from the files as which actor a replica returns. `identity` is the actor in the database, and `hash_at` looks up the
/// hash that the database has for an entry.
pub fn rejoin(
    identity: Option<ActorId>,
    held: &Held,
    witness: Option<Witness>,
    hash_at: impl FnOnce(ActorId, u64) -> Option<Hash>,
) -> Rejoin {
    let Some(me) = identity.filter(|me| !held.has_ended(*me)) else { return Rejoin::New };
    let Some(witness) = witness else { return Rejoin::Ask };
    // A witness decides alone, whatever the members remember: its entry was seen outside. If it names another actor, this one was
    // replaced.
    let is_complete =
        witness.actor == me && witness.is_covered_by(held) && hash_at(me, witness.head.seq) == Some(witness.head.hash);
    if is_complete { Rejoin::Same } else { Rejoin::New }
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
    /// Compares a peer's report with the data of `me`. `hash_at` looks up the hash that this data has for an entry.
    pub fn from_peer(
        me: ActorId,
        mine: &Held,
        theirs: &Held,
        hash_at: impl FnOnce(ActorId, u64) -> Option<Hash>,
    ) -> Self {
        // Data from before a handover can't tell what this replica has written since, in its own journal or as a stand-in.
        let agrees = !theirs.has_ended(me) && mine.has_handovers_of(theirs);
        match theirs.heads.get(&me).filter(|_| mine.writer_of(me) == me) {
            None => Self { seq: 0, agrees },
            Some(head) => Self { seq: head.seq, agrees: agrees && hash_at(me, head.seq) == Some(head.hash) },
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

/// Decides from the reports whether the data of `me` is current. `None` is a member that did not answer.
pub fn judge(me: ActorId, held: &Held, answers: &[Option<Sighting>]) -> Verdict {
    // While its journal is handed over, further entries in it are those of the stand-in.
    let last_written = if held.writer_of(me) == me { held.head(me).seq } else { u64::MAX };
    let confirms = |answer: &Option<Sighting>| answer.is_some_and(|seen| seen.seq <= last_written && seen.agrees);
    // The members were not asked about the journals that a stand-in writes for others.
    let stands_in = held.journals_handed_to(me).next().is_some();
    if answers.iter().all(confirms) && !stands_in { Verdict::Same } else { Verdict::New }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Body, Handover};

    const ACTOR: ActorId = ActorId::from_bits(1);
    const OTHER: ActorId = ActorId::from_bits(2);

    fn head(seq: u64) -> Head {
        (0..seq).fold(Head::genesis(ACTOR), |head, n| head.next(&Body::write(&n).expect("a number is JSON")))
    }

    fn held(seq: u64) -> Held {
        Held { heads: [(ACTOR, head(seq))].into(), ..Held::default() }
    }

    /// Adds a handover of `journal` as its entry 3, which the data holds up to entry `seq`.
    fn with_handover(mut held: Held, journal: ActorId, to: ActorId, seq: u64) -> Held {
        held.heads.insert(journal, head(seq));
        held.handovers.insert(journal, Handover { to, after: [(journal, 2)].into() });
        held
    }

    fn hashes(held: &Held) -> impl FnOnce(ActorId, u64) -> Option<Hash> {
        |actor, seq| (seq <= held.head(actor).seq).then(|| head(seq).hash)
    }

    fn restart(data: &Held, witness: Option<Witness>) -> Rejoin {
        rejoin(Some(ACTOR), data, witness, hashes(data))
    }

    fn ask(mine: &Held, theirs: &Held) -> Verdict {
        judge(ACTOR, mine, &[Some(Sighting::from_peer(ACTOR, mine, theirs, hashes(mine)))])
    }

    #[test]
    fn data_that_hold_what_was_witnessed_go_on() {
        assert_eq!(restart(&held(5), Some(held(5).witness(ACTOR))), Rejoin::Same);
        assert_eq!(restart(&held(6), Some(held(5).witness(ACTOR))), Rejoin::Same);
    }

    #[test]
    fn data_older_than_or_different_from_their_witness_are_a_new_actor() {
        let witness = held(5).witness(ACTOR);
        assert_eq!(restart(&held(4), Some(witness)), Rejoin::New);
        assert_eq!(rejoin(Some(ACTOR), &held(5), Some(witness), |_, _| Some(head(3).hash)), Rejoin::New);
        assert_eq!(restart(&held(5), Some(Witness { actor: OTHER, ..witness })), Rejoin::New);
    }

    #[test]
    fn data_that_lack_entries_of_a_stand_in_are_a_new_actor() {
        let standing_in = |seq| with_handover(held(5), OTHER, ACTOR, seq);
        let witness = Some(standing_in(4).witness(ACTOR));
        assert_eq!([3, 4].map(|seq| restart(&standing_in(seq), witness)), [Rejoin::New, Rejoin::Same]);
        assert_eq!(restart(&held(5), witness), Rejoin::New);
    }

    #[test]
    fn without_a_witness_all_members_are_asked() {
        assert_eq!(restart(&held(5), None), Rejoin::Ask);
    }

    #[test]
    fn an_empty_disk_and_a_frozen_actor_are_new() {
        let witness = Some(held(5).witness(ACTOR));
        assert_eq!(rejoin(None, &Held::default(), witness, |_, _| None), Rejoin::New);
        assert_eq!(restart(&Held { frozen: [(ACTOR, String::new())].into(), ..held(5) }, witness), Rejoin::New);
    }

    #[test]
    fn one_member_that_is_silent_or_knows_more_or_other_means_a_new_actor() {
        let sighting = |seq| Some(Sighting { seq, agrees: true });
        let verdict = |answers: &[_]| judge(ACTOR, &held(5), answers);
        assert_eq!(verdict(&[sighting(5), sighting(0)]), Verdict::Same);
        assert_eq!(verdict(&[sighting(5), None]), Verdict::New);
        assert_eq!(verdict(&[sighting(6), sighting(5)]), Verdict::New);
        assert_eq!(verdict(&[Some(Sighting { seq: 4, agrees: false })]), Verdict::New);
    }

    #[test]
    fn a_stopped_replica_needs_no_witness_while_its_stand_in_writes() {
        let stopped = |seq| with_handover(Held::default(), ACTOR, OTHER, seq);
        assert_eq!(ask(&stopped(3), &stopped(7)), Verdict::Same);
        assert_eq!(ask(&held(2), &stopped(7)), Verdict::New);
    }

    #[test]
    fn a_stand_in_without_a_witness_is_a_new_actor() {
        let standing_in = with_handover(held(5), OTHER, ACTOR, 3);
        assert_eq!(ask(&standing_in, &standing_in), Verdict::New);
        assert_eq!(ask(&held(5), &standing_in), Verdict::New);
    }
}
