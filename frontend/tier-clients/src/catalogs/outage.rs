//! Finds out which copies can't be sold now, because a catalog has crashed or is cut off, or because they are in doubt after a loss.

use super::Catalogs;
use domain::ItemId;
use futures::future::join_all;
use peers::State;
use peers::stand_in::stand_in_for;
use std::collections::{BTreeMap, BTreeSet};
use wire::calls::{ReadDoubts, ReadReachable};
use wire::check::CheckStatus;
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

    /// Returns the open check, if a catalog reports one. This sends no request.
    pub fn check_status(&self) -> Option<CheckStatus> {
        let view = self.fleet().view();
        let ready = view.iter().filter(|seen| seen.state == State::Ready);
        ready.filter_map(|seen| CatalogDetail::reported_check(&seen.detail)).max_by_key(|status| status.id)
    }

    /// Returns those of these titles that are in doubt. It asks only while the shop is checking, and counts silence as doubt.
    pub async fn in_doubt(&self, items: BTreeSet<ItemId>) -> BTreeSet<ItemId> {
        if items.is_empty() || !self.check_status().is_some_and(|status| status.holds_titles) {
            return BTreeSet::new();
        }
        self.read(&ReadDoubts(items.clone())).await.unwrap_or(items)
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
