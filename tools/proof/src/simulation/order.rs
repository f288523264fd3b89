//! A simulated order replica. The product makes the decisions; this module does the waiting, as `order/src/coordinator.rs`
//! does.

use super::executor::Node;
use super::network::{Answer, Ask, Silence};
use super::replica::{NotWritten, Replica, Tier};
use super::world::World;
use crate::catalog::Fault;
use crate::disk::Tables;
use domain::OrderId;
use domain::order::{OrderState, Outcome, Purchase, Receipt};
use domain::sale::{CommittedSale, RecordedSale, Refused, SaleRef};
use journal::{ActorId, Arrived};
use order_rules::comparison::{Comparison, is_complete, missing};
use order_rules::evidence::lost_sale;
use order_rules::selling::{Selling, SellingStep};
use order_rules::{
    Batch, Command, Op, Pace, PurchaseRequests, PurchaseStep, Rows, StoredOrder, Unanswered, purchase_step,
};
use placement::home;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::rc::Rc;
use std::time::Duration;

const FAST_TIMEOUT: Duration = Duration::from_secs(1);
const PATIENT_TIMEOUT: Duration = Duration::from_millis(2200);
const REPLICATION_TIMEOUT: Duration = Duration::from_millis(250);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

/// The tables of an order replica.
pub(super) struct Orders {
    pub(super) name: &'static str,
}

/// The state computed from the order journals.
#[derive(Clone, Default)]
pub(super) struct Book {
    pub(super) orders: BTreeMap<OrderId, StoredOrder>,
    /// All sales that the replica knows.
    pub(super) sales: BTreeSet<SaleRef>,
}

impl Rows for &Book {
    type Error = Infallible;

    /// Simulated orders have no documents.
    fn last_serial(&self, _series: &str) -> Result<u64, Self::Error> {
        Ok(0)
    }
    fn orders(&self, orders: &BTreeSet<OrderId>) -> Result<Vec<StoredOrder>, Infallible> {
        Ok(orders.iter().filter_map(|order| self.orders.get(order)).cloned().collect())
    }
}

impl Tables for Orders {
    type Machine = Batch;
    type Fold = Book;

    fn load(&self, book: &Book, _: ActorId, _: u64, commands: &[Command], arrived: &[Arrived<Op>]) -> Batch {
        Batch::load(&book, commands, arrived).unwrap_or_else(|never| match never {})
    }

    fn save(&self, book: &mut Book, _: ActorId, batch: &Batch) -> Result<(), String> {
        let ledger = batch.ledger();
        for id in &ledger.changed {
            book.orders.insert(*id, ledger.orders[id].clone());
        }
        book.sales.extend(ledger.heard.iter().map(|(at, _)| at));
        Ok(())
    }

    fn opening(&self) -> Op {
        Op::Open { replica: self.name.to_owned() }
    }
}

/// One order replica.
pub(super) struct OrderNode {
    /// Its data and process.
    pub(super) replica: Rc<Replica<Orders>>,
    /// Requests to catalogs that have no answer. Lost with the process.
    unanswered: RefCell<Rc<Unanswered<Node>>>,
}

impl OrderNode {
    /// Returns an order replica without data.
    pub(super) fn new(node: Node, name: &'static str) -> Self {
        Self { replica: Rc::new(Replica::new(node, name, Orders { name })), unanswered: RefCell::default() }
    }

    /// Runs the process until it dies.
    pub(super) async fn run(self: Rc<Self>, world: Rc<World>) {
        self.unanswered.take();
        self.replica.clone().start(world.clone()).await;
        if world.has_waiting_orders {
            world.executor.spawn(self.replica.node, self.clone().fill_waiting_orders(world.clone()));
        }
        let mut comparison = Comparison::from(BTreeMap::new());
        loop {
            world.executor.sleep(Duration::from_secs(1)).await;
            for (catalog, _) in world.catalog_nodes() {
                if world.fault != Fault::TellBeforeKeeping {
                    self.roll_forward(&world, catalog, &mut comparison).await;
                }
            }
        }
    }

    async fn roll_forward(&self, world: &Rc<World>, catalog: Node, comparison: &mut Comparison<Node>) -> Option<()> {
        let heads = world.call(self.replica.node, catalog, Ask::Heads, REQUEST_TIMEOUT).await;
        let Ok(Answer::Heads(_, held)) = heads else { return None };
        for (actor, head) in held.heads {
            let listed = comparison.due(&catalog, actor);
            if let Some(last) = listed.last() {
                let seen = self
                    .replica
                    .disk
                    .borrow()
                    .fold
                    .sales
                    .iter()
                    .filter(|at| at.actor == actor)
                    .map(|at| at.seq)
                    .collect();
                let missing = missing(&listed, &seen);
                if !missing.is_empty() {
                    let result =
                        world.call(self.replica.node, catalog, Ask::SalesOf(missing.clone()), REQUEST_TIMEOUT).await;
                    let Ok(Answer::Sales(sales)) = result else { return None };
                    let complete = is_complete(&missing, &sales);
                    for placed in sales {
                        world.reach("an order was rolled forward");
                        self.store_sale(world, placed, false).await.ok()?;
                    }
                    if !complete {
                        return None;
                    }
                }
                comparison.done(actor, last.seq);
            }
            if let Some(after) = comparison.list_after(actor, head.seq) {
                let result =
                    world.call(self.replica.node, catalog, Ask::SalesAfter(actor, after), REQUEST_TIMEOUT).await;
                let Ok(Answer::Listed(listed)) = result else { return None };
                comparison.list(&catalog, actor, listed);
            }
        }
        Some(())
    }

    pub(super) async fn store_sale(
        &self,
        world: &Rc<World>,
        placed: RecordedSale,
        confirmed: bool,
    ) -> Result<StoredOrder, Refused> {
        let entries: Vec<SaleRef> = placed.advances.iter().map(|step| step.at).chain([placed.at]).collect();
        let stored = self.replica.commit(world, Vec::new(), vec![Command::Place { recorded: placed, confirmed }]).await;
        let unsure = |error: NotWritten| Refused::Unsure { reason: format!("{error:?}") };
        let stored = stored.map_err(unsure)?.pop().flatten().expect("the writer answers a Place with the order");
        for at in entries {
            world.auditor.borrow_mut().seen(at.actor, at.seq);
        }
        Ok(stored)
    }

    async fn buy(&self, world: &Rc<World>, purchase: Purchase, pace: Pace) -> Outcome {
        let orders = self.replica.orders.borrow().clone();
        if pace == Pace::Quick && orders.is_taken(purchase.order) {
            return Err(Refused::NeedsPatience { item: purchase.basket.first(), unsure: false });
        }
        let _order = orders.take(purchase.order).await;
        let stored = self.replica.disk.borrow().fold.orders.get(&purchase.order).cloned();
        let basket = purchase.basket.clone();
        match purchase_step(purchase, stored) {
            PurchaseStep::Refuse(refused) => Err(refused),
            PurchaseStep::Show(stored) => Ok(self.receipt(world, *stored, Vec::new()).await),
            PurchaseStep::Confirm(placed) => {
                let stored = self.store_sale(world, *placed, true).await?;
                Ok(self.receipt(world, stored.for_basket(&basket)?, Vec::new()).await)
            }
            PurchaseStep::Sell(purchase) => {
                let CommittedSale { sale, at, items } = self.sell(world, &purchase, pace).await?;
                let placed = RecordedSale::new(sale, at);
                if world.fault == Fault::TellBeforeKeeping {
                    let order = order_rules::ledger::order(placed, true);
                    return Ok(Receipt { order, copies: 1, state: OrderState::Confirmed, items });
                }
                let stored = self.store_sale(world, placed, true).await.inspect_err(|_| {
                    let catalogs = world.catalog_nodes().into_iter().map(|(node, _)| node);
                    self.unanswered.borrow().not_stored(purchase.order, catalogs, world.executor.now());
                })?;
                Ok(self.receipt(world, stored.for_basket(&basket)?, items).await)
            }
        }
    }

    async fn sell(&self, world: &Rc<World>, purchase: &Purchase, pace: Pace) -> Result<CommittedSale, Refused> {
        let unanswered = self.unanswered.borrow().clone();
        let mut requests = unanswered.begin(purchase.order, world.executor.now());
        if purchase.repeated && !requests.has_unanswered() {
            requests.may_have_asked(world.catalog_nodes().into_iter().map(|(node, _)| node));
        }
        let mut sold = self.sell_anywhere(world, purchase, pace, &mut requests).await;
        while matches!(sold, Err(Refused::Short { .. })) {
            let ranked = self.ranked(world, purchase, &requests).await;
            let Some(catalog) = ranked.into_iter().find(|catalog| requests.is_silent(catalog)) else { break };
            match self.ask(world, catalog, purchase, pace, &mut requests).await {
                Ok(answer @ (Ok(_) | Err(Refused::Short { .. } | Refused::NeedsPatience { .. }))) => sold = answer,
                _ => break,
            }
        }
        sold.map_err(|refused| requests.outcome_of(refused))
    }

    async fn sell_anywhere(
        &self,
        world: &Rc<World>,
        purchase: &Purchase,
        pace: Pace,
        requests: &mut PurchaseRequests<'_, Node>,
    ) -> Result<CommittedSale, Refused> {
        let began = world.executor.now();
        let (mut selling, mut step) = Selling::begin(pace, self.ranked(world, purchase, requests).await);
        loop {
            let elapsed = || world.executor.since(began);
            step = match step {
                SellingStep::Ask(catalog) => match self.ask(world, catalog, purchase, pace, requests).await {
                    Ok(answer) => selling.answered(answer, elapsed()),
                    Err(silence) => selling.unanswered(silence.is_certain(), format!("{silence:?}"), elapsed()),
                },
                SellingStep::Wait(wait) => {
                    world.executor.sleep(wait.most.min(Duration::from_millis(300)) + wait.pause).await;
                    let ranked = self.ranked(world, purchase, requests).await;
                    selling.waited(!ranked.is_empty(), ranked, elapsed())
                }
                SellingStep::Done(sold) => return sold,
            };
        }
    }

    async fn ask(
        &self,
        world: &Rc<World>,
        catalog: Node,
        purchase: &Purchase,
        pace: Pace,
        requests: &mut PurchaseRequests<'_, Node>,
    ) -> Result<Result<CommittedSale, Refused>, Silence> {
        let (ask, patience) = match pace {
            Pace::Quick => (Ask::Purchase(purchase.clone()), FAST_TIMEOUT),
            Pace::Patient => (Ask::SellPatiently(purchase.clone()), PATIENT_TIMEOUT),
        };
        requests.record_request(catalog);
        let answer = match world.call(self.replica.node, catalog, ask, patience).await {
            Ok(Answer::CommittedSale(answer)) => Ok(*answer),
            Ok(_) => Err(Silence::Unknown),
            Err(silence) => Err(silence),
        };
        match &answer {
            Ok(answer) => requests.answered(answer),
            Err(silence) => {
                world.reach("a catalog was silent");
                requests.unanswered(silence.is_certain());
            }
        }
        answer
    }

    /// Returns the catalogs that answer a probe, the home of the basket first.
    async fn ranked(&self, world: &Rc<World>, purchase: &Purchase, requests: &PurchaseRequests<'_, Node>) -> Vec<Node> {
        let mut ready = Vec::new();
        for (node, name) in world.catalog_nodes() {
            let probe = world.call(self.replica.node, node, Ask::Ready, Duration::from_millis(50)).await;
            if matches!(probe, Ok(Answer::Ready(true))) {
                ready.push((node, name));
            }
        }
        home::rank(&purchase.basket.first().key(), &mut ready, |(_, name)| *name);
        requests.put_first(&mut ready, |(node, _)| node);
        ready.into_iter().map(|(node, _)| node).collect()
    }

    async fn receipt(&self, world: &Rc<World>, stored: StoredOrder, items: Vec<domain::ItemState>) -> Receipt {
        let peers = world.peers_of(self.replica.node);
        let has = |peer: &Node| {
            stored.placed.iter().any(|(actor, seq)| {
                self.replica.actor_of(*peer) == Some(*actor) || self.replica.held_by(*peer, *actor) >= *seq
            })
        };
        let end = world.executor.now() + REPLICATION_TIMEOUT;
        while !peers.iter().all(has) && world.executor.now() < end {
            world.executor.sleep(Duration::from_millis(10)).await;
        }
        let copies = 1 + peers.iter().filter(|peer| has(peer)).count();
        let state = if copies == 1 + peers.len() { OrderState::Settled } else { OrderState::Confirmed };
        Receipt { order: stored.order, copies, state, items }
    }

    /// Waits until every purchase that is now in progress has been stored or given up.
    async fn wait_until_settled(&self, world: &Rc<World>) {
        if world.fault == Fault::NoBarrier {
            return;
        }
        let orders = self.replica.orders.borrow().clone();
        for order in orders.taken() {
            drop(orders.take(order).await);
        }
    }
}

impl Tier for OrderNode {
    type Tables = Orders;

    fn replica(&self) -> &Replica<Orders> {
        &self.replica
    }

    async fn answer_of_its_own(&self, world: &Rc<World>, ask: Ask) -> Answer {
        match ask {
            Ask::Buy(purchase) => Answer::Bought(Box::new(self.buy(world, purchase, Pace::Quick).await)),
            Ask::BuyPatiently(purchase) => Answer::Bought(Box::new(self.buy(world, purchase, Pace::Patient).await)),
            Ask::Evidence(actor) => {
                self.wait_until_settled(world).await;
                let disk = self.replica.disk.borrow();
                let seen = disk.fold.sales.iter().filter(|at| at.actor == actor).map(|at| at.seq);
                Answer::Seen(seen.max().unwrap_or(0))
            }
            Ask::SalesBeyond(heads, living) => {
                self.wait_until_settled(world).await;
                let disk = self.replica.disk.borrow();
                let orders = disk.fold.orders.values();
                let held = |at: &SaleRef| heads.get(&at.actor).copied().unwrap_or(0) >= at.seq;
                let late = |at: &&SaleRef| !living.contains(&at.actor) && !held(at) && world.fault != Fault::NoEvidence;
                let sales = orders.flat_map(|stored| {
                    let steps = stored.order.advances.iter().map(|step| &step.at).filter(late);
                    let writers: BTreeSet<ActorId> =
                        stored.sales.keys().find(late).into_iter().chain(steps).map(|at| at.actor).collect();
                    writers
                        .into_iter()
                        .filter_map(|actor| lost_sale(stored, actor, heads.get(&actor).copied().unwrap_or(0)))
                });
                Answer::Sales(sales.collect())
            }
            _ => Answer::No,
        }
    }
}
