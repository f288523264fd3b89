//! The state "the shop is checking", as this frontend sees it. [`domain::check`] explains it, and `admin/check.rs` ends it.

use config::Restore;
use domain::check::{Check, Loss};
use domain::{DAY_MS, ItemId, ItemState, Problem, ProblemKind};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use tier_clients::Clients;
use wire::calls::{BeginCheck, ReadCheck};
use wire::check::{CheckReport, CheckStatus};
use wire::readiness::JournalDetail;

/// How long after a restore customers are told that their order may have been lost, in milliseconds.
const CUSTOMER_NOTICE_MS: u64 = 90 * DAY_MS;

#[derive(Clone)]
pub struct ShopCheck {
    pub(crate) clients: Clients,
    /// The data directory, if the shop has no cart replicas. Earlier releases then kept some records there.
    pub(crate) folder: Option<PathBuf>,
    /// The restores that have led to this shop, in their order.
    pub(crate) restores: Arc<[Restore]>,
    /// Whether the catalogs know of the last restore, if that has yet to be checked. An earlier release did not tell them.
    pub(crate) is_restore_known: Arc<AtomicBool>,
}

impl ShopCheck {
    pub(crate) fn new(clients: Clients, restores: &[Restore], data: &Path) -> Self {
        let folder = clients.objects.is_none().then(|| data.to_owned());
        Self { clients, folder, restores: restores.into(), is_restore_known: Arc::new(restores.is_empty().into()) }
    }

    /// The open check, by the last probes of the catalogs. This sends no request.
    pub fn status(&self) -> Option<CheckStatus> {
        self.clients.catalogs.check_status()
    }

    /// Asks a catalog for the losses, and the titles in doubt.
    pub async fn report(&self) -> Result<CheckReport, Problem> {
        Ok(self.clients.catalogs.read(&ReadCheck).await?)
    }

    /// Returns the losses, for a decision that must not miss one.
    pub async fn losses(&self) -> Result<Check, Problem> {
        if !self.is_restore_known.load(Ordering::SeqCst) {
            return Err(Problem::definite(ProblemKind::Starting, "The shop is starting. Try again in a moment."));
        }
        Ok(self.report().await?.check)
    }

    /// Records a loss, unless one with its key is known.
    pub async fn begin(&self, loss: Loss) -> Result<(), Problem> {
        self.clients.catalogs.call(&BeginCheck(loss)).await
    }

    /// Returns these books in their order, also archived ones.
    pub async fn titles(&self, items: &[ItemId]) -> Result<Vec<ItemState>, Problem> {
        Ok(self.clients.catalogs.items(items).await?)
    }

    pub fn last_restore(&self) -> Option<Restore> {
        self.restores.last().copied()
    }

    /// Whether customers may still come with the link of an order that a restore has lost.
    pub fn is_restore_recent(&self) -> bool {
        let is_recent =
            |restore: Restore| serve::clock::trusted_ms() < restore.at_ms.max(restore.backup_ms) + CUSTOMER_NOTICE_MS;
        self.last_restore().is_some_and(is_recent)
    }

    /// Returns the journals that a replica reports as frozen, by their actors.
    pub(crate) fn frozen_journals(&self) -> BTreeMap<String, FrozenJournal> {
        let Clients { catalogs, orders, .. } = &self.clients;
        let mut frozen = BTreeMap::new();
        for (fleet, is_of_orders) in [(catalogs.fleet(), false), (orders.fleet(), true)] {
            for detail in fleet.view().iter().map(|seen| JournalDetail::from_json(&seen.detail)) {
                for actor in detail.frozen.into_keys() {
                    let journal = FrozenJournal { is_of_orders, is_retired: detail.retired.contains(&actor) };
                    frozen.insert(actor, journal);
                }
            }
        }
        frozen
    }
}

/// A journal whose replica was started twice, or went on after its retirement. The other replicas lack some of its entries.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FrozenJournal {
    pub(crate) is_of_orders: bool,
    pub(crate) is_retired: bool,
}
