//! The client of the order tier. Purchases go to the ready replicas in turn, and to the next one if one does not answer.
//!
//! Executes the steps of `order_rules::buying`. An order's id grants access to the order, so it is never logged; the request id
//! links the logs of the tiers.

mod customers;
mod desk;
mod events;
mod listing;
mod refusals;
mod tasks;
mod turns;

use crate::replicas::Replicas;
use crate::round_robin::Turn;
use cluster::{Member, ReplicaName, Tier};
use domain::order::{Outcome, Purchase, Receipt};
use domain::sale::Refused;
use domain::{OrderId, OrderNumber, Problem, ProblemKind};
use futures::future;
use futures::stream::{FuturesUnordered, StreamExt as _};
use order_rules::Pace;
use order_rules::buying::{Buying, BuyingStep};
use order_rules::events::EventRequest;
use order_rules::{PurchaseRequests, Unanswered};
use placement::home;
use refusals::RecentRefusals;
use serve::{BatchLimits, BatchQueue, CallError, Caller, Fleet};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use turns::PurchaseTurns;
use wire::paths;

pub use desk::Reading;
pub use listing::OrdersPart;
pub use order_rules::buying::PurchaseError;

/// Maximum time after its start at which an uncertain purchase is tried again, and the pause before the first retry. Each
/// further pause is that much longer, so that a few buyers do not use up the retry budget.
const UNCERTAIN_RETRY_WINDOW: Duration = Duration::from_millis(2_500);
const UNCERTAIN_RETRY_DELAY: Duration = Duration::from_millis(50);
/// Timeout of an order replica that decides from one commit.
const QUICK_TIMEOUT: Duration = Duration::from_millis(1_500);
/// Timeout of an order replica that may wait for others. It answers within four seconds.
const PATIENT_TIMEOUT: Duration = Duration::from_millis(4_500);
/// Timeout for reading an order.
const READ_TIMEOUT: Duration = Duration::from_millis(400);

/// Why an order can't be shown.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OrderLookupError {
    /// No available order replica knows it.
    #[error("no such order")]
    Unknown,
    /// No order replica answers.
    #[error("no order replica is responding")]
    Unreachable,
}

impl From<OrderLookupError> for Problem {
    fn from(error: OrderLookupError) -> Self {
        match error {
            OrderLookupError::Unknown => Self::definite(
                404,
                ProblemKind::NoSuchOrder,
                "There is no order at this link. If you have just ordered, try again in a few seconds.",
            ),
            OrderLookupError::Unreachable => Self::definite(
                503,
                ProblemKind::OrdersUnavailable,
                "Orders can't be shown at the moment. Yours is safe; try again in a moment.",
            ),
        }
    }
}

pub struct Orders {
    replicas: Replicas<Purchase, Outcome>,
    /// The events that are recorded in batches, for each replica.
    event_queues: BTreeMap<ReplicaName, BatchQueue<(OrderId, EventRequest), bool>>,
    turns: PurchaseTurns,
    refusals: RecentRefusals,
    unanswered: Unanswered<ReplicaName>,
    started: Instant,
}

impl Orders {
    /// Starts to probe the order replicas.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn watch(caller: &Caller, members: Vec<Member>) -> Self {
        let limits = BatchLimits { deadline: PATIENT_TIMEOUT, ..BatchLimits::default() };
        let queue =
            |to: &Member| (to.name.clone(), BatchQueue::new(caller.clone(), to.clone(), paths::ORDER_EVENTS, limits));
        let event_queues = members.iter().map(queue).collect();
        let metric = "frontend_replica_purchases_total";
        Self {
            replicas: Replicas::watch(Tier::Order, caller, members, paths::BUY, QUICK_TIMEOUT, metric),
            event_queues,
            turns: PurchaseTurns::default(),
            refusals: RecentRefusals::default(),
            unanswered: Unanswered::default(),
            started: Instant::now(),
        }
    }

    /// Returns the replicas and their states.
    pub fn fleet(&self) -> &Fleet {
        self.replicas.fleet()
    }

    pub fn answered_last(&self) -> Option<ReplicaName> {
        self.replicas.answered_last()
    }

    /// Returns how many purchases each order replica has answered, with an order or a refusal.
    pub fn purchases_served(&self) -> BTreeMap<String, u64> {
        self.replicas.served()
    }

    /// Buys. A repeated purchase gets the same answer.
    ///
    /// While it is uncertain whether the purchase has happened, this asks again for a limited time: a replica that crashed
    /// usually restarts within a second, and knows.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether it may have happened all the same.
    pub async fn buy(&self, purchase: &Purchase) -> Result<Receipt, PurchaseError> {
        let began = Instant::now();
        let in_progress =
            self.turns.begin(purchase.order, &self.fleet().ready(), |member| self.replicas.is_gathering(member));
        let mut tries = 0;
        loop {
            let mut requests = self.unanswered.begin(purchase.order, self.started.elapsed());
            let bought = self.buy_anywhere(purchase, in_progress.turn, &mut requests).await;
            let bought = bought.map_err(|error| error.uncertain_if_unanswered(&requests));
            let left = UNCERTAIN_RETRY_WINDOW.saturating_sub(began.elapsed());
            tries += 1;
            if !matches!(bought, Err(PurchaseError::Uncertain(_)))
                || left.is_zero()
                || !self.wait_for_silent_replicas(&requests, tries, left).await
                || !self.replicas.may_retry()
            {
                return bought;
            }
        }
    }

    /// The result of a purchase that was not sent: uncertain if an earlier request for the order has no answer.
    pub fn unsent_purchase_error(&self, order: OrderId, error: PurchaseError) -> PurchaseError {
        error.uncertain_if_unanswered(&self.unanswered.begin(order, self.started.elapsed()))
    }

    /// Waits until one of the replicas with unanswered requests is ready, or all of them after the second try; returns false if that takes too long.
    ///
    /// One can confirm the purchase. Only all of them together can refuse it.
    async fn wait_for_silent_replicas(
        &self,
        requests: &PurchaseRequests<'_, ReplicaName>,
        tries: u32,
        most: Duration,
    ) -> bool {
        let waits = requests.silent().map(|name| self.fleet().until_ready(name, most));
        let waits: FuturesUnordered<_> = waits.collect();
        let are_back =
            if tries > 1 { waits.all(future::ready).await } else { waits.is_empty() || waits.any(future::ready).await };
        tokio::time::sleep(UNCERTAIN_RETRY_DELAY * tries).await;
        are_back
    }

    async fn buy_anywhere(
        &self,
        purchase: &Purchase,
        turn: Turn,
        requests: &mut PurchaseRequests<'_, ReplicaName>,
    ) -> Result<Receipt, PurchaseError> {
        let began = Instant::now();
        self.replicas.first_try();
        let (mut buying, mut step) = Buying::begin(self.ranked_for(turn, requests));
        loop {
            step = match step {
                BuyingStep::Ask { again: true, .. } if !self.replicas.may_retry() => buying.give_up(),
                BuyingStep::Ask { replica, pace, .. } => match self.buy_at(&replica, purchase, pace, requests).await {
                    Ok(outcome) => buying.answered(outcome, began.elapsed()),
                    Err(error) => {
                        self.fleet().failed(&replica.name, &error);
                        tracing::warn!(peer = %replica.name, %error, "an order replica did not respond");
                        let elsewhere = error.worth_another_replica();
                        buying.unanswered(error.definite(), elsewhere, error.to_string(), began.elapsed())
                    }
                },
                BuyingStep::Wait(most) => {
                    let came = self.until_any_has_room(most).await;
                    if !came {
                        tracing::warn!(replicas = self.fleet().summary(), "no order replica is ready");
                    }
                    buying.waited(came, self.ranked_for(turn, requests), began.elapsed())
                }
                BuyingStep::Done(receipt) => return receipt.map(|receipt| *receipt),
            };
        }
    }

    /// Returns the ready replicas. For reads, events and tasks, all frontends ask the same one first, so that it decides between two
    /// of them, and a page shows what the one before has changed.
    fn ranked(&self) -> Vec<Member> {
        let mut candidates = self.fleet().ready();
        home::rank(b"", &mut candidates, |member| member.name.as_str());
        candidates
    }

    /// Returns the ready replicas for a purchase, the one whose turn it is first. A replica that owes an answer comes before it, and
    /// one that has just refused comes last.
    fn ranked_for(&self, turn: Turn, requests: &PurchaseRequests<'_, ReplicaName>) -> Vec<Member> {
        let mut candidates = self.fleet().ready();
        turn.apply(&mut candidates);
        self.refusals.put_last(&mut candidates, Instant::now());
        requests.put_first(&mut candidates, |member| &member.name);
        candidates
    }

    /// Waits until a replica is ready whose disk is not known to be full; returns false if none comes in time. A full one that
    /// has restarted may have room.
    async fn until_any_has_room(&self, most: Duration) -> bool {
        let (now, ready) = (Instant::now(), self.fleet().ready());
        let is_full = |member: &&Member| self.refusals.is_full(&member.name, now) && ready.contains(member);
        let members = self.fleet().members().iter().filter(|member| !is_full(member));
        let waits = members.map(|member| self.fleet().until_ready(&member.name, most));
        waits.collect::<FuturesUnordered<_>>().any(future::ready).await
    }

    /// Returns the replicas that are not in this list.
    fn others(&self, members: &[Member]) -> Vec<Member> {
        let is_other = |one: &&Member| members.iter().all(|member| member.name != one.name);
        self.fleet().members().iter().filter(is_other).cloned().collect()
    }

    async fn buy_at(
        &self,
        member: &Member,
        purchase: &Purchase,
        pace: Pace,
        requests: &mut PurchaseRequests<'_, ReplicaName>,
    ) -> Result<Outcome, CallError> {
        let purchase = Purchase { repeated: requests.is_silent(&member.name), ..purchase.clone() };
        requests.record_request(member.name.clone());
        let answer = match pace {
            Pace::Quick => self.replicas.ask_while_up(member, purchase).await,
            Pace::Patient => {
                let call = self.replicas.caller().post(member, paths::BUY_PATIENTLY, &purchase, PATIENT_TIMEOUT);
                self.fleet().while_up(member, call).await
            }
        };
        match &answer {
            Ok(outcome) => {
                self.replicas.answered(&member.name);
                // After this refusal, the same replica gets the purchase again.
                if !matches!((outcome, pace), (Err(Refused::NeedsPatience { .. }), Pace::Quick)) {
                    self.replicas.count_served(&member.name);
                }
                self.refusals.note(&member.name, outcome, Instant::now());
                requests.answered(outcome);
            }
            Err(error) => requests.unanswered(error.definite()),
        }
        answer
    }

    pub async fn order(&self, order: OrderId) -> Result<Receipt, OrderLookupError> {
        self.named(&order.to_string()).await
    }

    /// Returns the order with this number, for operators.
    pub async fn numbered(&self, number: OrderNumber) -> Result<Receipt, OrderLookupError> {
        self.named(&number.to_string()).await
    }

    async fn named(&self, order: &str) -> Result<Receipt, OrderLookupError> {
        let mut candidates = self.ranked();
        if candidates.is_empty() && self.fleet().until_any_ready(READ_TIMEOUT).await {
            candidates = self.ranked();
        }
        // Replicas that count as down are asked if no other answers: their state may be outdated.
        let (others, ready) = (self.others(&candidates), candidates.len());
        let mut last_error = OrderLookupError::Unreachable;
        for (place, member) in candidates.into_iter().chain(others).enumerate() {
            if place >= ready && last_error == OrderLookupError::Unknown {
                break;
            }
            match self.replicas.caller().get(&member, &paths::receipt(order), READ_TIMEOUT).await {
                Ok(receipt) => {
                    self.replicas.answered(&member.name);
                    return Ok(receipt);
                }
                // The order may still be in transit from the replica that stored it.
                Err(CallError::Refused { problem, .. }) if problem.status == 404 => {
                    self.replicas.answered(&member.name);
                    last_error = OrderLookupError::Unknown;
                }
                Err(error) => {
                    self.fleet().failed(&member.name, &error);
                    tracing::warn!(peer = %member.name, %error, "an order replica did not respond");
                }
            }
        }
        Err(last_error)
    }
}
