//! Finds orders whose customer got no answer.
//!
//! The sale is the commit. If an order replica fails between the catalog's commit and its own, a catalog's journal has a sale
//! without an order. Each order replica compares the sales of the catalogs with its orders and stores missing ones; every
//! replica computes the same order. Missing fulfilment steps are found in the same way.

use crate::coordinator::Coordinator;
use config::{Member, ReplicaName};
use domain::sale::ListedSale;
use journal::ActorId;
use order_rules::Command;
use order_rules::comparison::{Comparison, is_complete, missing};
use peers::CallError;
use replica::ReadHeads;
use std::time::Duration;
use wire::calls::{ListSales, ReadSales};

/// Time between two rounds.
const EVERY: Duration = Duration::from_secs(1);
/// Maximum sales per request.
const MAX: usize = 500;

/// Runs as long as the process.
pub(crate) async fn roll_forward(coordinator: Coordinator) {
    let compared = coordinator.store.compared().await;
    let mut comparison = Comparison::from(compared.unwrap_or_default());
    loop {
        serve::idle::pause(EVERY).await;
        for catalog in coordinator.catalogs.ready() {
            if let Err(error) = compare_and_list_sales(&mut comparison, &coordinator, &catalog).await {
                tracing::debug!(catalog = %catalog.name, %error, "can't compare a catalog's sales; will retry");
            }
        }
    }
}

/// Compares the sales that the last round listed, then lists new ones of `catalog`.
async fn compare_and_list_sales(
    comparison: &mut Comparison<ReplicaName>,
    coordinator: &Coordinator,
    catalog: &Member,
) -> Result<(), CallError> {
    let caller = coordinator.catalogs.caller();
    let heads = caller.call(catalog, &ReadHeads).await?;
    coordinator.closed_actors.apply_retirements(&heads.held.retired).await;
    for (actor, head) in heads.held.heads {
        let listed = comparison.due(&catalog.name, actor);
        let retired = heads.held.retired.contains_key(&actor);
        compare(comparison, coordinator, catalog, (actor, retired), &listed).await?;
        if let Some(after) = comparison.list_after(actor, head.seq) {
            comparison.list(&catalog.name, actor, caller.call(catalog, &ListSales { actor, after }).await?);
        }
    }
    Ok(())
}

async fn compare(
    comparison: &mut Comparison<ReplicaName>,
    coordinator: &Coordinator,
    catalog: &Member,
    (actor, retired): (ActorId, bool),
    listed: &[ListedSale],
) -> Result<(), CallError> {
    // The list is sorted by entry number.
    let (Some(first), Some(last)) = (listed.first(), listed.last()) else { return Ok(()) };
    let (first, last) = (first.seq, last.seq);
    let Ok(seen) = coordinator.store.sales_between(actor, first, last).await else { return Ok(()) };
    for orders in missing(listed, &seen).chunks(MAX) {
        let sales = coordinator.catalogs.caller().call(catalog, &ReadSales(orders.to_vec())).await?;
        let complete = is_complete(orders, &sales);
        let placed = sales.into_iter().map(|recorded| coordinator.store_order(recorded, false));
        let placed = futures::future::join_all(placed).await;
        let made = placed.iter().filter(|placed| matches!(placed, Ok(Some(_)))).count();
        if made > 0 {
            tracing::info!(orders = made, "orders rolled forward from the catalog's journals");
        }
        // A sale after the end of a retired actor's journal is never stored, so it counts as compared. A sale of an
        // actor that is only being retired is compared again.
        let too_late = |placed: &Result<Option<_>, _>| matches!(placed, Ok(None)) && retired;
        if !complete || !placed.iter().all(|placed| matches!(placed, Ok(Some(_))) || too_late(placed)) {
            return Ok(());
        }
    }
    comparison.done(actor, last);
    // After a crash these sales are compared again, which changes nothing.
    drop(coordinator.replica.execute(Command::Compared(actor, last)).await);
    Ok(())
}
