//! The launcher's part in the handovers of catalogs: it prevents them when the shop closes, and reports who stands in.

use crate::out::say;
use crate::shop::Shop;
use config::{Member, ReplicaName, Roster, Tier};
use domain::handover::HandoverStatus;
use futures::future::join_all;
use peers::Caller;
use serve::health::Ready;
use wire::calls::AnnounceClosing;

impl Shop {
    /// Tells the catalogs not to hand over, if all of them are about to stop. Each can then open again without the others.
    pub(crate) async fn announce_closing(&self, is_stopping: impl Fn(&Member) -> bool) {
        let Ok(roster) = self.roster() else { return };
        let catalogs = peer_catalogs(&roster);
        let Some(secrets) = self.secrets_for_calls(roster.spans_machines()) else { return };
        let caller = Caller::for_any_version(&secrets);
        if catalogs.iter().all(|catalog| is_stopping(catalog)) {
            join_all(catalogs.iter().map(|to| caller.call(to, &AnnounceClosing))).await;
        }
    }

    /// Returns the states of the catalogs that are ready and could stand in for each other.
    pub(crate) async fn ready_catalogs(&self, roster: &Roster) -> Vec<Ready> {
        let states = join_all(peer_catalogs(roster).into_iter().map(|catalog| self.state(catalog))).await;
        states.into_iter().flatten().filter(|state| state.ready).collect()
    }

    /// Says what has become of the work of the catalogs among these stopped replicas, if the shop is still open.
    pub(crate) async fn describe_handovers(&self, stopped: &[ReplicaName]) {
        let Ok(roster) = self.roster() else { return };
        // Another machine has said this itself.
        let is_meant = |catalog: &&Member| stopped.contains(&catalog.name) && self.is_on_this_machine(catalog);
        let catalogs: Vec<&Member> = roster.in_tier(Tier::Catalog).filter(is_meant).collect();
        if catalogs.is_empty() {
            return;
        }
        let ready = self.ready_catalogs(&roster).await;
        if ready.is_empty() {
            return self.warn_of_missing_catalogs(&roster).await;
        }
        for Member { name, .. } in catalogs {
            match stand_in(&ready, name) {
                Some(stand_in) => say(format_args!("{stand_in} stands in for {name}, so everything stays on sale.")),
                None => {
                    say(format_args!("No catalog stands in for {name}: its copies and orders wait until it is back."));
                }
            }
        }
    }

    async fn warn_of_missing_catalogs(&self, roster: &Roster) {
        let is_running = async |tier| {
            join_all(roster.in_tier(tier).map(|member| self.state(member))).await.iter().any(Result::is_ok)
        };
        if is_running(Tier::Frontend).await && !is_running(Tier::Catalog).await {
            say("No catalog is running, so nothing can be sold.");
        }
    }
}

/// Returns the one among the `ready` catalogs that stands in for `name`.
pub(crate) fn stand_in<'a>(ready: &'a [Ready], name: &ReplicaName) -> Option<&'a str> {
    let stands_in = |state: &&Ready| HandoverStatus::from_json(&state.detail).covers(name.as_str());
    ready.iter().find(stands_in).map(|state| state.replica.as_str())
}

/// The catalogs that have peers. Those that share a PostgreSQL have none, because each of them can do everything.
fn peer_catalogs(roster: &Roster) -> Vec<&Member> {
    roster.in_tier(Tier::Catalog).filter(|catalog| !roster.peers_of(&catalog.name).is_empty()).collect()
}
