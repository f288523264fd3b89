//! Layouts: operators read and change them, and replicas exchange them.

use super::AppState;
use crate::layout_status::{LayoutEvent, LayoutStatus};
use actix_web::HttpResponse;
use actix_web::web::{Data, Json};
use domain::{Problem, ProblemKind};
use serve::{Insider, Operator, Refusal, input};
use std::sync::Arc;
use wire::cart::{BucketCounts, LayoutKnowledge, LayoutReport, LayoutRequest};

fn shown(layout_status: &LayoutStatus) -> LayoutReport {
    LayoutReport { layouts: layout_status.layouts().clone(), whole: layout_status.whole() }
}

/// Returns the refusal of a shop without layouts.
fn shared_store() -> Problem {
    Problem::definite(
        ProblemKind::SharedStore,
        "all cart replicas share their data in PostgreSQL, so there is nothing to place",
    )
}

/// `GET /layout`: the layouts that this replica knows, and whether its data is complete.
pub(super) async fn show(_: Operator, app: Data<AppState>) -> Result<HttpResponse, Refusal> {
    Ok(HttpResponse::Ok().json(shown(&*app.layout_status()?)))
}

/// `PUT /layout`: starts a change to another layout. The other replicas learn of it with their next comparison.
pub(super) async fn change(
    _: Operator,
    app: Data<AppState>,
    request: input::Json<LayoutRequest>,
) -> Result<Json<LayoutReport>, Refusal> {
    app.layout_status()?;
    if app.objects.is_shared() {
        return Err(shared_store().into());
    }
    let layout_status = learn(&app, LayoutEvent::Change(request.into_inner())).await?;
    let layout_status = layout_status.map_or_else(|| app.layout_status(), Ok)?;
    let layouts = layout_status.layouts();
    tracing::info!(epoch = %layouts.epoch(), by = %layouts.latest().by, "the layout is changing");
    Ok(Json(shown(&layout_status)))
}

/// `GET /layout/objects`: the number of objects here, by bucket.
pub(super) async fn objects(_: Operator, app: Data<AppState>) -> Json<BucketCounts> {
    Json(app.objects.digests().counts())
}

/// Learns the layouts of another replica, and returns those of this one.
pub(super) async fn exchange(
    _: Insider,
    app: Data<AppState>,
    knowledge: input::Json<LayoutKnowledge>,
) -> Result<Json<LayoutKnowledge>, Refusal> {
    // Replicas that share their data never call this, so the caller has files of its own.
    if app.objects.is_shared() {
        return Err(shared_store().into());
    }
    let layout_status = match knowledge.into_inner().layouts {
        Some(theirs) => learn(&app, LayoutEvent::Heard(theirs)).await?,
        None => app.objects.layout_status(),
    };
    Ok(Json(app.layout_knowledge(layout_status.as_deref())))
}

async fn learn(app: &AppState, news: LayoutEvent) -> Result<Option<Arc<LayoutStatus>>, Problem> {
    let learnt = app.objects.learn(news).await.map_err(|error| error.problem())?;
    learnt.map_err(|error| Problem::named(error.to_string()))
}
