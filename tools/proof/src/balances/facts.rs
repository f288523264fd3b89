//! What a catalog, an order replica or a frontend knows, as a set of facts that is cheap to copy, merge and hash.

use domain::Fulfilment;
use domain::balance::BalanceChange;
use domain::draw::BalanceEvent;
use parking_lot::Mutex;
use std::ops::{BitOr, BitOrAssign};

/// An entry of a journal. Orders and actors are identified by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fact {
    /// A catalog's entry about an order.
    Entry {
        order: usize,
        actor: usize,
        kind: EntryKind,
    },
    /// A catalog's change of the balance.
    Change(BalanceChange),
    /// This actor's sale was confirmed to the customer.
    Confirmation {
        order: usize,
        actor: usize,
    },
    Event {
        order: usize,
        event: BalanceEvent,
    },
    /// Staff have credited a returned copy.
    ReturnedCopy {
        order: usize,
    },
}

/// The kinds of entries about an order, in the sequence in which an actor can write them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EntryKind {
    Sale,
    CancelledCopy,
    Advance(Fulfilment),
    Void,
}

impl Fact {
    pub(super) const fn order(self) -> Option<usize> {
        match self {
            Self::Entry { order, .. }
            | Self::Confirmation { order, .. }
            | Self::Event { order, .. }
            | Self::ReturnedCopy { order } => Some(order),
            Self::Change(_) => None,
        }
    }
}

/// A set of facts, with one bit for each position in the [`FactTable`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Facts(u64);

impl Facts {
    pub(super) const fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub(super) const fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

impl BitOr for Facts {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitOrAssign for Facts {
    fn bitor_assign(&mut self, other: Self) {
        self.0 |= other.0;
    }
}

/// All facts of a run.
#[derive(Default)]
pub(super) struct FactTable(Mutex<Vec<Fact>>);

impl FactTable {
    pub(super) fn set(&self, facts: impl IntoIterator<Item = Fact>) -> Facts {
        let mut table = self.0.lock();
        let mut set = Facts::default();
        for fact in facts {
            let position = table.iter().position(|other| *other == fact).unwrap_or_else(|| {
                table.push(fact);
                table.len() - 1
            });
            assert!(position < u64::BITS as usize, "the scenario has too many facts");
            set |= Facts(1 << position);
        }
        set
    }

    /// Returns the facts of a set, sorted.
    pub(super) fn list(&self, set: Facts) -> Vec<Fact> {
        let table = self.0.lock();
        let members = table.iter().enumerate().filter(|(position, _)| set.0 & (1 << position) != 0);
        let mut facts: Vec<Fact> = members.map(|(_, fact)| *fact).collect();
        facts.sort_unstable();
        facts
    }

    pub(super) fn filter(&self, set: Facts, predicate: impl Fn(&Fact) -> bool) -> Facts {
        self.set(self.list(set).into_iter().filter(predicate))
    }
}
