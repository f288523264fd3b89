//! Does what an order needs from gift cards and limited codes, and records the answers. `order_rules::balances` decides each step.
//!
//! The work can stop after any step, so a page may give up on it: the outbox does the rest. If you change these steps, make the
//! same change in the model in `tools/proof`.

use crate::gift_cards::GiftCards;
use crate::order_reader::OrderLookupError;
use crate::stock::queues::Queues;
use domain::OrderNumber;
use domain::balance::history::CardHistory;
use domain::balance::{BalanceChange, BalanceEntry, Card};
use domain::balance::{BalanceId, BlockReason, Purpose};
use domain::draw::BalanceEvent;
use domain::event::{Event, EventKind};
use domain::gift_card::{CardKey, OrderCard};
use domain::order::Order;
use domain::{Fulfilment, OperatorName, OrderId, Problem};
use order_rules::balances::cards_in_circulation;
use order_rules::balances::{BalanceStep, next_step, return_request, take_event, take_request};
use order_rules::evidence::balance_entries;
use order_rules::ledger::join;
use serve::KeyedLock;
use std::sync::Arc;
use std::time::Duration;
use tier_clients::orders::Orders;

/// Maximum steps at a time. An order needs about one for each of its cards.
const MAX_STEPS: usize = 40;
/// Maximum time for which a page waits.
const PAGE_TIMEOUT: Duration = Duration::from_secs(8);

pub struct OrderBalances {
    orders: Arc<Orders>,
    queues: Arc<Queues>,
    cards: Arc<GiftCards>,
    /// Only saves requests: two frontends can work on one order safely.
    locks: KeyedLock<OrderId>,
}

/// What has become of the payment for an order's cards.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CardMoney {
    Missing,
    Back,
}

impl OrderBalances {
    pub(crate) fn new(orders: &Arc<Orders>, queues: &Arc<Queues>, cards: &Arc<GiftCards>) -> Self {
        Self {
            orders: Arc::clone(orders),
            queues: Arc::clone(queues),
            cards: Arc::clone(cards),
            locks: KeyedLock::default(),
        }
    }

    /// Does the open steps within a few seconds, and returns the order as far as it has come.
    pub async fn follow(&self, mut order: Order) -> Order {
        if next_step(&order).is_some()
            && let Ok(Err(problem)) = tokio::time::timeout(PAGE_TIMEOUT, Box::pin(self.settle(&mut order))).await
        {
            tracing::info!(number = %order.number, error = %problem, "a gift card or code has to wait; will retry");
        }
        order
    }

    /// Does the open steps.
    pub(super) async fn settle(&self, order: &mut Order) -> Result<(), Problem> {
        let id = order.id;
        let work = async {
            for _ in 0..MAX_STEPS {
                let Some(step) = next_step(order) else { break };
                *order = join(order.clone(), self.do_step(order, step).await?);
            }
            Ok(())
        };
        self.locks.run_locked(id, work).await
    }

    async fn do_step(&self, order: &Order, step: BalanceStep) -> Result<Order, Problem> {
        let event = match step {
            BalanceStep::Take(draw) => take_event(draw, self.cards.change(&take_request(order, draw)).await?.err()),
            BalanceStep::Return(key, total) => {
                let change = self.cards.change(&return_request(order, key, total)).await??;
                if change.balance.is_blocked() && order.draw_totals(key).kept() > 0 && self.is_lost(key.balance).await?
                {
                    let warning = BalanceEvent::ReturnedToBlocked(key).into();
                    self.orders.add_event(order, warning, OperatorName::default()).await?;
                }
                BalanceEvent::Returned(key, total)
            }
            BalanceStep::Advance(to) => {
                let by = if to == Fulfilment::Cancelled { "a refused gift card or code" } else { "a paid gift card" };
                return Box::pin(self.queues.advance(order.number, to, &by.parse().expect("it is a short line"))).await;
            }
            BalanceStep::Issue(card) => self.issue(order, card).await.map(|()| BalanceEvent::Issued(card.key))?,
            BalanceStep::Simulate => BalanceEvent::Simulated,
            BalanceStep::Block(round) => {
                self.follow_cards(order, round, CardMoney::Missing).await.map(|()| BalanceEvent::Blocked(round))?
            }
            BalanceStep::Unblock(round) => {
                self.follow_cards(order, round, CardMoney::Back).await.map(|()| BalanceEvent::Unblocked(round))?
            }
            BalanceStep::ReportCancellation { origin, is_from_checkout } => {
                self.record_in(origin, BalanceEvent::PartCancelled { is_from_checkout }).await?;
                BalanceEvent::CancellationReported
            }
        };
        self.orders.add_event(order, event.into(), OperatorName::default()).await
    }

    async fn is_lost(&self, id: BalanceId) -> Result<bool, Problem> {
        Ok(self.cards.history(id).await?.is_some_and(|card| card.block_reason() == Some(BlockReason::Lost)))
    }

    /// Blocks or unblocks the order's cards and their replacements, and tells the orders that they have paid for.
    async fn follow_cards(&self, order: &Order, round: usize, money: CardMoney) -> Result<(), Problem> {
        let mut ids: Vec<BalanceId> =
            cards_in_circulation(order).map(|key| self.cards.keys.order_card_id(order.id, key)).collect();
        while let Some(id) = ids.pop() {
            // A replacement that was interrupted has no card.
            let Some(card) = self.cards.history(id).await?.filter(|card| card.balance.card().is_some()) else {
                continue;
            };
            self.set_block(&card, money).await?;
            // Read again, because the card may have paid just before its block.
            for purpose in self.cards.history(id).await?.unwrap_or(card).purposes() {
                match purpose {
                    Purpose::Order(number) if money == CardMoney::Back => {
                        self.record_in(number, BalanceEvent::CardPaid(id, round)).await?;
                    }
                    Purpose::Order(number) => self.record_in(number, BalanceEvent::CardUnpaid(id, round)).await?,
                    Purpose::Replacement(replacement) => ids.push(replacement),
                    Purpose::Counter | Purpose::Revocation | Purpose::LostInRestore => (),
                }
            }
        }
        Ok(())
    }

    async fn set_block(&self, card: &CardHistory, money: CardMoney) -> Result<(), Problem> {
        let change = match (money, card.block_reason()) {
            (CardMoney::Missing, _) => BalanceChange::BlockFor(BlockReason::Unpaid),
            // A card that staff have blocked stays so, because it may have been replaced.
            (CardMoney::Back, Some(BlockReason::Unpaid)) => {
                card.block_by_staff().map_or(BalanceChange::Unblock, BalanceChange::BlockFor)
            }
            (CardMoney::Back, Some(BlockReason::Lost | BlockReason::Suspicion) | None) => return Ok(()),
        };
        self.cards.change_card(card.id, change, &OperatorName::default()).await?;
        Ok(())
    }

    /// Records an event in another order. One that was lost with a disk must not hold this order up.
    async fn record_in(&self, number: OrderNumber, event: BalanceEvent) -> Result<(), Problem> {
        match self.orders.numbered(number).await {
            Err(OrderLookupError::Unknown) => Ok(()),
            other => self.orders.add_event(&other?.order, event.into(), OperatorName::default()).await.map(drop),
        }
    }

    /// Returns the changes of balances that the catalogs have confirmed to an order.
    pub(crate) fn confirmed_entries(&self, order: &Order) -> Vec<BalanceEntry> {
        let card =
            |key| order.cards().into_iter().find(|card| card.key == key).map(|card| self.issued_card(order, card));
        balance_entries(order, card)
    }

    fn issued_card(&self, order: &Order, OrderCard { key, cents, origin }: OrderCard) -> (BalanceId, Card) {
        let code = self.cards.keys.order_code(order.id, key);
        let (ending, order) = (code.ending(), Some(order.number));
        (
            self.cards.keys.card_id(&code),
            Card { cents, ending, origin, order, first_order: None, expires_ms: None, form: None },
        )
    }

    async fn issue(&self, order: &Order, card: OrderCard) -> Result<(), Problem> {
        let key = card.key;
        let (id, card) = self.issued_card(order, card);
        let gives_credit =
            |event: &&Event| matches!(event.kind, EventKind::Booked(booking) if CardKey::from_booking(booking) == key);
        let by = order.events.iter().find(gives_credit).map_or_default(|event| event.by.clone());
        self.cards.open(id, card, &by).await?;
        Ok(())
    }
}
