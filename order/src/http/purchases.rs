//! Purchases from frontends: in a batch that is decided from one commit, or one that may wait for other replicas.

use super::AppState;
use actix_web::HttpRequest;
use actix_web::web::Data;
use order_rules::calls::{Buy, BuyPatiently};
use serve::{CallResult, expiry};

pub(super) async fn buy((app, request): (Data<AppState>, HttpRequest), Buy(purchases): Buy) -> CallResult<Buy> {
    Ok(expiry::within_request(&request, app.coordinator.buy_batch(purchases)).await)
}

pub(super) async fn buy_patiently(
    (app, request): (Data<AppState>, HttpRequest),
    BuyPatiently(purchase): BuyPatiently,
) -> CallResult<BuyPatiently> {
    Ok(expiry::within_request(&request, app.coordinator.buy_patiently(purchase)).await)
}
