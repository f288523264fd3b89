//! The notices on Today that a journal is frozen, until an administrator dismisses them.
//!
//! A journal is frozen for good if its replica was started twice, or went on selling after its retirement. The other replicas
//! then lack some of its entries, so only a count shows the true stock.

use super::dismissals::Dismissals;
use domain::Problem;
use std::collections::BTreeSet;
use tier_clients::Clients;
use wire::readiness::JournalDetail;

pub struct FrozenNotices {
    pub(crate) clients: Clients,
    pub(crate) dismissals: Dismissals,
}

impl FrozenNotices {
    /// The frozen journals that Today shows, by their actors.
    pub fn open(&self) -> BTreeSet<String> {
        let replicas = [self.clients.catalogs.fleet().view(), self.clients.orders.fleet().view()].concat();
        let actors = replicas.iter().flat_map(|seen| JournalDetail::from_json(&seen.detail).frozen.into_keys());
        actors.filter(|actor| self.dismissals.contains(&dismissal_name(actor)) == Some(false)).collect()
    }

    /// Takes the notice about this actor's journal off Today.
    ///
    /// # Errors
    /// If that can't be stored. A retry is safe.
    pub async fn dismiss(&self, actor: &str) -> Result<(), Problem> {
        if self.open().contains(actor) { self.dismissals.add(&dismissal_name(actor)).await } else { Ok(()) }
    }
}

fn dismissal_name(actor: &str) -> String {
    format!("frozen-{actor}-dismissed")
}
