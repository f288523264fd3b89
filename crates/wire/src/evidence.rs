//! Requests to order replicas for the last sales of a retired catalog actor, which may be in no catalog's journal.

use domain::sale::RecordedSale;
use journal::ActorId;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A request for the sales of an actor after an entry, as far as orders contain them.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LastSalesRequest {
    pub actor: ActorId,
    /// The last entry of its journal that any catalog holds.
    pub after: u64,
    /// The entry after which this part begins: 0, then the `next` of the last answer. Separate from `after`, which stays the end
    /// of the journal while the actor is closed.
    pub from: u64,
    /// Whether to refuse later sales of this actor from now on, because it is being retired.
    pub close: bool,
    /// The order replicas that will never answer again.
    pub lost_orders: BTreeSet<String>,
}

/// A page of those sales.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct LastSales {
    /// The sales, as the orders have them.
    pub sales: Vec<RecordedSale>,
    /// The next position; `None` at the end.
    pub next: Option<u64>,
    /// With `close`, the actors that no order replica uses any more. Their last orders may be lost.
    pub former_actors: BTreeSet<ActorId>,
}

/// Keeps one of several reports about an order: a promise if there is one, and then the one with most steps.
pub fn one_for_each_order(mut sales: Vec<RecordedSale>) -> Vec<RecordedSale> {
    sales.sort_by_key(|placed| (placed.sale.order, Reverse((placed.is_promise(), placed.advances.len()))));
    sales.dedup_by_key(|placed| placed.sale.order);
    sales
}
