//! Applies the limits of a public shop to a purchase. Here its basket is final, so a cart that grows meanwhile is counted in full.

use super::{PurchaseError, Purchases};
use domain::VisitorLimit;
use domain::account::Email;
use domain::order::{Purchase, Receipt};
use session::Seen;
use session::rate_limiter::Address;

impl Purchases {
    /// Buys, unless that exceeds the limits of the visitor at the address `from`, or of the mailbox.
    pub(crate) async fn send_within_limits(
        &self,
        purchase: Purchase,
        from: Option<Address>,
        email: Option<&Email>,
        seen: &mut Seen,
    ) -> Result<Receipt, PurchaseError> {
        let Some(from) = from else { return self.send(purchase, seen).await };
        let limits = &self.service.visitor_limits;
        let entry = match Box::pin(limits.take_order(from, email, purchase.order, copies(&purchase))).await {
            Ok(entry) => entry,
            Err(limit) => return Box::pin(self.repeat_or_refuse(purchase, limit, seen)).await,
        };
        let buyer = purchase.buyer.clone();
        let outcome = self.send(purchase, seen).await;
        let may_exist = match &outcome {
            // A gift may be another visitor's.
            Ok(receipt) => receipt.order.buyer == buyer,
            Err(PurchaseError::Uncertain(_)) => true,
            Err(PurchaseError::Refused(_) | PurchaseError::Unreachable(_) | PurchaseError::OverLimit(_)) => false,
        };
        limits.finish_order(entry, may_exist);
        outcome
    }

    /// A repeated purchase returns its order, also beyond a limit.
    async fn repeat_or_refuse(
        &self,
        purchase: Purchase,
        limit: VisitorLimit,
        seen: &mut Seen,
    ) -> Result<Receipt, PurchaseError> {
        let error = match self.find(purchase.order).await {
            Ok(Some(_)) => return self.send(purchase, seen).await,
            Ok(None) => PurchaseError::OverLimit(limit),
            Err(error) => error,
        };
        self.counters.record(Some(&error));
        Err(self.doubt(purchase.order).unwrap_or(error))
    }
}

/// The copies of a purchase, with those that get a later order of their own.
fn copies(purchase: &Purchase) -> u32 {
    let later = purchase.terms.iter().flat_map(|terms| &terms.later).flat_map(|later| &later.lines);
    let quantities = purchase.basket.lines().iter().map(|line| line.quantity);
    quantities.chain(later.map(|one| one.line.quantity)).map(domain::Quantity::units).sum()
}
