//! Fetches the data of customers that orders name and this replica does not have, from one peer after another.
//!
//! The data are sent to all order replicas before an order names them, so only a replica that was away lacks some.

use crate::coordinator::Coordinator;
use domain::customer::{CustomerId, SealedCustomer};
use order_rules::Command;
use order_rules::calls::ReadCustomer;
use std::time::{Duration, Instant};
use wire::call::Blob;

/// Missing customer records per read.
const PART: u32 = 64;
/// Delay between two checks for missing data.
const INTERVAL: Duration = Duration::from_secs(1);
/// Time between two deletions of data whose purchases made no order.
const CLEANING_INTERVAL: Duration = Duration::from_hours(1);
/// Time from the start to the first deletion. A replica that was away learns of its orders first: it may have their only customers.
const FIRST_CLEANING: Duration = Duration::from_mins(5);

/// Fetches missing data, and deletes what no order needs, as long as the replica runs.
pub(crate) async fn keep_fetching(coordinator: Coordinator) {
    let mut cleaning = Instant::now() + FIRST_CLEANING;
    loop {
        serve::idle::pause(INTERVAL).await;
        fetch_missing(&coordinator).await;
        if Instant::now() >= cleaning && serve::clock::jump().is_none() {
            cleaning = Instant::now() + CLEANING_INTERVAL;
            if let Err(error) = coordinator.replica.execute(Command::Forget).await {
                tracing::warn!(%error, "can't delete customer data that has no order; will retry");
            }
        }
    }
}

/// Fetches the missing data from the peers that are ready.
pub(crate) async fn fetch_missing(coordinator: &Coordinator) {
    if let Err(error) = fetch(coordinator).await {
        tracing::warn!(%error, "can't fetch missing customer data; will retry");
    }
}

/// Like [`fetch_missing`], but returns the error.
pub(crate) async fn fetch(coordinator: &Coordinator) -> Result<(), String> {
    let mut after = None;
    loop {
        let missing = coordinator.store.missing_customers(after, PART).await.map_err(|error| error.to_string())?;
        let Some(last) = missing.last() else { return Ok(()) };
        after = Some(*last);
        for id in missing {
            if let Some(sealed) = ask_peers(coordinator, id).await {
                let keep = Command::Keep(SealedCustomer { id, sealed });
                coordinator.replica.execute(keep).await.map_err(|error| error.to_string())?;
            }
        }
    }
}

async fn ask_peers(coordinator: &Coordinator, id: CustomerId) -> Option<Vec<u8>> {
    for peer in coordinator.links.ready_peers() {
        match coordinator.catalogs.caller().call(&peer, &ReadCustomer { id }).await {
            Ok(Blob(sealed)) => return Some(sealed),
            Err(error) => tracing::debug!(%id, %error, "can't fetch a customer's data from a peer"),
        }
    }
    None
}
