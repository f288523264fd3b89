//! Does what an order needs from gift cards and limited codes, and records the answers. `order_rules::balances` decides each step.
//!
//! The work can stop after any step, so a page may give up on it: the outbox does the rest. If you change these steps, make the
//! same change in the model in `tools/proof`.

use crate::gift_cards::GiftCards;
use crate::stock::queues::Queues;
use domain::balance::{BalanceChange, Card};
use domain::draw::BalanceEvent;
use domain::gift_card::{CardKey, OrderCard};
use domain::order::Order;
use domain::{Fulfilment, OperatorName, OrderId, Problem};
use order_rules::balances::{BalanceStep, next_step, return_request, take_event, take_request};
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
                if change.balance.is_blocked && order.draw_totals(key).kept() > 0 {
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
                let id = self.cards.keys.order_card_id(order.id, CardKey::BOUGHT);
                self.cards.set_blocked(id, true, &OperatorName::default()).await?;
                BalanceEvent::Blocked(round)
            }
            BalanceStep::Unblock(round) => self.unblock(order).await.map(|()| BalanceEvent::Unblocked(round))?,
        };
        self.orders.add_event(order, event.into(), OperatorName::default()).await
    }

    /// A card that staff have blocked stays so, because it may have been replaced.
    async fn unblock(&self, order: &Order) -> Result<(), Problem> {
        let id = self.cards.keys.order_card_id(order.id, CardKey::BOUGHT);
        let entries = self.cards.history(id).await?.map(|card| card.entries).unwrap_or_default();
        let blocks = entries.iter().filter(|entry| entry.change == BalanceChange::Block);
        if blocks.max_by_key(|entry| entry.revision).is_some_and(|entry| entry.by.is_anonymous()) {
            self.cards.set_blocked(id, false, &OperatorName::default()).await?;
        }
        Ok(())
    }

    async fn issue(&self, order: &Order, OrderCard { key, cents, origin }: OrderCard) -> Result<(), Problem> {
        let code = self.cards.keys.order_code(order.id, key);
        let card = Card { cents, ending: code.ending(), origin, order: Some(order.number), expires_ms: None };
        self.cards
            .change_card(self.cards.keys.card_id(&code), BalanceChange::Open(card), &OperatorName::default())
            .await?;
        Ok(())
    }
}
