//! Fetches the covers that a replica knows from the journals but does not have yet, from one peer after another.
//!
//! A cover is identified by its hash, so any peer can deliver it. If no answering peer has it, the replica asks again, at
//! growing intervals, because the one that has it may be down.

use super::examined;
use crate::peers::Peers;
use crate::store::{CatalogTables, Store};
use config::Member;
use journal::Hash;
use peers::Caller;
use replica::Replica;
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use stock::command::{Command, Image};
use wire::call::Blob;
use wire::calls::ReadCover;

/// Missing covers per read.
const PART: u32 = 64;
/// Delay after a journal update before the check for missing covers, because updates come in bursts.
const UPDATE_DELAY: Duration = Duration::from_millis(50);
/// The first and the longest delay before the next request for covers that no peer had.
const RETRY_DELAY: (Duration, Duration) = (Duration::from_millis(500), Duration::from_mins(1));

/// Fetches missing covers as long as the replica runs.
pub(crate) async fn repair_covers(peers: Peers) {
    let mut news = peers.replica.follow();
    // The covers that no peer had, the delay, and the time of the next request. Journal updates do not make that sooner.
    let (mut in_vain, mut rest, mut due) = (BTreeSet::new(), RETRY_DELAY.0, Instant::now());
    loop {
        news.borrow_and_update();
        let again = Instant::now() >= due;
        if again {
            in_vain.clear();
        }
        match fetch_missing_covers(&peers.replica, &peers.caller, &ready(&peers), &in_vain).await {
            Ok(FetchResult { found, left }) => {
                in_vain.extend(left);
                if again {
                    rest = if found > 0 || in_vain.is_empty() { RETRY_DELAY.0 } else { (rest * 2).min(RETRY_DELAY.1) };
                    due = Instant::now() + rest;
                }
            }
            Err(error) => {
                tracing::warn!(why = error, "can't synchronise covers; will retry");
                tokio::time::sleep(RETRY_DELAY.1).await;
            }
        }
        tokio::select! {
            changed = news.changed() => match changed {
                Ok(()) => tokio::time::sleep(UPDATE_DELAY).await,
                Err(_) => return,
            },
            () = tokio::time::sleep_until(due.into()), if !in_vain.is_empty() => (),
        }
    }
}

fn ready(peers: &Peers) -> Vec<Member> {
    peers.fleet.members().iter().filter(|peer| !peers.fleet.is_down(&peer.name)).cloned().collect()
}

/// The result of one pass over the missing covers.
pub(crate) struct FetchResult {
    /// The number of covers that were fetched.
    pub(crate) found: u64,
    /// The covers that no answering peer has.
    pub(crate) left: BTreeSet<Hash>,
}

/// Asks the peers for all missing covers once, except those in `unasked`.
///
/// # Errors
/// The reason why this replica can't read its data or accept the covers.
pub(crate) async fn fetch_missing_covers(
    replica: &Replica<CatalogTables>,
    caller: &Caller,
    peers: &[Member],
    unasked: &BTreeSet<Hash>,
) -> Result<FetchResult, String> {
    let (mut result, mut after) = (FetchResult { found: 0, left: BTreeSet::new() }, None);
    loop {
        let missing = Store::from_replica(replica).missing_covers(after, PART).await;
        let missing = missing.map_err(|error| error.to_string())?;
        let Some(last) = missing.last() else { break };
        after = Some(*last);
        for hash in missing.into_iter().filter(|hash| !unasked.contains(hash)) {
            if let Some(image) = ask(hash, caller, peers).await {
                drop(replica.execute(Command::Keep(image)).await.map_err(|error| error.to_string())?);
                result.found += 1;
            } else {
                result.left.insert(hash);
            }
        }
    }
    if result.found > 0 || !result.left.is_empty() {
        tracing::info!(found = result.found, left = result.left.len(), "requested missing covers from peers");
    }
    Ok(result)
}

async fn ask(hash: Hash, caller: &Caller, peers: &[Member]) -> Option<Image> {
    for peer in peers {
        match caller.call(peer, &ReadCover { hash }).await {
            Ok(Blob(bytes)) => {
                if let Some(image) = examined(bytes).ok().filter(|image| image.cover.hash == hash) {
                    return Some(image);
                }
                tracing::warn!(%hash, peer = %peer.name, "a peer's cover does not match its hash");
            }
            Err(error) => tracing::debug!(%hash, peer = %peer.name, %error, "can't fetch a cover from a peer"),
        }
    }
    None
}
