//! One simulation ("life"): a shop opens, runs with faults for a while, recovers, and must then be consistent.

use super::catalog::CatalogNode;
use super::customer::{BOOKS, shop};
use super::fate;
use super::order::OrderNode;
use super::replica::Phase;
use super::world::World;
use crate::catalog::{Catalog, Fault};
use crate::simulation::waiting::{check_rest, order_and_wait};
use domain::{ItemId, Money};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;
use stock::Fields;
use stock::command::{Command, NewBook};

pub(super) const FAULT_TIME: Duration = Duration::from_secs(15);
/// Time after the faults until all replicas must agree.
const RECOVERY_TIME: Duration = Duration::from_secs(30);
const CUSTOMERS: u64 = 4;

/// Situations that the simulations must reach. If one never occurs, its handling was not tested.
pub const WORTH_REACHING: [&str; 35] = [
    "a basket fell short of several lines",
    "a basket of several lines needed help with more than one",
    "a basket of several lines was sold",
    "a book was shown from the cache",
    "a book was sold out",
    "a catalog was silent",
    "a customer got an uncertain answer",
    "a disk was lost",
    "a full disk refused a batch",
    "a last sale was adopted",
    "a link was cut",
    "a link was cut one way",
    "a new actor after old data",
    "a retirement was refused",
    "a sale needed help",
    "a sale was sent to the holder",
    "a sale was taken back",
    "a third catalog joined",
    "a waiting order was released",
    "a waiting order was filled in place of its retired seller",
    "a witness was lost",
    "after a commit, before its answer",
    "an actor was retired",
    "an answer that was lost was given again",
    "an answer was too old for its session",
    "an older database was put back",
    "an order had two copies when its buyer was told",
    "an order replica was silent",
    "an order was rolled forward",
    "before a commit",
    "between a commit and its witness",
    "one order was told by two sales",
    "the same by asking",
    "the shop was split in two",
    "units were inherited",
];

/// The result of one simulation.
#[derive(Clone, Debug)]
pub struct Life {
    pub seed: u64,
    /// Number of steps. All checks run after each step.
    pub steps: u64,
    /// Number of confirmed orders.
    pub orders: usize,
    /// The failed checks.
    pub breaches: Vec<String>,
    /// The situations of [`WORTH_REACHING`] that occurred.
    pub reached: BTreeSet<&'static str>,
    /// The events line by line, if a trace was requested.
    pub trace: Vec<String>,
}

/// Runs the simulation of `seed` with an optional `fault`.
pub fn live(seed: u64, fault: Fault, traced: bool) -> Life {
    let world = Rc::new(World::new(seed, fault, traced));
    for (node, name) in [(0, "catalogA"), (1, "catalogB")] {
        world.catalogs.borrow_mut().push(Rc::new(CatalogNode::new(node, Catalog { name, fault })));
    }
    for (node, name) in [(10, "orderA"), (11, "orderB")] {
        world.orders.borrow_mut().push(Rc::new(OrderNode::new(node, name)));
    }
    open(&world);
    for customer in 0..CUSTOMERS {
        world.executor.spawn(World::CUSTOMERS, shop(world.clone(), customer));
    }
    if world.has_waiting_orders {
        world.executor.spawn(World::CUSTOMERS, order_and_wait(world.clone()));
    }
    world.executor.spawn(World::FATE, fate::strike(world.clone(), FAULT_TIME));
    let broken = || !world.auditor.borrow().breaches.is_empty();
    let mut steps = world.executor.run(FAULT_TIME + RECOVERY_TIME / 3, broken);
    world.executor.kill(World::CUSTOMERS);
    if !broken() {
        steps += world.executor.run(FAULT_TIME + RECOVERY_TIME, broken);
    }
    if !broken() {
        check_final_state(&world);
        check_rest(&world);
    }
    let orders = world.auditor.borrow().orders().len();
    let breaches = world.auditor.borrow().breaches.clone();
    let life = Life { seed, steps, orders, breaches, reached: world.reached(), trace: world.trace() };
    // Tasks and the world refer to each other, so the memory would never be freed.
    world.executor.clear();
    life
}

fn open(world: &Rc<World>) {
    for (node, _) in world.catalog_nodes().into_iter().chain(world.order_nodes()) {
        world.start(node);
    }
    let (first, shop) = (world.catalogs.borrow()[0].clone(), world.clone());
    world.executor.spawn(first.replica.node, async move {
        let book = |id| {
            let fields = Fields {
                title: Some(format!("Book {id}")),
                topic: Some("tests".into()),
                cost: Money::from_cents(100).ok(),
                ..Fields::default()
            };
            let units = [2, 6, 40, 6][usize::try_from(id).unwrap_or(0)];
            NewBook::counted(ItemId(id), fields, units)
        };
        let books = (0..BOOKS + u32::from(shop.has_waiting_orders)).map(book).collect();
        drop(first.replica.commit(&shop, Vec::new(), vec![Command::Shelve(books)]).await);
    });
}

/// Checks that all replicas are up and equal, that each confirmed order is everywhere exactly once, and that no refused
/// one exists.
fn check_final_state(world: &Rc<World>) {
    let catalogs = world.catalogs.borrow();
    let orders = world.orders.borrow();
    for (name, phase) in catalogs
        .iter()
        .map(|c| (c.replica.name, c.replica.phase.get()))
        .chain(orders.iter().map(|o| (o.replica.name, o.replica.phase.get())))
    {
        if phase != Phase::Up {
            return world.breach(format!("{name} is {phase:?} at the end"));
        }
    }
    let first = catalogs[0].replica.disk.borrow();
    for other in catalogs.iter().skip(1) {
        let disk = other.replica.disk.borrow();
        if disk.held.heads != first.held.heads {
            return world
                .breach(format!("{} and {} hold different journals", catalogs[0].replica.name, other.replica.name));
        }
        let books = |fold: &crate::catalog::Shop| -> Vec<_> {
            fold.books.values().map(|book| (book.state.clone(), book.accounts.clone(), book.gives.clone())).collect()
        };
        if books(&disk.fold) != books(&first.fold) || disk.fold.sales.len() != first.fold.sales.len() {
            return world.breach(format!("{} made other books of the same journals", other.replica.name));
        }
    }
    let auditor = world.auditor.borrow();
    let mut breaches = Vec::new();
    if first.fold.sales.values().flatten().any(|sale| !sale.live) {
        world.reach("a sale was taken back");
    }
    let writes = |actor| catalogs.iter().any(|catalog| catalog.replica.me() == Some(actor));
    for (id, confirmed) in auditor.orders() {
        let live = first.fold.live_sellers(*id);
        let lost = confirmed.sale.seq > first.held.head(confirmed.sale.actor).seq;
        if live.is_empty() && !lost {
            breaches.push(format!("order {id} has no live sale"));
        }
        // A second live sale may remain only if its actor is gone.
        if live.iter().skip(1).any(|actor| writes(*actor)) {
            breaches.push(format!("order {id} has {} live sales", live.len()));
        }
        for order in orders.iter() {
            let book = order.replica.disk.borrow();
            let Some(kept) = book.fold.orders.get(id) else {
                breaches.push(format!("{} does not have order {id}", order.replica.name));
                continue;
            };
            let numbers = || std::iter::once(&kept.order.number).chain(&kept.order.also);
            if kept.order.lines != confirmed.lines || !numbers().any(|number| *number == confirmed.number) {
                breaches
                    .push(format!("{} has order {id} as {:?}, told was {confirmed:?}", order.replica.name, kept.order));
            }
            if kept.sales.values().filter(|is_confirmed| **is_confirmed).count() > 1 {
                world.reach("one order was told by two sales");
            }
        }
    }
    for replica in orders.iter() {
        let book = replica.replica.disk.borrow();
        let refused = book.fold.orders.keys().filter(|id| auditor.was_refused(id));
        breaches.extend(refused.map(|id| format!("order {id} exists, although its purchase was refused")));
    }
    for pair in orders.windows(2) {
        let of = |at: usize| {
            let book = pair[at].replica.disk.borrow();
            book.fold.orders.iter().map(|(id, stored)| (*id, stored.order.clone())).collect::<Vec<_>>()
        };
        if of(0) != of(1) {
            breaches.push("the order replicas have different orders".into());
        }
    }
    drop(auditor);
    for breach in breaches {
        world.breach(breach);
    }
}
