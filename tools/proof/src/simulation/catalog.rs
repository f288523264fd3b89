//! A simulated catalog. The product makes the decisions; this module does the waiting, as `catalog/src/seller.rs` does.

use super::executor::Node;
use super::network::{Answer, Ask, Silence};
use super::replica::{NotWritten, Replica, Tier};
use super::world::World;
use crate::catalog::Catalog;
use crate::disk::Committed;
use domain::sale::{CommittedSale, ListedSale, Purchase, RecordedSale, Refused};
use domain::{ItemId, OrderId};
use journal::ActorId;
use placement::home;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;
use stock::command::{Command, NotSold, Reply, TransferAnswer};
use stock::peer_sales::{ForwardOutcome, PeerSaleStep, SaleWithPeers};
use stock::{TransferMode, TransferRequest};

const REQUEST_TIMEOUT: Duration = Duration::from_millis(600);

pub(super) struct CatalogNode {
    /// Its data and process.
    pub(super) replica: Rc<Replica<Catalog>>,
}

impl CatalogNode {
    /// Returns a catalog without data.
    pub(super) fn new(node: Node, machine: Catalog) -> Self {
        Self { replica: Rc::new(Replica::new(node, machine.name, machine)) }
    }

    /// Runs the process until it dies.
    pub(super) async fn run(self: Rc<Self>, world: Rc<World>) {
        self.replica.clone().start(world.clone()).await;
        loop {
            world.executor.sleep(Duration::from_millis(500)).await;
            self.balance_units(&world).await;
        }
    }

    pub(super) async fn decide(&self, world: &Rc<World>, command: Command) -> Result<Reply, NotWritten> {
        Ok(self.replica.commit(world, Vec::new(), vec![command]).await?.pop().expect("one reply for each command"))
    }

    async fn ask_writer(&self, world: &Rc<World>, purchase: Purchase) -> Result<CommittedSale, NotSold> {
        match self.decide(world, Command::Sell(purchase)).await {
            Ok(reply) => reply.sold(),
            Err(NotWritten::Full) => Err(NotSold::Refused(Refused::NotNow { status: 507, reason: "full".into() })),
            Err(NotWritten::Ended(reason)) => Err(NotSold::Refused(Refused::NotNow { status: 503, reason })),
        }
    }

    async fn sell(&self, world: &Rc<World>, purchase: Purchase) -> Result<CommittedSale, Refused> {
        let item = purchase.basket.first();
        if self.replica.orders.borrow().is_taken(purchase.order) {
            return Err(Refused::NeedsPatience { item, unsure: false });
        }
        match self.ask_writer(world, purchase).await {
            Ok(reserved) => Ok(reserved),
            Err(NotSold::Refused(refused)) => Err(refused),
            Err(NotSold::NeedsUnits(_)) => Err(Refused::NeedsPatience { item, unsure: false }),
        }
    }

    async fn sell_patiently(&self, world: &Rc<World>, purchase: Purchase) -> Result<CommittedSale, Refused> {
        let (orders, books) = (self.replica.orders.borrow().clone(), self.replica.books.borrow().clone());
        let _order = orders.take(purchase.order).await;
        match self.ask_writer(world, purchase.clone()).await {
            Ok(reserved) => return Ok(reserved),
            Err(NotSold::Refused(refused)) => return Err(refused),
            Err(NotSold::NeedsUnits(lacks)) => {
                world.reach("a sale needed help");
                if lacks.len() > 1 {
                    world.reach("a basket of several lines needed help with more than one");
                }
            }
        }
        let _book = books.take(purchase.basket.first()).await;
        let began = world.executor.now();
        let (mut peer_sale, mut step) = (SaleWithPeers::new(purchase), PeerSaleStep::Decide);
        loop {
            step = match step {
                PeerSaleStep::Decide => {
                    let decided = self.ask_writer(world, peer_sale.purchase().clone()).await;
                    peer_sale.decided(decided, world.executor.since(began))
                }
                PeerSaleStep::Ask { from, requests } => {
                    let answers = match self.replica.me() {
                        Some(me) => self.transfer(world, from, requests.iter().map(|ask| ask.by(me)).collect()).await,
                        None => Some(vec![TransferAnswer::Few; requests.len()]),
                    };
                    peer_sale.answered(from, &answers.unwrap_or_default())
                }
                PeerSaleStep::Send(holder) => {
                    let (sent, seen) = self.send(world, peer_sale.purchase().clone(), holder).await;
                    peer_sale.sent(holder, sent, seen)
                }
                PeerSaleStep::Done(sold) => return sold.map(|reserved| *reserved),
                PeerSaleStep::Away { item, holder } => {
                    world.reach("units were held by an unreachable catalog");
                    return Err(Refused::HeldElsewhere { item, holder: self.name_of(world, holder) });
                }
            };
        }
    }

    fn name_of(&self, world: &World, actor: ActorId) -> String {
        let node = self.replica.node_by_actor(actor);
        let name = world.catalog_nodes().into_iter().find(|(other, _)| Some(*other) == node);
        name.map_or_else(|| format!("actor {actor}"), |(_, name)| name.to_owned())
    }

    pub(super) async fn transfer(
        &self,
        world: &Rc<World>,
        from: ActorId,
        requests: Vec<TransferRequest>,
    ) -> Option<Vec<TransferAnswer>> {
        let giver = self.replica.node_by_actor(from)?;
        let response = world.call(self.replica.node, giver, Ask::Transfer(requests), REQUEST_TIMEOUT).await;
        let Ok(Answer::Transferred(answers)) = response else { return None };
        if answers != [TransferAnswer::SendTheSale] {
            self.replica.catch_up_with(world, giver).await.ok()?;
        }
        Some(answers)
    }

    /// Decides on requests for units, each in a commit of its own, so that a crash can come between two.
    async fn give(&self, world: &Rc<World>, requests: Vec<TransferRequest>) -> Answer {
        let mut answers = Vec::new();
        for request in requests {
            let Ok(reply) = self.decide(world, Command::Give(request)).await else { return Answer::No };
            answers.push(reply.given());
        }
        Answer::Transferred(answers)
    }

    async fn send(&self, world: &Rc<World>, purchase: Purchase, holder: ActorId) -> (ForwardOutcome, bool) {
        let Some(member) = self.replica.node_by_actor(holder) else { return (ForwardOutcome::Unsent, false) };
        world.reach("a sale was sent to the holder");
        let sent = world.call(self.replica.node, member, Ask::Purchase(purchase), REQUEST_TIMEOUT).await;
        let seen = self.replica.catch_up_with(world, member).await.is_ok();
        let sent = match sent {
            Ok(Answer::CommittedSale(answer)) => ForwardOutcome::Answered(answer.map(Box::new)),
            Err(Silence::Unreachable) => ForwardOutcome::Unsent,
            Ok(_) | Err(Silence::Unknown) => ForwardOutcome::Silent("the holder did not answer".into()),
        };
        (sent, seen)
    }

    async fn balance_units(&self, world: &Rc<World>) {
        let Some(me) = self.replica.me() else { return };
        let books: Vec<_> = self.replica.disk.borrow().fold.books.values().cloned().collect();
        for book in books.iter().filter(|book| book.exists()) {
            let members = world.catalog_nodes();
            let home = home::home(&book.state.id.key(), members.iter().map(|(_, name)| *name));
            let peer_actor = |(node, name): &(Node, &'static str)| {
                let actor = if *node == self.replica.node { Some(me) } else { self.replica.actor_of(*node) };
                Some((actor?, Some(*name) == home))
            };
            let givers: Vec<_> = members.iter().filter_map(peer_actor).collect();
            if let Some(share) = stock::share_request(&book.accounts, me, &givers) {
                let at_least = book.given(share.from, me) + share.units;
                let mode = TransferMode::Balance { keep: share.keep };
                let request = TransferRequest { item: book.state.id, to: me, at_least, mode };
                if self.transfer(world, share.from, vec![request]).await == Some(vec![TransferAnswer::Given]) {
                    world.reach("units were spread in the background");
                }
            }
        }
    }

    /// Adds or removes units at this replica.
    pub(super) async fn adjust(&self, world: &Rc<World>, item: ItemId, delta: i64, reference: String) {
        drop(self.decide(world, Command::Adjust { item, delta, reference }).await);
    }

    /// Retires an actor on the operator's request. All replicas must answer first.
    ///
    /// # Errors
    /// The reason why nothing was retired.
    pub(super) async fn retire(&self, world: &Rc<World>, actor: ActorId) -> Result<(), &'static str> {
        for peer in world.peers_of(self.replica.node) {
            self.replica.catch_up_with(world, peer).await.map_err(|_| "a catalog does not answer")?;
        }
        let held = self.replica.shown();
        let end = held.head(actor);
        let heads: BTreeMap<_, _> = held.heads.iter().map(|(actor, head)| (*actor, head.seq)).collect();
        let peers = world.peers_of(self.replica.node);
        let living: BTreeSet<_> =
            peers.iter().map(|peer| self.replica.actor_of(*peer)).chain([self.replica.me()]).flatten().collect();
        if living.len() <= peers.len() || living.contains(&actor) {
            return Err("a catalog does not report its actor, or still uses the one to be retired");
        }
        let mut last = Vec::new();
        for (order, _) in world.order_nodes() {
            let ask = Ask::SalesBeyond(heads.clone(), living.clone());
            match world.call(self.replica.node, order, ask, REQUEST_TIMEOUT * 5).await {
                Ok(Answer::Sales(sales)) => last.extend(sales),
                _ => return Err("an order replica does not answer"),
            }
        }
        let failed = |_: NotWritten| "not written";
        let items = self.replica.disk.borrow().fold.books.keys().copied().collect();
        let retire = Command::Retire { actor, end };
        let adopt = Command::Adopt { from: vec![actor], sales: last.clone(), lost_deliveries: BTreeSet::new() };
        let inherit = Command::Inherit { from: actor, items };
        // Tries all commands on a copy before it writes anything.
        let mut copy = self.replica.disk.borrow().clone();
        let all = vec![retire.clone(), adopt.clone(), inherit.clone()];
        let conserved = match copy.commit(&self.replica.machine, 0, &[], all) {
            Ok(Committed::Done { replies, .. }) => replies.into_iter().all(|reply| reply.taken_over().is_ok()),
            _ => false,
        };
        // Another lost actor may have units of this one by an entry that no replica has.
        let is_overdrawn = |(of, account): (&ActorId, &stock::Account)| !living.contains(of) && account.rights() < 0;
        let exchanged = |book: &stock::Book| book.units_of(actor) > 0 && book.accounts.iter().any(is_overdrawn);
        if !conserved || self.replica.disk.borrow().fold.books.values().any(exchanged) {
            world.reach("a retirement was refused");
            return Err("some entries or transfers of the actor are unknown");
        }
        let disks: Vec<_> = world.catalogs.borrow().iter().map(|one| one.replica.disk.borrow().held.clone()).collect();
        world.auditor.borrow_mut().forget_lost_write_offs(&disks);
        for placed in &last {
            world.auditor.borrow_mut().adopting(placed.at.actor, placed.sale.order, &held);
        }
        if !held.retired.contains_key(&actor) {
            self.decide(world, retire).await.map_err(failed)?;
        }
        let adopted = self.decide(world, adopt).await.map_err(failed)?.taken_over().map_err(|_| "not conserved")?;
        world.say(self.replica.name, || format!("retires {actor:?} at {}, adopts {adopted} sales", end.seq));
        world.given_up(actor);
        if adopted > 0 {
            world.reach("a last sale was adopted");
        }
        let inherited = self.decide(world, inherit).await.map_err(failed)?;
        match inherited.taken_over() {
            Ok(0) => (),
            Ok(_) => world.reach("units were inherited"),
            Err(error) => world.breach(error.to_string()),
        }
        Ok(())
    }

    fn sales(&self, orders: &[OrderId]) -> Vec<RecordedSale> {
        let (disk, shown) = (self.replica.disk.borrow(), self.replica.shown());
        let stored = orders.iter().filter_map(|order| disk.fold.sales.get(order)).flatten();
        let stored = stored.filter(|sale| sale.at.seq <= shown.head(sale.at.actor).seq);
        let steps = |order| {
            disk.fold
                .advances
                .get(&order)
                .into_iter()
                .flatten()
                .filter(|step| step.at.seq <= shown.head(step.at.actor).seq)
                .copied()
                .collect()
        };
        stored
            .map(|sale| RecordedSale { sale: sale.sale.clone(), at: sale.at, advances: steps(sale.sale.order) })
            .collect()
    }
}

impl Tier for CatalogNode {
    type Tables = Catalog;

    fn replica(&self) -> &Replica<Catalog> {
        &self.replica
    }

    async fn answer_of_its_own(&self, world: &Rc<World>, ask: Ask) -> Answer {
        match ask {
            Ask::Purchase(purchase) => Answer::CommittedSale(Box::new(self.sell(world, purchase).await)),
            Ask::SellPatiently(purchase) => Answer::CommittedSale(Box::new(self.sell_patiently(world, purchase).await)),
            Ask::Transfer(requests) => self.give(world, requests).await,
            Ask::SalesAfter(actor, after) => {
                let (disk, upto) = (self.replica.disk.borrow(), self.replica.shown().head(actor).seq);
                let sales = disk.fold.sales.values().flatten().map(|sale| (sale.at, sale.sale.order));
                let steps =
                    disk.fold.advances.iter().flat_map(|(order, steps)| steps.iter().map(|step| (step.at, *order)));
                let entries =
                    sales.chain(steps).filter(|(at, _)| at.actor == actor && at.seq > after && at.seq <= upto);
                let mut listed: Vec<_> = entries.map(|(at, order)| ListedSale { seq: at.seq, order }).collect();
                listed.sort_by_key(|sale| sale.seq);
                Answer::Listed(listed)
            }
            Ask::SalesOf(orders) => Answer::Sales(self.sales(&orders)),
            Ask::UpdateWaiting(request) => {
                self.update_waiting(world, request).await.map_or(Answer::No, |sale| Answer::Sales(vec![sale]))
            }
            Ask::Show(item) => {
                let disk = self.replica.disk.borrow();
                let book = disk.fold.books.get(&item).filter(|book| book.exists());
                Answer::Book(book.map(|book| Box::new(book.state.clone())))
            }
            _ => Answer::No,
        }
    }
}
