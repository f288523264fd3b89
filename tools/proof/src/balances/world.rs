//! A state of the model, and the actions that lead to the next.

use super::attempt::Attempt;
use super::facts::Facts;
use super::scenario::Deed;
use crate::peers::Peers;

pub(super) const CATALOGS: usize = 2;

/// A state of the model.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct World {
    pub(super) catalogs: [Facts; CATALOGS],
    pub(super) replicas: Peers<Facts>,
    pub(super) attempts: Peers<Attempt>,
    /// All that an order replica has ever stored, whether or not one still has it.
    pub(super) history: Facts,
    /// The catalog that has lost its disk. Its first actor, which has the same index, is retired.
    pub(super) lost_catalog: Option<usize>,
    pub(super) has_lost_replica: bool,
    /// The catalog that has handed its journal to the other one.
    pub(super) stopped: Option<usize>,
}

impl World {
    /// The actor as which a catalog writes.
    pub(super) fn actor(&self, catalog: usize) -> usize {
        if self.lost_catalog == Some(catalog) { CATALOGS + catalog } else { catalog }
    }

    /// Whether a catalog stands in for the other one.
    pub(super) fn stands_in(&self, catalog: usize) -> bool {
        self.stopped == Some(1 - catalog)
    }

    /// The actors in whose journals a catalog writes.
    pub(super) fn journals(&self, catalog: usize) -> Vec<usize> {
        let is_written =
            |owner: &usize| if self.stopped.is_some() { self.stands_in(catalog) } else { *owner == catalog };
        (0..CATALOGS).filter(is_written).map(|owner| self.actor(owner)).collect()
    }

    /// Lets frontends forget what every order replica will tell them again, so that states which differ only in that are one.
    /// This is right only if no replica can lose its disk any more.
    pub(super) fn forget_common_facts(&mut self) {
        let common = self.replicas.iter().copied().reduce(Facts::intersection).unwrap_or_default();
        for attempt in self.attempts.iter_mut() {
            attempt.memory = attempt.memory.difference(common);
        }
    }
}

/// One step of the model. Orders, catalogs, order replicas and attempts are identified by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A frontend reads an order at a replica, and begins an attempt at its next step.
    Begin {
        order: usize,
        replica: usize,
    },
    /// The request of an attempt reaches a catalog, which reads all journals.
    Arrive {
        attempt: usize,
        catalog: usize,
    },
    /// The catalog does the next step of this attempt.
    Proceed(usize),
    /// The frontend records the answer, joins the replica's order with its own, and goes on.
    Record {
        attempt: usize,
        replica: usize,
    },
    /// The frontend cancels an order whose draw was refused, and goes on.
    CancelRefused {
        attempt: usize,
        replica: usize,
        catalog: usize,
    },
    /// This attempt ends: its request or answer is lost, the catalog fails, or the frontend has given up.
    Fail(usize),
    /// The customer or staff act at a replica, which passes a step on to the catalog.
    Act {
        deed: Deed,
        order: usize,
        replica: usize,
        catalog: usize,
    },
    /// This catalog reads the journals of the other.
    ReadPeer(usize),
    /// An order replica reads a catalog's sales and steps.
    ReadCatalog {
        replica: usize,
        catalog: usize,
    },
    /// An order replica reads the journals of another.
    Replicate {
        from: usize,
        to: usize,
    },
    /// This catalog stops, and the other one stands in.
    HandOver(usize),
    /// The stopped catalog gets its journal back.
    HandBack,
    LoseCatalogDisk(usize),
    LoseReplicaDisk(usize),
}
