//! Objects: one at a time for operators, many for frontends and other replicas.

use super::AppState;
use actix_web::web::{Bytes, Data, Json, Path};
use actix_web::{HttpRequest, HttpResponse};
use crdt::{Context, Object};
use domain::Problem;
use replica::ReadError;
use serde::Deserialize;
use serve::params::Params;
use serve::{Insider, Operator, Refusal, clock, input};
use wire::cart::{
    DeleteRequest, Key, KeyPage, MAX_KEYS, MAX_LISTED, Merge, Merged, ObjectView, Places, Put, ReadReply, ReadRequest,
    Written,
};

fn key((kind, name): &(String, String)) -> Result<Key, Problem> {
    Key::from_parts(kind, name).map_err(|error| Problem::invalid("key", format!("key is wrong: {error}.")))
}

/// `GET /objects/{kind}/{name}`: this replica's copy of an object.
pub(super) async fn get(
    _: Operator,
    app: Data<AppState>,
    request: HttpRequest,
    path: Path<(String, String)>,
) -> Result<HttpResponse, Refusal> {
    Params::read(&request, &Bytes::new())?.only(&[])?;
    let key = key(&path)?;
    let found = app.objects.object(key).await?.map(|(object, _)| object);
    let context = found.as_ref().map_or_else(Context::default, Object::context);
    Ok(HttpResponse::Ok().json(ObjectView { object: found.as_ref().map(Object::content), context }))
}

/// `PUT /objects/{kind}/{name}`: replaces the state that the writer has read. The object is stored here first, and its
/// other holders get it a moment later, so `acks` is 1.
pub(super) async fn put(
    _: Operator,
    app: Data<AppState>,
    path: Path<(String, String)>,
    put: input::Json<Put>,
) -> Result<Json<Written>, Refusal> {
    let (key, Put { context, object }) = (key(&path)?, put.into_inner());
    app.layout_status()?;
    let put = app.objects.put(key, context, object, clock::now_ms()).await;
    let context = put?.map_err(Problem::named)?;
    Ok(Json(Written { context, acks: 1 }))
}

fn check_count<T>(many: &[T]) -> Result<(), Problem> {
    if many.len() <= MAX_KEYS {
        return Ok(());
    }
    Err(Problem::invalid("keys", format!("at most {MAX_KEYS} objects at once, not {}", many.len())))
}

/// Returns this replica's copies of these objects, in the requested order.
pub(super) async fn read(
    _: Insider,
    app: Data<AppState>,
    asks: input::Json<Vec<ReadRequest>>,
) -> Result<Json<Vec<ReadReply>>, Refusal> {
    let asks = asks.into_inner();
    check_count(&asks)?;
    let layout_status = app.layout_status()?;
    let mut found = app.objects.objects(asks.iter().map(|ask| ask.key.clone()).collect()).await?.into_iter();
    let answer = |ask: &ReadRequest| {
        let object = found.next().flatten();
        if ask.epoch.is_some_and(|epoch| epoch < layout_status.epoch()) {
            return ReadReply::Behind(Box::new(layout_status.layouts().clone()));
        }
        ReadReply::Copy { object, counts: layout_status.counts(Places::bucket_of(&ask.key), app.me.name.as_str()) }
    };
    Ok(Json(asks.iter().map(answer).collect()))
}

/// Merges these states with the stored ones, and returns the outcomes in the same order.
pub(super) async fn merge(
    _: Insider,
    app: Data<AppState>,
    merges: input::Json<Vec<Merge>>,
) -> Result<Json<Vec<Merged>>, Refusal> {
    let merges = merges.into_inner();
    check_count(&merges)?;
    app.layout_status()?;
    Ok(Json(app.objects.merge(merges).await?))
}

/// Deletes objects that are still in these states. Every replica has agreed to that.
pub(super) async fn forget(
    _: Insider,
    app: Data<AppState>,
    forgotten: input::Json<Vec<DeleteRequest>>,
) -> Result<Json<()>, Refusal> {
    let forgotten = forgotten.into_inner();
    check_count(&forgotten)?;
    app.objects.forget(forgotten, None).await?;
    Ok(Json(()))
}

/// The position in a list of keys.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct After {
    #[serde(default)]
    after: String,
}

/// Lists the keys after `after` of carts that contain a book of this category.
pub(super) async fn of_category(
    _: Insider,
    app: Data<AppState>,
    category: Path<String>,
    page: input::Query<After>,
) -> Result<Json<KeyPage>, Refusal> {
    let (category, After { after }) = (category.into_inner(), page.into_inner());
    listed(&app, app.objects.of_category(category, after, MAX_LISTED)).await
}

/// Lists the keys after `after` of objects of this kind.
pub(super) async fn of_kind(
    _: Insider,
    app: Data<AppState>,
    kind: Path<String>,
    page: input::Query<After>,
) -> Result<Json<KeyPage>, Refusal> {
    let (kind, After { after }) = (kind.into_inner(), page.into_inner());
    listed(&app, app.objects.of_kind(kind, after, MAX_LISTED)).await
}

async fn listed(
    app: &AppState,
    keys: impl Future<Output = Result<Vec<Key>, ReadError>>,
) -> Result<Json<KeyPage>, Refusal> {
    // Read before the keys: missing data may arrive in between, but complete data does not become incomplete.
    let layout_status = app.layout_status()?;
    Ok(Json(KeyPage {
        keys: keys.await?,
        whole: layout_status.is_whole_now(),
        layouts: layout_status.layouts().clone(),
    }))
}
