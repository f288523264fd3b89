//! Counts of the shelf, from the desk and from imports.

use super::AppState;
use super::handover::Home;
use actix_web::HttpResponse;
use actix_web::web::{Data, Json};
use domain::{ItemId, Problem};
use serve::{Insider, Refusal, input};
use std::collections::BTreeMap;
use stock::command::Command;
use stock::command::MAX_UNITS;
use wire::count::{BookedQuery, CountOutcome, CountRequest, LastCountsQuery, MAX_BOOKS, ShelfStock};

/// Books a count. The caller sends it to the home of its books.
pub(super) async fn count(
    _: Insider,
    app: Data<AppState>,
    home: input::Query<Home>,
    request: input::Json<CountRequest>,
) -> Result<Json<BTreeMap<ItemId, CountOutcome>>, Refusal> {
    let request = request.into_inner();
    if request.books.len() > MAX_BOOKS || request.books.values().any(|count| count.counted > MAX_UNITS) {
        let detail =
            format!("a stock count can contain at most {MAX_BOOKS} books, each with at most {MAX_UNITS} copies");
        return Err(Refusal(Problem::invalid("books", detail)));
    }
    let duty = app.peers.begin_duty(home.0.or_me(&app)).await?;
    app.counting.count(request, &duty).await.map(Json).map_err(Refusal)
}

/// Returns the copies that should stand on the shelf.
pub(super) async fn shelves(
    _: Insider,
    app: Data<AppState>,
    items: input::Json<Vec<ItemId>>,
) -> Result<Json<BTreeMap<ItemId, ShelfStock>>, Refusal> {
    Ok(Json(app.counting.shelves(items.into_inner()).await?))
}

pub(super) async fn last_counts(
    _: Insider,
    app: Data<AppState>,
    query: input::Json<LastCountsQuery>,
) -> Result<Json<BTreeMap<ItemId, u64>>, Refusal> {
    let LastCountsQuery { books, since_ms } = query.0;
    Ok(Json(app.store.last_counts(books, since_ms).await?))
}

pub(super) async fn booked(
    _: Insider,
    app: Data<AppState>,
    query: input::Json<BookedQuery>,
) -> Result<Json<Vec<ItemId>>, Refusal> {
    Ok(Json(app.counting.booked(&query.0).await?))
}

pub(super) async fn record_promise(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<(ItemId, bool)>,
) -> Result<HttpResponse, Refusal> {
    let (item, is_promised) = request.0;
    app.seller.adjust_one(item, Command::RecordPromise { item, is_promised }).await.map_err(Refusal)?;
    Ok(HttpResponse::NoContent().finish())
}
