//! The state of the small shop, and its invariants.

use crate::catalog::Catalog;
use crate::disk::Disk;
use domain::sale::{RecordedSale, SaleRef};
use domain::{Fulfilment, FulfilmentStep, ItemId, OrderId};
use journal::{ActorId, Held, Witness};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

/// The only book.
pub(super) const BOOK: ItemId = ItemId(1);

/// One catalog. States share its data while they are equal.
#[derive(Clone)]
pub struct Replica {
    pub disk: Arc<Disk<Catalog>>,
    pub witness: Option<Witness>,
    /// A saved copy of its data.
    pub saved: Option<Arc<Disk<Catalog>>>,
    /// Whether the process runs and has determined its identity.
    pub up: bool,
}

impl Replica {
    /// The journals in which it decides, its own first.
    pub(super) fn journals(&self) -> Vec<ActorId> {
        self.disk.identity.map_or_else(Vec::new, |me| self.disk.held.journals_written_by(me))
    }
}

/// One state of the model.
#[derive(Clone)]
pub struct World {
    pub replicas: Vec<Replica>,
    /// Answers on their way to an order replica.
    pub answers: BTreeMap<SaleRef, RecordedSale>,
    /// Confirmed sales by order: the data of the order tier.
    pub confirmed: BTreeMap<OrderId, BTreeMap<SaleRef, RecordedSale>>,
    /// The steps that the order tier knows.
    pub steps: BTreeMap<OrderId, BTreeSet<FulfilmentStep>>,
    /// The waiting orders whose customers were told that their copy is here.
    pub promised: BTreeSet<OrderId>,
    pub cancelled: BTreeSet<OrderId>,
    /// The orders for which a delivery has come.
    pub boxes: BTreeSet<OrderId>,
    /// Units that have really come into the shop.
    pub stocked: u64,
    /// Number of actors so far.
    pub actors: u32,
    /// The remaining budget.
    pub left: Budget,
    /// Units that may be oversold, because an actor was retired while it was in use.
    pub bounded: u64,
    /// The situations that have occurred, for coverage.
    pub reached: BTreeSet<Reached>,
    /// The broken invariant that the product itself reported.
    pub broken: Option<String>,
}

/// How many more events of each kind may happen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Budget {
    pub gives: u8,
    pub kills: u8,
    /// Restores of older data.
    pub put_backs: u8,
    pub losses: u8,
    pub retirements: u8,
    pub deliveries: u8,
    pub cancellations: u8,
    /// Stops in which a catalog hands its journals to another one.
    pub stops: u8,
    /// Requests to record the one returned copy.
    pub restocks: u8,
}

/// Situations that a complete run must reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reached {
    /// A replica kept its identity because its data matched its witness.
    SameByWitness,
    /// A replica kept its identity because all others confirmed it.
    SameByAsking,
    /// A replica continued as a new actor.
    NewActor,
    /// Units of a retired actor were taken over.
    Inherited,
    /// A sale of a retired actor was adopted.
    Adopted,
    /// A catalog continued as a new actor, because its stand-in was lost.
    RetiredWithStandIn,
    /// The returned copy was recorded.
    Restocked,
}

fn fingerprint(disk: &Disk<Catalog>, to: &mut impl Hasher) {
    // A head commits to all entries before it, and the fold is computed from the journals.
    let Held { heads, frozen, retired, handovers, .. } = &disk.held;
    (disk.identity, handovers.len()).hash(to);
    for (actor, head) in heads {
        (actor, head.seq, head.hash).hash(to);
    }
    for actor in frozen.keys() {
        (1_u8, actor).hash(to);
    }
    for (actor, end) in retired {
        (2_u8, actor, end.seq).hash(to);
    }
    disk.fold.promised.hash(to);
}

impl Hash for World {
    fn hash<H: Hasher>(&self, to: &mut H) {
        for replica in &self.replicas {
            fingerprint(&replica.disk, to);
            replica
                .witness
                .map(|witness| (witness.actor, witness.head.seq, witness.head.hash, witness.foreign_entries))
                .hash(to);
            replica.up.hash(to);
            replica.saved.is_some().hash(to);
            if let Some(saved) = &replica.saved {
                fingerprint(saved, to);
            }
        }
        self.answers.keys().collect::<Vec<_>>().hash(to);
        for (order, sales) in &self.confirmed {
            order.hash(to);
            sales.keys().collect::<Vec<_>>().hash(to);
        }
        self.steps.values().flatten().for_each(|step| step.at.hash(to));
        (&self.promised, &self.cancelled, &self.boxes).hash(to);
        (self.actors, self.left, self.bounded, &self.reached, self.broken.is_some()).hash(to);
    }
}

/// Compares hashes: heads commit to the journals, and the checker also tells states apart by hash.
impl PartialEq for World {
    fn eq(&self, other: &Self) -> bool {
        let of = |world: &Self| {
            let mut hasher = DefaultHasher::new();
            world.hash(&mut hasher);
            hasher.finish()
        };
        of(self) == of(other)
    }
}

impl std::fmt::Debug for World {
    fn fmt(&self, to: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for (number, replica) in self.replicas.iter().enumerate() {
            let me = replica.disk.identity;
            writeln!(to, "{number} up {} as {me:?}, retired {:?}", replica.up, replica.disk.held.retired.keys())?;
            for (actor, entries) in &replica.disk.journals {
                let ops: Vec<_> = entries.iter().map(|entry| entry.body.text()).collect();
                writeln!(to, "  {actor:?} {}", ops.join(" "))?;
            }
        }
        write!(to, "told {:?} broken {:?}", self.confirmed.keys(), self.broken)
    }
}

impl World {
    pub(super) fn has_reached(&self, situation: Reached) -> bool {
        self.reached.contains(&situation)
    }

    /// Returns the units that customers were promised; each order has one unit.
    pub fn confirmed(&self) -> u64 {
        let is_promised = |(order, sales): &(&OrderId, &BTreeMap<SaleRef, RecordedSale>)| {
            self.promised.contains(order) || sales.values().any(RecordedSale::is_promise)
        };
        self.confirmed.iter().filter(is_promised).filter(|(order, _)| !self.cancelled.contains(order)).count() as u64
    }

    /// Whether confirmed orders need no more units than were stocked, plus those that may be oversold.
    pub fn nothing_is_oversold(&self) -> bool {
        self.confirmed() <= self.stocked + self.bounded
    }

    /// Whether no two replicas have different entries with the same number.
    pub fn held_journals_are_prefixes(&self) -> bool {
        let mut longest: BTreeMap<ActorId, &Vec<journal::Entry>> = BTreeMap::new();
        for (actor, entries) in self.replicas.iter().flat_map(|replica| &replica.disk.journals) {
            let longest_so_far = longest.entry(*actor).or_insert(entries);
            let (short, long) = if entries.len() < longest_so_far.len() {
                (entries, *longest_so_far)
            } else {
                (*longest_so_far, entries)
            };
            if short.last().is_some_and(|last| long[short.len() - 1].head != last.head) {
                return false;
            }
            *longest_so_far = long;
        }
        true
    }

    /// Returns a replica if all are up and have the same journals.
    pub(super) fn agreed(&self) -> Option<&Replica> {
        let first = &self.replicas[0];
        self.replicas
            .iter()
            .all(|replica| replica.up && replica.disk.held.heads == first.disk.held.heads)
            .then_some(first)
    }

    /// Like [`Self::agreed`], if also the journal of each replica has a writer that can take back second sales.
    pub(super) fn at_rest(&self) -> Option<&Replica> {
        let first = self.agreed()?;
        let written: BTreeSet<_> = self.replicas.iter().flat_map(Replica::journals).collect();
        self.living().is_subset(&written).then_some(first)
    }

    /// The actors that the replicas use.
    pub(super) fn living(&self) -> BTreeSet<ActorId> {
        self.replicas.iter().filter_map(|replica| replica.disk.identity).collect()
    }

    /// Whether, once all replicas have the same journals, each confirmed order has one live sale and all replicas show the
    /// same books. A second live sale may remain if its actor is gone: only that actor could have taken it back. Its unit is
    /// never sold again.
    pub fn equal_journals_mean_one_live_sale_an_order(&self) -> bool {
        let Some(first) = self.at_rest() else { return true };
        let writes = |actor: ActorId| self.replicas.iter().any(|replica| replica.journals().contains(&actor));
        let one = |order: &OrderId| {
            let steps = first.disk.fold.advances.get(order).map_or_default(Vec::as_slice);
            let live = first.disk.fold.live_sellers(*order);
            let valid = usize::from(domain::fulfilment::reached(steps) != Fulfilment::Cancelled);
            live.len() >= valid && !live[valid..].iter().any(|actor| writes(*actor))
        };
        // The sale of a lost disk is only in the orders until another actor adopts it.
        let gone = |at: &SaleRef| first.disk.held.head(at.actor).seq < at.seq;
        let whole = self.confirmed.iter().all(|(order, sales)| one(order) || sales.keys().all(gone));
        let books = |replica: &Replica| {
            let book = replica.disk.fold.books.get(&BOOK);
            book.map(|book| (book.state.clone(), book.accounts.clone()))
        };
        whole && self.replicas.iter().all(|replica| books(replica) == books(first))
    }
}
