//! Reports which entries of a catalog the orders here refer to. A catalog asks for it when it can't prove that its data is
//! current, and when it takes over a retired actor.

use super::AppState;
use crate::store::SoldBy;
use actix_web::web::Data;
use domain::{Problem, ProblemKind};
use order_rules::evidence::lost_sale;
use replica::{Evidence, ReadEvidence};
use serve::CallResult;
use std::collections::BTreeSet;
use wire::calls::ReopenActor;
use wire::evidence::{LastSales, LastSalesRequest};

/// Maximum sales and fulfilment steps of one answer.
const MAX_SALES: u32 = 1_000;

pub(super) async fn highest(app: Data<AppState>, ReadEvidence { actor }: ReadEvidence) -> CallResult<ReadEvidence> {
    app.coordinator.wait_for_running_purchases().await?;
    Ok(Evidence { seq: app.coordinator.store.last_sale(actor).await? })
}

/// The sales of one actor after an entry, as far as orders here contain them, one part at a time.
pub(super) async fn sales(app: Data<AppState>, request: LastSalesRequest) -> CallResult<LastSalesRequest> {
    let LastSalesRequest { actor, after, from, close, lost_orders } = request;
    let mut former_actors = BTreeSet::new();
    if close {
        app.coordinator.closed_actors.close(actor, after).await;
        // A sale may still be in the writer's queue although its caller has left.
        app.coordinator.replica.settled().await?;
        // The actor's last steps may be in one order replica only. Without them, this one could ask the catalog that stands in to
        // ship an order that is cancelled and refunded.
        former_actors = app.coordinator.links.catch_up_without(&lost_orders).await.map_err(|error| {
            let detail = format!("it can't read the journals of the other order replicas: {error}");
            Problem::definite(ProblemKind::EvidenceUnavailable, detail)
        })?;
    }
    let SoldBy { orders, next } = app.coordinator.store.sold_by(actor, after.max(from), MAX_SALES).await?;
    let sales = orders.iter().filter_map(|order| lost_sale(order, actor, after)).collect();
    Ok(LastSales { sales, next, former_actors })
}

pub(super) async fn reopen(app: Data<AppState>, ReopenActor(actor): ReopenActor) -> CallResult<ReopenActor> {
    app.coordinator.closed_actors.reopen(actor).await;
    Ok(())
}
