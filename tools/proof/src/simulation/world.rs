//! The simulated cluster: its nodes, network, random source and recorded events.

use super::auditor::Auditor;
use super::catalog::CatalogNode;
use super::executor::{Executor, Node};
use super::frontend::FrontendNode;
use super::network::{Answers, NetworkConditions};
use super::order::OrderNode;
use super::replica::{Dies, Phase};
use crate::catalog::Fault;
use journal::{ActorId, Entry, Head, Held};
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;

/// One simulated cluster.
pub(super) struct World {
    /// The clock and the tasks.
    pub(super) executor: Executor,
    /// The catalogs. A third may join.
    pub(super) catalogs: RefCell<Vec<Rc<CatalogNode>>>,
    pub(super) orders: RefCell<Vec<Rc<OrderNode>>>,
    pub(super) frontends: Vec<Rc<FrontendNode>>,
    /// Checks everything that is written and answered.
    pub(super) auditor: RefCell<Auditor>,
    /// The fault that is injected.
    pub(super) fault: Fault,
    /// True in every fifth life.
    pub(super) has_waiting_orders: bool,
    reached: RefCell<BTreeSet<&'static str>>,
    chance: RefCell<SmallRng>,
    conditions: Cell<NetworkConditions>,
    cut: RefCell<BTreeSet<(Node, Node)>>,
    /// Commits per thousand that kill their process.
    kills_per_thousand: Cell<u32>,
    actors: Cell<u128>,
    trace: Option<RefCell<Vec<String>>>,
}

impl World {
    /// The owner of the tasks that deliver messages.
    pub(super) const WIRE: Node = 100;
    /// The owner of the customers' tasks.
    pub(super) const CUSTOMERS: Node = 101;
    /// The owner of the tasks that inject faults and restart processes.
    pub(super) const FATE: Node = 102;

    /// Returns a cluster without catalogs and order replicas, with a random source from `seed`.
    pub(super) fn new(seed: u64, fault: Fault, traced: bool) -> Self {
        Self {
            executor: Executor::default(),
            catalogs: RefCell::default(),
            orders: RefCell::default(),
            frontends: FrontendNode::all(),
            auditor: RefCell::default(),
            fault,
            has_waiting_orders: seed % 5 == 4,
            reached: RefCell::default(),
            chance: RefCell::new(SmallRng::seed_from_u64(seed)),
            conditions: Cell::new(NetworkConditions { lost: 0, doubled: 0, slowest_ms: 5 }),
            cut: RefCell::default(),
            kills_per_thousand: Cell::default(),
            actors: Cell::default(),
            trace: traced.then(RefCell::default),
        }
    }

    // ---- random values

    /// Returns a random number from 0 to `below` - 1.
    pub(super) fn pick(&self, below: u64) -> u64 {
        self.chance.borrow_mut().random_range(0..below.max(1))
    }

    /// Returns true with the probability `in_a_thousand` / 1000.
    pub(super) fn chance(&self, in_a_thousand: u32) -> bool {
        in_a_thousand > 0 && self.pick(1000) < u64::from(in_a_thousand)
    }

    /// Returns a random duration in this range, in milliseconds.
    pub(super) fn pause(&self, from_ms: u64, to_ms: u64) -> Duration {
        Duration::from_millis(from_ms + self.pick(to_ms - from_ms))
    }

    /// Returns the point at which the next commit kills its process, if any.
    pub(super) fn dies(&self) -> Option<Dies> {
        let kinds = [Dies::Before, Dies::BetweenCommitAndWitness, Dies::After];
        let which = usize::try_from(self.pick(3)).unwrap_or(0);
        self.chance(self.kills_per_thousand.get()).then_some(kinds[which])
    }

    /// Returns an id for a new actor. Its sort position among the others is random.
    pub(super) fn new_actor(&self) -> ActorId {
        let number = self.actors.get() + 1;
        self.actors.set(number);
        ActorId::from_bits((u128::from(self.pick(1 << 32)) << 96) | number)
    }

    // ---- the network

    /// Returns the state of the network.
    pub(super) fn conditions(&self) -> NetworkConditions {
        self.conditions.get()
    }

    /// Returns a random delay of a message.
    pub(super) fn travel(&self) -> Duration {
        Duration::from_micros(100 + self.pick(1000 * self.conditions().slowest_ms))
    }

    /// Sets the state of the network and how many commits per thousand kill their process.
    pub(super) fn turn(&self, conditions: NetworkConditions, kills_per_thousand: u32) {
        self.conditions.set(conditions);
        self.kills_per_thousand.set(kills_per_thousand);
    }

    /// Whether messages from `from` to `to` are lost.
    pub(super) fn is_cut(&self, from: Node, to: Node) -> bool {
        self.cut.borrow().contains(&(from, to))
    }

    /// Cuts the link in one direction or both.
    pub(super) fn cut(&self, from: Node, to: Node, both: bool) {
        let mut cut = self.cut.borrow_mut();
        cut.insert((from, to));
        if both {
            cut.insert((to, from));
        }
    }

    /// Restores all links.
    pub(super) fn heal(&self) {
        self.cut.borrow_mut().clear();
    }

    // ---- nodes

    /// Returns the node's process, if it runs.
    pub(super) fn listens(&self, node: Node) -> Option<Rc<dyn Answers>> {
        if let Some(catalog) = self.catalogs.borrow().iter().find(|catalog| catalog.replica.node == node) {
            return (catalog.replica.phase.get() != Phase::Down).then(|| catalog.clone() as Rc<dyn Answers>);
        }
        if let Some(order) = self.orders.borrow().iter().find(|order| order.replica.node == node) {
            return (order.replica.phase.get() != Phase::Down).then(|| order.clone() as Rc<dyn Answers>);
        }
        None
    }

    /// Returns the catalogs' nodes and names.
    pub(super) fn catalog_nodes(&self) -> Vec<(Node, &'static str)> {
        self.catalogs.borrow().iter().map(|catalog| (catalog.replica.node, catalog.replica.name)).collect()
    }

    /// Returns the order replicas' nodes and names.
    pub(super) fn order_nodes(&self) -> Vec<(Node, &'static str)> {
        self.orders.borrow().iter().map(|order| (order.replica.node, order.replica.name)).collect()
    }

    /// Returns the other replicas of a node's tier.
    pub(super) fn peers_of(&self, node: Node) -> Vec<Node> {
        let (catalogs, orders) = (self.catalog_nodes(), self.order_nodes());
        let tier = if catalogs.iter().any(|(other, _)| *other == node) { catalogs } else { orders };
        tier.into_iter().map(|(other, _)| other).filter(|other| *other != node).collect()
    }

    /// Returns the nodes of another tier that have seen entries of this node.
    pub(super) fn evidence_for(&self, node: Node) -> Vec<Node> {
        let is_catalog = self.catalog_nodes().iter().any(|(other, _)| *other == node);
        if is_catalog { self.order_nodes().into_iter().map(|(order, _)| order).collect() } else { Vec::new() }
    }

    /// Kills a node's process.
    pub(super) fn kill(&self, node: Node) {
        for catalog in self.catalogs.borrow().iter().filter(|catalog| catalog.replica.node == node) {
            catalog.replica.die();
        }
        for order in self.orders.borrow().iter().filter(|order| order.replica.node == node) {
            order.replica.die();
        }
        self.executor.kill(node);
    }

    /// Kills a node's process and starts it again after the time `after`.
    pub(super) fn restart(self: &Rc<Self>, node: Node, after: Duration) {
        let world = self.clone();
        self.executor.spawn(Self::FATE, async move {
            world.kill(node);
            world.executor.sleep(after).await;
            world.start(node);
        });
    }

    /// Starts a node's process if it does not run.
    pub(super) fn start(self: &Rc<Self>, node: Node) {
        let catalog = self.catalogs.borrow().iter().find(|catalog| catalog.replica.node == node).cloned();
        if let Some(catalog) = catalog.filter(|catalog| catalog.replica.phase.get() == Phase::Down) {
            self.executor.spawn(node, catalog.run(self.clone()));
        }
        let order = self.orders.borrow().iter().find(|order| order.replica.node == node).cloned();
        if let Some(order) = order.filter(|order| order.replica.phase.get() == Phase::Down) {
            self.executor.spawn(node, order.run(self.clone()));
        }
    }

    // ---- records

    /// Records which entries of other actors the replica that writes as `me` has seen.
    pub(super) fn seen(&self, me: Option<ActorId>, held: &Held) {
        let mut auditor = self.auditor.borrow_mut();
        let others = held.heads.iter().filter(|(actor, _)| Some(**actor) != me);
        others.for_each(|(actor, head)| auditor.seen(*actor, head.seq));
    }

    /// Records that a replica has written the entries after `shown` to its own journal.
    pub(super) fn wrote(&self, name: &'static str, journal: &[Entry], shown: Head) {
        if name.starts_with("catalog") {
            self.auditor.borrow_mut().wrote(journal);
        }
        if self.trace.is_some() {
            for entry in journal.iter().filter(|entry| entry.head.seq > shown.seq) {
                self.say(name, || format!("writes {} {:?} {}", entry.head.seq, entry.actor, entry.body.text()));
            }
        }
    }

    /// Handles the retirement of an actor: its saved data can't be restored, and the catalogs' own entries count as seen.
    pub(super) fn given_up(&self, actor: ActorId) {
        for catalog in self.catalogs.borrow().iter() {
            let mut saved = catalog.replica.saved.borrow_mut();
            if saved.as_ref().is_some_and(|saved| saved.identity == Some(actor)) {
                *saved = None;
            }
            if let Some(me) = catalog.replica.me() {
                self.auditor.borrow_mut().seen(me, catalog.replica.shown().head(me).seq);
            }
        }
    }

    /// Records that a situation occurred.
    pub(super) fn reach(&self, what: &'static str) {
        self.reached.borrow_mut().insert(what);
    }

    /// Returns the situations that occurred.
    pub(super) fn reached(&self) -> BTreeSet<&'static str> {
        self.reached.borrow().clone()
    }

    /// Records a failed check.
    pub(super) fn breach(&self, what: String) {
        self.say("AUDITOR", || what.clone());
        self.auditor.borrow_mut().breach(what);
    }

    /// Adds a line to the trace, if one is kept.
    pub(super) fn say(&self, who: &str, what: impl FnOnce() -> String) {
        if let Some(trace) = &self.trace {
            let now = self.executor.now().as_secs_f64();
            trace.borrow_mut().push(format!("{now:9.4} {who:<9} {}", what()));
        }
    }

    /// Returns the trace so far.
    pub(super) fn trace(&self) -> Vec<String> {
        self.trace.as_ref().map_or_default(|trace| trace.borrow().clone())
    }
}
