//! The endpoints with which the check of the shop begins and ends.

use super::AppState;
use actix_web::web::Data;
use serve::CallResult;
use stock::command::Command;
use wire::calls::{BeginCheck, EndCheck, ReadCheck, ReadDoubts, RebookBalances};

pub(super) async fn read(app: Data<AppState>, _: ReadCheck) -> CallResult<ReadCheck> {
    Ok(app.store.check_report().await?)
}

pub(super) async fn doubts(app: Data<AppState>, ReadDoubts(items): ReadDoubts) -> CallResult<ReadDoubts> {
    Ok(app.store.in_doubt(items).await?)
}

pub(super) async fn begin(app: Data<AppState>, BeginCheck(loss): BeginCheck) -> CallResult<BeginCheck> {
    Ok(app.checking.execute(Command::BeginCheck(loss)).await?)
}

pub(super) async fn rebook(app: Data<AppState>, RebookBalances(entries): RebookBalances) -> CallResult<RebookBalances> {
    Ok(app.checking.execute(Command::Rebook(entries)).await?)
}

pub(super) async fn end(app: Data<AppState>, EndCheck(id): EndCheck) -> CallResult<EndCheck> {
    Ok(app.checking.execute(Command::EndCheck(id)).await?)
}
