//! The lists of suppliers: the import uploads them, and frontends download them.

use super::AppState;
use actix_web::web::Data;
use domain::{Problem, ProblemKind};
use serve::{CallResult, RawResponse, Refusal};
use wire::call::Blob;
use wire::calls::{ReadSupplierList, StoreSupplierList};
use wire::supplier_list::SupplierList;

pub(super) async fn replace(
    app: Data<AppState>,
    StoreSupplierList { key, list }: StoreSupplierList,
) -> CallResult<StoreSupplierList> {
    let list = SupplierList::from_bytes(list.into()).ok_or_else(|| Problem::invalid("body", "the list is damaged"))?;
    let stored = app.supplier_lists.replace(parse(key)?, list).await;
    stored.map_err(|error| Refusal(Problem::definite(ProblemKind::NotNow, error.to_string())))
}

pub(super) async fn read(
    app: Data<AppState>,
    ReadSupplierList { key }: ReadSupplierList,
) -> Result<RawResponse<Blob>, Refusal> {
    let bytes =
        app.supplier_lists.read(&parse(key)?).await.map_err(|error| Problem::invalid("key", error.to_string()))?;
    Ok(RawResponse::from_bytes(bytes))
}

fn parse(key: String) -> Result<String, Problem> {
    Some(key)
        .filter(|key| SupplierList::is_key(key))
        .ok_or_else(|| Problem::invalid("key", "a key must be 16 hexadecimal digits"))
}
