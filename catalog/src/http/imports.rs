//! Imports: batches of checked books, and files that operators upload at the desk.

use super::AppState;
use super::handover::Home;
use crate::imports::RecordFile;
use actix_web::HttpResponse;
use actix_web::web::{Bytes, Data, Json, Path};
use domain::{Cause, ChangeKind, OperatorName, Problem, ProblemKind};
use serde::Deserialize;
use serve::{Insider, Operator, Refusal, clock, input};
use stock::command::{Command, NewBook, Reply, Shelved};
use uuid::Uuid;
use wire::import::{BadRow, CoverResult, ImportOptions, MAX_BAD, MissingCover, Status, Tag};

/// The operator's name, for requests whose body has no field for it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct By {
    #[serde(default)]
    pub(super) by: OperatorName,
}

/// The origin of a batch of books.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct BatchOrigin {
    #[serde(default)]
    by: OperatorName,
    /// Whether staff have typed the book into a form.
    #[serde(default)]
    typed: bool,
    /// The number of the supplier from whose list the books are.
    list: Option<u32>,
    #[serde(rename = "for")]
    home: Option<String>,
}

/// Imports a batch of books. Known books keep their units: for a stock count, the caller sends a count afterwards.
pub(super) async fn import(
    _: Operator,
    app: Data<AppState>,
    origin: input::Query<BatchOrigin>,
    books: input::Json<Vec<NewBook>>,
) -> Result<Json<Shelved>, Refusal> {
    for (index, book) in books.0.iter().enumerate() {
        book.check().map_err(|(field, reason)| Refusal(Problem::invalid(&format!("[{index}].{field}"), reason)))?;
        app.currency.check_price(&format!("[{index}].cost"), book.fields.cost).map_err(Refusal)?;
    }
    let BatchOrigin { by, typed, list, home } = origin.into_inner();
    let home = Home { name: home };
    let home = home.or_me(&app);
    if let Some(book) = books.0.iter().find(|book| app.peers.home_of(book.id).name.as_str() != home) {
        // If two replicas added a new book, its units would exist twice.
        let home = &app.peers.home_of(book.id).name;
        return Err(Refusal(Problem::definite(
            ProblemKind::NotHome,
            format!("item {} must be imported on its home catalog, {home}", book.id),
        )));
    }
    let way = if typed { ChangeKind::Edit } else { list.map_or(ChangeKind::Import, ChangeKind::List) };
    let shelved = Command::Shelve(books.into_inner()).caused(Cause { by, way });
    let duty = app.peers.begin_duty(home).await?;
    let shelved = app.peers.replica.execute(shelved).await.map(Reply::shelved);
    drop(duty);
    let shelved = shelved.map_err(|error| Refusal(error.problem()))?;
    // An import must not outrun its propagation. A peer that falls behind pulls the entries that are also being pushed to it, and
    // both have to be read from the disk again, which slows the whole import down.
    if !typed {
        app.peers.wait_for_propagation().await;
    }
    Ok(Json(shelved))
}

#[derive(Deserialize)]
pub(super) struct TurnQuery {
    /// Whether the import has had its turn so far.
    #[serde(default)]
    running: bool,
}

/// Whether it is this import's turn, anywhere in the shop. A waiting or running import repeats this request.
pub(super) async fn turn(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    home: input::Query<Home>,
    query: input::Query<TurnQuery>,
) -> Result<Json<bool>, Refusal> {
    let keeper = home.0.or_me(&app);
    let _duty = app.peers.begin_duty(keeper).await?;
    Ok(Json(app.imports.is_turn_of(named(&id)?, query.0.running, app.peers.last_handover_of(keeper))))
}

/// Removes an import from the queue.
pub(super) async fn leave(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    home: input::Query<Home>,
) -> Result<HttpResponse, Refusal> {
    let _duty = app.peers.begin_duty(home.0.or_me(&app)).await?;
    app.imports.leaves_line(named(&id)?);
    Ok(HttpResponse::NoContent().finish())
}

/// Starts the upload of a file from the desk.
pub(super) async fn open(
    _: Insider,
    app: Data<AppState>,
    options: input::Json<ImportOptions>,
) -> Result<Json<Uuid>, Refusal> {
    app.imports.open(options.0, clock::now_ms()).map(Json).map_err(Refusal)
}

#[derive(Deserialize)]
pub(super) struct BadRowsQuery {
    /// Maximum bad rows. Default: all that are kept.
    limit: Option<usize>,
}

/// Lists the uploaded files that this replica remembers.
pub(super) async fn all(_: Insider, app: Data<AppState>) -> Json<Vec<Status>> {
    Json(app.imports.all())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct From {
    from: u64,
}

/// Appends a part to a file.
pub(super) async fn take(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    from: input::Query<From>,
    part: Bytes,
) -> Result<HttpResponse, Refusal> {
    app.imports.take(named(&id)?, from.0.from, part.to_vec()).await.map_err(Refusal)?;
    Ok(HttpResponse::NoContent().finish())
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RecordPart {
    file: RecordFile,
    from: u64,
}

/// Appends a part to a file that the undo of a command's import needs.
pub(super) async fn take_record_part(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    query: input::Query<RecordPart>,
    part: Bytes,
) -> Result<HttpResponse, Refusal> {
    app.imports.take_record_part(named(&id)?, query.0.file, query.0.from, &part).await?;
    Ok(HttpResponse::NoContent().finish())
}

/// Stores the status of a command's import.
pub(super) async fn record(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    status: input::Json<Status>,
) -> Result<HttpResponse, Refusal> {
    app.imports.record(Status { id: named(&id)?, ..status.0 }).await?;
    Ok(HttpResponse::NoContent().finish())
}

/// Completes the upload, and starts the check and the import.
pub(super) async fn begin(_: Insider, app: Data<AppState>, id: Path<String>) -> Result<HttpResponse, Refusal> {
    app.imports.begin(named(&id)?).map_err(Refusal)?;
    Ok(HttpResponse::NoContent().finish())
}

/// Checks or imports an uploaded file again, with other options.
pub(super) async fn begin_again(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    options: input::Json<ImportOptions>,
) -> Result<HttpResponse, Refusal> {
    app.imports.begin_again(named(&id)?, options.0).map_err(Refusal)?;
    Ok(HttpResponse::NoContent().finish())
}

pub(super) async fn cancel(_: Insider, app: Data<AppState>, id: Path<String>) -> Result<HttpResponse, Refusal> {
    app.imports.cancel(named(&id)?).map_err(Refusal)?;
    Ok(HttpResponse::NoContent().finish())
}

/// The progress of an import.
pub(super) async fn status(_: Insider, app: Data<AppState>, id: Path<String>) -> Result<Json<Status>, Refusal> {
    Ok(Json(app.imports.status(named(&id)?)?))
}

/// The bad rows of a file.
pub(super) async fn bad_rows(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    query: input::Query<BadRowsQuery>,
) -> Result<Json<Vec<BadRow>>, Refusal> {
    Ok(Json(app.imports.bad_rows(named(&id)?, query.0.limit.unwrap_or(MAX_BAD))?))
}

pub(super) async fn tags(_: Insider, app: Data<AppState>, id: Path<String>) -> Result<Json<Vec<Tag>>, Refusal> {
    Ok(Json(app.imports.tags(named(&id)?)?))
}

pub(super) async fn begin_covers(_: Insider, app: Data<AppState>, id: Path<String>) -> Result<Json<bool>, Refusal> {
    Ok(Json(app.imports.begin_covers(named(&id)?)?))
}

pub(super) async fn next_covers(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    results: input::Json<Vec<CoverResult>>,
) -> Result<Json<Vec<MissingCover>>, Refusal> {
    Ok(Json(app.imports.next_covers(named(&id)?, results.0)?))
}

fn named(id: &str) -> Result<Uuid, Refusal> {
    Uuid::try_parse(id).map_err(|_| Refusal(Problem::definite(ProblemKind::NoSuchImport, "There is no such import.")))
}

pub(super) async fn undo(
    _: Insider,
    app: Data<AppState>,
    id: Path<String>,
    by: input::Json<OperatorName>,
) -> Result<HttpResponse, Refusal> {
    app.imports.undo(named(&id)?, by.0)?;
    Ok(HttpResponse::NoContent().finish())
}
