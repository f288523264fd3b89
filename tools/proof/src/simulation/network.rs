//! The requests between simulated nodes, and the faults of the network.
//!
//! The requests match the product's internal endpoints and use its types.

use super::executor::{Node, Slot};
use super::world::World;
use domain::order::{Outcome, Purchase};
use domain::sale::{CommittedSale, ListedSale, RecordedSale, Refused};
use domain::waiting::WaitingRequest;
use domain::{ItemId, ItemState, OrderId};
use journal::{ActorId, Held, Run};
use std::collections::{BTreeMap, BTreeSet};
use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;
use std::time::Duration;
use stock::TransferRequest;
use stock::command::TransferAnswer;

#[derive(Clone, Debug)]
pub(super) enum Ask {
    Ready,
    /// The heads of the replica's journals.
    Heads,
    /// The entries after these.
    Pull(BTreeMap<ActorId, u64>),
    /// Store these entries.
    Push(Vec<Run>),
    /// The last entry of this actor that the replica has seen.
    Evidence(ActorId),
    /// Sell, only with units that the replica owns.
    Purchase(Purchase),
    /// Sell, with the help of other replicas if needed.
    SellPatiently(Purchase),
    /// Give units to another actor.
    Transfer(Vec<TransferRequest>),
    /// The entry numbers of this actor's sales after this entry.
    SalesAfter(ActorId, u64),
    SalesOf(Vec<OrderId>),
    /// Fill or release a waiting order.
    UpdateWaiting(WaitingRequest),
    /// The sales behind the replica's orders that are after these entries, except those of actors in use.
    SalesBeyond(BTreeMap<ActorId, u64>, BTreeSet<ActorId>),
    /// Buy, if it can be decided quickly.
    Buy(Purchase),
    /// Buy, with the help of other replicas if needed.
    BuyPatiently(Purchase),
    Show(ItemId),
}

impl Ask {
    /// Returns the order that this request may sell.
    fn sells(&self) -> Option<OrderId> {
        match self {
            Self::Purchase(purchase)
            | Self::SellPatiently(purchase)
            | Self::Buy(purchase)
            | Self::BuyPatiently(purchase) => Some(purchase.order),
            _ => None,
        }
    }
}

#[derive(Clone, Debug)]
pub(super) enum Answer {
    /// To [`Ask::Ready`].
    Ready(bool),
    /// To [`Ask::Heads`] and [`Ask::Push`].
    Heads(Option<ActorId>, Held),
    /// To [`Ask::Pull`].
    Runs(Vec<Run>),
    /// To [`Ask::Evidence`].
    Seen(u64),
    /// To [`Ask::Purchase`] and [`Ask::SellPatiently`].
    CommittedSale(Box<Result<CommittedSale, Refused>>),
    /// To [`Ask::Transfer`].
    Transferred(Vec<TransferAnswer>),
    /// To [`Ask::SalesAfter`].
    Listed(Vec<ListedSale>),
    /// To [`Ask::SalesOf`], [`Ask::UpdateWaiting`] and [`Ask::SalesBeyond`].
    Sales(Vec<RecordedSale>),
    /// To [`Ask::Buy`] and [`Ask::BuyPatiently`].
    Bought(Box<Outcome>),
    /// To [`Ask::Show`].
    Book(Option<Box<ItemState>>),
    /// A refusal without details: the disk is full or the replica's actor has ended.
    No,
}

/// Why a request has no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Silence {
    /// No process listens there: the request was not executed.
    Unreachable,
    /// The request may have been executed.
    Unknown,
}

impl Silence {
    /// Whether the request was certainly not executed.
    pub(super) fn is_certain(self) -> bool {
        self == Self::Unreachable
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct NetworkConditions {
    /// Lost messages per thousand.
    pub(super) lost: u32,
    /// Duplicated requests per thousand.
    pub(super) doubled: u32,
    /// Maximum delay of a message in milliseconds.
    pub(super) slowest_ms: u64,
}

/// A node that answers requests.
pub(super) trait Answers {
    /// Answers one request, in a task of its own.
    fn answer(self: Rc<Self>, world: Rc<World>, ask: Ask) -> Pin<Box<dyn Future<Output = Answer>>>;
}

impl World {
    /// Sends a request from `from` to `to` and waits up to `patience` for the answer.
    ///
    /// # Errors
    /// [`Silence`] if there is no answer.
    pub(super) async fn call(
        self: &Rc<Self>,
        from: Node,
        to: Node,
        ask: Ask,
        patience: Duration,
    ) -> Result<Answer, Silence> {
        let slot: Slot<Result<Answer, Silence>> = Slot::default();
        let arrivals = 1 + u32::from(self.chance(self.conditions().doubled));
        if let Some(order) = ask.sells().filter(|_| arrivals > 1) {
            self.auditor.borrow_mut().repeated(order);
        }
        for _ in 0..arrivals {
            let (world, ask, slot, travel) = (self.clone(), ask.clone(), slot.clone(), self.travel());
            let lost = self.is_cut(from, to) || self.chance(self.conditions().lost);
            // This task does not belong to the sender: the message arrives even if the sender has died.
            self.executor.spawn(Self::WIRE, async move {
                world.executor.sleep(travel).await;
                if !lost {
                    world.deliver(from, to, ask, slot);
                }
            });
        }
        let (world, late) = (self.clone(), slot.clone());
        self.executor.spawn(from, async move {
            world.executor.sleep(patience).await;
            late.put(Err(Silence::Unknown));
        });
        slot.await
    }

    fn deliver(self: &Rc<Self>, from: Node, to: Node, ask: Ask, slot: Slot<Result<Answer, Silence>>) {
        let Some(answerer) = self.listens(to) else {
            if !self.is_cut(to, from) {
                slot.put(Err(Silence::Unreachable));
            }
            return;
        };
        let world = self.clone();
        self.executor.spawn(to, async move {
            let answer = answerer.answer(world.clone(), ask).await;
            let (travel, lost) = (world.travel(), world.is_cut(to, from) || world.chance(world.conditions().lost));
            let executor = world.executor.clone();
            world.executor.spawn(Self::WIRE, async move {
                executor.sleep(travel).await;
                if !lost {
                    slot.put(Ok(answer));
                }
            });
        });
    }
}
