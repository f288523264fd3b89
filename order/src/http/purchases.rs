//! Purchases from frontends: in a batch that is decided from one commit, or one that may wait for other replicas.

use super::AppState;
use actix_web::web::{Data, Json};
use domain::order::{Outcome, Purchase};
use serve::{Insider, input};

pub(super) async fn buy(_: Insider, app: Data<AppState>, purchases: input::Json<Vec<Purchase>>) -> Json<Vec<Outcome>> {
    Json(app.checkout.buy_batch(purchases.into_inner()).await)
}

pub(super) async fn buy_patiently(_: Insider, app: Data<AppState>, purchase: input::Json<Purchase>) -> Json<Outcome> {
    Json(app.checkout.buy_patiently(purchase.into_inner()).await)
}
