//! Lists a buyer's orders, or those with some ids, from all available order replicas.
//!
//! Each replica may lack recent orders that another one has. So all are asked at once, and their pages are merged. The newest
//! orders overall are among the newest orders of the replicas that have them.

use super::{OrderLookupError, Orders, READY_TIMEOUT};
use crate::failure_log::log_failed_call;
use config::Member;
use domain::OrderId;
use domain::order::{ListPosition, Order, OrdersOf, Receipt};
use futures::future::join_all;
use order_rules::calls::{ListOwnOrders, ReadOrders};
use std::collections::BTreeMap;
use wire::call::Call;

/// Orders that are requested by id at once.
const IDS_PER_REQUEST: usize = 250;

/// A part of a list of orders, newest first.
#[derive(Clone, Debug, PartialEq)]
pub struct OrdersPart {
    pub receipts: Vec<Receipt>,
    /// Where the next part begins; `None` at the end.
    pub next: Option<ListPosition>,
    /// Whether an order replica did not answer, so that the latest orders may be missing.
    pub stale: bool,
}

impl Orders {
    /// Returns a part of a buyer's orders.
    ///
    /// # Errors
    /// [`OrderLookupError::Unreachable`] if no order replica answers.
    pub async fn of_buyer(&self, query: &OrdersOf) -> Result<OrdersPart, OrderLookupError> {
        // One order more than requested shows whether there is a next part.
        let one_more = OrdersOf { limit: query.limit.saturating_add(1), ..query.clone() };
        let (pages, stale) = self.ask_all(&ListOwnOrders(one_more)).await?;
        let (receipts, next) = merged(pages, query.limit as usize);
        Ok(OrdersPart { receipts, next, stale })
    }

    /// Returns those of these orders that any available replica has.
    ///
    /// # Errors
    /// [`OrderLookupError::Unreachable`] if no order replica answers.
    pub async fn by_ids(&self, ids: &[OrderId]) -> Result<BTreeMap<OrderId, Order>, OrderLookupError> {
        let mut orders = BTreeMap::new();
        for ids in ids.chunks(IDS_PER_REQUEST) {
            let (pages, _) = self.ask_all(&ReadOrders(ids.to_vec())).await?;
            orders.extend(merged(pages, ids.len()).0.into_iter().map(|receipt| (receipt.order.id, receipt.order)));
        }
        Ok(orders)
    }

    /// Returns the page of each replica that answers, and whether one does not.
    async fn ask_all<C: Call>(&self, query: &C) -> Result<(Vec<C::Response>, bool), OrderLookupError> {
        let mut ready = self.fleet().ready();
        if ready.is_empty() && self.fleet().until_any_ready(READY_TIMEOUT).await {
            ready = self.fleet().ready();
        }
        let mut pages = self.pages(&ready, query).await;
        if pages.len() < ready.len() {
            // The states of the other replicas may be outdated too.
            pages.extend(self.pages(&self.others(&ready), query).await);
        }
        if pages.is_empty() {
            return Err(OrderLookupError::Unreachable);
        }
        let stale = pages.len() < self.fleet().members().len();
        Ok((pages, stale))
    }

    /// Returns the page of each of these replicas that answers.
    async fn pages<C: Call>(&self, members: &[Member], query: &C) -> Vec<C::Response> {
        let pages = join_all(members.iter().map(|member| self.page(member, query))).await;
        pages.into_iter().flatten().collect()
    }

    /// Returns the page of one replica; `None` if it does not answer.
    async fn page<C: Call>(&self, member: &Member, query: &C) -> Option<C::Response> {
        let call = self.replicas.caller().call(member, query);
        match self.fleet().while_needed(member, self.fleet().members(), call).await {
            Ok(page) => {
                self.replicas.answered(&member.name);
                Some(page)
            }
            Err(error) => {
                self.fleet().failed(&member.name, &error);
                log_failed_call(self.fleet(), &member.name, &error, "an order replica did not list orders");
                None
            }
        }
    }
}

/// Returns the newest `limit` orders of all pages, and where the next part begins.
fn merged(pages: Vec<Vec<Receipt>>, limit: usize) -> (Vec<Receipt>, Option<ListPosition>) {
    let mut all = BTreeMap::<_, Receipt>::new();
    for receipt in pages.into_iter().flatten() {
        // Replicas may know different steps of an order, or different sales. The receipt with more steps wins, then the one
        // with more copies.
        let rank = |receipt: &Receipt| (receipt.order.advances.len(), receipt.copies);
        if all.get(&receipt.order.id).is_none_or(|existing| rank(existing) < rank(&receipt)) {
            all.insert(receipt.order.id, receipt);
        }
    }
    let mut receipts: Vec<Receipt> = all.into_values().collect();
    receipts.sort_by_key(|receipt| std::cmp::Reverse(ListPosition::from_order(&receipt.order)));
    let more = receipts.len() > limit;
    receipts.truncate(limit);
    let next = receipts.last().filter(|_| more).map(|last| ListPosition::from_order(&last.order));
    (receipts, next)
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::receipt_of;

    fn numbers(receipts: &[Receipt]) -> Vec<(u128, usize)> {
        receipts.iter().map(|receipt| (receipt.order.id.0.as_u128(), receipt.copies)).collect()
    }

    #[test]
    fn merged_pages_list_each_order_once() {
        let one = vec![receipt_of(4, 40, 1), receipt_of(2, 20, 1), receipt_of(1, 10, 2)];
        let other = vec![receipt_of(3, 30, 1), receipt_of(2, 20, 2), receipt_of(1, 10, 2)];
        let (first, next) = merged(vec![one.clone(), other.clone()], 3);
        assert_eq!(numbers(&first), [(4, 1), (3, 1), (2, 2)]);
        assert_eq!(next, Some(ListPosition::from_order(&receipt_of(2, 20, 1).order)));
        let (whole, next) = merged(vec![one, other], 4);
        assert_eq!((whole.len(), next), (4, None));
    }

    #[test]
    fn orders_with_the_same_time_are_sorted_the_same_way_everywhere() {
        let (there, _) = merged(vec![vec![receipt_of(1, 5, 1)], vec![receipt_of(2, 5, 1), receipt_of(3, 5, 1)]], 9);
        assert_eq!(numbers(&there), [(3, 1), (2, 1), (1, 1)]);
    }
}
