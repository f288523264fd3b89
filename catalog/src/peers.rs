//! The other catalogs: which can be asked for units, and the requests to them.

use crate::store::{CatalogTables, Store};
use cluster::Member;
use domain::ItemId;
use journal::ActorId;
use placement::home;
use replica::{CatchUpError, Links, ReadError, Replica};
use serde::{Serialize, de::DeserializeOwned};
use serve::{CallError, Caller, Fleet};
use std::collections::BTreeMap;
use std::time::Duration;
use stock::TransferRequest;
use stock::command::TransferAnswer;
use wire::paths;

/// Timeout of a request to a peer.
pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_millis(600);
/// Maximum wait until the peers have the entries of this replica.
const PROPAGATION_WAIT: Duration = Duration::from_millis(500);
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
}

impl Peers {
    /// Returns the peer with this actor, unless it is down.
    ///
    /// Only a peer itself knows its actor. It is asked if it has not reported it yet.
    pub(crate) async fn peer_by_actor(&self, actor: ActorId) -> Option<Member> {
        let up = self.fleet.members().iter().filter(|peer| !self.fleet.is_down(&peer.name));
        for peer in up.clone().filter(|peer| self.replica.actor_of(peer.name.as_str()).is_none()) {
            if let Err(error) = self.links.catch_up_with(peer).await {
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

    /// The actors that no replica uses any more, with their former replicas.
    pub(crate) async fn replaced_actors(&self) -> Result<BTreeMap<ActorId, String>, ReadError> {
        let incarnations = self.store.incarnations().await?;
        Ok(incarnations.into_iter().filter(|(actor, name)| self.is_replaced(*actor, name)).collect())
    }

    /// Whether replica `name`, which was `actor`, has another actor now or was removed from env.cfg. A replica that has not
    /// answered since this process started may still be `actor`.
    fn is_replaced(&self, actor: ActorId, name: &str) -> bool {
        if self.replica.published().me == Some(actor) {
            // With shared tables, all replicas use this actor.
            return false;
        }
        if name == self.me.name.as_str() {
            return self.replica.published().me.is_some_and(|me| me != actor);
        }
        let is_member = self.fleet.members().iter().any(|peer| peer.name.as_str() == name);
        !is_member || self.replica.actor_of(name).is_some_and(|now| now != actor)
    }

    /// The home of `item` among all replicas in env.cfg, up or not.
    pub(crate) fn home_of(&self, item: ItemId) -> &Member {
        self.home_of_key(&item.key())
    }

    /// The home of a key among all replicas in env.cfg, up or not.
    pub(crate) fn home_of_key(&self, key: &[u8]) -> &Member {
        let peers = self.fleet.members().iter();
        home::home_among(key, peers.chain([&self.me]), |member| member.name.as_str()).unwrap_or(&self.me)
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
        self.replica.wait_for_copies(&peers, me, last, PROPAGATION_WAIT).await;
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
        let answers: Vec<TransferAnswer> = self.post(giver, paths::TRANSFERS, requests).await?;
        if answers.contains(&TransferAnswer::Given) || answers.contains(&TransferAnswer::Few) {
            self.links.catch_up_with(giver).await?;
        }
        Ok(answers)
    }

    /// Sends a POST request to a peer, and records whether it answers.
    ///
    /// # Errors
    /// When it does not answer, or refuses.
    pub(crate) async fn post<B: Serialize + ?Sized, T: DeserializeOwned>(
        &self,
        to: &Member,
        path: &str,
        body: &B,
    ) -> Result<T, CallError> {
        let answer = self.caller.post(to, path, body, REQUEST_TIMEOUT).await;
        if let Err(error) = &answer {
            self.fleet.failed(&to.name, error);
        }
        answer
    }
}
