//! The endpoints for `catalog retire`.

use super::AppState;
use actix_web::web::Data;
use serve::CallResult;
use wire::calls::{IsRetiring, ListStranded};
use wire::retirement::RetirementRequest;

pub(super) async fn retire(app: Data<AppState>, request: RetirementRequest) -> CallResult<RetirementRequest> {
    let done = app.retirements.retire(&request).await?;
    app.peers.wait_for_propagation().await;
    app.checking.refresh().await;
    Ok(done)
}

pub(super) async fn turn(app: Data<AppState>, _: IsRetiring) -> CallResult<IsRetiring> {
    Ok(app.retirements.are_under_way())
}

pub(super) async fn stranded(app: Data<AppState>, _: ListStranded) -> CallResult<ListStranded> {
    Ok(app.retirements.stranded().await?)
}
