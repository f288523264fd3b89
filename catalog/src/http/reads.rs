//! Read requests of the frontends. The stored JSON of the books is returned unchanged.

use super::AppState;
use actix_web::HttpResponse;
use actix_web::http::header::ContentType;
use actix_web::web::{Data, Json, Path};
use domain::item::TopicCount;
use domain::{Isbn, ItemId, Problem};
use replica::ReadError;
use serde::Deserialize;
use serve::{Insider, Refusal, input};
use std::collections::{BTreeMap, BTreeSet};
use wire::book::CodeMatch;
use wire::item::ReachableStock;

/// Maximum books in one answer: the largest page, and one more that shows whether there is a next page.
const MAX_BOOKS: u32 = 1_001;
const _: () = assert!(MAX_BOOKS as usize == serve::params::MAX_LIMIT + 1);
/// Maximum books among which an old address finds its own.
const MAX_VARIANTS: usize = 100;
/// Maximum titles that a search without the index scans. This takes some milliseconds.
const MAX_SCANNED: u64 = 20_000;

fn array<'a>(texts: impl Iterator<Item = &'a str>) -> HttpResponse {
    let body = format!("[{}]", texts.collect::<Vec<_>>().join(","));
    HttpResponse::Ok().content_type(ContentType::json()).body(body)
}

fn states(found: Result<Vec<String>, ReadError>) -> Result<HttpResponse, Refusal> {
    Ok(array(found?.iter().map(String::as_str)))
}

/// The states of these books, in the requested order; `null` for an unknown one.
pub(super) async fn read(
    _: Insider,
    app: Data<AppState>,
    ids: input::Json<Vec<ItemId>>,
) -> Result<HttpResponse, Refusal> {
    let states = app.store.states(ids.0.clone()).await?;
    Ok(array(ids.0.iter().map(|id| states.get(id).map_or("null", String::as_str))))
}

pub(super) async fn topics(_: Insider, app: Data<AppState>) -> Result<Json<Vec<TopicCount>>, Refusal> {
    Ok(Json(app.store.topics().await?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Books {
    topic: Option<String>,
    /// Whether to include the subtopics.
    #[serde(default)]
    below: bool,
    after: Option<ItemId>,
    limit: u32,
}

/// Lists the books of one topic, or of all topics.
pub(super) async fn books(
    _: Insider,
    app: Data<AppState>,
    query: input::Query<Books>,
) -> Result<HttpResponse, Refusal> {
    let Books { topic, below, after, limit } = query.into_inner();
    let limit = limit.min(MAX_BOOKS);
    states(match topic {
        Some(topic) if below => app.store.books_below(topic, after, limit).await,
        topic => app.store.books_after(topic, after, limit).await,
    })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Related {
    item: ItemId,
    limit: u32,
}

/// Lists books related to this one; none if the shop does not have it.
pub(super) async fn related(
    _: Insider,
    app: Data<AppState>,
    query: input::Query<Related>,
) -> Result<HttpResponse, Refusal> {
    let Related { item, limit } = query.into_inner();
    let Some(book) = app.store.book(item).await? else { return states(Ok(Vec::new())) };
    let limit = limit.min(MAX_BOOKS);
    // A mug has no other formats or works.
    let relatives = if book.state.is_book() {
        app.finder.relatives(&book.state, limit as usize).await
    } else {
        search::RelativeIds::default()
    };
    states(app.store.related(book.state, relatives, limit).await)
}

/// Returns the books of each ISBN. Unknown ISBNs are omitted.
pub(super) async fn by_isbn(
    _: Insider,
    app: Data<AppState>,
    isbns: input::Json<Vec<Isbn>>,
) -> Result<Json<BTreeMap<Isbn, BTreeSet<ItemId>>>, Refusal> {
    Ok(Json(app.store.by_isbn(isbns.0).await?))
}

/// Returns the offers of each ISBN that has more than one.
pub(super) async fn offers(
    _: Insider,
    app: Data<AppState>,
    isbns: input::Json<Vec<Isbn>>,
) -> Result<Json<Vec<domain::ItemState>>, Refusal> {
    Ok(Json(app.store.shared_isbns(isbns.0).await?.into_values().flatten().collect()))
}

/// Returns the books of each SKU. Unknown SKUs are omitted.
pub(super) async fn by_sku(
    _: Insider,
    app: Data<AppState>,
    skus: input::Json<Vec<String>>,
) -> Result<Json<BTreeMap<String, BTreeSet<ItemId>>>, Refusal> {
    Ok(Json(app.store.by_sku(skus.0).await?))
}

/// Returns the books of one scanned or typed code.
pub(super) async fn by_code(
    _: Insider,
    app: Data<AppState>,
    codes: input::Json<[String; 1]>,
) -> Result<Json<CodeMatch>, Refusal> {
    let [code] = codes.0;
    Ok(Json(app.store.by_code(code).await?))
}

/// Returns the books that had one address in another shop.
pub(super) async fn by_handle(
    _: Insider,
    app: Data<AppState>,
    handles: input::Json<[String; 1]>,
) -> Result<Json<Vec<ItemId>>, Refusal> {
    let found = app.store.by_handle(handles.0.into()).await?;
    Ok(Json(found.into_values().flatten().take(MAX_VARIANTS).collect()))
}

/// Returns the books of each product of another shop. Unknown handles are omitted.
pub(super) async fn by_product(
    _: Insider,
    app: Data<AppState>,
    handles: input::Json<Vec<String>>,
) -> Result<Json<BTreeMap<String, BTreeSet<ItemId>>>, Refusal> {
    Ok(Json(app.store.by_handle(handles.0).await?))
}

/// The units of this book by replica name, as far as this replica knows. Units of replaced actors are listed separately.
pub(super) async fn holders(
    _: Insider,
    app: Data<AppState>,
    item: Path<String>,
) -> Result<Json<BTreeMap<String, u64>>, Refusal> {
    let item: ItemId =
        item.parse().map_err(|error: domain::NotValid| Refusal(Problem::invalid("item", error.to_string())))?;
    let book = app.store.book(item).await?;
    let mut holders = BTreeMap::new();
    let published = app.peers.replica.published();
    for holder in book.iter().flat_map(|book| book.holders(None, &published.held)) {
        let own = published.me == Some(holder.actor);
        let name = if own { app.peers.me.name.to_string() } else { app.peers.name_of(holder.actor).await };
        *holders.entry(name).or_default() += holder.units;
    }
    Ok(Json(holders))
}

/// How many copies of these books this catalog could sell now. Unknown books are omitted.
pub(super) async fn reachable(
    _: Insider,
    app: Data<AppState>,
    items: input::Json<Vec<ItemId>>,
) -> Result<Json<BTreeMap<ItemId, ReachableStock>>, Refusal> {
    let published = app.peers.replica.published();
    let mut stock = BTreeMap::new();
    for book in app.store.books(items.0).await? {
        let total = book.total();
        let mut reachable = total;
        for holder in book.holders(published.me, &published.held) {
            if app.peers.peer_by_actor(holder.actor).await.is_none() {
                reachable = reachable.saturating_sub(holder.units);
            }
        }
        stock.insert(book.state.id, ReachableStock { total, reachable });
    }
    Ok(Json(stock))
}

/// Maximum size of a range of ids.
const WIDEST: u64 = 100_000;
/// Minimum size of the ranges that divide all ids, and maximum ranges in one answer.
const NARROWEST: u32 = 1_000;
const MAX_RANGES: usize = 50_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Ids {
    from: u64,
    /// The first id after the range.
    below: u64,
}

/// Lists the ids in a range whose books stand for their title.
pub(super) async fn ids(
    _: Insider,
    app: Data<AppState>,
    query: input::Query<Ids>,
) -> Result<Json<Vec<ItemId>>, Refusal> {
    let Ids { from, below } = query.into_inner();
    if below.saturating_sub(from) > WIDEST {
        return Err(Refusal(Problem::invalid("below", format!("a range can cover at most {WIDEST} ids"))));
    }
    Ok(Json(app.finder.leads(app.store.ids(from, below).await?).await))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Ranges {
    size: u32,
}

/// Returns the numbers of the ranges of this size that contain such a book, from 0.
pub(super) async fn id_ranges(
    _: Insider,
    app: Data<AppState>,
    query: input::Query<Ranges>,
) -> Result<Json<Vec<u32>>, Refusal> {
    let size = query.0.size;
    if size < NARROWEST {
        return Err(Refusal(Problem::invalid("size", format!("a range must cover at least {NARROWEST} ids"))));
    }
    Ok(Json(app.finder.ranges_with_leads(app.store.id_ranges(size, MAX_RANGES).await?, size).await))
}

/// Returns the highest id of any book.
pub(super) async fn last_id(_: Insider, app: Data<AppState>) -> Result<Json<Option<ItemId>>, Refusal> {
    Ok(Json(app.store.last_id().await?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Newest {
    limit: u32,
}

pub(super) async fn newest(
    _: Insider,
    app: Data<AppState>,
    newest: input::Query<Newest>,
) -> Result<HttpResponse, Refusal> {
    let limit = newest.0.limit.min(MAX_BOOKS);
    states(app.store.newest(limit).await)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Find {
    q: String,
    after: Option<ItemId>,
    limit: u32,
}

/// Lists the books that contain every word of a query in their title or authors, by id. In a large shop, a scan would delay all
/// other readers, so this returns only the best matches in the search index, which is updated a moment after a change.
pub(super) async fn find(_: Insider, app: Data<AppState>, find: input::Query<Find>) -> Result<HttpResponse, Refusal> {
    let Find { q, after, limit } = find.into_inner();
    let limit = limit.min(MAX_BOOKS);
    if app.store.titles().await? <= MAX_SCANNED {
        return states(app.store.find(q, after, limit).await);
    }
    let mut named = app.finder.named(&q, MAX_BOOKS as usize).await.map_err(Refusal)?;
    named.retain(|id| Some(*id) > after);
    named.sort_unstable();
    named.truncate(limit as usize);
    states(app.store.states(named).await.map(|states| states.into_values().collect()))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Stocked {
    after: Option<ItemId>,
    limit: u32,
}

pub(super) async fn stocked(
    _: Insider,
    app: Data<AppState>,
    query: input::Query<Stocked>,
) -> Result<HttpResponse, Refusal> {
    states(crate::samples::real_stock(&app.store, query.0.after, query.0.limit.min(MAX_BOOKS)).await)
}
