//! Reports which entries of a catalog the orders here refer to. A catalog asks for it when it can't prove that its data is
//! current, and when it takes over a retired actor.

use super::AppState;
use crate::store::SoldBy;
use actix_web::HttpResponse;
use actix_web::web::{Data, Json, Path};
use domain::sale::RecordedSale;
use journal::ActorId;
use order_rules::StoredOrder;
use order_rules::ledger::sale_of;
use replica::Evidence;
use serve::{Insider, Refusal, input};
use wire::evidence::{LastSales, LastSalesRequest};

/// Maximum sales and fulfilment steps of one answer.
const MAX_SALES: u32 = 1_000;

pub(super) async fn highest(_: Insider, app: Data<AppState>, actor: Path<ActorId>) -> Result<Json<Evidence>, Refusal> {
    app.coordinator.wait_for_running_purchases().await?;
    Ok(Json(Evidence { seq: app.coordinator.store.last_sale(*actor).await? }))
}

/// The sales of one actor after an entry, as far as orders here contain them, one part at a time.
pub(super) async fn sales(
    _: Insider,
    app: Data<AppState>,
    which: input::Json<LastSalesRequest>,
) -> Result<Json<LastSales>, Refusal> {
    let LastSalesRequest { actor, after, from, close } = which.into_inner();
    if close {
        app.coordinator.closed_actors.close(actor, after).await;
        // A sale may still be in the writer's queue although its caller has left.
        app.coordinator.replica.settled().await?;
    }
    let SoldBy { orders, next } = app.coordinator.store.sold_by(actor, after.max(from), MAX_SALES).await?;
    Ok(Json(LastSales { sales: orders.iter().filter_map(|order| made_by(order, actor, after)).collect(), next }))
}

/// The sale of an order by `actor` after entry `after`, with the order's number and prices, and its cancelled copies.
pub(crate) fn made_by(stored: &StoredOrder, actor: ActorId, after: u64) -> Option<RecordedSale> {
    let at = stored.sales.keys().find(|at| at.actor == actor && at.seq > after)?;
    let advances = stored.order.advances.iter().filter(|step| step.cancelled_line.is_some()).copied().collect();
    Some(RecordedSale { at: *at, advances, ..sale_of(&stored.order) })
}

/// Accepts sales of an actor again that was not retired after all.
pub(super) async fn reopen(_: Insider, app: Data<AppState>, actor: input::Json<ActorId>) -> HttpResponse {
    app.coordinator.closed_actors.reopen(actor.0).await;
    HttpResponse::NoContent().finish()
}
