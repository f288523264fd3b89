//! A simulated frontend: buys at the order replicas, caches books, and never shows a session an older state than it has
//! seen.

use super::executor::Node;
use super::network::{Answer, Ask, Silence};
use super::world::World;
use crate::catalog::Fault;
use domain::item::Versions;
use domain::order::{Purchase, Receipt};
use domain::{ItemId, ItemState};
use order_rules::Pace;
use order_rules::buying::{Buying, BuyingStep, PurchaseError};
use order_rules::{PurchaseRequests, Unanswered};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

const FAST_TIMEOUT: Duration = Duration::from_millis(1500);
const PATIENT_TIMEOUT: Duration = Duration::from_millis(4500);
const SHOW_TIMEOUT: Duration = Duration::from_millis(400);
/// Cached books are reloaded after this time.
const CACHE_TTL: Duration = Duration::from_millis(1500);

pub(super) struct FrontendNode {
    pub(super) node: Node,
    cache: RefCell<BTreeMap<ItemId, (ItemState, Duration)>>,
    unanswered: Unanswered<Node>,
}

impl FrontendNode {
    /// Returns both frontends.
    pub(super) fn all() -> Vec<Rc<Self>> {
        [20, 21].map(|node| Rc::new(Self { node, cache: RefCell::default(), unanswered: Unanswered::default() })).into()
    }

    /// Buys a basket, as `frontend/tier-clients/src/orders.rs` does.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether the purchase may still have happened.
    pub(super) async fn buy(&self, world: &Rc<World>, purchase: &Purchase) -> Result<Receipt, PurchaseError> {
        let mut requests = self.unanswered.begin(purchase.order, world.executor.now());
        let bought = self.buy_anywhere(world, purchase, &mut requests).await;
        let hasty = world.fault == Fault::HastyRefusal;
        bought.map_err(|error| if hasty { error } else { error.uncertain_if_unanswered(&requests) })
    }

    async fn buy_anywhere(
        &self,
        world: &Rc<World>,
        purchase: &Purchase,
        requests: &mut PurchaseRequests<'_, Node>,
    ) -> Result<Receipt, PurchaseError> {
        let began = world.executor.now();
        let (mut buying, mut step) = Buying::begin(self.ranked(world, requests).await);
        loop {
            let elapsed = || world.executor.since(began);
            step = match step {
                BuyingStep::Ask { replica, pace, .. } => {
                    let purchase = Purchase { repeated: requests.is_silent(&replica), ..purchase.clone() };
                    let (ask, patience) = match pace {
                        Pace::Quick => (Ask::Buy(purchase), FAST_TIMEOUT),
                        Pace::Patient => (Ask::BuyPatiently(purchase), PATIENT_TIMEOUT),
                    };
                    requests.record_request(replica);
                    match world.call(self.node, replica, ask, patience).await {
                        Ok(Answer::Bought(outcome)) => {
                            requests.answered(&outcome);
                            buying.answered(*outcome, elapsed())
                        }
                        Ok(_) => buying.unanswered(false, true, "nonsense".into(), elapsed()),
                        Err(silence) => {
                            world.reach("an order replica was silent");
                            requests.unanswered(silence.is_certain());
                            buying.unanswered(silence.is_certain(), true, format!("{silence:?}"), elapsed())
                        }
                    }
                }
                BuyingStep::Wait(most) => {
                    world.executor.sleep(most.min(Duration::from_millis(300))).await;
                    let ranked = self.ranked(world, requests).await;
                    buying.waited(!ranked.is_empty(), ranked, elapsed())
                }
                BuyingStep::Done(Ok(receipt)) => {
                    for state in &receipt.items {
                        self.join(world, state.clone());
                    }
                    return Ok(*receipt);
                }
                BuyingStep::Done(Err(error)) => return Err(error),
            };
        }
    }

    async fn ranked(&self, world: &Rc<World>, requests: &PurchaseRequests<'_, Node>) -> Vec<Node> {
        let mut ready = Vec::new();
        for (node, _) in world.order_nodes() {
            let probe = world.call(self.node, node, Ask::Ready, Duration::from_millis(50)).await;
            if matches!(probe, Ok(Answer::Ready(true))) {
                ready.push(node);
            }
        }
        // Real frontends take turns, so a repeated purchase can come to any replica first.
        let first = world.pick(ready.len().max(1) as u64);
        ready.rotate_left(usize::try_from(first).unwrap_or_default());
        requests.put_first(&mut ready, |node| node);
        ready
    }

    fn join(&self, world: &World, state: ItemState) {
        let now = world.executor.now();
        let mut cache = self.cache.borrow_mut();
        match cache.get_mut(&state.id) {
            Some((cached, at)) => {
                cached.join(state);
                *at = now;
            }
            None => drop(cache.insert(state.id, (state, now))),
        }
    }

    /// Returns a state of the book that includes the versions in `seen`; `None` if no catalog can provide one now.
    pub(super) async fn look(&self, world: &Rc<World>, item: ItemId, seen: &Versions) -> Option<ItemState> {
        let forgetful = world.fault == Fault::NoMemory;
        let cached = self.cache.borrow().get(&item).cloned();
        if let Some((state, at)) = cached
            && world.executor.now() < at + CACHE_TTL
            && (state.contains(seen) || forgetful)
        {
            world.reach("a book was shown from the cache");
            return Some(state);
        }
        for (catalog, _) in world.catalog_nodes() {
            let result: Result<Answer, Silence> = world.call(self.node, catalog, Ask::Show(item), SHOW_TIMEOUT).await;
            if let Ok(Answer::Book(Some(state))) = result {
                self.join(world, *state);
                let merged = self.cache.borrow().get(&item).map(|(state, _)| state.clone())?;
                if merged.contains(seen) || forgetful {
                    return Some(merged);
                }
                world.reach("an answer was too old for its session");
            }
        }
        None
    }
}
