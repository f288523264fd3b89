//! Moves objects to their holders if this replica is not one of them. It kept them for a replica that was down, or held them
//! under an earlier layout.
//!
//! An object is deleted here only after every holder has confirmed that it is on its disk.

use super::{HealError, PORTION, Peers};
use crate::layout_status::LayoutStatus;
use futures::future::try_join_all;
use std::time::Duration;
use wire::calls::MergeObjects;
use wire::cart::{DeleteRequest, Digest, Key, Merged};

/// Time between two rounds.
const INTERVAL: Duration = Duration::from_secs(1);

/// Runs as long as the process.
pub(crate) async fn move_misplaced_objects(peers: Peers) {
    loop {
        serve::idle::pause(INTERVAL).await;
        let app = &peers.app;
        let Some(layout_status) = app.objects.layout_status() else { continue };
        let here = app.objects.digests().counts().into_keys();
        for bucket in here.filter(|bucket| !layout_status.places().holds(*bucket, app.me.name.as_str())) {
            if let Err(error) = move_to_holders(&peers, &layout_status, bucket).await {
                tracing::debug!(bucket, %error, "can't move misplaced objects; will retry");
            }
        }
    }
}

async fn move_to_holders(peers: &Peers, layout_status: &LayoutStatus, bucket: u16) -> Result<(), HealError> {
    let app = &peers.app;
    let holders = layout_status.places().holders(bucket).into_iter().map(|holder| peers.member(holder));
    // A holder that is down or not in env.cfg can't confirm.
    let Some(holders) = holders.collect::<Option<Vec<_>>>() else { return Ok(()) };
    if holders.iter().any(|holder| peers.fleet.is_down(&holder.name)) {
        return Ok(());
    }
    let states = app.objects.bucket(bucket).await?;
    let keys: Vec<Key> = states.into_keys().collect();
    for keys in keys.chunks(PORTION) {
        let request = MergeObjects(peers.states(keys.to_vec()).await?);
        let answers = try_join_all(holders.iter().map(|to| peers.caller.call(to, &request))).await?;
        let everywhere = |at: usize| answers.iter().all(|merged| merged.get(at) == Some(&Merged::Stored));
        // Compare with the sent state, not the current one: an object that changed meanwhile stays until the next round.
        let home = request.0.iter().enumerate().filter(|(at, _)| everywhere(*at));
        let home =
            home.map(|(_, merge)| DeleteRequest { key: merge.key.clone(), digest: Digest(merge.object.digest()) });
        let home: Vec<_> = home.collect();
        tracing::info!(bucket, objects = home.len(), "sent misplaced objects to their holders");
        app.objects.forget(home, Some(layout_status.epoch())).await?;
    }
    Ok(())
}
