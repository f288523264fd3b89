//! The connections to the replicas of one tier: their states, a batch queue to each, and the retry budget.
//!
//! `catalogs.rs` and `orders.rs` choose the replica and interpret the answers.

use cluster::{Member, ReplicaName, Tier};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::{BatchLimits, BatchQueue, CallError, Caller, Fleet, RetryBudget, clock};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

/// The replicas of one tier, for requests `Q` with answers `A`.
pub struct Replicas<Q, A> {
    tier: Tier,
    fleet: Fleet,
    caller: Caller,
    queues: Vec<(ReplicaName, BatchQueue<Q, A>)>,
    deadline: Duration,
    budget: Mutex<RetryBudget>,
    last: Mutex<Option<ReplicaName>>,
}

impl<Q, A> Replicas<Q, A>
where
    Q: Serialize + Send + Sync + 'static,
    A: DeserializeOwned + Send + 'static,
{
    /// Starts to watch the replicas. Requests go to `path` and time out after `deadline`.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn watch(tier: Tier, caller: &Caller, members: Vec<Member>, path: &str, deadline: Duration) -> Self {
        let limits = BatchLimits { deadline, ..BatchLimits::default() };
        let queue = |to: &Member| (to.name.clone(), BatchQueue::new(caller.clone(), to.clone(), path, limits));
        let queues = members.iter().map(queue).collect();
        let budget = match tier {
            // Twice the usual one, because the failure of one replica meets all purchases.
            Tier::Order => RetryBudget::new(400, 40, 400, clock::steady_ms()),
            Tier::Frontend | Tier::Catalog | Tier::Cart => RetryBudget::usual(clock::steady_ms()),
        };
        Self {
            tier,
            fleet: Fleet::watch(caller.clone(), members),
            caller: caller.clone(),
            queues,
            deadline,
            budget: Mutex::new(budget),
            last: Mutex::new(None),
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
        let Some((_, queue)) = self.queues.iter().find(|(name, _)| *name == member.name) else {
            return Err(CallError::Busy { to: member.name.clone() });
        };
        let began = Instant::now();
        let answer = tokio::time::timeout(self.deadline, queue.ask(question)).await;
        answer.unwrap_or_else(|_| Err(CallError::timed_out(member, began.elapsed())))
    }

    pub fn answered_last(&self) -> Option<ReplicaName> {
        self.last.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Records that a replica answered.
    pub fn answered(&self, name: &ReplicaName) {
        self.fleet.worked(name);
        *self.last.lock().unwrap_or_else(PoisonError::into_inner) = Some(name.clone());
    }

    /// Counts a request that is sent for the first time. It earns a part of a retry.
    pub fn first_try(&self) {
        self.budget.lock().unwrap_or_else(PoisonError::into_inner).first_try();
    }

    /// Whether a failed request may be sent to another replica. The budget keeps retries from overloading the tier.
    pub fn may_retry(&self) -> bool {
        let may = self.budget.lock().unwrap_or_else(PoisonError::into_inner).may_retry(clock::steady_ms());
        let allowed = if may { "yes" } else { "no" };
        metrics::counter!("frontend_retries_total", "tier" => self.tier.as_str(), "allowed" => allowed).increment(1);
        may
    }
}
