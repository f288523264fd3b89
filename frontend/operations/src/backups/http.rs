//! What frontends ask each other about backups: their reports, a backup now, and the parts of a file.

use super::download::{not_found, unreadable};
use crate::Operations;
use actix_web::HttpResponse;
use actix_web::http::header::ContentType;
use actix_web::web::{Data, Path};
use serde::{Deserialize, Serialize};
use serve::Insider;
use serve::endpoint::{Endpoint, internal};
use serve::input::{Json, Query};
use serve::reply::Refusal;

/// The address of a frontend's report, and of requests for a backup.
pub(super) const PATH: &str = "/internal/backups";

#[derive(Debug, Deserialize, Serialize)]
pub(super) struct BackupRequest {
    /// Requests with the same key make one backup.
    pub(super) key: String,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct PartQuery {
    offset: u64,
}

/// Returns the endpoints for other frontends, within the scope `/internal`.
pub fn endpoints() -> Vec<Endpoint> {
    vec![
        internal("/backups").log_only_failures().read(report).post(request),
        internal("/backups/{name}").log_only_failures().get(part),
    ]
}

/// Returns the address of the part of a backup that begins at `offset`.
pub(super) fn part_path(name: &str, offset: u64) -> String {
    format!("{PATH}/{name}?offset={offset}")
}

async fn report(operations: Data<Operations>, _: Insider) -> HttpResponse {
    operations.backups.read_disk().await;
    HttpResponse::Ok().json(operations.backups.state.lock().own_report())
}

async fn request(operations: Data<Operations>, _: Insider, Json(request): Json<BackupRequest>) -> HttpResponse {
    operations.backups.request_here(&request.key).await;
    HttpResponse::NoContent().finish()
}

async fn part(
    operations: Data<Operations>,
    _: Insider,
    name: Path<String>,
    Query(query): Query<PartQuery>,
) -> Result<HttpResponse, Refusal> {
    let download = operations.backups.open(&name).await?;
    let mut download = download.filter(|download| query.offset < download.file.bytes).ok_or_else(not_found)?;
    let part = download.part(query.offset).await.map_err(|error| unreadable(&error))?;
    Ok(HttpResponse::Ok().insert_header(ContentType::octet_stream()).body(part))
}
