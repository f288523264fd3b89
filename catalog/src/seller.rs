//! Executes sales and stock changes. Fetches units from peers when this replica has too few.
//!
//! Executes the steps of `stock::peer_sales`.

mod steps;

use crate::peers::Peers;
use domain::message::StockRemark;
use domain::sale::{CommittedSale, Purchase, Refused};
use domain::{Cause, ItemId, OrderId, Problem, ProblemKind};
use futures::future::join_all;
use journal::ActorId;
use replica::WriteError;
use serve::KeyedLock;
use std::collections::BTreeMap;
use std::time::Instant;
use stock::command::{Command, Lack, NotSold, TransferAnswer};
use stock::peer_sales::{Ask, ForwardOutcome, Gathered, Gathering, PeerSaleStep, SaleWithPeers};
use stock::{AdjustError, TransferMode};
use wire::paths;

/// Maximum attempts of a stock change while units move between replicas.
const TRIES: u32 = 6;

/// Sells and changes stock, with units of the peers if necessary. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Seller {
    pub(crate) peers: Peers,
    /// Patient sales of one order run one at a time. A quick sale of that order gets `NeedsPatience` meanwhile.
    locks: KeyedLock<OrderId>,
    /// Sales that need units of peers run one at a time if their baskets start with the same book.
    gathering: KeyedLock<ItemId>,
}

impl Seller {
    /// A seller without any request.
    pub(crate) fn new(peers: Peers) -> Self {
        Self { peers, locks: KeyedLock::default(), gathering: KeyedLock::default() }
    }

    /// Sells if this replica can decide at once; otherwise the caller has to ask again in a request of its own.
    pub(crate) async fn sell(&self, purchase: Purchase) -> Result<CommittedSale, Refused> {
        let item = purchase.basket.first();
        if self.locks.is_under_way(&purchase.order) {
            // The same order is being sold with the help of others. A second sale here would have to be cancelled.
            return Err(Refused::NeedsPatience { item, unsure: false });
        }
        match self.sell_here(purchase).await? {
            Ok(sale) => Ok(sale),
            Err(NotSold::Refused(refused)) => Err(refused),
            Err(NotSold::NeedsUnits(lacks)) => {
                let item = lacks.first().map_or(item, |lack| lack.item);
                Err(Refused::NeedsPatience { item, unsure: false })
            }
        }
    }

    /// Sells, and asks other replicas if necessary.
    pub(crate) async fn sell_patiently(&self, purchase: Purchase) -> Result<CommittedSale, Refused> {
        self.locks.run_locked(purchase.order, self.sell_here_or_with_peers(purchase)).await
    }

    async fn sell_here_or_with_peers(&self, purchase: Purchase) -> Result<CommittedSale, Refused> {
        let began = Instant::now();
        match self.sell_here(purchase.clone()).await? {
            Ok(sale) => Ok(sale),
            Err(NotSold::Refused(refused)) => Err(refused),
            Err(NotSold::NeedsUnits(_)) => {
                self.gathering.run_locked(purchase.basket.first(), self.sell_with_peers(purchase, began)).await
            }
        }
    }

    /// Sells with units of the peers. The time limit counts from `began`, so it includes the wait for the turn, because the
    /// caller does not wait longer.
    async fn sell_with_peers(&self, purchase: Purchase, began: Instant) -> Result<CommittedSale, Refused> {
        let mut peer_sale = SaleWithPeers::new(purchase);
        let mut step = PeerSaleStep::Decide;
        loop {
            step = match step {
                PeerSaleStep::Decide => {
                    let decided = self.sell_here(peer_sale.purchase().clone()).await;
                    peer_sale.decided(decided.unwrap_or_else(|refused| Err(NotSold::Refused(refused))), began.elapsed())
                }
                PeerSaleStep::Ask { from, requests } => {
                    peer_sale.answered(from, &self.ask_holder(from, &requests).await)
                }
                PeerSaleStep::Send(holder) => {
                    let (sent, seen) = self.forward_sale(peer_sale.purchase(), holder).await;
                    peer_sale.sent(holder, sent, seen)
                }
                PeerSaleStep::Done(sold) => return sold.map(|sale| *sale),
                PeerSaleStep::Away { item, holder } => {
                    return Err(Refused::HeldElsewhere { item, holder: self.peers.name_of(holder).await });
                }
            };
        }
    }

    /// Sells from this replica's own units.
    async fn sell_here(&self, purchase: Purchase) -> Result<Result<CommittedSale, NotSold>, Refused> {
        let refuse = |error: WriteError| Refused::NotNow { status: error.problem().status, reason: error.to_string() };
        self.peers.replica.execute(Command::Sell(purchase)).await.map(stock::command::Reply::sold).map_err(refuse)
    }

    /// Forwards the sale to the replica of actor `holder`, then reads its journal, so that a repeated request here gets the
    /// same answer. The flag says whether the journal was read.
    async fn forward_sale(&self, purchase: &Purchase, holder: ActorId) -> (ForwardOutcome, bool) {
        let Some(member) = self.peers.peer_by_actor(holder).await else { return (ForwardOutcome::Unsent, false) };
        let sent: Result<Vec<Result<CommittedSale, Refused>>, _> =
            self.peers.post(&member, paths::SELL, &[purchase]).await;
        let seen = self.peers.links.catch_up_with(&member).await.is_ok();
        let sent = match sent {
            Ok(mut answers) => answers
                .pop()
                .map_or(ForwardOutcome::Silent(format!("{} returned an empty response", member.name)), |answer| {
                    ForwardOutcome::Answered(answer.map(Box::new))
                }),
            Err(error) if error.definite() => ForwardOutcome::Unsent,
            Err(error) => ForwardOutcome::Silent(error.to_string()),
        };
        (sent, seen)
    }

    /// Asks the replica of actor `from` for units. There are no answers if it is down.
    async fn ask_holder(&self, from: ActorId, requests: &[Ask]) -> Vec<TransferAnswer> {
        let Some(giver) = self.peers.peer_by_actor(from).await else { return Vec::new() };
        let Some(to) = self.peers.replica.published().me else { return vec![TransferAnswer::Few; requests.len()] };
        let requests: Vec<_> = requests.iter().map(|request| request.by(to)).collect();
        self.peers.ask_for(&giver, &requests).await.unwrap_or_default()
    }

    /// Asks other actors for missing units. Returns the books whose holder does not answer, with that holder.
    async fn gather(&self, lacks: Vec<Lack>) -> Vec<(ItemId, ActorId)> {
        let (mut gathering, mut step) = Gathering::begin(lacks, TransferMode::Gather);
        while let Gathered::Ask { from, requests } = step {
            step = gathering.answered(from, &self.ask_holder(from, &requests).await);
        }
        gathering.unreachable().collect()
    }

    /// Adds or removes units. Fetches missing ones from others first.
    ///
    /// # Errors
    /// The reason. Nothing has changed.
    pub(crate) async fn adjust(
        &self,
        item: ItemId,
        delta: i64,
        reference: String,
        cause: &Cause,
    ) -> Result<(), Problem> {
        self.adjust_one(item, Command::Adjust { item, delta, reference }.caused(cause.clone())).await
    }

    /// Sets the number of units for sale to `count`. This runs at the book's home.
    ///
    /// # Errors
    /// The reason. Nothing has changed.
    pub(crate) async fn take_stock(&self, item: ItemId, count: u64, force: bool, cause: &Cause) -> Result<(), Problem> {
        self.read_all_journals(force).await?;
        let reference = format!("count-{}", uuid::Uuid::new_v4());
        self.adjust_one(item, Command::TakeStock { item, count, reference }.caused(cause.clone())).await
    }

    /// Reads the journals of all peers before a count.
    ///
    /// # Errors
    /// If a peer does not answer, unless `force` is set: it may have sold some units.
    pub(crate) async fn read_all_journals(&self, force: bool) -> Result<(), Problem> {
        for peer in self.peers.fleet.members() {
            if self.peers.links.catch_up_with(peer).await.is_err() && !force {
                let detail = format!(
                    "{} is not responding, and it may have sold some of these units; try again when it is up, or use \
                     delta, or force=true to count without it",
                    peer.name
                );
                return Err(Problem::definite(503, ProblemKind::PeerUnavailable, detail));
            }
        }
        Ok(())
    }

    async fn adjust_one(&self, item: ItemId, command: Command) -> Result<(), Problem> {
        self.adjust_all(BTreeMap::from([(item, command)])).await.remove(&item).map_or(Ok(()), Err)
    }

    /// Executes a stock change for each book, and fetches the units that are removed from their holders. Returns the books that
    /// have not changed, with the reason.
    pub(crate) async fn adjust_all(&self, mut commands: BTreeMap<ItemId, Command>) -> BTreeMap<ItemId, Problem> {
        let mut failures = BTreeMap::new();
        for _ in 0..TRIES {
            let attempt = async |(item, command): (ItemId, Command)| (item, self.try_adjust(command).await);
            let mut lacks = Vec::new();
            for (item, result) in join_all(commands.clone().into_iter().map(attempt)).await {
                match result {
                    Ok(Some(lack)) => lacks.push(lack),
                    finished => {
                        commands.remove(&item);
                        failures.extend(finished.err().map(|problem| (item, problem)));
                    }
                }
            }
            for (item, holder) in self.gather(lacks).await {
                commands.remove(&item);
                let holder = self.peers.name_of(holder).await;
                failures.insert(item, Refused::HeldElsewhere { item, holder }.problem());
            }
            if commands.is_empty() {
                break;
            }
        }
        let moving = Problem::definite(
            503,
            ProblemKind::UnitsMoving,
            "the units are moving between replicas; try again in a moment",
        );
        failures.extend(commands.into_keys().map(|item| (item, moving.clone())));
        failures
    }

    /// Executes a stock change, or returns the units that have to be fetched for it.
    async fn try_adjust(&self, command: Command) -> Result<Option<Lack>, Problem> {
        let adjusted = self.peers.replica.execute(command).await.map_err(|error| error.problem())?.adjusted();
        let (item, held, missing) = match adjusted {
            Ok(()) => return Ok(None),
            Err(AdjustError::Short { item, held, missing }) => (item, held, missing),
            Err(error @ AdjustError::NoSuchItem { .. }) => {
                return Err(Problem::definite(404, ProblemKind::NoSuchItem, error.to_string()));
            }
            Err(error @ AdjustError::OtherUse) => {
                return Err(Problem::definite(422, ProblemKind::KeyReused, error.to_string()).at("Idempotency-Key"));
            }
        };
        let lack = self.lack(item, held, held + missing).await?;
        let elsewhere: u64 = lack.holders.iter().map(|holder| holder.units).sum();
        if elsewhere < missing {
            let left = held + elsewhere;
            return Err(
                Problem::from_message(409, ProblemKind::NotEnough, StockRemark::Negative(item, left)).at("delta")
            );
        }
        Ok(Some(lack))
    }

    async fn lack(&self, item: ItemId, held: u64, required: u64) -> Result<Lack, Problem> {
        let book = self.peers.store.book(item).await?;
        let me = self.peers.replica.published().me;
        let holders = book.map_or_else(Vec::new, |book| book.holders(me));
        Ok(Lack { item, held, required, holders })
    }
}
