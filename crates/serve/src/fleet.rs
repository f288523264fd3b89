//! Tracks which other replicas are ready for requests.
//!
//! A prober requests the `/readyz` of each member several times a second, and callers report the result of each call. A failed
//! call marks the member down at once, and only a probe that started later marks it ready again. The state is a hint for
//! routing, never a proof: a ready member may be dead when it is called. Retries are in `budget`.

mod probe;
mod table;

pub use table::{Seen, State};

use crate::caller::{CallError, Caller};
use crate::clock;
use cluster::{Member, ReplicaName};
use std::fmt;
use std::sync::Arc;
use std::time::{Duration, Instant};
use table::Table;
use tokio::task::JoinSet;

/// Time between two checks whether a called member still answers probes.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);

/// A monitored set of replicas. Clones share the state; the probes end when the last one is dropped.
#[derive(Clone)]
pub struct Fleet(Arc<Inner>);

struct Inner {
    members: Vec<Member>,
    table: Arc<Table>,
    /// Aborts the probers when dropped.
    _probers: JoinSet<()>,
}

impl Fleet {
    /// Starts a probing task for each of `members`, on the current runtime.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    #[expect(clippy::needless_pass_by_value, reason = "the fleet is the owner of its caller: it hands out clones")]
    pub fn watch(caller: Caller, members: Vec<Member>) -> Self {
        let table = Arc::new(Table::new(&members));
        let mut probers = JoinSet::new();
        for (at, member) in members.iter().enumerate() {
            probers.spawn(task::essential(probe::forever(Arc::clone(&table), at, caller.clone(), member.clone())));
        }
        Self(Arc::new(Inner { members, table, _probers: probers }))
    }

    /// Probes a member once, without monitoring it.
    pub async fn look_at(caller: &Caller, member: &Member) -> Seen {
        let mut seen = Seen::unknown(member, clock::now_ms());
        seen.state = seen.found(probe::probe(caller, member).await);
        seen
    }

    /// Returns all members, in the order of [`Self::watch`].
    pub fn members(&self) -> &[Member] {
        &self.0.members
    }

    /// Returns the ready members, in the order of [`Self::watch`].
    ///
    /// If none is ready, returns those in unknown state. Empty if all are down or not ready.
    pub fn ready(&self) -> Vec<Member> {
        self.0.table.candidates()
    }

    /// Whether this member is ready; false for other replicas.
    pub fn is_ready(&self, name: &ReplicaName) -> bool {
        self.0.table.is_ready(name)
    }

    /// Whether this member does not respond. A member that is starting or in unknown state is not down.
    pub fn is_down(&self, name: &ReplicaName) -> bool {
        self.0.table.is_down(name)
    }

    /// Whether this process has only just started. So have the members, usually, and a failed call is no reason for a warning.
    pub fn is_starting(&self) -> bool {
        self.0.table.is_starting()
    }

    /// Returns for how long this member has not been ready, whether it is down or starting; zero if it is ready.
    pub fn downtime(&self, name: &ReplicaName) -> Duration {
        self.0.table.downtime(name)
    }

    /// Executes `call` to `member`, but gives up when the member stops answering probes. A paused process and a broken link keep
    /// connections open, and probes notice them long before the timeout of a purchase.
    ///
    /// # Errors
    /// The error of the call, or [`CallError::TimedOut`].
    pub async fn while_up<T>(
        &self,
        member: &Member,
        call: impl Future<Output = Result<T, CallError>>,
    ) -> Result<T, CallError> {
        let began = Instant::now();
        tokio::select! {
            biased;
            answer = call => answer,
            () = self.until_silent(&member.name) => Err(CallError::timed_out(member, began.elapsed())),
        }
    }

    /// Waits until this member has been down at two checks in a row, so that a single late probe ends no call.
    pub async fn until_silent(&self, name: &ReplicaName) {
        let mut silent_for = 0;
        while silent_for < 2 {
            tokio::time::sleep(CHECK_INTERVAL).await;
            silent_for = if self.is_down(name) { silent_for + 1 } else { 0 };
        }
    }

    /// Reports a failed call to `name`. If the error shows that it is down, it is marked so until a probe succeeds.
    pub fn failed(&self, name: &ReplicaName, error: &CallError) {
        if error.shows_it_is_down() {
            self.0.table.mark_down(name, &error.to_string());
        }
    }

    /// Reports a successful call to `name`. Marks a member in unknown state ready, and probes one that is down at once.
    ///
    /// The call alone does not mark it ready: the response may be older than the failure, and a replica that is stopping still
    /// finishes its calls.
    pub fn worked(&self, name: &ReplicaName) {
        self.0.table.heard_from(name);
    }

    /// Waits for this member to become ready, at most `patience`. Returns whether it did. Does not poll.
    pub async fn until_ready(&self, name: &ReplicaName, patience: Duration) -> bool {
        let ready = self.0.table.until(|seen| seen.member.name == *name && seen.state == State::Ready);
        tokio::time::timeout(patience, ready).await.is_ok()
    }

    /// Waits for any member to become ready, at most `patience`. Returns whether one did. Does not poll.
    pub async fn until_any_ready(&self, patience: Duration) -> bool {
        let ready = self.0.table.until(|seen| seen.state == State::Ready);
        tokio::time::timeout(patience, ready).await.is_ok()
    }

    /// Waits until this member is down. Does not poll.
    pub async fn until_down(&self, name: &ReplicaName) {
        self.0.table.until(|seen| seen.member.name == *name && matches!(seen.state, State::Down(_))).await;
    }

    /// Returns the state of all members in one line, for the log when no member is available.
    pub fn summary(&self) -> String {
        let states = self.view().into_iter().map(|seen| format!("{} {}", seen.member.name, seen.state));
        states.collect::<Vec<_>>().join("; ")
    }

    /// Returns the state of all members in their order, for operators and metrics.
    pub fn view(&self) -> Vec<Seen> {
        self.0.table.view()
    }
}

impl fmt::Debug for Fleet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Fleet").field(&self.view()).finish()
    }
}
