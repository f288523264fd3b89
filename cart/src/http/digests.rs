//! Digests for comparisons between replicas: of all buckets that both hold, then of the objects of one bucket.

use super::AppState;
use crate::digests;
use actix_web::web::Data;
use config::ReplicaName;
use domain::Problem;
use serve::CallResult;
use wire::calls::{CompareBuckets, ReadObjectDigests};
use wire::cart::BucketDigests;

pub(super) async fn buckets(app: Data<AppState>, request: CompareBuckets) -> CallResult<CompareBuckets> {
    let CompareBuckets { with, root } = request;
    let with: ReplicaName =
        with.parse().map_err(|error: config::InvalidReplicaName| Problem::invalid("with", error.to_string()))?;
    let layout_status = app.layout_status()?;
    let shared = |bucket| layout_status.places().share(bucket, app.me.name.as_str(), with.as_str());
    let mine = app.objects.digests().select(shared);
    Ok(if digests::root(&mine) == root { BucketDigests::new() } else { mine })
}

pub(super) async fn bucket(app: Data<AppState>, request: ReadObjectDigests) -> CallResult<ReadObjectDigests> {
    Ok(app.objects.bucket(request.bucket).await?)
}
