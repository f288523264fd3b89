//! Fills the desk's lists again after a migration has emptied them, while the replica serves.

use crate::coordinator::Coordinator;
use futures::future::try_join_all;
use order_rules::Command;
use std::time::Duration;

/// Orders per batch. Purchases wait for it.
const PART: u32 = 200;
const RETRY_DELAY: Duration = Duration::from_secs(10);

/// Lists all orders that are in no list. New orders are listed as they are stored.
pub(crate) async fn list_all(coordinator: Coordinator) {
    while let Err(error) = relist(&coordinator).await {
        tracing::warn!(%error, "can't rebuild the lists of orders yet");
        tokio::time::sleep(RETRY_DELAY).await;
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
