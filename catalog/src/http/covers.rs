//! The covers of books: upload, removal and download.

use super::AppState;
use super::imports::By;
use crate::covers::examined;
use actix_web::HttpResponse;
use actix_web::http::header::CONTENT_TYPE;
use actix_web::web::{Bytes, Data, Json, Path};
use domain::cover::Media;
use domain::message::{CoverError, Message};
use domain::{Cause, ChangeKind, Cover, ItemId, Problem, ProblemKind};
use journal::Hash;
use serve::{Insider, Operator, Refusal, input};
use stock::command::{Command, Image, Reply};

/// `PUT /internal/items/{id}/cover`: sets the book's cover to these bytes. Repeating the request changes nothing.
pub(super) async fn put(
    _: Operator,
    app: Data<AppState>,
    item: Path<String>,
    by: input::Query<By>,
    body: Bytes,
) -> Result<Json<Cover>, Refusal> {
    let item = parse(&item)?;
    let image = examined(body.into()).map_err(|error| {
        let status = if matches!(error, CoverError::TooLarge(_)) { 413 } else { 422 };

        Refusal(Problem { status, ..Problem::invalid_value("cover", Message::Cover(error)) })
    })?;
    let cover = image.cover;
    change(&app, item, Some(image), by.0).await?;
    Ok(Json(cover))
}

/// `DELETE /internal/items/{id}/cover`: removes the cover. Pages then show a drawn one.
pub(super) async fn delete(
    _: Operator,
    app: Data<AppState>,
    item: Path<String>,
    by: input::Query<By>,
) -> Result<Json<()>, Refusal> {
    change(&app, parse(&item)?, None, by.0).await.map(Json)
}

/// `GET /internal/covers/{hash}`: the bytes of a cover, if this replica has them.
pub(super) async fn show(_: Insider, app: Data<AppState>, hash: Path<String>) -> Result<HttpResponse, Refusal> {
    let none = || Refusal(Problem::definite(ProblemKind::NoSuchCover, "this replica has no cover with this hash"));
    let hash: Hash = hash.parse().map_err(|_| none())?;
    let bytes = app.store.cover(hash).await?.ok_or_else(none)?;
    let media = Media::detect(&bytes).map_or("application/octet-stream", Media::media_type);
    Ok(HttpResponse::Ok().insert_header((CONTENT_TYPE, media)).body(bytes))
}

async fn change(app: &AppState, item: ItemId, image: Option<Image>, By { by }: By) -> Result<(), Refusal> {
    let cover = Command::Cover { item, image }.caused(Cause { by, way: ChangeKind::Edit });
    let changed = app.peers.replica.execute(cover).await.map(Reply::adjusted)?;
    changed.map_err(|_| Refusal(domain::shortfall::no_such_item(item)))
}

fn parse(item: &str) -> Result<ItemId, Refusal> {
    item.parse().map_err(|error: domain::NotValid| Refusal(Problem::invalid("id", error.to_string())))
}
