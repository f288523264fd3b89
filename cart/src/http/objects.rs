//! Objects: one at a time for operators, many for frontends and other replicas.

use super::AppState;
use actix_web::web::{Bytes, Data, Json, Path};
use actix_web::{HttpRequest, HttpResponse};
use crdt::{Context, Object};
use domain::Problem;
use replica::ReadError;
use serve::params::Params;
use serve::{CallResult, Operator, Refusal, clock, input};
use wire::calls::{ForgetObjects, ListKeysOfCategory, ListKeysOfKind, MergeObjects, ReadObjects};
use wire::cart::{Key, KeyPage, MAX_KEYS, MAX_LISTED, ObjectView, Places, Put, ReadReply, ReadRequest, Written};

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

pub(super) async fn read(app: Data<AppState>, ReadObjects(asks): ReadObjects) -> CallResult<ReadObjects> {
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
    Ok(asks.iter().map(answer).collect())
}

pub(super) async fn merge(app: Data<AppState>, MergeObjects(merges): MergeObjects) -> CallResult<MergeObjects> {
    check_count(&merges)?;
    app.layout_status()?;
    Ok(app.objects.merge(merges).await?)
}

pub(super) async fn forget(app: Data<AppState>, ForgetObjects(forgotten): ForgetObjects) -> CallResult<ForgetObjects> {
    check_count(&forgotten)?;
    app.objects.forget(forgotten, None).await?;
    Ok(())
}

pub(super) async fn of_category(app: Data<AppState>, request: ListKeysOfCategory) -> CallResult<ListKeysOfCategory> {
    listed(&app, app.objects.of_category(request.category, request.after, MAX_LISTED)).await
}

pub(super) async fn of_kind(app: Data<AppState>, request: ListKeysOfKind) -> CallResult<ListKeysOfKind> {
    listed(&app, app.objects.of_kind(request.kind, request.after, MAX_LISTED)).await
}

async fn listed(app: &AppState, keys: impl Future<Output = Result<Vec<Key>, ReadError>>) -> Result<KeyPage, Refusal> {
    // Read before the keys: missing data may arrive in between, but complete data does not become incomplete.
    let layout_status = app.layout_status()?;
    Ok(KeyPage { keys: keys.await?, whole: layout_status.is_whole_now(), layouts: layout_status.layouts().clone() })
}
