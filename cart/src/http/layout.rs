//! Layouts: operators read and change them, and replicas exchange them.

use super::{SHARED_STORE, Tier};
use crate::layout_status::{LayoutEvent, LayoutStatus};
use actix_web::HttpResponse;
use actix_web::web::{Data, Json};
use domain::Problem;
use serve::{Insider, Operator, Refusal, input};
use std::sync::Arc;
use wire::cart::{BucketCounts, LayoutKnowledge, LayoutReport, LayoutRequest};

fn shown(standing: &LayoutStatus) -> LayoutReport {
    LayoutReport { layouts: standing.layouts().clone(), whole: standing.whole() }
}

/// Returns the refusal of a shop without layouts.
fn shared_store() -> Problem {
    Problem::definite(
        409,
        SHARED_STORE,
        "all cart replicas share their data in PostgreSQL, so there is nothing to place",
    )
}

/// `GET /layout`: the layouts that this replica knows, and whether its data is complete.
pub(super) async fn show(_: Operator, tier: Data<Tier>) -> Result<HttpResponse, Refusal> {
    Ok(HttpResponse::Ok().json(shown(&*tier.standing()?)))
}

/// `PUT /layout`: starts a change to another layout. The other replicas learn of it with their next comparison.
pub(super) async fn change(
    _: Operator,
    tier: Data<Tier>,
    wanted: input::Json<LayoutRequest>,
) -> Result<Json<LayoutReport>, Refusal> {
    tier.standing()?;
    if tier.objects.is_shared() {
        return Err(shared_store().into());
    }
    let standing = learn(&tier, LayoutEvent::Change(wanted.into_inner())).await?;
    let standing = standing.map_or_else(|| tier.standing(), Ok)?;
    let layouts = standing.layouts();
    tracing::info!(epoch = %layouts.epoch(), by = %layouts.latest().by, "the layout changes");
    Ok(Json(shown(&standing)))
}

/// `GET /layout/objects`: the number of objects here, by bucket.
pub(super) async fn objects(_: Operator, tier: Data<Tier>) -> Json<BucketCounts> {
    Json(tier.objects.digests().counts())
}

/// Learns the layouts of another replica, and returns those of this one.
pub(super) async fn exchange(
    _: Insider,
    tier: Data<Tier>,
    known: input::Json<LayoutKnowledge>,
) -> Result<Json<LayoutKnowledge>, Refusal> {
    // Replicas that share their data never call this, so the caller has files of its own.
    if tier.objects.is_shared() {
        return Err(shared_store().into());
    }
    let standing = match known.into_inner().layouts {
        Some(theirs) => learn(&tier, LayoutEvent::Heard(theirs)).await?,
        None => tier.objects.standing(),
    };
    Ok(Json(tier.known(standing.as_deref())))
}

async fn learn(tier: &Tier, news: LayoutEvent) -> Result<Option<Arc<LayoutStatus>>, Problem> {
    let learnt = tier.objects.learn(news).await.map_err(|error| error.problem())?;
    learnt.map_err(|error| Problem::named(error.to_string()))
}
