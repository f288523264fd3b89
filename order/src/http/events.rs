//! Events of orders, their open tasks, and reports.

use super::AppState;
use super::orders::find;
use actix_web::web::{Data, Json, Path};
use domain::OrderNumber;
use domain::order::Order;
use orders::events::EventRequest;
use orders::report::{Period, Report};
use orders::tasks::{Task, ToDo};
use serve::{Insider, Refusal, input};
use std::collections::BTreeMap;

/// Maximum orders of one to-do list. Later ones appear when these are done.
const MAX_TO_DOS: u32 = 200;

/// Adds an event to an order, and returns the order.
pub(super) async fn record(
    _: Insider,
    app: Data<AppState>,
    name: Path<String>,
    request: input::Json<EventRequest>,
) -> Result<Json<Order>, Refusal> {
    let stored = find(&app, &name).await?;
    Ok(Json(app.events.record(stored.order.id, request.into_inner()).await?))
}

/// Leases due tasks to a frontend.
pub(super) async fn lease(_: Insider, app: Data<AppState>) -> Result<Json<Vec<(Order, Task)>>, Refusal> {
    Ok(Json(app.events.lease_tasks().await?))
}

pub(super) async fn to_dos(_: Insider, app: Data<AppState>) -> Result<Json<BTreeMap<ToDo, Vec<OrderNumber>>>, Refusal> {
    Ok(Json(app.checkout.store.to_dos(MAX_TO_DOS).await?))
}

pub(super) async fn report(
    _: Insider,
    app: Data<AppState>,
    period: input::Json<Period>,
) -> Result<Json<Report>, Refusal> {
    Ok(Json(app.checkout.store.report(period.into_inner()).await?))
}
