//! Applies the limits of a public shop to a purchase. Here its basket is final, so a cart that grows meanwhile is counted in full.

use super::{Checkout, OVER_LIMIT, PurchaseError};
use domain::VisitorLimit;
use domain::account::Email;
use domain::order::{Purchase, Receipt};
use session::Seen;
use session::rate_limiter::Address;
use tier_clients::orders::OrderLookupError;

impl Checkout {
    /// Buys, unless that exceeds the limits of the visitor at the address `from`, or of the mailbox.
    pub(super) async fn execute_within_limits(
        &self,
        purchase: Purchase,
        from: Option<Address>,
        email: Option<&Email>,
        seen: &mut Seen,
    ) -> Result<Receipt, PurchaseError> {
        let Some(from) = from else { return self.execute(purchase, seen).await };
        let entry = match Box::pin(self.limits.take_order(from, email, purchase.order, copies(&purchase))).await {
            Ok(entry) => entry,
            Err(limit) => return Box::pin(self.repeat_or_refuse(purchase, limit, seen)).await,
        };
        let buyer = purchase.buyer.clone();
        let outcome = self.execute(purchase, seen).await;
        let may_exist = match &outcome {
            // A gift may be another visitor's.
            Ok(receipt) => receipt.order.buyer == buyer,
            Err(PurchaseError::Uncertain(_)) => true,
            Err(PurchaseError::Refused(_) | PurchaseError::Unreachable(_) | PurchaseError::OverLimit(_)) => false,
        };
        self.limits.finish_order(entry, may_exist);
        outcome
    }

    /// A repeated purchase returns its order, also beyond a limit.
    async fn repeat_or_refuse(
        &self,
        purchase: Purchase,
        limit: VisitorLimit,
        seen: &mut Seen,
    ) -> Result<Receipt, PurchaseError> {
        let error = match self.orders.order(purchase.order).await {
            Ok(_) => return self.execute(purchase, seen).await,
            Err(error @ OrderLookupError::Unreachable) => PurchaseError::Unreachable(error.to_string()),
            Err(OrderLookupError::Unknown) => {
                metrics::counter!("frontend_buys_total", "outcome" => OVER_LIMIT).increment(1);
                PurchaseError::OverLimit(limit)
            }
        };
        Err(self.orders.unsent_purchase_error(purchase.order, error))
    }
}

/// The copies of a purchase, with those that get a later order of their own.
fn copies(purchase: &Purchase) -> u32 {
    let later = purchase.terms.iter().flat_map(|terms| &terms.later).flat_map(|later| &later.lines);
    let quantities = purchase.basket.lines().iter().map(|line| line.quantity);
    quantities.chain(later.map(|one| one.line.quantity)).map(domain::Quantity::units).sum()
}
