//! The steps of the model: which are possible in a state, and their effect. Each step calls the product's functions.

use super::action::Action;
use super::model::Model;
use super::world::{BOOK, Reached, Replica, World};
use crate::catalog::{Catalog, Fault, awaiting};
use crate::disk::{Committed, Disk};
use domain::sale::{Basket, Purchase, RecordedSale};
use domain::{Buyer, Money, OrderId, Quantity};
use journal::{ActorId, Rejoin, Sighting, Verdict, Witness, judge, rejoin};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use stock::command::{Command, NewBook, Reply};
use stock::{Fields, TransferMode, TransferRequest};
use uuid::Uuid;

const NAMES: [&str; 3] = ["catalogA", "catalogB", "catalogC"];

/// Returns the id of an order by its index.
pub(super) fn order_id(order: usize) -> OrderId {
    OrderId(Uuid::from_u128(order as u128 + 1))
}

impl Model {
    fn catalog(&self, at: usize) -> Catalog {
        Catalog { name: NAMES[at], fault: self.fault }
    }

    fn actor(&self, number: u32) -> ActorId {
        ActorId::from_bits(u128::from(if self.descending { 1000 - number } else { 1000 + number }))
    }

    /// Returns the initial state.
    pub(super) fn opening(&self) -> World {
        let replica = |_| Replica { disk: Arc::default(), witness: None, saved: None, up: true };
        let mut world = World {
            replicas: (0..self.replicas).map(replica).collect(),
            answers: BTreeMap::new(),
            confirmed: BTreeMap::new(),
            steps: BTreeMap::new(),
            promised: BTreeSet::new(),
            cancelled: BTreeSet::new(),
            boxes: BTreeSet::new(),
            stocked: self.units,
            actors: 0,
            left: self.budget,
            bounded: 0,
            reached: BTreeSet::new(),
            broken: None,
        };
        for at in 0..self.replicas {
            self.become_new(&mut world, at);
        }
        let fields = Fields {
            title: Some("Momo".into()),
            topic: Some("tests".into()),
            cost: Money::from_cents(100).ok(),
            ..Fields::default()
        };
        self.commit(&mut world, 0, vec![Command::Shelve(vec![NewBook::counted(BOOK, fields, self.units)])]);
        for to in 1..self.replicas {
            self.read_all(&mut world, 0, to);
        }
        world
    }

    pub(super) fn become_new(&self, world: &mut World, at: usize) {
        let actor = self.actor(world.actors);
        world.actors += 1;
        Arc::make_mut(&mut world.replicas[at].disk).become_actor(actor);
        self.commit(world, at, Vec::new());
    }

    /// Commits and writes the witness, as the product does before it sends any reply.
    pub(super) fn commit(&self, world: &mut World, at: usize, commands: Vec<Command>) -> Option<Vec<Reply>> {
        self.commit_with(world, at, &[], commands, true)
    }

    pub(super) fn commit_with(
        &self,
        world: &mut World,
        at: usize,
        runs: &[journal::Run],
        commands: Vec<Command>,
        witnessed: bool,
    ) -> Option<Vec<Reply>> {
        let replica = &mut world.replicas[at];
        let journals = replica.journals();
        match Arc::make_mut(&mut replica.disk).commit(&self.catalog(at), 0, runs, commands) {
            Ok(Committed::Done { replies, witness }) => {
                if witnessed {
                    replica.witness = witness.or(replica.witness);
                }
                self.take_up_journals(world, at, &journals);
                Some(replies)
            }
            Ok(Committed::Ended(_)) => {
                // It accepts no more writes until it restarts as a new actor.
                replica.up = false;
                None
            }
            Err(broken) => {
                world.broken = Some(broken);
                None
            }
        }
    }

    pub(super) fn read_all(&self, world: &mut World, from: usize, to: usize) {
        let theirs = world.replicas[from].disk.held.heads.clone();
        let asks = world.replicas[to].disk.held.pull_positions();
        let runs = theirs.keys().filter_map(|actor| {
            let held = asks.get(actor).copied().unwrap_or(0);
            world.replicas[from].disk.run_after(*actor, held, usize::MAX)
        });
        let runs: Vec<_> = runs.collect();
        self.commit_with(world, to, &runs, Vec::new(), true);
    }

    fn sell(&self, world: &mut World, at: usize, order: usize, witnessed: bool) -> Option<RecordedSale> {
        let purchase = Purchase::new(order_id(order), Buyer::default(), Basket::single(BOOK, Quantity::ONE));
        let purchase = if order < self.waiting { awaiting(purchase) } else { purchase };
        let reply = self.commit_with(world, at, &[], vec![Command::Sell(purchase)], witnessed)?.pop()?;
        let reserved = reply.sold().ok()?;
        Some(RecordedSale::new(reserved.sale, reserved.at))
    }

    fn give(&self, world: &mut World, from: usize, to: usize) -> Option<()> {
        let asker = world.replicas[to].disk.identity?;
        if from == to {
            // Only a fault allows this; the product refuses it.
            Arc::make_mut(&mut world.replicas[to].disk).fold.promised += 1;
            return Some(());
        }
        let giver = world.replicas[from].disk.identity?;
        let book = world.replicas[to].disk.fold.books.get(&BOOK)?;
        let request = TransferRequest {
            item: BOOK,
            to: asker,
            at_least: book.given(giver, asker) + 1,
            mode: TransferMode::Gather,
        };
        if self.fault == Fault::CreditBeforeLog {
            // The giver answered before its entry was on disk, and then died.
            Arc::make_mut(&mut world.replicas[to].disk).fold.promised += 1;
            return Some(());
        }
        self.commit(world, from, vec![Command::Give(request)]).map(drop)
    }

    fn start(&self, world: &mut World, at: usize, silent: bool) -> Option<()> {
        let identity = world.replicas[at].disk.identity;
        let rejoin = self.recall_from_files(&world.replicas[at]);
        // Another replica can stay silent only if this one asks.
        let asks = rejoin == Rejoin::Ask && self.fault != Fault::NoFence;
        if silent && !asks {
            return None;
        }
        let same = match (rejoin, identity) {
            (_, Some(_)) if self.fault == Fault::NoFence => true,
            (Rejoin::Same, Some(_)) => {
                world.reached.insert(Reached::SameByWitness);
                true
            }
            (Rejoin::Ask, Some(actor)) if !silent => {
                if self.is_under_way(world, actor) {
                    return None;
                }
                let same = self.others_confirm_identity(world, at, actor);
                world.reached.extend(same.then_some(Reached::SameByAsking));
                same
            }
            (Rejoin::Ask | Rejoin::New, Some(_)) | (_, None) => false,
        };
        let replica = &mut world.replicas[at];
        replica.up = true;
        if let (true, false, Some(actor)) = (same, self.fault == Fault::NoWitnessAtStart, replica.disk.identity) {
            replica.witness = Some(replica.disk.held.witness(actor));
        }
        if !same {
            world.reached.insert(Reached::NewActor);
            self.become_new(world, at);
        }
        Some(())
    }

    /// Whether an answer about a sale of `actor` is still on its way to an order replica. The sale may then be missing in
    /// the order replica's evidence, so the order replica waits until all earlier requests are settled.
    fn is_under_way(&self, world: &World, actor: ActorId) -> bool {
        self.fault != Fault::NoBarrier && world.answers.keys().any(|sale| sale.actor == actor)
    }

    /// Retires an actor as the product does, after all replicas have answered.
    pub(super) fn retire(&self, world: &mut World, at: usize, actor: ActorId) -> Option<()> {
        for from in (0..self.replicas).filter(|from| *from != at) {
            self.read_all(world, from, at);
        }
        let held = &world.replicas[at].disk.held;
        // A stand-in has to hand the journal back first. If the stand-in is lost, its retirement includes this actor.
        if held.has_ended(actor) || held.head(actor).seq == 0 || held.writer_of(actor) != actor {
            return None;
        }
        let group = self.replace_dependants(world, at, actor);
        if group.iter().any(|actor| self.is_under_way(world, *actor)) {
            return None;
        }
        let living = world.living();
        let disk = world.replicas[at].disk.clone();
        let last = self.lost_sales(world, &living, &disk.held);
        if living.contains(&actor) {
            world.bounded += disk.fold.books.get(&BOOK).map_or(0, |book| book.units_of(actor));
        }
        let ends = group.iter().map(|actor| Command::Retire { actor: *actor, end: disk.held.head(*actor) });
        // The model adds no units for lost deliveries, so it refuses if the sales need unknown units. Then nothing has changed.
        let adopt = Command::Adopt { from: group.clone(), sales: last, lost_deliveries: BTreeSet::new() };
        let adopted = self.commit(world, at, ends.chain([adopt]).collect())?.pop()?.taken_over().ok()?;
        world.reached.extend((adopted > 0).then_some(Reached::Adopted));
        for from in group {
            let taken = self.commit(world, at, vec![Command::Inherit { from, items: vec![BOOK] }])?.pop()?.taken_over();
            let taken = taken.map_err(|not_conserved| world.broken = Some(not_conserved.to_string())).ok()?;
            world.reached.extend((taken > 0).then_some(Reached::Inherited));
        }
        Some(())
    }

    fn stop_process(world: &mut World, at: usize) -> &mut Replica {
        let replica = &mut world.replicas[at];
        replica.up = false;
        replica
    }

    /// Applies one step. Returns `None` if the step is impossible or changes nothing.
    pub(super) fn take(&self, world: &mut World, action: Action) -> Option<()> {
        match action {
            Action::Sell { at, order } => {
                let placed = self.sell(world, at, order, true)?;
                let is_confirmed =
                    world.confirmed.get(&placed.sale.order).is_some_and(|sales| sales.contains_key(&placed.at));
                if is_confirmed || world.answers.insert(placed.at, placed).is_some() {
                    return None;
                }
            }
            Action::SellAndDie { at, order } => {
                world.left.kills -= 1;
                self.sell(world, at, order, false)?;
                Self::stop_process(world, at);
            }
            Action::Tell { order, actor } => {
                let placed = take_answer(world, order, actor)?;
                world.confirmed.entry(placed.sale.order).or_default().insert(placed.at, placed);
            }
            Action::LoseAnswer { order, actor } => drop(take_answer(world, order, actor)?),
            Action::Give { from, to } => {
                world.left.gives -= 1;
                self.give(world, from, to)?;
            }
            Action::Read { from, to, actor } => {
                let held = world.replicas[to].disk.held.pull_positions().get(&actor).copied().unwrap_or(0);
                // Waiting orders write too many entries to combine each single read with a lost disk or a stop.
                let entries =
                    if self.waiting > 0 && self.budget.losses + self.budget.stops > 0 { usize::MAX } else { 1 };
                let run = world.replicas[from].disk.run_after(actor, held, entries)?;
                if self.fault == Fault::NoPrerequisites {
                    self.read_out_of_order(world, to, run);
                } else {
                    self.commit_with(world, to, &[run], Vec::new(), true);
                }
            }
            Action::UpdateWaiting { at, order, step, is_answered } => {
                self.update_waiting(world, at, order_id(order), step, is_answered)?;
            }
            Action::Restock(at) => {
                world.left.restocks -= 1;
                self.restock(world, at)?;
            }
            Action::Stop { at, to } => {
                world.left.stops -= 1;
                self.stop(world, at, to)?;
            }
            Action::HandBack { at, journal } => self.hand_back(world, at, journal, true)?,
            Action::HandBackAndDie { at, journal } => {
                world.left.kills -= 1;
                self.hand_back(world, at, journal, false)?;
                Self::stop_process(world, at);
            }
            Action::Save(at) => world.replicas[at].saved = Some(world.replicas[at].disk.clone()),
            Action::PutBack(at) => {
                world.left.put_backs -= 1;
                let replica = Self::stop_process(world, at);
                replica.disk = replica.saved.take()?;
            }
            Action::Kill(at) => {
                world.left.kills -= 1;
                Self::stop_process(world, at);
            }
            Action::LoseWitness(at) => {
                world.left.kills -= 1;
                Self::stop_process(world, at).witness = None;
            }
            Action::LoseData(at) => {
                world.left.losses -= 1;
                Self::stop_process(world, at).disk = Arc::default();
            }
            Action::Start { at, silent } => self.start(world, at, silent)?,
            Action::Retire { at, actor } => {
                world.left.retirements -= 1;
                self.retire(world, at, actor)?;
            }
        }
        Some(())
    }

    /// Adds the steps that are possible at one replica.
    pub(super) fn possible_at(&self, world: &World, at: usize, actions: &mut Vec<Action>) {
        let (replica, left) = (&world.replicas[at], world.left);
        for (from, other) in world.replicas.iter().enumerate().filter(|(from, _)| *from != at) {
            let asks = replica.disk.held.pull_positions();
            let lacks = other.disk.held.heads.iter();
            let lacks = lacks.filter(|(actor, head)| head.seq > asks.get(actor).copied().unwrap_or(0));
            // A replica that is asking others about its identity already answers requests.
            if replica.up && (other.up || self.recall_from_files(other) == Rejoin::Ask) {
                actions.extend(lacks.map(|(actor, _)| Action::Read { from, to: at, actor: *actor }));
            }
        }
        if left.put_backs > 0 && replica.saved.is_some() {
            actions.push(Action::PutBack(at));
        }
        if !replica.up {
            actions.extend([false, true].map(|silent| Action::Start { at, silent }));
            return;
        }
        actions.extend((0..self.orders).map(|order| Action::Sell { at, order }));
        self.possible_services(world, at, actions);
        self.possible_handovers(world, at, actions);
        if left.gives > 0 {
            let to_itself = self.fault == Fault::SelfGive;
            let others = (0..self.replicas).filter(|to| *to != at || to_itself);
            actions.extend(others.map(|to| Action::Give { from: at, to }));
        }
        if left.put_backs > 0 && replica.saved.is_none() {
            actions.push(Action::Save(at));
        }
        if left.kills > 0 {
            actions.extend((0..self.orders).map(|order| Action::SellAndDie { at, order }));
            actions.extend([Action::Kill(at), Action::LoseWitness(at)]);
        }
        if left.losses > 0 {
            actions.push(Action::LoseData(at));
        }
        if left.retirements > 0 && world.replicas.iter().all(|replica| replica.up) {
            let alive = |actor: &ActorId| world.replicas.iter().any(|other| other.disk.identity == Some(*actor));
            let me = replica.disk.identity;
            let actors = world.replicas.iter().flat_map(|replica| replica.disk.held.heads.keys());
            let gone = actors.filter(|actor| Some(**actor) != me && (self.retire_the_living || !alive(actor)));
            let mut gone: Vec<_> = gone.copied().collect();
            gone.sort_unstable();
            gone.dedup();
            actions.extend(gone.into_iter().map(|actor| Action::Retire { at, actor }));
        }
    }

    /// Whether all other replicas and the orders confirm that the actor in the data of replica `at` can continue.
    fn others_confirm_identity(&self, world: &World, at: usize, actor: ActorId) -> bool {
        let held = |at: usize| {
            let mut held = world.replicas[at].disk.held.clone();
            held.handovers.retain(|_, _| self.fault != Fault::NoHandoverInSighting);
            held
        };
        let mine = held(at);
        let hash_at = |actor, seq| world.replicas[at].disk.hash_at(actor, seq);
        let others = (0..self.replicas).filter(|other| *other != at);
        let peers = others.map(|other| Some(Sighting::from_peer(actor, &mine, &held(other), hash_at)));
        let sales = world
            .confirmed
            .values()
            .flat_map(BTreeMap::keys)
            .chain(world.steps.values().flatten().map(|step| &step.at))
            .filter(|sale| sale.actor == actor);
        let orders = Sighting { seq: sales.map(|sale| sale.seq).max().unwrap_or(0), agrees: true };
        let sightings: Vec<_> = peers.chain([Some(orders)]).collect();
        judge(actor, &mine, &sightings) == Verdict::Same
    }

    /// Returns what the data and the witness file of a replica say about its identity.
    fn recall_from_files(&self, replica: &Replica) -> Rejoin {
        let Disk { identity, held, .. } = replica.disk.as_ref();
        let mut witness = replica.witness;
        if self.fault == Fault::NoWitnessOfStandIn {
            witness = witness.map(|witness| Witness { foreign_entries: 0, ..witness });
        }
        rejoin(*identity, held, witness, |actor, seq| replica.disk.hash_at(actor, seq))
    }
}

fn take_answer(world: &mut World, order: usize, actor: ActorId) -> Option<RecordedSale> {
    let matches = |sale: &RecordedSale| sale.at.actor == actor && sale.sale.order == order_id(order);
    let at = world.answers.values().find(|sale| matches(sale))?.at;
    world.answers.remove(&at)
}
