//! Compares the buckets that two replicas share, and fetches the objects that are missing or different here.
//!
//! Each replica only fetches; the other one fetches what it lacks itself. This is also how a replica that lost its disk is
//! refilled.

use super::{HealError, PORTION, Peers, layouts, merges};
use crate::digests;
use config::Member;
use quorum::lacking;
use std::time::Duration;
use wire::calls::{CompareBuckets, ReadObjectDigests, ReadObjects};
use wire::cart::{Merged, ReadReply, ReadRequest};

/// Time between two comparisons.
const INTERVAL: Duration = Duration::from_secs(1);

/// Compares with one peer as long as the process runs.
pub(crate) async fn compare(peers: Peers, with: Member) {
    loop {
        serve::idle::pause(INTERVAL).await;
        if peers.fleet.is_down(&with.name) {
            continue;
        }
        match compare_once(&peers, &with).await {
            Ok(0) => (),
            Ok(fetched) => {
                tracing::info!(from = %with.name, fetched, "fetched missing or different objects from a peer");
            }
            Err(error @ HealError::Refused { .. }) => {
                tracing::warn!(with = %with.name, %error, "can't merge a peer's object; the replicas still differ");
            }
            Err(error) => tracing::debug!(with = %with.name, %error, "can't compare objects with a peer; will retry"),
        }
    }
}

/// Compares all shared buckets once, under the active layouts of both, and returns the number of fetched objects.
///
/// # Errors
/// [`HealError`]. Objects that were fetched before stay.
async fn compare_once(peers: &Peers, with: &Member) -> Result<usize, HealError> {
    let Some((layout_status, whole)) = layouts::exchange(peers, with).await? else { return Ok(0) };
    let app = &peers.app;
    let shared = |bucket| layout_status.places().share(bucket, app.me.name.as_str(), with.name.as_str());
    let mine = app.objects.digests().select(shared);
    let query = CompareBuckets { with: app.me.name.to_string(), root: digests::root(&mine) };
    let theirs = peers.caller.call(with, &query).await?;
    let mut fetched = 0;
    for bucket in lacking(&mine, &theirs) {
        if shared(bucket) {
            fetched += fetch_bucket(peers, with, bucket).await?;
        }
    }
    peers.compared.note(layout_status.epoch(), &with.name, whole);
    Ok(fetched)
}

async fn fetch_bucket(peers: &Peers, with: &Member, bucket: u16) -> Result<usize, HealError> {
    let theirs = peers.caller.call(with, &ReadObjectDigests { bucket }).await?;
    let mine = peers.app.objects.bucket(bucket).await?;
    let missing_keys = lacking(&mine, &theirs);
    for keys in missing_keys.chunks(PORTION) {
        let asks: Vec<ReadRequest> = keys.iter().map(|key| ReadRequest { key: key.clone(), epoch: None }).collect();
        let had = peers.caller.call(with, &ReadObjects(asks)).await?;
        let found = had.into_iter().map(|had| match had {
            ReadReply::Copy { object, .. } => object,
            // Replicas send no epoch, so they never get this answer.
            ReadReply::Behind(_) => None,
        });
        let merges = merges(keys, found.collect());
        let outcomes = peers.app.objects.merge(merges.clone()).await?;
        for (merge, outcome) in merges.iter().zip(&outcomes) {
            if let Merged::Refused(reason) = outcome {
                return Err(HealError::Refused { key: merge.key.clone(), reason: reason.clone() });
            }
        }
    }
    Ok(missing_keys.len())
}
