//! The connections to the replicas of one tier: their states, a batch queue to each, their shares, and the retry budget.
//!
//! `catalogs.rs` and `orders.rs` choose the replica and interpret the answers.

use crate::counter::Counter;
use crate::serving_replica;
use config::{Member, ReplicaName, Tier};
use domain::timeouts::Patience;
use parking_lot::Mutex;
use peers::{BatchLimits, BatchQueue, CallError, Caller, Fleet, RetryBudget};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::clock;
use serve::recent::Count;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use wire::call::Call;

/// The replicas of one tier, for requests `Q` with answers `A`.
pub struct Replicas<Q, A> {
    tier: Tier,
    fleet: Fleet,
    caller: Caller,
    queues: BTreeMap<ReplicaName, BatchQueue<Q, A>>,
    deadline: Duration,
    budget: Mutex<RetryBudget>,
    last: Mutex<Option<ReplicaName>>,
    /// The reads that each catalog has served, or the purchases of each order replica.
    served: BTreeMap<ReplicaName, Counter>,
}

impl<Q, A> Replicas<Q, A>
where
    Q: Serialize + Send + Sync + 'static,
    A: DeserializeOwned + Send + 'static,
{
    /// Starts to watch the replicas. Requests travel in batches as `message`, and are counted in `metric`.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn watch<C: Call<Response = Vec<A>>>(
        tier: Tier,
        caller: &Caller,
        members: Vec<Member>,
        message: fn(Vec<Q>) -> C,
        metric: &'static str,
    ) -> Self {
        let mut limits = BatchLimits::default();
        if tier == Tier::Order && members.len() > 1 {
            // Each replica works on one batch while the next one gathers. More calls at once would only make smaller batches.
            limits.in_flight = 1;
        }
        let queue = |to: &Member| (to.name.clone(), BatchQueue::new(caller.clone(), to.clone(), message, limits));
        let queues = members.iter().map(queue).collect();
        let budget = match tier {
            // Twice the usual one: within moments, all busy clients have had a turn at a replica that hangs, and wait there.
            Tier::Order => RetryBudget::new(400, 40, 400, clock::steady_ms()),
            Tier::Frontend | Tier::Catalog | Tier::Cart => RetryBudget::usual(clock::steady_ms()),
        };
        let counter = |to: &Member| Counter::new(metrics::counter!(metric, "to" => to.name.to_string()));
        let served = members.iter().map(|to| (to.name.clone(), counter(to))).collect();
        Self {
            tier,
            fleet: Fleet::watch(caller.clone(), members),
            caller: caller.clone(),
            queues,
            deadline: C::ROUTE.timeout,
            budget: Mutex::new(budget),
            last: Mutex::new(None),
            served,
        }
    }

    /// Returns the replicas and their states.
    pub fn fleet(&self) -> &Fleet {
        &self.fleet
    }

    /// Returns the client for requests outside the batch queues.
    pub fn caller(&self) -> &Caller {
        &self.caller
    }

    /// Sends a request to one replica, in a batch with other requests. The timeout includes the wait for a place in a batch.
    pub async fn ask(&self, member: &Member, question: Q) -> Result<A, CallError> {
        let began = Instant::now();
        let answer = tokio::time::timeout(self.deadline, self.queue(member)?.ask(question)).await;
        answer.unwrap_or_else(|_| Err(CallError::timed_out(member, began.elapsed())))
    }

    /// Sends a request to one replica, unless `give_up` ends first. If the request was still in the queue, the error is definite,
    /// so its buyer is left in no doubt.
    pub async fn ask_until(
        &self,
        member: &Member,
        question: Q,
        give_up: impl Future<Output = ()>,
    ) -> Result<A, CallError> {
        self.queue(member)?.ask_until(question, give_up).await
    }

    /// Waits until a call to `member` should be given up, because it is slow and one of the `alternatives` is ready. Without a retry
    /// in the budget, they wouldn't be asked, so the call goes on.
    pub async fn until_passed_over(&self, member: &Member, patience: Patience, alternatives: &[Member]) {
        let has_better_choice =
            || alternatives.iter().any(|other| self.fleet.is_ready(&other.name)) && self.has_retry();
        self.fleet.until_dispensable(&member.name, Some(patience), has_better_choice).await;
    }

    /// Whether a request to this replica would join others that wait for their call.
    pub fn is_gathering(&self, member: &Member) -> bool {
        self.queue(member).is_ok_and(BatchQueue::is_gathering)
    }

    fn queue(&self, member: &Member) -> Result<&BatchQueue<Q, A>, CallError> {
        self.queues.get(&member.name).ok_or_else(|| CallError::Busy { to: member.name.clone() })
    }

    pub fn answered_last(&self) -> Option<ReplicaName> {
        self.last.lock().clone()
    }

    /// Records that a replica answered.
    pub fn answered(&self, name: &ReplicaName) {
        self.fleet.worked(name);
        *self.last.lock() = Some(name.clone());
    }

    /// Records that a replica has served a read or a purchase, for its share and for the header of the response.
    pub fn count_served(&self, name: &ReplicaName) {
        serving_replica::record(name);
        if let Some(counter) = self.served.get(name) {
            counter.increment();
        }
    }

    /// Returns how many reads or purchases each replica has served for this frontend.
    pub fn served(&self) -> BTreeMap<String, Count> {
        self.served.iter().map(|(name, counter)| (name.to_string(), counter.read())).collect()
    }

    /// Counts a request that is sent for the first time. It earns a part of a retry.
    pub fn first_try(&self) {
        self.budget.lock().first_try();
    }

    /// Whether the budget has a retry left, without using it.
    pub fn has_retry(&self) -> bool {
        self.budget.lock().left(clock::steady_ms()) > 0
    }

    /// Whether a failed request may be sent to another replica. The budget keeps retries from overloading the tier.
    pub fn may_retry(&self) -> bool {
        let may = self.budget.lock().may_retry(clock::steady_ms());
        let allowed = if may { "yes" } else { "no" };
        metrics::counter!("frontend_retries_total", "tier" => self.tier.as_str(), "allowed" => allowed).increment(1);
        may
    }
}
