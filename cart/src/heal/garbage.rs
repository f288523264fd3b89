//! Deletes carts that have been empty for long, and those of guests whose cookie has ended. `machine::unused_since` decides which.
//!
//! A cart's record of removed items keeps an old state from bringing them back. So it may go only when no replica has an old state:
//! every holder must confirm the same state, and every other replica the same state or none. If a replica does not answer,
//! nothing is deleted. The first holder of each bucket does this.
//!
//! A frontend writes back a state that it read within a minute or not at all (`frontend/tier-clients/src/objects.rs`). That is far
//! less than the default of `serve --forget-after`.

use super::{HealError, PORTION, Peers};
use crate::layout_status::LayoutStatus;
use futures::future::try_join_all;
use serve::clock;
use std::time::Duration;
use wire::calls::{ForgetObjects, ReadObjects};
use wire::cart::{DeleteRequest, Digest, Key, Places, ReadReply, ReadRequest};

/// Maximum time between two rounds.
const MAX_INTERVAL: Duration = Duration::from_secs(30);

/// Runs as long as the process. `after` is the time for which a cart must have been empty.
pub(crate) async fn forget_empty(peers: Peers, after: Duration) {
    loop {
        tokio::time::sleep(after.min(MAX_INTERVAL)).await;
        let layout_status = peers.app.objects.layout_status();
        // Skip the round during a layout change, which causes enough load already.
        let Some(layout_status) =
            layout_status.filter(|layout_status| layout_status.layouts().next().is_none() && layout_status.is_whole())
        else {
            continue;
        };
        match forget_once(&peers, &layout_status, after).await {
            Ok(0) => (),
            Ok(carts) => tracing::info!(carts, "deleted empty and expired carts"),
            Err(error) => tracing::debug!(%error, "no carts will be deleted until all replicas agree"),
        }
    }
}

async fn forget_once(peers: &Peers, layout_status: &LayoutStatus, after: Duration) -> Result<usize, HealError> {
    let before_ms = clock::trusted_ms().saturating_sub(u64::try_from(after.as_millis()).unwrap_or(u64::MAX));
    let empty = peers.app.objects.empty_since(before_ms).await?;
    let is_mine = |key: &Key| {
        let first = layout_status.places().sets(Places::bucket_of(key)).next().and_then(<[String]>::first);
        first.is_some_and(|first| first == peers.app.me.name.as_str())
    };
    let mine: Vec<DeleteRequest> = empty.into_iter().filter(|forget| is_mine(&forget.key)).collect();
    let mut forgotten = 0;
    for candidates in mine.chunks(PORTION) {
        let request = ForgetObjects(confirmed(peers, layout_status, candidates).await?);
        forgotten += request.0.len();
        try_join_all(peers.fleet.members().iter().map(|to| peers.caller.call(to, &request))).await?;
        peers.app.objects.forget(request.0, None).await?;
    }
    Ok(forgotten)
}

/// Returns the candidates whose state every other replica confirms. A replica that does not hold the object may also have none.
async fn confirmed(
    peers: &Peers,
    layout_status: &LayoutStatus,
    candidates: &[DeleteRequest],
) -> Result<Vec<DeleteRequest>, HealError> {
    let query =
        ReadObjects(candidates.iter().map(|forget| ReadRequest { key: forget.key.clone(), epoch: None }).collect());
    let others = peers.fleet.members();
    let answers = try_join_all(others.iter().map(|other| peers.caller.call(other, &query))).await?;
    let agrees = |at: usize, forget: &DeleteRequest| {
        others.iter().zip(&answers).all(|(other, had)| match had.get(at) {
            Some(ReadReply::Copy { object: Some(object), .. }) => Digest(object.digest()) == forget.digest,
            Some(ReadReply::Copy { object: None, .. }) => {
                !layout_status.places().holds(Places::bucket_of(&forget.key), other.name.as_str())
            }
            Some(ReadReply::Behind(_)) | None => false,
        })
    };
    let same = candidates.iter().enumerate().filter(|(at, forget)| agrees(*at, forget));
    Ok(same.map(|(_, forget)| forget.clone()).collect())
}
