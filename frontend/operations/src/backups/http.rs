//! What frontends ask each other about backups: their reports, a backup now, and the parts of a file.

use super::download::{not_found, unreadable};
use super::report::Report;
use crate::Operations;
use actix_web::web::Data;
use serve::endpoint::Endpoint;
use serve::reply::Refusal;
use serve::{CallResult, RawResponse, handle};
use std::time::Duration;
use wire::call::Blob;

wire::calls! {
    pub(super) struct ReadBackups -> Report = get("/internal/backups").timeout(Duration::from_secs(2));
    /// Requests with the same key make one backup.
    pub(super) struct RequestBackup { key: String } -> () = change("/internal/backups").timeout(Duration::from_secs(2));
    pub(super) struct ReadBackupPart { name: String, #[serde(default)] offset: u64 }
        -> Blob = get("/internal/backups/{name}").timeout(Duration::from_secs(30));
}

/// Returns the endpoints for other frontends.
pub fn endpoints() -> Vec<Endpoint> {
    vec![handle(report).and(handle(request)), handle(part)]
}

async fn report(operations: Data<Operations>, _: ReadBackups) -> CallResult<ReadBackups> {
    operations.backups.read_disk().await;
    Ok(operations.backups.state.lock().own_report().clone())
}

async fn request(operations: Data<Operations>, request: RequestBackup) -> CallResult<RequestBackup> {
    operations.backups.request_here(&request.key).await;
    Ok(())
}

async fn part(operations: Data<Operations>, query: ReadBackupPart) -> Result<RawResponse<Blob>, Refusal> {
    let download = operations.backups.open(&query.name).await?;
    let mut download = download.filter(|download| query.offset < download.file.bytes).ok_or_else(not_found)?;
    let part = download.part(query.offset).await.map_err(|error| unreadable(&error))?;
    Ok(RawResponse::from_bytes(part))
}
