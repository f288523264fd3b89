//! The other catalogs: which can be asked for units, and the requests to them.

use crate::handover::Duties;
use crate::store::{CatalogTables, Store};
use config::{Member, ReplicaName};
use domain::{ItemId, ProblemKind, timeouts};
use futures::future::join_all;
use journal::ActorId;
use peers::stand_in::CatalogRouter;
use peers::{CallError, Caller, Fleet};
use placement::home;
use replica::{CatchUpError, Links, ReadError, Replica};
use std::collections::BTreeMap;
use std::sync::Arc;
use stock::TransferRequest;
use stock::command::TransferAnswer;
use wire::call::Call;

wire::calls! {
    /// Asks a peer to give units.
    pub(crate) struct TransferUnits(Vec<TransferRequest>) -> Vec<TransferAnswer> = change("/internal/transfers").once();
}

/// A peer that lacks more entries than this is not waited for. It may have a full disk, and would hold up every batch of an import.
const MAX_LAG: u64 = 10_000;

/// The peers of this replica. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Peers {
    pub(crate) me: Member,
    /// All catalogs in env.cfg, also those that share their data with this one.
    pub(crate) catalogs: Vec<Member>,
    pub(crate) replica: Replica<CatalogTables>,
    pub(crate) store: Store,
    pub(crate) links: Links<CatalogTables>,
    pub(crate) fleet: Fleet,
    pub(crate) caller: Caller,
    pub(crate) router: CatalogRouter,
    pub(crate) duties: Arc<Duties>,
}

impl Peers {
    pub(crate) fn peer(&self, name: &str) -> Option<&Member> {
        self.fleet.members().iter().find(|peer| peer.name.as_str() == name)
    }

    /// Reads every entry that was written before this call. A stopped peer's entries come from its stand-in.
    ///
    /// # Errors
    /// The name of a peer that could not be read. The others have been.
    pub(crate) async fn read_all_journals(&self) -> Result<(), ReplicaName> {
        self.read_active_peers(|peer| async move { self.links.catch_up_with(peer).await.is_ok() }).await
    }

    /// Like [`Self::read_all_journals`], for a customer who is waiting: a peer that is gone is not asked.
    pub(crate) async fn read_all_journals_quickly<'a>(&'a self) -> Result<(), ReplicaName> {
        let read = |peer: &'a Member| async move {
            !self.fleet.is_gone(&peer.name) && self.links.catch_up_with(peer).await.is_ok()
        };
        self.read_active_peers(read).await
    }

    async fn read_active_peers<'a, F: Future<Output = bool>>(
        &'a self,
        read: impl Fn(&'a Member) -> F,
    ) -> Result<(), ReplicaName> {
        let mut is_read: BTreeMap<&ReplicaName, bool> = BTreeMap::new();
        // The journals of one peer may show that another one has stopped, or is back.
        loop {
            // Without the names, no peer counts as stopped, which is the safe side.
            drop(self.load_names().await);
            let (asked, unasked): (Vec<_>, Vec<_>) =
                self.active_peers().into_iter().partition(|peer| is_read.contains_key(&peer.name));
            if unasked.is_empty() {
                return asked.iter().find(|peer| !is_read[&peer.name]).map_or(Ok(()), |peer| Err(peer.name.clone()));
            }
            let mut reads = Vec::new();
            for peer in &unasked {
                reads.push(read(peer));
            }
            let results = join_all(reads).await;
            is_read.extend(unasked.iter().map(|peer| &peer.name).zip(results));
        }
    }

    /// Returns the peer with this actor, unless it is absent.
    ///
    /// Only a peer itself knows its actor. It is asked if it has not reported it yet.
    pub(crate) async fn peer_by_actor(&self, actor: ActorId) -> Option<Member> {
        let up = self.fleet.members().iter().filter(|peer| !self.fleet.is_absent(&peer.name));
        for peer in up.clone().filter(|peer| self.replica.actor_of(peer.name.as_str()).is_none()) {
            if let Err(error) = self.links.catch_up_unless_silent(peer).await {
                tracing::debug!(peer = %peer.name, %error, "can't get a peer's actor");
            }
        }
        up.into_iter().find(|peer| self.replica.actor_of(peer.name.as_str()) == Some(actor)).cloned()
    }

    /// Returns the replica of an actor, or a description of several words if no replica uses the actor any more.
    ///
    /// [`domain::sale::Refused::is_stranded`] tells them apart, so that no caller waits for a replica that will not return.
    pub(crate) async fn name_of(&self, actor: ActorId) -> String {
        // Data that can't be read says nothing about the actor.
        let Ok(incarnations) = self.store.incarnations().await else { return "unknown".into() };
        let Some(name) = incarnations.get(&actor) else { return format!("actor {actor}") };
        if self.is_replaced(actor, name) { format!("the lost data of {name}") } else { name.clone() }
    }

    /// The journals whose writer no replica uses any more, each with the replica to retire.
    pub(crate) async fn stranded_journals(&self) -> Result<BTreeMap<ActorId, String>, ReadError> {
        let incarnations = self.store.incarnations().await?;
        let published = self.replica.published();
        let stranded = |journal: &ActorId| {
            let keeper = published.held.keeper_of(*journal);
            let name = incarnations.get(&keeper).filter(|name| self.is_replaced(keeper, name))?;
            Some((*journal, name.clone()))
        };
        Ok(incarnations.keys().filter_map(stranded).collect())
    }

    /// Whether replica `name`, which was `actor`, has another actor now or was removed from env.cfg. A replica that has not
    /// answered since this process started may still be `actor`.
    pub(crate) fn is_replaced(&self, actor: ActorId, name: &str) -> bool {
        if self.replica.published().me == Some(actor) {
            // With shared tables, all replicas use this actor.
            return false;
        }
        if name == self.me.name.as_str() {
            return self.replica.published().me.is_some_and(|me| me != actor);
        }
        self.peer(name).is_none() || self.replica.actor_of(name).is_some_and(|now| now != actor)
    }

    /// Whether each catalog of the shop has begun one of these journals.
    pub(crate) fn has_every_catalog<'a>(
        &self,
        journals: impl Iterator<Item = &'a ActorId>,
        incarnations: &BTreeMap<ActorId, String>,
    ) -> bool {
        let names: Vec<&String> = journals.filter_map(|journal| incarnations.get(journal)).collect();
        self.catalogs.iter().all(|catalog| names.iter().any(|name| *name == catalog.name.as_str()))
    }

    /// The home of `item` among all replicas in env.cfg, up or not.
    pub(crate) fn home_of(&self, item: ItemId) -> &Member {
        let catalogs = self.fleet.members().iter().chain([&self.me]);
        home::home_among(&item.key(), catalogs, |member| member.name.as_str()).unwrap_or(&self.me)
    }

    /// The peers that can give units now, by their actors.
    pub(crate) fn others(&self) -> BTreeMap<ActorId, Member> {
        let ready = self.fleet.members().iter().filter(|peer| self.fleet.is_ready(&peer.name));
        ready.filter_map(|peer| Some((self.replica.actor_of(peer.name.as_str())?, peer.clone()))).collect()
    }

    /// Waits a moment until the ready peers have all entries that this replica has written so far.
    pub(crate) async fn wait_for_propagation(&self) {
        let published = self.replica.published();
        let Some(me) = published.me else { return };
        let last = published.seq(me);
        let keeps_up = |peer: &String| self.replica.held_by(peer, me) + MAX_LAG >= last;
        let peers: Vec<_> =
            self.links.ready_peers().iter().map(|peer| peer.name.to_string()).filter(keeps_up).collect();
        self.replica.wait_for_copies(&peers, me, last, self.links.copy_wait() * 2).await;
    }

    /// Asks a peer for units in one request, and reads the entries that transfer them.
    ///
    /// # Errors
    /// When the peer does not answer. It may have given some units; its journal will show them.
    pub(crate) async fn ask_for(
        &self,
        giver: &Member,
        requests: &[TransferRequest],
    ) -> Result<Vec<TransferAnswer>, CatchUpError> {
        let answers = self.call(giver, &TransferUnits(requests.to_vec())).await;
        if matches!(&answers, Err(CallError::Refused { problem, .. }) if problem.kind == ProblemKind::HandedOver) {
            // Its journal names the catalog that has the units now.
            self.links.catch_up_with(giver).await?;
        }
        let answers = answers?;
        if answers.contains(&TransferAnswer::Given) || answers.contains(&TransferAnswer::Few) {
            self.links.catch_up_with(giver).await?;
        }
        Ok(answers)
    }

    /// Sends a POST request to a peer, and records whether it answers.
    ///
    /// # Errors
    /// When it refuses, or is absent.
    pub(crate) async fn call<C: Call>(&self, to: &Member, message: &C) -> Result<C::Response, CallError> {
        let caller = self.caller.with_timeout(timeouts::REQUEST);
        let absence = self.fleet.until_dispensable(&to.name, None, || self.fleet.is_absent(&to.name));
        let answer = peers::fleet::abandon_when(to, absence, caller.call(to, message)).await;
        if let Err(error) = &answer {
            self.fleet.failed(&to.name, error);
        }
        answer
    }
}
