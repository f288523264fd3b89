//! Lists and shows orders: in the envelope of the classic API, and as receipts for frontends.

use super::AppState;
use actix_web::web::{Bytes, Data, Path};
use actix_web::{HttpRequest, HttpResponse, http::header::ContentType};
use domain::calendar::timestamp;
use domain::order::{ClassicOrder, OrdersOf, Receipt};
use domain::{OrderId, OrderNumber, Problem, ProblemKind};
use order_rules::StoredOrder;
use order_rules::calls::{ListOwnOrders, ReadOrders, ReadReceipt, TakeStep, UpdateWaitingOrder};
use replica::ReadError;
use serve::params::Params;
use serve::{CallResult, ClassicRefusal, Operator, OwnMachine, Page, Refusal};

/// Orders per query while the whole list is streamed.
const PAGE: usize = 500;
/// Maximum receipts of a response.
const MAX_LISTED: u32 = 1_000;
const BEGIN: &str = r#"{"order":["#;
const END: &str = r#"],"message":{},"status":"Success","validation_code":200}"#;

/// `GET /orders?limit=&after=`: all orders by number, streamed; `after` is the number after which a page begins.
pub(super) async fn list(
    _: OwnMachine,
    operator: Option<Operator>,
    app: Data<AppState>,
    request: HttpRequest,
) -> Result<HttpResponse, ClassicRefusal> {
    let params = Params::read(&request, &Bytes::new()).map_err(ClassicRefusal)?;
    params.only(&["limit", "after"]).map_err(ClassicRefusal)?;
    let limit = params.limit().map_err(ClassicRefusal)?;
    let after = params.parsed::<u64>("after").map_err(ClassicRefusal)?.unwrap_or(0);
    let shows_ids = operator.is_some();
    let first = page(&app, Next { after, left: limit }, shows_ids).await?;
    let read = move |next| {
        let app = app.clone();
        async move { page(&app, next, shows_ids).await }
    };
    Ok(serve::paged(BEGIN, first, read, END))
}

/// The position after which to continue, and the number of orders that the client still wants; `None` for all.
struct Next {
    after: u64,
    left: Option<usize>,
}

async fn page(app: &AppState, Next { after, left }: Next, shows_ids: bool) -> Result<Page<Next>, ReadError> {
    let most = left.unwrap_or(PAGE).min(PAGE);
    let limit = u32::try_from(most).unwrap_or(u32::MAX);
    let page = app.coordinator.store.after_number(after, limit).await?;
    app.coordinator.wait_for_standbys(&page).await?;
    let left = left.map(|left| left.saturating_sub(page.len()));
    let goes_on = page.len() == most && left != Some(0);
    let last = page.last().map(|stored| stored.order.number.0);
    let next = last.filter(|_| goes_on).map(|after| Next { after, left });
    Ok(Page { rows: page.into_iter().map(|stored| rows(app, &stored, shows_ids)).collect(), next })
}

/// The lines of one order as rows of the list.
///
/// The list needs no token on this machine, and the id of an order with a customer gives access to the customer's address. Only
/// operators get the full id.
fn rows(app: &AppState, stored: &StoredOrder, shows_ids: bool) -> String {
    let uuid =
        if shows_ids || stored.order.terms.is_none() { stored.order.id } else { stored.order.id.without_secret() };
    let (_, state) = app.coordinator.copies(stored);
    let created = format!("{:.3}", timestamp(stored.order.created_ms));
    let row = |line: &domain::sale::SoldLine| ClassicOrder {
        id: stored.order.number,
        uuid,
        item_id: line.item,
        quantity: line.quantity,
        created: created.clone(),
        state,
    };
    let json = |row| serde_json::to_string(&row).expect("an order has a JSON form");
    stored.order.lines.iter().map(row).map(json).collect::<Vec<_>>().join(",")
}

/// `GET /orders/{number or uuid}`.
pub(super) async fn show(
    _: OwnMachine,
    operator: Option<Operator>,
    app: Data<AppState>,
    name: Path<String>,
) -> Result<HttpResponse, ClassicRefusal> {
    let stored = find(&app, &name).await.map_err(ClassicRefusal)?;
    let body = format!("{BEGIN}{}{END}", rows(&app, &stored, operator.is_some()));
    Ok(HttpResponse::Ok().content_type(ContentType::json()).body(body))
}

pub(super) async fn receipt(app: Data<AppState>, ReadReceipt { id }: ReadReceipt) -> CallResult<ReadReceipt> {
    Ok(receipt_of(&app, find(&app, &id).await?))
}

pub(super) async fn of_buyer(app: Data<AppState>, ListOwnOrders(query): ListOwnOrders) -> CallResult<ListOwnOrders> {
    let OrdersOf { buyer, after, limit } = query;
    let limit = limit.min(MAX_LISTED);
    receipts(&app, app.coordinator.store.of_buyer(buyer, after, limit).await?).await
}

pub(super) async fn by_id(app: Data<AppState>, ReadOrders(ids): ReadOrders) -> CallResult<ReadOrders> {
    receipts(&app, app.coordinator.store.orders(ids).await?.into_values().collect()).await
}

async fn receipts(app: &AppState, page: Vec<StoredOrder>) -> Result<Vec<Receipt>, Refusal> {
    app.coordinator.wait_for_standbys(&page).await?;
    Ok(page.into_iter().map(|stored| receipt_of(app, stored)).collect())
}

fn receipt_of(app: &AppState, stored: StoredOrder) -> Receipt {
    let (copies, state) = app.coordinator.copies(&stored);
    Receipt { order: stored.order, copies, state, items: Vec::new() }
}

pub(super) async fn advance_order(app: Data<AppState>, step: TakeStep) -> CallResult<TakeStep> {
    let TakeStep { order, to, by, lines, .. } = step;
    Ok(app.coordinator.advance_order(find(&app, &order).await?, to, by, lines).await?)
}

pub(super) async fn update_waiting_order(
    app: Data<AppState>,
    request: UpdateWaitingOrder,
) -> CallResult<UpdateWaitingOrder> {
    let UpdateWaitingOrder { order, action, by } = request;
    Ok(app.coordinator.update_waiting_order(find(&app, &order).await?, action, by).await?)
}

pub(super) async fn find(app: &AppState, name: &str) -> Result<StoredOrder, Problem> {
    let store = &app.coordinator.store;
    let id = match (name.parse::<u64>(), name.parse::<OrderId>()) {
        (Ok(number), _) => store.by_number(OrderNumber(number)).await?,
        (_, Ok(id)) => Some(id),
        _ => return Err(Problem::invalid("id", "an order is named by its number or its UUID")),
    };
    let unknown =
        || Problem::definite(ProblemKind::NoSuchOrder, format!("Order {name} not found in the order server."));
    let id = id.ok_or_else(unknown)?;
    app.coordinator.confirmed_orders(vec![id]).await?.remove(&id).ok_or_else(unknown)
}
