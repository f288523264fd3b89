//! Purchases from frontends: in a batch that is decided from one commit, or one that may wait for other replicas.

use super::AppState;
use actix_web::HttpRequest;
use actix_web::web::{Data, Json};
use domain::order::{Outcome, Purchase};
use serve::{Insider, expiry, input};

/// `POST /internal/orders`: buys a batch. No purchase waits for the units of another catalog.
pub(super) async fn buy(
    _: Insider,
    app: Data<AppState>,
    request: HttpRequest,
    purchases: input::Json<Vec<Purchase>>,
) -> Json<Vec<Outcome>> {
    Json(expiry::within_request(&request, app.coordinator.buy_batch(purchases.into_inner())).await)
}

/// `POST /internal/orders/alone`: buys one basket, and may wait for the units of another catalog.
pub(super) async fn buy_patiently(
    _: Insider,
    app: Data<AppState>,
    request: HttpRequest,
    purchase: input::Json<Purchase>,
) -> Json<Outcome> {
    Json(expiry::within_request(&request, app.coordinator.buy_patiently(purchase.into_inner())).await)
}
