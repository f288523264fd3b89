//! Tracks which other replicas are ready for requests.
//!
//! A prober requests the `/readyz` of each member several times a second, and callers report the result of each call. A failed
//! call marks the member down at once, and only a probe that started later marks it ready again. The state is a hint for
//! routing, never a proof: a ready member may be dead when it is called. Retries are in `budget`.
//!
//! A member whose answers are late counts as down too, so callers prefer the others. But it may only be slow, so it is still called
//! and waited for if there is no better choice. It is *gone* once a connection was refused, or a probe has timed out.

mod probe;
mod table;

pub use table::{Seen, State};

use crate::caller::{CallError, Caller};
use config::{Member, ReplicaName};
use domain::timeouts::{self, Patience};
use probe::Prober;
use serde_json::Value;
use serve::{clock, expiry};
use std::fmt;
use std::sync::Arc;
use std::time::{Duration, Instant};
use table::Table;
use tokio::task::JoinSet;

/// Time between two checks whether a called member still answers probes.
pub const CHECK_INTERVAL: Duration = Duration::from_millis(100);

/// A monitored set of replicas. Clones share the state; the probes end when the last one is dropped.
#[derive(Clone)]
pub struct Fleet(Arc<Inner>);

struct Inner {
    members: Vec<Member>,
    table: Arc<Table>,
    caller: Caller,
    /// Aborts the probers when dropped.
    _probers: JoinSet<()>,
}

impl Fleet {
    /// Starts a probing task for each of `members`, on the current runtime.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn watch(caller: Caller, members: Vec<Member>) -> Self {
        let table = Arc::new(Table::new(&members));
        let mut probers = JoinSet::new();
        for (at, member) in members.iter().enumerate() {
            let prober = Prober { table: Arc::clone(&table), at, caller: caller.clone(), member: member.clone() };
            probers.spawn(task::essential(prober.run()));
        }
        Self(Arc::new(Inner { members, table, caller, _probers: probers }))
    }

    /// Probes a member once, without monitoring it.
    pub async fn look_at(caller: &Caller, member: &Member) -> Seen {
        let mut seen = Seen::unknown(member, clock::now_ms());
        seen.state = seen.found(probe::look(caller, member).await);
        seen
    }

    /// Returns all members, in the order of [`Self::watch`].
    pub fn members(&self) -> &[Member] {
        &self.0.members
    }

    /// Returns the ready members, in the order of [`Self::watch`].
    ///
    /// If none is ready, returns those in unknown state, and those that may only be slow.
    pub fn ready(&self) -> Vec<Member> {
        self.0.table.candidates()
    }

    /// Moves lagging members to the end. A member lags if its last probe took longer than `MAX_ROUND_TRIP`. It still answers, but a
    /// purchase would take seconds there.
    pub fn put_lagging_last(&self, members: &mut [Member]) {
        members.sort_by_key(|member| self.0.table.slow_probes(&member.name) > 0);
    }

    /// Whether this member has lagged in several probes in a row. A single slow probe may only mean that a packet was lost.
    pub fn keeps_lagging(&self, name: &ReplicaName) -> bool {
        self.0.table.slow_probes(name) > 1
    }

    /// Whether this member is ready; false for other replicas.
    pub fn is_ready(&self, name: &ReplicaName) -> bool {
        self.0.table.is_ready(name)
    }

    /// Whether this member does not respond. A member that is starting or in unknown state is not down.
    pub fn is_down(&self, name: &ReplicaName) -> bool {
        self.0.table.is_down(name)
    }

    /// Whether this member is down, and not merely slow.
    pub fn is_gone(&self, name: &ReplicaName) -> bool {
        self.is_down(name) && !self.0.table.may_be_slow(name)
    }

    /// Whether this member is gone, or has been silent for so long that customers should be served without it.
    pub fn is_absent(&self, name: &ReplicaName) -> bool {
        self.is_gone(name) || self.is_down(name) && self.downtime(name) > timeouts::ABSENCE
    }

    /// Whether any member may only be slow.
    pub fn has_slow_member(&self) -> bool {
        self.members().iter().any(|member| self.0.table.may_be_slow(&member.name))
    }

    /// Whether this member lags, or is late for a probe.
    pub fn is_slow(&self, name: &ReplicaName) -> bool {
        self.0.table.may_be_slow(name) || self.0.table.slow_probes(name) > 0
    }

    /// Reads from the details in this member's last `/readyz`; `None` for other replicas.
    pub fn read_detail<T>(&self, name: &ReplicaName, read: impl FnOnce(&Value) -> T) -> Option<T> {
        self.0.table.read_detail(name, read)
    }

    /// Returns the round trip to the farthest replica that this process probes.
    pub fn round_trip(&self) -> Duration {
        self.0.caller.round_trip()
    }

    /// Whether this process has only just started. So have the members, usually, and a failed call is no reason for a warning.
    pub fn is_starting(&self) -> bool {
        self.0.table.is_starting()
    }

    /// Returns for how long this member has not been ready, whether it is down or starting; zero if it is ready.
    pub fn downtime(&self, name: &ReplicaName) -> Duration {
        self.0.table.downtime(name)
    }

    /// Executes a `call` that its caller can do without, and gives up when the member stops answering probes. A paused process and
    /// a broken link keep connections open, and probes notice them long before a timeout does.
    ///
    /// # Errors
    /// The error of the call, or [`CallError::TimedOut`].
    pub async fn while_up<T, E: From<CallError>>(
        &self,
        member: &Member,
        call: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        abandon_when(member, self.until_dispensable(&member.name, None, || true), call).await
    }

    /// Like [`Self::while_up`], but gives up only while one of the `alternatives` is ready.
    ///
    /// # Errors
    /// The error of the call, or [`CallError::TimedOut`].
    pub async fn while_needed<T>(
        &self,
        member: &Member,
        alternatives: &[Member],
        call: impl Future<Output = Result<T, CallError>>,
    ) -> Result<T, CallError> {
        let has_better_choice = || alternatives.iter().any(|other| other != member && self.is_ready(&other.name));
        abandon_when(member, self.until_dispensable(&member.name, None, has_better_choice), call).await
    }

    /// Waits until a call to `name` should be given up: the caller has a better choice, and the member is silent or has used up the
    /// caller's `patience`. Also ends at the deadline of a purchase.
    pub async fn until_dispensable(
        &self,
        name: &ReplicaName,
        patience: Option<Patience>,
        has_better_choice: impl Fn() -> bool,
    ) {
        let began = Instant::now();
        let mut silent_checks = 0;
        while !expiry::has_passed() {
            tokio::time::sleep(CHECK_INTERVAL).await;
            // Two checks in a row, so that a single late probe ends no call.
            silent_checks = if self.is_down(name) { silent_checks + 1 } else { 0 };
            let is_late =
                patience.is_some_and(|patience| began.elapsed() > patience.with_round_trip(self.round_trip()));
            if (silent_checks >= 2 || is_late) && has_better_choice() {
                return;
            }
        }
    }

    /// Reports a failed call to `name`. If the error shows that it is down, it is marked so until a probe succeeds.
    pub fn failed(&self, name: &ReplicaName, error: &CallError) {
        if matches!(error, CallError::TimedOut { .. }) {
            self.0.table.mark_silent(name, error.to_string());
        } else if error.shows_it_is_down() {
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

    /// Requests an early probe of each member that is down. A prober that is backing off after lost connections ignores that.
    pub fn probe_down_members(&self) {
        for member in self.members().iter().filter(|member| self.is_down(&member.name)) {
            self.0.table.heard_from(&member.name);
        }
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

/// Executes `call` to `member`, unless `give_up` ends first.
///
/// # Errors
/// The error of the call, or [`CallError::TimedOut`].
pub async fn abandon_when<T, E: From<CallError>>(
    member: &Member,
    give_up: impl Future<Output = ()>,
    call: impl Future<Output = Result<T, E>>,
) -> Result<T, E> {
    let began = Instant::now();
    tokio::select! {
        biased;
        answer = call => answer,
        () = give_up => Err(CallError::timed_out(member, began.elapsed()).into()),
    }
}

impl fmt::Debug for Fleet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Fleet").field(&self.view()).finish()
    }
}
