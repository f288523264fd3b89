//! How far a replica holds each journal, and which journals have ended.

use crate::{ActorId, Handover, Head, Heads, Prerequisites, Witness};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use std::collections::{BTreeMap, BTreeSet};

/// Frozen actors, whose entries are rejected, with the reason.
pub type Frozen = BTreeMap<ActorId, String>;

/// Retired actors, with the last entry of each that counts.
pub type Retired = BTreeMap<ActorId, Head>;

/// How far a replica holds each journal, and which journals have ended.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Held {
    /// How far each journal is held.
    pub heads: Heads,
    /// Actors whose entries are rejected.
    pub frozen: Frozen,
    /// Retired actors, with the end of their journals.
    #[serde(default)]
    pub retired: Retired,
    /// The last handover of each journal that has one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub handovers: BTreeMap<ActorId, Handover>,
    /// For each retired actor, the journals that record its retirement. There is usually one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub heirs: BTreeMap<ActorId, BTreeSet<ActorId>>,
}

impl Held {
    /// The last held entry of this actor's journal.
    pub fn head(&self, actor: ActorId) -> Head {
        self.heads.get(&actor).copied().unwrap_or_else(|| Head::genesis(actor))
    }

    /// The witness of all entries that `me` has written here.
    pub fn witness(&self, me: ActorId) -> Witness {
        Witness { actor: me, head: self.head(me), foreign_entries: self.foreign_entries(me) }
    }

    /// Whether `actor` is frozen or retired, and so must not write.
    pub fn has_ended(&self, actor: ActorId) -> bool {
        self.frozen.contains_key(&actor) || self.retired.contains_key(&actor)
    }

    /// The reason why `actor` must not write, as a sentence; `None` if it may.
    pub fn end_reason(&self, actor: ActorId) -> Option<String> {
        let retired = || self.retired.get(&actor).map(|end| format!("it was retired at entry {}", end.seq));
        self.frozen.get(&actor).cloned().or_else(retired)
    }

    /// The actor that has taken over from a retired one. If A has retired B, and C has retired A later, that is C for both.
    pub fn heir_of(&self, retired: ActorId) -> Option<ActorId> {
        let mut successors = BTreeSet::new();
        let mut unvisited = vec![retired];
        while let Some(actor) = unvisited.pop() {
            unvisited.extend(self.heirs.get(&actor).into_iter().flatten().filter(|heir| successors.insert(**heir)));
        }
        successors.into_iter().find(|heir| !self.retired.contains_key(heir))
    }

    /// Whether a replica with these heads has entries that this one would accept.
    pub fn lacks(&self, theirs: &Heads) -> bool {
        theirs.iter().any(|(actor, head)| head.seq > self.read_up_to(*actor))
    }

    /// The last held entry of each actor, for a request for missing entries. Actors whose entries would be rejected get
    /// `u64::MAX`, so that the peer sends none.
    pub fn pull_positions(&self) -> BTreeMap<ActorId, u64> {
        let actors = self.heads.keys().chain(self.frozen.keys()).chain(self.retired.keys());
        actors.map(|actor| (*actor, self.read_up_to(*actor))).collect()
    }

    /// Returns the retired actors that have entries after their end in a peer's heads, each with the reason to freeze it.
    pub fn written_after_retirement(&self, theirs: &Heads) -> Frozen {
        let beyond = |(actor, end): (&ActorId, &Head)| {
            let seq = theirs.get(actor)?.seq;
            (seq > end.seq).then(|| (*actor, went_on(end.seq, seq)))
        };
        self.retired.iter().filter_map(beyond).collect()
    }

    pub(crate) fn read_up_to(&self, actor: ActorId) -> u64 {
        let seq = self.head(actor).seq;
        let is_complete =
            self.retired.get(&actor).map_or_else(|| self.frozen.contains_key(&actor), |end| seq >= end.seq);
        if is_complete { u64::MAX } else { seq }
    }

    /// Whether a frozen journal takes no entry. Its retirement says which history counts, so a replica that is merely behind then
    /// reads on to that end. An example is one that was started from an old snapshot, and has frozen its own journal.
    pub(crate) fn is_shut(&self, actor: ActorId) -> bool {
        self.frozen.contains_key(&actor) && self.read_up_to(actor) == u64::MAX
    }

    /// Records the next entry of `journal`, with its effect on the journals themselves.
    pub(crate) fn append(&mut self, journal: ActorId, head: Head, op: &impl Operation) {
        self.heads.insert(journal, head);
        if let Some((actor, end)) = op.retires() {
            self.retire(actor, end);
            self.heirs.entry(actor).or_default().insert(journal);
        }
        if let Some(handover) = op.hands_over() {
            self.handovers.insert(journal, handover.clone());
        }
    }

    /// Rejects all further entries of `actor`. The first reason stays.
    pub(crate) fn freeze(&mut self, actor: ActorId, reason: String) {
        self.frozen.entry(actor).or_insert(reason);
    }

    /// Rejects entries of `actor` after `end`. If it has written more, it was alive, and is frozen.
    fn retire(&mut self, actor: ActorId, end: Head) {
        let held = self.head(actor);
        let recorded_end = self.retired.entry(actor).or_insert(end);
        if end.seq < recorded_end.seq {
            *recorded_end = end;
        }
        if held.seq > recorded_end.seq {
            let end = recorded_end.seq;
            self.freeze(actor, went_on(end, held.seq));
        }
    }
}

pub(crate) fn went_on(end: u64, seq: u64) -> String {
    format!(
        "it was retired at entry {end} while it was alive, and went on to entry {seq}: compare its sales with the stock"
    )
}

/// An operation in a journal. The journal only needs to know how it affects the journals themselves.
pub trait Operation: Serialize + DeserializeOwned {
    /// The actor that this operation retires, and the end of its journal.
    fn retires(&self) -> Option<(ActorId, Head)> {
        None
    }

    /// The handover of the journal in which this operation stands.
    fn hands_over(&self) -> Option<&Handover> {
        None
    }

    /// The entries of other journals that a replica has to accept before this one.
    fn prerequisites(&self) -> Option<&Prerequisites> {
        self.hands_over().map(|handover| &handover.after)
    }
}
