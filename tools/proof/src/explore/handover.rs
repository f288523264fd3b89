//! The steps and properties of a catalog that stops on purpose, and hands its journal to another one.
//!
//! The stopped catalog needs no action for its exit: it may not write, and the checker may leave its journal unread for ever.

use super::action::Action;
use super::model::Model;
use super::world::{BOOK, Reached, Replica, World};
use crate::catalog::Fault;
use journal::{ActorId, Head, Held, Run};
use stateright::Property;
use std::collections::BTreeSet;
use std::sync::Arc;
use stock::command::Command;

impl Model {
    pub(super) fn possible_handovers(&self, world: &World, at: usize, actions: &mut Vec<Action>) {
        let replica = &world.replicas[at];
        let Some(me) = replica.disk.identity else { return };
        // A request to hand back may be late, so it can come at any time.
        actions.extend(replica.disk.held.journals_handed_to(me).map(|journal| Action::HandBack { at, journal }));
        if world.left.kills > 0 {
            actions
                .extend(replica.disk.held.journals_handed_to(me).map(|journal| Action::HandBackAndDie { at, journal }));
        }
        if world.left.stops > 0 {
            actions.extend((0..self.replicas).filter(|to| *to != at).map(|to| Action::Stop { at, to }));
        }
        if world.left.restocks > 0 && self.acts_for_home(world, at) {
            actions.push(Action::Restock(at));
        }
    }

    /// Whether a replica is the home of the book, or stands in for it. The home is the last replica.
    fn acts_for_home(&self, world: &World, at: usize) -> bool {
        let home = world.replicas[self.replicas - 1].disk.identity;
        home.is_some_and(|home| world.replicas[at].journals().contains(&home))
    }

    /// Passes on all journals that a replica writes. It has read from the other one before, which may be stopping too.
    pub(super) fn stop(&self, world: &mut World, at: usize, to: usize) -> Option<()> {
        let replica = &world.replicas[at];
        let to = world.replicas[to].disk.identity.filter(|to| replica.disk.held.head(*to).seq > 0)?;
        let commands: Vec<_> =
            replica.journals().into_iter().map(|journal| Command::HandOver { journal, to }).collect();
        if commands.is_empty() {
            return None;
        }
        self.commit(world, at, commands)?;
        if self.fault == Fault::NoWaitForReturn {
            Arc::make_mut(&mut world.replicas[at].disk).held.handovers.clear();
        }
        Some(())
    }

    pub(super) fn hand_back(&self, world: &mut World, at: usize, journal: ActorId, witnessed: bool) -> Option<()> {
        self.commit_with(world, at, &[], vec![Command::HandOver { journal, to: journal }], witnessed).map(drop)
    }

    /// Records a copy that a customer has returned. Each repetition is about the same copy.
    pub(super) fn restock(&self, world: &mut World, at: usize) -> Option<()> {
        let command = Command::Adjust { item: BOOK, delta: 1, reference: "return".into() };
        self.commit(world, at, vec![command])?.pop()?.adjusted().ok()?;
        world.stocked += u64::from(world.reached.insert(Reached::Restocked));
        Some(())
    }

    /// Reads a run with [`Fault::NoPrerequisites`]: the replica pretends to have all of the other journals that it doesn't write.
    pub(super) fn read_out_of_order(&self, world: &mut World, at: usize, run: Run) {
        let own = world.replicas[at].journals();
        let mut others = world.replicas[at].disk.held.heads.clone();
        others.retain(|actor, _| *actor != run.actor && !own.contains(actor));
        let pretended = others.iter().map(|(actor, head)| (*actor, Head { seq: u32::MAX.into(), ..*head }));
        Arc::make_mut(&mut world.replicas[at].disk).held.heads.extend(pretended);
        self.commit_with(world, at, &[run], Vec::new(), true);
        Arc::make_mut(&mut world.replicas[at].disk).held.heads.extend(others);
    }

    /// Settles all orders if the last commit has brought a replica a journal. It wrote the journals `before` until then.
    ///
    /// The model does this without an interruption. A real catalog can crash in between, and so has to settle at each start too.
    pub(super) fn take_up_journals(&self, world: &mut World, at: usize, before: &[ActorId]) {
        let replica = &world.replicas[at];
        if replica.journals().iter().any(|journal| !before.contains(journal)) && self.fault != Fault::NoSettling {
            let orders = replica.disk.fold.sales.keys().copied().collect();
            self.commit(world, at, vec![Command::Settle(orders)]);
        }
    }

    /// Reads all journals that may still grow. The journal of a stopped catalog comes from its stand-in.
    pub(super) fn read_all_journals(&self, world: &mut World, at: usize) -> Option<()> {
        let mut unread: BTreeSet<_> = (0..self.replicas).filter(|from| *from != at).collect();
        let mut read = BTreeSet::from([world.replicas[at].disk.identity?]);
        loop {
            let writer =
                |from: usize| Some(world.replicas[at].disk.held.writer_of(world.replicas[from].disk.identity?));
            let is_covered = |from: usize| writer(from).is_some_and(|writer| read.contains(&writer));
            let Some(from) = unread.iter().copied().find(|from| !is_covered(*from)) else { return Some(()) };
            // A stand-in is read in place of the stopped catalog.
            let writes_it = |other: &usize| world.replicas[*other].disk.identity == writer(from);
            let from = unread.iter().copied().find(writes_it)?;
            world.replicas[from].up.then(|| self.read_all(world, from, at))?;
            unread.remove(&from);
            read.extend(world.replicas[from].disk.identity);
        }
    }

    /// Lets each catalog for which the lost `actor` stood in continue as a new actor. Returns all actors that have to be retired.
    pub(super) fn replace_dependants(&self, world: &mut World, at: usize, actor: ActorId) -> Vec<ActorId> {
        let mut group = vec![actor];
        if self.fault != Fault::NoJointRetirement {
            group.extend(world.replicas[at].disk.held.journals_handed_to(actor));
        }
        for other in 0..self.replicas {
            if world.replicas[other].disk.identity.is_some_and(|identity| group[1..].contains(&identity)) {
                self.become_new(world, other);
                world.reached.insert(Reached::RetiredWithStandIn);
            }
        }
        group
    }

    pub(super) fn handover_properties(&self) -> Vec<Property<Self>> {
        let mut properties =
            vec![Property::always("no copy is stranded", |model: &Self, world: &World| model.recovers(world))];
        if self.orders > 0 {
            properties.push(Property::sometimes("a stand-in wrote for a stopped catalog", |_, world: &World| {
                let has_written = |held: &Held, journal: &ActorId| {
                    held.handovers.get(journal).is_some_and(|last| held.head(*journal).seq > last.after[journal] + 1)
                };
                let stands_in = |replica: &Replica| {
                    replica.journals().iter().skip(1).any(|journal| has_written(&replica.disk.held, journal))
                };
                world.replicas.iter().any(stands_in)
            }));
        }
        if self.budget.stops >= 2 && self.replicas == 2 {
            properties.push(Property::sometimes("two catalogs handed over to each other", |_, world: &World| {
                world.agreed().is_some() && world.replicas.iter().all(|replica| replica.journals().is_empty())
            }));
        }
        if self.budget.retirements > 0 {
            properties.push(Property::sometimes("a catalog was retired with its stand-in", |_, world: &World| {
                world.has_reached(Reached::RetiredWithStandIn)
            }));
        }
        properties
    }

    /// Whether every catalog sells again and every free copy is for sale, once all journals are handed back and an operator has
    /// retired all lost actors. Only states in which the replicas agree are judged, because every other state leads to one.
    fn recovers(&self, world: &World) -> bool {
        let Some(first) = world.agreed().filter(|_| world.answers.is_empty()) else { return true };
        if first.disk.held.handovers.is_empty() {
            return true;
        }
        let mut world = world.clone();
        for at in 0..self.replicas {
            let disk = world.replicas[at].disk.clone();
            for journal in disk.identity.into_iter().flat_map(|me| disk.held.journals_handed_to(me)) {
                self.hand_back(&mut world, at, journal, true);
            }
        }
        self.exchange(&mut world);
        // The retirement of one actor can be a condition for that of another.
        for _ in 0..2 {
            for actor in
                first.disk.held.heads.keys().filter(|actor| !world.living().contains(actor)).collect::<Vec<_>>()
            {
                let retired = (0..self.replicas).find_map(|at| {
                    let mut retired = world.clone();
                    self.retire(&mut retired, at, *actor).map(|()| retired)
                });
                world = retired.unwrap_or(world);
                self.exchange(&mut world);
            }
        }
        let (disk, living) = (&world.replicas[0].disk, world.living());
        // The operator can retire an actor only if a replica has read its first entry.
        let is_stranded = |actor: &ActorId| {
            !living.contains(actor) && disk.fold.books.get(&BOOK).is_some_and(|book| book.units_of(*actor) > 0)
        };
        world.broken.is_none()
            && world.replicas.iter().all(|replica| !replica.journals().is_empty())
            && !disk.held.heads.keys().any(is_stranded)
    }

    /// Lets all replicas read from each other, also the entries that they write in reply.
    fn exchange(&self, world: &mut World) {
        while world.agreed().is_none() && world.replicas.iter().all(|replica| replica.up) && world.broken.is_none() {
            let before = world.clone();
            for to in 0..self.replicas {
                for from in (0..self.replicas).filter(|from| *from != to) {
                    self.read_all(world, from, to);
                }
            }
            if *world == before {
                return;
            }
        }
    }
}
