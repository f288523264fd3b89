//! A simulated replica with a journal: it commits, dies, starts, pushes and catches up, as `crates/replica` does.

use super::executor::{Node, Turns};
use super::network::{Answer, Answers, Ask, Silence};
use super::world::World;
use crate::catalog::Fault;
use crate::disk::{Command, Committed, Disk, Reply, Tables};
use journal::{ActorId, Held, Reach, Rejoin, Run, Sighting, Verdict, Witness, judge, rejoin};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::pin::Pin;
use std::rc::Rc;
use std::time::Duration;

/// Maximum entries in one message. It is small so that replicas often have gaps and must catch up.
const MAX_ENTRIES_PER_MESSAGE: usize = 5;
const REQUEST_TIMEOUT: Duration = Duration::from_millis(600);
const IDENTITY_TIMEOUT: Duration = Duration::from_secs(10);
/// Interval between two comparisons with a peer.
const CATCH_UP_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between two pushes.
const PUSH_INTERVAL: Duration = Duration::from_millis(10);

/// The state of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// The process does not run.
    Down,
    /// The process is determining its identity.
    Asking,
    /// The process is ready.
    Up,
}

/// Why a batch was not written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum NotWritten {
    /// The disk is full.
    Full,
    /// The actor has ended. Contains the reason.
    Ended(String),
}

pub(super) struct Replica<M: Tables> {
    pub(super) node: Node,
    pub(super) name: &'static str,
    /// The tables of its tier.
    pub(super) machine: M,
    pub(super) disk: RefCell<Disk<M>>,
    pub(super) witness: Cell<Option<Witness>>,
    /// A saved copy of its data.
    pub(super) saved: RefCell<Option<Disk<M>>>,
    /// The state of its process.
    pub(super) phase: Cell<Phase>,
    /// Whether its disk is full.
    pub(super) full: Cell<bool>,
    /// The error of its clock in milliseconds.
    pub(super) skew_ms: Cell<i64>,
    /// How far each peer has read the journals. Lost with the process.
    reach: RefCell<Reach>,
    actors: RefCell<BTreeMap<Node, ActorId>>,
    /// The part of the data that other processes may see: everything that the witness covers.
    shown: RefCell<Held>,
    /// Locks by order: one request at a time.
    pub(super) orders: RefCell<Turns<domain::OrderId>>,
    /// Locks by book: one request at a time fetches units.
    pub(super) books: RefCell<Turns<domain::ItemId>>,
}

impl<M: Tables + 'static> Replica<M> {
    /// Returns a replica without data, whose process does not run.
    pub(super) fn new(node: Node, name: &'static str, machine: M) -> Self {
        Self {
            node,
            name,
            machine,
            disk: RefCell::default(),
            witness: Cell::default(),
            saved: RefCell::default(),
            phase: Cell::new(Phase::Down),
            full: Cell::default(),
            skew_ms: Cell::default(),
            reach: RefCell::default(),
            actors: RefCell::default(),
            shown: RefCell::default(),
            orders: RefCell::default(),
            books: RefCell::default(),
        }
    }

    /// Returns the actor as which the replica writes, if it is up.
    pub(super) fn me(&self) -> Option<ActorId> {
        if self.phase.get() == Phase::Up { self.disk.borrow().identity } else { None }
    }

    /// Returns the heads of its journals that other processes may see.
    pub(super) fn shown(&self) -> Held {
        self.shown.borrow().clone()
    }

    /// Returns the peer that writes as `actor`, if this process has heard from it.
    pub(super) fn node_by_actor(&self, actor: ActorId) -> Option<Node> {
        self.actors.borrow().iter().find(|(_, other)| **other == actor).map(|(node, _)| *node)
    }

    /// Returns the actor as which `peer` writes, if known.
    pub(super) fn actor_of(&self, peer: Node) -> Option<ActorId> {
        self.actors.borrow().get(&peer).copied()
    }

    /// Returns the last entry of `actor` that `peer` is known to have.
    pub(super) fn held_by(&self, peer: Node, actor: ActorId) -> u64 {
        self.reach.borrow().held_by(&peer.to_string(), actor)
    }

    fn now_ms(&self, world: &World) -> u64 {
        // The clock starts high enough that it stays positive when it is an hour slow.
        let now = i64::try_from(world.executor.now().as_millis()).unwrap_or(i64::MAX);
        u64::try_from(10_000_000 + now + self.skew_ms.get()).unwrap_or(0)
    }

    /// Stops the process and clears its memory.
    pub(super) fn die(&self) {
        self.phase.set(Phase::Down);
        self.reach.take();
        self.actors.take();
        self.orders.take();
        self.books.take();
    }

    /// Commits one batch. The process may die before, during or after the commit.
    ///
    /// # Errors
    /// [`NotWritten`]: nothing of the batch was written.
    pub(super) async fn commit(
        &self,
        world: &Rc<World>,
        runs: Vec<Run>,
        commands: Vec<Command<M>>,
    ) -> Result<Vec<Reply<M>>, NotWritten> {
        while self.phase.get() != Phase::Up {
            world.executor.sleep(PUSH_INTERVAL * 5).await;
        }
        self.write(world, &runs, commands).await
    }

    async fn write(
        &self,
        world: &Rc<World>,
        runs: &[Run],
        commands: Vec<Command<M>>,
    ) -> Result<Vec<Reply<M>>, NotWritten> {
        if self.full.get() {
            world.reach("a full disk refused a batch");
            return Err(NotWritten::Full);
        }
        let dies = world.dies();
        if dies == Some(Dies::Before) {
            self.crash(world, "before a commit").await;
        }
        let committed = self.disk.borrow_mut().commit(&self.machine, self.now_ms(world), runs, commands);
        let (replies, witness) = match committed {
            Ok(Committed::Done { replies, witness }) => (replies, witness),
            Ok(Committed::Ended(reason)) => {
                self.show(world);
                world.reach("an actor ended while it was alive");
                // The supervisor restarts it as a new actor.
                world.restart(self.node, Duration::from_millis(500));
                return Err(NotWritten::Ended(reason));
            }
            Err(broken) => {
                world.breach(format!("{}: {broken}", self.name));
                return Err(NotWritten::Full);
            }
        };
        if let Some(witness) = witness {
            world.wrote(
                self.name,
                &self.disk.borrow().journals[&witness.actor],
                self.shown.borrow().head(witness.actor),
            );
            if dies == Some(Dies::BetweenCommitAndWitness) {
                self.crash(world, "between a commit and its witness").await;
            }
            self.witness.set(Some(witness));
        }
        self.show(world);
        if dies == Some(Dies::After) {
            self.crash(world, "after a commit, before its answer").await;
        }
        Ok(replies)
    }

    fn show(&self, world: &World) {
        let held = self.disk.borrow().held.clone();
        world.seen(self.disk.borrow().identity, &held);
        *self.shown.borrow_mut() = held;
    }

    /// Kills this process. This call never returns, so its callers get no answer.
    async fn crash(&self, world: &Rc<World>, when: &'static str) {
        world.reach(when);
        world.say(self.name, || format!("dies {when}"));
        world.kill(self.node);
        std::future::pending::<()>().await;
    }

    /// Starts the process: determines its identity, then serves requests.
    pub(super) async fn start(self: Rc<Self>, world: Rc<World>) {
        self.phase.set(Phase::Asking);
        let (identity, held) = (self.disk.borrow().identity, self.disk.borrow().held.clone());
        let recalled = rejoin(identity, &held, self.witness.get(), |actor, seq| self.disk.borrow().hash_at(actor, seq));
        let write_witness = |replica: &Self| replica.witness.set(identity.map(|actor| held.witness(actor)));
        if recalled == Rejoin::Same && world.fault != Fault::NoWitnessAtStart {
            write_witness(&self);
        }
        self.show(&world);
        let same = match (recalled, identity) {
            (Rejoin::Same, Some(_)) => true,
            (_, Some(_)) if world.fault == Fault::NoFence => true,
            (Rejoin::Ask, Some(actor)) => self.others_confirm_identity(&world, actor).await,
            _ => false,
        };
        if same {
            if world.fault != Fault::NoWitnessAtStart {
                write_witness(&self);
            }
            world.reach(if recalled == Rejoin::Same { "the same by its witness" } else { "the same by asking" });
        } else {
            let actor = world.new_actor();
            world.say(self.name, || format!("goes on as a new actor, {actor:?}; before {identity:?}"));
            if identity.is_some() {
                world.reach("a new actor after old data");
            }
            self.disk.borrow_mut().become_actor(actor);
            // If the disk is full, the first batch that fits opens the journal.
            drop(self.write(&world, &[], Vec::new()).await);
        }
        self.phase.set(Phase::Up);
        for peer in world.peers_of(self.node) {
            world.executor.spawn(self.node, self.clone().push(world.clone(), peer));
            world.executor.spawn(self.node, self.clone().catch_up(world.clone(), peer));
        }
    }

    async fn others_confirm_identity(&self, world: &Rc<World>, actor: ActorId) -> bool {
        let began = world.executor.now();
        let peers = world.peers_of(self.node);
        let evidence = world.evidence_for(self.node);
        let mut sightings: BTreeMap<Node, Sighting> = BTreeMap::new();
        while sightings.len() < peers.len() + evidence.len() && world.executor.now() < began + IDENTITY_TIMEOUT {
            for peer in &peers {
                if let Ok(Answer::Heads(_, held)) = world.call(self.node, *peer, Ask::Heads, REQUEST_TIMEOUT).await {
                    let disk = self.disk.borrow();
                    let hash_at = |actor, seq| disk.hash_at(actor, seq);
                    sightings.insert(*peer, Sighting::from_peer(actor, &disk.held, &held, hash_at));
                }
            }
            for member in &evidence {
                if let Ok(Answer::Seen(seq)) =
                    world.call(self.node, *member, Ask::Evidence(actor), REQUEST_TIMEOUT).await
                {
                    sightings.insert(*member, Sighting { seq, agrees: true });
                }
            }
            world.executor.sleep(PUSH_INTERVAL * 25).await;
        }
        let sightings: Vec<_> = peers.iter().chain(&evidence).map(|member| sightings.get(member).copied()).collect();
        judge(actor, &self.disk.borrow().held, &sightings) == Verdict::Same
    }

    fn report(&self, peer: Node, me: Option<ActorId>, held: &Held) {
        self.reach.borrow_mut().report(&peer.to_string(), &held.heads);
        if let Some(me) = me {
            self.actors.borrow_mut().insert(peer, me);
        }
    }

    /// Reads all entries that `peer` has and this replica lacks, once.
    ///
    /// # Errors
    /// [`Silence`] if some entries could not be read.
    pub(super) async fn catch_up_with(&self, world: &Rc<World>, peer: Node) -> Result<(), Silence> {
        let Answer::Heads(me, theirs) = world.call(self.node, peer, Ask::Heads, REQUEST_TIMEOUT).await? else {
            return Err(Silence::Unknown);
        };
        self.report(peer, me, &theirs);
        loop {
            let before = self.shown();
            if !before.lacks(&theirs.heads) {
                return Ok(());
            }
            let Answer::Runs(runs) =
                world.call(self.node, peer, Ask::Pull(before.pull_positions()), REQUEST_TIMEOUT).await?
            else {
                return Err(Silence::Unknown);
            };
            if self.commit(world, runs, Vec::new()).await.is_err() || self.shown().heads == before.heads {
                return Err(Silence::Unknown);
            }
        }
    }

    async fn catch_up(self: Rc<Self>, world: Rc<World>, peer: Node) {
        loop {
            let pause =
                if self.catch_up_with(&world, peer).await.is_ok() { CATCH_UP_INTERVAL } else { CATCH_UP_INTERVAL / 5 };
            world.executor.sleep(pause).await;
        }
    }

    async fn push(self: Rc<Self>, world: Rc<World>, peer: Node) {
        loop {
            world.executor.sleep(PUSH_INTERVAL).await;
            let Some(me) = self.me() else { continue };
            let (held, mine) = (self.held_by(peer, me), self.shown());
            if held >= mine.head(me).seq || mine.has_ended(me) {
                continue;
            }
            let run = self.disk.borrow().run_after(me, held, MAX_ENTRIES_PER_MESSAGE);
            let Some(run) = run else { continue };
            match world.call(self.node, peer, Ask::Push(vec![run]), REQUEST_TIMEOUT).await {
                Ok(Answer::Heads(actor, theirs)) => self.report(peer, actor, &theirs),
                _ => world.executor.sleep(CATCH_UP_INTERVAL / 5).await,
            }
        }
    }

    /// Answers the requests that all tiers have in common; returns `None` for those of one tier.
    pub(super) async fn answer(&self, world: &Rc<World>, ask: &Ask) -> Option<Answer> {
        match ask {
            Ask::Ready => Some(Answer::Ready(
                self.phase.get() == Phase::Up && self.me().is_some_and(|me| !self.shown().has_ended(me)),
            )),
            Ask::Heads => Some(Answer::Heads(self.me(), self.shown())),
            Ask::Pull(heads) => {
                let runs = self.shown().heads.into_iter().filter_map(|(actor, head)| {
                    let held = heads.get(&actor).copied().unwrap_or(0);
                    let most = usize::try_from(head.seq.checked_sub(held)?).unwrap_or(0).min(MAX_ENTRIES_PER_MESSAGE);
                    if most == 0 { None } else { self.disk.borrow().run_after(actor, held, most) }
                });
                Some(Answer::Runs(runs.collect()))
            }
            Ask::Push(runs) => {
                drop(self.commit(world, runs.clone(), Vec::new()).await);
                Some(Answer::Heads(self.me(), self.shown()))
            }
            _ => None,
        }
    }
}

/// The requests that only one tier answers.
pub(super) trait Tier: 'static {
    type Tables: Tables + 'static;

    /// Returns its data and process.
    fn replica(&self) -> &Replica<Self::Tables>;

    /// Answers a request of its own tier.
    async fn answer_of_its_own(&self, world: &Rc<World>, ask: Ask) -> Answer;
}

impl<T: Tier> Answers for T {
    fn answer(self: Rc<Self>, world: Rc<World>, ask: Ask) -> Pin<Box<dyn Future<Output = Answer>>> {
        Box::pin(async move {
            match self.replica().answer(&world, &ask).await {
                Some(answer) => answer,
                None => self.answer_of_its_own(&world, ask).await,
            }
        })
    }
}

/// The point of a commit at which a process dies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Dies {
    /// Before anything of the batch is on disk.
    Before,
    /// After the batch is on disk, before the witness is written.
    BetweenCommitAndWitness,
    /// After the witness is written, before any reply.
    After,
}
