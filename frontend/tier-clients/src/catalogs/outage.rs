//! Finds out which copies can't be sold now, because a catalog has crashed or is cut off.

use super::Catalogs;
use domain::ItemId;
use futures::future::join_all;
use peers::State;
use peers::stand_in::stand_in_for;
use std::collections::BTreeMap;
use wire::calls::ReadReachable;
use wire::item::ReachableStock;
use wire::readiness::CatalogDetail;

impl Catalogs {
    /// Whether every catalog is ready, or is stopped and has a stand-in. This sends no request.
    pub fn are_all_represented(&self) -> bool {
        let view = self.fleet().view();
        view.iter().all(|seen| seen.state == State::Ready || stand_in_for(&view, seen.member.name.as_str()).is_some())
    }

    /// Whether a catalog reports that it can't get at some copies. This sends no request.
    pub fn has_outage(&self) -> bool {
        let view = self.fleet().view();
        view.iter().any(|seen| seen.state == State::Ready && CatalogDetail::reports_outage(&seen.detail))
    }

    /// Returns the stock of these books as each ready catalog sees it. Two catalogs that can't reach each other see different ones.
    pub async fn reachable_stock(&self, items: &[ItemId]) -> Vec<BTreeMap<ItemId, ReachableStock>> {
        let ready = self.fleet().ready();
        let ask = |member| {
            let call = self.replicas.caller().call(member, &ReadReachable(items.to_vec()));
            self.fleet().while_needed(member, &ready, call)
        };
        join_all(ready.iter().map(ask)).await.into_iter().flatten().collect()
    }
}
