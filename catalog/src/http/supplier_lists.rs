//! The lists of suppliers: the import uploads them, and frontends download them.

use super::AppState;
use actix_web::HttpResponse;
use actix_web::web::{Bytes, Data, Json, Path};
use domain::{Problem, ProblemKind};
use serve::{Insider, Operator, Refusal};
use wire::supplier_list::SupplierList;

pub(super) async fn replace(
    _: Operator,
    app: Data<AppState>,
    key: Path<String>,
    body: Bytes,
) -> Result<Json<()>, Refusal> {
    let list = SupplierList::from_bytes(body.into()).ok_or_else(|| Problem::invalid("body", "the list is damaged"))?;
    let stored = app.supplier_lists.replace(parse(key)?, list).await;
    stored.map(Json).map_err(|error| Refusal(Problem::definite(ProblemKind::NotNow, error.to_string())))
}

pub(super) async fn read(_: Insider, app: Data<AppState>, key: Path<String>) -> Result<HttpResponse, Refusal> {
    let bytes =
        app.supplier_lists.read(&parse(key)?).await.map_err(|error| Problem::invalid("key", error.to_string()))?;
    Ok(HttpResponse::Ok().content_type("application/octet-stream").body(bytes))
}

fn parse(key: Path<String>) -> Result<String, Problem> {
    Some(key.into_inner())
        .filter(|key| SupplierList::is_key(key))
        .ok_or_else(|| Problem::invalid("key", "a key must be 16 hexadecimal digits"))
}
