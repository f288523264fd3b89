//! Finds sales of catalogs that have no order at this replica.
//!
//! Sales are listed in one round and compared in the next, so that purchases in progress have time to arrive. Each catalog is
//! asked only for sales that it listed itself: another one may not have read them yet.

use domain::OrderId;
use domain::sale::{ListedSale, RecordedSale};
use journal::ActorId;
use std::collections::{BTreeMap, BTreeSet};

/// The progress of the comparison. `C` identifies a catalog replica.
#[derive(Clone, Debug)]
pub struct Comparison<C> {
    compared: BTreeMap<ActorId, u64>,
    listed: BTreeMap<(C, ActorId), Vec<ListedSale>>,
}

impl<C: Clone + Ord> Comparison<C> {
    /// Continues from a stored position.
    pub fn from(compared: BTreeMap<ActorId, u64>) -> Self {
        Self { compared, listed: BTreeMap::new() }
    }

    /// Takes the sales of `actor` that `catalog` listed in the last round, by number, without those compared since.
    pub fn due(&mut self, catalog: &C, actor: ActorId) -> Vec<ListedSale> {
        let compared = self.position(actor);
        let mut listed = self.listed.remove(&(catalog.clone(), actor)).unwrap_or_default();
        listed.retain(|sale| sale.seq > compared);
        listed
    }

    /// The entry after which to list the sales of `actor`, whose journal goes up to `head`; `None` if all were compared.
    pub fn list_after(&self, actor: ActorId, head: u64) -> Option<u64> {
        let compared = self.position(actor);
        (head > compared).then_some(compared)
    }

    /// Stores the sales that `catalog` listed, for the next round.
    pub fn list(&mut self, catalog: &C, actor: ActorId, listed: Vec<ListedSale>) {
        if !listed.is_empty() {
            self.listed.insert((catalog.clone(), actor), listed);
        }
    }

    /// Records that all sales of `actor` up to entry `last` have orders here.
    pub fn done(&mut self, actor: ActorId, last: u64) {
        self.compared.insert(actor, last);
    }

    fn position(&self, actor: ActorId) -> u64 {
        self.compared.get(&actor).copied().unwrap_or(0)
    }
}

/// The orders of those `listed` sales whose entries are not in `seen`.
pub fn missing(listed: &[ListedSale], seen: &BTreeSet<u64>) -> Vec<OrderId> {
    listed.iter().filter(|sale| !seen.contains(&sale.seq)).map(|sale| sale.order).collect()
}

/// Whether a catalog's answer has a sale of each of these orders. It lacks some if the catalog lost data after it listed them.
pub fn is_complete(orders: &[OrderId], answer: &[RecordedSale]) -> bool {
    let answered: BTreeSet<OrderId> = answer.iter().map(|recorded| recorded.sale.order).collect();
    orders.iter().all(|order| answered.contains(order))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ACTOR: ActorId = ActorId::from_bits(1);

    fn listed(seqs: impl IntoIterator<Item = u64>) -> Vec<ListedSale> {
        seqs.into_iter().map(|seq| ListedSale { seq, order: OrderId(uuid::Uuid::from_u128(seq.into())) }).collect()
    }

    #[test]
    fn a_catalog_is_asked_only_for_sales_that_it_listed() {
        let mut comparison = Comparison::from(BTreeMap::new());
        comparison.list(&"catalogB", ACTOR, listed(1..=3));
        assert_eq!(comparison.due(&"catalogA", ACTOR), [], "catalog A may not know them yet");
        assert_eq!(comparison.due(&"catalogB", ACTOR), listed(1..=3));
    }

    #[test]
    fn sales_that_another_catalog_listed_are_compared_once() {
        let mut comparison = Comparison::from(BTreeMap::from([(ACTOR, 1)]));
        comparison.list(&"catalogA", ACTOR, listed(2..=3));
        comparison.list(&"catalogB", ACTOR, listed(2..=5));
        comparison.done(ACTOR, 3);
        assert_eq!(comparison.due(&"catalogA", ACTOR), []);
        assert_eq!(comparison.due(&"catalogB", ACTOR), listed(4..=5));
        assert_eq!((comparison.list_after(ACTOR, 5), comparison.list_after(ACTOR, 3)), (Some(3), None));
    }
}
