//! Entries of other replicas that one batch is about to accept.
//!
//! Pure: the caller looks up stored hashes. This module decides which entries are new, which are refused, and which actors are
//! frozen.

use crate::held::went_on;
use crate::{Absorbed, ActorId, Arrived, Entry, Hash, Held, Operation, Run, absorb};
use std::collections::{BTreeMap, VecDeque};

/// Why a run of entries is refused. No entry of it is accepted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RunError {
    /// The run was damaged in transit.
    #[error("its entries do not match its hash")]
    Damaged,
    /// An entry was written by a newer version, or by another tier.
    #[error("entry {seq} of {actor} can't be read: {reason}")]
    Unreadable {
        actor: ActorId,
        seq: u64,
        /// The parse error.
        reason: String,
    },
}

/// The journals of other actors as they will be after the batch.
#[derive(Debug)]
pub struct Draft<O> {
    me: ActorId,
    pub(crate) held: Held,
    pub(crate) entries: Vec<Entry>,
    pub(crate) arrived: Vec<Arrived<O>>,
    /// The entries that wait for entries of another journal. If those don't come in this batch, they have to be sent again.
    waiting: BTreeMap<ActorId, VecDeque<(Entry, Arrived<O>)>>,
    checks_prerequisites: bool,
}

impl<O: Operation> Draft<O> {
    /// An empty draft for the replica that writes as `me` and holds `held`.
    pub fn new(me: ActorId, held: Held) -> Self {
        Self {
            me,
            held,
            entries: Vec::new(),
            arrived: Vec::new(),
            waiting: BTreeMap::new(),
            checks_prerequisites: true,
        }
    }

    /// Accepts entries without their prerequisites. That is for a replica that loads one whole journal after the other, and sells
    /// nothing before it has them all.
    pub fn ignore_prerequisites(&mut self) {
        self.checks_prerequisites = false;
    }

    pub fn me(&self) -> ActorId {
        self.me
    }

    /// The accepted entries, in their order.
    pub fn arrived(&self) -> &[Arrived<O>] {
        &self.arrived
    }

    /// How far each journal is held, this batch included.
    pub fn held(&self) -> &Held {
        &self.held
    }

    /// Returns `None` while this replica's actor may write. Otherwise the reason, and the state to store: the heads of `before`,
    /// and all actors that are frozen or retired now. The rest of the batch is discarded.
    pub fn state_if_actor_ended(&self, before: &Held) -> Option<(String, Held)> {
        let reason = self.held.end_reason(self.me)?;
        let Held { frozen, retired, .. } = self.held.clone();
        Some((reason, Held { frozen, retired, ..before.clone() }))
    }

    /// The stored entry whose hash [`Self::accept_run`] needs for `run`; `None` if it needs none.
    pub fn entry_to_compare(&self, run: &Run) -> Option<(ActorId, u64)> {
        (run.head.seq < self.held.head(run.actor).seq).then_some((run.actor, run.head.seq))
    }

    /// Accepts the new entries of `run`. `held` is the stored hash of the entry that [`Self::entry_to_compare`] names.
    ///
    /// # Errors
    /// [`RunError`]. Entries of earlier runs stay accepted.
    pub fn accept_run(&mut self, run: &Run, held: Option<Hash>) -> Result<(), RunError> {
        if self.held.is_shut(run.actor) {
            return Ok(());
        }
        let existing = self.entries.iter().find(|entry| entry.actor == run.actor && entry.head.seq == run.head.seq);
        match absorb(run, self.held.head(run.actor), held.or(existing.map(|entry| entry.head.hash))) {
            Absorbed::New(entries) if self.held.writer_of(run.actor) == self.me && !entries.is_empty() => {
                self.freeze_own_actor(run.head.seq);
                Ok(())
            }
            Absorbed::New(entries) => self.add_up_to_its_end(run.actor, entries),
            Absorbed::Gap => Ok(()),
            Absorbed::Fork { seq } => {
                self.freeze(run.actor, format!("it has two different entries {seq}"));
                Ok(())
            }
            Absorbed::Corrupt => Err(RunError::Damaged),
        }
    }

    /// Rejects all further entries of `actor`. The first reason stays.
    pub fn freeze(&mut self, actor: ActorId, reason: String) {
        self.held.freeze(actor, reason);
    }

    /// Another process has written entry `seq` of a journal that only this replica may write, from a copy of its data.
    fn freeze_own_actor(&mut self, seq: u64) {
        self.freeze(self.me, format!("another process writes as this actor, up to entry {seq}"));
    }

    /// Accepts entries of a retired actor up to the end of its journal only.
    fn add_up_to_its_end(&mut self, actor: ActorId, mut entries: Vec<Entry>) -> Result<(), RunError> {
        let (Some(end), Some(last)) = (self.held.retired.get(&actor).copied(), entries.last()) else {
            return self.add(entries);
        };
        let beyond = last.head.seq;
        if beyond > end.seq {
            entries.retain(|entry| entry.head.seq <= end.seq);
            self.add(entries)?;
            self.freeze(actor, went_on(end.seq, beyond));
            return Ok(());
        }
        self.add(entries)
    }

    fn add(&mut self, mut entries: Vec<Entry>) -> Result<(), RunError> {
        let Some(journal) = entries.first().map(|entry| entry.actor) else { return Ok(()) };
        // Operations are large, so a temporary list of all of them would be slow.
        let earlier = self.arrived.len();
        self.arrived.reserve(entries.len());
        for entry in &entries {
            let (actor, seq) = (entry.actor, entry.head.seq);
            match entry.body.read() {
                Ok(op) => self.arrived.push(Arrived { actor, seq, op }),
                Err(error) => {
                    // No entry of a refused run is accepted.
                    self.arrived.truncate(earlier);
                    return Err(RunError::Unreadable { actor, seq, reason: error.to_string() });
                }
            }
        }
        // From the first entry with prerequisites on, the run has to wait. Most runs have no such entry.
        let ready = self.arrived[earlier..].iter().take_while(|entry| entry.op.prerequisites().is_none()).count();
        self.waiting.insert(journal, entries.drain(ready..).zip(self.arrived.drain(earlier + ready..)).collect());
        for (entry, arrived) in entries.iter().zip(&self.arrived[earlier..]) {
            self.held.append(journal, entry.head, &arrived.op);
        }
        self.entries.extend(entries);
        self.accept_waiting_entries();
        Ok(())
    }

    /// Accepts the waiting entries of all journals, as far as their prerequisites are here.
    fn accept_waiting_entries(&mut self) {
        while let Some((entry, arrived)) = self.next_acceptable() {
            // A run may contain the handover to this replica, and go on after it.
            if self.held.writer_of(entry.actor) == self.me {
                return self.freeze_own_actor(arrived.seq);
            }
            self.held.append(entry.actor, entry.head, &arrived.op);
            self.arrived.push(arrived);
            self.entries.push(entry);
        }
    }

    fn next_acceptable(&mut self) -> Option<(Entry, Arrived<O>)> {
        let held = &self.held;
        let is_acceptable = |(_, next): &mut (Entry, Arrived<O>)| {
            let needed = next.op.prerequisites().filter(|_| self.checks_prerequisites);
            // The journal may have been retired or frozen while this entry waited.
            held.read_up_to(next.actor) < next.seq && needed.is_none_or(|needed| held.has_all(needed))
        };
        self.waiting.values_mut().find_map(|queue| queue.pop_front_if(is_acceptable))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Body, Handover, Head};
    use serde::{Deserialize, Serialize};
    use std::assert_matches;

    /// A test operation: a number, the retirement of the other actor at `end`, or a handover.
    #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
    #[serde(untagged)]
    enum Note {
        Number(u64),
        End { end: Head },
        Handover(Handover),
    }

    impl Operation for Note {
        fn retires(&self) -> Option<(ActorId, Head)> {
            match self {
                Self::Number(_) | Self::Handover(_) => None,
                Self::End { end } => Some((OTHER, *end)),
            }
        }

        fn hands_over(&self) -> Option<&Handover> {
            match self {
                Self::Number(_) | Self::End { .. } => None,
                Self::Handover(handover) => Some(handover),
            }
        }
    }

    const ME: ActorId = ActorId::from_bits(1);
    const OTHER: ActorId = ActorId::from_bits(2);

    fn run(actor: ActorId, numbers: &[u64]) -> Run {
        let bodies = numbers.iter().map(|n| Body::write(n).expect("a number is JSON")).collect();
        Run::following(actor, Head::genesis(actor), bodies)
    }

    fn draft() -> Draft<Note> {
        Draft::new(ME, Held::default())
    }

    fn retirement(after: &[u64]) -> Run {
        let third = ActorId::from_bits(3);
        let end = Note::End { end: run(OTHER, after).head };
        Run::following(third, Head::genesis(third), vec![Body::write(&end).expect("a note is JSON")])
    }

    #[test]
    fn runs_of_one_batch_follow_each_other() {
        let mut draft = draft();
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2]), None), Ok(()));
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2, 3]), None), Ok(()));
        assert_eq!(
            draft.arrived().iter().map(|entry| entry.op.clone()).collect::<Vec<_>>(),
            [1, 2, 3].map(Note::Number)
        );
        assert_eq!(draft.held.heads[&OTHER], run(OTHER, &[1, 2, 3]).head);
    }

    #[test]
    fn two_histories_of_one_actor_in_one_batch_freeze_only_that_actor() {
        let mut draft = draft();
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2]), None), Ok(()));
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 9]), None), Ok(()));
        assert_eq!(draft.held().frozen.keys().collect::<Vec<_>>(), [&OTHER]);
        assert!(!draft.held().has_ended(ME));
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2, 3]), None), Ok(()));
        assert_eq!(draft.arrived().len(), 2, "nothing more of it is believed");
    }

    #[test]
    fn entries_under_the_own_name_that_were_not_written_here_freeze_this_replica() {
        let mut draft = draft();
        assert_eq!(draft.accept_run(&run(ME, &[1]), None), Ok(()));
        assert!(draft.held().has_ended(ME));
        assert!(draft.arrived().is_empty());
    }

    /// Reads these entries of the own journal, after this replica has handed it to the other actor.
    fn read_own_journal(notes: &[Note]) -> Draft<Note> {
        let handovers = [(ME, Handover { to: OTHER, after: [].into() })].into();
        let mut draft = Draft::new(ME, Held { handovers, ..Held::default() });
        let bodies = notes.iter().map(|note| Body::write(note).expect("a note is JSON")).collect();
        assert_eq!(draft.accept_run(&Run::following(ME, Head::genesis(ME), bodies), None), Ok(()));
        draft
    }

    fn hand_back() -> Note {
        Note::Handover(Handover { to: ME, after: [(OTHER, 2)].into() })
    }

    #[test]
    fn a_replica_writes_again_once_it_has_all_entries_of_its_stand_in() {
        let mut draft = read_own_journal(&[Note::Number(1), hand_back()]);
        assert!(!draft.held().may_write(ME, ME));
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2]), None), Ok(()));
        assert!(draft.held().may_write(ME, ME));
    }

    #[test]
    fn an_own_entry_after_the_hand_back_freezes_this_replica() {
        let mut draft = read_own_journal(&[hand_back(), Note::Number(1)]);
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2]), None), Ok(()));
        assert!(draft.held().has_ended(ME));
    }

    #[test]
    fn a_run_that_can_not_be_read_leaves_the_others_alone() {
        let mut draft = draft();
        let bodies = [Body::write(&1), Body::write(&"no number")].map(|body| body.expect("JSON"));
        let unreadable = Run::following(OTHER, Head::genesis(OTHER), bodies.into());
        assert_eq!(draft.accept_run(&run(ActorId::from_bits(3), &[7]), None), Ok(()));
        assert_matches!(draft.accept_run(&unreadable, None), Err(RunError::Unreadable { seq: 2, .. }));
        assert_eq!(draft.accept_run(&run(ActorId::from_bits(4), &[8]), None), Ok(()));
        let actors: Vec<_> = draft.arrived().iter().map(|entry| entry.actor).collect();
        assert_eq!(actors, [3, 4].map(ActorId::from_bits));
        assert!(!draft.held.heads.contains_key(&OTHER));
    }

    #[test]
    fn a_retired_actor_is_read_up_to_its_end_whatever_arrives_first() {
        let mut draft = draft();
        assert_eq!(draft.accept_run(&retirement(&[1, 2]), None), Ok(()));
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2]), None), Ok(()));
        assert_eq!(draft.held().head(OTHER), run(OTHER, &[1, 2]).head);
        assert!(draft.held().frozen.is_empty() && draft.held().has_ended(OTHER));
    }

    #[test]
    fn a_retired_actor_that_went_on_is_frozen_and_nothing_after_its_end_is_taken() {
        let mut draft = draft();
        assert_eq!(draft.accept_run(&retirement(&[1]), None), Ok(()));
        assert_eq!(draft.accept_run(&run(OTHER, &[1, 2]), None), Ok(()));
        assert_eq!(draft.held().head(OTHER).seq, 1);
        assert!(draft.held().frozen[&OTHER].contains("went on to entry 2"));
    }

    #[test]
    fn the_heir_of_a_retired_heir_takes_over_from_both() {
        let (third, fourth) = (ActorId::from_bits(3), ActorId::from_bits(4));
        let mut draft = draft();
        assert_eq!(draft.accept_run(&retirement(&[]), None), Ok(()));
        let mut held = draft.held;
        assert_eq!([OTHER, third].map(|actor| held.heir_of(actor)), [Some(third), None]);
        held.retired.insert(third, Head::genesis(third));
        held.heirs.insert(third, [OTHER, fourth].into());
        assert_eq!([OTHER, third].map(|actor| held.heir_of(actor)), [Some(fourth); 2]);
    }

    #[test]
    fn a_replica_that_learns_that_it_was_retired_decides_nothing_more() {
        let mut draft: Draft<Note> = Draft::new(OTHER, Held::default());
        assert_eq!(draft.accept_run(&retirement(&[]), None), Ok(()));
        assert!(draft.held().has_ended(OTHER));
    }
}
