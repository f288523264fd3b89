//! `/api/v1/lists`: lists. A caller who knows the id of a list may read and write it.

use actix_web::http::header::LOCATION;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use public_api::v1::{ListPut, ListSync};
use serve::{Refusal, input};
use shop::Shop;
use uuid::Uuid;
use web::headers::NOT_KEPT;
use web::visitor;

pub(super) async fn make(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, Refusal> {
    let made = shop
        .buying
        .lists
        .make(Uuid::new_v4(), || visitor::limit_new_objects(&request, &shop))
        .await
        .map_err(Problem::from)?;
    let mut answer = HttpResponse::Created();
    answer.insert_header(NOT_KEPT).insert_header((LOCATION, format!("/api/v1/lists/{}", made.id)));
    Ok(answer.json(made))
}

pub(super) async fn show(shop: Data<Shop>, id: Path<String>) -> Result<HttpResponse, Refusal> {
    let list = shop.buying.lists.show(uuid(&id)?).await.map_err(Problem::from)?;
    Ok(HttpResponse::Ok().insert_header(NOT_KEPT).json(list))
}

pub(super) async fn delete(shop: Data<Shop>, id: Path<String>) -> Result<HttpResponse, Refusal> {
    let deleted = shop.buying.lists.delete(uuid(&id)?).await.map_err(Problem::from)?;
    Ok(HttpResponse::Ok().insert_header(NOT_KEPT).json(deleted))
}

/// Writes a list, or creates it with this id.
pub(super) async fn put(
    shop: Data<Shop>,
    request: HttpRequest,
    id: Path<String>,
    put: input::Json<ListPut>,
) -> Result<HttpResponse, Refusal> {
    let limit_new_objects = || visitor::limit_new_objects(&request, &shop);
    let written =
        shop.buying.lists.put(uuid(&id)?, &put.into_inner(), limit_new_objects).await.map_err(Problem::from)?;
    Ok(HttpResponse::Ok().insert_header(NOT_KEPT).json(written))
}

/// Merges a browser's edits of its own copy of a list, and returns the edits that the copy lacks. Creates the list if it began
/// in the browser.
pub(super) async fn sync(
    shop: Data<Shop>,
    request: HttpRequest,
    id: Path<String>,
    sync: input::Json<ListSync>,
) -> Result<HttpResponse, Refusal> {
    let limit_new_objects = || visitor::limit_new_objects(&request, &shop);
    let synced =
        shop.buying.lists.sync(uuid(&id)?, &sync.into_inner(), limit_new_objects).await.map_err(Problem::from)?;
    Ok(HttpResponse::Ok().insert_header(NOT_KEPT).json(synced))
}

/// Parses the id of a list. Only the hyphenated form is valid, so that a list has one address.
fn uuid(text: &str) -> Result<Uuid, Problem> {
    let id = text.parse().ok().filter(|id: &Uuid| id.to_string() == text.to_ascii_lowercase());
    id.ok_or_else(|| Problem::invalid("id", "id is wrong: a list's id must be a UUID."))
}
