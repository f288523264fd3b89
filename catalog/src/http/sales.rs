//! Sales: requests of order replicas to sell, and to read sales that they missed.

use super::AppState;
use crate::peers::TransferUnits;
use actix_web::HttpRequest;
use actix_web::web::Data;
use domain::fulfilment::AdvanceOrder;
use domain::sale::{RecordedSale, SaleRef};
use domain::waiting::WaitingRequest;
use domain::{FulfilmentStep, OrderId};
use futures::future::join_all;
use serve::{CallResult, expiry};
use std::collections::BTreeMap;
use stock::command::{Command, Reply, TransferAnswer};
use stock::{KnownSale, TransferRequest};
use wire::calls::{ListSales, ReadSales, Sell, SellPatiently};

/// Maximum sales of a list.
const MAX_LISTED: u32 = 5000;

pub(super) async fn sell((app, request): (Data<AppState>, HttpRequest), Sell(purchases): Sell) -> CallResult<Sell> {
    let sales = join_all(purchases.into_iter().map(|purchase| app.seller.sell(purchase)));
    Ok(expiry::within_request(&request, sales).await)
}

pub(super) async fn sell_patiently(
    (app, request): (Data<AppState>, HttpRequest),
    SellPatiently(purchase): SellPatiently,
) -> CallResult<SellPatiently> {
    Ok(expiry::within_request(&request, app.seller.sell_patiently(purchase)).await)
}

pub(super) async fn transfers(
    app: Data<AppState>,
    TransferUnits(requests): TransferUnits,
) -> CallResult<TransferUnits> {
    let published = app.peers.replica.published();
    let ask = async |request: TransferRequest| {
        // No catalog could sell these units any more. A retired replica keeps asking until it has read that its journal ended.
        if published.held.has_ended(request.to) {
            return Ok(TransferAnswer::Few);
        }
        app.peers.replica.execute(Command::Give(request)).await.map(Reply::given)
    };
    let answers = join_all(requests.into_iter().map(ask)).await;
    let answers: Result<Vec<_>, _> = answers.into_iter().collect();
    Ok(answers?)
}

pub(super) async fn list(app: Data<AppState>, ListSales { actor, after }: ListSales) -> CallResult<ListSales> {
    // An entry that is committed but not published has no witness yet, so it must not be visible.
    let upto = app.peers.replica.published().seq(actor);
    let mut sales = app.store.sales_after(actor, after, MAX_LISTED).await?;
    sales.retain(|sale| sale.seq <= upto);
    Ok(sales)
}

pub(super) async fn read(app: Data<AppState>, ReadSales(orders): ReadSales) -> CallResult<ReadSales> {
    let published = app.peers.replica.published();
    let (sales, steps) = app.store.sales_and_steps(orders).await?;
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
    Ok(sales.into_iter().filter(|stored| is_published(&stored.at)).map(recorded).collect())
}

pub(super) async fn advance_order(app: Data<AppState>, request: AdvanceOrder) -> CallResult<AdvanceOrder> {
    Ok(app.seller.advance_order(request).await?)
}

pub(super) async fn update_waiting_order(app: Data<AppState>, request: WaitingRequest) -> CallResult<WaitingRequest> {
    Ok(app.seller.update_waiting_order(request).await?)
}
