//! Fetches the data of customers that orders name and this replica does not have, from one peer after another.
//!
//! The data are sent to all order replicas before an order names them, so only a replica that was away lacks some.

use crate::checkout::Checkout;
use domain::customer::{CustomerId, SealedCustomer};
use order_rules::Command;
use std::time::{Duration, Instant};
use wire::paths;

/// Missing customer records per read.
const PART: u32 = 64;
/// Delay between two checks for missing data.
const INTERVAL: Duration = Duration::from_secs(1);
/// Time between two deletions of data whose purchases made no order.
const CLEANING_INTERVAL: Duration = Duration::from_hours(1);
/// Time from the start to the first deletion. A replica that was away learns of its orders first: it may have their only customers.
const FIRST_CLEANING: Duration = Duration::from_mins(5);
/// Maximum time for a peer to answer.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

/// Fetches missing data, and deletes what no order needs, as long as the replica runs.
pub(crate) async fn keep_fetching(checkout: Checkout) {
    let mut cleaning = Instant::now() + FIRST_CLEANING;
    loop {
        tokio::time::sleep(INTERVAL).await;
        fetch_missing(&checkout).await;
        if Instant::now() >= cleaning && serve::clock::jump().is_none() {
            cleaning = Instant::now() + CLEANING_INTERVAL;
            if let Err(error) = checkout.replica.execute(Command::Forget).await {
                tracing::warn!(%error, "data of customers without an order can't be deleted for now");
            }
        }
    }
}

/// Fetches the missing data from the peers that are ready.
pub(crate) async fn fetch_missing(checkout: &Checkout) {
    if let Err(error) = fetch(checkout).await {
        tracing::warn!(%error, "missing data of customers can't be fetched for now");
    }
}

async fn fetch(checkout: &Checkout) -> Result<(), String> {
    let mut after = None;
    loop {
        let missing = checkout.store.missing_customers(after, PART).await.map_err(|error| error.to_string())?;
        let Some(last) = missing.last() else { return Ok(()) };
        after = Some(*last);
        for id in missing {
            if let Some(sealed) = ask_peers(checkout, id).await {
                let keep = Command::Keep(SealedCustomer { id, sealed });
                checkout.replica.execute(keep).await.map_err(|error| error.to_string())?;
            }
        }
    }
}

async fn ask_peers(checkout: &Checkout, id: CustomerId) -> Option<Vec<u8>> {
    for peer in checkout.links.ready_peers() {
        let answer = checkout.catalogs.caller().get_bytes(&peer, &paths::customer(id), REQUEST_TIMEOUT).await;
        match answer {
            Ok(sealed) => return Some(sealed),
            Err(error) => tracing::debug!(%id, %error, "a peer does not send the data of a customer"),
        }
    }
    None
}
