//! Lists, counts, searches and sums of orders, for the desk. Each response says which entries it includes.

use super::AppState;
use actix_web::web::{Data, Json};
use domain::ItemId;
use domain::customer::{Country, SealedCustomer};
use journal::{Heads, Held};
use order_rules::Command;
use order_rules::listing::messages::{
    ChangesQuery, ListQuery, Request, Response, SealedChanges, SealedPage, SearchQuery, TopSellersQuery,
};
use order_rules::listing::{Count, DaySales};
use order_rules::report::Period;
use order_rules::search::CustomerTerms;
use order_rules::waiting::Demand;
use serve::{Insider, Refusal, input};
use std::collections::BTreeMap;
use std::time::Duration;

/// Maximum time that a query waits for the entries of other replicas.
const ENTRY_WAIT: Duration = Duration::from_millis(250);
/// Maximum customers of one response. Their terms are stored in one batch, for which purchases wait.
const MAX_UNINDEXED: u32 = 250;

type Answer<T> = Result<Json<Response<T>>, Refusal>;

/// How far this replica holds each journal.
pub(super) async fn heads(_: Insider, app: Data<AppState>) -> Json<Heads> {
    Json(app.coordinator.replica.published().held.heads.clone())
}

pub(super) async fn list(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<ListQuery>>,
) -> Answer<SealedPage> {
    let (query, state) = begin(&app, request.into_inner()).await?;
    let page = app.coordinator.store.list(query).await?;
    app.coordinator.wait_for_standbys(&page.orders.orders).await?;
    Ok(state.answer(page.into()))
}

pub(super) async fn counts(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<()>>,
) -> Answer<BTreeMap<String, Count>> {
    let ((), state) = begin(&app, request.into_inner()).await?;
    Ok(state.answer(app.coordinator.store.counts().await?))
}

pub(super) async fn demand(_: Insider, app: Data<AppState>, request: input::Json<Request<()>>) -> Answer<Demand> {
    let ((), state) = begin(&app, request.into_inner()).await?;
    Ok(state.answer(app.coordinator.store.demand().await?))
}

pub(super) async fn search(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<SearchQuery>>,
) -> Answer<SealedPage> {
    let (query, state) = begin(&app, request.into_inner()).await?;
    let page = app.coordinator.store.search(query).await?;
    app.coordinator.wait_for_standbys(&page.orders.orders).await?;
    Ok(state.answer(page.into()))
}

pub(super) async fn changes(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<ChangesQuery>>,
) -> Answer<SealedChanges> {
    let replica = &app.coordinator.replica;
    if replica.is_shared() {
        // The cursor may come from another replica, whose writes this one has not read yet.
        replica.settled().await?;
    }
    let (query, state) = begin(&app, request.into_inner()).await?;
    let changes = app.coordinator.store.changes(query, replica.published().held.heads.clone()).await?;
    app.coordinator.wait_for_standbys(&changes.orders.orders).await?;
    let orders = changes.orders.into_sealed();
    Ok(state.answer(SealedChanges { orders, cursor: changes.cursor, has_more: changes.has_more }))
}

pub(super) async fn daily_sales(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<Period>>,
) -> Answer<Vec<DaySales>> {
    let (period, state) = begin(&app, request.into_inner()).await?;
    Ok(state.answer(app.coordinator.store.daily_sales(period).await?))
}

pub(super) async fn delivered_sales(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<Period>>,
) -> Answer<Vec<(Country, u64)>> {
    let (period, state) = begin(&app, request.into_inner()).await?;
    Ok(state.answer(app.coordinator.store.delivered_sales(period).await?))
}

pub(super) async fn top_sellers(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<Request<TopSellersQuery>>,
) -> Answer<Vec<(ItemId, u64)>> {
    let (query, state) = begin(&app, request.into_inner()).await?;
    Ok(state.answer(app.coordinator.store.top_sellers(query).await?))
}

/// Some customers whose search terms are missing, and whether there are more.
pub(super) async fn unindexed(_: Insider, app: Data<AppState>) -> Result<Json<(Vec<SealedCustomer>, bool)>, Refusal> {
    let mut customers = app.coordinator.store.unindexed_customers(MAX_UNINDEXED + 1).await?;
    let has_more = customers.len() > MAX_UNINDEXED as usize;
    customers.truncate(MAX_UNINDEXED as usize);
    Ok(Json((customers, has_more)))
}

/// Stores search terms. A repetition changes nothing.
pub(super) async fn index(
    _: Insider,
    app: Data<AppState>,
    terms: input::Json<Vec<CustomerTerms>>,
) -> Result<Json<()>, Refusal> {
    app.coordinator.replica.execute(Command::Index(terms.into_inner())).await?;
    Ok(Json(()))
}

/// What the tables had before a query was read.
struct TableState {
    held: Option<Held>,
    is_complete: bool,
}

impl TableState {
    fn answer<T>(self, value: T) -> Json<Response<T>> {
        Json(Response { value, held: self.held, is_complete: self.is_complete })
    }
}

/// Waits a moment for the entries that a request names.
async fn begin<Q>(app: &AppState, Request { query, wait_for }: Request<Q>) -> Result<(Q, TableState), Refusal> {
    let replica = &app.coordinator.replica;
    let mut published = replica.follow();
    let has_entries = async { published.wait_for(|published| !published.held.lacks(&wait_for)).await.is_ok() };
    // The response shows whether they came.
    let _ = tokio::time::timeout(ENTRY_WAIT, has_entries).await;
    let held = (!replica.is_shared()).then(|| replica.published().held.clone());
    let is_complete = app.coordinator.store.unlisted_orders(1).await?.is_empty();
    Ok((query, TableState { held, is_complete }))
}
