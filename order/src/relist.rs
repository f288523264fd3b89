//! Puts the orders of an earlier version into the lists of the desk, while the replica serves.

use crate::coordinator::Coordinator;
use futures::future::try_join_all;
use order_rules::Command;
use std::time::Duration;

/// Orders per batch. Purchases wait for it.
const PART: u32 = 200;
/// Delay between two checks. During an update, an earlier program may still write to a shared PostgreSQL.
const INTERVAL: Duration = Duration::from_secs(10);

/// Lists such orders as long as the replica runs.
pub(crate) async fn keep_listing(coordinator: Coordinator) {
    loop {
        if let Err(error) = relist(&coordinator).await {
            tracing::warn!(%error, "can't list orders from an earlier version yet");
        }
        tokio::time::sleep(INTERVAL).await;
    }
}

async fn relist(coordinator: &Coordinator) -> Result<(), String> {
    loop {
        let orders = coordinator.store.unlisted_orders(PART).await.map_err(|error| error.to_string())?;
        if orders.is_empty() {
            return Ok(());
        }
        let commands = orders.into_iter().map(|order| coordinator.replica.execute(Command::Relist(order)));
        try_join_all(commands).await.map_err(|error| error.to_string())?;
    }
}
