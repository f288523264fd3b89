//! Downloads the lists of suppliers. Catalogs name theirs in each answer to a probe.

use super::Catalogs;
use peers::fleet::State;
use wire::calls::ReadSupplierList;
use wire::readiness::CatalogDetail;
use wire::supplier_list::SupplierList;

impl Catalogs {
    /// Returns the newest list that a ready catalog has of a supplier, if its version is within `times_ms`.
    pub async fn supplier_list(&self, supplier: &str, times_ms: std::ops::Range<u64>) -> Option<SupplierList> {
        let key = SupplierList::key(supplier);
        let view = self.fleet().view();
        let ready = view.iter().filter(|seen| seen.state == State::Ready);
        let lists = ready
            .filter_map(|seen| Some((*CatalogDetail::from_json(&seen.detail).supplier_lists.get(&key)?, &seen.member)));
        let (_, catalog) = lists.filter(|(at_ms, _)| times_ms.contains(at_ms)).max_by_key(|(at_ms, _)| *at_ms)?;
        let response = self.replicas.caller().call(catalog, &ReadSupplierList { key }).await;
        let list =
            response.inspect_err(|error| tracing::warn!(%error, supplier, "can't read a supplier's list")).ok()?;
        SupplierList::from_bytes(list.0)
    }
}
