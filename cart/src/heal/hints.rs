//! Sends objects to replicas that were down when the objects were written.

use super::{HealError, PORTION, Peers};
use config::ReplicaName;
use quorum::Due;
use std::time::Duration;
use tokio::task::JoinSet;
use wire::calls::MergeObjects;
use wire::cart::{Key, Merged, Places};

/// Time between two checks for replicas that are up again.
const INTERVAL: Duration = Duration::from_millis(100);

/// Runs as long as the process. Each replica has its own task, so a slow one does not delay the others.
pub(crate) async fn deliver(peers: Peers) {
    let mut sending = JoinSet::new();
    loop {
        serve::idle::pause(INTERVAL).await;
        while sending.try_join_next().is_some() {}
        let ready = |name: &String| name.parse::<ReplicaName>().is_ok_and(|name| peers.fleet.is_ready(&name));
        let due = {
            let mut owed = peers.app.objects.owed();
            #[expect(clippy::cast_precision_loss, reason = "a figure for people")]
            metrics::gauge!("cart_hints").set(owed.len() as f64);
            owed.due(ready, PORTION)
        };
        for due in due {
            let peers = peers.clone();
            sending.spawn(serve::task::essential(async move {
                match send(&peers, &due).await {
                    Ok(()) => peers.app.objects.owed().delivered(&due),
                    Err(error) => {
                        tracing::debug!(to = due.to, %error, "can't deliver hints; will retry");
                        peers.app.objects.owed().failed(&due.to);
                    }
                }
            }));
        }
    }
}

/// Sends the current states of these keys.
async fn send(peers: &Peers, due: &Due<String, Key>) -> Result<(), HealError> {
    let Some(to) = peers.member(&due.to) else { return Ok(()) };
    let request = MergeObjects(peers.states(due.keys.iter().map(|(key, _)| key.clone()).collect()).await?);
    let answers = peers.caller.call(to, &request).await?;
    for (merge, answer) in request.0.iter().zip(&answers) {
        if let Merged::Refused(reason) = answer {
            let (kind, bucket) = (merge.key.kind(), Places::bucket_of(&merge.key));
            tracing::warn!(to = due.to, kind, bucket, why = reason, "the peer refused a hinted object");
        }
    }
    Ok(())
}
