//! Replication: copies journal entries between a replica and its peers.
//!
//! Each journal has a single writer, usually its *actor*, and is copied strictly in order, so there is no need for a leader or
//! a vote. A journal's *head*, its latest entry, shows how much of the journal a replica has.
//!
//! Two tasks run for each peer:
//!
//! - The *push* task sends our own entries once they are committed. The peer responds with its heads, which tell us
//!   where to continue. This makes replication fast. A stand-in also pushes the journals that it writes for others.
//! - The *pull* task regularly compares heads with the peer, and fetches what we lack of any actor's journal. This
//!   makes replication complete. If A pushes an entry to B and dies before it reaches C, then C pulls the entry from B.
//!
//! The tasks need no coordination, because a replica ignores entries that it already has. Nor is there a queue of
//! unsent messages to lose in a crash: the journal is the queue. A replica that was down catches up by the same pull.
//!
//! If two replicas hold different entries at one position, the journal has forked, and its actor is *frozen*: no more
//! of its entries are accepted. The pull task spreads that news too.

use crate::http::{MAX_ENTRIES, Pull, Push, ReadHeads};
use crate::{Published, Replica, Stored, WriteError, store};
use config::Member;
use domain::timeouts;
use journal::{ActorId, Frozen, Heads, Held, Run};
use peers::{CallError, Caller, Fleet};
use serve::task;
use sql::Data;
use std::collections::BTreeSet;
use std::iter::once;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};
use wire::call::Call as _;
use wire::readiness::{CatchUp, JournalDetail};

/// Time between two comparisons of heads.
const INTERVAL: Duration = Duration::from_secs(1);
/// A peer with this many missing entries is catching up, and no purchase waits for its copy.
const FAR_BEHIND: u64 = 2000;

/// Why the entries of a peer could not all be read.
#[derive(Debug, thiserror::Error)]
pub enum CatchUpError {
    /// The peer does not answer.
    #[error(transparent)]
    ReplicaError(#[from] CallError),
    /// Its entries can't be written here.
    #[error(transparent)]
    NotWritten(#[from] WriteError),
    /// The peer reported entries that it then didn't send, or that we couldn't accept.
    #[error("some of its journal entries are still missing")]
    Incomplete,
}

/// Delay before the next push to a peer that accepted nothing.
const PAUSE: Duration = Duration::from_millis(200);

enum PushResult {
    /// The peer has new entries.
    Accepted,
    /// There was nothing to push.
    Nothing,
    /// The peer accepted nothing, because it lacks an earlier entry or has frozen this actor; or the entries can't be read here.
    NoProgress,
}

/// How entries are pushed.
#[derive(Clone, Copy, Debug)]
pub struct Pushes {
    /// The route at which the peers receive pushes.
    pub path: &'static str,
    /// Minimum time between two pushes; zero if a customer waits for the copy. Entries that are written meanwhile travel
    /// together and are stored in one commit.
    pub min_interval: Duration,
}

/// The links of one replica to its peers.
pub struct Links<M: Stored> {
    replica: Replica<M>,
    caller: Caller,
    fleet: Fleet,
    pushes: Pushes,
    start: Arc<Start>,
}

/// When the links started, and how many entries the replica had then.
struct Start {
    at: Instant,
    entries: u64,
    catch_up: OnceLock<CatchUp>,
}

fn count_entries(published: &Published) -> u64 {
    published.held.heads.values().map(|head| head.seq).sum()
}

impl<M: Stored> Clone for Links<M> {
    fn clone(&self) -> Self {
        let (replica, caller, fleet) = (self.replica.clone(), self.caller.clone(), self.fleet.clone());
        Self { replica, caller, fleet, pushes: self.pushes, start: Arc::clone(&self.start) }
    }
}

impl<M: Stored> Links<M> {
    /// Starts two tasks for each peer: one pushes, one pulls.
    pub fn start(replica: Replica<M>, caller: Caller, fleet: Fleet, pushes: Pushes) -> Self {
        let start =
            Start { at: Instant::now(), entries: count_entries(&replica.published()), catch_up: OnceLock::new() };
        let links = Self { replica, caller, fleet, pushes, start: Arc::new(start) };
        for peer in links.fleet.members() {
            task::spawn(links.clone().push(peer.clone()));
            task::spawn(links.clone().keep_catching_up(peer.clone()));
        }
        task::spawn(links.clone().notice_returning_peers());
        links
    }

    /// Records that the replica has read what it missed while it was down.
    pub fn finish_catch_up(&self) {
        self.start.catch_up.get_or_init(|| CatchUp {
            entries: count_entries(&self.replica.published()).saturating_sub(self.start.entries),
            took_ms: u64::try_from(self.start.at.elapsed().as_millis()).unwrap_or(u64::MAX),
        });
    }

    /// The peers whose copies are worth waiting for: those that are not known to be down or lagging, and not far behind.
    pub fn keeping_up(&self) -> Vec<String> {
        let published = self.replica.published();
        let Some(me) = published.me else { return Vec::new() };
        let near = |peer: &&Member| {
            let held = self.replica.held_by(peer.name.as_str(), me);
            let is_responsive = !self.fleet.is_down(&peer.name) && !self.fleet.keeps_lagging(&peer.name);
            is_responsive && held + FAR_BEHIND >= published.seq(me)
        };
        self.fleet.members().iter().filter(near).map(|peer| peer.name.to_string()).collect()
    }

    /// Returns how long a change should wait for the copies of those peers.
    pub fn copy_wait(&self) -> Duration {
        timeouts::copy_wait(self.fleet.round_trip())
    }

    pub fn ready_peers(&self) -> Vec<Member> {
        self.fleet.ready()
    }

    /// The details in `/readyz` that every replica with a journal reports.
    pub fn detail(&self) -> JournalDetail {
        let published = self.replica.published();
        let written = |me| once(me).chain(published.held.journals_handed_to(me));
        let lacks = |peer: String| {
            let missing = |journal| published.seq(journal).saturating_sub(self.replica.held_by(&peer, journal));
            let entries = published.me.into_iter().flat_map(written).map(missing).sum();
            (peer, entries)
        };
        let heads = published.held.heads.iter().map(|(actor, head)| (actor.to_string(), head.seq));
        JournalDetail {
            database_fails: published.is_failing || published.is_full,
            actor: published.me.map(|me| me.to_string()),
            heads: heads.collect(),
            recent_pushes: Some(self.replica.pushes.in_window()),
            catch_up: self.start.catch_up.get().copied(),
            lag: Some(self.peers().into_iter().map(lacks).collect()),
            frozen: published.held.frozen.iter().map(|(actor, reason)| (actor.to_string(), reason.clone())).collect(),
            retired: published.held.retired.keys().map(ToString::to_string).collect(),
        }
    }

    /// The names of all peers.
    pub fn peers(&self) -> Vec<String> {
        self.fleet.members().iter().map(|peer| peer.name.to_string()).collect()
    }

    /// Pulls all entries that `peer` has and this replica lacks, once.
    ///
    /// # Errors
    /// When the peer does not answer, or its entries can't be accepted. Then entries are still missing.
    pub async fn catch_up_with(&self, peer: &Member) -> Result<(), CatchUpError> {
        self.catch_up(peer, None).await
    }

    /// Like [`Self::catch_up_with`], for a caller that can go on without a peer that doesn't answer probes.
    pub async fn catch_up_unless_silent(&self, peer: &Member) -> Result<(), CatchUpError> {
        self.fleet.while_up(peer, self.catch_up_with(peer)).await
    }

    /// Like [`Self::catch_up_with`], for all but the `lost` peers. Returns the actors that none of the others uses.
    pub async fn catch_up_without(&self, lost: &BTreeSet<String>) -> Result<BTreeSet<ActorId>, CatchUpError> {
        let mut living = BTreeSet::from_iter(self.replica.published().me);
        for peer in self.fleet.members().iter().filter(|peer| !lost.contains(peer.name.as_str())) {
            self.catch_up_with(peer).await?;
            living.extend(self.replica.actor_of(peer.name.as_str()));
        }
        Ok(self.replica.published().held.heads.keys().copied().filter(|actor| !living.contains(actor)).collect())
    }

    /// Compares heads with `peer`, and pulls the missing entries.
    ///
    /// `earlier` is our state after the previous comparison. If our copy of the peer's own journal has grown since
    /// then, its pushes are getting through. Missing entries of that journal then trigger no pull, or they would
    /// travel twice.
    async fn catch_up(&self, peer: &Member, earlier: Option<&Published>) -> Result<(), CatchUpError> {
        let name = peer.name.as_str();
        let report_count = self.replica.report_count(name);
        let report = self.caller.call(peer, &ReadHeads).await?;
        // The peer may be back although the fleet has not noticed yet.
        self.fleet.worked(&peer.name);
        let theirs = &report.held.heads;
        self.replica.report(name, report.me, |reach| reach.report_unless_overtaken(name, theirs, report_count));
        let Held { frozen, .. } = &report.held;
        // Freeze any retired actor that has kept on writing.
        self.replica.freeze(self.replica.published().held.written_after_retirement(theirs));
        // Entries of a frozen actor are ignored, so an actor whose entries are still missing is frozen only after the pull.
        self.replica.freeze(self.ready_to_freeze(frozen, theirs));
        let now = self.replica.published();
        let is_pushed = |actor: &ActorId| {
            report.me == Some(*actor)
                && !frozen.contains_key(actor)
                && earlier.is_some_and(|earlier| earlier.seq(*actor) < now.seq(*actor))
        };
        let mut targets = theirs.clone();
        targets.retain(|actor, _| !is_pushed(actor));
        self.pull_until(peer, &targets).await?;
        self.replica.freeze(frozen.clone());
        Ok(())
    }

    /// Returns the `frozen` actors whose journals we hold at least up to the peer's heads, `theirs`. If our own actor
    /// is frozen, it is included regardless, so that it stops writing at once.
    fn ready_to_freeze(&self, frozen: &Frozen, theirs: &Heads) -> Frozen {
        let published = self.replica.published();
        let ahead = |actor: &ActorId| theirs.get(actor).is_some_and(|head| head.seq > published.seq(*actor));
        let now = frozen.iter().filter(|(actor, _)| published.me == Some(**actor) || !ahead(actor));
        now.map(|(actor, reason)| (*actor, reason.clone())).collect()
    }

    /// Pulls until this replica has everything up to the peer's heads `theirs`.
    async fn pull_until(&self, peer: &Member, theirs: &Heads) -> Result<(), CatchUpError> {
        loop {
            let before = self.replica.published();
            if !before.held.lacks(theirs) {
                return Ok(());
            }
            let pull = Pull { held: before.held.pull_positions() };
            let runs = self.caller.call(peer, &pull).await?;
            if let Err(error) = self.replica.receive(runs, Pull::ROUTE.path).await {
                tracing::warn!(peer = %peer.name, %error, "can't store the peer's journal entries");
                return Err(error.into());
            }
            if self.replica.published().held.heads == before.held.heads {
                return Err(CatchUpError::Incomplete);
            }
        }
    }

    /// Runs the pull task for one peer.
    async fn keep_catching_up(self, peer: Member) {
        let mut earlier = None;
        // A closed queue means that the process is stopping.
        while !self.replica.queue.is_closed() {
            let result = self.catch_up(&peer, earlier.as_deref()).await;
            earlier = Some(self.replica.published());
            let pause = match result {
                // If its entries can't be accepted, an immediate retry would not help.
                Ok(()) | Err(CatchUpError::NotWritten(_) | CatchUpError::Incomplete) => INTERVAL,
                // Ask again as soon as the peer is back, because its report tells us which actor it now is.
                Err(_) if self.fleet.until_ready(&peer.name, INTERVAL).await => PAUSE / 4,
                Err(_) => PAUSE,
            };
            serve::idle::pause(pause).await;
        }
    }

    /// A peer that returns asks for our heads before it reports ready. Changes must wait for its copy from then on, because frontends
    /// may read from it at once. The next regular probe could be too late.
    async fn notice_returning_peers(self) {
        loop {
            tokio::select! {
                () = self.replica.heads_requests.notified() => self.fleet.probe_down_members(),
                () = self.replica.queue.closed() => return,
            }
        }
    }

    /// Runs the push task for one peer. Only one push is in flight at a time, and entries that are committed meanwhile
    /// go into the next.
    async fn push(self, peer: Member) {
        let mut follow = self.replica.follow();
        loop {
            match self.push_once(&peer).await {
                // A sleep of zero would wait for the timer's next millisecond.
                Ok(PushResult::Accepted) if self.pushes.min_interval.is_zero() => (),
                Ok(PushResult::Accepted) => tokio::time::sleep(self.pushes.min_interval).await,
                Ok(PushResult::Nothing) => {
                    if follow.changed().await.is_err() {
                        return;
                    }
                }
                Ok(PushResult::NoProgress) => tokio::time::sleep(PAUSE).await,
                Err(error) => {
                    tracing::debug!(peer = %peer.name, %error, "a push failed and will be retried");
                    self.fleet.failed(&peer.name, &error);
                    // Retry soon, even if the peer is still starting, because a customer may be waiting for the copy.
                    self.fleet.until_ready(&peer.name, PAUSE / 2).await;
                    tokio::time::sleep(PAUSE / 4).await;
                }
            }
        }
    }

    /// Pushes the entries that `peer` is not known to hold.
    async fn push_once(&self, peer: &Member) -> Result<PushResult, CallError> {
        let published = self.replica.published();
        let name = peer.name.as_str();
        let Some(me) = published.me else { return Ok(PushResult::Nothing) };
        let is_lacking = |journal: &ActorId| self.replica.held_by(name, *journal) < published.seq(*journal);
        let journals: Vec<_> = once(me).chain(published.held.journals_handed_to(me)).filter(is_lacking).collect();
        if journals.is_empty() || published.held.has_ended(me) {
            return Ok(PushResult::Nothing);
        }
        let mut runs = Vec::new();
        for journal in journals {
            runs.extend(self.entries_after(journal, self.replica.held_by(name, journal), published.seq(journal)).await);
        }
        // There are more entries. If they can't be read now, the push is retried.
        if runs.is_empty() {
            return Ok(PushResult::NoProgress);
        }
        let push = Push { runs, path: self.pushes.path };
        let pushed = self.caller.call(peer, &push).await?;
        self.replica.report(name, pushed.me, |reach| reach.report(name, &pushed.heads));
        let has_grown = |run: &Run| self.replica.held_by(name, run.actor) > run.after.seq;
        Ok(if push.runs.iter().any(has_grown) { PushResult::Accepted } else { PushResult::NoProgress })
    }

    /// Returns the entries of a journal after `held`. Recent entries of our own come from memory, and others from the database.
    async fn entries_after(&self, actor: ActorId, held: u64, upto: u64) -> Option<Run> {
        let recent = self.replica.tail().as_ref().and_then(|tail| tail.after(actor, held, MAX_ENTRIES as usize));
        if recent.is_some() {
            return recent;
        }
        let look = move |journal: &dyn Data| store::run_after(journal, actor, held, upto, MAX_ENTRIES);
        self.replica.readers().read(look).await.unwrap_or_else(|error| {
            tracing::error!(%error, "the journal can't be read for a push");
            None
        })
    }
}
