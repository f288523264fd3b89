//! Events of orders, their open tasks, and reports.

use super::AppState;
use super::orders::find;
use actix_web::web::{Data, Json, Path};
use domain::OrderId;
use domain::order::Order;
use futures::future::join_all;
use order_rules::events::EventRequest;
use order_rules::report::{Period, Report};
use order_rules::tasks::Task;
use order_rules::tasks::leases::TaskOrder;
use serve::{Insider, Refusal, input};
use wire::currency::TradeSoFar;

/// Adds an event to an order, and returns the order.
pub(super) async fn record_event(
    _: Insider,
    app: Data<AppState>,
    name: Path<String>,
    request: input::Json<EventRequest>,
) -> Result<Json<Order>, Refusal> {
    let stored = find(&app, &name).await?;
    Ok(Json(app.events.record_event(stored.order.id, request.into_inner()).await?))
}

/// Adds an event to each of these orders, in few commits. Returns whether each is recorded.
pub(super) async fn record_events(
    _: Insider,
    app: Data<AppState>,
    requests: input::Json<Vec<(OrderId, EventRequest)>>,
) -> Json<Vec<bool>> {
    let results = requests.into_inner().into_iter().map(|(order, request)| app.events.record_event(order, request));
    Json(join_all(results).await.iter().map(Result::is_ok).collect())
}

/// Returns the orders of leased tasks, with their customers.
pub(super) async fn task_orders(
    _: Insider,
    app: Data<AppState>,
    ids: input::Json<Vec<OrderId>>,
) -> Result<Json<Vec<TaskOrder>>, Refusal> {
    Ok(Json(app.tasks.orders(ids.into_inner()).await?))
}

/// Cancels an order if its payment in advance is overdue, and returns the order.
pub(super) async fn lapse(_: Insider, app: Data<AppState>, name: Path<String>) -> Result<Json<Order>, Refusal> {
    let stored = find(&app, &name).await?;
    Ok(Json(app.events.lapse_order(stored.order.id).await?))
}

/// Leases due tasks to a frontend.
pub(super) async fn lease(_: Insider, app: Data<AppState>) -> Result<Json<Vec<(Order, Task)>>, Refusal> {
    Ok(Json(app.tasks.lease_tasks().await?))
}

pub(super) async fn report(
    _: Insider,
    app: Data<AppState>,
    period: input::Json<Period>,
) -> Result<Json<Report>, Refusal> {
    Ok(Json(app.coordinator.store.report(period.into_inner()).await?))
}

pub(super) async fn trade_so_far(_: Insider, app: Data<AppState>) -> Result<Json<TradeSoFar>, Refusal> {
    Ok(Json(app.coordinator.store.trade_so_far().await?))
}
