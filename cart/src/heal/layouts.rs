//! How a replica learns the layouts: from another replica, or by creating the first one in a new shop.
//!
//! The exchanged knowledge only grows, and each comparison of data begins with the exchange. `layout_status` decides what a
//! layout means for this replica.

use super::{HealError, Peers};
use crate::layout_status::{LayoutEvent, LayoutStatus};
use config::{Member, ReplicaName};
use domain::{ProblemKind, timeouts};
use futures::future::join_all;
use parking_lot::Mutex;
use peers::CallError;
use serve::Readiness;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use wire::cart::{Epoch, Layout, LayoutDiff, LayoutKnowledge, Layouts};

/// Time between two checks of the progress, or of the other replicas for a layout.
const INTERVAL: Duration = Duration::from_millis(200);
/// Maximum time that a replica which does not answer delays the start of this one.
const STORE_TIMEOUT: Duration = Duration::from_millis(300);

/// This replica has files of its own, but the others share a database.
#[derive(Debug, thiserror::Error)]
#[error(
    "this shop keeps its carts in PostgreSQL: start this replica with the shop's env.cfg, which has the setting `store`"
)]
pub(crate) struct OtherStore;

/// The peers with which this replica has completed a comparison under the layouts of one epoch, and whether each peer's data
/// was complete for the current layout. Clones share it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Compared(Arc<Mutex<(Epoch, BTreeMap<String, bool>)>>);

impl Compared {
    /// Records a completed comparison with `peer` under the layouts of this epoch. `whole` says whether the peer's data was
    /// complete.
    pub(super) fn note(&self, epoch: Epoch, peer: &ReplicaName, whole: bool) {
        let mut compared = self.0.lock();
        if compared.0 != epoch {
            *compared = (epoch, BTreeMap::new());
        }
        *compared.1.entry(peer.to_string()).or_default() |= whole;
    }

    fn under(&self, epoch: Epoch) -> BTreeMap<String, bool> {
        let compared = self.0.lock();
        if compared.0 == epoch { compared.1.clone() } else { BTreeMap::new() }
    }
}

/// Exchanges the known layouts with another replica.
async fn ask(peers: &Peers, with: &Member) -> Result<LayoutKnowledge, HealError> {
    let knowledge = peers.app.layout_knowledge(peers.app.objects.layout_status().as_deref());
    Ok(peers.caller.call(with, &knowledge).await?)
}

/// Exchanges layouts, so that both replicas know the same ones. Returns `None` if neither knows any, otherwise also whether the
/// peer's data is complete for the current layout.
pub(super) async fn exchange(peers: &Peers, with: &Member) -> Result<Option<(Arc<LayoutStatus>, bool)>, HealError> {
    let LayoutKnowledge { layouts, whole, .. } = ask(peers, with).await?;
    let layout_status = match layouts {
        Some(theirs) => peers.app.objects.learn(LayoutEvent::Heard(theirs)).await??,
        None => peers.app.objects.layout_status(),
    };
    Ok(layout_status.map(|layout_status| {
        let whole = whole >= layout_status.layouts().now().version;
        (layout_status, whole)
    }))
}

/// Notes that this replica has all data, because all `members` share it.
pub(crate) async fn init_shared_layout(peers: &Peers, members: &[Member]) {
    let layout = Layout::first(members.iter().map(|member| (member.name.to_string(), member.host.to_string())));
    let layouts = Layouts::first(layout, BTreeSet::from([peers.app.me.birth.clone()]));
    while let Err(error) = peers.app.objects.learn(LayoutEvent::Heard(layouts.clone())).await {
        tracing::warn!(%error, "the layout is not known yet");
        tokio::time::sleep(INTERVAL).await;
    }
}

/// Waits until this replica knows a layout. If more than half of `members`, all replicas of the tier, know none, the shop is
/// new: each replica creates the same first layout from them, provided that `may_create` is set.
///
/// # Errors
/// [`OtherStore`] if the other replicas keep their data in PostgreSQL.
pub(crate) async fn find_layout(peers: &Peers, members: &[Member], may_create: bool) -> Result<(), OtherStore> {
    let first = Layout::first(members.iter().map(|member| (member.name.to_string(), member.host.to_string())));
    while peers.app.objects.layout_status().is_none() {
        let others = members.iter().filter(|member| member.name != peers.app.me.name);
        let answers = join_all(others.map(|other| ask(peers, other))).await;
        if answers.iter().any(|answer| answer.as_ref().is_err_and(is_from_shared_store)) {
            return Err(OtherStore);
        }
        let (mut births, mut heard) = (BTreeSet::from([peers.app.me.birth.clone()]), Vec::new());
        for LayoutKnowledge { layouts, birth, .. } in answers.into_iter().flatten() {
            match layouts {
                Some(layouts) => heard.push(layouts),
                None => drop(births.insert(birth)),
            }
        }
        if may_create && heard.is_empty() && births.len() > members.len() / 2 {
            tracing::info!(members = members.len(), "created the first layout from all the cart replicas in env.cfg");
            heard.push(Layouts::first(first.clone(), births));
        }
        for layouts in heard {
            match peers.app.objects.learn(LayoutEvent::Heard(layouts)).await {
                Ok(Ok(_)) => (),
                Ok(Err(error)) => tracing::error!(%error, "rejected an invalid layout"),
                Err(error) => tracing::warn!(%error, "can't store a layout; will retry"),
            }
        }
        if peers.app.objects.layout_status().is_none() {
            tokio::time::sleep(INTERVAL).await;
        }
    }
    Ok(())
}

/// Releases the topic `store` of `readiness`, and asks each of the `others` until it has answered once. If one keeps its data in
/// PostgreSQL, the files here are those from before a move, and this replica is not ready any more.
pub(crate) async fn refuse_beside_shared_store(peers: Peers, mut others: Vec<Member>, readiness: Readiness) {
    let mut timeout = STORE_TIMEOUT;
    loop {
        let answers = join_all(others.iter().map(|other| tokio::time::timeout(timeout, ask(&peers, other)))).await;
        if answers.iter().flatten().any(|answer| answer.as_ref().is_err_and(is_from_shared_store)) {
            tracing::error!(error = %OtherStore, "can't join the shop");
            return readiness.hold("store", OtherStore.to_string());
        }
        readiness.release("store");
        let mut answers = answers.iter();
        others.retain(|_| !matches!(answers.next(), Some(Ok(Ok(_)))));
        if others.is_empty() {
            return;
        }
        timeout = timeouts::REQUEST;
        tokio::time::sleep(INTERVAL).await;
    }
}

fn is_from_shared_store(error: &HealError) -> bool {
    matches!(error, HealError::ReplicaError(CallError::Refused { problem, .. }) if problem.kind == ProblemKind::SharedStore)
}

/// Adds this replica to the layout, and waits until the change is complete. A concurrent change may leave it out; then it is
/// added again.
pub(crate) async fn join_layout(peers: &Peers, members: &[Member]) {
    let me = &peers.app.me.name;
    let Some(host) = members.iter().find(|member| member.name == *me).map(|member| member.host.to_string()) else {
        return;
    };
    while let Some(layout_status) = peers.app.objects.layout_status() {
        let layouts = layout_status.layouts();
        if layouts.next().is_none() {
            if layouts.now().holders.contains_key(me.as_str()) {
                return;
            }
            let add = [(me.as_str(), host.clone())].into();
            let share = LayoutDiff { add, remove: Vec::new(), lost: Vec::new() };
            match layouts.differing(&share) {
                Ok(request) => match peers.app.objects.learn(LayoutEvent::Change(request)).await {
                    Ok(Ok(_)) => tracing::info!("joined the layout"),
                    Ok(Err(error)) => tracing::error!(%error, "can't join the layout"),
                    Err(error) => tracing::warn!(%error, "can't join the layout; will retry"),
                },
                Err(error) => tracing::error!(%error, "can't join the layout"),
            }
        }
        tokio::time::sleep(INTERVAL).await;
    }
}

/// Records that this replica's data is complete as soon as it is. Runs as long as the process.
pub(crate) async fn mark_complete_when_synced(peers: Peers) {
    loop {
        serve::idle::pause(INTERVAL).await;
        let Some(layout_status) = peers.app.objects.layout_status().filter(|layout_status| !layout_status.is_whole())
        else {
            continue;
        };
        serve::idle::wake();
        let epoch = layout_status.epoch();
        let heard = peers.compared.under(epoch);
        if layout_status.lacks_nothing(peers.app.me.name.as_str(), &heard) {
            match peers.app.objects.learn(LayoutEvent::Whole(epoch)).await {
                Ok(_) => tracing::info!(%epoch, "this replica's data is complete"),
                Err(error) => tracing::warn!(%error, "can't record that the data is complete; will retry"),
            }
        }
    }
}
