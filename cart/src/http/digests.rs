//! Digests for comparisons between replicas: of all buckets that both hold, then of the objects of one bucket.

use super::AppState;
use crate::digests;
use actix_web::web::{Data, Json, Path};
use config::ReplicaName;
use domain::Problem;
use serde::Deserialize;
use serve::{Insider, Refusal, input};
use wire::cart::{BucketDigests, Digest, ObjectDigests};

/// The query of a comparison.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Compare {
    /// The asking replica.
    with: String,
    /// The digest over all its shared buckets.
    root: Digest,
}

/// The digests of the buckets that both replicas hold; none if all of them are equal.
pub(super) async fn buckets(
    _: Insider,
    app: Data<AppState>,
    compare: input::Query<Compare>,
) -> Result<Json<BucketDigests>, Refusal> {
    let Compare { with, root } = compare.into_inner();
    let with: ReplicaName =
        with.parse().map_err(|error: config::InvalidReplicaName| Problem::invalid("with", error.to_string()))?;
    let layout_status = app.layout_status()?;
    let shared = |bucket| layout_status.places().share(bucket, app.me.name.as_str(), with.as_str());
    let mine = app.objects.digests().select(shared);
    Ok(Json(if digests::root(&mine) == root { BucketDigests::new() } else { mine }))
}

/// The digests of the objects in one bucket.
pub(super) async fn bucket(_: Insider, app: Data<AppState>, bucket: Path<u16>) -> Result<Json<ObjectDigests>, Refusal> {
    Ok(Json(app.objects.bucket(bucket.into_inner()).await?))
}
