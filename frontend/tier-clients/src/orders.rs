//! The frontend's client of the order tier. It sends each purchase to the replica whose turn it is, and fails over to
//! the others.
//!
//! Retrying is safe, because a purchase carries its order's id. There are two levels of retries:
//!
//! 1. `buy_anywhere` makes one attempt, in which it asks one replica after another. The state machine in
//!    [`order_rules::buying`] decides each step, and this module does the calling and waiting.
//! 2. [`Orders::buy`] repeats the attempt for a short time if nobody can say whether the purchase has happened.
//!
//! Both draw on a retry budget, so that retries can't multiply the load on a tier that is already struggling. The
//! purchase continues in `order/src/coordinator.rs`.
//!
//! An order's id grants access to the order, so it is never logged. The request id links the logs of the tiers instead.

mod customers;
mod desk;
mod events;
mod listing;
mod refusals;
mod tasks;
mod turns;

use crate::replicas::Replicas;
use crate::round_robin::Turn;
use config::{Member, ReplicaName, Tier};
use domain::order::{Outcome, Purchase, Receipt};
use domain::sale::Refused;
use domain::timeouts::{self, Patience};
use domain::{OrderId, OrderNumber, Problem, ProblemKind};
use futures::future;
use futures::stream::{FuturesUnordered, StreamExt as _};
use order_rules::buying::{Buying, BuyingStep};
use order_rules::calls::{Buy, BuyPatiently, ReadReceipt, RecordEvents};
use order_rules::events::EventRequest;
use order_rules::{Pace, PurchaseRequests, Unanswered};
use parking_lot::Mutex;
use peers::fleet::{CHECK_INTERVAL, abandon_when};
use peers::{BatchLimits, BatchQueue, CallError, Caller, Fleet};
use placement::home;
use refusals::RecentRefusals;
use serve::expiry;
use serve::purchase_log::TARGET;
use serve::recent::Count;
use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};
use turns::PurchaseTurns;
use wire::readiness::CatalogContact;

pub use desk::Reading;
pub use listing::OrdersPart;
pub use order_rules::buying::PurchaseError;

/// How long after its first attempt an uncertain purchase may still be retried.
const UNCERTAIN_RETRY_WINDOW: Duration = Duration::from_millis(2_500);
/// The pause before the first retry. Each further pause is longer by this much, so that a few buyers can't use up the
/// retry budget.
const UNCERTAIN_RETRY_DELAY: Duration = Duration::from_millis(50);
/// Maximum wait for a read if no replica is ready: a restarted one is noticed within this time.
const READY_TIMEOUT: Duration = Duration::from_millis(400);
/// The purchases whose replicas the desk shows.
const KEPT_TURNS: usize = 6;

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
                ProblemKind::NoSuchOrder,
                "There is no order at this link. If you have just ordered, try again in a few seconds.",
            ),
            OrderLookupError::Unreachable => Self::definite(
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
    last_turns: Mutex<VecDeque<ReplicaName>>,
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
        let limits = BatchLimits::default();
        let queue = |to: &Member| (to.name.clone(), BatchQueue::new(caller.clone(), to.clone(), RecordEvents, limits));
        let event_queues = members.iter().map(queue).collect();
        let metric = "frontend_replica_purchases_total";
        Self {
            replicas: Replicas::watch(Tier::Order, caller, members, Buy, metric),
            event_queues,
            turns: PurchaseTurns::default(),
            last_turns: Mutex::default(),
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
    pub fn purchases_served(&self) -> BTreeMap<String, Count> {
        self.replicas.served()
    }

    /// Returns the replicas that have answered the last few purchases, the latest at the end.
    pub fn last_turns(&self) -> Vec<ReplicaName> {
        self.last_turns.lock().iter().cloned().collect()
    }

    fn count_purchase(&self, replica: &ReplicaName) {
        self.replicas.count_served(replica);
        let mut turns = self.last_turns.lock();
        if turns.len() == KEPT_TURNS {
            turns.pop_front();
        }
        turns.push_back(replica.clone());
    }

    /// Places an order, or returns the existing order if the purchase is a repeat.
    ///
    /// If the outcome is uncertain, this retries for a short time before it tells the customer so. A crashed replica
    /// usually restarts within a second, and can then settle the question. The time for the whole purchase counts from `began`.
    ///
    /// # Errors
    /// [`PurchaseError`] says whether the purchase may have happened despite the error.
    pub async fn buy(&self, purchase: &Purchase, began: Instant) -> Result<Receipt, PurchaseError> {
        expiry::with_deadline(began + timeouts::PURCHASE, self.buy_until_certain(purchase)).await
    }

    async fn buy_until_certain(&self, purchase: &Purchase) -> Result<Receipt, PurchaseError> {
        let mut first_failure = None;
        let in_progress =
            self.turns.begin(purchase.order, &self.fleet().ready(), |member| self.replicas.is_gathering(member));
        let mut tries = 0;
        loop {
            let mut requests = self.unanswered.begin(purchase.order, self.started.elapsed());
            let bought = self.buy_anywhere(purchase, in_progress.turn, &mut requests).await;
            let bought = bought.map_err(|error| error.uncertain_if_unanswered(&requests));
            let left = UNCERTAIN_RETRY_WINDOW.saturating_sub(first_failure.get_or_insert_with(Instant::now).elapsed());
            tries += 1;
            if !matches!(bought, Err(PurchaseError::Uncertain(_)))
                || left.is_zero()
                || expiry::has_passed()
                || !self.wait_for_silent_replicas(&requests, tries, left).await
                || !self.replicas.may_retry()
            {
                return bought;
            }
        }
    }

    /// Returns the error for a purchase that failed before it was sent. Even that failure is uncertain if an earlier
    /// request for the same order is unanswered.
    pub fn unsent_purchase_error(&self, order: OrderId, error: PurchaseError) -> PurchaseError {
        error.uncertain_if_unanswered(&self.unanswered.begin(order, self.started.elapsed()))
    }

    /// Waits for the replicas that left a request unanswered. Returns false if they aren't ready in time.
    ///
    /// Any one of them can confirm the purchase, so the first retry waits for just one. A refusal is only final if it
    /// comes from all of them, so later retries wait for all.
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

    /// Makes one attempt at a purchase, by carrying out the steps that [`Buying`] decides.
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
                BuyingStep::Ask { .. } if expiry::has_passed() => buying.give_up(),
                BuyingStep::Ask { again: true, .. } if !self.replicas.may_retry() => buying.give_up(),
                BuyingStep::Ask { replica, pace, .. } => {
                    let alternatives: Vec<_> = buying.alternatives().cloned().collect();
                    match self.buy_at(&replica, purchase, pace, &alternatives, requests).await {
                        Ok(outcome) => buying.answered(outcome, began.elapsed()),
                        Err(error) => {
                            self.fleet().failed(&replica.name, &error);
                            tracing::warn!(peer = %replica.name, %error, "an order replica did not respond");
                            let elsewhere = error.worth_another_replica();
                            buying.unanswered(error.definite(), elsewhere, error.to_string(), began.elapsed())
                        }
                    }
                }
                BuyingStep::Wait(most) => {
                    let came = self.until_any_has_room(most).await || self.fleet().has_slow_member();
                    if !came {
                        tracing::warn!(replicas = self.fleet().summary(), "no order replica is ready");
                    }
                    buying.waited(came, self.ranked_for(turn, requests), began.elapsed())
                }
                BuyingStep::Done(receipt) => return receipt.map(|receipt| *receipt),
            };
        }
    }

    /// Returns the ready replicas in a fixed order, for reads, events and tasks. Every frontend asks the same replica
    /// first, so that one replica decides between conflicting changes, and a page shows the change that the user has
    /// just made.
    fn ranked(&self) -> Vec<Member> {
        let mut candidates = self.fleet().ready();
        home::rank(b"", &mut candidates, |member| member.name.as_str());
        candidates
    }

    /// Returns the ready replicas in the order in which a purchase tries them. This is the round robin's order, with
    /// two exceptions. A replica with an unanswered request comes first, as it may already have the order. A replica
    /// that lags, has only slow catalogs, or has recently refused purchases, comes last.
    fn ranked_for(&self, turn: Turn, requests: &PurchaseRequests<'_, ReplicaName>) -> Vec<Member> {
        let mut candidates = self.fleet().ready();
        turn.apply(&mut candidates);
        self.fleet().put_lagging_last(&mut candidates);
        // A lost contact alone changes no turn: it is often old news just after a start, and a refusal shows it anyway.
        if candidates.iter().any(|member| self.contact(member) == CatalogContact::Slow) {
            candidates.sort_by_cached_key(|member| self.contact(member));
        }
        self.refusals.put_last(&mut candidates, Instant::now());
        requests.put_first(&mut candidates, |member| &member.name);
        candidates
    }

    fn contact(&self, member: &Member) -> CatalogContact {
        self.fleet().read_detail(&member.name, CatalogContact::from_detail).unwrap_or_default()
    }

    /// Waits until the catalogs of `member` become slow, while one of the `alternatives` can sell quickly. The member still answers
    /// probes, so its buyers would otherwise wait for seconds.
    ///
    /// Never ends if they are slow already, because the member was then chosen in spite of that.
    async fn until_catalogs_are_slow(&self, member: &Member, alternatives: &[Member]) {
        let are_slow = || self.contact(member) == CatalogContact::Slow;
        if are_slow() {
            return future::pending().await;
        }
        let is_better = |other: &Member| {
            self.fleet().is_ready(&other.name)
                && !self.fleet().is_slow(&other.name)
                && self.contact(other) == CatalogContact::Quick
                && !self.refusals.has_refused(&other.name, Instant::now())
        };
        while !(are_slow() && alternatives.iter().any(is_better) && self.replicas.has_retry()) {
            tokio::time::sleep(CHECK_INTERVAL).await;
        }
    }

    /// Waits for a ready replica whose disk is not known to be full, and returns false on timeout. A full replica that
    /// is down is worth waiting for, because it may have room after its restart.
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

    /// Sends the purchase to one replica, and records in `requests` whether the replica responded.
    async fn buy_at(
        &self,
        member: &Member,
        purchase: &Purchase,
        pace: Pace,
        alternatives: &[Member],
        requests: &mut PurchaseRequests<'_, ReplicaName>,
    ) -> Result<Outcome, CallError> {
        // A replica that crashed has forgotten which catalogs it asked. `repeated` warns it that any of them may have
        // sold the order.
        let purchase = Purchase { repeated: requests.is_silent(&member.name), ..purchase.clone() };
        requests.record_request(member.name.clone());
        tracing::debug!(target: TARGET, to = %member.name, "sends the purchase to an order replica");
        let give_up = |patience| async move {
            tokio::select! {
                () = self.replicas.until_passed_over(member, patience, alternatives) => (),
                () = self.until_catalogs_are_slow(member, alternatives) => (),
            }
        };
        let answer = match pace {
            Pace::Quick => self.replicas.ask_until(member, purchase, give_up(Patience::QuickPurchase)).await,
            Pace::Patient => {
                let call = self.replicas.caller().call(member, &BuyPatiently(purchase));
                abandon_when(member, give_up(Patience::PatientPurchase), call).await
            }
        };
        match &answer {
            Ok(outcome) => {
                self.replicas.answered(&member.name);
                // After `NeedsPatience`, the same replica gets the purchase again. Don't count it twice.
                if !matches!((outcome, pace), (Err(Refused::NeedsPatience { .. }), Pace::Quick)) {
                    self.count_purchase(&member.name);
                }
                self.refusals.note(&member.name, outcome, Instant::now());
                requests.answered(outcome);
            }
            Err(error) => requests.unanswered(error.definite()),
        }
        answer
    }

    pub async fn order(&self, order: OrderId) -> Result<Receipt, OrderLookupError> {
        self.named(order.to_string()).await
    }

    /// Returns the order with this number, for operators.
    pub async fn numbered(&self, number: OrderNumber) -> Result<Receipt, OrderLookupError> {
        self.named(number.to_string()).await
    }

    async fn named(&self, id: String) -> Result<Receipt, OrderLookupError> {
        let mut candidates = self.ranked();
        if candidates.is_empty() && self.fleet().until_any_ready(READY_TIMEOUT).await {
            candidates = self.ranked();
        }
        // As a last resort, ask the replicas that are marked as down. They may have returned since the last probe.
        let (others, ready) = (self.others(&candidates), candidates.len());
        let mut last_error = OrderLookupError::Unreachable;
        let (members, query) = ([candidates, others].concat(), ReadReceipt { id });
        for (place, member) in members.iter().enumerate() {
            if place >= ready && last_error == OrderLookupError::Unknown {
                break;
            }
            let call = self.replicas.caller().call(member, &query);
            // A replica that has said that it doesn't know the order is an alternative too.
            let alternatives =
                if last_error == OrderLookupError::Unknown { &members[..] } else { &members[place + 1..] };
            match self.fleet().while_needed(member, alternatives, call).await {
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
