//! The endpoints for `catalog retire`.

use super::AppState;
use actix_web::web::{Data, Json};
use serve::{Insider, Operator, Refusal, input};
use wire::retirement::{Done, RetirementRequest, Stranded};

/// Retires replicas for at most two seconds. The caller repeats this until nothing is left.
pub(super) async fn retire(
    _: Operator,
    app: Data<AppState>,
    request: input::Json<RetirementRequest>,
) -> Result<Json<Done>, Refusal> {
    app.retirements.retire(&request.0).await.map(Json).map_err(Refusal)
}

/// Whether a retirement runs here. Then no other replica may begin one.
pub(super) async fn turn(_: Insider, app: Data<AppState>) -> Json<bool> {
    Json(app.retirements.are_under_way())
}

/// The units of actors that no replica uses any more.
pub(super) async fn stranded(_: Operator, app: Data<AppState>) -> Result<Json<Vec<Stranded>>, Refusal> {
    app.retirements.stranded().await.map(Json).map_err(Refusal)
}
