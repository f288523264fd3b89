//! Sales: requests of order replicas to sell, and to read sales that they missed.

use super::AppState;
use actix_web::HttpRequest;
use actix_web::web::{Data, Json};
use domain::fulfilment::AdvanceOrder;
use domain::sale::{CommittedSale, ListedSale, Purchase, RecordedSale, Refused, SaleRef};
use domain::waiting::WaitingRequest;
use domain::{FulfilmentStep, OrderId};
use futures::future::join_all;
use journal::ActorId;
use serde::Deserialize;
use serve::{Insider, Refusal, expiry, input};
use std::collections::BTreeMap;
use stock::command::{Command, Reply, TransferAnswer};
use stock::{KnownSale, TransferRequest};

/// Maximum sales of a list.
const MAX_LISTED: u32 = 5000;

/// `POST /internal/reserve`: sells a batch. One commit decides all purchases, and none waits for other replicas. Despite the
/// route's name, each sale is final.
pub(super) async fn sell(
    _: Insider,
    app: Data<AppState>,
    request: HttpRequest,
    purchases: input::Json<Vec<Purchase>>,
) -> Json<Vec<Result<CommittedSale, Refused>>> {
    let sales = join_all(purchases.into_inner().into_iter().map(|purchase| app.seller.sell(purchase)));
    Json(expiry::within_request(&request, sales).await)
}

/// `POST /internal/reserve/alone`: sells one basket, and may fetch units from peers or forward the sale.
pub(super) async fn sell_patiently(
    _: Insider,
    app: Data<AppState>,
    request: HttpRequest,
    purchase: input::Json<Purchase>,
) -> Json<Result<CommittedSale, Refused>> {
    Json(expiry::within_request(&request, app.seller.sell_patiently(purchase.into_inner())).await)
}

/// `POST /internal/transfers`: gives units to a peer that asks for them.
pub(super) async fn transfers(
    _: Insider,
    app: Data<AppState>,
    requests: input::Json<Vec<TransferRequest>>,
) -> Result<Json<Vec<TransferAnswer>>, Refusal> {
    let published = app.peers.replica.published();
    let ask = async |request: TransferRequest| {
        // No catalog could sell these units any more. A retired replica keeps asking until it has read that its journal ended.
        if published.held.has_ended(request.to) {
            return Ok(TransferAnswer::Few);
        }
        app.peers.replica.execute(Command::Give(request)).await.map(Reply::given)
    };
    let answers = join_all(requests.into_inner().into_iter().map(ask)).await;
    let answers: Result<Vec<_>, _> = answers.into_iter().collect();
    Ok(Json(answers?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct After {
    actor: ActorId,
    after: u64,
}

/// Lists the entries of one actor after some entry that are sales or fulfilment steps.
pub(super) async fn list(
    _: Insider,
    app: Data<AppState>,
    after: input::Query<After>,
) -> Result<Json<Vec<ListedSale>>, Refusal> {
    // An entry that is committed but not published has no witness yet, so it must not be visible.
    let After { actor, after } = after.into_inner();
    let upto = app.peers.replica.published().seq(actor);
    let mut sales = app.store.sales_after(actor, after, MAX_LISTED).await?;
    sales.retain(|sale| sale.seq <= upto);
    Ok(Json(sales))
}

/// Returns the known sales of these orders, with their fulfilment steps.
pub(super) async fn read(
    _: Insider,
    app: Data<AppState>,
    orders: input::Json<Vec<OrderId>>,
) -> Result<Json<Vec<RecordedSale>>, Refusal> {
    let published = app.peers.replica.published();
    let (sales, steps) = app.store.sales_and_steps(orders.0).await?;
    let is_published = |at: &SaleRef| at.seq <= published.seq(at.actor);
    let mut advances: BTreeMap<OrderId, Vec<FulfilmentStep>> = BTreeMap::new();
    for (order, step) in steps.into_iter().filter(|(_, step)| is_published(&step.at)) {
        advances.entry(order).or_default().push(step);
    }
    let recorded = |stored: KnownSale| RecordedSale {
        advances: advances.get(&stored.sale.order).cloned().unwrap_or_default(),
        sale: stored.sale,
        at: stored.at,
    };
    Ok(Json(sales.into_iter().filter(|stored| is_published(&stored.at)).map(recorded).collect()))
}

/// Advances an order, if this replica decides about it.
pub(super) async fn advance_order(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<AdvanceOrder>,
) -> Result<Json<RecordedSale>, Refusal> {
    app.seller.advance_order(request.0).await.map(Json).map_err(Refusal)
}

/// Fills or releases an order, if this replica decides about it.
pub(super) async fn update_waiting_order(
    _: Insider,
    app: Data<AppState>,
    request: input::Json<WaitingRequest>,
) -> Result<Json<RecordedSale>, Refusal> {
    app.seller.update_waiting_order(request.0).await.map(Json).map_err(Refusal)
}
