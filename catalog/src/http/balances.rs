//! The endpoints of gift cards and limited codes.

use super::AppState;
use crate::balances;
use actix_web::web::Data;
use domain::Problem;
use domain::balance::BalanceRequest;
use serve::CallResult;
use wire::balance::{CardQuery, MAX_BALANCES};
use wire::calls::ReadBalances;

pub(super) async fn change(app: Data<AppState>, request: BalanceRequest) -> CallResult<BalanceRequest> {
    check_count(request.changes.len())?;
    Ok(balances::change(&app.peers, request).await?)
}

pub(super) async fn read(app: Data<AppState>, ReadBalances(ids): ReadBalances) -> CallResult<ReadBalances> {
    check_count(ids.len())?;
    Ok(balances::read(&app.peers, ids).await?)
}

pub(super) async fn cards(app: Data<AppState>, query: CardQuery) -> CallResult<CardQuery> {
    Ok(app.store.gift_cards(query).await?)
}

fn check_count(count: usize) -> Result<(), Problem> {
    let too_many = || Problem::invalid("body", format!("a request can name at most {MAX_BALANCES} balances"));
    (count <= MAX_BALANCES).then_some(()).ok_or_else(too_many)
}
