//! Deliveries of which some copies go to waiting orders. Those are booked at the catalog that sold the order, and are never for sale.

use super::Counter;
use super::stock::part_key;
use domain::order::Order;
use domain::waiting::WaitingAction;
use domain::{FulfilmentStep, IdempotencyKey, ItemId, OperatorName, OrderNumber, Problem, ProblemKind};
use order_rules::waiting::share_out;
use std::collections::BTreeMap;
use uuid::Uuid;

/// Delivered copies of a book that are meant for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claim {
    pub order: OrderNumber,
    pub copies: u32,
}

#[derive(Clone, Debug)]
pub struct DeliveredTitle {
    pub for_shelf: u32,
    pub claims: Vec<Claim>,
}

#[derive(Debug)]
pub struct ClaimOutcome {
    pub order: Order,
    pub put_aside: u32,
    /// The copies that the order no longer needed.
    pub surplus: u32,
    /// Who gets those instead. The rest goes on sale.
    pub next_orders: Vec<Claim>,
}

impl Counter {
    /// Like [`Self::receive`], with claims. A title that fails may be booked in part, and the same call books the rest.
    pub async fn receive_with_claims(
        &self,
        key: &IdempotencyKey,
        titles: &BTreeMap<ItemId, DeliveredTitle>,
        by: &OperatorName,
    ) -> BTreeMap<ItemId, Result<Vec<ClaimOutcome>, Problem>> {
        let receive = async |item, for_shelf| {
            // First, because it notices a key that has booked other numbers.
            if for_shelf > 0 {
                self.receive_title(key, item, for_shelf, by).await?;
            }
            let mut outcomes = Vec::new();
            for (part, claim) in (usize::from(for_shelf > 0)..).zip(&titles[&item].claims) {
                let delivery =
                    part_key(key, item, part).to_string().parse().expect("a derived key has 32 hexadecimal digits");
                match self.put_aside(item, *claim, delivery, by).await {
                    Err(problem) if problem.kind == ProblemKind::KeyReused => return Err(problem),
                    outcome => outcomes.push(outcome),
                }
            }
            outcomes.into_iter().collect()
        };
        let for_shelf = titles.iter().map(|(item, title)| (*item, title.for_shelf)).collect();
        self.for_each_title(&for_shelf, receive).await
    }

    async fn put_aside(
        &self,
        item: ItemId,
        Claim { order, copies }: Claim,
        delivery: Uuid,
        by: &OperatorName,
    ) -> Result<ClaimOutcome, Problem> {
        let order =
            self.orders.orders.serve_order(order, WaitingAction::Receive { item, copies, delivery }, by).await?;
        let mut fills = order.advances.iter().filter_map(FulfilmentStep::fill);
        let put_aside =
            fills.find(|fill| fill.item == item && fill.delivery == Some(delivery)).map_or(0, |fill| fill.units);
        let surplus = copies.saturating_sub(put_aside);
        if put_aside == 0 && order.missing_units(item) > 0 {
            return Err(Problem::definite(
                422,
                ProblemKind::KeyReused,
                "These copies were booked before, for somebody else.",
            ));
        }
        let mut next_orders = Vec::new();
        if surplus > 0 {
            let queue = self.orders.reader.queue(Some(item)).await.unwrap_or_default();
            let needs = queue.into_iter().map(|listed| (listed.order.number, listed.order.missing_units(item)));
            next_orders.extend(share_out(surplus.into(), needs).map(|(order, copies)| Claim { order, copies }));
            self.orders.serve_books_of(&order).await;
        }
        Ok(ClaimOutcome { order: self.orders.release(order).await, put_aside, surplus, next_orders })
    }
}
