//! The endpoints of gift cards and limited codes.

use super::AppState;
use crate::balances;
use actix_web::web::{Data, Json};
use domain::Problem;
use domain::balance::history::CardHistory;
use domain::balance::{BalanceId, BalanceRefusal, BalanceRequest, ConfirmedChange};
use serve::{Insider, Refusal, input};
use wire::balance::{BalanceStates, CardQuery, MAX_BALANCES};

pub(super) async fn change(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<BalanceRequest>,
) -> Result<Json<Vec<Result<ConfirmedChange, BalanceRefusal>>>, Refusal> {
    check_count(request.0.changes.len())?;
    Ok(Json(balances::change(&app.peers, request.0).await?))
}

pub(super) async fn read(
    _: Insider,
    app: Data<AppState>,
    ids: input::Json<Vec<BalanceId>>,
) -> Result<Json<BalanceStates>, Refusal> {
    check_count(ids.0.len())?;
    Ok(Json(balances::read(&app.peers, ids.0).await?))
}

pub(super) async fn cards(
    _: Insider,
    app: Data<AppState>,
    query: input::Json<CardQuery>,
) -> Result<Json<Vec<CardHistory>>, Refusal> {
    Ok(Json(app.store.gift_cards(query.0).await?))
}

fn check_count(count: usize) -> Result<(), Problem> {
    let too_many = || Problem::invalid("body", format!("a request can name at most {MAX_BALANCES} balances"));
    (count <= MAX_BALANCES).then_some(()).ok_or_else(too_many)
}
