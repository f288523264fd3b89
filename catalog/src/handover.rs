//! Keeps everything on sale while a catalog is stopped on purpose. `crates/journal/src/handover.rs` explains why this is safe.
//!
//! Suppose catalogB gets SIGTERM:
//!
//! 1. It asks catalogA to stand in, hands its journal over, and waits until catalogA has read that. This takes a few entries,
//!    however many books the shop has.
//! 2. catalogA now sells catalogB's copies, packs its orders, and is the home of its books ([`duties`]).
//! 3. When catalogB starts again, it catches up and asks for its journal. It is not ready before it has it.
//!
//! If a step fails, catalogB just stops, and its copies wait for it as after a crash. A catalog that has handed over can't sell
//! until it has heard from its stand-in. So when the whole shop closes, the launcher says so first, and nothing is handed over.

mod duties;
mod resume;

pub(crate) use duties::{Duties, Duty};
pub(crate) use resume::{follow_handovers, keep_taking_back, take_back};

use crate::peers::Peers;
use crate::retirement::Retirements;
use config::Member;
use domain::timeouts::Patience;
use domain::{Problem, ProblemKind};
use futures::future::join_all;
use journal::ActorId;
use parking_lot::Mutex;
use peers::CallError;
use serve::Readiness;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use stock::command::Command;
use tokio::time::sleep;
use wire::calls::OfferHandover;
use wire::handover::HandBack;

/// Pause before a handover. When a machine shuts down, the other catalog gets its own signal within this time, and declines.
const SIGNAL_SPREAD: Duration = Duration::from_millis(150);
/// How long the announcement holds that the shop closes. The launcher may fail before it has stopped this catalog.
const CLOSING_TIME: Duration = Duration::from_mins(1);

/// Both sides of a handover: stopping, and standing in. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Handovers {
    peers: Peers,
    readiness: Readiness,
    retirements: Retirements,
    is_stopping: Arc<AtomicBool>,
    /// When the launcher announced that the shop closes.
    closing: Arc<Mutex<Option<Instant>>>,
}

impl Handovers {
    pub(crate) fn new(peers: Peers, readiness: Readiness, retirements: Retirements) -> Self {
        Self { peers, readiness, retirements, is_stopping: Arc::default(), closing: Arc::default() }
    }

    /// Records that all catalogs are about to stop.
    pub(crate) fn announce_closing(&self) {
        *self.closing.lock() = Some(Instant::now());
    }

    /// Whether this catalog can take part in a handover, on either side. A retirement has fixed where some journals end.
    fn is_available(&self) -> bool {
        let closing = *self.closing.lock();
        self.readiness.is_ready()
            && closing.is_none_or(|since| since.elapsed() > CLOSING_TIME)
            && !self.retirements.are_under_way()
    }

    /// Hands this catalog's work to a peer, if one takes it. Runs once, when the process is told to stop.
    pub(crate) async fn hand_over(&self) {
        self.is_stopping.store(true, Ordering::SeqCst);
        if self.peers.replica.is_shared() && self.peers.catalogs.len() > 1 && self.is_available() {
            // The others have all data. Callers only have to learn that this catalog is leaving.
            return self.readiness.drain(self.peers.fleet.round_trip()).await;
        }
        if self.peers.fleet.members().is_empty() || !self.is_available() {
            return;
        }
        sleep(SIGNAL_SPREAD).await;
        let Some((stand_in, actor)) = self.find_stand_in().await else {
            return tracing::info!("no catalog can stand in: this one's copies and orders wait until it is back");
        };
        match self.pass_journals(stand_in, actor).await {
            Ok(()) => tracing::info!(stand_in = %stand_in.name, "handed over"),
            Err(error) => {
                tracing::warn!(%error, "can't hand over: this catalog's copies and orders wait until it is back");
            }
        }
        // Asked again, the peers read the handover at once.
        tokio::join!(self.ask_peers(), self.readiness.drain(self.peers.fleet.round_trip()));
    }

    async fn find_stand_in(&self) -> Option<(&Member, ActorId)> {
        self.ask_peers().await.into_iter().find_map(|(peer, answer)| Some((peer, answer.ok()??)))
    }

    async fn ask_peers(&self) -> Vec<(&Member, Result<Option<ActorId>, CallError>)> {
        let Peers { me, fleet, caller, .. } = &self.peers;
        // The peer has to catch up first. A stop must end within ten seconds, and asks twice.
        let caller = caller.with_timeout(Duration::from_secs(2) + fleet.round_trip() * 4);
        let ask = async |peer| {
            let request = caller.call(peer, &OfferHandover(me.name.to_string()));
            (peer, fleet.while_up(peer, request).await)
        };
        join_all(fleet.members().iter().map(ask)).await
    }

    /// Passes on this catalog's own journal, and then those for which it stands in.
    async fn pass_journals(&self, stand_in: &Member, to: ActorId) -> Result<(), Problem> {
        // Every reader of the handover has to know whose actor the stand-in is.
        let caught_up = self.peers.links.catch_up_with(stand_in).await;
        caught_up.map_err(|error| Problem::definite(ProblemKind::PeerUnavailable, error.to_string()))?;
        let _pause = self.peers.duties.pause().await?;
        let published = self.peers.replica.published();
        for journal in published.me.into_iter().flat_map(|me| published.held.journals_written_by(me)) {
            self.peers.replica.execute(Command::HandOver { journal, to }).await?;
        }
        Ok(())
    }

    /// Reads the journals of a stopping peer. Returns this catalog's actor if it can stand in.
    pub(crate) async fn offer_to_stand_in(&self, stopping: &str) -> Option<ActorId> {
        self.peers.links.catch_up_with(self.peers.peer(stopping)?).await.ok()?;
        self.peers.load_names().await.ok()?;
        let is_full = self.readiness.disk().is_some_and(|disk| disk.is_full());
        let is_able = self.is_available() && !self.is_stopping.load(Ordering::SeqCst) && !is_full;
        self.peers.replica.published().me.filter(|_| is_able)
    }
}

/// Passes on journals for which this catalog stands in. Those that it no longer writes are skipped, so a retry is safe.
pub(crate) async fn hand_back(peers: &Peers, request: &HandBack) -> Result<(), Problem> {
    if let Some(peer) = peers.peer(&request.from) {
        // From now on, this catalog has to ask that one for its copies. So it has to know the peer's actor, and that it is up.
        let caught_up = peers.links.catch_up_with(peer).await;
        caught_up.map_err(|error| Problem::definite(ProblemKind::PeerUnavailable, error.to_string()))?;
        let began = Instant::now();
        while peers.fleet.is_down(&peer.name)
            && began.elapsed() < Patience::Request.with_round_trip(peers.fleet.round_trip())
        {
            sleep(Duration::from_millis(5)).await;
        }
    }
    let _pause = peers.duties.pause().await?;
    let me = peers.replica.published().me;
    for (&journal, &to) in request.journals.iter().filter(|(journal, _)| Some(**journal) != me) {
        if peers.replica.execute(Command::HandOver { journal, to }).await?.handover() {
            tracing::info!(%journal, for_catalog = request.from, "no longer standing in");
        }
    }
    Ok(())
}
