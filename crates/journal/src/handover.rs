//! Passes a journal from one writer to the next, so that a replica can stop while its work goes on.
//!
//! Suppose catalog B is told to stop. Its last entry says "A writes this journal from here on". Catalog A is then B's *stand-in*:
//! besides its own journal it writes B's, and so it can give away B's units and pack B's orders. When B is back, A's last entry
//! in that journal says "B writes it from here on".
//!
//! Only the current writer can pass a journal on, and it does so inside that journal. So there is never more than one writer,
//! even if a replica crashes or a message is lost. The journal has no writer until the next one has read the handover.
//!
//! Replicas usually read different journals in any order. That would be unsafe here. If B got its journal back without A's own
//! entries, it could record a delivery that A has recorded already. So a handover names its [`Prerequisites`], and no replica
//! accepts it before it has those.

use crate::{ActorId, Held};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How many entries of each journal a replica must have before it accepts an entry.
pub type Prerequisites = BTreeMap<ActorId, u64>;

/// The last entry that one actor writes in a journal before another one continues it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handover {
    /// The actor that writes the next entry.
    pub to: ActorId,
    /// All entries that the writer of this one had.
    pub after: Prerequisites,
}

impl Held {
    /// The actor that writes the next entry of `journal`, as far as known here.
    pub fn writer_of(&self, journal: ActorId) -> ActorId {
        self.handovers.get(&journal).map_or(journal, |handover| handover.to)
    }

    /// The actor to ask for the units of `journal`: its writer, or the journal's own actor if it has ended.
    pub fn keeper_of(&self, journal: ActorId) -> ActorId {
        if self.has_ended(journal) { journal } else { self.writer_of(journal) }
    }

    /// Whether `me` may write the next entry of `journal` now.
    pub fn may_write(&self, me: ActorId, journal: ActorId) -> bool {
        self.writer_of(journal) == me && !self.has_ended(journal) && !self.has_ended(me)
    }

    /// The journals in which `me` decides: first its own, then those for which it stands in. A replica that may not write its own
    /// journal decides in none.
    pub fn journals_written_by(&self, me: ActorId) -> Vec<ActorId> {
        if !self.may_write(me, me) {
            return Vec::new();
        }
        [me].into_iter().chain(self.journals_handed_to(me)).collect()
    }

    /// The journals of others that were handed to `actor`. If `actor` is lost, their last entries may be lost with it, so they
    /// have to be retired together.
    pub fn journals_handed_to(&self, actor: ActorId) -> impl Iterator<Item = ActorId> {
        let is_handed = move |journal: &ActorId| *journal != actor && self.writer_of(*journal) == actor;
        self.handovers.keys().copied().filter(move |journal| is_handed(journal) && !self.has_ended(*journal))
    }

    /// Returns the entry with which `me` passes `journal` to the actor `to`; `None` if `me` can't pass it on.
    ///
    /// That is possible even while its own journal is handed over. So two replicas that have handed over to each other can both
    /// sell again.
    pub fn handover(&self, me: ActorId, journal: ActorId, to: ActorId) -> Option<Handover> {
        let after = self.heads.iter().map(|(actor, head)| (*actor, head.seq));
        let is_possible = to != me && !self.has_ended(to) && self.may_write(me, journal);
        is_possible.then(|| Handover { to, after: after.collect() })
    }

    /// The number of entries in the journals of others that were ever handed over. It only grows, so a [`crate::Witness`] can use
    /// it to detect data that lack what `me` has written there.
    pub(crate) fn foreign_entries(&self, me: ActorId) -> u64 {
        let others = self.handovers.keys().filter(|journal| **journal != me);
        others.map(|journal| self.head(*journal).seq).fold(0, u64::saturating_add)
    }

    /// Whether every handover that a peer knows is stored here too.
    pub(crate) fn has_handovers_of(&self, peer: &Self) -> bool {
        let is_stored = |(journal, handover): (&ActorId, &Handover)| {
            self.head(*journal).seq > handover.after.get(journal).copied().unwrap_or(0)
        };
        peer.handovers.iter().all(is_stored)
    }

    /// Whether these entries are all here. A journal that has ended counts as complete, because no more of it will come.
    pub(crate) fn has_all(&self, prerequisites: &Prerequisites) -> bool {
        prerequisites.iter().all(|(actor, seq)| self.read_up_to(*actor) >= *seq)
    }
}
