//! The catalogs' part in the state "the shop is checking", which [`domain::check`] explains.

use crate::peers::Peers;
use domain::{Problem, ProblemKind};
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use stock::command::Command;
use wire::check::CheckStatus;

/// Minimum time between two looks at the tables.
const PAUSE: Duration = Duration::from_millis(200);

/// Keeps the status for `/readyz`. Decisions read the tables instead. Clones share it.
#[derive(Clone)]
pub(crate) struct Checking {
    peers: Peers,
    status: Arc<Mutex<Option<CheckStatus>>>,
}

impl Checking {
    pub(crate) fn new(peers: Peers) -> Self {
        Self { peers, status: Arc::default() }
    }

    pub(crate) fn status(&self) -> Option<CheckStatus> {
        *self.status.lock()
    }

    /// If the data can't be read, the previous status stays.
    pub(crate) async fn refresh(&self) {
        if let Ok(report) = self.peers.store.check_report().await {
            *self.status.lock() = report.status();
        }
    }

    /// Ends with the process.
    pub(crate) async fn keep_refreshing(self) {
        let mut follow = self.peers.replica.follow();
        loop {
            let heads = follow.borrow().held.heads.clone();
            self.refresh().await;
            tokio::time::sleep(PAUSE).await;
            if follow.wait_for(|published| published.held.heads != heads).await.is_err() {
                return;
            }
        }
    }

    /// Executes a command about the check, and waits a moment for the peers, because the next page may come from one of them.
    pub(crate) async fn execute(&self, command: Command) -> Result<(), Problem> {
        // A peer that is away reads the entries when it is back.
        drop(self.peers.read_all_journals_quickly().await);
        self.peers.replica.execute(command).await?;
        self.peers.wait_for_propagation().await;
        self.refresh().await;
        Ok(())
    }
}

/// Fails while all catalogs have lost entries, and no retirement has recovered what the orders know of them. Until then, a gift card
/// could pay again, and a new book could get the id of a lost one.
pub(crate) async fn reject_unsettled_loss(peers: &Peers, kind: ProblemKind) -> Result<(), Problem> {
    let mut lost = peers.stranded_journals().await?;
    let published = peers.replica.published();
    lost.retain(|journal, _| !published.held.retired.contains_key(journal));
    if lost.is_empty() || !peers.has_every_catalog(lost.keys(), &peers.store.incarnations().await?) {
        return Ok(());
    }
    let names = Vec::from_iter(std::collections::BTreeSet::from_iter(lost.into_values())).join(" ");
    let detail = format!("the catalogs have lost their latest changes: run `bookend catalog retire {names}` first");
    Err(Problem::definite(kind, detail))
}
